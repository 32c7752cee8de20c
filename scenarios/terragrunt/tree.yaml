description: >-
  Three units go from nothing to deployed. A unit waits while an output that it uses is missing or about to change, and
  a destroy goes in the reverse order.
example: terragrunt-basic
repository: octo-org/shop
showInternals: true
values: true
steps:
  - preview: recorded
  - deploy: arranged
  - {edit: live/network/terragrunt.hcl, old: '"network"', new: '"backbone"'}
  - {edit: live/app/terragrunt.hcl, old: '"app"', new: '"web"'}
  - {preview: recorded, name: changing}
  - {deploy: recorded, stack: live/app}
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: live/app, tool: terragrunt, destroy: true}
        - {path: live/database, tool: terragrunt, destroy: true}
        - {path: live/network, tool: terragrunt}
  - {deploy: arranged, stack: live/app}
  - {deploy: recorded, name: destroy, stack: live/database}
  - {preview: recorded, name: nothing-left, stack: live/app}

description: >-
  A unit is not destroyed, or not previewed, while another stack has its state or may have it. Each unit in gone/ is a
  case that its name describes.
example: terragrunt-basic
repository: octo-org/shop
steps:
  - remove: live/app
  - remove: live/database

  # A root module has the state of a unit.
  - {write: root-module/main.tf, text: "terraform {\n  backend \"local\" { path = \"../states/network.tfstate\" }\n}\n"}
  - {write: other-module/main.tf, text: '# has its own state'}
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: live/network, tool: terragrunt}
        - {path: other-module, tool: terraform}
        - {path: root-module, name: living, tool: terraform}
        - {path: root-module, name: retired, tool: terraform, destroy: true}
  - {preview: recorded, name: state-of-root-module, stack: live/network}

  - write: states/network.tfstate
    text: &own >-
      {"version": 4, "serial": 1, "lineage": "copied", "resources": [{"mode": "managed", "type": "terraform_data",
      "name": "part", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "own"}}]},
      {"mode": "managed", "type": "terraform_data", "name": "own_without_id",
      "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {}}]}]}
  - {edit: sluiceway.yaml, old: 'tool: terragrunt', new: 'tool: terragrunt, destroy: true'}
  - {preview: recorded, name: destroy-beside-root-module, stack: live/network}
  - remove: root-module
  - remove: live

  # The living unit has the lineage "copied", the object "kept", one without an id, and a data source.
  - write: living/terragrunt.hcl
    text: &unit |
      include { path = find_in_parent_folders("root.hcl") }
      inputs = { name = "case" }
  - write: states/living.tfstate
    text: >-
      {"version": 4, "serial": 1, "lineage": "copied", "resources": [{"mode": "managed", "type": "terraform_data",
      "name": "part", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "kept"}}]},
      {"mode": "managed", "type": "terraform_data", "name": "kept_without_id",
      "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {}}]},
      {"mode": "data", "type": "terraform_data", "name": "read", "provider": "provider[\"terraform.io/builtin/terraform\"]",
      "instances": [{"attributes": {"id": "own"}}]}]}
  - {write: gone/other-objects/terragrunt.hcl, text: *unit}
  - {write: states/other-objects.tfstate, text: *own}
  - {write: gone/older-copy/terragrunt.hcl, text: *unit}
  - write: states/older-copy.tfstate
    text: >-
      {"version": 4, "serial": 1, "lineage": "copied", "resources": [{"mode": "managed", "type": "terraform_data",
      "name": "renamed", "provider": "provider[\"terraform.io/builtin/terraform\"]",
      "instances": [{"attributes": {"id": "kept", "input": {"value": "older", "type": "string"}}}]}]}
  - {write: gone/other-lineage/terragrunt.hcl, text: *unit}
  - write: states/other-lineage.tfstate
    text: >-
      {"version": 4, "serial": 1, "lineage": "other", "resources": [{"mode": "managed", "type": "terraform_data",
      "name": "part", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "kept"}}]}]}
  # It has the same name, and so the same state.
  - {write: gone/living/terragrunt.hcl, text: *unit}
  - {write: gone/prevented/terragrunt.hcl, text: 'prevent_destroy = true'}
  - {write: gone/excluded/terragrunt.hcl, text: "exclude {\n  if = true\n  actions = [\"destroy\"]\n}"}
  - write: gone/waits-with-objects/terragrunt.hcl
    text: |
      include { path = find_in_parent_folders("root.hcl") }
      dependency "a" { config_path = "../../undeployed" }
      inputs = { name = dependency.a.outputs.id }
  - {write: states/waits-with-objects.tfstate, text: *own}
  - write: gone/waits-for-its-state/terragrunt.hcl
    text: |
      dependency "a" { config_path = "../../undeployed" }
      remote_state {
        backend = "local"
        config  = { path = "/${dependency.a.outputs.id}" }
      }
  - {write: undeployed/terragrunt.hcl, text: *unit}
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: gone/other-objects, tool: terragrunt, destroy: true}
        - {path: gone/other-lineage, tool: terragrunt, destroy: true}
        - {path: gone/older-copy, tool: terragrunt, destroy: true}
        - {path: gone/living, tool: terragrunt, destroy: true}
        - {path: gone/prevented, tool: terragrunt, destroy: true}
        - {path: gone/excluded, tool: terragrunt, destroy: true}
        - {path: gone/directory-removed, tool: terragrunt, destroy: true}
        - {path: gone/waits-with-objects, tool: terragrunt, destroy: true}
        - {path: gone/waits-for-its-state, tool: terragrunt, destroy: true}
        - {path: living, tool: terragrunt}
  - {preview: recorded, name: destroys}

  # A living unit can't be read.
  - remove: gone
  - {write: gone/other-objects/terragrunt.hcl, text: *unit}
  - {write: damaged/terragrunt.hcl, text: *unit}
  - {write: states/damaged.tfstate, text: 'no state'}
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: gone/other-objects, tool: terragrunt, destroy: true}
        - {path: other-module, tool: terraform, name: first, id: a-root-module}
        - {path: damaged, tool: terragrunt}
  - {deploy: recorded, name: beside-damaged-state, stack: gone/other-objects}
  - {write: damaged/terragrunt.hcl, text: 'inputs = { name = get_env("ABSENT") }'}
  - {preview: recorded, name: beside-unknown-state, stack: gone/other-objects}

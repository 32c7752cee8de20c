description: >-
  Two units get credentials from a command, and their init leaves a lock file in the checkout, which is undone.
example: terragrunt-basic
repository: octo-org/shop
showEnvironment: true
keep: ['<root>/cases/*/.terraform.lock.hcl']
stacks:
  - {path: 'cases/*', tool: terragrunt}
steps:
  # The hook does what Terragrunt does after an init with providers: it puts a lock file into the checkout.
  - write: locks.hcl
    text: |
      terraform {
        after_hook "lock" {
          commands = ["init"]
          execute  = ["/bin/sh", "-c", "echo '# copied back' > ${get_terragrunt_dir()}/.terraform.lock.hcl"]
        }
      }
      inputs = { name = "case" }
  - write: cases/no-lock-file/terragrunt.hcl
    text: &locks |
      include "root" { path = "../../root.hcl" }
      include "locks" { path = "../../locks.hcl" }
  - {write: cases/own-lock-file/terragrunt.hcl, text: *locks}
  - {write: cases/own-lock-file/.terraform.lock.hcl, text: "# committed\n"}
  - write: credentials.json
    text: '{"envs": {"API_TOKEN": "CANARY-secret-from-command", "TF_TEMP_LOG_PATH": "log", "REGION": "north"}}'
  - deploy: recorded
    environment: {TG_AUTH_PROVIDER_CMD: cat ../../credentials.json, TERRAGRUNT_TFPATH: terraform}

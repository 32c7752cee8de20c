description: >-
  Hooks, extra arguments, and units that are refused. Each unit is a case that its name describes.
example: terragrunt-basic
repository: octo-org/shop
showInternals: true
values: true
stacks:
  - {path: 'cases/*', tool: terragrunt, autoDeploy: [{op: create, type: terraform_data}]}
steps:
  - write: cases/arguments/terragrunt.hcl
    text: |
      include { path = find_in_parent_folders("root.hcl") }
      terraform {
        extra_arguments "more" {
          commands = ["plan"]
          arguments = ["-var", "name=flag", "-lock-timeout=20m"]
          env_vars = { TF_VAR_team = "sales" }
        }
      }
      inputs = { parent = "input", unused = null }
  - write: cases/hook/terragrunt.hcl
    text: |
      include { path = find_in_parent_folders("root.hcl") }
      terraform {
        before_hook "lint" {
          commands = ["apply"]
          execute  = ["/bin/sh", "-c", "echo not JSON"]
        }
      }
      inputs = { name = run_cmd("/bin/sh", "-c", "echo computed") }
  - write: cases/hook-fails/terragrunt.hcl
    text: |
      include { path = find_in_parent_folders("root.hcl") }
      terraform {
        before_hook "lint" {
          commands = ["plan"]
          execute  = ["/bin/sh", "-c", "exit 3"]
        }
      }
      inputs = { name = "case" }
  - write: cases/no-refresh/terragrunt.hcl
    text: |
      include { path = find_in_parent_folders("root.hcl") }
      terraform {
        extra_arguments "more" {
          commands = ["plan"]
          arguments = ["-refresh=false"]
        }
      }
      inputs = { name = "case" }
  - write: cases/target-in-variable/terragrunt.hcl
    text: |
      include { path = find_in_parent_folders("root.hcl") }
      terraform {
        extra_arguments "more" {
          commands = ["plan"]
          env_vars = { TF_CLI_ARGS_plan = "-target=terraform_data.part" }
        }
      }
      inputs = { name = "case" }
  - write: cases/no-backend/terragrunt.hcl
    text: |
      terraform { source = "../../modules/part" }
  - write: cases/relative-state/terragrunt.hcl
    text: |
      terraform { source = "../../modules/part" }
      remote_state {
        backend  = "local"
        generate = { path = "backend.tf", if_exists = "overwrite" }
        config   = { path = "own.tfstate" }
      }
  - write: cases/same-state/terragrunt.hcl
    text: |
      terraform { source = "../../modules/part" }
      remote_state {
        backend  = "local"
        generate = { path = "backend.tf", if_exists = "overwrite" }
        config   = { path = "${dirname(find_in_parent_folders("root.hcl"))}/states/hook.tfstate" }
      }
  - write: cases/include-missing/terragrunt.hcl
    text: |
      include { path = find_in_parent_folders("absent.hcl") }
  - write: cases/variable-unset/terragrunt.hcl
    text: |
      include { path = find_in_parent_folders("root.hcl") }
      inputs = { name = get_env("ABSENT") }
  - write: cases/excluded/terragrunt.hcl
    text: |
      include { path = find_in_parent_folders("root.hcl") }
      exclude {
        if      = true
        actions = ["all"]
      }
  - preview: recorded
  - {deploy: recorded, stack: cases/hook}

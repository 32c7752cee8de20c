description: >-
  Hooks, extra arguments, programs and backends: what goes through Terragrunt, what the tool is given, and what an
  approval covers. Each unit is a case that its name describes.
example: terragrunt-basic
repository: octo-org/shop
showEnvironment: true
git: true
stacks:
  - {path: 'cases/*', tool: terragrunt}
steps:
  - {write: module.hcl, text: 'terraform { source = "../../modules/part" }'}
  - {write: required.tfvars, text: 'name = "required"'}
  - {write: optional.tfvars, text: 'parent = "optional"'}
  - {write: scripts/check.sh, text: 'echo checked'}
  - {write: scripts/check.ps1, text: 'Write-Output checked'}
  - {write: scripts/report.txt, text: 'A hook may write this file.'}

  # The tool runs by itself.
  - write: cases/direct/terragrunt.hcl
    text: |
      include {
        path           = find_in_parent_folders("root.hcl")
        merge_strategy = "deep"
      }
      # In a comment, run_cmd is no call.
      prevent_destroy = true
      exclude {
        if      = true
        actions = ["destroy"]
      }
      terraform {
        extra_arguments "variables" {
          commands           = ["plan"]
          arguments          = ["-input=false", "-no-color"]
          required_var_files = [find_in_parent_folders("required.tfvars")]
          optional_var_files = [find_in_parent_folders("optional.tfvars"), "absent.tfvars"]
          env_vars = {
            PLAN_TOKEN = "CANARY-secret-for-plan", TF_VAR_password = "no-credential", REGION = "north"
            TF_LOG = "trace", TF_LOG_CORE = "trace", TF_TEMP_LOG_PATH = "log"
          }
        }
        extra_arguments "speed" {
          commands  = ["plan", "apply"]
          arguments = ["-parallelism=3", "-compact-warnings"]
        }
        extra_arguments "apply" {
          commands = ["apply"]
          env_vars = { APPLY_TOKEN = "CANARY-secret-for-apply" }
        }
        before_hook "other-command" {
          commands = ["validate"]
          execute  = ["false"]
        }
      }
      inputs = { unused = "same-as-in-the-job" }
  - write: cases/plain-blocks-need-no-render/terragrunt.hcl
    text: |
      download_dir                  = "unused"
      terraform_version_constraint  = ">= 1"
      terraform {
        source                   = "../../modules/part"
        include_in_copy          = []
        exclude_from_copy        = []
        copy_terraform_lock_file = false
      }
      remote_state {
        backend      = "local"
        disable_init = false
        config       = { path = "relative.tfstate", password = "CANARY-secret=with=signs" }
      }
      catalog { urls = [] }
      generate "backend" {
        path      = "backend.tf"
        if_exists = "overwrite"
        contents  = "terraform {\n backend \"local\" {}\n}"
      }

  # Commands go through Terragrunt.
  - write: cases/hooks/terragrunt.hcl
    text: |
      include { path = "../../module.hcl" }
      remote_state {
        backend = "local"
        config  = { path = "${get_terragrunt_dir()}/own.tfstate" }
      }
      generate "backend" {
        path              = "backend.tf.json"
        if_exists         = "overwrite"
        disable_signature = true
        contents          = jsonencode({ terraform = { backend = { local = {} } }, locals = { beside = 1 } })
      }
      generate "variables" {
        path      = "variables.tf"
        if_exists = "overwrite"
        contents  = <<-END
          terraform { required_version = ">= 1" }
          variable "hidden" { sensitive = true }
          variable "directory" {}
        END
      }
      terraform {
        before_hook "e-on-init" {
          commands = ["init"]
          execute  = ["/bin/sh", "${get_terragrunt_dir()}/../../scripts/check.sh", "../../scripts/report.txt",
            "../../scripts/check.ps1"]
        }
        before_hook "d-on-read" {
          commands = ["terragrunt-read-config"]
          execute  = ["true"]
        }
        before_hook "a-switched-off" {
          commands = ["plan"]
          execute  = ["false"]
          if       = false
        }
        after_hook "c-on-apply" {
          commands = ["apply", "get"]
          execute  = ["true"]
        }
        error_hook "b-on-error" {
          commands  = ["apply"]
          execute   = ["true"]
          on_errors = [".*"]
        }
      }
      inputs = { team = "shop", name = "hooks", hidden = "CANARY-secret-input", directory = get_terragrunt_dir() }
  - write: cases/order-of-blocks-matters/terragrunt.hcl
    text: |
      include {
        path           = find_in_parent_folders("root.hcl")
        merge_strategy = "deep"
      }
      terraform {
        extra_arguments "flags" {
          commands  = ["plan"]
          arguments = ["-parallelism=2", "-var=name=flag"]
        }
        extra_arguments "variables" {
          commands = ["plan"]
          env_vars = { TF_VAR_parent = "variable" }
        }
        extra_arguments "every-idle-command" {
          commands  = ["init", "get", "validate", "providers", "graph"]
          arguments = ["-no-color"]
        }
        extra_arguments "backend" {
          commands  = ["init"]
          arguments = ["-backend-config=path=${get_terragrunt_dir()}/from-flag.tfstate"]
          env_vars  = { INIT_TOKEN = "CANARY-secret-for-init" }
        }
      }
  - write: cases/depends-on-command/terragrunt.hcl
    text: |
      include { path = find_in_parent_folders("root.hcl") }
      terraform_binary = "terraform"
      inputs = { name = "case", unused = get_terraform_command() }
  - write: cases/json-names-run-cmd/terragrunt.hcl.json
    text: '{"include": {"root": {"path": "../../root.hcl"}}, "inputs": {"name": "run_cmd"}}'
  - write: cases/failure-ignored/terragrunt.hcl
    text: |
      include {
        path           = find_in_parent_folders("root.hcl")
        merge_strategy = "deep"
      }
      errors {
        ignore "all" { ignorable_errors = [".*"] }
      }
      terraform {
        before_hook "lint" {
          commands = ["plan"]
          execute  = ["true"]
        }
      }
  - write: cases/failure-of-hook-ignored/terragrunt.hcl
    text: |
      include {
        path           = find_in_parent_folders("root.hcl")
        merge_strategy = "deep"
      }
      errors {
        ignore "all" { ignorable_errors = [".*"] }
      }
      terraform {
        before_hook "keeps-the-tool-from-running" {
          commands = ["plan"]
          execute  = ["false"]
        }
      }
  - write: cases/tool-and-hook-fail/terragrunt.hcl
    text: |
      include {
        path           = find_in_parent_folders("root.hcl")
        merge_strategy = "deep"
      }
      terraform {
        after_hook "report" {
          commands     = ["plan"]
          execute      = ["false"]
          run_on_error = true
        }
      }
      generate "error" {
        path      = "error.tf"
        if_exists = "overwrite"
        contents  = "locals { number = tonumber(var.name) }"
      }
      inputs = { name = "no-number" }

  # Refused before the tool plans.
  - write: cases/excluded-from-init/terragrunt.hcl
    text: |
      exclude {
        if      = true
        actions = ["init"]
      }
  - write: cases/flag-for-apply/terragrunt.hcl
    text: |
      exclude {
        if      = false
        actions = ["all"]
      }
      terraform {
        extra_arguments "more" {
          commands  = ["apply"]
          arguments = ["-parallelism=2"]
          env_vars  = { TF_CLI_ARGS = "-replace=a.b" }
        }
      }
  - write: cases/migrates-by-variable/terragrunt.hcl
    text: |
      terraform {
        extra_arguments "more" {
          commands = ["init"]
          env_vars = { TF_CLI_ARGS_init = "-migrate-state" }
        }
      }
  - {write: cases/program-missing/terragrunt.hcl, text: 'terraform_binary = "absent"'}
  - write: cases/program-is-no-tool/terragrunt.hcl
    text: 'terraform_binary = "../../../../../../../../../../../../../../../../bin/echo"'
  - write: cases/empty-unknown-block/terragrunt.hcl
    text: |
      include { path = "../../module.hcl" }
      errors {}
  - write: cases/state-path-has-a-tab/terragrunt.hcl
    text: |
      include { path = "../../module.hcl" }
      remote_state {
        backend  = "local"
        generate = { path = "backend.tf", if_exists = "overwrite" }
        config   = { path = "${get_terragrunt_dir()}/a\tb.tfstate" }
      }
  - write: cases/nested-too-deeply/terragrunt.hcl
    text: |
      prevent_destroy = false
      inputs = { deep = jsondecode(join("", concat([for _ in range(199) : "["], [for _ in range(199) : "]"]))) }

  # The files of these two don't tell where their states are, so they don't count as the same.
  - {write: cases/no-address-1/terragrunt.hcl, text: &partial 'terraform { source = "../../modules/partial" }'}
  - {write: cases/no-address-2/terragrunt.hcl, text: *partial}
  - {write: modules/partial/main.tf, text: "terraform {\n  backend \"http\" {}\n}\n"}

  - preview: recorded
    environment: &job
      SLUICEWAY_SEAL_KEY: one-key-for-the-take-and-its-replay
      TF_VAR_unused: same-as-in-the-job
      TF_CLI_ARGS_plan: -compact-warnings
  - write: sluiceway.yaml
    text: 'stacks: [{path: cases/direct, tool: terragrunt}, {path: cases/hooks, tool: terragrunt}]'
  - {deploy: recorded, environment: *job}

description: >-
  The job's environment gives the tool flags, variables, a workspace and backend settings. Secrets from each source are
  masked in an error, and some environments are refused.
example: opentofu-basic
repository: octo-org/shop
showInternals: true
stacks: [{path: shop, tool: <tool>, options: {backendConfigFiles: [state.tfbackend]}}]
steps:
  - {write: shop/state.tfbackend, text: 'workspace_dir = "states"'}
  - {write: shop/terraform.tfvars, text: 'default_file = "CANARY-credentials-default-file"'}
  - {write: shop/a.auto.tfvars.json, text: '{"auto_file": "CANARY-credentials-auto-file"}'}
  - {write: shop/flag.tfvars, text: 'flag_file = "CANARY-credentials-flag-file"'}
  - {write: shop/unused.tfvars, text: 'flag_file = "unused-file"'}
  - write: shop/main.tf
    text: |
      terraform {
        backend "local" {}
      }
      variable "default_file" { sensitive = true }
      variable "auto_file" { sensitive = true }
      variable "flag_file" { sensitive = true }
      variable "flag" { sensitive = true }
      variable "map" {
        type      = map(any)
        sensitive = true
      }
      variable "session" {
        ephemeral = true
        default   = ["CANARY-credentials-session", true, 123456]
      }
      variable "plain" { default = ["plain-value", 654321] }
      locals {
        db_password = "CANARY-credentials-by-name"
        marked      = [sensitive("CANARY-credentials-by-call"), lower("in-another-call")]
        token_names = "not-a-token"
        quoted = <<-EOT
          CANARY-credentials-default-file CANARY-credentials-auto-file CANARY-credentials-flag-file
          CANARY-credentials-flag CANARY-credentials-key CANARY-credentials-map CANARY-credentials-session 123456
          CANARY-credentials-by-name CANARY-credentials-by-call plain-value
          Kept: unused-file true 654321 in-another-call not-a-token
        EOT
      }
      resource "terraform_data" "guarded" {
        lifecycle {
          precondition {
            condition     = var.plain[0] == ""
            error_message = local.quoted
          }
        }
      }
  - preview: recorded
    name: masked
    environment:
      TF_WORKSPACE: from-job
      TF_CLI_ARGS: -var-file flag.tfvars --var=flag=CANARY-credentials-flag -parallelism 2 -compact-warnings
      TF_CLI_ARGS_init: -backend-config path=job.tfstate
      TF_VAR_map: ' {CANARY-credentials-key = "CANARY-credentials-map"}'
  - {preview: recorded, name: target, environment: {TF_CLI_ARGS: '-var a=b -target=terraform_data.guarded'}}
  - {preview: recorded, name: apply-flag, environment: {TF_CLI_ARGS_apply: -lock=false}}
  - {preview: recorded, name: show-flag, environment: {TF_CLI_ARGS_show: "-var 'unclosed"}}

  # OpenTofu evaluates a backend's settings in init, and prints the error as plain text.
  - write: shop/main.tf
    text: |
      variable "key" { default = "CANARY-credentials-in-init" }
      variable "other" {
        sensitive = true
        default   = "CANARY-credentials-other"
      }
      terraform {
        backend "local" { path = parseint(upper(var.key), 10) }
      }
  - {preview: recorded, name: function-in-init}

  # Without a backend, the state would be gone with a CI machine.
  - {write: shop/main.tf, text: 'resource "terraform_data" "one" {}'}
  - {write: shop/state.tfbackend, text: '# empty'}
  - {remove: shop/terraform.tfvars}
  - {remove: shop/a.auto.tfvars.json}
  - {deploy: recorded, name: in-ci, environment: {CI: 'true', TF_WORKSPACE: from-job}}
  - {deploy: recorded, name: not-in-ci, environment: {CI: 'False'}}

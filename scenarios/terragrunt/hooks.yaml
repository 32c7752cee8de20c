description: >-
  Hooks that `render` shows as off or as hooks of no command, although an apply runs them, and one whose words never last.
example: terragrunt-basic
repository: octo-org/shop
stacks: [{path: 'cases/*', tool: terragrunt}]
steps:
  - {write: notify.sh, text: 'true'}
  - write: cases/by-command/terragrunt.hcl
    text: |
      include { path = "../../root.hcl" }
      locals {
        applies = get_terraform_command() == "apply"
        script  = "${get_terragrunt_dir()}/../../notify.sh"
      }
      terraform {
        after_hook "by-if" {
          commands    = ["plan", "apply"]
          if          = local.applies
          execute     = ["sh", local.applies ? local.script : "none", get_env("CHANNEL")]
          working_dir = local.applies ? "." : ".."
        }
        before_hook "by-commands" {
          commands = [get_terraform_command()]
          execute  = ["true"]
        }
        before_hook "off" {
          commands = ["apply"]
          if       = false
          execute  = ["false"]
        }
        extra_arguments "target" {
          commands = ["plan", "apply"]
          env_vars = { TARGET = local.applies ? file("../../notify.sh") : "", CHANNEL = get_env("CHANNEL") }
        }
      }
      inputs = { name = "by-command" }
  - write: cases/json/terragrunt.hcl.json
    text: |
      {
        "include": {"root": {"path": "../../root.hcl"}},
        "terraform": {"after_hook": {"by-if": {
          "commands": ["apply"], "if": "${get_terraform_command() == \"apply\"}", "execute": ["true"]
        }}},
        "inputs": {"name": "json"}
      }
  - write: cases/plan-alone/terragrunt.hcl
    text: |
      include { path = "../../root.hcl" }
      locals { day = substr(timestamp(), 0, 0) }
      terraform {
        before_hook "lint" {
          commands = ["plan"]
          execute  = ["sh", "${get_terragrunt_dir()}/../../notify.sh", ".", local.day]
        }
      }
      inputs = { name = "plan-alone" }
  - {preview: recorded, environment: {CHANNEL: CANARY-channel}}

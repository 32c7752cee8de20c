description: >-
  What the approval of a unit covers besides its plan. The hash changes if something that says "counts" is overlooked,
  or if a path of this checkout gets into it.
example: terragrunt-basic
repository: octo-org/shop
stacks: [{path: unit, tool: terragrunt}]
steps:
  - write: unit/terragrunt.hcl
    text: |
      remote_state {
        backend  = "local"
        generate = { path = "backend.tf", if_exists = "overwrite" }
        config   = { path = "${get_terragrunt_dir()}/../states/unit.tfstate" }
      }
      generate "paths" {
        path      = "paths.tf"
        if_exists = "overwrite"
        contents  = "locals { unit = \"${get_terragrunt_dir()}\" }"
      }
      # A file of the checkout counts. A directory that contains the unit does not.
      inputs = {
        script = "${get_terragrunt_dir()}/../shared.sh"
        top    = "${get_terragrunt_dir()}/../"
        region = "counts in ${get_terragrunt_dir()}"
        token  = "CANARY-credentials-of-the-job"
      }
  - write: unit/main.tf
    text: |
      variable "script" {}
      variable "top" {}
      variable "region" {}
      variable "token" { sensitive = true }
      provider "shelf" { dir = length("${var.region}${var.token}") > 0 ? "" : null }
      resource "terraform_data" "db" {
        provisioner "local-exec" { command = "sh own.sh .terragrunt-notes ${var.script} ${var.top}" }
      }
  # Only a file that has nothing but the backend is left out.
  - write: unit/versions.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
  - {write: unit/own.sh, text: counts}
  - {write: unit/.terragrunt-notes, text: left out}
  - {write: shared.sh, text: counts}
  - {preview: recorded, environment: {SLUICEWAY_SEAL_KEY: the-key-of-a-stack-without-a-state}}

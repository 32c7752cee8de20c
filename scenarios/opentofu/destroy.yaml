description: >-
  Stacks with destroy: true. One is destroyed, with a provisioner. The others are protected by prevent_destroy, were
  deleted by hand, share their state or its objects with a living stack, or lack their code or another stack's output.
example: opentofu-shelf
repository: octo-org/shop
showInternals: true
stacks:
  - {path: shop, tool: <tool>, options: {localState: true}, destroy: true}
  - {path: kept, tool: <tool>, options: {localState: true}, destroy: true}
  - {path: by-hand, tool: <tool>, options: {localState: true}, destroy: true}
  - {path: reader, tool: <tool>, options: {localState: true}, destroy: true, set: {db: {stack: shop, output: db}}}
  - {path: no-code, tool: <tool>, destroy: true}
  - {path: copied, tool: <tool>, options: {localState: true}, destroy: true}
  - {path: renamed, name: old, tool: <tool>, options: {localState: true}, destroy: true}
  - {path: renamed, name: new, tool: <tool>, options: {localState: true}}
steps:
  - write: shop/more.tf
    text: |
      resource "terraform_data" "backup" {
        provisioner "local-exec" {
          when    = destroy
          command = "true"
        }
      }
      output "db" { value = shelf_item.db.id }
  - write: kept/main.tf
    text: |
      resource "terraform_data" "db" {
        lifecycle { prevent_destroy = true }
      }
  - write: by-hand/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      resource "shelf_item" "gone" { name = "gone" }
  - {write: reader/main.tf, text: 'variable "db" {}'}
  - {write: renamed/main.tf, text: 'resource "terraform_data" "db" {}'}
  - outside: [<tool>, -chdir=shop, init]
  - outside: [<tool>, -chdir=shop, apply, -auto-approve]
  - outside: [<tool>, -chdir=kept, init]
  - outside: [<tool>, -chdir=kept, apply, -auto-approve]
  - outside: [<tool>, -chdir=by-hand, init]
  - outside: [<tool>, -chdir=by-hand, apply, -auto-approve]
  - outside: [shelf, remove, gone]
  - {preview: recorded, name: prevented, stack: kept}
  - {preview: recorded, name: no-code, stack: no-code}
  - {preview: recorded, name: shared, stack: 'renamed:old'}
  - {preview: recorded, name: living, stack: 'renamed:new'}
  - {deploy: recorded, name: by-hand, stack: by-hand}
  - {deploy: recorded, stack: shop}
  - {preview: recorded, name: after, stack: shop}
  - {preview: recorded, name: without-output, stack: reader}
  - {write: copied/main.tf, text: 'resource "terraform_data" "db" {}'}
  - outside: [<tool>, -chdir=copied, init]
  - outside: [<tool>, -chdir=copied, apply, -auto-approve]
  - outside: [<tool>, -chdir=renamed, state, push, ../copied/terraform.tfstate]
  - {preview: recorded, name: copied, stack: copied}

description: >-
  What keeps a row from going out by rule. Each stack is a case, and its name says which.
example: opentofu-shelf
repository: octo-org/shop
stacks:
  - path: shop
    name: qualifies
    tool: <tool>
    options: {localState: true, workspace: qualifies}
    autoDeploy: &rules [{op: update, paths: [size]}, {op: [create, delete], type: '*'}]
  - {path: shop, name: first, tool: <tool>, options: {localState: true, workspace: first}, autoDeploy: *rules}
  - {path: shop, name: deferred, tool: <tool>, options: {localState: true, workspace: deferred}, autoDeploy: *rules}
  - {path: shop, name: provisioner, tool: <tool>, options: {localState: true, workspace: provisioner}, autoDeploy: *rules}
  - {path: shop, name: by-hand, tool: <tool>, options: {localState: true, workspace: by-hand}, autoDeploy: *rules}
  - {path: shop, name: deleted, tool: <tool>, options: {localState: true, workspace: deleted}, autoDeploy: *rules}
steps:
  - write: shop/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "next" { default = 0 }
      resource "shelf_item" "db" {
        name   = terraform.workspace
        size   = var.next
        zone   = "north"
        region = terraform.workspace == "deferred" && var.next > 0 ? terraform_data.new[0].id : null
      }
      resource "terraform_data" "new" { count = terraform.workspace == "deferred" ? var.next : 0 }
      resource "terraform_data" "old" {
        count = terraform.workspace == "provisioner" ? 1 - var.next : 0
        provisioner "local-exec" {
          when    = destroy
          command = "true"
        }
      }
      output "nothing" { value = null }
  - {deploy: arranged, stack: 'shop:qualifies'}
  - {deploy: arranged, stack: 'shop:deferred'}
  - {deploy: arranged, stack: 'shop:provisioner'}
  - {deploy: arranged, stack: 'shop:by-hand'}
  - {deploy: arranged, stack: 'shop:deleted'}
  - {write: shop/next.auto.tfvars, text: next = 1}
  - outside: [shelf, set, by-hand, '{"size": 5}']
  - outside: [shelf, remove, deleted]
  - {preview: recorded, environment: {SLUICEWAY_SEAL_KEY: one-key-for-the-take-and-its-replay}}

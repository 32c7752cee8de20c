description: >-
  Which plans a drift check, a deploy and a repair make, and which of them the row shows. Each stack is a case, and its
  name says which. Most deploys have another hash, so that they change nothing.
example: opentofu-shelf
repository: octo-org/shop
showInternals: true
stacks:
  - {path: shop, name: in-sync, tool: <tool>, options: {localState: true, workspace: in-sync}}
  - {path: shop, name: only-drift, tool: <tool>, options: {localState: true, workspace: only-drift}}
  - {path: shop, name: change-and-drift, tool: <tool>, options: {localState: true, workspace: change-and-drift}}
  - {path: shop, name: done-by-hand, tool: <tool>, options: {localState: true, workspace: done-by-hand}}
  - {path: shop, name: input-updates, tool: <tool>, options: {localState: true, workspace: input-updates}}
  - {path: shop, name: change-and-input-replaces, tool: <tool>, options: {localState: true, workspace: change-and-input-replaces}}
  - {path: shop, name: change-and-unreadable, tool: <tool>, options: {localState: true, workspace: change-and-unreadable}}
steps:
  - write: shop/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "changed" { default = [] }
      resource "shelf_item" "db" {
        name   = terraform.workspace
        size   = contains(var.changed, terraform.workspace) ? 2 : 1
        region = "north"
        lifecycle { ignore_changes = [region] }
      }
      resource "terraform_data" "reader" {
        count            = strcontains(terraform.workspace, "input") ? 1 : 0
        input            = shelf_item.db.region
        triggers_replace = endswith(terraform.workspace, "replaces") ? shelf_item.db.region : ""
      }
  - deploy: arranged
  - write: shop/changed.auto.tfvars
    text: 'changed = ["change-and-drift", "done-by-hand", "change-and-input-replaces", "change-and-unreadable"]'
  - outside: [shelf, set, only-drift, '{"size": 3}']
  - outside: [shelf, set, change-and-drift, '{"size": 3}']
  - outside: [shelf, set, done-by-hand, '{"size": 2}']
  - outside: [shelf, set, input-updates, '{"region": "south"}']
  - outside: [shelf, set, change-and-input-replaces, '{"region": "south"}']
  - outside: [shelf, jam, change-and-unreadable]
  - {diff: recorded, stack: 'shop:in-sync'}
  - {drift: recorded, stack: 'shop:change-and-unreadable'}
  - {deploy: recorded, name: in-sync, stack: 'shop:in-sync', hash: '0000000000000000'}
  - {deploy: recorded, name: only-drift, stack: 'shop:only-drift', hash: '0000000000000000'}
  - outside: [shelf, set, only-drift, '{"size": 1, "region": "south"}'] # now only an ignored value differs
  - deploy: recorded
    name: repair
    repair_drift: true
    hash: '0000000000000000'
    environment: &key {SLUICEWAY_SEAL_KEY: one-key-for-the-take-and-its-replay}
  - {drift: recorded, name: input-updates, stack: 'shop:input-updates'}
  - {drift: recorded, name: input-replaces, stack: 'shop:change-and-input-replaces'}

  # With the approved hash, the refreshing plan is enough.
  - {deploy: recorded, name: approved, stack: 'shop:change-and-drift', hash: 4e69e9602526213c, environment: *key}
  - deploy: recorded
    name: approved-repair
    stack: 'shop:input-updates'
    repair_drift: true
    hash: 6d1ae3c43b2fad3f
    environment: *key

description: >-
  What rules need to know about moves, imports, outputs and provisioners, and the values and seals of rare plans. Each
  stack is a case, and a glob finds them.
example: opentofu-shelf
repository: octo-org/shop
values: true
showValues: ['*']
showInternals: true
stacks:
  - {path: cases/*, tool: <tool>, options: {localState: true}, autoDeploy: [{op: update}]}
steps:
  - remove: shop
  - {write: cases/no-module/README.md, text: Not a stack.}
  - {write: cases/in-sync/main.tf, text: '# Nothing.'}
  - {write: cases/had-an-output/main.tf, text: 'output "zone" { value = "north" }'}
  - write: cases/imports/providers.tf
    text: &providers |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
  - write: cases/imports/main.tf
    text: |
      import {
        to = shelf_item.db
        id = "imported"
      }
      resource "shelf_item" "db" { name = "imported" }
      data "shelf_item" "db" { name = "imported" }
  - outside: [shelf, set, imported, '{}']
  - write: cases/encrypted/main.tf
    text: |
      terraform {
        encryption {
          key_provider "pbkdf2" "key" {
            passphrase = "CANARY-credentials-passphrase"
            iterations = 200000
          }
          method "aes_gcm" "aes" { keys = key_provider.pbkdf2.key }
          state { method = method.aes_gcm.aes }
          plan { method = method.aes_gcm.aes }
        }
      }
      resource "terraform_data" "db" { input = "old" }
  - {write: cases/values/providers.tf, text: *providers}
  - write: cases/values/main.tf
    text: |
      variable "next" { default = false }
      variable "key" {
        default   = "CANARY-secret-key"
        sensitive = true
      }
      resource "terraform_data" "old" {
        count = var.next ? 0 : 1
        input = "deleted"
      }
      resource "terraform_data" "moves" { input = "same" }
      resource "terraform_data" "replaced-by-a-list" {
        triggers_replace = [{ a = var.next }]
      }
      resource "terraform_data" "variables" {
        input = {
          named   = { name = "DB_PASSWORD", value = var.next ? "CANARY-unmarked-new" : "CANARY-unmarked-old" }
          keyed   = { key = "API_TOKEN", value = var.next ? "CANARY-unmarked-second" : "CANARY-unmarked-first" }
          unnamed = { value = var.next }
        }
      }
      resource "terraform_data" "secret-key" {
        input = { (nonsensitive(var.key)) = null, size = var.next ? 2 : 1 }
      }
      resource "shelf_item" "blocks" {
        name = "blocks"
        any  = var.next ? [{ ports = [1, 2] }, { ports = [3] }, { ports = [4] }] : [{ ports = [1, 2] }, { ports = [4] }, { ports = [5] }]
        dynamic "step" {
          for_each = var.next ? [1, 2] : [2]
          content {
            port = step.value
            note = step.value == 1 ? var.key : null
          }
        }
      }
      resource "shelf_item" "new" {
        count = var.next ? 1 : 0
        name  = "new"
        zone  = terraform_data.replaced-by-a-list.id
        step { port = 1 }
        dynamic "rule" {
          for_each = []
          content { port = rule.value }
        }
      }
  - {deploy: arranged, stack: cases/had-an-output}
  - {deploy: arranged, stack: cases/encrypted}
  - {deploy: arranged, stack: cases/values}
  - {edit: cases/had-an-output/main.tf, old: north, new: south}
  - {edit: cases/encrypted/main.tf, old: old, new: new}
  - {edit: cases/values/main.tf, old: default = false, new: default = true}
  - edit: cases/values/main.tf
    old: 'resource "terraform_data" "moves"'
    new: |-
      moved {
        from = terraform_data.moves
        to   = terraform_data.moved
      }
      resource "terraform_data" "moved"
  - preview: recorded

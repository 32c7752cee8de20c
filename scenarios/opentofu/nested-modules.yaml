description: >-
  Values pass through two levels of modules, through JSON and through nested blocks. The hash covers what an unknown
  argument reads on those ways, and nothing that a stated one reads. Then errors quote what passes the same ways.
example: opentofu-shelf
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      # Each has one reader, so that the hash shows whether that reader counts.
      resource "terraform_data" "for_nested" { input = 1 }
      resource "terraform_data" "for_second_block" { input = 2 }
      resource "terraform_data" "for_unknown_blocks" { input = 3 }
      resource "terraform_data" "for_json" { input = 4 }
      resource "terraform_data" "for_stated" { input = 5 }
      resource "terraform_data" "secret" { input = { key = sensitive(lower("KEY-OF-THE-STATE")) } }
      resource "terraform_data" "renamed" {}
      resource "terraform_data" "swept" {}
  - deploy: arranged
  - {edit: shop/main.tf, old: '"renamed"', new: '"moved"'}
  - {edit: shop/main.tf, old: 'resource "terraform_data" "swept" {}', new: 'resource "terraform_data" "new" {}'}
  - write: outer/main.tf
    text: |
      variable "value" {}
      variable "name" { default = "" }
      module "inner" {
        source = "./inner"
        value  = var.value
        name   = var.name
      }
      output "all" { value = module.inner }
  - write: outer/inner/main.tf
    text: |
      variable "value" {}
      variable "name" {}
      output "value" { value = var.value }
      output "number" { value = var.name == "" ? 0 : parseint(var.name, 10) }
  - write: shop/changes.tf
    text: |
      module "outer" {
        source = "../outer"
        value  = terraform_data.for_nested.output
      }
      resource "terraform_data" "nested" { input = [terraform_data.new.id, module.outer] }
      resource "shelf_item" "second_block" {
        name = "second-block"
        size = terraform_data.for_second_block.output
        step { port = 1 }
        step { note = terraform_data.new.id }
        step { note = "known" }
      }
      resource "shelf_item" "unknown_blocks" {
        name = "unknown-blocks"
        size = terraform_data.for_unknown_blocks.output
        dynamic "step" {
          for_each = split(",", terraform_data.new.id)
          content { port = 1 }
        }
      }
      # Meta-arguments are in no plan, and do not make these unstated.
      resource "terraform_data" "counted" {
        count = 1
        input = terraform_data.for_stated.output
      }
      resource "terraform_data" "keyed" {
        for_each = toset(["a"])
        input    = terraform_data.for_stated.output
      }
  - {write: shop/sweep.sh, text: named by the removed block}
  - write: shop/generated.tf.json
    text: |
      {
        "moved": [{"from": "terraform_data.renamed", "to": "terraform_data.moved"}],
        "removed": {
          "from": "terraform_data.swept",
          "lifecycle": {"destroy": true},
          "provisioner": {"local-exec": {"when": "destroy", "command": "sh sweep.sh"}}
        },
        "ephemeral": {"shelf_token": {"session": {}}},
        "data": {"shelf_item": {"late": {"name": "${terraform_data.new.id}"}}},
        "provider": {"shelf": {"alias": "json"}},
        "module": {"json": {"source": "../outer", "value": "${terraform_data.for_json.output}"}},
        "resource": {"shelf_item": {"json": {
          "//": "A comment.",
          "provider": "shelf.json",
          "name": "json",
          "secret_wo": "${ephemeral.shelf_token.session.value}${module.json.all.value}"
        }}}
      }
  - preview: recorded
  - remove: shop/generated.tf.json
  - write: shop/changes.tf
    text: |
      module "kept" {
        source = "../outer"
        value  = 1
        name   = "public-${terraform_data.for_stated.output}"
      }
      data "shelf_item" "cut_whole_object" { name = upper([for item in [terraform_data.secret] : item.output.key][0]) }
      ephemeral "shelf_token" "cut_self" {
        lifecycle {
          postcondition {
            condition     = self.value == ""
            error_message = "Cut: ${upper(self.value)}"
          }
        }
      }
      resource "shelf_item" "client" {
        name      = "client"
        secret_wo = ephemeral.shelf_token.cut_self.value
      }
  - {preview: recorded, name: errors}

description: >-
  A deploy with another hash names the covered inputs that may differ between jobs, and a note names those that no
  approval covers. Nothing that is called "unnamed" is in either list.
example: opentofu-shelf
repository: octo-org/shop
showInternals: true
stacks:
  - {path: names, tool: <tool>, options: {localState: true}}
  - path: stated
    tool: <tool>
    options: {localState: true}
    set: {literal: unnamed, tag: {env: IMAGE_TAG}, zone: {stack: names, output: zone}}
  - {path: shop, tool: <tool>, options: {localState: true}, set: {set_for_provider: {env: IMAGE_TAG, secret: true}}}
steps:
  - {write: names/main.tf, text: 'output "zone" { value = "north" }'}
  - write: stated/main.tf
    text: |
      variable "literal" {}
      variable "tag" {}
      variable "zone" {}
      variable "a" { default = "" }
      variable "b" { default = "" }
      variable "in_output" { default = "" }
      variable "unnamed_in_delete" { default = "" }
      resource "terraform_data" "db" { input = [var.b, var.a, length(path.cwd) > 0] }
      resource "terraform_data" "deleted" { count = var.unnamed_in_delete == "" ? 1 : 0 }
      output "listed" { value = var.in_output }
  - {deploy: arranged, stack: names}
  - {deploy: arranged, stack: stated, environment: {IMAGE_TAG: first}}
  - write: shop/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "shared" { default = "" }
      variable "only_for_provider" {}
      variable "set_for_provider" { sensitive = true }
      variable "unnamed_without_file" { sensitive = true }
      variable "unnamed_shared_secret" {
        sensitive = true
        default   = ""
      }
      variable "secret_a" {
        sensitive = true
        default   = ""
      }
      variable "secret_b" {
        sensitive = true
        default   = ""
      }
      variable "secret_c" {
        sensitive = true
        default   = ""
      }
      provider "shelf" {
        dir = length([
          var.shared, var.only_for_provider, var.set_for_provider, var.unnamed_without_file, var.unnamed_shared_secret,
          var.secret_c, var.secret_b, var.secret_a,
        ]) > 0 ? null : ""
      }
      ephemeral "shelf_token" "a" {}
      ephemeral "shelf_token" "b" {}
      ephemeral "shelf_token" "c" {}
      resource "shelf_item" "db" {
        name      = "db${var.shared}"
        password  = var.unnamed_shared_secret
        secret_wo = join("", [ephemeral.shelf_token.c.value, ephemeral.shelf_token.b.value, ephemeral.shelf_token.a.value])
      }
      data "shelf_item" "a" { name = shelf_item.db.id }
      data "shelf_item" "b" { name = shelf_item.db.id }
      data "shelf_item" "c" { name = shelf_item.db.id }
      data "shelf_item" "d" { name = shelf_item.db.id }
      data "shelf_item" "e_policy_document" { name = shelf_item.db.id }
      data "shelf_item" "f" { name = shelf_item.db.id }
  - deploy: recorded
    name: stated
    stack: stated
    hash: '0000000000000000'
    environment: {IMAGE_TAG: second, TF_VAR_a: a, TF_VAR_b: b, TF_VAR_in_output: e, TF_VAR_unnamed_in_delete: f}
  - deploy: recorded
    name: providers
    stack: shop
    hash: '0000000000000000'
    environment:
      SLUICEWAY_SEAL_KEY: the-key-of-a-stack-without-a-state
      IMAGE_TAG: CANARY-secret-for-provider
      TF_VAR_shared: a
      TF_VAR_only_for_provider: b
      TF_VAR_unnamed_without_file: CANARY-secret-without-file

description: >-
  Errors about permissions, providers, imports, variables and types. Each keeps what helps and can't be a
  secret. Names that start with "kept" and "cut" say which is expected.
example: opentofu-shelf
repository: octo-org/shop
showInternals: true
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "secret" {
        sensitive = true
        default   = "CANARY-credentials-variable"
      }
      resource "shelf_item" "db" { name = "database" }
  - deploy: arranged
  - write: shop/network.json
    text: |
      {"version": 4, "serial": 1, "lineage": "network", "resources": [],
       "outputs": {"key": {"value": "CANARY-credentials-remote", "type": "string", "sensitive": true}}}
  - write: broken/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "directory" {}
      provider "shelf" { dir = "network.json/${var.directory}" }
      provider "shelf" {
        alias = "cut"
        dir   = "network.json/${upper(var.directory)}"
      }
      resource "shelf_item" "kept" { name = "a" }
      resource "shelf_item" "cut" {
        provider = shelf.cut
        name     = "b"
      }
  - write: shop/errors.tf
    text: |
      data "terraform_remote_state" "network" {
        backend = "local"
        config  = { path = "network.json" }
      }
      # The provider quotes the name, so the name plays a cloud's refusal. That is kept if its secrets are masked.
      data "shelf_item" "kept_variable" { name = "StatusCode: 403 for ${var.secret}" }
      data "shelf_item" "kept_verbatim" { name = join(" ", ["AccessDenied for", coalesce(var.secret, "x")]) }
      data "shelf_item" "kept_state" { name = "AccessDenied for ${shelf_item.db.access.token}" }
      data "shelf_item" "cut_read" { name = "AccessDenied for ${data.terraform_remote_state.network.outputs.key}" }
      data "shelf_item" "cut_transformed" {
        name = "operation error S3: GetObject, StatusCode: 403, api error AccessDenied: ${upper(var.secret)} not found"
      }
      module "broken" {
        source    = "../broken"
        directory = var.secret
      }
      import {
        to = shelf_item.imported
        id = "item-absent"
      }
      resource "shelf_item" "imported" { name = "absent" }
  - {preview: recorded, name: plan}

  - write: shop/errors.tf
    text: |
      locals {
        cut = nonsensitive(sensitive({ written = 1 })).absent
      }
      resource "shelf_item" "kept_misspelled" {
        name    = var.secret
        pasword = var.secret
      }
      resource "shelf_item" "kept_name_in_code" { name = { a = var.secret }.absent }
      resource "shelf_item" "cut_required" {
        name     = var.secret == "" ? null : null
        password = "CANARY-credentials-beside"
      }
      resource "shelf_item" "cut_type" {
        name = "a"
        tags = { (nonsensitive(sensitive(lower("KEY-OF-A-SECRET")))) = [] }
      }
      resource "shelf_item" "kept_type" {
        name = "b"
        tags = { public = [] }
      }
  - {preview: recorded, name: validation}

  - write: shop/errors.tf
    text: |
      variable "kept" {
        default = 1
        validation {
          condition     = var.kept > 1
          error_message = "Kept: ${var.kept} is too small."
        }
      }
      variable "cut" {
        default   = "CANARY-credentials-invalid"
        sensitive = true
        validation {
          condition     = var.cut == ""
          error_message = "Cut: ${nonsensitive(upper(var.cut))}"
        }
      }
      module "typed" {
        source = "../typed"
        sizes  = { (nonsensitive(upper(var.secret))) = "no number" }
      }
  - {write: typed/main.tf, text: 'variable "sizes" { type = map(number) }'}
  - {preview: recorded, name: variables}

  - remove: shop/errors.tf
  - write: shop/override.tf
    text: |
      variable "secret" { type = map(number) }
  - {edit: shop/main.tf, old: '  default   = "CANARY-credentials-variable"', new: ''}
  - {write: shop/a.auto.tfvars, text: 'secret = { CANARY-credentials-key = "CANARY-credentials-value" }'}
  - {preview: recorded, name: var-file}

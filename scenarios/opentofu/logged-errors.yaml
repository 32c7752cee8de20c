description: >-
  Errors without a location, of variables, and of one argument beside a secret one. Names that start with "kept" and
  "cut" say whether the log has the whole message.
example: opentofu-shelf
repository: octo-org/shop
showInternals: true
stacks:
  - {path: cases/*, tool: <tool>, options: {localState: true}}
steps:
  - remove: shop
  - write: cases/cut-orphan/providers.tf
    text: &providers |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
  - {write: cases/cut-orphan/main.tf, text: 'resource "shelf_item" "orphan" { name = "orphan" }'}
  - deploy: arranged
  - outside: [shelf, jam, orphan]

  # The error of the refresh has no location, so it could be about the import's secret.
  - write: cases/cut-orphan/main.tf
    text: |
      variable "id" {
        sensitive = true
        default   = "CANARY-credentials-id"
      }
      import {
        for_each = []
        to       = shelf_item.imported[each.key]
        id       = upper(nonsensitive(var.id))
      }
      resource "shelf_item" "imported" {
        count = 0
        name  = "imported"
      }

  # An error at a variable's block is about its value. A module's rule has its own location.
  - write: cases/variables/main.tf
    text: |
      variable "cut_marked" {
        type      = object({ id = number, cut_marked = number })
        sensitive = true
      }
      variable "kept_plain" { type = object({ id = number }) }
  - write: cases/rules/main.tf
    text: |
      variable "secret" {
        sensitive = true
        default   = "CANARY-credentials-in-a-rule"
      }
      variable "plain" { default = "plain" }
      module "checked" {
        source = "./checked"
        cut    = var.plain
        kept   = var.plain
        secret = nonsensitive(var.secret)
      }
      locals {
        beside     = upper(var.secret)
        kept_local = tonumber(var.plain)
        cut_local  = tonumber(lower(nonsensitive(var.secret)))
      }
  - write: cases/rules/checked/main.tf
    text: |
      variable "secret" {}
      variable "cut" {
        validation {
          condition     = var.cut == ""
          error_message = "It is not ${strrev(var.secret)}."
        }
      }
      variable "kept" {
        validation {
          condition     = var.kept == ""
          error_message = "This rule names no secret."
        }
      }

  # The settings of the provider that a block names count, and not those of its type.
  - write: cases/providers/main.tf
    text: |
      terraform {
        required_providers {
          store = { source = "example.test/acme/shelf" }
        }
      }
      variable "secret" {
        sensitive = true
        default   = "CANARY-credentials-in-a-provider"
      }
      provider "store" { dir = upper(var.secret) == "" ? "" : null }
      data "shelf_item" "cut_by_provider" {
        provider = store
        name     = "absent"
      }

  # A provider blames one argument of a resource, but may quote any of a data source.
  - {write: cases/arguments/providers.tf, text: *providers}
  - write: cases/arguments/main.tf
    text: |
      variable "secret" {
        sensitive = true
        default   = "CANARY-credentials-in-an-argument"
      }
      variable "plain" { default = "odd" }
      resource "shelf_item" "kept_other_argument" {
        name = upper(var.secret)
        size = length(var.plain) / 2
      }
      resource "shelf_item" "cut_this_argument" {
        name = "cut"
        size = parseint(substr(sha1(nonsensitive(var.secret)), 0, 4), 16) + 0.5
      }
      data "terraform_remote_state" "cut_any_argument" {
        backend  = var.plain
        defaults = { a = upper(var.secret) }
      }

  # In JSON an error is about the whole module, with its variables. A misspelled name never needs the state.
  - write: cases/cut-json/main.tf.json
    text: |
      {"variable": {"unused": {"sensitive": true, "default": "CANARY-credentials-unused"}},
       "output": {"number": {"value": "${parseint(\"ten\", 10)}"}}}
  - {write: cases/kept-misspelled/main.tf, text: 'output "name" { value = local.misspelled }'}
  # The location of this error is no file.
  - {write: cases/kept-unclosed/main.tf, text: 'variable "kept_unclosed" { type = list(string) }'}
  - preview: recorded
    environment: {TF_VAR_cut_marked: '{other = 1}', TF_VAR_kept_plain: '{other = 1}', TF_VAR_kept_unclosed: '[1'}

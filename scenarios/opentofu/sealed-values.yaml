description: >-
  Which values an approval covers, if the plan states all that the deploy does (stated) and if it does not (open).
  Both stacks have the same providers. A deploy with another hash names the covered values that differ between jobs.
example: opentofu-shelf
repository: octo-org/shop
showInternals: true
stacks:
  - {path: shop, name: stated, tool: <tool>, options: {localState: true, varFiles: [job.tfvars], workspace: stated}}
  - {path: shop, name: open, tool: <tool>, options: {localState: true, varFiles: [job.tfvars, open.tfvars]}}
steps:
  - write: shop/job.tfvars
    text: |
      role       = "deployer"
      login      = "CANARY-credentials-login"
      session    = "CANARY-credentials-session"
      overridden = "from-the-file"
  - {write: shop/open.tfvars, text: 'open = 1'}
  - {write: shop/ca.pem, text: named by a provider}
  - {write: shop/certificates/other.pem, text: 'A directory that a provider names does not count.'}
  - {write: shop/policy.json, text: named by a planned value}
  - write: shop/network.json
    text: |
      {"version": 4, "serial": 1, "lineage": "network", "resources": [], "outputs": {
        "host": {"value": "db.internal", "type": "string"},
        "port": {"value": 5432, "type": "number"},
        "file": {"value": "from-data.txt", "type": "string"},
        "zones": {"value": ["a", "b"], "type": ["list", "string"]}}}
  - {write: shop/from-data.txt, text: named by a data source}
  - write: shop/providers.tf
    text: |
      # Only providers use these. A var file's value counts, and one from the environment does not.
      variable "role" {}
      variable "login" { sensitive = true }
      variable "profile" { default = "default" }
      variable "token" {
        sensitive = true
        default   = null
      }
      variable "session" {
        ephemeral = true
        sensitive = true
      }
      variable "nonce" {
        ephemeral = true
        default   = "none"
      }
      variable "region" { default = "north" } # an object uses it too
      variable "clock" { default = "unused" }
      variable "site" { default = "a" }

      data "terraform_remote_state" "network" {
        backend = "local"
        config  = { path = "network.json" }
      }
      data "terraform_remote_state" "for_provider" {
        backend = "local"
        config  = { path = "network.json" }
      }
      locals {
        access = [
          var.role, var.login, var.profile, var.token, var.session, var.nonce, var.region, "ca.pem", "certificates/",
          data.terraform_remote_state.network.outputs.host, data.terraform_remote_state.for_provider.outputs.port,
        ]
      }
      provider "shelf" { dir = length(local.access) > 0 ? "" : "elsewhere" }
      provider "shelf" { alias = "second" }
      provider "shelf" {
        alias    = "by_site"
        for_each = toset(["a", "b"])
      }
      provider "terraform" { # no change uses it, so it counts only if the plan is open
        alias    = "unused"
        for_each = toset([var.clock])
      }
  - write: shop/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "open" { default = 0 }

      # What the changes read later. Each has one reader, so that the hash shows whether that reader counts.
      resource "terraform_data" "for_unknown" { input = 1 }
      resource "terraform_data" "for_block" { input = 2 }
      resource "terraform_data" "for_dynamic" { input = 3 }
      resource "terraform_data" "for_write_only" { input = 4 }
      resource "terraform_data" "for_nested_null" { input = 5 }
      resource "terraform_data" "for_late_data" { input = 6 }
      resource "terraform_data" "for_output" { input = 7 }
      resource "terraform_data" "for_stated" { input = 8 }
      resource "terraform_data" "for_module" { input = 9 }
      resource "terraform_data" "by_key" {
        for_each = { a = 1, "b.c" = 2 }
        input    = each.value
      }
      resource "terraform_data" "by_index" {
        count = 2
        input = count.index
      }
      resource "terraform_data" "whole" {
        for_each = { a = 1 }
        input    = each.value
      }
      resource "shelf_item" "backup" {
        name = "backup-${terraform.workspace}"
        size = 1
        lifecycle { ignore_changes = [size] }
      }
      output "size" { value = shelf_item.backup.size }
      output "revision" { value = var.open == 1 ? shelf_item.backup.revision : 0 }
  - write: shop/changes.tf
    text: |
      resource "terraform_data" "old" {}
      resource "shelf_item" "updated" {
        name = "updated-${terraform.workspace}"
        size = 1
      }
  - deploy: arranged
  - outside: [shelf, set, backup-default, '{"revision": 7, "size": 2}']
  - write: part/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "name" {}
      variable "late" { default = null }
      variable "never_used" { default = null }
      resource "shelf_item" "inner" {
        name = var.name
        any  = var.late
      }
      output "name" { value = shelf_item.inner.name }
  - write: shop/changes.tf
    text: |
      variable "from_job" { default = "default" }
      variable "overridden" {}
      variable "unused" { default = "counts only if the plan is open" }
      variable "password" {
        ephemeral = true
        default   = "CANARY-credentials-ephemeral"
      }

      # The plan states these.
      resource "shelf_item" "updated" {
        provider = shelf.second
        name     = "updated-${terraform.workspace}"
        size     = terraform_data.for_stated.output
        region   = null
        tags = {
          file = "policy.json", region = var.region, job = var.from_job, overridden = var.overridden,
          host = data.terraform_remote_state.network.outputs.host, near = basename(abspath("x")),
        }
        step { port = 1 }
        depends_on = [terraform_data.for_module]
        lifecycle { ignore_changes = [labels] }
      }
      resource "shelf_item" "by_site" {
        for_each = toset(["a"])
        provider = shelf.by_site[var.site]
        name     = "by-site"
        dynamic "rule" {
          for_each = [1]
          content { port = rule.value }
        }
      }
      module "stated" {
        source    = "../part"
        providers = { shelf = shelf.second }
        name      = "inner"
        late      = "known"
      }
      output "added" { value = "named in a note" }

      # The plan does not state these.
      resource "terraform_data" "new" { count = var.open }
      resource "terraform_data" "unknown" {
        count = var.open
        input = [
          terraform_data.new[0].id,
          terraform_data.for_unknown.output,
          terraform_data.by_key["b.c"].output,
          terraform_data.by_key["a"].input,
          terraform_data.by_index[*].output,
          terraform_data.by_index.0.input,
          [for item in terraform_data.whole : item.triggers_replace],
          data.terraform_remote_state.network.outputs["file"],
          data.terraform_remote_state.network.outputs.zones[0],
          try(data.terraform_remote_state.network.outputs.absent.deeper, ""),
        ]
      }
      resource "shelf_item" "block" {
        count = var.open
        name  = "block"
        step {
          note = terraform_data.new[0].id
          port = terraform_data.for_block.output
        }
      }
      resource "shelf_item" "dynamic" {
        count = var.open
        name  = "dynamic"
        size  = terraform_data.for_dynamic.output
        dynamic "step" {
          for_each = [1]
          content { note = terraform_data.new[0].id }
        }
      }
      ephemeral "shelf_token" "session" { count = var.open }
      resource "shelf_item" "write_only" {
        count     = var.open
        name      = "write-only"
        secret_wo = "${var.password}${ephemeral.shelf_token.session[0].value}${terraform_data.for_write_only.output}"
      }
      resource "shelf_item" "nested_null" {
        count = var.open
        name  = "nested-null"
        step { note = terraform_data.for_nested_null.output > 0 ? null : "null may be write-only" }
      }
      data "shelf_item" "late" {
        count = var.open
        name  = "${terraform_data.new[0].id}-${terraform_data.for_late_data.output}"
      }
      module "open" {
        source     = "../part"
        count      = var.open
        name       = "open"
        late       = [terraform_data.new[0].id, terraform_data.for_module.output]
        never_used = data.terraform_remote_state.network.workspace
      }
      output "unknown" {
        value = var.open == 1 ? "${terraform_data.new[0].id}${terraform_data.for_output.output}${module.open[0].name}" : ""
      }
  - deploy: recorded
    hash: '0000000000000000'
    environment:
      TF_VAR_from_job: other
      TF_VAR_overridden: loses against the file
      TF_VAR_unused: other
      TF_VAR_profile: this-job
      TF_VAR_token: CANARY-credentials-token
      TF_VAR_password: CANARY-credentials-of-this-job

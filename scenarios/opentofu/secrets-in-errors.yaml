description: >-
  Plans and an apply fail with many errors at once. The log keeps an error whole only if the code shows that it can't
  quote a secret. Names that start with "kept" and "cut" say which is expected.
example: opentofu-shelf
repository: octo-org/shop
showInternals: true
stacks:
  - {path: shop, name: plan, tool: <tool>, options: {localState: true}}
  - {path: shop, name: apply, tool: <tool>, options: {localState: true, workspace: apply}}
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
      variable "plain" {
        sensitive = false
        default   = "plain-variable"
      }
      resource "shelf_item" "db" {
        name     = "database"
        zone     = "north-zone"
        password = upper("CANARY-credentials-password")
        step { key = lower("STEP-KEY-OF-THE-STATE") }
        rule { key = lower("RULE-KEY-OF-THE-STATE") }
      }
      resource "terraform_data" "plain" { input = "public-input" }
      resource "terraform_data" "secret" {
        input = { list = ["public-item", sensitive(lower("ITEM-OF-THE-STATE"))], word = sensitive(lower("WORD")) }
      }
      output "secret" {
        value     = { (lower("KEY-OF-AN-OUTPUT")) = lower("VALUE-OF-AN-OUTPUT") }
        sensitive = true
      }
      output "plain" { value = "public-output" }
  - {deploy: arranged, stack: 'shop:plan'}
  - write: part/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "hidden" {}
      variable "open" {}
      data "shelf_item" "cut_argument" { name = upper(var.hidden) }
      data "shelf_item" "kept_argument" { name = upper(var.open) }
  - write: values/main.tf
    text: |
      variable "hidden" { default = "" }
      output "plain" { value = "module-output" }
      output "passed" { value = nonsensitive(sensitive(var.hidden)) }
      output "marked" {
        value     = "CANARY-credentials-output"
        sensitive = true
      }
  - write: shop/network.json
    text: |
      {"version": 4, "serial": 1, "lineage": "network", "resources": [],
       "outputs": {"key": {"value": "CANARY-credentials-remote", "type": "string", "sensitive": true}}}
  - write: connected/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "hidden" {}
      provider "shelf" { dir = substr(var.hidden, 0, 0) }
      data "shelf_item" "cut_provider" { name = "any error may quote the provider's settings" }
  - write: shop/errors.tf
    text: |
      variable "session" {
        ephemeral = true
        default   = "CANARY-credentials-session"
      }
      locals {
        secret = var.secret
        plain  = "plain-local"
        late   = terraform_data.plain.output # not known while the code is validated, so each error comes in the plan
      }
      module "part" {
        source = "../part"
        hidden = var.secret
        open   = "open-argument"
      }
      module "connected" {
        source = "../connected"
        hidden = var.secret
      }
      provider "shelf" { # a secret that is used as it is can be masked
        alias = "masked"
        dir   = var.secret == "" ? "elsewhere" : ""
      }
      module "values" {
        source = "../values"
        hidden = var.secret
      }
      data "terraform_remote_state" "network" {
        backend = "local"
        config  = { path = "network.json" }
      }

      # The provider quotes the name of an item that does not exist.
      data "shelf_item" "kept_literal" { name = "var.secret is only text here" }
      data "shelf_item" "kept_variable" { name = upper(var.plain) }
      data "shelf_item" "kept_local" { name = local.plain }
      data "shelf_item" "kept_attribute" { name = shelf_item.db.zone }
      data "shelf_item" "kept_computed" { name = shelf_item.db.id }
      data "shelf_item" "kept_built_in" { name = terraform_data.plain.output }
      data "shelf_item" "kept_output" { name = module.values.plain }
      data "shelf_item" "kept_count" {
        count = length(nonsensitive(var.secret)) > 0 ? 1 : 0
        name  = "counted"
      }
      data "shelf_item" "kept_each_key" {
        for_each = { each-key = var.secret }
        name     = each.key
      }
      data "shelf_item" "kept_provider" {
        provider = shelf.masked
        name     = "masked-provider"
      }
      data "shelf_item" "kept_with_state_masked" {
        name = lower(
          "STEP-KEY-OF-THE-STATE RULE-KEY-OF-THE-STATE ITEM-OF-THE-STATE KEY-OF-AN-OUTPUT VALUE-OF-AN-OUTPUT WORD WORDS PUBLIC-ITEM PUBLIC-OUTPUT PORT"
        )
      }
      data "shelf_item" "cut_variable" { name = var.secret }
      data "shelf_item" "cut_template" { name = "x-${local.secret}" }
      data "shelf_item" "cut_directive" { name = "%{for part in [var.secret]}x%{endfor}" }
      data "shelf_item" "cut_nonsensitive" { name = base64encode(nonsensitive(var.secret)) }
      data "shelf_item" "cut_sensitive_call" { name = sensitive("CANARY-credentials-literal") }
      data "shelf_item" "cut_marked_attribute" { name = shelf_item.db.password }
      data "shelf_item" "cut_marked_block" { name = shelf_item.db.step[0].key }
      data "shelf_item" "cut_whole_object" { name = [for item in [shelf_item.db] : item.zone][0] }
      data "shelf_item" "cut_copied" { name = terraform_data.secret.output.list[1] }
      data "shelf_item" "cut_marked_output" { name = module.values.marked }
      data "shelf_item" "cut_passed_output" { name = module.values.passed }
      data "shelf_item" "cut_any_output" { name = lookup(module.values, "marked") }
      data "shelf_item" "cut_remote_state" { name = data.terraform_remote_state.network.outputs.key }
      data "shelf_item" "cut_each_value" {
        for_each = { each-key = var.secret }
        name     = each.value
      }
      data "shelf_item" "cut_override" { name = "replaced in override.tf" }

      # The tool's own errors, in one argument each.
      resource "shelf_item" "kept_function" {
        name     = "a"
        password = var.secret
        size     = parseint(local.late, 10)
      }
      resource "terraform_data" "kept_path" { input = file("${local.late}.txt") }
      resource "terraform_data" "cut_function" { input = cidrhost("${local.late}${nonsensitive(var.secret)}", 1) }
      resource "terraform_data" "cut_parameter" { input = tonumber("${local.late}${nonsensitive(var.secret)}") }
      resource "terraform_data" "cut_key" {
        input = { for item in [1, 2] : "${local.late}${nonsensitive(var.secret)}" => item }
      }
      resource "shelf_item" "cut_iterator" {
        name = "b"
        dynamic "step" {
          for_each = ["${local.late}${nonsensitive(var.secret)}"]
          content {
            port = parseint(step.value, 10)
          }
        }
      }
      ephemeral "shelf_token" "session" {}
      resource "shelf_item" "cut_ephemeral" {
        name      = "c"
        secret_wo = tonumber("${local.late}${ephemeral.shelf_token.session.value}")
      }
      resource "shelf_item" "cut_ephemeral_variable" {
        name      = "d"
        secret_wo = tonumber("${local.late}${upper(var.session)}")
      }
      resource "terraform_data" "conditions" {
        input = var.secret
        lifecycle {
          precondition {
            condition     = local.late == nonsensitive(var.secret)
            error_message = "Kept: only the condition has a secret."
          }
          precondition {
            condition     = local.late == ""
            error_message = "Cut: ${upper(nonsensitive(var.secret))}"
          }
        }
      }
      resource "shelf_item" "cut_self" {
        name     = "e"
        password = "CANARY-credentials-self"
        lifecycle {
          postcondition {
            condition     = self.name == local.late
            error_message = "Cut: ${upper(nonsensitive(self.password))}"
          }
          postcondition {
            condition     = self.name == local.late
            error_message = "Kept: ${self.name}"
          }
        }
      }
  - {write: shop/override.tf, text: 'data "shelf_item" "cut_override" { name = upper(var.secret) }'}
  - write: shop/generated.tf.json
    text: |
      {"data": {"shelf_item": {"cut_json": {"name": "In JSON every secret of the module counts."}}}}
  - {preview: recorded, stack: 'shop:plan'}

  # After a plan its secrets are masked, so a provider's error is cut only if it may hold one that the plan lacks.
  - remove: shop/errors.tf
  - remove: shop/override.tf
  - remove: shop/generated.tf.json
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
      resource "shelf_item" "first" { name = "first" }
      resource "shelf_item" "kept_transformed" {
        name     = "refused-1"
        password = upper(var.secret)
      }
      resource "shelf_item" "kept_applied" {
        name     = "refused-2"
        password = shelf_item.first.access.token
      }
      resource "shelf_item" "cut_applied_and_transformed" {
        name     = "refused-3"
        password = lower(shelf_item.first.access.token)
      }
      ephemeral "shelf_token" "session" {}
      resource "shelf_item" "cut_ephemeral" {
        name      = "refused-4"
        secret_wo = ephemeral.shelf_token.session.value
      }
      resource "terraform_data" "cut_provisioner" {
        provisioner "local-exec" { command = "echo CANARY-credentials-printed; exit 3" }
      }
  - {deploy: recorded, stack: 'shop:apply'}

description: >-
  More ways from a secret to an error or a warning: fetched modules, instances, nested blocks, imports and providers.
  Names that start with "kept" and "cut" say whether the log has the whole message.
example: opentofu-shelf
repository: octo-org/shop
showInternals: true
stacks:
  - {path: shop, tool: <tool>, options: {localState: true}}
  - {path: warnings, tool: <tool>, options: {localState: true}}
  - {path: import-kept, tool: <tool>, options: {localState: true}}
  - {path: import-cut, tool: <tool>, options: {localState: true}}
  - {path: apply, tool: <tool>, options: {localState: true}}
  - {path: unreadable, tool: <tool>}
steps:
  - write: shop/base.tf
    text: &base |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "secret" {
        sensitive = true
        default   = "CANARY-credentials-variable"
      }
  - {write: warnings/base.tf, text: *base}
  - {write: import-kept/base.tf, text: *base}
  - {write: import-cut/base.tf, text: *base}
  - {write: apply/base.tf, text: *base}
  - {write: unreadable/base.tf, text: *base}
  - write: shop/main.tf
    text: |
      resource "shelf_item" "counted" {
        count    = 1
        name     = "counted"
        zone     = "public-zone"
        password = lower("PASSWORD-OF-THE-STATE")
        tags     = { 0 = sensitive(lower("TAG-OF-THE-STATE")), open = "public-tag" }
        labels   = [sensitive(lower("LABEL-OF-THE-STATE"))]
        any      = { list = sensitive([lower("ITEM-OF-THE-STATE"), [{ column = lower("NESTED-OF-THE-STATE") }]]) }
      }
      resource "shelf_item" "marked_only" {
        name     = "marked-only"
        password = upper(var.secret)
      }
      resource "terraform_data" "map" { input = sensitive({ (lower("KEY-OF-THE-STATE")) = lower("SECOND") }) }
      resource "terraform_data" "not_sent" {
        for_each = { key = var.secret }
        input    = "public-input"
        connection {
          host     = "unused"
          password = var.secret
        }
        lifecycle {
          precondition {
            condition     = var.secret != ""
            error_message = "Empty."
          }
        }
      }
      resource "terraform_data" "provisioned" {
        count = nonsensitive(var.secret) == "" ? 0 : 1
        input = "public-input"
        provisioner "local-exec" { command = "true ${var.secret}" }
      }
      resource "shelf_item" "iterates" {
        name = "iterates"
        dynamic "step" {
          for_each = [nonsensitive(var.secret)]
          content { note = step.value }
        }
      }
      resource "terraform_data" "plain" { input = "public" }
  - {deploy: arranged, stack: shop}
  - write: shop/.terraform/modules/modules.json
    text: |
      {"Modules": [
        {"Key": "", "Source": "", "Dir": "."},
        {"Key": "fetched", "Source": "git::file:///absent/net.git", "Dir": ".terraform/modules/fetched"},
        {"Key": "fetched.inner", "Source": "./inner", "Dir": ".terraform/modules/fetched/inner"},
        {"Key": "gone.inner", "Source": "./inner", "Dir": ".terraform/modules/gone/inner"}]}
  - write: shop/.terraform/modules/fetched/main.tf
    text: |
      variable "hidden" {}
      variable "open" {}
      module "inner" {
        source = "./inner"
        hidden = var.hidden
        open   = var.open
      }
      output "open" { value = var.open }
      output "hidden" { value = var.hidden }
  - write: shop/.terraform/modules/fetched/inner/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "hidden" {}
      variable "open" {}
      data "shelf_item" "cut_fetched" { name = upper(var.hidden) }
      data "shelf_item" "kept_fetched" { name = upper(var.open) }
  - write: computed/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "hidden" {}
      data "shelf_item" "cut_computed_source" { name = upper(var.hidden) }
      output "hidden" { value = var.hidden }
  - write: child/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf", configuration_aliases = [shelf.transformed] }
        }
      }
      data "shelf_item" "cut_provider_of_the_root" {
        provider = shelf.transformed
        name     = "any error may quote the provider's settings"
      }
  - write: values/main.tf
    text: |
      output "plain" { value = "module-output" }
      output "marked" {
        value     = "CANARY-credentials-output"
        sensitive = true
      }
  - write: shop/errors.tf
    text: |
      variable "spelled_like_names" { default = ["iterates", "found", "computed"] }
      variable "overridden" { default = "CANARY-credentials-overridden" }
      locals {
        directory = "computed"
        _secret   = var.secret
        late      = terraform_data.plain.output
      }
      module "fetched" {
        source = "git::file:///absent/net.git"
        hidden = var.secret
        open   = "open-argument"
      }
      module "computed" {
        source = "../${local.directory}"
        hidden = var.secret
      }
      module "values" {
        source   = "../values"
        for_each = toset(["key"])
      }
      data "shelf_item" "found" { name = "counted" }

      data "shelf_item" "kept_fetched_output" { name = module.fetched.open }
      data "shelf_item" "kept_instance_output" { name = module.values["key"].plain }
      data "shelf_item" "kept_addresses" { name = "shelf_item.iterates, shelf_item.found, module.computed; alone: iterates" }
      data "shelf_item" "kept_index" { name = shelf_item.counted[0].zone }
      data "shelf_item" "kept_splat" { name = one(shelf_item.counted.*.zone) }
      data "shelf_item" "kept_copy_of_marked" { name = shelf_item.marked_only.id }
      data "shelf_item" "kept_not_sent" { name = terraform_data.not_sent["key"].output }
      data "shelf_item" "kept_provisioner" { name = terraform_data.provisioned[0].output }
      data "shelf_item" "kept_data" { name = "size-${data.shelf_item.found.revision}" }
      data "shelf_item" "kept_loop" { name = join("", [for each in ["loop"] : each if each != ""]) }
      data "shelf_item" "kept_self" { name = join("", [for self in [{ password = "own" }] : self.password]) }
      data "shelf_item" "kept_module" { name = join("", [for module in [{ name = "own" }] : module.name]) }
      data "shelf_item" "kept_first_verbatim" { name = "AccessDenied for ${can(var.secret)}" }
      data "shelf_item" "kept_last_verbatim" { name = "AccessDenied for ${values({ a = var.secret })[0]}" }
      data "shelf_item" "kept_with_state_masked" {
        name = lower(
          "TAG-OF-THE-STATE LABEL-OF-THE-STATE ITEM-OF-THE-STATE NESTED-OF-THE-STATE XKEY-OF-THE-STATEX PUBLIC-TAG COLUMN SECONDS"
        )
      }
      data "shelf_item" "cut_fetched_output" { name = upper(module.fetched.hidden) }
      data "shelf_item" "cut_computed_output" { name = "AccessDenied for ${upper(module.computed.hidden)}" }
      data "shelf_item" "cut_instance_key" { name = module.values.key.marked }
      data "shelf_item" "cut_index" { name = shelf_item.counted[0].password }
      data "shelf_item" "cut_whole_with_marked" { name = [for item in [shelf_item.marked_only] : item.id][0] }
      data "shelf_item" "cut_whole_and_transformed" {
        name = "AccessDenied for ${[for item in [shelf_item.marked_only] : item.name][0]}"
      }
      data "shelf_item" "cut_self" {
        name = nonsensitive(var.secret) == "" ? "" : "counted"
        lifecycle {
          postcondition {
            condition     = self.name == ""
            error_message = "Cut: ${self.name}"
          }
        }
      }
      data "shelf_item" "cut_iterated" { name = shelf_item.iterates.id }
      data "shelf_item" "cut_after_keyword" { name = join("", [for _part in [1] : "x" if local._secret != ""]) }
      data "shelf_item" "cut_overridden" { name = var.overridden }
      data "shelf_item" "cut_words" {
        name = "${upper(var.secret)}: Unauthorized, permission denied, api error Denied: status code: 500"
      }

      # Of a summary only the words are kept that are common or in the code.
      data "terraform_remote_state" "cut_unusual_word" {
        backend   = "local"
        workspace = "absent"
        config    = { path = nonsensitive(var.secret) }
        defaults  = { remote = 1 }
      }
      resource "terraform_data" "kept_long_line" {
        input = [
          "first",
          parseint(local.late, 10),
        ]
        triggers_replace = var.secret
      }
      resource "terraform_data" "kept_named_file" { input = jsondecode(file("${local.late}/name.json")) }
      resource "terraform_data" "kept_without_computed" { input = regex("written", upper(local.late)) }
      resource "terraform_data" "cut_in_function" { input = lookup({ a = 1 }, "${local.late}${nonsensitive(var.secret)}") }
      resource "terraform_data" "kept_type_error" { input = { written = 1 }["${local.late}${nonsensitive(var.secret)}"] }
      output "cut_precondition" {
        value = 1
        precondition {
          condition     = local.late == ""
          error_message = "Cut: ${upper(nonsensitive(var.secret))}"
        }
      }
      output "kept_precondition" {
        value     = var.secret
        sensitive = true
        precondition {
          condition = (
            local.late == nonsensitive(var.secret)
          )
          error_message = "Kept: only the condition has a secret."
        }
      }
  - {write: shop/override.tf, text: 'variable "overridden" { sensitive = true }'}
  - {write: shop/own.tofu, text: 'data "shelf_item" "cut_tofu" { name = upper(var.secret) }'}
  - {write: shop/own-json.tofu.json, text: '{"data": {"shelf_item": {"cut_tofu_json": {"name": "${upper(var.secret)}"}}}}'}
  - {preview: recorded, stack: shop}

  # Without an error no schema is read: only an id, a name and an ARN are known to be no secret.
  - write: warnings/old/main.tf
    text: |
      variable "old" { deprecated = "Use another variable." }
  - write: warnings/main.tf
    text: |
      provider "shelf" { alias = "second" } # even a hash that covers no values covers the alias
      resource "shelf_item" "db" {
        provider = shelf.second
        name     = "warned"
      }
      module "kept_id" {
        source = "./old"
        old    = shelf_item.db.id
      }
      module "kept_name" {
        source = "./old"
        old    = shelf_item.db.name
      }
      module "cut_other" {
        source = "./old"
        old    = shelf_item.db.revision
      }
      check "warns" {
        data "shelf_item" "cut_warning" { name = var.secret }
        assert {
          condition     = data.shelf_item.cut_warning.size == 1
          error_message = "Another size."
        }
      }
  - {preview: recorded, name: warnings, stack: warnings}

  # The error of an import has no place, so all imports count, but not the objects that they are for.
  - outside: [shelf, set, jammed, '{}']
  - outside: [shelf, jam, jammed]
  - write: import-kept/main.tf
    text: |
      import {
        to = shelf_item.imported
        id = "item-jammed"
      }
      resource "shelf_item" "imported" {
        name     = "jammed"
        password = var.secret
      }
  - write: import-cut/main.tf
    text: |
      import {
        to = shelf_item.imported
        id = nonsensitive(var.secret) == "" ? "" : "item-jammed"
      }
      resource "shelf_item" "imported" { name = "jammed" }
  - {preview: recorded, name: import-kept, stack: import-kept}
  - {preview: recorded, name: import-cut, stack: import-cut}

  # An apply knows the secrets of its plan and of the state, but not what a function makes of a late value.
  - write: apply/network.json
    text: |
      {"version": 4, "serial": 1, "lineage": "network", "resources": [],
       "outputs": {"key": {"value": "CANARY-credentials-remote", "type": "string", "sensitive": true}}}
  - write: apply/main.tf
    text: |
      resource "shelf_item" "orphan" { name = "orphan" }
      resource "shelf_item" "cut_marked_literal" {
        name     = "beside"
        password = "CANARY-credentials-beside"
      }
  - write: apply/source.tf
    text: |
      resource "shelf_item" "source" {
        name     = "source"
        password = "CANARY-credentials-source"
      }
  - {deploy: arranged, stack: apply}
  - write: apply/main.tf
    text: |
      variable "session" {
        ephemeral = true
        default   = "CANARY-credentials-session"
      }
      data "terraform_remote_state" "network" {
        backend = "local"
        config  = { path = "network.json" }
      }
      provider "shelf" {
        alias = "read"
        dir   = data.terraform_remote_state.network.outputs.key == "" ? "elsewhere" : ""
      }
      resource "shelf_item" "kept_read" {
        provider = shelf.read
        name     = "refused-1"
        password = data.terraform_remote_state.network.outputs.key
      }
      resource "shelf_item" "kept_ephemeral_variable" {
        name      = "refused-2"
        secret_wo = var.session
      }
      resource "shelf_item" "cut_transformed_variable" {
        name      = "refused-3"
        secret_wo = upper(var.session)
      }
      resource "shelf_item" "cut_marked_argument" {
        name     = "refused-4"
        password = upper(terraform_data.new.id) == "" ? "" : "CANARY-credentials-late"
        tags     = { shelf = "a word of the code stays in the summary" }
      }
      resource "shelf_item" "kept_unmarked_argument" {
        name = "refused-5"
        zone = upper(terraform_data.new.id)
      }
      resource "shelf_item" "cut_iterated_and_transformed" {
        name = "refused-6"
        dynamic "step" {
          for_each = [nonsensitive(shelf_item.source.access.token)]
          content { note = lower(step.value) }
        }
      }
      resource "terraform_data" "new" {}
      resource "shelf_item" "cut_marked_literal" {
        name     = "beside"
        password = "CANARY-credentials-beside"
      }
  # The error of a delete has no place either, so it is cut because of this import.
  - write: apply/more.tf
    text: |
      import {
        to = shelf_item.cut_marked_literal
        id = upper(nonsensitive(shelf_item.source.password))
      }
      resource "terraform_data" "cut_error_of_the_tool" {
        lifecycle {
          precondition {
            condition     = terraform_data.new.id == ""
            error_message = "Cut: ${upper(nonsensitive(var.secret))}"
          }
        }
      }
  - {deploy: recorded, stack: apply, meanwhile: [{outside: [shelf, jam, orphan]}]}
  - remove: apply/more.tf
  - outside: [shelf, jam, beside]
  - {preview: recorded, name: refresh, stack: apply}
  - write: apply/more.tf
    text: |
      provider "shelf" {
        alias = "transformed"
        dir   = substr(var.secret, 0, 0)
      }
      module "child" {
        source    = "../child"
        providers = { shelf = shelf, shelf.transformed = shelf.transformed }
      }
  - {preview: recorded, name: provider-of-the-root, stack: apply}

  # Only init and plan get the variable that the backend needs, so neither the state nor the schemas can be read.
  - write: unreadable/main.tf
    text: |
      variable "state" {}
      terraform {
        backend "local" { path = var.state }
      }
      resource "shelf_item" "db" { name = "unreadable" }
  - {deploy: arranged, stack: unreadable, environment: {TF_VAR_state: own.tfstate}}
  - write: unreadable/errors.tf
    text: |
      data "shelf_item" "kept_identifier" { name = shelf_item.db.id }
      data "shelf_item" "kept_variable" { name = "AccessDenied for ${var.secret}" }
      data "shelf_item" "cut_secret_of_the_state" { name = "AccessDenied for ${shelf_item.db.access.token}" }
      data "shelf_item" "cut_other_attribute" { name = "revision-${shelf_item.db.revision}" }
  - preview: recorded
    name: unreadable-state
    stack: unreadable
    environment: {TF_CLI_ARGS_init: -var state=own.tfstate, TF_CLI_ARGS_plan: -var state=own.tfstate}

  # A var file holds constants, which are masked.
  - {write: warnings/wrong.tfvars, text: 'secret = var.other'}
  - {preview: recorded, name: var-file, stack: warnings, environment: {TF_CLI_ARGS_plan: -var-file=wrong.tfvars}}

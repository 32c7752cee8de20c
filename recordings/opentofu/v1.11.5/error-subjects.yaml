format: 2
scenario: error-subjects
description: 'More ways from a secret to an error or a warning: fetched modules, instances, nested blocks, imports and providers. Names that start with "kept" and "cut" say whether the log has the whole message.'
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.11.5}
digest: sha256:ba27d27a4bb3e86111a81dee7dad0c836a83c72a8099bddc0954a400b09760e9
scenario_digest: sha256:a4c5e77a2331574cb2da1feb60a926b5
steps:
- preview: preview
  files:
    apply/base.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "secret" {
        sensitive = true
        default   = "CANARY-credentials-variable"
      }
    child/main.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf", configuration_aliases = [shelf.transformed] }
        }
      }
      data "shelf_item" "cut_provider_of_the_root" {
        provider = shelf.transformed
        name     = "any error may quote the provider's settings"
      }
    computed/main.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "hidden" {}
      data "shelf_item" "cut_computed_source" { name = upper(var.hidden) }
      output "hidden" { value = var.hidden }
    import-cut/base.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "secret" {
        sensitive = true
        default   = "CANARY-credentials-variable"
      }
    import-kept/base.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "secret" {
        sensitive = true
        default   = "CANARY-credentials-variable"
      }
    shop/.terraform/modules/fetched/inner/main.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "hidden" {}
      variable "open" {}
      data "shelf_item" "cut_fetched" { name = upper(var.hidden) }
      data "shelf_item" "kept_fetched" { name = upper(var.open) }
    shop/.terraform/modules/fetched/main.tf: |
      variable "hidden" {}
      variable "open" {}
      module "inner" {
        source = "./inner"
        hidden = var.hidden
        open   = var.open
      }
      output "open" { value = var.open }
      output "hidden" { value = var.hidden }
    shop/.terraform/modules/modules.json: |
      {"Modules": [
        {"Key": "", "Source": "", "Dir": "."},
        {"Key": "fetched", "Source": "git::file:///absent/net.git", "Dir": ".terraform/modules/fetched"},
        {"Key": "fetched.inner", "Source": "./inner", "Dir": ".terraform/modules/fetched/inner"},
        {"Key": "gone.inner", "Source": "./inner", "Dir": ".terraform/modules/gone/inner"}]}
    shop/base.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "secret" {
        sensitive = true
        default   = "CANARY-credentials-variable"
      }
    shop/errors.tf: |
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
    shop/main.tf: |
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
    shop/override.tf: |-
      variable "overridden" { sensitive = true }
    shop/own-json.tofu.json: |-
      {"data": {"shelf_item": {"cut_tofu_json": {"name": "${upper(var.secret)}"}}}}
    shop/own.tofu: |-
      data "shelf_item" "cut_tofu" { name = upper(var.secret) }
    sluiceway.yaml: |
      stacks:
      - path: shop
        tool: opentofu
        options:
          localState: true
      - path: warnings
        tool: opentofu
        options:
          localState: true
      - path: import-kept
        tool: opentofu
        options:
          localState: true
      - path: import-cut
        tool: opentofu
        options:
          localState: true
      - path: apply
        tool: opentofu
        options:
          localState: true
      - path: unreadable
        tool: opentofu
    unreadable/base.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "secret" {
        sensitive = true
        default   = "CANARY-credentials-variable"
      }
    values/main.tf: |
      output "plain" { value = "module-output" }
      output "marked" {
        value     = "CANARY-credentials-output"
        sensitive = true
      }
    warnings/base.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "secret" {
        sensitive = true
        default   = "CANARY-credentials-variable"
      }
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: &version |
      {
        "terraform_version": "1.11.5",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...
      Initializing modules...
      - computed in ../computed
      - values in ../values

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu
      - Finding latest version of example.test/acme/shelf...
      - Installing example.test/acme/shelf v1.0.0...
      - Installed example.test/acme/shelf v1.0.0 (unauthenticated)

      OpenTofu has created a lock file .terraform.lock.hcl to record the provider
      selections it made above. Include this file in your version control repository
      so that OpenTofu can guarantee to make the same selections by default when
      you run "tofu init" in the future.


      Warning: Incomplete lock file information for providers

      Due to your customized provider installation methods, OpenTofu was forced to
      calculate lock file checksums locally for the following providers:
        - example.test/acme/shelf

      The current .terraform.lock.hcl file only includes checksums for linux_amd64,
      so OpenTofu running on another platform will fail to install these providers.

      To calculate additional checksums for another platform, run:
        tofu providers lock -platform=linux_amd64
      (where linux_amd64 is the platform to generate)

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"data.shelf_item.cut_after_keyword: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_after_keyword","module":"","resource":"data.shelf_item.cut_after_keyword","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_after_keyword","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_computed_output: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_computed_output","module":"","resource":"data.shelf_item.cut_computed_output","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_computed_output","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_fetched_output: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_fetched_output","module":"","resource":"data.shelf_item.cut_fetched_output","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_fetched_output","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_index: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_index","module":"","resource":"data.shelf_item.cut_index","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_index","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_instance_key: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_instance_key","module":"","resource":"data.shelf_item.cut_instance_key","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_instance_key","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_iterated: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_iterated","module":"","resource":"data.shelf_item.cut_iterated","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_iterated","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_overridden: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_overridden","module":"","resource":"data.shelf_item.cut_overridden","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_overridden","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_self: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_self","module":"","resource":"data.shelf_item.cut_self","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_self","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_self: Refresh complete after <took> [name=counted]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_self","module":"","resource":"data.shelf_item.cut_self","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_self","resource_key":null},"action":"read","id_key":"name","id_value":"counted","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"data.shelf_item.cut_tofu: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_tofu","module":"","resource":"data.shelf_item.cut_tofu","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_tofu","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_tofu_json: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_tofu_json","module":"","resource":"data.shelf_item.cut_tofu_json","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_tofu_json","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_whole_and_transformed: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_whole_and_transformed","module":"","resource":"data.shelf_item.cut_whole_and_transformed","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_whole_and_transformed","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_whole_with_marked: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_whole_with_marked","module":"","resource":"data.shelf_item.cut_whole_with_marked","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_whole_with_marked","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_words: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_words","module":"","resource":"data.shelf_item.cut_words","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_words","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.found: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.found","module":"","resource":"data.shelf_item.found","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"found","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.found: Refresh complete after <took> [name=counted]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.found","module":"","resource":"data.shelf_item.found","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"found","resource_key":null},"action":"read","id_key":"name","id_value":"counted","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"data.shelf_item.kept_addresses: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_addresses","module":"","resource":"data.shelf_item.kept_addresses","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_addresses","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_copy_of_marked: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_copy_of_marked","module":"","resource":"data.shelf_item.kept_copy_of_marked","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_copy_of_marked","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_data: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_data","module":"","resource":"data.shelf_item.kept_data","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_data","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_fetched_output: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_fetched_output","module":"","resource":"data.shelf_item.kept_fetched_output","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_fetched_output","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_first_verbatim: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_first_verbatim","module":"","resource":"data.shelf_item.kept_first_verbatim","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_first_verbatim","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_index: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_index","module":"","resource":"data.shelf_item.kept_index","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_index","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_instance_output: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_instance_output","module":"","resource":"data.shelf_item.kept_instance_output","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_instance_output","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_last_verbatim: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_last_verbatim","module":"","resource":"data.shelf_item.kept_last_verbatim","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_last_verbatim","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_loop: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_loop","module":"","resource":"data.shelf_item.kept_loop","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_loop","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_module: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_module","module":"","resource":"data.shelf_item.kept_module","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_module","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_not_sent: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_not_sent","module":"","resource":"data.shelf_item.kept_not_sent","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_not_sent","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_provisioner: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_provisioner","module":"","resource":"data.shelf_item.kept_provisioner","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_provisioner","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_self: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_self","module":"","resource":"data.shelf_item.kept_self","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_self","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_splat: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_splat","module":"","resource":"data.shelf_item.kept_splat","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_splat","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_with_state_masked: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_with_state_masked","module":"","resource":"data.shelf_item.kept_with_state_masked","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_with_state_masked","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.terraform_remote_state.cut_unusual_word: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.cut_unusual_word","module":"","resource":"data.terraform_remote_state.cut_unusual_word","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"cut_unusual_word","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"module.computed.data.shelf_item.cut_computed_source: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"module.computed.data.shelf_item.cut_computed_source","module":"module.computed","resource":"data.shelf_item.cut_computed_source","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_computed_source","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"module.fetched.module.inner.data.shelf_item.cut_fetched: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"module.fetched.module.inner.data.shelf_item.cut_fetched","module":"module.fetched.module.inner","resource":"data.shelf_item.cut_fetched","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_fetched","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"module.fetched.module.inner.data.shelf_item.kept_fetched: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"module.fetched.module.inner.data.shelf_item.kept_fetched","module":"module.fetched.module.inner","resource":"data.shelf_item.kept_fetched","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_fetched","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"error","@message":"Error: Error in function call","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Error in function call","detail":"Call to function \"regex\" failed: pattern did not match any part of the given string.","range":{"filename":"errors.tf","start":{"line":81,"column":61,"byte":3681},"end":{"line":81,"column":67,"byte":3687}},"snippet":{"context":"resource \"terraform_data\" \"kept_without_computed\"","code":"resource \"terraform_data\" \"kept_without_computed\" { input = regex(\"written\", upper(local.late)) }","start_line":81,"highlight_start_offset":60,"highlight_end_offset":66,"values":[{"traversal":"local.late","statement":"is \"public\""}],"function_call":{"called_as":"regex","signature":{"name":"regex","params":[{"name":"pattern","type":"string"},{"name":"string","type":"string"}],"return_type":"dynamic"}}}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Invalid function argument","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Invalid function argument","detail":"Invalid value for \"inputMap\" parameter: the given object has no attribute \"publicCANARY-credentials-variable\".","range":{"filename":"errors.tf","start":{"line":82,"column":62,"byte":3780},"end":{"line":82,"column":63,"byte":3781}},"snippet":{"context":"resource \"terraform_data\" \"cut_in_function\"","code":"resource \"terraform_data\" \"cut_in_function\" { input = lookup({ a = 1 }, \"${local.late}${nonsensitive(var.secret)}\") }","start_line":82,"highlight_start_offset":61,"highlight_end_offset":62,"values":[],"function_call":{"called_as":"lookup","signature":{"name":"lookup","params":[{"name":"inputMap","type":"dynamic"},{"name":"key","type":"string"}],"variadic_param":{"name":"default","type":"dynamic"},"return_type":"dynamic"}}}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Invalid function argument","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Invalid function argument","detail":"Invalid value for \"number\" parameter: cannot parse \"public\" as a base 10 integer.","range":{"filename":"errors.tf","start":{"line":76,"column":14,"byte":3466},"end":{"line":76,"column":24,"byte":3476}},"snippet":{"context":"resource \"terraform_data\" \"kept_long_line\"","code":"    parseint(local.late, 10),","start_line":76,"highlight_start_offset":13,"highlight_end_offset":23,"values":[{"traversal":"local.late","statement":"is \"public\""}],"function_call":{"called_as":"parseint","signature":{"name":"parseint","params":[{"name":"number","type":"dynamic"},{"name":"base","type":"number"}],"return_type":"dynamic"}}}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Invalid function argument","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Invalid function argument","detail":"Invalid value for \"path\" parameter: no file exists at \"public/name.json\"; this function works only with files that are distributed as part of the configuration source code, so if this file will be created by a resource in this configuration you must instead obtain this result from an attribute of that resource.","range":{"filename":"errors.tf","start":{"line":80,"column":74,"byte":3594},"end":{"line":80,"column":84,"byte":3604}},"snippet":{"context":"resource \"terraform_data\" \"kept_named_file\"","code":"resource \"terraform_data\" \"kept_named_file\" { input = jsondecode(file(\"${local.late}/name.json\")) }","start_line":80,"highlight_start_offset":73,"highlight_end_offset":83,"values":[{"traversal":"local.late","statement":"is \"public\""}],"function_call":{"called_as":"file","signature":{"name":"file","params":[{"name":"path","type":"string"}],"return_type":"string"}}}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Invalid index","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Invalid index","detail":"The given key does not identify an element in this collection value.","range":{"filename":"errors.tf","start":{"line":83,"column":70,"byte":3906},"end":{"line":83,"column":114,"byte":3950}},"snippet":{"context":"resource \"terraform_data\" \"kept_type_error\"","code":"resource \"terraform_data\" \"kept_type_error\" { input = { written = 1 }[\"${local.late}${nonsensitive(var.secret)}\"] }","start_line":83,"highlight_start_offset":69,"highlight_end_offset":113,"values":[{"traversal":"local.late","statement":"is \"public\""}]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Module output value precondition failed","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Module output value precondition failed","detail":"Cut: CANARY-CREDENTIALS-VARIABLE","range":{"filename":"errors.tf","start":{"line":87,"column":21,"byte":4030},"end":{"line":87,"column":37,"byte":4046}},"snippet":{"context":"output \"cut_precondition\"","code":"    condition     = local.late == \"\"","start_line":87,"highlight_start_offset":20,"highlight_end_offset":36,"values":[{"traversal":"local.late","statement":"is \"public\""}]},"difference":{"before":"public","after":"","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Module output value precondition failed","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Module output value precondition failed","detail":"Kept: only the condition has a secret.","range":{"filename":"errors.tf","start":{"line":95,"column":17,"byte":4221},"end":{"line":97,"column":6,"byte":4273}},"snippet":{"context":"output \"kept_precondition\"","code":"    condition = (\n      local.late == nonsensitive(var.secret)\n    )","start_line":95,"highlight_start_offset":16,"highlight_end_offset":68,"values":[{"traversal":"local.late","statement":"is \"public\""}]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"AccessDenied for CANARY-CREDENTIALS-VARIABLE","address":"data.shelf_item.cut_computed_output","range":{"filename":"errors.tf","start":{"line":43,"column":43,"byte":2104},"end":{"line":43,"column":44,"byte":2105}},"snippet":{"context":"data \"shelf_item\" \"cut_computed_output\"","code":"data \"shelf_item\" \"cut_computed_output\" { name = \"AccessDenied for ${upper(module.computed.hidden)}\" }","start_line":43,"highlight_start_offset":42,"highlight_end_offset":43,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"AccessDenied for CANARY-credentials-variable","address":"data.shelf_item.kept_last_verbatim","range":{"filename":"errors.tf","start":{"line":36,"column":42,"byte":1730},"end":{"line":36,"column":43,"byte":1731}},"snippet":{"context":"data \"shelf_item\" \"kept_last_verbatim\"","code":"data \"shelf_item\" \"kept_last_verbatim\" { name = \"AccessDenied for ${values({ a = var.secret })[0]}\" }","start_line":36,"highlight_start_offset":41,"highlight_end_offset":42,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"AccessDenied for marked-only","address":"data.shelf_item.cut_whole_and_transformed","range":{"filename":"errors.tf","start":{"line":47,"column":47,"byte":2461},"end":{"line":47,"column":48,"byte":2462}},"snippet":{"context":"data \"shelf_item\" \"cut_whole_and_transformed\"","code":"data \"shelf_item\" \"cut_whole_and_transformed\" {","start_line":47,"highlight_start_offset":46,"highlight_end_offset":47,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"AccessDenied for true","address":"data.shelf_item.kept_first_verbatim","range":{"filename":"errors.tf","start":{"line":35,"column":43,"byte":1642},"end":{"line":35,"column":44,"byte":1643}},"snippet":{"context":"data \"shelf_item\" \"kept_first_verbatim\"","code":"data \"shelf_item\" \"kept_first_verbatim\" { name = \"AccessDenied for ${can(var.secret)}\" }","start_line":35,"highlight_start_offset":42,"highlight_end_offset":43,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"CANARY-CREDENTIALS-VARIABLE","address":"data.shelf_item.cut_fetched_output","range":{"filename":"errors.tf","start":{"line":42,"column":42,"byte":2024},"end":{"line":42,"column":43,"byte":2025}},"snippet":{"context":"data \"shelf_item\" \"cut_fetched_output\"","code":"data \"shelf_item\" \"cut_fetched_output\" { name = upper(module.fetched.hidden) }","start_line":42,"highlight_start_offset":41,"highlight_end_offset":42,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"CANARY-CREDENTIALS-VARIABLE","address":"data.shelf_item.cut_tofu","range":{"filename":"own.tofu","start":{"line":1,"column":32,"byte":31},"end":{"line":1,"column":33,"byte":32}},"snippet":{"context":"data \"shelf_item\" \"cut_tofu\"","code":"data \"shelf_item\" \"cut_tofu\" { name = upper(var.secret) }","start_line":1,"highlight_start_offset":31,"highlight_end_offset":32,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"CANARY-CREDENTIALS-VARIABLE","address":"data.shelf_item.cut_tofu_json","range":{"filename":"own-json.tofu.json","start":{"line":1,"column":74,"byte":73},"end":{"line":1,"column":75,"byte":74}},"snippet":{"context":"data.shelf_item.cut_tofu_json","code":"{\"data\": {\"shelf_item\": {\"cut_tofu_json\": {\"name\": \"${upper(var.secret)}\"}}}}","start_line":1,"highlight_start_offset":73,"highlight_end_offset":74,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"CANARY-CREDENTIALS-VARIABLE","address":"module.computed.data.shelf_item.cut_computed_source","range":{"filename":"../computed/main.tf","start":{"line":7,"column":43,"byte":155},"end":{"line":7,"column":44,"byte":156}},"snippet":{"context":"data \"shelf_item\" \"cut_computed_source\"","code":"data \"shelf_item\" \"cut_computed_source\" { name = upper(var.hidden) }","start_line":7,"highlight_start_offset":42,"highlight_end_offset":43,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"CANARY-CREDENTIALS-VARIABLE","address":"module.fetched.module.inner.data.shelf_item.cut_fetched","range":{"filename":".terraform/modules/fetched/inner/main.tf","start":{"line":8,"column":35,"byte":166},"end":{"line":8,"column":36,"byte":167}},"snippet":{"context":"data \"shelf_item\" \"cut_fetched\"","code":"data \"shelf_item\" \"cut_fetched\" { name = upper(var.hidden) }","start_line":8,"highlight_start_offset":34,"highlight_end_offset":35,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"CANARY-CREDENTIALS-VARIABLE: Unauthorized, permission denied, api error Denied: status code: 500","address":"data.shelf_item.cut_words","range":{"filename":"errors.tf","start":{"line":62,"column":31,"byte":3029},"end":{"line":62,"column":32,"byte":3030}},"snippet":{"context":"data \"shelf_item\" \"cut_words\"","code":"data \"shelf_item\" \"cut_words\" {","start_line":62,"highlight_start_offset":30,"highlight_end_offset":31,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"CANARY-credentials-output","address":"data.shelf_item.cut_instance_key","range":{"filename":"errors.tf","start":{"line":44,"column":40,"byte":2204},"end":{"line":44,"column":41,"byte":2205}},"snippet":{"context":"data \"shelf_item\" \"cut_instance_key\"","code":"data \"shelf_item\" \"cut_instance_key\" { name = module.values.key.marked }","start_line":44,"highlight_start_offset":39,"highlight_end_offset":40,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"CANARY-credentials-overridden","address":"data.shelf_item.cut_overridden","range":{"filename":"errors.tf","start":{"line":61,"column":38,"byte":2975},"end":{"line":61,"column":39,"byte":2976}},"snippet":{"context":"data \"shelf_item\" \"cut_overridden\"","code":"data \"shelf_item\" \"cut_overridden\" { name = var.overridden }","start_line":61,"highlight_start_offset":37,"highlight_end_offset":38,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"OPEN-ARGUMENT","address":"module.fetched.module.inner.data.shelf_item.kept_fetched","range":{"filename":".terraform/modules/fetched/inner/main.tf","start":{"line":9,"column":36,"byte":228},"end":{"line":9,"column":37,"byte":229}},"snippet":{"context":"data \"shelf_item\" \"kept_fetched\"","code":"data \"shelf_item\" \"kept_fetched\" { name = upper(var.open) }","start_line":9,"highlight_start_offset":35,"highlight_end_offset":36,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"item-iterates","address":"data.shelf_item.cut_iterated","range":{"filename":"errors.tf","start":{"line":59,"column":36,"byte":2799},"end":{"line":59,"column":37,"byte":2800}},"snippet":{"context":"data \"shelf_item\" \"cut_iterated\"","code":"data \"shelf_item\" \"cut_iterated\" { name = shelf_item.iterates.id }","start_line":59,"highlight_start_offset":35,"highlight_end_offset":36,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"item-marked-only","address":"data.shelf_item.cut_whole_with_marked","range":{"filename":"errors.tf","start":{"line":46,"column":45,"byte":2354},"end":{"line":46,"column":46,"byte":2355}},"snippet":{"context":"data \"shelf_item\" \"cut_whole_with_marked\"","code":"data \"shelf_item\" \"cut_whole_with_marked\" { name = [for item in [shelf_item.marked_only] : item.id][0] }","start_line":46,"highlight_start_offset":44,"highlight_end_offset":45,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"item-marked-only","address":"data.shelf_item.kept_copy_of_marked","range":{"filename":"errors.tf","start":{"line":28,"column":43,"byte":1014},"end":{"line":28,"column":44,"byte":1015}},"snippet":{"context":"data \"shelf_item\" \"kept_copy_of_marked\"","code":"data \"shelf_item\" \"kept_copy_of_marked\" { name = shelf_item.marked_only.id }","start_line":28,"highlight_start_offset":42,"highlight_end_offset":43,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"loop","address":"data.shelf_item.kept_loop","range":{"filename":"errors.tf","start":{"line":32,"column":33,"byte":1331},"end":{"line":32,"column":34,"byte":1332}},"snippet":{"context":"data \"shelf_item\" \"kept_loop\"","code":"data \"shelf_item\" \"kept_loop\" { name = join(\"\", [for each in [\"loop\"] : each if each != \"\"]) }","start_line":32,"highlight_start_offset":32,"highlight_end_offset":33,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"module-output","address":"data.shelf_item.kept_instance_output","range":{"filename":"errors.tf","start":{"line":24,"column":44,"byte":674},"end":{"line":24,"column":45,"byte":675}},"snippet":{"context":"data \"shelf_item\" \"kept_instance_output\"","code":"data \"shelf_item\" \"kept_instance_output\" { name = module.values[\"key\"].plain }","start_line":24,"highlight_start_offset":43,"highlight_end_offset":44,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"open-argument","address":"data.shelf_item.kept_fetched_output","range":{"filename":"errors.tf","start":{"line":23,"column":43,"byte":602},"end":{"line":23,"column":44,"byte":603}},"snippet":{"context":"data \"shelf_item\" \"kept_fetched_output\"","code":"data \"shelf_item\" \"kept_fetched_output\" { name = module.fetched.open }","start_line":23,"highlight_start_offset":42,"highlight_end_offset":43,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"own","address":"data.shelf_item.kept_module","range":{"filename":"errors.tf","start":{"line":34,"column":35,"byte":1532},"end":{"line":34,"column":36,"byte":1533}},"snippet":{"context":"data \"shelf_item\" \"kept_module\"","code":"data \"shelf_item\" \"kept_module\" { name = join(\"\", [for module in [{ name = \"own\" }] : module.name]) }","start_line":34,"highlight_start_offset":34,"highlight_end_offset":35,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"own","address":"data.shelf_item.kept_self","range":{"filename":"errors.tf","start":{"line":33,"column":33,"byte":1426},"end":{"line":33,"column":34,"byte":1427}},"snippet":{"context":"data \"shelf_item\" \"kept_self\"","code":"data \"shelf_item\" \"kept_self\" { name = join(\"\", [for self in [{ password = \"own\" }] : self.password]) }","start_line":33,"highlight_start_offset":32,"highlight_end_offset":33,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"password-of-the-state","address":"data.shelf_item.cut_index","range":{"filename":"errors.tf","start":{"line":45,"column":33,"byte":2270},"end":{"line":45,"column":34,"byte":2271}},"snippet":{"context":"data \"shelf_item\" \"cut_index\"","code":"data \"shelf_item\" \"cut_index\" { name = shelf_item.counted[0].password }","start_line":45,"highlight_start_offset":32,"highlight_end_offset":33,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"public-input","address":"data.shelf_item.kept_not_sent","range":{"filename":"errors.tf","start":{"line":29,"column":37,"byte":1085},"end":{"line":29,"column":38,"byte":1086}},"snippet":{"context":"data \"shelf_item\" \"kept_not_sent\"","code":"data \"shelf_item\" \"kept_not_sent\" { name = terraform_data.not_sent[\"key\"].output }","start_line":29,"highlight_start_offset":36,"highlight_end_offset":37,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"public-input","address":"data.shelf_item.kept_provisioner","range":{"filename":"errors.tf","start":{"line":30,"column":40,"byte":1171},"end":{"line":30,"column":41,"byte":1172}},"snippet":{"context":"data \"shelf_item\" \"kept_provisioner\"","code":"data \"shelf_item\" \"kept_provisioner\" { name = terraform_data.provisioned[0].output }","start_line":30,"highlight_start_offset":39,"highlight_end_offset":40,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"public-zone","address":"data.shelf_item.kept_index","range":{"filename":"errors.tf","start":{"line":26,"column":34,"byte":863},"end":{"line":26,"column":35,"byte":864}},"snippet":{"context":"data \"shelf_item\" \"kept_index\"","code":"data \"shelf_item\" \"kept_index\" { name = shelf_item.counted[0].zone }","start_line":26,"highlight_start_offset":33,"highlight_end_offset":34,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"public-zone","address":"data.shelf_item.kept_splat","range":{"filename":"errors.tf","start":{"line":27,"column":34,"byte":932},"end":{"line":27,"column":35,"byte":933}},"snippet":{"context":"data \"shelf_item\" \"kept_splat\"","code":"data \"shelf_item\" \"kept_splat\" { name = one(shelf_item.counted.*.zone) }","start_line":27,"highlight_start_offset":33,"highlight_end_offset":34,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"shelf_item.iterates, shelf_item.found, module.computed; alone: iterates","address":"data.shelf_item.kept_addresses","range":{"filename":"errors.tf","start":{"line":25,"column":38,"byte":747},"end":{"line":25,"column":39,"byte":748}},"snippet":{"context":"data \"shelf_item\" \"kept_addresses\"","code":"data \"shelf_item\" \"kept_addresses\" { name = \"shelf_item.iterates, shelf_item.found, module.computed; alone: iterates\" }","start_line":25,"highlight_start_offset":37,"highlight_end_offset":38,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"size-1","address":"data.shelf_item.kept_data","range":{"filename":"errors.tf","start":{"line":31,"column":33,"byte":1249},"end":{"line":31,"column":34,"byte":1250}},"snippet":{"context":"data \"shelf_item\" \"kept_data\"","code":"data \"shelf_item\" \"kept_data\" { name = \"size-${data.shelf_item.found.revision}\" }","start_line":31,"highlight_start_offset":32,"highlight_end_offset":33,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"tag-of-the-state label-of-the-state item-of-the-state nested-of-the-state xkey-of-the-statex public-tag column seconds","address":"data.shelf_item.kept_with_state_masked","range":{"filename":"errors.tf","start":{"line":37,"column":44,"byte":1834},"end":{"line":37,"column":45,"byte":1835}},"snippet":{"context":"data \"shelf_item\" \"kept_with_state_masked\"","code":"data \"shelf_item\" \"kept_with_state_masked\" {","start_line":37,"highlight_start_offset":43,"highlight_end_offset":44,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"x","address":"data.shelf_item.cut_after_keyword","range":{"filename":"errors.tf","start":{"line":60,"column":41,"byte":2871},"end":{"line":60,"column":42,"byte":2872}},"snippet":{"context":"data \"shelf_item\" \"cut_after_keyword\"","code":"data \"shelf_item\" \"cut_after_keyword\" { name = join(\"\", [for _part in [1] : \"x\" if local._secret != \"\"]) }","start_line":60,"highlight_start_offset":40,"highlight_end_offset":41,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Resource postcondition failed","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Resource postcondition failed","detail":"Cut: counted","range":{"filename":"errors.tf","start":{"line":54,"column":23,"byte":2694},"end":{"line":54,"column":38,"byte":2709}},"snippet":{"context":"data \"shelf_item\" \"cut_self\"","code":"      condition     = self.name == \"\"","start_line":54,"highlight_start_offset":22,"highlight_end_offset":37,"values":[{"traversal":"self.name","statement":"is \"counted\""}]},"difference":{"before":"counted","after":"","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Unable to find remote state","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Unable to find remote state","detail":"No stored state was found for the given workspace in the given backend.","address":"data.terraform_remote_state.cut_unusual_word","range":{"filename":"errors.tf","start":{"line":69,"column":15,"byte":3293},"end":{"line":69,"column":23,"byte":3301}},"snippet":{"context":"data \"terraform_remote_state\" \"cut_unusual_word\"","code":"  workspace = \"absent\"","start_line":69,"highlight_start_offset":14,"highlight_end_offset":22,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: data.terraform_remote_state.cut_unusual_word: Unable to read remote state","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"data.terraform_remote_state.cut_unusual_word: Unable to read remote state","detail":""},"type":"diagnostic"}
  - run: tofu state pull
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |+
      {"version":4,"terraform_version":"1.11.5","serial":1,"lineage":"<id-1>","outputs":{},"resources":[{"mode":"managed","type":"shelf_item","name":"counted","provider":"provider[\"example.test/acme/shelf\"]","instances":[{"index_key":0,"schema_version":0,"attributes":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://counted"},"any":{"value":{"list":["item-of-the-state",[{"column":"nested-of-the-state"}]]},"type":["object",{"list":["tuple",["string",["tuple",[["object",{"column":"string"}]]]]]}]},"id":"item-counted","labels":["label-of-the-state"],"name":"counted","password":"password-of-the-state","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"0":"tag-of-the-state","open":"public-tag"},"tags_all":{"0":"tag-of-the-state","open":"public-tag"},"wait":null,"zone":"public-zone"},"sensitive_attributes":[[{"type":"get_attr","value":"access"},{"type":"get_attr","value":"token"}],[{"type":"get_attr","value":"any"},{"type":"get_attr","value":"list"}],[{"type":"get_attr","value":"labels"}],[{"type":"get_attr","value":"password"}],[{"type":"get_attr","value":"tags"},{"type":"index","value":{"value":"0","type":"string"}}]]}]},{"mode":"managed","type":"shelf_item","name":"iterates","provider":"provider[\"example.test/acme/shelf\"]","instances":[{"schema_version":0,"attributes":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://iterates"},"any":null,"id":"item-iterates","labels":null,"name":"iterates","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[{"key":null,"note":"CANARY-credentials-variable","port":null}],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_attributes":[[{"type":"get_attr","value":"access"},{"type":"get_attr","value":"token"}],[{"type":"get_attr","value":"password"}],[{"type":"get_attr","value":"step"},{"type":"index","value":{"value":0,"type":"number"}},{"type":"get_attr","value":"key"}]]}]},{"mode":"managed","type":"shelf_item","name":"marked_only","provider":"provider[\"example.test/acme/shelf\"]","instances":[{"schema_version":0,"attributes":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://marked-only"},"any":null,"id":"item-marked-only","labels":null,"name":"marked-only","password":"CANARY-CREDENTIALS-VARIABLE","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_attributes":[[{"type":"get_attr","value":"access"},{"type":"get_attr","value":"token"}],[{"type":"get_attr","value":"password"}]]}]},{"mode":"managed","type":"terraform_data","name":"map","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-2>","input":{"value":{"key-of-the-state":"second"},"type":["object",{"key-of-the-state":"string"}]},"output":{"value":{"key-of-the-state":"second"},"type":["object",{"key-of-the-state":"string"}]},"triggers_replace":null},"sensitive_attributes":[[{"type":"get_attr","value":"input"}]]}]},{"mode":"managed","type":"terraform_data","name":"not_sent","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"index_key":"key","schema_version":0,"attributes":{"id":"<id-3>","input":{"value":"public-input","type":"string"},"output":{"value":"public-input","type":"string"},"triggers_replace":null},"sensitive_attributes":[]}]},{"mode":"managed","type":"terraform_data","name":"plain","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-4>","input":{"value":"public","type":"string"},"output":{"value":"public","type":"string"},"triggers_replace":null},"sensitive_attributes":[]}]},{"mode":"managed","type":"terraform_data","name":"provisioned","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"index_key":0,"schema_version":0,"attributes":{"id":"<id-5>","input":{"value":"public-input","type":"string"},"output":{"value":"public-input","type":"string"},"triggers_replace":null},"sensitive_attributes":[]}]}],"check_results":[{"object_kind":"resource","config_addr":"terraform_data.not_sent","status":"pass","objects":[{"object_addr":"terraform_data.not_sent[\"key\"]","status":"pass"}]}]}

  - run: tofu providers schema -json
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &providers |
      {"format_version":"1.0","provider_schemas":{"example.test/acme/shelf":{"provider":{"version":0,"block":{"attributes":{"dir":{"type":"string","description":"Where the items are kept; else SHELF_DIR.","description_kind":"plain","optional":true}},"description_kind":"plain"}},"resource_schemas":{"shelf_item":{"version":0,"block":{"attributes":{"access":{"nested_type":{"attributes":{"token":{"type":"string","description_kind":"plain","computed":true,"sensitive":true},"url":{"type":"string","description_kind":"plain","computed":true}},"nesting_mode":"single"},"description_kind":"plain","computed":true},"any":{"type":"dynamic","description_kind":"plain","optional":true},"id":{"type":"string","description_kind":"plain","computed":true},"labels":{"type":["set","string"],"description_kind":"plain","optional":true},"name":{"type":"string","description_kind":"plain","required":true},"password":{"type":"string","description_kind":"plain","optional":true,"sensitive":true},"region":{"type":"string","description":"Comes back in lower case, as some APIs do it.","description_kind":"plain","optional":true},"revision":{"type":"number","description_kind":"plain","computed":true},"secret_wo":{"type":"string","description_kind":"plain","optional":true,"write_only":true},"secret_wo_version":{"type":"number","description_kind":"plain","optional":true},"size":{"type":"number","description_kind":"plain","optional":true},"tags":{"type":["map","string"],"description_kind":"plain","optional":true},"tags_all":{"type":["map","string"],"description":"A copy of tags, known when planned; marks do not travel.","description_kind":"plain","computed":true},"wait":{"type":"number","description":"Seconds that a write takes.","description_kind":"plain","optional":true},"zone":{"type":"string","description_kind":"plain","optional":true}},"block_types":{"rule":{"nesting_mode":"set","block":{"attributes":{"key":{"type":"string","description_kind":"plain","optional":true,"sensitive":true},"note":{"type":"string","description_kind":"plain","optional":true},"port":{"type":"number","description_kind":"plain","optional":true}},"description_kind":"plain"}},"step":{"nesting_mode":"list","block":{"attributes":{"key":{"type":"string","description_kind":"plain","optional":true,"sensitive":true},"note":{"type":"string","description_kind":"plain","optional":true},"port":{"type":"number","description_kind":"plain","optional":true}},"description_kind":"plain"}}},"description_kind":"plain"}}},"data_source_schemas":{"shelf_item":{"version":0,"block":{"attributes":{"name":{"type":"string","description_kind":"plain","required":true},"revision":{"type":"number","description_kind":"plain","computed":true},"size":{"type":"number","description_kind":"plain","computed":true}},"description_kind":"plain"}}},"ephemeral_resource_schemas":{"shelf_token":{"version":0,"block":{"attributes":{"value":{"type":"string","description_kind":"plain","computed":true}},"description_kind":"plain"}}}},"terraform.io/builtin/terraform":{"provider":{"version":0},"resource_schemas":{"terraform_data":{"version":0,"block":{"attributes":{"id":{"type":"string","description_kind":"plain","computed":true},"input":{"type":"dynamic","description_kind":"plain","optional":true},"output":{"type":"dynamic","description_kind":"plain","computed":true},"triggers_replace":{"type":"dynamic","description_kind":"plain","optional":true}},"description_kind":"plain"}}},"data_source_schemas":{"terraform_remote_state":{"version":0,"block":{"attributes":{"backend":{"type":"string","description":"The remote backend to use, e.g. `remote` or `http`.","description_kind":"markdown","required":true},"config":{"type":"dynamic","description":"The configuration of the remote backend. Although this is optional, most backends require some configuration.\n\nThe object can use any arguments that would be valid in the equivalent `terraform { backend \"\u003cTYPE\u003e\" { ... } }` block.","description_kind":"markdown","optional":true},"defaults":{"type":"dynamic","description":"Default values for outputs, in case the state file is empty or lacks a required output.","description_kind":"markdown","optional":true},"outputs":{"type":"dynamic","description":"An object containing every root-level output in the remote state.","description_kind":"markdown","computed":true},"workspace":{"type":"string","description":"The OpenTofu workspace to use, if the backend supports workspaces.","description_kind":"markdown","optional":true}},"description_kind":"plain"}}},"functions":{"decode_tfvars":{"description":"provider::terraform::decode_tfvars decodes a TFVars file content into an object","summary":"Decode a TFVars file content into an object","return_type":"dynamic","parameters":[{"name":"content","description":"TFVars file content to decode","type":"string"}]},"encode_expr":{"description":"provider::terraform::encode_expr takes an arbitrary expression and converts it into a string with valid OpenTofu syntax","summary":"Takes an arbitrary expression and converts it into a string with valid OpenTofu syntax","return_type":"string","parameters":[{"name":"expr","description":"expression to encode","type":"dynamic"}]},"encode_tfvars":{"description":"provider::terraform::encode_tfvars encodes an object into a string with the same format as a TFVars file","summary":"Encode an object into a string with the same format as a TFVars file","return_type":"string","parameters":[{"name":"input","description":"Input to encode for TFVars file. Must be an object with key that are valid identifiers","type":"dynamic"}]}}}}}
- preview: warnings
  files:
    warnings/main.tf: |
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
    warnings/old/main.tf: |
      variable "old" { deprecated = "Use another variable." }
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/warnings
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |2

      Initializing the backend...
      Initializing modules...
      - cut_other in old
      - kept_id in old
      - kept_name in old

      Initializing provider plugins...
      - Finding latest version of example.test/acme/shelf...
      - Installing example.test/acme/shelf v1.0.0...
      - Installed example.test/acme/shelf v1.0.0 (unauthenticated)

      OpenTofu has created a lock file .terraform.lock.hcl to record the provider
      selections it made above. Include this file in your version control repository
      so that OpenTofu can guarantee to make the same selections by default when
      you run "tofu init" in the future.


      Warning: Incomplete lock file information for providers

      Due to your customized provider installation methods, OpenTofu was forced to
      calculate lock file checksums locally for the following providers:
        - example.test/acme/shelf

      The current .terraform.lock.hcl file only includes checksums for linux_amd64,
      so OpenTofu running on another platform will fail to install these providers.

      To calculate additional checksums for another platform, run:
        tofu providers lock -platform=linux_amd64
      (where linux_amd64 is the platform to generate)

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/warnings
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"data.shelf_item.cut_warning: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_warning","module":"","resource":"data.shelf_item.cut_warning","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_warning","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_warning: Plan to read","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"data.shelf_item.cut_warning","module":"","resource":"data.shelf_item.cut_warning","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_warning","resource_key":null},"action":"read","reason":"read_because_check_nested"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.db: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"warn","@message":"Warning: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"warning","summary":"No such item","detail":"CANARY-credentials-variable","address":"data.shelf_item.cut_warning","range":{"filename":"main.tf","start":{"line":19,"column":37,"byte":438},"end":{"line":19,"column":38,"byte":439}},"snippet":{"context":"check \"warns\"","code":"  data \"shelf_item\" \"cut_warning\" { name = var.secret }","start_line":19,"highlight_start_offset":36,"highlight_end_offset":37,"values":[]}},"type":"diagnostic"}
      {"@level":"warn","@message":"Warning: Variable marked as deprecated by the module author","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"warning","summary":"Variable marked as deprecated by the module author","detail":"Variable \"old\" is marked as deprecated with the following message:\nUse another variable.","range":{"filename":"main.tf","start":{"line":12,"column":12,"byte":289},"end":{"line":12,"column":30,"byte":307}},"snippet":{"context":"module \"kept_name\"","code":"  old    = shelf_item.db.name","start_line":12,"highlight_start_offset":11,"highlight_end_offset":29,"values":[]}},"type":"diagnostic"}
      {"@level":"warn","@message":"Warning: Variable marked as deprecated by the module author","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"warning","summary":"Variable marked as deprecated by the module author","detail":"Variable \"old\" is marked as deprecated with the following message:\nUse another variable.","range":{"filename":"main.tf","start":{"line":16,"column":12,"byte":361},"end":{"line":16,"column":34,"byte":383}},"snippet":{"context":"module \"cut_other\"","code":"  old    = shelf_item.db.revision","start_line":16,"highlight_start_offset":11,"highlight_end_offset":33,"values":[]}},"type":"diagnostic"}
      {"@level":"warn","@message":"Warning: Variable marked as deprecated by the module author","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"warning","summary":"Variable marked as deprecated by the module author","detail":"Variable \"old\" is marked as deprecated with the following message:\nUse another variable.","range":{"filename":"main.tf","start":{"line":8,"column":12,"byte":219},"end":{"line":8,"column":28,"byte":235}},"snippet":{"context":"module \"kept_id\"","code":"  old    = shelf_item.db.id","start_line":8,"highlight_start_offset":11,"highlight_end_offset":27,"values":[]}},"type":"diagnostic"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/warnings
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: tofu show -json <plan-refreshed>
    in: <root>/warnings
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.11.5","variables":{"secret":{"value":"CANARY-credentials-variable"}},"planned_values":{"root_module":{"resources":[{"address":"data.shelf_item.cut_warning","mode":"data","type":"shelf_item","name":"cut_warning","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"name":"CANARY-credentials-variable"},"sensitive_values":{"name":true}},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"labels":null,"name":"warned","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}}]}},"resource_changes":[{"address":"data.shelf_item.cut_warning","mode":"data","type":"shelf_item","name":"cut_warning","provider_name":"example.test/acme/shelf","change":{"actions":["read"],"before":null,"after":{"name":"CANARY-credentials-variable"},"after_unknown":{"revision":true,"size":true},"before_sensitive":false,"after_sensitive":{"name":true}},"action_reason":"read_because_check_nested"},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["create"],"before":null,"after":{"any":null,"labels":null,"name":"warned","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{"access":true,"id":true,"revision":true,"rule":[],"step":[]},"before_sensitive":false,"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}}],"prior_state":{"format_version":"1.0","terraform_version":"1.11.5","values":{"root_module":{"resources":[{"address":"data.shelf_item.cut_warning","mode":"data","type":"shelf_item","name":"cut_warning","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"name":"CANARY-credentials-variable","revision":null,"size":null},"sensitive_values":{"name":true}}]}}},"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"},"shelf.second":{"name":"shelf","full_name":"example.test/acme/shelf","alias":"second"}},"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_config_key":"shelf.second","expressions":{"name":{"constant_value":"warned"}},"schema_version":0},{"address":"data.shelf_item.cut_warning","mode":"data","type":"shelf_item","name":"cut_warning","provider_config_key":"shelf","expressions":{"name":{"references":["var.secret"]}},"schema_version":0}],"module_calls":{"cut_other":{"source":"./old","expressions":{"old":{"references":["shelf_item.db.revision","shelf_item.db"]}},"module":{"variables":{"old":{"required":true,"deprecated":"Use another variable."}}}},"kept_id":{"source":"./old","expressions":{"old":{"references":["shelf_item.db.id","shelf_item.db"]}},"module":{"variables":{"old":{"required":true,"deprecated":"Use another variable."}}}},"kept_name":{"source":"./old","expressions":{"old":{"references":["shelf_item.db.name","shelf_item.db"]}},"module":{"variables":{"old":{"required":true,"deprecated":"Use another variable."}}}}},"variables":{"secret":{"default":"CANARY-credentials-variable","sensitive":true}}}},"checks":[{"address":{"kind":"check","name":"warns","to_display":"check.warns"},"status":"fail","instances":[{"address":{"to_display":"check.warns"},"status":"fail","problems":[{"message":"No such item: CANARY-credentials-variable"}]}]}],"timestamp":"<time>","errored":false}
- preview: import-kept
  files:
    import-cut/main.tf: |
      import {
        to = shelf_item.imported
        id = nonsensitive(var.secret) == "" ? "" : "item-jammed"
      }
      resource "shelf_item" "imported" { name = "jammed" }
    import-kept/main.tf: |
      import {
        to = shelf_item.imported
        id = "item-jammed"
      }
      resource "shelf_item" "imported" {
        name     = "jammed"
        password = var.secret
      }
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/import-kept
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init-2 |2

      Initializing the backend...

      Initializing provider plugins...
      - Finding latest version of example.test/acme/shelf...
      - Installing example.test/acme/shelf v1.0.0...
      - Installed example.test/acme/shelf v1.0.0 (unauthenticated)

      OpenTofu has created a lock file .terraform.lock.hcl to record the provider
      selections it made above. Include this file in your version control repository
      so that OpenTofu can guarantee to make the same selections by default when
      you run "tofu init" in the future.


      Warning: Incomplete lock file information for providers

      Due to your customized provider installation methods, OpenTofu was forced to
      calculate lock file checksums locally for the following providers:
        - example.test/acme/shelf

      The current .terraform.lock.hcl file only includes checksums for linux_amd64,
      so OpenTofu running on another platform will fail to install these providers.

      To calculate additional checksums for another platform, run:
        tofu providers lock -platform=linux_amd64
      (where linux_amd64 is the platform to generate)

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/import-kept
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: &plan-2 |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.imported: Refreshing state... [id=item-jammed]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.imported","module":"","resource":"shelf_item.imported","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"imported","resource_key":null},"id_key":"id","id_value":"item-jammed"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.imported: Drift detected (delete)","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.imported","module":"","resource":"shelf_item.imported","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"imported","resource_key":null},"action":"delete"},"type":"resource_drift"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"error","@message":"Error: Can't read the shelf","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Can't read the shelf","detail":"read <tmp>/state/shelf/jammed.json: is a directory"},"type":"diagnostic"}
- preview: import-cut
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/import-cut
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init-2
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/import-cut
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *plan-2
- deploy: deploy
  files:
    apply/main.tf: |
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
    apply/more.tf: |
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
    apply/network.json: |
      {"version": 4, "serial": 1, "lineage": "network", "resources": [],
       "outputs": {"key": {"value": "CANARY-credentials-remote", "type": "string", "sensitive": true}}}
    apply/source.tf: |
      resource "shelf_item" "source" {
        name     = "source"
        password = "CANARY-credentials-source"
      }
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/apply
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init-3 |2

      Initializing the backend...

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu
      - Finding latest version of example.test/acme/shelf...
      - Installing example.test/acme/shelf v1.0.0...
      - Installed example.test/acme/shelf v1.0.0 (unauthenticated)

      OpenTofu has created a lock file .terraform.lock.hcl to record the provider
      selections it made above. Include this file in your version control repository
      so that OpenTofu can guarantee to make the same selections by default when
      you run "tofu init" in the future.


      Warning: Incomplete lock file information for providers

      Due to your customized provider installation methods, OpenTofu was forced to
      calculate lock file checksums locally for the following providers:
        - example.test/acme/shelf

      The current .terraform.lock.hcl file only includes checksums for linux_amd64,
      so OpenTofu running on another platform will fail to install these providers.

      To calculate additional checksums for another platform, run:
        tofu providers lock -platform=linux_amd64
      (where linux_amd64 is the platform to generate)

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/apply
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refresh complete after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"shelf_item.cut_iterated_and_transformed: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cut_iterated_and_transformed","module":"","resource":"shelf_item.cut_iterated_and_transformed","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_iterated_and_transformed","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.cut_marked_argument: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cut_marked_argument","module":"","resource":"shelf_item.cut_marked_argument","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_marked_argument","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.cut_transformed_variable: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cut_transformed_variable","module":"","resource":"shelf_item.cut_transformed_variable","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_transformed_variable","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.kept_ephemeral_variable: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.kept_ephemeral_variable","module":"","resource":"shelf_item.kept_ephemeral_variable","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_ephemeral_variable","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.kept_read: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.kept_read","module":"","resource":"shelf_item.kept_read","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_read","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.kept_unmarked_argument: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.kept_unmarked_argument","module":"","resource":"shelf_item.kept_unmarked_argument","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_unmarked_argument","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.orphan: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.orphan","module":"","resource":"shelf_item.orphan","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"orphan","resource_key":null},"action":"delete","reason":"delete_because_no_resource_config"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.cut_error_of_the_tool: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.cut_error_of_the_tool","module":"","resource":"terraform_data.cut_error_of_the_tool","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"cut_error_of_the_tool","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.new: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.new","module":"","resource":"terraform_data.new","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"new","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 8 to add, 0 to change, 1 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":8,"change":0,"import":0,"remove":1,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/apply
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refresh complete after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"shelf_item.cut_marked_literal: Refreshing state... [id=item-beside]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.cut_marked_literal","module":"","resource":"shelf_item.cut_marked_literal","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_marked_literal","resource_key":null},"id_key":"id","id_value":"item-beside"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.cut_marked_literal: Refresh complete [id=item-beside]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.cut_marked_literal","module":"","resource":"shelf_item.cut_marked_literal","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_marked_literal","resource_key":null},"id_key":"id","id_value":"item-beside"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.orphan: Refreshing state... [id=item-orphan]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.orphan","module":"","resource":"shelf_item.orphan","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"orphan","resource_key":null},"id_key":"id","id_value":"item-orphan"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.orphan: Refresh complete [id=item-orphan]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.orphan","module":"","resource":"shelf_item.orphan","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"orphan","resource_key":null},"id_key":"id","id_value":"item-orphan"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.source: Refreshing state... [id=item-source]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.source","module":"","resource":"shelf_item.source","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"source","resource_key":null},"id_key":"id","id_value":"item-source"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.source: Refresh complete [id=item-source]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.source","module":"","resource":"shelf_item.source","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"source","resource_key":null},"id_key":"id","id_value":"item-source"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.cut_iterated_and_transformed: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cut_iterated_and_transformed","module":"","resource":"shelf_item.cut_iterated_and_transformed","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_iterated_and_transformed","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.cut_marked_argument: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cut_marked_argument","module":"","resource":"shelf_item.cut_marked_argument","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_marked_argument","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.cut_transformed_variable: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cut_transformed_variable","module":"","resource":"shelf_item.cut_transformed_variable","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_transformed_variable","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.kept_ephemeral_variable: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.kept_ephemeral_variable","module":"","resource":"shelf_item.kept_ephemeral_variable","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_ephemeral_variable","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.kept_read: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.kept_read","module":"","resource":"shelf_item.kept_read","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_read","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.kept_unmarked_argument: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.kept_unmarked_argument","module":"","resource":"shelf_item.kept_unmarked_argument","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_unmarked_argument","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.orphan: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.orphan","module":"","resource":"shelf_item.orphan","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"orphan","resource_key":null},"action":"delete","reason":"delete_because_no_resource_config"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.cut_error_of_the_tool: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.cut_error_of_the_tool","module":"","resource":"terraform_data.cut_error_of_the_tool","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"cut_error_of_the_tool","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.new: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.new","module":"","resource":"terraform_data.new","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"new","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 8 to add, 0 to change, 1 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":8,"change":0,"import":0,"remove":1,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/apply
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.11.5","variables":{"secret":{"value":"CANARY-credentials-variable"},"session":{"value":"CANARY-credentials-session"}},"planned_values":{"root_module":{"resources":[{"address":"shelf_item.cut_iterated_and_transformed","mode":"managed","type":"shelf_item","name":"cut_iterated_and_transformed","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"labels":null,"name":"refused-6","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[{"key":null,"note":"canary-token-1","port":null}],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[{"key":true}]}},{"address":"shelf_item.cut_marked_argument","mode":"managed","type":"shelf_item","name":"cut_marked_argument","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"labels":null,"name":"refused-4","region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"shelf":"a word of the code stays in the summary"},"tags_all":{"shelf":"a word of the code stays in the summary"},"wait":null,"zone":null},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}}},{"address":"shelf_item.cut_marked_literal","mode":"managed","type":"shelf_item","name":"cut_marked_literal","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://beside"},"any":null,"id":"item-beside","labels":null,"name":"beside","password":"CANARY-credentials-beside","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}},{"address":"shelf_item.cut_transformed_variable","mode":"managed","type":"shelf_item","name":"cut_transformed_variable","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"labels":null,"name":"refused-3","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}},{"address":"shelf_item.kept_ephemeral_variable","mode":"managed","type":"shelf_item","name":"kept_ephemeral_variable","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"labels":null,"name":"refused-2","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}},{"address":"shelf_item.kept_read","mode":"managed","type":"shelf_item","name":"kept_read","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"labels":null,"name":"refused-1","password":"CANARY-credentials-remote","region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}},{"address":"shelf_item.kept_unmarked_argument","mode":"managed","type":"shelf_item","name":"kept_unmarked_argument","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"labels":null,"name":"refused-5","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}},{"address":"shelf_item.source","mode":"managed","type":"shelf_item","name":"source","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://source"},"any":null,"id":"item-source","labels":null,"name":"source","password":"CANARY-credentials-source","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}},{"address":"terraform_data.cut_error_of_the_tool","mode":"managed","type":"terraform_data","name":"cut_error_of_the_tool","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.new","mode":"managed","type":"terraform_data","name":"new","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"shelf_item.cut_iterated_and_transformed","mode":"managed","type":"shelf_item","name":"cut_iterated_and_transformed","provider_name":"example.test/acme/shelf","change":{"actions":["create"],"before":null,"after":{"any":null,"labels":null,"name":"refused-6","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[{"key":null,"note":"canary-token-1","port":null}],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{"access":true,"id":true,"revision":true,"rule":[],"step":[{}]},"before_sensitive":false,"after_sensitive":{"access":{},"password":true,"rule":[],"step":[{"key":true}]}}},{"address":"shelf_item.cut_marked_argument","mode":"managed","type":"shelf_item","name":"cut_marked_argument","provider_name":"example.test/acme/shelf","change":{"actions":["create"],"before":null,"after":{"any":null,"labels":null,"name":"refused-4","region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"shelf":"a word of the code stays in the summary"},"tags_all":{"shelf":"a word of the code stays in the summary"},"wait":null,"zone":null},"after_unknown":{"access":true,"id":true,"password":true,"revision":true,"rule":[],"step":[],"tags":{},"tags_all":{}},"before_sensitive":false,"after_sensitive":{"access":{},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}}}},{"address":"shelf_item.cut_marked_literal","mode":"managed","type":"shelf_item","name":"cut_marked_literal","provider_name":"example.test/acme/shelf","change":{"actions":["no-op"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://beside"},"any":null,"id":"item-beside","labels":null,"name":"beside","password":"CANARY-credentials-beside","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://beside"},"any":null,"id":"item-beside","labels":null,"name":"beside","password":"CANARY-credentials-beside","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]}}},{"address":"shelf_item.cut_transformed_variable","mode":"managed","type":"shelf_item","name":"cut_transformed_variable","provider_name":"example.test/acme/shelf","change":{"actions":["create"],"before":null,"after":{"any":null,"labels":null,"name":"refused-3","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{"access":true,"id":true,"revision":true,"rule":[],"step":[]},"before_sensitive":false,"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}},{"address":"shelf_item.kept_ephemeral_variable","mode":"managed","type":"shelf_item","name":"kept_ephemeral_variable","provider_name":"example.test/acme/shelf","change":{"actions":["create"],"before":null,"after":{"any":null,"labels":null,"name":"refused-2","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{"access":true,"id":true,"revision":true,"rule":[],"step":[]},"before_sensitive":false,"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}},{"address":"shelf_item.kept_read","mode":"managed","type":"shelf_item","name":"kept_read","provider_name":"example.test/acme/shelf","change":{"actions":["create"],"before":null,"after":{"any":null,"labels":null,"name":"refused-1","password":"CANARY-credentials-remote","region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{"access":true,"id":true,"revision":true,"rule":[],"step":[]},"before_sensitive":false,"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}},{"address":"shelf_item.kept_unmarked_argument","mode":"managed","type":"shelf_item","name":"kept_unmarked_argument","provider_name":"example.test/acme/shelf","change":{"actions":["create"],"before":null,"after":{"any":null,"labels":null,"name":"refused-5","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null},"after_unknown":{"access":true,"id":true,"revision":true,"rule":[],"step":[],"zone":true},"before_sensitive":false,"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}},{"address":"shelf_item.orphan","mode":"managed","type":"shelf_item","name":"orphan","provider_name":"example.test/acme/shelf","change":{"actions":["delete"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://orphan"},"any":null,"id":"item-orphan","labels":null,"name":"orphan","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after":null,"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":false},"action_reason":"delete_because_no_resource_config"},{"address":"shelf_item.source","mode":"managed","type":"shelf_item","name":"source","provider_name":"example.test/acme/shelf","change":{"actions":["no-op"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://source"},"any":null,"id":"item-source","labels":null,"name":"source","password":"CANARY-credentials-source","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://source"},"any":null,"id":"item-source","labels":null,"name":"source","password":"CANARY-credentials-source","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]}}},{"address":"terraform_data.cut_error_of_the_tool","mode":"managed","type":"terraform_data","name":"cut_error_of_the_tool","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}},{"address":"terraform_data.new","mode":"managed","type":"terraform_data","name":"new","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}}],"prior_state":{"format_version":"1.0","terraform_version":"1.11.5","values":{"root_module":{"resources":[{"address":"data.terraform_remote_state.network","mode":"data","type":"terraform_remote_state","name":"network","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"backend":"local","config":{"path":"network.json"},"defaults":null,"outputs":{"key":"CANARY-credentials-remote"},"workspace":null},"sensitive_values":{"config":{},"outputs":{}}},{"address":"shelf_item.cut_marked_literal","mode":"managed","type":"shelf_item","name":"cut_marked_literal","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://beside"},"any":null,"id":"item-beside","labels":null,"name":"beside","password":"CANARY-credentials-beside","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]},"depends_on":["shelf_item.source"]},{"address":"shelf_item.orphan","mode":"managed","type":"shelf_item","name":"orphan","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://orphan"},"any":null,"id":"item-orphan","labels":null,"name":"orphan","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}},{"address":"shelf_item.source","mode":"managed","type":"shelf_item","name":"source","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://source"},"any":null,"id":"item-source","labels":null,"name":"source","password":"CANARY-credentials-source","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}}]}}},"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"},"shelf.read":{"name":"shelf","full_name":"example.test/acme/shelf","alias":"read","expressions":{"dir":{"references":["data.terraform_remote_state.network.outputs.key","data.terraform_remote_state.network.outputs","data.terraform_remote_state.network"]}}},"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"shelf_item.cut_iterated_and_transformed","mode":"managed","type":"shelf_item","name":"cut_iterated_and_transformed","provider_config_key":"shelf","expressions":{"name":{"constant_value":"refused-6"}},"schema_version":0},{"address":"shelf_item.cut_marked_argument","mode":"managed","type":"shelf_item","name":"cut_marked_argument","provider_config_key":"shelf","expressions":{"name":{"constant_value":"refused-4"},"password":{"references":["terraform_data.new.id","terraform_data.new"]},"tags":{"constant_value":{"shelf":"a word of the code stays in the summary"}}},"schema_version":0},{"address":"shelf_item.cut_marked_literal","mode":"managed","type":"shelf_item","name":"cut_marked_literal","provider_config_key":"shelf","expressions":{"name":{"constant_value":"beside"},"password":{"constant_value":"CANARY-credentials-beside"}},"schema_version":0},{"address":"shelf_item.cut_transformed_variable","mode":"managed","type":"shelf_item","name":"cut_transformed_variable","provider_config_key":"shelf","expressions":{"name":{"constant_value":"refused-3"},"secret_wo":{"references":["var.session"]}},"schema_version":0},{"address":"shelf_item.kept_ephemeral_variable","mode":"managed","type":"shelf_item","name":"kept_ephemeral_variable","provider_config_key":"shelf","expressions":{"name":{"constant_value":"refused-2"},"secret_wo":{"references":["var.session"]}},"schema_version":0},{"address":"shelf_item.kept_read","mode":"managed","type":"shelf_item","name":"kept_read","provider_config_key":"shelf.read","expressions":{"name":{"constant_value":"refused-1"},"password":{"references":["data.terraform_remote_state.network.outputs.key","data.terraform_remote_state.network.outputs","data.terraform_remote_state.network"]}},"schema_version":0},{"address":"shelf_item.kept_unmarked_argument","mode":"managed","type":"shelf_item","name":"kept_unmarked_argument","provider_config_key":"shelf","expressions":{"name":{"constant_value":"refused-5"},"zone":{"references":["terraform_data.new.id","terraform_data.new"]}},"schema_version":0},{"address":"shelf_item.source","mode":"managed","type":"shelf_item","name":"source","provider_config_key":"shelf","expressions":{"name":{"constant_value":"source"},"password":{"constant_value":"CANARY-credentials-source"}},"schema_version":0},{"address":"terraform_data.cut_error_of_the_tool","mode":"managed","type":"terraform_data","name":"cut_error_of_the_tool","provider_config_key":"terraform","schema_version":0},{"address":"terraform_data.new","mode":"managed","type":"terraform_data","name":"new","provider_config_key":"terraform","schema_version":0},{"address":"data.terraform_remote_state.network","mode":"data","type":"terraform_remote_state","name":"network","provider_config_key":"terraform","expressions":{"backend":{"constant_value":"local"},"config":{"constant_value":{"path":"network.json"}}},"schema_version":0}],"variables":{"secret":{"default":"CANARY-credentials-variable","sensitive":true},"session":{"default":"CANARY-credentials-session","ephemeral":true}}}},"relevant_attributes":[{"resource":"data.terraform_remote_state.network","attribute":["outputs","key"]},{"resource":"shelf_item.source","attribute":["access","token"]},{"resource":"terraform_data.new","attribute":["id"]}],"checks":[{"address":{"kind":"resource","mode":"managed","name":"cut_error_of_the_tool","to_display":"terraform_data.cut_error_of_the_tool","type":"terraform_data"},"status":"unknown","instances":[{"address":{"to_display":"terraform_data.cut_error_of_the_tool"},"status":"unknown"}]}],"timestamp":"<time>","errored":false}
  - run: tofu apply -input=false -no-color -json -lock-timeout=5m <plan-refreshed>
    in: <root>/apply
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.cut_iterated_and_transformed: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cut_iterated_and_transformed","module":"","resource":"shelf_item.cut_iterated_and_transformed","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_iterated_and_transformed","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.cut_marked_argument: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cut_marked_argument","module":"","resource":"shelf_item.cut_marked_argument","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_marked_argument","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.cut_transformed_variable: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cut_transformed_variable","module":"","resource":"shelf_item.cut_transformed_variable","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_transformed_variable","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.kept_ephemeral_variable: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.kept_ephemeral_variable","module":"","resource":"shelf_item.kept_ephemeral_variable","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_ephemeral_variable","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.kept_read: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.kept_read","module":"","resource":"shelf_item.kept_read","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_read","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.kept_unmarked_argument: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.kept_unmarked_argument","module":"","resource":"shelf_item.kept_unmarked_argument","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_unmarked_argument","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.orphan: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.orphan","module":"","resource":"shelf_item.orphan","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"orphan","resource_key":null},"action":"delete","reason":"delete_because_no_resource_config"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.cut_error_of_the_tool: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.cut_error_of_the_tool","module":"","resource":"terraform_data.cut_error_of_the_tool","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"cut_error_of_the_tool","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.new: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.new","module":"","resource":"terraform_data.new","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"new","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.cut_iterated_and_transformed: Creating...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.cut_iterated_and_transformed","module":"","resource":"shelf_item.cut_iterated_and_transformed","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_iterated_and_transformed","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"shelf_item.cut_iterated_and_transformed: Creation errored after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.cut_iterated_and_transformed","module":"","resource":"shelf_item.cut_iterated_and_transformed","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_iterated_and_transformed","resource_key":null},"action":"create","elapsed_seconds":0},"type":"apply_errored"}
      {"@level":"info","@message":"shelf_item.cut_marked_argument: Creating...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.cut_marked_argument","module":"","resource":"shelf_item.cut_marked_argument","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_marked_argument","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"shelf_item.cut_marked_argument: Creation errored after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.cut_marked_argument","module":"","resource":"shelf_item.cut_marked_argument","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_marked_argument","resource_key":null},"action":"create","elapsed_seconds":0},"type":"apply_errored"}
      {"@level":"info","@message":"shelf_item.cut_transformed_variable: Creating...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.cut_transformed_variable","module":"","resource":"shelf_item.cut_transformed_variable","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_transformed_variable","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"shelf_item.cut_transformed_variable: Creation errored after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.cut_transformed_variable","module":"","resource":"shelf_item.cut_transformed_variable","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_transformed_variable","resource_key":null},"action":"create","elapsed_seconds":0},"type":"apply_errored"}
      {"@level":"info","@message":"shelf_item.kept_ephemeral_variable: Creating...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.kept_ephemeral_variable","module":"","resource":"shelf_item.kept_ephemeral_variable","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_ephemeral_variable","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"shelf_item.kept_ephemeral_variable: Creation errored after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.kept_ephemeral_variable","module":"","resource":"shelf_item.kept_ephemeral_variable","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_ephemeral_variable","resource_key":null},"action":"create","elapsed_seconds":0},"type":"apply_errored"}
      {"@level":"info","@message":"shelf_item.kept_read: Creating...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.kept_read","module":"","resource":"shelf_item.kept_read","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_read","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"shelf_item.kept_read: Creation errored after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.kept_read","module":"","resource":"shelf_item.kept_read","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_read","resource_key":null},"action":"create","elapsed_seconds":0},"type":"apply_errored"}
      {"@level":"info","@message":"shelf_item.kept_unmarked_argument: Creating...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.kept_unmarked_argument","module":"","resource":"shelf_item.kept_unmarked_argument","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_unmarked_argument","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"shelf_item.kept_unmarked_argument: Creation errored after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.kept_unmarked_argument","module":"","resource":"shelf_item.kept_unmarked_argument","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_unmarked_argument","resource_key":null},"action":"create","elapsed_seconds":0},"type":"apply_errored"}
      {"@level":"info","@message":"shelf_item.orphan: Destroying... [id=item-orphan]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.orphan","module":"","resource":"shelf_item.orphan","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"orphan","resource_key":null},"action":"delete","id_key":"id","id_value":"item-orphan"},"type":"apply_start"}
      {"@level":"info","@message":"shelf_item.orphan: Destruction errored after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.orphan","module":"","resource":"shelf_item.orphan","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"orphan","resource_key":null},"action":"delete","elapsed_seconds":0},"type":"apply_errored"}
      {"@level":"info","@message":"terraform_data.new: Creating...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.new","module":"","resource":"terraform_data.new","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"new","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"terraform_data.new: Creation complete after <took> [id=<id-6>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.new","module":"","resource":"terraform_data.new","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"new","resource_key":null},"action":"create","id_key":"id","id_value":"<id-6>","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"error","@message":"Error: Can't put the item on the shelf","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Can't put the item on the shelf","detail":"the shelf refuses \"refused-1\" with password \"CANARY-credentials-remote\"","address":"shelf_item.kept_read","range":{"filename":"main.tf","start":{"line":13,"column":35,"byte":342},"end":{"line":13,"column":36,"byte":343}},"snippet":{"context":"resource \"shelf_item\" \"kept_read\"","code":"resource \"shelf_item\" \"kept_read\" {","start_line":13,"highlight_start_offset":34,"highlight_end_offset":35,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Can't put the item on the shelf","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Can't put the item on the shelf","detail":"the shelf refuses \"refused-2\" with password \"\"","address":"shelf_item.kept_ephemeral_variable","range":{"filename":"main.tf","start":{"line":18,"column":49,"byte":504},"end":{"line":18,"column":50,"byte":505}},"snippet":{"context":"resource \"shelf_item\" \"kept_ephemeral_variable\"","code":"resource \"shelf_item\" \"kept_ephemeral_variable\" {","start_line":18,"highlight_start_offset":48,"highlight_end_offset":49,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Can't put the item on the shelf","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Can't put the item on the shelf","detail":"the shelf refuses \"refused-3\" with password \"\"","address":"shelf_item.cut_transformed_variable","range":{"filename":"main.tf","start":{"line":22,"column":50,"byte":609},"end":{"line":22,"column":51,"byte":610}},"snippet":{"context":"resource \"shelf_item\" \"cut_transformed_variable\"","code":"resource \"shelf_item\" \"cut_transformed_variable\" {","start_line":22,"highlight_start_offset":49,"highlight_end_offset":50,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Can't put the item on the shelf","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Can't put the item on the shelf","detail":"the shelf refuses \"refused-4\" with password \"CANARY-credentials-late\"","address":"shelf_item.cut_marked_argument","range":{"filename":"main.tf","start":{"line":26,"column":45,"byte":716},"end":{"line":26,"column":46,"byte":717}},"snippet":{"context":"resource \"shelf_item\" \"cut_marked_argument\"","code":"resource \"shelf_item\" \"cut_marked_argument\" {","start_line":26,"highlight_start_offset":44,"highlight_end_offset":45,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Can't put the item on the shelf","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Can't put the item on the shelf","detail":"the shelf refuses \"refused-5\" with password \"\"","address":"shelf_item.kept_unmarked_argument","range":{"filename":"main.tf","start":{"line":31,"column":48,"byte":940},"end":{"line":31,"column":49,"byte":941}},"snippet":{"context":"resource \"shelf_item\" \"kept_unmarked_argument\"","code":"resource \"shelf_item\" \"kept_unmarked_argument\" {","start_line":31,"highlight_start_offset":47,"highlight_end_offset":48,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Can't put the item on the shelf","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Can't put the item on the shelf","detail":"the shelf refuses \"refused-6\" with password \"\"","address":"shelf_item.cut_iterated_and_transformed","range":{"filename":"main.tf","start":{"line":35,"column":54,"byte":1056},"end":{"line":35,"column":55,"byte":1057}},"snippet":{"context":"resource \"shelf_item\" \"cut_iterated_and_transformed\"","code":"resource \"shelf_item\" \"cut_iterated_and_transformed\" {","start_line":35,"highlight_start_offset":53,"highlight_end_offset":54,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Can't take the item away","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Can't take the item away","detail":"remove <tmp>/state/shelf/orphan.json: directory not empty"},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Resource precondition failed","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Resource precondition failed","detail":"Cut: CANARY-CREDENTIALS-VARIABLE","range":{"filename":"more.tf","start":{"line":8,"column":23,"byte":210},"end":{"line":8,"column":50,"byte":237}},"snippet":{"context":"resource \"terraform_data\" \"cut_error_of_the_tool\"","code":"      condition     = terraform_data.new.id == \"\"","start_line":8,"highlight_start_offset":22,"highlight_end_offset":49,"values":[{"traversal":"terraform_data.new.id","statement":"is \"<id-6>\""}]},"difference":{"before":"<id-6>","after":"","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"type":"diagnostic"}
  - run: tofu state pull
    in: <root>/apply
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &state |+
      {"version":4,"terraform_version":"1.11.5","serial":1,"lineage":"<id-7>","outputs":{},"resources":[{"mode":"data","type":"terraform_remote_state","name":"network","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"backend":"local","config":{"value":{"path":"network.json"},"type":["object",{"path":"string"}]},"defaults":null,"outputs":{"value":{"key":"CANARY-credentials-remote"},"type":["object",{"key":"string"}]},"workspace":null},"sensitive_attributes":[]}]},{"mode":"managed","type":"shelf_item","name":"cut_marked_literal","provider":"provider[\"example.test/acme/shelf\"]","instances":[{"schema_version":0,"attributes":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://beside"},"any":null,"id":"item-beside","labels":null,"name":"beside","password":"CANARY-credentials-beside","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_attributes":[[{"type":"get_attr","value":"access"},{"type":"get_attr","value":"token"}],[{"type":"get_attr","value":"password"}]],"dependencies":["shelf_item.source"]}]},{"mode":"managed","type":"shelf_item","name":"orphan","provider":"provider[\"example.test/acme/shelf\"]","instances":[{"schema_version":0,"attributes":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://orphan"},"any":null,"id":"item-orphan","labels":null,"name":"orphan","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_attributes":[[{"type":"get_attr","value":"access"},{"type":"get_attr","value":"token"}],[{"type":"get_attr","value":"password"}]]}]},{"mode":"managed","type":"shelf_item","name":"source","provider":"provider[\"example.test/acme/shelf\"]","instances":[{"schema_version":0,"attributes":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://source"},"any":null,"id":"item-source","labels":null,"name":"source","password":"CANARY-credentials-source","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_attributes":[[{"type":"get_attr","value":"access"},{"type":"get_attr","value":"token"}],[{"type":"get_attr","value":"password"}]]}]},{"mode":"managed","type":"terraform_data","name":"cut_error_of_the_tool","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[]},{"mode":"managed","type":"terraform_data","name":"new","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-6>","input":null,"output":null,"triggers_replace":null},"sensitive_attributes":[]}]}],"check_results":[{"object_kind":"resource","config_addr":"terraform_data.cut_error_of_the_tool","status":"fail","objects":[{"object_addr":"terraform_data.cut_error_of_the_tool","status":"fail","failure_messages":["Cut: CANARY-CREDENTIALS-VARIABLE"]}]}]}

  - run: tofu providers schema -json
    in: <root>/apply
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *providers
- preview: refresh
  files:
    apply/more.tf: null
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/apply
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init-3
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/apply
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refresh complete after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"shelf_item.cut_iterated_and_transformed: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cut_iterated_and_transformed","module":"","resource":"shelf_item.cut_iterated_and_transformed","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_iterated_and_transformed","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.cut_marked_argument: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cut_marked_argument","module":"","resource":"shelf_item.cut_marked_argument","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_marked_argument","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.cut_transformed_variable: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cut_transformed_variable","module":"","resource":"shelf_item.cut_transformed_variable","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_transformed_variable","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.kept_ephemeral_variable: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.kept_ephemeral_variable","module":"","resource":"shelf_item.kept_ephemeral_variable","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_ephemeral_variable","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.kept_read: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.kept_read","module":"","resource":"shelf_item.kept_read","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_read","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.kept_unmarked_argument: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.kept_unmarked_argument","module":"","resource":"shelf_item.kept_unmarked_argument","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_unmarked_argument","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.orphan: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.orphan","module":"","resource":"shelf_item.orphan","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"orphan","resource_key":null},"action":"delete","reason":"delete_because_no_resource_config"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 6 to add, 0 to change, 1 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":6,"change":0,"import":0,"remove":1,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/apply
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refresh complete after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"shelf_item.cut_marked_literal: Refreshing state... [id=item-beside]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.cut_marked_literal","module":"","resource":"shelf_item.cut_marked_literal","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_marked_literal","resource_key":null},"id_key":"id","id_value":"item-beside"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.orphan: Refreshing state... [id=item-orphan]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.orphan","module":"","resource":"shelf_item.orphan","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"orphan","resource_key":null},"id_key":"id","id_value":"item-orphan"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.source: Refreshing state... [id=item-source]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.source","module":"","resource":"shelf_item.source","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"source","resource_key":null},"id_key":"id","id_value":"item-source"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.source: Refresh complete [id=item-source]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.source","module":"","resource":"shelf_item.source","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"source","resource_key":null},"id_key":"id","id_value":"item-source"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.new: Refreshing state... [id=<id-6>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.new","module":"","resource":"terraform_data.new","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"new","resource_key":null},"id_key":"id","id_value":"<id-6>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.new: Refresh complete [id=<id-6>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.new","module":"","resource":"terraform_data.new","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"new","resource_key":null},"id_key":"id","id_value":"<id-6>"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.cut_iterated_and_transformed: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cut_iterated_and_transformed","module":"","resource":"shelf_item.cut_iterated_and_transformed","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_iterated_and_transformed","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.cut_marked_argument: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cut_marked_argument","module":"","resource":"shelf_item.cut_marked_argument","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_marked_argument","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.cut_transformed_variable: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cut_transformed_variable","module":"","resource":"shelf_item.cut_transformed_variable","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_transformed_variable","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.kept_ephemeral_variable: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.kept_ephemeral_variable","module":"","resource":"shelf_item.kept_ephemeral_variable","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_ephemeral_variable","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.kept_read: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.kept_read","module":"","resource":"shelf_item.kept_read","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_read","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.kept_unmarked_argument: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.kept_unmarked_argument","module":"","resource":"shelf_item.kept_unmarked_argument","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_unmarked_argument","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 6 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":6,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"error","@message":"Error: Can't read the shelf","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Can't read the shelf","detail":"read <tmp>/state/shelf/beside.json: is a directory","address":"shelf_item.cut_marked_literal","range":{"filename":"main.tf","start":{"line":43,"column":44,"byte":1285},"end":{"line":43,"column":45,"byte":1286}},"snippet":{"context":"resource \"shelf_item\" \"cut_marked_literal\"","code":"resource \"shelf_item\" \"cut_marked_literal\" {","start_line":43,"highlight_start_offset":43,"highlight_end_offset":44,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Can't read the shelf","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Can't read the shelf","detail":"read <tmp>/state/shelf/orphan.json: is a directory"},"type":"diagnostic"}
  - run: tofu state pull
    in: <root>/apply
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *state
  - run: tofu providers schema -json
    in: <root>/apply
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *providers
- preview: provider-of-the-root
  files:
    apply/more.tf: |
      provider "shelf" {
        alias = "transformed"
        dir   = substr(var.secret, 0, 0)
      }
      module "child" {
        source    = "../child"
        providers = { shelf = shelf, shelf.transformed = shelf.transformed }
      }
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/apply
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...
      Initializing modules...
      - child in ../child

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu
      - Finding latest version of example.test/acme/shelf...
      - Installing example.test/acme/shelf v1.0.0...
      - Installed example.test/acme/shelf v1.0.0 (unauthenticated)

      OpenTofu has created a lock file .terraform.lock.hcl to record the provider
      selections it made above. Include this file in your version control repository
      so that OpenTofu can guarantee to make the same selections by default when
      you run "tofu init" in the future.


      Warning: Incomplete lock file information for providers

      Due to your customized provider installation methods, OpenTofu was forced to
      calculate lock file checksums locally for the following providers:
        - example.test/acme/shelf

      The current .terraform.lock.hcl file only includes checksums for linux_amd64,
      so OpenTofu running on another platform will fail to install these providers.

      To calculate additional checksums for another platform, run:
        tofu providers lock -platform=linux_amd64
      (where linux_amd64 is the platform to generate)

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/apply
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refresh complete after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"module.child.data.shelf_item.cut_provider_of_the_root: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"module.child.data.shelf_item.cut_provider_of_the_root","module":"module.child","resource":"data.shelf_item.cut_provider_of_the_root","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_provider_of_the_root","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"shelf_item.cut_iterated_and_transformed: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cut_iterated_and_transformed","module":"","resource":"shelf_item.cut_iterated_and_transformed","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_iterated_and_transformed","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.cut_marked_argument: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cut_marked_argument","module":"","resource":"shelf_item.cut_marked_argument","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_marked_argument","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.cut_transformed_variable: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cut_transformed_variable","module":"","resource":"shelf_item.cut_transformed_variable","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_transformed_variable","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.kept_ephemeral_variable: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.kept_ephemeral_variable","module":"","resource":"shelf_item.kept_ephemeral_variable","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_ephemeral_variable","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.kept_read: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.kept_read","module":"","resource":"shelf_item.kept_read","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_read","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.kept_unmarked_argument: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.kept_unmarked_argument","module":"","resource":"shelf_item.kept_unmarked_argument","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_unmarked_argument","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.orphan: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.orphan","module":"","resource":"shelf_item.orphan","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"orphan","resource_key":null},"action":"delete","reason":"delete_because_no_resource_config"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 6 to add, 0 to change, 1 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":6,"change":0,"import":0,"remove":1,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"any error may quote the provider's settings","address":"module.child.data.shelf_item.cut_provider_of_the_root","range":{"filename":"../child/main.tf","start":{"line":6,"column":46,"byte":182},"end":{"line":6,"column":47,"byte":183}},"snippet":{"context":"data \"shelf_item\" \"cut_provider_of_the_root\"","code":"data \"shelf_item\" \"cut_provider_of_the_root\" {","start_line":6,"highlight_start_offset":45,"highlight_end_offset":46,"values":[]}},"type":"diagnostic"}
  - run: tofu state pull
    in: <root>/apply
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *state
  - run: tofu providers schema -json
    in: <root>/apply
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *providers
- preview: unreadable-state
  files:
    unreadable/errors.tf: |
      data "shelf_item" "kept_identifier" { name = shelf_item.db.id }
      data "shelf_item" "kept_variable" { name = "AccessDenied for ${var.secret}" }
      data "shelf_item" "cut_secret_of_the_state" { name = "AccessDenied for ${shelf_item.db.access.token}" }
      data "shelf_item" "cut_other_attribute" { name = "revision-${shelf_item.db.revision}" }
    unreadable/main.tf: |
      variable "state" {}
      terraform {
        backend "local" { path = var.state }
      }
      resource "shelf_item" "db" { name = "unreadable" }
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/unreadable
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...

      Successfully configured the backend "local"! OpenTofu will automatically
      use this backend unless the backend configuration changes.

      Initializing provider plugins...
      - Finding latest version of example.test/acme/shelf...
      - Installing example.test/acme/shelf v1.0.0...
      - Installed example.test/acme/shelf v1.0.0 (unauthenticated)

      OpenTofu has created a lock file .terraform.lock.hcl to record the provider
      selections it made above. Include this file in your version control repository
      so that OpenTofu can guarantee to make the same selections by default when
      you run "tofu init" in the future.


      Warning: Incomplete lock file information for providers

      Due to your customized provider installation methods, OpenTofu was forced to
      calculate lock file checksums locally for the following providers:
        - example.test/acme/shelf

      The current .terraform.lock.hcl file only includes checksums for linux_amd64,
      so OpenTofu running on another platform will fail to install these providers.

      To calculate additional checksums for another platform, run:
        tofu providers lock -platform=linux_amd64
      (where linux_amd64 is the platform to generate)

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/unreadable
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"data.shelf_item.cut_other_attribute: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_other_attribute","module":"","resource":"data.shelf_item.cut_other_attribute","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_other_attribute","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_secret_of_the_state: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_secret_of_the_state","module":"","resource":"data.shelf_item.cut_secret_of_the_state","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_secret_of_the_state","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_identifier: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_identifier","module":"","resource":"data.shelf_item.kept_identifier","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_identifier","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_variable: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_variable","module":"","resource":"data.shelf_item.kept_variable","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_variable","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"AccessDenied for CANARY-TOKEN-1","address":"data.shelf_item.cut_secret_of_the_state","range":{"filename":"errors.tf","start":{"line":3,"column":47,"byte":188},"end":{"line":3,"column":48,"byte":189}},"snippet":{"context":"data \"shelf_item\" \"cut_secret_of_the_state\"","code":"data \"shelf_item\" \"cut_secret_of_the_state\" { name = \"AccessDenied for ${shelf_item.db.access.token}\" }","start_line":3,"highlight_start_offset":46,"highlight_end_offset":47,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"AccessDenied for CANARY-credentials-variable","address":"data.shelf_item.kept_variable","range":{"filename":"errors.tf","start":{"line":2,"column":37,"byte":100},"end":{"line":2,"column":38,"byte":101}},"snippet":{"context":"data \"shelf_item\" \"kept_variable\"","code":"data \"shelf_item\" \"kept_variable\" { name = \"AccessDenied for ${var.secret}\" }","start_line":2,"highlight_start_offset":36,"highlight_end_offset":37,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"item-unreadable","address":"data.shelf_item.kept_identifier","range":{"filename":"errors.tf","start":{"line":1,"column":39,"byte":38},"end":{"line":1,"column":40,"byte":39}},"snippet":{"context":"data \"shelf_item\" \"kept_identifier\"","code":"data \"shelf_item\" \"kept_identifier\" { name = shelf_item.db.id }","start_line":1,"highlight_start_offset":38,"highlight_end_offset":39,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"revision-1","address":"data.shelf_item.cut_other_attribute","range":{"filename":"errors.tf","start":{"line":4,"column":43,"byte":288},"end":{"line":4,"column":44,"byte":289}},"snippet":{"context":"data \"shelf_item\" \"cut_other_attribute\"","code":"data \"shelf_item\" \"cut_other_attribute\" { name = \"revision-${shelf_item.db.revision}\" }","start_line":4,"highlight_start_offset":42,"highlight_end_offset":43,"values":[]}},"type":"diagnostic"}
  - run: tofu state pull
    in: <root>/unreadable
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stderr: &state-2 "\
      \e[31m\e[31m╷\e[0m\e[0m\n\
      \e[31m│\e[0m \e[0m\e[1m\e[31mError: \e[0m\e[0m\e[1mFailed to request input from user for variable var.state\e[0m\n\
      \e[31m│\e[0m \e[0m\n\
      \e[31m│\e[0m \e[0m\e[0m  on main.tf line 1:\n\
      \e[31m│\e[0m \e[0m   1: \e[4mvariable \"state\"\e[0m {}\e[0m\n\
      \e[31m│\e[0m \e[0m\n\
      \e[31m╵\e[0m\e[0m\n\
      \e[0m\e[0m\n\
      \e[31m\e[31m╷\e[0m\e[0m\n\
      \e[31m│\e[0m \e[0m\e[1m\e[31mError: \e[0m\e[0m\e[1mUnable to compute static value\e[0m\n\
      \e[31m│\e[0m \e[0m\n\
      \e[31m│\e[0m \e[0m\e[0m  on main.tf line 3, in terraform:\n\
      \e[31m│\e[0m \e[0m   3:   \e[4mbackend \"local\"\e[0m { path = var.state }\e[0m\n\
      \e[31m│\e[0m \e[0m\n\
      \e[31m│\e[0m \e[0mbackend.local depends on var.state which is not available\n\
      \e[31m╵\e[0m\e[0m\n\
      \e[0m\e[0m\n"
  - run: tofu providers schema -json
    in: <root>/unreadable
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stderr: *state-2
- preview: var-file
  files:
    warnings/wrong.tfvars: |-
      secret = var.other
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/warnings
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/warnings
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"error","@message":"Error: Variables not allowed","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Variables not allowed","detail":"Variables may not be used here.","range":{"filename":"wrong.tfvars","start":{"line":1,"column":10,"byte":9},"end":{"line":1,"column":13,"byte":12}},"snippet":{"context":null,"code":"secret = var.other","start_line":1,"highlight_start_offset":9,"highlight_end_offset":12,"values":[]}},"type":"diagnostic"}
  - run: tofu state pull
    in: <root>/warnings
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}

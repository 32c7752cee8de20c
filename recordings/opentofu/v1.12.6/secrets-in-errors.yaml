format: 2
scenario: secrets-in-errors
description: Plans and an apply fail with many errors at once. The log keeps an error whole only if the code shows that it can't quote a secret. Names that start with "kept" and "cut" say which is expected.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:a34aaea5fe2ebf4a8abe289b41aa7d1339e1fe2d14094e3564437eab286c0aca
scenario_digest: sha256:98e96e70789fbf4066a452e8fd4df11c
steps:
- preview: preview
  files:
    connected/main.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "hidden" {}
      provider "shelf" { dir = substr(var.hidden, 0, 0) }
      data "shelf_item" "cut_provider" { name = "any error may quote the provider's settings" }
    part/main.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "hidden" {}
      variable "open" {}
      data "shelf_item" "cut_argument" { name = upper(var.hidden) }
      data "shelf_item" "kept_argument" { name = upper(var.open) }
    shop/errors.tf: |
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
    shop/generated.tf.json: |
      {"data": {"shelf_item": {"cut_json": {"name": "In JSON every secret of the module counts."}}}}
    shop/main.tf: |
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
    shop/network.json: |
      {"version": 4, "serial": 1, "lineage": "network", "resources": [],
       "outputs": {"key": {"value": "CANARY-credentials-remote", "type": "string", "sensitive": true}}}
    shop/override.tf: |-
      data "shelf_item" "cut_override" { name = upper(var.secret) }
    sluiceway.yaml: |
      stacks:
      - path: shop
        name: plan
        tool: opentofu
        options:
          localState: true
      - path: shop
        name: apply
        tool: opentofu
        options:
          localState: true
          workspace: apply
    values/main.tf: |
      variable "hidden" { default = "" }
      output "plain" { value = "module-output" }
      output "passed" { value = nonsensitive(sensitive(var.hidden)) }
      output "marked" {
        value     = "CANARY-credentials-output"
        sensitive = true
      }
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: &version |
      {
        "terraform_version": "1.12.6",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...
      Initializing modules...
      - connected in ../connected
      - part in ../part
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
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"data.shelf_item.cut_any_output: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_any_output","module":"","resource":"data.shelf_item.cut_any_output","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_any_output","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_copied: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_copied","module":"","resource":"data.shelf_item.cut_copied","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_copied","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_directive: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_directive","module":"","resource":"data.shelf_item.cut_directive","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_directive","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_each_value[\"each-key\"]: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_each_value[\"each-key\"]","module":"","resource":"data.shelf_item.cut_each_value[\"each-key\"]","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_each_value","resource_key":"each-key"},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_json: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_json","module":"","resource":"data.shelf_item.cut_json","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_json","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_marked_attribute: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_marked_attribute","module":"","resource":"data.shelf_item.cut_marked_attribute","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_marked_attribute","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_marked_block: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_marked_block","module":"","resource":"data.shelf_item.cut_marked_block","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_marked_block","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_marked_output: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_marked_output","module":"","resource":"data.shelf_item.cut_marked_output","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_marked_output","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_nonsensitive: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_nonsensitive","module":"","resource":"data.shelf_item.cut_nonsensitive","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_nonsensitive","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_override: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_override","module":"","resource":"data.shelf_item.cut_override","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_override","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_passed_output: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_passed_output","module":"","resource":"data.shelf_item.cut_passed_output","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_passed_output","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_remote_state: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_remote_state","module":"","resource":"data.shelf_item.cut_remote_state","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_remote_state","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_sensitive_call: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_sensitive_call","module":"","resource":"data.shelf_item.cut_sensitive_call","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_sensitive_call","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_template: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_template","module":"","resource":"data.shelf_item.cut_template","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_template","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_variable: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_variable","module":"","resource":"data.shelf_item.cut_variable","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_variable","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_whole_object: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_whole_object","module":"","resource":"data.shelf_item.cut_whole_object","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_whole_object","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_attribute: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_attribute","module":"","resource":"data.shelf_item.kept_attribute","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_attribute","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_built_in: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_built_in","module":"","resource":"data.shelf_item.kept_built_in","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_built_in","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_computed: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_computed","module":"","resource":"data.shelf_item.kept_computed","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_computed","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_count[0]: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_count[0]","module":"","resource":"data.shelf_item.kept_count[0]","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_count","resource_key":0},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_each_key[\"each-key\"]: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_each_key[\"each-key\"]","module":"","resource":"data.shelf_item.kept_each_key[\"each-key\"]","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_each_key","resource_key":"each-key"},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_literal: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_literal","module":"","resource":"data.shelf_item.kept_literal","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_literal","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_local: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_local","module":"","resource":"data.shelf_item.kept_local","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_local","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_output: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_output","module":"","resource":"data.shelf_item.kept_output","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_output","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_provider: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_provider","module":"","resource":"data.shelf_item.kept_provider","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_provider","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_variable: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_variable","module":"","resource":"data.shelf_item.kept_variable","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_variable","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_with_state_masked: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_with_state_masked","module":"","resource":"data.shelf_item.kept_with_state_masked","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_with_state_masked","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refresh complete after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"ephemeral.shelf_token.session: Opening...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.session","module":"","resource":"ephemeral.shelf_token.session","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"session","resource_key":null},"Msg":"Opening..."},"type":"ephemeral_action_started"}
      {"@level":"info","@message":"ephemeral.shelf_token.session: Open complete","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.session","module":"","resource":"ephemeral.shelf_token.session","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"session","resource_key":null},"Msg":"Open complete"},"type":"ephemeral_action_complete"}
      {"@level":"info","@message":"module.connected.data.shelf_item.cut_provider: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"module.connected.data.shelf_item.cut_provider","module":"module.connected","resource":"data.shelf_item.cut_provider","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_provider","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"module.part.data.shelf_item.cut_argument: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"module.part.data.shelf_item.cut_argument","module":"module.part","resource":"data.shelf_item.cut_argument","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_argument","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"module.part.data.shelf_item.kept_argument: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"module.part.data.shelf_item.kept_argument","module":"module.part","resource":"data.shelf_item.kept_argument","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_argument","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"shelf_item.cut_self: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cut_self","module":"","resource":"shelf_item.cut_self","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_self","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 2","@module":"tofu.ui","@timestamp":"<time>","outputs":{"plain":{"sensitive":false,"action":"noop"},"secret":{"sensitive":true,"action":"noop"}},"type":"outputs"}
      {"@level":"error","@message":"Error: Duplicate object key","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Duplicate object key","detail":"Two different items produced the key \"public-inputCANARY-credentials-variable\" in this 'for' expression. If duplicates are expected, use the ellipsis (...) after the value expression to enable grouping by key.","range":{"filename":"errors.tf","start":{"line":86,"column":34,"byte":3469},"end":{"line":86,"column":76,"byte":3511}},"snippet":{"context":"resource \"terraform_data\" \"cut_key\"","code":"  input = { for item in [1, 2] : \"${local.late}${nonsensitive(var.secret)}\" => item }","start_line":86,"highlight_start_offset":33,"highlight_end_offset":75,"values":[{"traversal":"local.late","statement":"is \"public-input\""}]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Error in function call","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Error in function call","detail":"Call to function \"cidrhost\" failed: invalid CIDR expression: invalid CIDR address: public-inputCANARY-credentials-variable.","range":{"filename":"errors.tf","start":{"line":83,"column":52,"byte":3233},"end":{"line":83,"column":61,"byte":3242}},"snippet":{"context":"resource \"terraform_data\" \"cut_function\"","code":"resource \"terraform_data\" \"cut_function\" { input = cidrhost(\"${local.late}${nonsensitive(var.secret)}\", 1) }","start_line":83,"highlight_start_offset":51,"highlight_end_offset":60,"values":[{"traversal":"local.late","statement":"is \"public-input\""}],"function_call":{"called_as":"cidrhost","signature":{"name":"cidrhost","params":[{"name":"prefix","type":"string"},{"name":"hostnum","type":"number"}],"return_type":"string"}}}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Invalid function argument","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Invalid function argument","detail":"Invalid value for \"number\" parameter: cannot parse \"public-inputCANARY-credentials-variable\" as a base 10 integer.","range":{"filename":"errors.tf","start":{"line":93,"column":23,"byte":3691},"end":{"line":93,"column":33,"byte":3701}},"snippet":{"context":"resource \"shelf_item\" \"cut_iterator\"","code":"      port = parseint(step.value, 10)","start_line":93,"highlight_start_offset":22,"highlight_end_offset":32,"values":[{"traversal":"step.value","statement":"is \"public-inputCANARY-credentials-variable\""}],"function_call":{"called_as":"parseint"}}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Invalid function argument","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Invalid function argument","detail":"Invalid value for \"number\" parameter: cannot parse \"public-input\" as a base 10 integer.","range":{"filename":"errors.tf","start":{"line":80,"column":23,"byte":3088},"end":{"line":80,"column":33,"byte":3098}},"snippet":{"context":"resource \"shelf_item\" \"kept_function\"","code":"  size     = parseint(local.late, 10)","start_line":80,"highlight_start_offset":22,"highlight_end_offset":32,"values":[{"traversal":"local.late","statement":"is \"public-input\""}],"function_call":{"called_as":"parseint","signature":{"name":"parseint","params":[{"name":"number","type":"dynamic"},{"name":"base","type":"number"}],"return_type":"dynamic"}}}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Invalid function argument","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Invalid function argument","detail":"Invalid value for \"path\" parameter: no file exists at \"public-input.txt\"; this function works only with files that are distributed as part of the configuration source code, so if this file will be created by a resource in this configuration you must instead obtain this result from an attribute of that resource.","range":{"filename":"errors.tf","start":{"line":82,"column":57,"byte":3162},"end":{"line":82,"column":67,"byte":3172}},"snippet":{"context":"resource \"terraform_data\" \"kept_path\"","code":"resource \"terraform_data\" \"kept_path\" { input = file(\"${local.late}.txt\") }","start_line":82,"highlight_start_offset":56,"highlight_end_offset":66,"values":[{"traversal":"local.late","statement":"is \"public-input\""}],"function_call":{"called_as":"file","signature":{"name":"file","params":[{"name":"path","type":"string"}],"return_type":"string"}}}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Invalid function argument","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Invalid function argument","detail":"Invalid value for \"v\" parameter: cannot convert \"public-inputCANARY-credentials-variable\" to number; given string must be a decimal representation of a number.","range":{"filename":"errors.tf","start":{"line":84,"column":65,"byte":3355},"end":{"line":84,"column":75,"byte":3365}},"snippet":{"context":"resource \"terraform_data\" \"cut_parameter\"","code":"resource \"terraform_data\" \"cut_parameter\" { input = tonumber(\"${local.late}${nonsensitive(var.secret)}\") }","start_line":84,"highlight_start_offset":64,"highlight_end_offset":74,"values":[{"traversal":"local.late","statement":"is \"public-input\""}],"function_call":{"called_as":"tonumber","signature":{"name":"tonumber","params":[{"name":"v","type":"dynamic"}],"return_type":"number"}}}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Invalid function argument","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Invalid function argument","detail":"Invalid value for \"v\" parameter: cannot convert this ephemeral string to number.","range":{"filename":"errors.tf","start":{"line":100,"column":27,"byte":3840},"end":{"line":100,"column":37,"byte":3850}},"snippet":{"context":"resource \"shelf_item\" \"cut_ephemeral\"","code":"  secret_wo = tonumber(\"${local.late}${ephemeral.shelf_token.session.value}\")","start_line":100,"highlight_start_offset":26,"highlight_end_offset":36,"values":[{"traversal":"local.late","statement":"is \"public-input\""}],"function_call":{"called_as":"tonumber","signature":{"name":"tonumber","params":[{"name":"v","type":"dynamic"}],"return_type":"number"}}}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Invalid function argument","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Invalid function argument","detail":"Invalid value for \"v\" parameter: cannot convert this ephemeral string to number.","range":{"filename":"errors.tf","start":{"line":104,"column":27,"byte":3987},"end":{"line":104,"column":37,"byte":3997}},"snippet":{"context":"resource \"shelf_item\" \"cut_ephemeral_variable\"","code":"  secret_wo = tonumber(\"${local.late}${upper(var.session)}\")","start_line":104,"highlight_start_offset":26,"highlight_end_offset":36,"values":[{"traversal":"local.late","statement":"is \"public-input\""}],"function_call":{"called_as":"tonumber","signature":{"name":"tonumber","params":[{"name":"v","type":"dynamic"}],"return_type":"number"}}}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"CANARY-CREDENTIALS-PASSWORD","address":"data.shelf_item.cut_marked_attribute","range":{"filename":"errors.tf","start":{"line":62,"column":44,"byte":2173},"end":{"line":62,"column":45,"byte":2174}},"snippet":{"context":"data \"shelf_item\" \"cut_marked_attribute\"","code":"data \"shelf_item\" \"cut_marked_attribute\" { name = shelf_item.db.password }","start_line":62,"highlight_start_offset":43,"highlight_end_offset":44,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"CANARY-CREDENTIALS-VARIABLE","address":"data.shelf_item.cut_override","range":{"filename":"errors.tf","start":{"line":74,"column":36,"byte":2902},"end":{"line":74,"column":37,"byte":2903}},"snippet":{"context":"data \"shelf_item\" \"cut_override\"","code":"data \"shelf_item\" \"cut_override\" { name = \"replaced in override.tf\" }","start_line":74,"highlight_start_offset":35,"highlight_end_offset":36,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"CANARY-CREDENTIALS-VARIABLE","address":"module.part.data.shelf_item.cut_argument","range":{"filename":"../part/main.tf","start":{"line":8,"column":36,"byte":167},"end":{"line":8,"column":37,"byte":168}},"snippet":{"context":"data \"shelf_item\" \"cut_argument\"","code":"data \"shelf_item\" \"cut_argument\" { name = upper(var.hidden) }","start_line":8,"highlight_start_offset":35,"highlight_end_offset":36,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"CANARY-credentials-literal","address":"data.shelf_item.cut_sensitive_call","range":{"filename":"errors.tf","start":{"line":61,"column":42,"byte":2081},"end":{"line":61,"column":43,"byte":2082}},"snippet":{"context":"data \"shelf_item\" \"cut_sensitive_call\"","code":"data \"shelf_item\" \"cut_sensitive_call\" { name = sensitive(\"CANARY-credentials-literal\") }","start_line":61,"highlight_start_offset":41,"highlight_end_offset":42,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"CANARY-credentials-output","address":"data.shelf_item.cut_any_output","range":{"filename":"errors.tf","start":{"line":68,"column":38,"byte":2628},"end":{"line":68,"column":39,"byte":2629}},"snippet":{"context":"data \"shelf_item\" \"cut_any_output\"","code":"data \"shelf_item\" \"cut_any_output\" { name = lookup(module.values, \"marked\") }","start_line":68,"highlight_start_offset":37,"highlight_end_offset":38,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"CANARY-credentials-output","address":"data.shelf_item.cut_marked_output","range":{"filename":"errors.tf","start":{"line":66,"column":41,"byte":2491},"end":{"line":66,"column":42,"byte":2492}},"snippet":{"context":"data \"shelf_item\" \"cut_marked_output\"","code":"data \"shelf_item\" \"cut_marked_output\" { name = module.values.marked }","start_line":66,"highlight_start_offset":40,"highlight_end_offset":41,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"CANARY-credentials-remote","address":"data.shelf_item.cut_remote_state","range":{"filename":"errors.tf","start":{"line":69,"column":40,"byte":2708},"end":{"line":69,"column":41,"byte":2709}},"snippet":{"context":"data \"shelf_item\" \"cut_remote_state\"","code":"data \"shelf_item\" \"cut_remote_state\" { name = data.terraform_remote_state.network.outputs.key }","start_line":69,"highlight_start_offset":39,"highlight_end_offset":40,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"CANARY-credentials-variable","address":"data.shelf_item.cut_each_value[\"each-key\"]","range":{"filename":"errors.tf","start":{"line":70,"column":36,"byte":2800},"end":{"line":70,"column":37,"byte":2801}},"snippet":{"context":"data \"shelf_item\" \"cut_each_value\"","code":"data \"shelf_item\" \"cut_each_value\" {","start_line":70,"highlight_start_offset":35,"highlight_end_offset":36,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"CANARY-credentials-variable","address":"data.shelf_item.cut_passed_output","range":{"filename":"errors.tf","start":{"line":67,"column":41,"byte":2561},"end":{"line":67,"column":42,"byte":2562}},"snippet":{"context":"data \"shelf_item\" \"cut_passed_output\"","code":"data \"shelf_item\" \"cut_passed_output\" { name = module.values.passed }","start_line":67,"highlight_start_offset":40,"highlight_end_offset":41,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"CANARY-credentials-variable","address":"data.shelf_item.cut_variable","range":{"filename":"errors.tf","start":{"line":57,"column":36,"byte":1784},"end":{"line":57,"column":37,"byte":1785}},"snippet":{"context":"data \"shelf_item\" \"cut_variable\"","code":"data \"shelf_item\" \"cut_variable\" { name = var.secret }","start_line":57,"highlight_start_offset":35,"highlight_end_offset":36,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"In JSON every secret of the module counts.","address":"data.shelf_item.cut_json","range":{"filename":"generated.tf.json","start":{"line":1,"column":91,"byte":90},"end":{"line":1,"column":92,"byte":91}},"snippet":{"context":"data.shelf_item.cut_json","code":"{\"data\": {\"shelf_item\": {\"cut_json\": {\"name\": \"In JSON every secret of the module counts.\"}}}}","start_line":1,"highlight_start_offset":90,"highlight_end_offset":91,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"OPEN-ARGUMENT","address":"module.part.data.shelf_item.kept_argument","range":{"filename":"../part/main.tf","start":{"line":9,"column":37,"byte":230},"end":{"line":9,"column":38,"byte":231}},"snippet":{"context":"data \"shelf_item\" \"kept_argument\"","code":"data \"shelf_item\" \"kept_argument\" { name = upper(var.open) }","start_line":9,"highlight_start_offset":36,"highlight_end_offset":37,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"PLAIN-VARIABLE","address":"data.shelf_item.kept_variable","range":{"filename":"errors.tf","start":{"line":34,"column":37,"byte":889},"end":{"line":34,"column":38,"byte":890}},"snippet":{"context":"data \"shelf_item\" \"kept_variable\"","code":"data \"shelf_item\" \"kept_variable\" { name = upper(var.plain) }","start_line":34,"highlight_start_offset":36,"highlight_end_offset":37,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"Q0FOQVJZLWNyZWRlbnRpYWxzLXZhcmlhYmxl","address":"data.shelf_item.cut_nonsensitive","range":{"filename":"errors.tf","start":{"line":60,"column":40,"byte":1992},"end":{"line":60,"column":41,"byte":1993}},"snippet":{"context":"data \"shelf_item\" \"cut_nonsensitive\"","code":"data \"shelf_item\" \"cut_nonsensitive\" { name = base64encode(nonsensitive(var.secret)) }","start_line":60,"highlight_start_offset":39,"highlight_end_offset":40,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"any error may quote the provider's settings","address":"module.connected.data.shelf_item.cut_provider","range":{"filename":"../connected/main.tf","start":{"line":8,"column":36,"byte":200},"end":{"line":8,"column":37,"byte":201}},"snippet":{"context":"data \"shelf_item\" \"cut_provider\"","code":"data \"shelf_item\" \"cut_provider\" { name = \"any error may quote the provider's settings\" }","start_line":8,"highlight_start_offset":35,"highlight_end_offset":36,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"counted","address":"data.shelf_item.kept_count[0]","range":{"filename":"errors.tf","start":{"line":40,"column":32,"byte":1263},"end":{"line":40,"column":33,"byte":1264}},"snippet":{"context":"data \"shelf_item\" \"kept_count\"","code":"data \"shelf_item\" \"kept_count\" {","start_line":40,"highlight_start_offset":31,"highlight_end_offset":32,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"each-key","address":"data.shelf_item.kept_each_key[\"each-key\"]","range":{"filename":"errors.tf","start":{"line":44,"column":35,"byte":1376},"end":{"line":44,"column":36,"byte":1377}},"snippet":{"context":"data \"shelf_item\" \"kept_each_key\"","code":"data \"shelf_item\" \"kept_each_key\" {","start_line":44,"highlight_start_offset":34,"highlight_end_offset":35,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"item-database","address":"data.shelf_item.kept_computed","range":{"filename":"errors.tf","start":{"line":37,"column":37,"byte":1070},"end":{"line":37,"column":38,"byte":1071}},"snippet":{"context":"data \"shelf_item\" \"kept_computed\"","code":"data \"shelf_item\" \"kept_computed\" { name = shelf_item.db.id }","start_line":37,"highlight_start_offset":36,"highlight_end_offset":37,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"item-of-the-state","address":"data.shelf_item.cut_copied","range":{"filename":"errors.tf","start":{"line":65,"column":34,"byte":2405},"end":{"line":65,"column":35,"byte":2406}},"snippet":{"context":"data \"shelf_item\" \"cut_copied\"","code":"data \"shelf_item\" \"cut_copied\" { name = terraform_data.secret.output.list[1] }","start_line":65,"highlight_start_offset":33,"highlight_end_offset":34,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"masked-provider","address":"data.shelf_item.kept_provider","range":{"filename":"errors.tf","start":{"line":48,"column":35,"byte":1475},"end":{"line":48,"column":36,"byte":1476}},"snippet":{"context":"data \"shelf_item\" \"kept_provider\"","code":"data \"shelf_item\" \"kept_provider\" {","start_line":48,"highlight_start_offset":34,"highlight_end_offset":35,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"module-output","address":"data.shelf_item.kept_output","range":{"filename":"errors.tf","start":{"line":39,"column":35,"byte":1203},"end":{"line":39,"column":36,"byte":1204}},"snippet":{"context":"data \"shelf_item\" \"kept_output\"","code":"data \"shelf_item\" \"kept_output\" { name = module.values.plain }","start_line":39,"highlight_start_offset":34,"highlight_end_offset":35,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"north-zone","address":"data.shelf_item.cut_whole_object","range":{"filename":"errors.tf","start":{"line":64,"column":40,"byte":2318},"end":{"line":64,"column":41,"byte":2319}},"snippet":{"context":"data \"shelf_item\" \"cut_whole_object\"","code":"data \"shelf_item\" \"cut_whole_object\" { name = [for item in [shelf_item.db] : item.zone][0] }","start_line":64,"highlight_start_offset":39,"highlight_end_offset":40,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"north-zone","address":"data.shelf_item.kept_attribute","range":{"filename":"errors.tf","start":{"line":36,"column":38,"byte":1006},"end":{"line":36,"column":39,"byte":1007}},"snippet":{"context":"data \"shelf_item\" \"kept_attribute\"","code":"data \"shelf_item\" \"kept_attribute\" { name = shelf_item.db.zone }","start_line":36,"highlight_start_offset":37,"highlight_end_offset":38,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"plain-local","address":"data.shelf_item.kept_local","range":{"filename":"errors.tf","start":{"line":35,"column":34,"byte":948},"end":{"line":35,"column":35,"byte":949}},"snippet":{"context":"data \"shelf_item\" \"kept_local\"","code":"data \"shelf_item\" \"kept_local\" { name = local.plain }","start_line":35,"highlight_start_offset":33,"highlight_end_offset":34,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"public-input","address":"data.shelf_item.kept_built_in","range":{"filename":"errors.tf","start":{"line":38,"column":37,"byte":1132},"end":{"line":38,"column":38,"byte":1133}},"snippet":{"context":"data \"shelf_item\" \"kept_built_in\"","code":"data \"shelf_item\" \"kept_built_in\" { name = terraform_data.plain.output }","start_line":38,"highlight_start_offset":36,"highlight_end_offset":37,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"step-key-of-the-state rule-key-of-the-state item-of-the-state key-of-an-output value-of-an-output word words public-item public-output port","address":"data.shelf_item.kept_with_state_masked","range":{"filename":"errors.tf","start":{"line":52,"column":44,"byte":1579},"end":{"line":52,"column":45,"byte":1580}},"snippet":{"context":"data \"shelf_item\" \"kept_with_state_masked\"","code":"data \"shelf_item\" \"kept_with_state_masked\" {","start_line":52,"highlight_start_offset":43,"highlight_end_offset":44,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"step-key-of-the-state","address":"data.shelf_item.cut_marked_block","range":{"filename":"errors.tf","start":{"line":63,"column":40,"byte":2244},"end":{"line":63,"column":41,"byte":2245}},"snippet":{"context":"data \"shelf_item\" \"cut_marked_block\"","code":"data \"shelf_item\" \"cut_marked_block\" { name = shelf_item.db.step[0].key }","start_line":63,"highlight_start_offset":39,"highlight_end_offset":40,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"var.secret is only text here","address":"data.shelf_item.kept_literal","range":{"filename":"errors.tf","start":{"line":33,"column":36,"byte":813},"end":{"line":33,"column":37,"byte":814}},"snippet":{"context":"data \"shelf_item\" \"kept_literal\"","code":"data \"shelf_item\" \"kept_literal\" { name = \"var.secret is only text here\" }","start_line":33,"highlight_start_offset":35,"highlight_end_offset":36,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"x","address":"data.shelf_item.cut_directive","range":{"filename":"errors.tf","start":{"line":59,"column":37,"byte":1904},"end":{"line":59,"column":38,"byte":1905}},"snippet":{"context":"data \"shelf_item\" \"cut_directive\"","code":"data \"shelf_item\" \"cut_directive\" { name = \"%{for part in [var.secret]}x%{endfor}\" }","start_line":59,"highlight_start_offset":36,"highlight_end_offset":37,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"x-CANARY-credentials-variable","address":"data.shelf_item.cut_template","range":{"filename":"errors.tf","start":{"line":58,"column":36,"byte":1839},"end":{"line":58,"column":37,"byte":1840}},"snippet":{"context":"data \"shelf_item\" \"cut_template\"","code":"data \"shelf_item\" \"cut_template\" { name = \"x-${local.secret}\" }","start_line":58,"highlight_start_offset":35,"highlight_end_offset":36,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Resource postcondition failed","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Resource postcondition failed","detail":"Cut: CANARY-CREDENTIALS-SELF","range":{"filename":"errors.tf","start":{"line":124,"column":23,"byte":4530},"end":{"line":124,"column":46,"byte":4553}},"snippet":{"context":"resource \"shelf_item\" \"cut_self\"","code":"      condition     = self.name == local.late","start_line":124,"highlight_start_offset":22,"highlight_end_offset":45,"values":[{"traversal":"local.late","statement":"is \"public-input\""},{"traversal":"self.name","statement":"is \"e\""}]},"difference":{"before":"e","after":"public-input","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Resource postcondition failed","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Resource postcondition failed","detail":"Kept: e","range":{"filename":"errors.tf","start":{"line":128,"column":23,"byte":4669},"end":{"line":128,"column":46,"byte":4692}},"snippet":{"context":"resource \"shelf_item\" \"cut_self\"","code":"      condition     = self.name == local.late","start_line":128,"highlight_start_offset":22,"highlight_end_offset":45,"values":[{"traversal":"local.late","statement":"is \"public-input\""},{"traversal":"self.name","statement":"is \"e\""}]},"difference":{"before":"e","after":"public-input","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Resource precondition failed","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Resource precondition failed","detail":"Cut: CANARY-CREDENTIALS-VARIABLE","range":{"filename":"errors.tf","start":{"line":114,"column":23,"byte":4290},"end":{"line":114,"column":39,"byte":4306}},"snippet":{"context":"resource \"terraform_data\" \"conditions\"","code":"      condition     = local.late == \"\"","start_line":114,"highlight_start_offset":22,"highlight_end_offset":38,"values":[{"traversal":"local.late","statement":"is \"public-input\""}]},"difference":{"before":"public-input","after":"","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Resource precondition failed","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Resource precondition failed","detail":"Kept: only the condition has a secret.","range":{"filename":"errors.tf","start":{"line":110,"column":23,"byte":4141},"end":{"line":110,"column":61,"byte":4179}},"snippet":{"context":"resource \"terraform_data\" \"conditions\"","code":"      condition     = local.late == nonsensitive(var.secret)","start_line":110,"highlight_start_offset":22,"highlight_end_offset":60,"values":[{"traversal":"local.late","statement":"is \"public-input\""}]},"difference":{"before":"public-input","after":"CANARY-credentials-variable","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"type":"diagnostic"}
  - run: tofu state pull
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |+
      {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-1>","outputs":{"plain":{"value":"public-output","type":"string"},"secret":{"value":{"key-of-an-output":"value-of-an-output"},"type":["object",{"key-of-an-output":"string"}],"sensitive":true}},"resources":[{"mode":"managed","type":"shelf_item","name":"db","provider":"provider[\"example.test/acme/shelf\"]","instances":[{"schema_version":0,"attributes":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://database"},"any":null,"id":"item-database","labels":null,"name":"database","password":"CANARY-CREDENTIALS-PASSWORD","region":null,"revision":1,"rule":[{"key":"rule-key-of-the-state","note":null,"port":null}],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[{"key":"step-key-of-the-state","note":null,"port":null}],"tags":null,"tags_all":null,"wait":null,"zone":"north-zone"},"sensitive_attributes":[[{"type":"get_attr","value":"access"},{"type":"get_attr","value":"token"}],[{"type":"get_attr","value":"password"}],[{"type":"get_attr","value":"rule"}],[{"type":"get_attr","value":"step"},{"type":"index","value":{"value":0,"type":"number"}},{"type":"get_attr","value":"key"}]]}]},{"mode":"managed","type":"terraform_data","name":"plain","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-2>","input":{"value":"public-input","type":"string"},"output":{"value":"public-input","type":"string"},"triggers_replace":null},"sensitive_attributes":[]}]},{"mode":"managed","type":"terraform_data","name":"secret","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-3>","input":{"value":{"list":["public-item","item-of-the-state"],"word":"word"},"type":["object",{"list":["tuple",["string","string"]],"word":"string"}]},"output":{"value":{"list":["public-item","item-of-the-state"],"word":"word"},"type":["object",{"list":["tuple",["string","string"]],"word":"string"}]},"triggers_replace":null},"sensitive_attributes":[[{"type":"get_attr","value":"input"},{"type":"get_attr","value":"list"},{"type":"index","value":{"value":1,"type":"number"}}],[{"type":"get_attr","value":"input"},{"type":"get_attr","value":"word"}]]}]}],"check_results":null}

  - run: tofu providers schema -json
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &providers |
      {"format_version":"1.0","provider_schemas":{"example.test/acme/shelf":{"provider":{"version":0,"block":{"attributes":{"dir":{"type":"string","description":"Where the items are kept; else SHELF_DIR.","description_kind":"plain","optional":true}},"description_kind":"plain"}},"resource_schemas":{"shelf_item":{"version":0,"block":{"attributes":{"access":{"nested_type":{"attributes":{"token":{"type":"string","description_kind":"plain","computed":true,"sensitive":true},"url":{"type":"string","description_kind":"plain","computed":true}},"nesting_mode":"single"},"description_kind":"plain","computed":true},"any":{"type":"dynamic","description_kind":"plain","optional":true},"id":{"type":"string","description_kind":"plain","computed":true},"labels":{"type":["set","string"],"description_kind":"plain","optional":true},"name":{"type":"string","description_kind":"plain","required":true},"password":{"type":"string","description_kind":"plain","optional":true,"sensitive":true},"region":{"type":"string","description":"Comes back in lower case, as some APIs do it.","description_kind":"plain","optional":true},"revision":{"type":"number","description_kind":"plain","computed":true},"secret_wo":{"type":"string","description_kind":"plain","optional":true,"write_only":true},"secret_wo_version":{"type":"number","description_kind":"plain","optional":true},"size":{"type":"number","description_kind":"plain","optional":true},"tags":{"type":["map","string"],"description_kind":"plain","optional":true},"tags_all":{"type":["map","string"],"description":"A copy of tags, known when planned; marks do not travel.","description_kind":"plain","computed":true},"wait":{"type":"number","description":"Seconds that a write takes.","description_kind":"plain","optional":true},"zone":{"type":"string","description_kind":"plain","optional":true}},"block_types":{"rule":{"nesting_mode":"set","block":{"attributes":{"key":{"type":"string","description_kind":"plain","optional":true,"sensitive":true},"note":{"type":"string","description_kind":"plain","optional":true},"port":{"type":"number","description_kind":"plain","optional":true}},"description_kind":"plain"}},"step":{"nesting_mode":"list","block":{"attributes":{"key":{"type":"string","description_kind":"plain","optional":true,"sensitive":true},"note":{"type":"string","description_kind":"plain","optional":true},"port":{"type":"number","description_kind":"plain","optional":true}},"description_kind":"plain"}}},"description_kind":"plain"}}},"data_source_schemas":{"shelf_item":{"version":0,"block":{"attributes":{"name":{"type":"string","description_kind":"plain","required":true},"revision":{"type":"number","description_kind":"plain","computed":true},"size":{"type":"number","description_kind":"plain","computed":true}},"description_kind":"plain"}}},"ephemeral_resource_schemas":{"shelf_token":{"version":0,"block":{"attributes":{"value":{"type":"string","description_kind":"plain","computed":true}},"description_kind":"plain"}}}},"terraform.io/builtin/terraform":{"provider":{"version":0},"resource_schemas":{"terraform_data":{"version":0,"block":{"attributes":{"id":{"type":"string","description_kind":"plain","computed":true},"input":{"type":"dynamic","description_kind":"plain","optional":true},"output":{"type":"dynamic","description_kind":"plain","computed":true},"triggers_replace":{"type":"dynamic","description_kind":"plain","optional":true}},"description_kind":"plain"}}},"data_source_schemas":{"terraform_remote_state":{"version":0,"block":{"attributes":{"backend":{"type":"string","description":"The remote backend to use, e.g. `remote` or `http`.","description_kind":"markdown","required":true},"config":{"type":"dynamic","description":"The configuration of the remote backend. Although this is optional, most backends require some configuration.\n\nThe object can use any arguments that would be valid in the equivalent `terraform { backend \"\u003cTYPE\u003e\" { ... } }` block.","description_kind":"markdown","optional":true},"defaults":{"type":"dynamic","description":"Default values for outputs, in case the state file is empty or lacks a required output.","description_kind":"markdown","optional":true},"outputs":{"type":"dynamic","description":"An object containing every root-level output in the remote state.","description_kind":"markdown","computed":true},"workspace":{"type":"string","description":"The OpenTofu workspace to use, if the backend supports workspaces.","description_kind":"markdown","optional":true}},"description_kind":"plain"}}},"functions":{"decode_tfvars":{"description":"provider::terraform::decode_tfvars decodes a TFVars file content into an object","summary":"Decode a TFVars file content into an object","return_type":"dynamic","parameters":[{"name":"content","description":"TFVars file content to decode","type":"string"}]},"encode_expr":{"description":"provider::terraform::encode_expr takes an arbitrary expression and converts it into a string with valid OpenTofu syntax","summary":"Takes an arbitrary expression and converts it into a string with valid OpenTofu syntax","return_type":"string","parameters":[{"name":"expr","description":"expression to encode","type":"dynamic"}]},"encode_tfvars":{"description":"provider::terraform::encode_tfvars encodes an object into a string with the same format as a TFVars file","summary":"Encode an object into a string with the same format as a TFVars file","return_type":"string","parameters":[{"name":"input","description":"Input to encode for TFVars file. Must be an object with key that are valid identifiers","type":"dynamic"}]}}}}}
- deploy: deploy
  files:
    shop/errors.tf: null
    shop/generated.tf.json: null
    shop/main.tf: |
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
    shop/override.tf: null
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: apply}
    stdout: |2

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
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: apply}
    stdout: &plan |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"ephemeral.shelf_token.session: Opening...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.session","module":"","resource":"ephemeral.shelf_token.session","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"session","resource_key":null},"Msg":"Opening..."},"type":"ephemeral_action_started"}
      {"@level":"info","@message":"ephemeral.shelf_token.session: Open complete","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.session","module":"","resource":"ephemeral.shelf_token.session","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"session","resource_key":null},"Msg":"Open complete"},"type":"ephemeral_action_complete"}
      {"@level":"info","@message":"ephemeral.shelf_token.session: Closing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.session","module":"","resource":"ephemeral.shelf_token.session","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"session","resource_key":null},"Msg":"Closing..."},"type":"ephemeral_action_started"}
      {"@level":"info","@message":"ephemeral.shelf_token.session: Close complete","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.session","module":"","resource":"ephemeral.shelf_token.session","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"session","resource_key":null},"Msg":"Close complete"},"type":"ephemeral_action_complete"}
      {"@level":"info","@message":"shelf_item.cut_applied_and_transformed: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cut_applied_and_transformed","module":"","resource":"shelf_item.cut_applied_and_transformed","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_applied_and_transformed","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.cut_ephemeral: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cut_ephemeral","module":"","resource":"shelf_item.cut_ephemeral","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_ephemeral","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.first: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.first","module":"","resource":"shelf_item.first","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"first","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.kept_applied: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.kept_applied","module":"","resource":"shelf_item.kept_applied","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_applied","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.kept_transformed: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.kept_transformed","module":"","resource":"shelf_item.kept_transformed","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_transformed","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.cut_provisioner: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.cut_provisioner","module":"","resource":"terraform_data.cut_provisioner","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"cut_provisioner","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 6 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":6,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: apply}
    stdout: *plan
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: apply}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","variables":{"secret":{"value":"CANARY-credentials-variable"}},"planned_values":{"root_module":{"resources":[{"address":"shelf_item.cut_applied_and_transformed","mode":"managed","type":"shelf_item","name":"cut_applied_and_transformed","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"labels":null,"name":"refused-3","region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}},{"address":"shelf_item.cut_ephemeral","mode":"managed","type":"shelf_item","name":"cut_ephemeral","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"labels":null,"name":"refused-4","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}},{"address":"shelf_item.first","mode":"managed","type":"shelf_item","name":"first","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"labels":null,"name":"first","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}},{"address":"shelf_item.kept_applied","mode":"managed","type":"shelf_item","name":"kept_applied","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"labels":null,"name":"refused-2","region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}},{"address":"shelf_item.kept_transformed","mode":"managed","type":"shelf_item","name":"kept_transformed","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"labels":null,"name":"refused-1","password":"CANARY-CREDENTIALS-VARIABLE","region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}},{"address":"terraform_data.cut_provisioner","mode":"managed","type":"terraform_data","name":"cut_provisioner","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"shelf_item.cut_applied_and_transformed","mode":"managed","type":"shelf_item","name":"cut_applied_and_transformed","provider_name":"example.test/acme/shelf","change":{"actions":["create"],"before":null,"after":{"any":null,"labels":null,"name":"refused-3","region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{"access":true,"id":true,"password":true,"revision":true,"rule":[],"step":[]},"before_sensitive":false,"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}},{"address":"shelf_item.cut_ephemeral","mode":"managed","type":"shelf_item","name":"cut_ephemeral","provider_name":"example.test/acme/shelf","change":{"actions":["create"],"before":null,"after":{"any":null,"labels":null,"name":"refused-4","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{"access":true,"id":true,"revision":true,"rule":[],"step":[]},"before_sensitive":false,"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}},{"address":"shelf_item.first","mode":"managed","type":"shelf_item","name":"first","provider_name":"example.test/acme/shelf","change":{"actions":["create"],"before":null,"after":{"any":null,"labels":null,"name":"first","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{"access":true,"id":true,"revision":true,"rule":[],"step":[]},"before_sensitive":false,"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}},{"address":"shelf_item.kept_applied","mode":"managed","type":"shelf_item","name":"kept_applied","provider_name":"example.test/acme/shelf","change":{"actions":["create"],"before":null,"after":{"any":null,"labels":null,"name":"refused-2","region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{"access":true,"id":true,"password":true,"revision":true,"rule":[],"step":[]},"before_sensitive":false,"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}},{"address":"shelf_item.kept_transformed","mode":"managed","type":"shelf_item","name":"kept_transformed","provider_name":"example.test/acme/shelf","change":{"actions":["create"],"before":null,"after":{"any":null,"labels":null,"name":"refused-1","password":"CANARY-CREDENTIALS-VARIABLE","region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{"access":true,"id":true,"revision":true,"rule":[],"step":[]},"before_sensitive":false,"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}},{"address":"terraform_data.cut_provisioner","mode":"managed","type":"terraform_data","name":"cut_provisioner","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}}],"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"},"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"shelf_item.cut_applied_and_transformed","mode":"managed","type":"shelf_item","name":"cut_applied_and_transformed","provider_config_key":"shelf","expressions":{"name":{"constant_value":"refused-3"},"password":{"references":["shelf_item.first.access.token","shelf_item.first.access","shelf_item.first"]}},"schema_version":0},{"address":"shelf_item.cut_ephemeral","mode":"managed","type":"shelf_item","name":"cut_ephemeral","provider_config_key":"shelf","expressions":{"name":{"constant_value":"refused-4"},"secret_wo":{"references":["ephemeral.shelf_token.session.value","ephemeral.shelf_token.session"]}},"schema_version":0},{"address":"shelf_item.first","mode":"managed","type":"shelf_item","name":"first","provider_config_key":"shelf","expressions":{"name":{"constant_value":"first"}},"schema_version":0},{"address":"shelf_item.kept_applied","mode":"managed","type":"shelf_item","name":"kept_applied","provider_config_key":"shelf","expressions":{"name":{"constant_value":"refused-2"},"password":{"references":["shelf_item.first.access.token","shelf_item.first.access","shelf_item.first"]}},"schema_version":0},{"address":"shelf_item.kept_transformed","mode":"managed","type":"shelf_item","name":"kept_transformed","provider_config_key":"shelf","expressions":{"name":{"constant_value":"refused-1"},"password":{"references":["var.secret"]}},"schema_version":0},{"address":"terraform_data.cut_provisioner","mode":"managed","type":"terraform_data","name":"cut_provisioner","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"constant_value":"echo CANARY-credentials-printed; exit 3"}}}],"schema_version":0},{"address":"ephemeral.shelf_token.session","mode":"ephemeral","type":"shelf_token","name":"session","provider_config_key":"shelf","schema_version":0}],"variables":{"secret":{"default":"CANARY-credentials-variable","sensitive":true}}}},"relevant_attributes":[{"resource":"ephemeral.shelf_token.session","attribute":["value"]},{"resource":"shelf_item.first","attribute":["access","token"]}],"timestamp":"<time>","errored":false}
  - run: tofu apply -input=false -no-color -json -lock-timeout=5m <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: apply}
    exit: 1
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.cut_applied_and_transformed: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cut_applied_and_transformed","module":"","resource":"shelf_item.cut_applied_and_transformed","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_applied_and_transformed","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.cut_ephemeral: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cut_ephemeral","module":"","resource":"shelf_item.cut_ephemeral","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_ephemeral","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.first: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.first","module":"","resource":"shelf_item.first","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"first","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.kept_applied: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.kept_applied","module":"","resource":"shelf_item.kept_applied","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_applied","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.kept_transformed: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.kept_transformed","module":"","resource":"shelf_item.kept_transformed","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_transformed","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.cut_provisioner: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.cut_provisioner","module":"","resource":"terraform_data.cut_provisioner","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"cut_provisioner","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"ephemeral.shelf_token.session: Opening...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.session","module":"","resource":"ephemeral.shelf_token.session","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"session","resource_key":null},"Msg":"Opening..."},"type":"ephemeral_action_started"}
      {"@level":"info","@message":"ephemeral.shelf_token.session: Open complete","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.session","module":"","resource":"ephemeral.shelf_token.session","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"session","resource_key":null},"Msg":"Open complete"},"type":"ephemeral_action_complete"}
      {"@level":"info","@message":"shelf_item.cut_applied_and_transformed: Creating...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.cut_applied_and_transformed","module":"","resource":"shelf_item.cut_applied_and_transformed","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_applied_and_transformed","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"shelf_item.cut_applied_and_transformed: Creation errored after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.cut_applied_and_transformed","module":"","resource":"shelf_item.cut_applied_and_transformed","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_applied_and_transformed","resource_key":null},"action":"create","elapsed_seconds":0},"type":"apply_errored"}
      {"@level":"info","@message":"shelf_item.cut_ephemeral: Creating...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.cut_ephemeral","module":"","resource":"shelf_item.cut_ephemeral","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_ephemeral","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"shelf_item.cut_ephemeral: Creation errored after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.cut_ephemeral","module":"","resource":"shelf_item.cut_ephemeral","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_ephemeral","resource_key":null},"action":"create","elapsed_seconds":0},"type":"apply_errored"}
      {"@level":"info","@message":"shelf_item.first: Creating...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.first","module":"","resource":"shelf_item.first","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"first","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"shelf_item.first: Creation complete after <took> [id=item-first]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.first","module":"","resource":"shelf_item.first","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"first","resource_key":null},"action":"create","id_key":"id","id_value":"item-first","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"shelf_item.kept_applied: Creating...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.kept_applied","module":"","resource":"shelf_item.kept_applied","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_applied","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"shelf_item.kept_applied: Creation errored after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.kept_applied","module":"","resource":"shelf_item.kept_applied","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_applied","resource_key":null},"action":"create","elapsed_seconds":0},"type":"apply_errored"}
      {"@level":"info","@message":"shelf_item.kept_transformed: Creating...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.kept_transformed","module":"","resource":"shelf_item.kept_transformed","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_transformed","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"shelf_item.kept_transformed: Creation errored after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.kept_transformed","module":"","resource":"shelf_item.kept_transformed","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_transformed","resource_key":null},"action":"create","elapsed_seconds":0},"type":"apply_errored"}
      {"@level":"info","@message":"terraform_data.cut_provisioner: Creating...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.cut_provisioner","module":"","resource":"terraform_data.cut_provisioner","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"cut_provisioner","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"terraform_data.cut_provisioner: Provisioning with 'local-exec'...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.cut_provisioner","module":"","resource":"terraform_data.cut_provisioner","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"cut_provisioner","resource_key":null},"provisioner":"local-exec"},"type":"provision_start"}
      {"@level":"info","@message":"terraform_data.cut_provisioner: (local-exec): Executing: [\"/bin/sh\" \"-c\" \"echo CANARY-credentials-printed; exit 3\"]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.cut_provisioner","module":"","resource":"terraform_data.cut_provisioner","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"cut_provisioner","resource_key":null},"provisioner":"local-exec","output":"Executing: [\"/bin/sh\" \"-c\" \"echo CANARY-credentials-printed; exit 3\"]"},"type":"provision_progress"}
      {"@level":"info","@message":"terraform_data.cut_provisioner: (local-exec): CANARY-credentials-printed","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.cut_provisioner","module":"","resource":"terraform_data.cut_provisioner","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"cut_provisioner","resource_key":null},"provisioner":"local-exec","output":"CANARY-credentials-printed"},"type":"provision_progress"}
      {"@level":"info","@message":"terraform_data.cut_provisioner: (local-exec) Provisioning errored","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.cut_provisioner","module":"","resource":"terraform_data.cut_provisioner","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"cut_provisioner","resource_key":null},"provisioner":"local-exec"},"type":"provision_errored"}
      {"@level":"info","@message":"terraform_data.cut_provisioner: Creation errored after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.cut_provisioner","module":"","resource":"terraform_data.cut_provisioner","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"cut_provisioner","resource_key":null},"action":"create","elapsed_seconds":0},"type":"apply_errored"}
      {"@level":"error","@message":"Error: Can't put the item on the shelf","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Can't put the item on the shelf","detail":"the shelf refuses \"refused-1\" with password \"CANARY-CREDENTIALS-VARIABLE\"","address":"shelf_item.kept_transformed","range":{"filename":"main.tf","start":{"line":11,"column":42,"byte":267},"end":{"line":11,"column":43,"byte":268}},"snippet":{"context":"resource \"shelf_item\" \"kept_transformed\"","code":"resource \"shelf_item\" \"kept_transformed\" {","start_line":11,"highlight_start_offset":41,"highlight_end_offset":42,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Can't put the item on the shelf","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Can't put the item on the shelf","detail":"the shelf refuses \"refused-2\" with password \"CANARY-TOKEN-1\"","address":"shelf_item.kept_applied","range":{"filename":"main.tf","start":{"line":15,"column":38,"byte":364},"end":{"line":15,"column":39,"byte":365}},"snippet":{"context":"resource \"shelf_item\" \"kept_applied\"","code":"resource \"shelf_item\" \"kept_applied\" {","start_line":15,"highlight_start_offset":37,"highlight_end_offset":38,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Can't put the item on the shelf","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Can't put the item on the shelf","detail":"the shelf refuses \"refused-3\" with password \"canary-token-1\"","address":"shelf_item.cut_applied_and_transformed","range":{"filename":"main.tf","start":{"line":19,"column":53,"byte":488},"end":{"line":19,"column":54,"byte":489}},"snippet":{"context":"resource \"shelf_item\" \"cut_applied_and_transformed\"","code":"resource \"shelf_item\" \"cut_applied_and_transformed\" {","start_line":19,"highlight_start_offset":52,"highlight_end_offset":53,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Can't put the item on the shelf","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Can't put the item on the shelf","detail":"the shelf refuses \"refused-4\" with password \"\"","address":"shelf_item.cut_ephemeral","range":{"filename":"main.tf","start":{"line":24,"column":39,"byte":642},"end":{"line":24,"column":40,"byte":643}},"snippet":{"context":"resource \"shelf_item\" \"cut_ephemeral\"","code":"resource \"shelf_item\" \"cut_ephemeral\" {","start_line":24,"highlight_start_offset":38,"highlight_end_offset":39,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: local-exec provisioner error","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"local-exec provisioner error","detail":"Error running command 'echo CANARY-credentials-printed; exit 3': exit status 3. Output: CANARY-credentials-printed\n","address":"terraform_data.cut_provisioner","range":{"filename":"main.tf","start":{"line":29,"column":30,"byte":797},"end":{"line":29,"column":31,"byte":798}},"snippet":{"context":"resource \"terraform_data\" \"cut_provisioner\"","code":"  provisioner \"local-exec\" { command = \"echo CANARY-credentials-printed; exit 3\" }","start_line":29,"highlight_start_offset":29,"highlight_end_offset":30,"values":[]}},"type":"diagnostic"}
  - run: tofu state pull
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: apply}
    stdout: |+
      {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-4>","outputs":{},"resources":[{"mode":"managed","type":"shelf_item","name":"first","provider":"provider[\"example.test/acme/shelf\"]","instances":[{"schema_version":0,"attributes":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://first"},"any":null,"id":"item-first","labels":null,"name":"first","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_attributes":[[{"type":"get_attr","value":"access"},{"type":"get_attr","value":"token"}],[{"type":"get_attr","value":"password"}]]}]},{"mode":"managed","type":"terraform_data","name":"cut_provisioner","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"status":"tainted","schema_version":0,"attributes":{"id":"<id-5>","input":null,"output":null,"triggers_replace":null},"sensitive_attributes":[]}]}],"check_results":null}

  - run: tofu providers schema -json
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: apply}
    stdout: *providers

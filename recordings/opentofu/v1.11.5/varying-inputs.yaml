format: 2
scenario: varying-inputs
description: A deploy with another hash names the covered inputs that may differ between jobs, and a note names those that no approval covers. Nothing that is called "unnamed" is in either list.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.11.5}
digest: sha256:602ddd0365b8779c70d25eb9790b9ba62fbf0e820d67d9c2cc63e56100f0617a
scenario_digest: sha256:e0f936a454928704a5abc1a96c747a8f
steps:
- deploy: stated
  files:
    names/main.tf: |-
      output "zone" { value = "north" }
    shop/main.tf: |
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
    sluiceway.yaml: |
      stacks:
      - path: names
        tool: opentofu
        options:
          localState: true
      - path: stated
        tool: opentofu
        options:
          localState: true
        set:
          literal: unnamed
          tag:
            env: IMAGE_TAG
          zone:
            stack: names
            output: zone
      - path: shop
        tool: opentofu
        options:
          localState: true
        set:
          set_for_provider:
            env: IMAGE_TAG
            secret: true
    stated/main.tf: |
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
    in: <root>/names
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...

      Initializing provider plugins...

      OpenTofu has been successfully initialized!
  - run: tofu state pull
    in: <root>/names
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |+
      {"version":4,"terraform_version":"1.11.5","serial":1,"lineage":"<id-1>","outputs":{"zone":{"value":"north","type":"string"}},"resources":[],"check_results":null}

  - run: tofu init -input=false -no-color -var-file=<set>
    in: <root>/stated
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed> -var-file=<set>
    in: <root>/stated
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.db: Refreshing state... [id=<id-2>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"id_key":"id","id_value":"<id-2>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.db: Refresh complete [id=<id-2>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"id_key":"id","id_value":"<id-2>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.deleted[0]: Refreshing state... [id=<id-3>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.deleted[0]","module":"","resource":"terraform_data.deleted[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"deleted","resource_key":0},"id_key":"id","id_value":"<id-3>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.deleted[0]: Refresh complete [id=<id-3>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.deleted[0]","module":"","resource":"terraform_data.deleted[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"deleted","resource_key":0},"id_key":"id","id_value":"<id-3>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.db: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.deleted[0]: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.deleted[0]","module":"","resource":"terraform_data.deleted[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"deleted","resource_key":0},"action":"delete","reason":"delete_because_count_index"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 1 to change, 1 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":1,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"listed":{"sensitive":false,"action":"update"}},"type":"outputs"}
  - run: tofu show -json -var-file=<set> <plan-refreshed>
    in: <root>/stated
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &show |
      {"format_version":"1.2","terraform_version":"1.11.5","variables":{"a":{"value":"a"},"b":{"value":"b"},"in_output":{"value":"e"},"literal":{"value":"unnamed"},"tag":{"value":"second"},"unnamed_in_delete":{"value":"f"},"zone":{"value":"north"}},"planned_values":{"outputs":{"listed":{"sensitive":false,"type":"string","value":"e"}},"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-2>","input":["b","a",true],"triggers_replace":null},"sensitive_values":{"input":[false,false,false],"output":[]}}]}},"resource_changes":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","change":{"actions":["update"],"before":{"id":"<id-2>","input":["","",true],"output":["","",true],"triggers_replace":null},"after":{"id":"<id-2>","input":["b","a",true],"triggers_replace":null},"after_unknown":{"input":[false,false,false],"output":true},"before_sensitive":{"input":[false,false,false],"output":[false,false,false]},"after_sensitive":{"input":[false,false,false],"output":[]}}},{"address":"terraform_data.deleted[0]","mode":"managed","type":"terraform_data","name":"deleted","index":0,"provider_name":"terraform.io/builtin/terraform","change":{"actions":["delete"],"before":{"id":"<id-3>","input":null,"output":null,"triggers_replace":null},"after":null,"after_unknown":{},"before_sensitive":{},"after_sensitive":false},"action_reason":"delete_because_count_index"}],"output_changes":{"listed":{"actions":["update"],"before":"","after":"e","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.11.5","values":{"outputs":{"listed":{"sensitive":false,"value":"e","type":"string"}},"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-2>","input":["","",true],"output":["","",true],"triggers_replace":null},"sensitive_values":{"input":[false,false,false],"output":[false,false,false]}},{"address":"terraform_data.deleted[0]","mode":"managed","type":"terraform_data","name":"deleted","index":0,"provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-3>","input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}]}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"listed":{"expression":{"references":["var.in_output"]}}},"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_config_key":"terraform","expressions":{"input":{"references":["var.b","var.a","path.cwd"]}},"schema_version":0},{"address":"terraform_data.deleted","mode":"managed","type":"terraform_data","name":"deleted","provider_config_key":"terraform","schema_version":0,"count_expression":{"references":["var.unnamed_in_delete"]}}],"variables":{"a":{"default":""},"b":{"default":""},"in_output":{"default":""},"literal":{"required":true},"tag":{"required":true},"unnamed_in_delete":{"default":""},"zone":{"required":true}}}},"timestamp":"<time>","errored":false}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-again> -var-file=<set>
    in: <root>/stated
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: tofu show -json -var-file=<set> <plan-again>
    in: <root>/stated
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *show
- deploy: providers
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color -var-file=<set>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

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
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed> -var-file=<set>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan-2 |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"ephemeral.shelf_token.a: Opening...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.a","module":"","resource":"ephemeral.shelf_token.a","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"a","resource_key":null},"Msg":"Opening..."},"type":"ephemeral_action_started"}
      {"@level":"info","@message":"ephemeral.shelf_token.a: Open complete","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.a","module":"","resource":"ephemeral.shelf_token.a","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"a","resource_key":null},"Msg":"Open complete"},"type":"ephemeral_action_complete"}
      {"@level":"info","@message":"ephemeral.shelf_token.a: Closing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.a","module":"","resource":"ephemeral.shelf_token.a","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"a","resource_key":null},"Msg":"Closing..."},"type":"ephemeral_action_started"}
      {"@level":"info","@message":"ephemeral.shelf_token.a: Close complete","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.a","module":"","resource":"ephemeral.shelf_token.a","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"a","resource_key":null},"Msg":"Close complete"},"type":"ephemeral_action_complete"}
      {"@level":"info","@message":"ephemeral.shelf_token.b: Opening...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.b","module":"","resource":"ephemeral.shelf_token.b","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"b","resource_key":null},"Msg":"Opening..."},"type":"ephemeral_action_started"}
      {"@level":"info","@message":"ephemeral.shelf_token.b: Open complete","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.b","module":"","resource":"ephemeral.shelf_token.b","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"b","resource_key":null},"Msg":"Open complete"},"type":"ephemeral_action_complete"}
      {"@level":"info","@message":"ephemeral.shelf_token.b: Closing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.b","module":"","resource":"ephemeral.shelf_token.b","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"b","resource_key":null},"Msg":"Closing..."},"type":"ephemeral_action_started"}
      {"@level":"info","@message":"ephemeral.shelf_token.b: Close complete","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.b","module":"","resource":"ephemeral.shelf_token.b","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"b","resource_key":null},"Msg":"Close complete"},"type":"ephemeral_action_complete"}
      {"@level":"info","@message":"ephemeral.shelf_token.c: Opening...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.c","module":"","resource":"ephemeral.shelf_token.c","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"c","resource_key":null},"Msg":"Opening..."},"type":"ephemeral_action_started"}
      {"@level":"info","@message":"ephemeral.shelf_token.c: Open complete","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.c","module":"","resource":"ephemeral.shelf_token.c","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"c","resource_key":null},"Msg":"Open complete"},"type":"ephemeral_action_complete"}
      {"@level":"info","@message":"ephemeral.shelf_token.c: Closing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.c","module":"","resource":"ephemeral.shelf_token.c","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"c","resource_key":null},"Msg":"Closing..."},"type":"ephemeral_action_started"}
      {"@level":"info","@message":"ephemeral.shelf_token.c: Close complete","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.c","module":"","resource":"ephemeral.shelf_token.c","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"c","resource_key":null},"Msg":"Close complete"},"type":"ephemeral_action_complete"}
      {"@level":"info","@message":"data.shelf_item.a: Plan to read","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"data.shelf_item.a","module":"","resource":"data.shelf_item.a","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"a","resource_key":null},"action":"read","reason":"read_because_config_unknown"},"type":"planned_change"}
      {"@level":"info","@message":"data.shelf_item.b: Plan to read","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"data.shelf_item.b","module":"","resource":"data.shelf_item.b","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"b","resource_key":null},"action":"read","reason":"read_because_config_unknown"},"type":"planned_change"}
      {"@level":"info","@message":"data.shelf_item.c: Plan to read","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"data.shelf_item.c","module":"","resource":"data.shelf_item.c","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"c","resource_key":null},"action":"read","reason":"read_because_config_unknown"},"type":"planned_change"}
      {"@level":"info","@message":"data.shelf_item.d: Plan to read","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"data.shelf_item.d","module":"","resource":"data.shelf_item.d","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"d","resource_key":null},"action":"read","reason":"read_because_config_unknown"},"type":"planned_change"}
      {"@level":"info","@message":"data.shelf_item.e_policy_document: Plan to read","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"data.shelf_item.e_policy_document","module":"","resource":"data.shelf_item.e_policy_document","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"e_policy_document","resource_key":null},"action":"read","reason":"read_because_config_unknown"},"type":"planned_change"}
      {"@level":"info","@message":"data.shelf_item.f: Plan to read","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"data.shelf_item.f","module":"","resource":"data.shelf_item.f","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"f","resource_key":null},"action":"read","reason":"read_because_config_unknown"},"type":"planned_change"}
      {"@level":"info","@message":"ephemeral.shelf_token.a: Plan to open","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"ephemeral.shelf_token.a","module":"","resource":"ephemeral.shelf_token.a","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"a","resource_key":null},"action":"open"},"type":"planned_change"}
      {"@level":"info","@message":"ephemeral.shelf_token.b: Plan to open","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"ephemeral.shelf_token.b","module":"","resource":"ephemeral.shelf_token.b","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"b","resource_key":null},"action":"open"},"type":"planned_change"}
      {"@level":"info","@message":"ephemeral.shelf_token.c: Plan to open","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"ephemeral.shelf_token.c","module":"","resource":"ephemeral.shelf_token.c","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"c","resource_key":null},"action":"open"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.db: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu show -json -var-file=<set> <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &show-2 |
      {"format_version":"1.2","terraform_version":"1.11.5","variables":{"only_for_provider":{"value":"b"},"secret_a":{"value":""},"secret_b":{"value":""},"secret_c":{"value":""},"set_for_provider":{"value":"CANARY-secret-for-provider"},"shared":{"value":"a"},"unnamed_shared_secret":{"value":""},"unnamed_without_file":{"value":"CANARY-secret-without-file"}},"planned_values":{"root_module":{"resources":[{"address":"data.shelf_item.a","mode":"data","type":"shelf_item","name":"a","provider_name":"example.test/acme/shelf","schema_version":0,"sensitive_values":{}},{"address":"data.shelf_item.b","mode":"data","type":"shelf_item","name":"b","provider_name":"example.test/acme/shelf","schema_version":0,"sensitive_values":{}},{"address":"data.shelf_item.c","mode":"data","type":"shelf_item","name":"c","provider_name":"example.test/acme/shelf","schema_version":0,"sensitive_values":{}},{"address":"data.shelf_item.d","mode":"data","type":"shelf_item","name":"d","provider_name":"example.test/acme/shelf","schema_version":0,"sensitive_values":{}},{"address":"data.shelf_item.e_policy_document","mode":"data","type":"shelf_item","name":"e_policy_document","provider_name":"example.test/acme/shelf","schema_version":0,"sensitive_values":{}},{"address":"data.shelf_item.f","mode":"data","type":"shelf_item","name":"f","provider_name":"example.test/acme/shelf","schema_version":0,"sensitive_values":{}},{"address":"ephemeral.shelf_token.a","mode":"ephemeral","type":"shelf_token","name":"a","provider_name":"example.test/acme/shelf","schema_version":0,"sensitive_values":false},{"address":"ephemeral.shelf_token.b","mode":"ephemeral","type":"shelf_token","name":"b","provider_name":"example.test/acme/shelf","schema_version":0,"sensitive_values":false},{"address":"ephemeral.shelf_token.c","mode":"ephemeral","type":"shelf_token","name":"c","provider_name":"example.test/acme/shelf","schema_version":0,"sensitive_values":false},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"labels":null,"name":"dba","password":"","region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}}]}},"resource_changes":[{"address":"ephemeral.shelf_token.a","mode":"ephemeral","type":"shelf_token","name":"a","provider_name":"example.test/acme/shelf","change":{"actions":["open"],"before":null,"after":null,"after_unknown":{},"before_sensitive":false,"after_sensitive":false}},{"address":"ephemeral.shelf_token.b","mode":"ephemeral","type":"shelf_token","name":"b","provider_name":"example.test/acme/shelf","change":{"actions":["open"],"before":null,"after":null,"after_unknown":{},"before_sensitive":false,"after_sensitive":false}},{"address":"ephemeral.shelf_token.c","mode":"ephemeral","type":"shelf_token","name":"c","provider_name":"example.test/acme/shelf","change":{"actions":["open"],"before":null,"after":null,"after_unknown":{},"before_sensitive":false,"after_sensitive":false}},{"address":"data.shelf_item.a","mode":"data","type":"shelf_item","name":"a","provider_name":"example.test/acme/shelf","change":{"actions":["read"],"before":null,"after":{},"after_unknown":{"name":true,"revision":true,"size":true},"before_sensitive":false,"after_sensitive":{}},"action_reason":"read_because_config_unknown"},{"address":"data.shelf_item.b","mode":"data","type":"shelf_item","name":"b","provider_name":"example.test/acme/shelf","change":{"actions":["read"],"before":null,"after":{},"after_unknown":{"name":true,"revision":true,"size":true},"before_sensitive":false,"after_sensitive":{}},"action_reason":"read_because_config_unknown"},{"address":"data.shelf_item.c","mode":"data","type":"shelf_item","name":"c","provider_name":"example.test/acme/shelf","change":{"actions":["read"],"before":null,"after":{},"after_unknown":{"name":true,"revision":true,"size":true},"before_sensitive":false,"after_sensitive":{}},"action_reason":"read_because_config_unknown"},{"address":"data.shelf_item.d","mode":"data","type":"shelf_item","name":"d","provider_name":"example.test/acme/shelf","change":{"actions":["read"],"before":null,"after":{},"after_unknown":{"name":true,"revision":true,"size":true},"before_sensitive":false,"after_sensitive":{}},"action_reason":"read_because_config_unknown"},{"address":"data.shelf_item.e_policy_document","mode":"data","type":"shelf_item","name":"e_policy_document","provider_name":"example.test/acme/shelf","change":{"actions":["read"],"before":null,"after":{},"after_unknown":{"name":true,"revision":true,"size":true},"before_sensitive":false,"after_sensitive":{}},"action_reason":"read_because_config_unknown"},{"address":"data.shelf_item.f","mode":"data","type":"shelf_item","name":"f","provider_name":"example.test/acme/shelf","change":{"actions":["read"],"before":null,"after":{},"after_unknown":{"name":true,"revision":true,"size":true},"before_sensitive":false,"after_sensitive":{}},"action_reason":"read_because_config_unknown"},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["create"],"before":null,"after":{"any":null,"labels":null,"name":"dba","password":"","region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{"access":true,"id":true,"revision":true,"rule":[],"step":[]},"before_sensitive":false,"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}}],"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf","expressions":{"dir":{"references":["var.shared","var.only_for_provider","var.set_for_provider","var.unnamed_without_file","var.unnamed_shared_secret","var.secret_c","var.secret_b","var.secret_a"]}}}},"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_config_key":"shelf","expressions":{"name":{"references":["var.shared"]},"password":{"references":["var.unnamed_shared_secret"]},"secret_wo":{"references":["ephemeral.shelf_token.c.value","ephemeral.shelf_token.c","ephemeral.shelf_token.b.value","ephemeral.shelf_token.b","ephemeral.shelf_token.a.value","ephemeral.shelf_token.a"]}},"schema_version":0},{"address":"data.shelf_item.a","mode":"data","type":"shelf_item","name":"a","provider_config_key":"shelf","expressions":{"name":{"references":["shelf_item.db.id","shelf_item.db"]}},"schema_version":0},{"address":"data.shelf_item.b","mode":"data","type":"shelf_item","name":"b","provider_config_key":"shelf","expressions":{"name":{"references":["shelf_item.db.id","shelf_item.db"]}},"schema_version":0},{"address":"data.shelf_item.c","mode":"data","type":"shelf_item","name":"c","provider_config_key":"shelf","expressions":{"name":{"references":["shelf_item.db.id","shelf_item.db"]}},"schema_version":0},{"address":"data.shelf_item.d","mode":"data","type":"shelf_item","name":"d","provider_config_key":"shelf","expressions":{"name":{"references":["shelf_item.db.id","shelf_item.db"]}},"schema_version":0},{"address":"data.shelf_item.e_policy_document","mode":"data","type":"shelf_item","name":"e_policy_document","provider_config_key":"shelf","expressions":{"name":{"references":["shelf_item.db.id","shelf_item.db"]}},"schema_version":0},{"address":"data.shelf_item.f","mode":"data","type":"shelf_item","name":"f","provider_config_key":"shelf","expressions":{"name":{"references":["shelf_item.db.id","shelf_item.db"]}},"schema_version":0},{"address":"ephemeral.shelf_token.a","mode":"ephemeral","type":"shelf_token","name":"a","provider_config_key":"shelf","schema_version":0},{"address":"ephemeral.shelf_token.b","mode":"ephemeral","type":"shelf_token","name":"b","provider_config_key":"shelf","schema_version":0},{"address":"ephemeral.shelf_token.c","mode":"ephemeral","type":"shelf_token","name":"c","provider_config_key":"shelf","schema_version":0}],"variables":{"only_for_provider":{"required":true},"secret_a":{"default":"","sensitive":true},"secret_b":{"default":"","sensitive":true},"secret_c":{"default":"","sensitive":true},"set_for_provider":{"required":true,"sensitive":true},"shared":{"default":""},"unnamed_shared_secret":{"default":"","sensitive":true},"unnamed_without_file":{"required":true,"sensitive":true}}}},"relevant_attributes":[{"resource":"ephemeral.shelf_token.a","attribute":["value"]},{"resource":"ephemeral.shelf_token.b","attribute":["value"]},{"resource":"ephemeral.shelf_token.c","attribute":["value"]},{"resource":"shelf_item.db","attribute":["id"]}],"timestamp":"<time>","errored":false}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-again> -var-file=<set>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan-2
  - run: tofu show -json -var-file=<set> <plan-again>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *show-2

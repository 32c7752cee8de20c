format: 2
scenario: rule-facts
description: What rules need to know about moves, imports, outputs and provisioners, and the values and seals of rare plans. Each stack is a case, and a glob finds them.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:140e278c2bd220d65dc6876ff305a6f468e12622642d22a7ee1a43d13f8954d3
scenario_digest: sha256:eec16a232415dc76eafa9c4fd2bb26d3
steps:
- preview: preview
  files:
    cases/encrypted/main.tf: |
      terraform {
        encryption {
          key_provider "pbkdf2" "key" {
            passphrase = "CANARY-credentials-passphrase"
            iterations = 200000
          }
          method "aes_gcm" "aes" { keys = key_provider.pbkdf2.key }
          state { method = method.aes_gcm.aes }
          plan { method = method.aes_gcm.aes }
        }
      }
      resource "terraform_data" "db" { input = "new" }
    cases/had-an-output/main.tf: |-
      output "zone" { value = "south" }
    cases/imports/main.tf: |
      import {
        to = shelf_item.db
        id = "imported"
      }
      resource "shelf_item" "db" { name = "imported" }
      data "shelf_item" "db" { name = "imported" }
    cases/imports/providers.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
    cases/in-sync/main.tf: |-
      # Nothing.
    cases/no-module/README.md: |-
      Not a stack.
    cases/values/main.tf: |
      variable "next" { default = true }
      variable "key" {
        default   = "CANARY-secret-key"
        sensitive = true
      }
      resource "terraform_data" "old" {
        count = var.next ? 0 : 1
        input = "deleted"
      }
      moved {
        from = terraform_data.moves
        to   = terraform_data.moved
      }
      resource "terraform_data" "moved" { input = "same" }
      resource "terraform_data" "replaced-by-a-list" {
        triggers_replace = [{ a = var.next }]
      }
      resource "terraform_data" "variables" {
        input = {
          named   = { name = "DB_PASSWORD", value = var.next ? "CANARY-unmarked-new" : "CANARY-unmarked-old" }
          keyed   = { key = "API_TOKEN", value = var.next ? "CANARY-unmarked-second" : "CANARY-unmarked-first" }
          unnamed = { value = var.next }
        }
      }
      resource "terraform_data" "secret-key" {
        input = { (nonsensitive(var.key)) = null, size = var.next ? 2 : 1 }
      }
      resource "shelf_item" "blocks" {
        name = "blocks"
        any  = var.next ? [{ ports = [1, 2] }, { ports = [3] }, { ports = [4] }] : [{ ports = [1, 2] }, { ports = [4] }, { ports = [5] }]
        dynamic "step" {
          for_each = var.next ? [1, 2] : [2]
          content {
            port = step.value
            note = step.value == 1 ? var.key : null
          }
        }
      }
      resource "shelf_item" "new" {
        count = var.next ? 1 : 0
        name  = "new"
        zone  = terraform_data.replaced-by-a-list.id
        step { port = 1 }
        dynamic "rule" {
          for_each = []
          content { port = rule.value }
        }
      }
    cases/values/providers.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
    sluiceway.yaml: |
      stacks:
      - path: cases/*
        tool: opentofu
        options:
          localState: true
        autoDeploy:
        - op: update
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: |
      {
        "terraform_version": "1.12.6",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color
    in: <root>/cases/encrypted
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/encrypted
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.db: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 1 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/cases/encrypted
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.db: Refreshing state... [id=<id-1>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"id_key":"id","id_value":"<id-1>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.db: Refresh complete [id=<id-1>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"id_key":"id","id_value":"<id-1>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.db: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 1 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/cases/encrypted
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-1>","input":"new","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","change":{"actions":["update"],"before":{"id":"<id-1>","input":"old","output":"old","triggers_replace":null},"after":{"id":"<id-1>","input":"new","triggers_replace":null},"after_unknown":{"output":true},"before_sensitive":{},"after_sensitive":{}}}],"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-1>","input":"old","output":"old","triggers_replace":null},"sensitive_values":{}}]}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_config_key":"terraform","expressions":{"input":{"constant_value":"new"}},"schema_version":0}]}},"timestamp":"<time>","errored":false}
  - run: tofu state pull
    in: <root>/cases/encrypted
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |+
      {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-2>","outputs":{},"resources":[{"mode":"managed","type":"terraform_data","name":"db","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-1>","input":{"value":"old","type":"string"},"output":{"value":"old","type":"string"},"triggers_replace":null},"sensitive_attributes":[]}]}],"check_results":null}

  - run: tofu init -input=false -no-color
    in: <root>/cases/had-an-output
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |2

      Initializing the backend...

      Initializing provider plugins...

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/had-an-output
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"zone":{"sensitive":false,"action":"update"}},"type":"outputs"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/cases/had-an-output
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: tofu show -json <plan-refreshed>
    in: <root>/cases/had-an-output
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"outputs":{"zone":{"sensitive":false,"type":"string","value":"south"}},"root_module":{}},"output_changes":{"zone":{"actions":["update"],"before":"north","after":"south","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"outputs":{"zone":{"sensitive":false,"value":"south","type":"string"}},"root_module":{}}},"configuration":{"root_module":{"outputs":{"zone":{"expression":{"constant_value":"south"}}}}},"timestamp":"<time>","errored":false}
  - run: tofu init -input=false -no-color
    in: <root>/cases/imports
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
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/imports
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan-2 |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"data.shelf_item.db: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.db","module":"","resource":"data.shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.db: Refresh complete after <took> [name=imported]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.db","module":"","resource":"data.shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"read","id_key":"name","id_value":"imported","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"shelf_item.db: Refreshing state... [id=imported]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"imported"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.db: Refresh complete [id=imported]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"imported"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.db: Plan to import","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"import","importing":{"id":"imported"}},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to import, 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":1,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/cases/imports
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan-2
  - run: tofu show -json <plan-refreshed>
    in: <root>/cases/imports
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://imported"},"any":null,"id":"imported","labels":null,"name":"imported","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}}]}},"resource_changes":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["no-op"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://imported"},"any":null,"id":"imported","labels":null,"name":"imported","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://imported"},"any":null,"id":"imported","labels":null,"name":"imported","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"importing":{"id":"imported"}}}],"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"root_module":{"resources":[{"address":"data.shelf_item.db","mode":"data","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"name":"imported","revision":1,"size":null},"sensitive_values":{}},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://imported"},"any":null,"id":"imported","labels":null,"name":"imported","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}}]}}},"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"}},"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_config_key":"shelf","expressions":{"name":{"constant_value":"imported"}},"schema_version":0},{"address":"data.shelf_item.db","mode":"data","type":"shelf_item","name":"db","provider_config_key":"shelf","expressions":{"name":{"constant_value":"imported"}},"schema_version":0}]}},"timestamp":"<time>","errored":false}
  - run: tofu init -input=false -no-color
    in: <root>/cases/in-sync
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/in-sync
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu init -input=false -no-color
    in: <root>/cases/values
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu
      - Finding latest version of example.test/acme/shelf...
      - Installing example.test/acme/shelf v1.0.0 to the shared cache directory...
      - Installed example.test/acme/shelf v1.0.0 (unauthenticated)
      - Using example.test/acme/shelf v1.0.0 from the shared cache directory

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
    in: <root>/cases/values
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.blocks: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.blocks","module":"","resource":"shelf_item.blocks","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"blocks","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.new[0]: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.new[0]","module":"","resource":"shelf_item.new[0]","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"new","resource_key":0},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.moved: Plan to move","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.moved","module":"","resource":"terraform_data.moved","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"moved","resource_key":null},"previous_resource":{"addr":"terraform_data.moves","module":"","resource":"terraform_data.moves","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"moves","resource_key":null},"action":"move"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.old[0]: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.old[0]","module":"","resource":"terraform_data.old[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"old","resource_key":0},"action":"delete","reason":"delete_because_count_index"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.replaced-by-a-list: Plan to replace","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.replaced-by-a-list","module":"","resource":"terraform_data.replaced-by-a-list","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"replaced-by-a-list","resource_key":null},"action":"replace","reason":"cannot_update"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.secret-key: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.secret-key","module":"","resource":"terraform_data.secret-key","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"secret-key","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.variables: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.variables","module":"","resource":"terraform_data.variables","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"variables","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 2 to add, 3 to change, 2 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":2,"change":3,"import":0,"remove":2,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/cases/values
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.blocks: Refreshing state... [id=item-blocks]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.blocks","module":"","resource":"shelf_item.blocks","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"blocks","resource_key":null},"id_key":"id","id_value":"item-blocks"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.blocks: Refresh complete [id=item-blocks]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.blocks","module":"","resource":"shelf_item.blocks","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"blocks","resource_key":null},"id_key":"id","id_value":"item-blocks"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.moved: Refreshing state... [id=<id-3>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.moved","module":"","resource":"terraform_data.moved","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"moved","resource_key":null},"id_key":"id","id_value":"<id-3>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.moved: Refresh complete [id=<id-3>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.moved","module":"","resource":"terraform_data.moved","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"moved","resource_key":null},"id_key":"id","id_value":"<id-3>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.old[0]: Refreshing state... [id=<id-4>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.old[0]","module":"","resource":"terraform_data.old[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"old","resource_key":0},"id_key":"id","id_value":"<id-4>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.old[0]: Refresh complete [id=<id-4>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.old[0]","module":"","resource":"terraform_data.old[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"old","resource_key":0},"id_key":"id","id_value":"<id-4>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.replaced-by-a-list: Refreshing state... [id=<id-5>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.replaced-by-a-list","module":"","resource":"terraform_data.replaced-by-a-list","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"replaced-by-a-list","resource_key":null},"id_key":"id","id_value":"<id-5>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.replaced-by-a-list: Refresh complete [id=<id-5>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.replaced-by-a-list","module":"","resource":"terraform_data.replaced-by-a-list","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"replaced-by-a-list","resource_key":null},"id_key":"id","id_value":"<id-5>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.secret-key: Refreshing state... [id=<id-6>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.secret-key","module":"","resource":"terraform_data.secret-key","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"secret-key","resource_key":null},"id_key":"id","id_value":"<id-6>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.secret-key: Refresh complete [id=<id-6>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.secret-key","module":"","resource":"terraform_data.secret-key","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"secret-key","resource_key":null},"id_key":"id","id_value":"<id-6>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.variables: Refreshing state... [id=<id-7>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.variables","module":"","resource":"terraform_data.variables","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"variables","resource_key":null},"id_key":"id","id_value":"<id-7>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.variables: Refresh complete [id=<id-7>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.variables","module":"","resource":"terraform_data.variables","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"variables","resource_key":null},"id_key":"id","id_value":"<id-7>"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.blocks: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.blocks","module":"","resource":"shelf_item.blocks","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"blocks","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.new[0]: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.new[0]","module":"","resource":"shelf_item.new[0]","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"new","resource_key":0},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.moved: Plan to move","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.moved","module":"","resource":"terraform_data.moved","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"moved","resource_key":null},"previous_resource":{"addr":"terraform_data.moves","module":"","resource":"terraform_data.moves","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"moves","resource_key":null},"action":"move"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.old[0]: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.old[0]","module":"","resource":"terraform_data.old[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"old","resource_key":0},"action":"delete","reason":"delete_because_count_index"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.replaced-by-a-list: Plan to replace","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.replaced-by-a-list","module":"","resource":"terraform_data.replaced-by-a-list","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"replaced-by-a-list","resource_key":null},"action":"replace","reason":"cannot_update"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.secret-key: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.secret-key","module":"","resource":"terraform_data.secret-key","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"secret-key","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.variables: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.variables","module":"","resource":"terraform_data.variables","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"variables","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 2 to add, 3 to change, 2 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":2,"change":3,"import":0,"remove":2,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/cases/values
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","variables":{"key":{"value":"CANARY-secret-key"},"next":{"value":true}},"planned_values":{"root_module":{"resources":[{"address":"shelf_item.blocks","mode":"managed","type":"shelf_item","name":"blocks","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":[{"ports":[1,2]},{"ports":[3]},{"ports":[4]}],"id":"item-blocks","labels":null,"name":"blocks","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[{"key":null,"note":"CANARY-secret-key","port":1},{"key":null,"note":null,"port":2}],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{},"any":[{"ports":[false,false]},{"ports":[false]},{"ports":[false]}],"password":true,"rule":[],"step":[{"key":true,"note":true},{"key":true,"note":true}]}},{"address":"shelf_item.new[0]","mode":"managed","type":"shelf_item","name":"new","index":0,"provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"labels":null,"name":"new","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[{"key":null,"note":null,"port":1}],"tags":null,"tags_all":null,"wait":null},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[{"key":true}]}},{"address":"terraform_data.moved","mode":"managed","type":"terraform_data","name":"moved","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-3>","input":"same","output":"same","triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.replaced-by-a-list","mode":"managed","type":"terraform_data","name":"replaced-by-a-list","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":[{"a":true}]},"sensitive_values":{"triggers_replace":[{}]}},{"address":"terraform_data.secret-key","mode":"managed","type":"terraform_data","name":"secret-key","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-6>","input":{"CANARY-secret-key":null,"size":2},"triggers_replace":null},"sensitive_values":{"input":{},"output":{}}},{"address":"terraform_data.variables","mode":"managed","type":"terraform_data","name":"variables","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-7>","input":{"keyed":{"key":"API_TOKEN","value":"CANARY-unmarked-second"},"named":{"name":"DB_PASSWORD","value":"CANARY-unmarked-new"},"unnamed":{"value":true}},"triggers_replace":null},"sensitive_values":{"input":{"keyed":{},"named":{},"unnamed":{}},"output":{}}}]}},"resource_changes":[{"address":"shelf_item.blocks","mode":"managed","type":"shelf_item","name":"blocks","provider_name":"example.test/acme/shelf","change":{"actions":["update"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://blocks"},"any":[{"ports":[1,2]},{"ports":[4]},{"ports":[5]}],"id":"item-blocks","labels":null,"name":"blocks","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[{"key":null,"note":null,"port":2}],"tags":null,"tags_all":null,"wait":null,"zone":null},"after":{"any":[{"ports":[1,2]},{"ports":[3]},{"ports":[4]}],"id":"item-blocks","labels":null,"name":"blocks","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[{"key":null,"note":"CANARY-secret-key","port":1},{"key":null,"note":null,"port":2}],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{"access":true,"any":[{"ports":[false,false]},{"ports":[false]},{"ports":[false]}],"revision":true,"rule":[],"step":[{},{}]},"before_sensitive":{"access":{"token":true},"any":[{"ports":[false,false]},{"ports":[false]},{"ports":[false]}],"password":true,"rule":[],"step":[{"key":true,"note":true}]},"after_sensitive":{"access":{},"any":[{"ports":[false,false]},{"ports":[false]},{"ports":[false]}],"password":true,"rule":[],"step":[{"key":true,"note":true},{"key":true,"note":true}]}}},{"address":"shelf_item.new[0]","mode":"managed","type":"shelf_item","name":"new","index":0,"provider_name":"example.test/acme/shelf","change":{"actions":["create"],"before":null,"after":{"any":null,"labels":null,"name":"new","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[{"key":null,"note":null,"port":1}],"tags":null,"tags_all":null,"wait":null},"after_unknown":{"access":true,"id":true,"revision":true,"rule":[],"step":[{}],"zone":true},"before_sensitive":false,"after_sensitive":{"access":{},"password":true,"rule":[],"step":[{"key":true}]}}},{"address":"terraform_data.moved","previous_address":"terraform_data.moves","mode":"managed","type":"terraform_data","name":"moved","provider_name":"terraform.io/builtin/terraform","change":{"actions":["no-op"],"before":{"id":"<id-3>","input":"same","output":"same","triggers_replace":null},"after":{"id":"<id-3>","input":"same","output":"same","triggers_replace":null},"after_unknown":{},"before_sensitive":{},"after_sensitive":{}}},{"address":"terraform_data.old[0]","mode":"managed","type":"terraform_data","name":"old","index":0,"provider_name":"terraform.io/builtin/terraform","change":{"actions":["delete"],"before":{"id":"<id-4>","input":"deleted","output":"deleted","triggers_replace":null},"after":null,"after_unknown":{},"before_sensitive":{},"after_sensitive":false},"action_reason":"delete_because_count_index"},{"address":"terraform_data.replaced-by-a-list","mode":"managed","type":"terraform_data","name":"replaced-by-a-list","provider_name":"terraform.io/builtin/terraform","change":{"actions":["delete","create"],"before":{"id":"<id-5>","input":null,"output":null,"triggers_replace":[{"a":false}]},"after":{"input":null,"output":null,"triggers_replace":[{"a":true}]},"after_unknown":{"id":true,"triggers_replace":[{}]},"before_sensitive":{"triggers_replace":[{}]},"after_sensitive":{"triggers_replace":[{}]},"replace_paths":[["triggers_replace"]]},"action_reason":"replace_because_cannot_update"},{"address":"terraform_data.secret-key","mode":"managed","type":"terraform_data","name":"secret-key","provider_name":"terraform.io/builtin/terraform","change":{"actions":["update"],"before":{"id":"<id-6>","input":{"CANARY-secret-key":null,"size":1},"output":{"CANARY-secret-key":null,"size":1},"triggers_replace":null},"after":{"id":"<id-6>","input":{"CANARY-secret-key":null,"size":2},"triggers_replace":null},"after_unknown":{"input":{},"output":true},"before_sensitive":{"input":{},"output":{}},"after_sensitive":{"input":{},"output":{}}}},{"address":"terraform_data.variables","mode":"managed","type":"terraform_data","name":"variables","provider_name":"terraform.io/builtin/terraform","change":{"actions":["update"],"before":{"id":"<id-7>","input":{"keyed":{"key":"API_TOKEN","value":"CANARY-unmarked-first"},"named":{"name":"DB_PASSWORD","value":"CANARY-unmarked-old"},"unnamed":{"value":false}},"output":{"keyed":{"key":"API_TOKEN","value":"CANARY-unmarked-first"},"named":{"name":"DB_PASSWORD","value":"CANARY-unmarked-old"},"unnamed":{"value":false}},"triggers_replace":null},"after":{"id":"<id-7>","input":{"keyed":{"key":"API_TOKEN","value":"CANARY-unmarked-second"},"named":{"name":"DB_PASSWORD","value":"CANARY-unmarked-new"},"unnamed":{"value":true}},"triggers_replace":null},"after_unknown":{"input":{"keyed":{},"named":{},"unnamed":{}},"output":true},"before_sensitive":{"input":{"keyed":{},"named":{},"unnamed":{}},"output":{"keyed":{},"named":{},"unnamed":{}}},"after_sensitive":{"input":{"keyed":{},"named":{},"unnamed":{}},"output":{}}}}],"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"root_module":{"resources":[{"address":"shelf_item.blocks","mode":"managed","type":"shelf_item","name":"blocks","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://blocks"},"any":[{"ports":[1,2]},{"ports":[4]},{"ports":[5]}],"id":"item-blocks","labels":null,"name":"blocks","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[{"key":null,"note":null,"port":2}],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"any":[{"ports":[false,false]},{"ports":[false]},{"ports":[false]}],"password":true,"rule":[],"step":[{"key":true,"note":true}]}},{"address":"terraform_data.moved","mode":"managed","type":"terraform_data","name":"moved","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-3>","input":"same","output":"same","triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.old[0]","mode":"managed","type":"terraform_data","name":"old","index":0,"provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-4>","input":"deleted","output":"deleted","triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.replaced-by-a-list","mode":"managed","type":"terraform_data","name":"replaced-by-a-list","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-5>","input":null,"output":null,"triggers_replace":[{"a":false}]},"sensitive_values":{"triggers_replace":[{}]}},{"address":"terraform_data.secret-key","mode":"managed","type":"terraform_data","name":"secret-key","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-6>","input":{"CANARY-secret-key":null,"size":1},"output":{"CANARY-secret-key":null,"size":1},"triggers_replace":null},"sensitive_values":{"input":{},"output":{}}},{"address":"terraform_data.variables","mode":"managed","type":"terraform_data","name":"variables","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-7>","input":{"keyed":{"key":"API_TOKEN","value":"CANARY-unmarked-first"},"named":{"name":"DB_PASSWORD","value":"CANARY-unmarked-old"},"unnamed":{"value":false}},"output":{"keyed":{"key":"API_TOKEN","value":"CANARY-unmarked-first"},"named":{"name":"DB_PASSWORD","value":"CANARY-unmarked-old"},"unnamed":{"value":false}},"triggers_replace":null},"sensitive_values":{"input":{"keyed":{},"named":{},"unnamed":{}},"output":{"keyed":{},"named":{},"unnamed":{}}}}]}}},"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"},"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"shelf_item.blocks","mode":"managed","type":"shelf_item","name":"blocks","provider_config_key":"shelf","expressions":{"any":{"references":["var.next"]},"name":{"constant_value":"blocks"}},"schema_version":0},{"address":"shelf_item.new","mode":"managed","type":"shelf_item","name":"new","provider_config_key":"shelf","expressions":{"name":{"constant_value":"new"},"step":[{"port":{"constant_value":1}}],"zone":{"references":["terraform_data.replaced-by-a-list.id","terraform_data.replaced-by-a-list"]}},"schema_version":0,"count_expression":{"references":["var.next"]}},{"address":"terraform_data.moved","mode":"managed","type":"terraform_data","name":"moved","provider_config_key":"terraform","expressions":{"input":{"constant_value":"same"}},"schema_version":0},{"address":"terraform_data.old","mode":"managed","type":"terraform_data","name":"old","provider_config_key":"terraform","expressions":{"input":{"constant_value":"deleted"}},"schema_version":0,"count_expression":{"references":["var.next"]}},{"address":"terraform_data.replaced-by-a-list","mode":"managed","type":"terraform_data","name":"replaced-by-a-list","provider_config_key":"terraform","expressions":{"triggers_replace":{"references":["var.next"]}},"schema_version":0},{"address":"terraform_data.secret-key","mode":"managed","type":"terraform_data","name":"secret-key","provider_config_key":"terraform","expressions":{"input":{"references":["var.key","var.next"]}},"schema_version":0},{"address":"terraform_data.variables","mode":"managed","type":"terraform_data","name":"variables","provider_config_key":"terraform","expressions":{"input":{"references":["var.next","var.next","var.next"]}},"schema_version":0}],"variables":{"key":{"default":"CANARY-secret-key","sensitive":true},"next":{"default":true}}}},"relevant_attributes":[{"resource":"terraform_data.replaced-by-a-list","attribute":["id"]}],"timestamp":"<time>","errored":false}

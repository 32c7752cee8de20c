format: 2
scenario: destroy
description: 'Stacks with destroy: true. One is destroyed, with a provisioner. The others are protected by prevent_destroy, were deleted by hand, share their state or its objects with a living stack, or lack their code or another stack''s output.'
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:aa1275dce2154a024bf4e03aa2e664040f2c394fb7987159497fc71f137fcab8
scenario_digest: sha256:f54a305b4a612872ae27bb3150199027
steps:
- preview: prevented
  files:
    by-hand/main.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      resource "shelf_item" "gone" { name = "gone" }
    kept/main.tf: |
      resource "terraform_data" "db" {
        lifecycle { prevent_destroy = true }
      }
    reader/main.tf: |-
      variable "db" {}
    renamed/main.tf: |-
      resource "terraform_data" "db" {}
    shop/main.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }

      resource "shelf_item" "db" {
        name     = "db"
        zone     = "north" # can't be changed in place
        size     = 10
        password = "CANARY-credentials-password"
      }

      resource "shelf_item" "app" {
        name = "app"
        tags = { banner = "CANARY-app-banner", db = shelf_item.db.id }
      }
    shop/more.tf: |
      resource "terraform_data" "backup" {
        provisioner "local-exec" {
          when    = destroy
          command = "true"
        }
      }
      output "db" { value = shelf_item.db.id }
    sluiceway.yaml: |
      stacks:
      - path: shop
        tool: opentofu
        options:
          localState: true
        destroy: true
      - path: kept
        tool: opentofu
        options:
          localState: true
        destroy: true
      - path: by-hand
        tool: opentofu
        options:
          localState: true
        destroy: true
      - path: reader
        tool: opentofu
        options:
          localState: true
        destroy: true
        set:
          db:
            stack: shop
            output: db
      - path: no-code
        tool: opentofu
        destroy: true
      - path: copied
        tool: opentofu
        options:
          localState: true
        destroy: true
      - path: renamed
        name: old
        tool: opentofu
        options:
          localState: true
        destroy: true
      - path: renamed
        name: new
        tool: opentofu
        options:
          localState: true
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
    in: <root>/kept
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |2

      Initializing the backend...

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu

      OpenTofu has been successfully initialized!
  - run: tofu state pull
    in: <root>/kept
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |+
      {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-1>","outputs":{},"resources":[{"mode":"managed","type":"terraform_data","name":"db","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-2>","input":null,"output":null,"triggers_replace":null},"sensitive_attributes":[]}]}],"check_results":null}

  - run: tofu init -input=false -no-color
    in: <root>/renamed
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu state pull
    in: <root>/renamed
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
  - run: tofu plan -input=false -no-color -json -destroy -lock=false -out=<plan-refreshed>
    in: <root>/kept
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.db: Refreshing state... [id=<id-2>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"id_key":"id","id_value":"<id-2>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.db: Refresh complete [id=<id-2>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"id_key":"id","id_value":"<id-2>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.db: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"action":"delete"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 1 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":1,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"error","@message":"Error: Resource instance cannot be destroyed","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Resource instance cannot be destroyed","detail":"Resource instance terraform_data.db has prevent_destroy set, but the plan calls for it to be destroyed.\n\nTo proceed, either disable prevent_destroy for this resource or exclude instances of this resource from this round using:\n    -exclude=\"terraform_data.db\"","range":{"filename":"main.tf","start":{"line":1,"column":1,"byte":0},"end":{"line":1,"column":31,"byte":30}},"snippet":{"context":null,"code":"resource \"terraform_data\" \"db\" {","start_line":1,"highlight_start_offset":0,"highlight_end_offset":30,"values":[]}},"type":"diagnostic"}
- preview: no-code
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
- preview: shared
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
- preview: living
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/renamed
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/renamed
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.db: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/renamed
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: tofu show -json <plan-refreshed>
    in: <root>/renamed
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}}],"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_config_key":"terraform","schema_version":0}]}},"timestamp":"<time>","errored":false}
- deploy: by-hand
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/by-hand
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
  - run: tofu state pull
    in: <root>/by-hand
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |+
      {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-3>","outputs":{},"resources":[{"mode":"managed","type":"shelf_item","name":"gone","provider":"provider[\"example.test/acme/shelf\"]","instances":[{"schema_version":0,"attributes":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://gone"},"any":null,"id":"item-gone","labels":null,"name":"gone","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_attributes":[[{"type":"get_attr","value":"access"},{"type":"get_attr","value":"token"}],[{"type":"get_attr","value":"password"}]]}]}],"check_results":null}

  - run: tofu init -input=false -no-color
    in: <root>/renamed
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu state pull
    in: <root>/renamed
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
  - run: tofu plan -input=false -no-color -json -destroy -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/by-hand
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.gone: Refreshing state... [id=item-gone]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.gone","module":"","resource":"shelf_item.gone","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"gone","resource_key":null},"id_key":"id","id_value":"item-gone"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.gone: Refresh complete","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.gone","module":"","resource":"shelf_item.gone","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"gone","resource_key":null}},"type":"refresh_complete"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
- deploy: deploy
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init-2 |2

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
  - run: tofu state pull
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &state |+
      {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-4>","outputs":{"db":{"value":"item-db","type":"string"}},"resources":[{"mode":"managed","type":"shelf_item","name":"app","provider":"provider[\"example.test/acme/shelf\"]","instances":[{"schema_version":0,"attributes":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"sensitive_attributes":[[{"type":"get_attr","value":"access"},{"type":"get_attr","value":"token"}],[{"type":"get_attr","value":"password"}]],"dependencies":["shelf_item.db"]}]},{"mode":"managed","type":"shelf_item","name":"db","provider":"provider[\"example.test/acme/shelf\"]","instances":[{"schema_version":0,"attributes":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"sensitive_attributes":[[{"type":"get_attr","value":"access"},{"type":"get_attr","value":"token"}],[{"type":"get_attr","value":"password"}]]}]},{"mode":"managed","type":"terraform_data","name":"backup","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-5>","input":null,"output":null,"triggers_replace":null},"sensitive_attributes":[]}]}],"check_results":null}

  - run: tofu init -input=false -no-color
    in: <root>/renamed
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu state pull
    in: <root>/renamed
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
  - run: tofu plan -input=false -no-color -json -destroy -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.app: Refreshing state... [id=item-app]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.app","module":"","resource":"shelf_item.app","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"app","resource_key":null},"id_key":"id","id_value":"item-app"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.app: Refresh complete [id=item-app]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.app","module":"","resource":"shelf_item.app","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"app","resource_key":null},"id_key":"id","id_value":"item-app"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.db: Refreshing state... [id=item-db]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-db"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.db: Refresh complete [id=item-db]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-db"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.backup: Refreshing state... [id=<id-5>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.backup","module":"","resource":"terraform_data.backup","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"backup","resource_key":null},"id_key":"id","id_value":"<id-5>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.backup: Refresh complete [id=<id-5>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.backup","module":"","resource":"terraform_data.backup","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"backup","resource_key":null},"id_key":"id","id_value":"<id-5>"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.app: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.app","module":"","resource":"shelf_item.app","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"app","resource_key":null},"action":"delete"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.db: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"delete"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.backup: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.backup","module":"","resource":"terraform_data.backup","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"backup","resource_key":null},"action":"delete"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 3 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":3,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"db":{"sensitive":false,"action":"delete"}},"type":"outputs"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"root_module":{}},"resource_changes":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_name":"example.test/acme/shelf","change":{"actions":["delete"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"after":null,"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}},"after_sensitive":false}},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["delete"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after":null,"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":false}},{"address":"terraform_data.backup","mode":"managed","type":"terraform_data","name":"backup","provider_name":"terraform.io/builtin/terraform","change":{"actions":["delete"],"before":{"id":"<id-5>","input":null,"output":null,"triggers_replace":null},"after":null,"after_unknown":{},"before_sensitive":{},"after_sensitive":false}}],"output_changes":{"db":{"actions":["delete"],"before":"item-db","after":null,"after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"outputs":{"db":{"sensitive":false,"value":"item-db","type":"string"}},"root_module":{"resources":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}},"depends_on":["shelf_item.db"]},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}},{"address":"terraform_data.backup","mode":"managed","type":"terraform_data","name":"backup","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-5>","input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}]}}},"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"},"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"db":{"expression":{"references":["shelf_item.db.id","shelf_item.db"]}}},"resources":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_config_key":"shelf","expressions":{"name":{"constant_value":"app"},"tags":{"references":["shelf_item.db.id","shelf_item.db"]}},"schema_version":0},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_config_key":"shelf","expressions":{"name":{"constant_value":"db"},"password":{"constant_value":"CANARY-credentials-password"},"size":{"constant_value":10},"zone":{"constant_value":"north"}},"schema_version":0},{"address":"terraform_data.backup","mode":"managed","type":"terraform_data","name":"backup","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"constant_value":"true"}}}],"schema_version":0}]}},"relevant_attributes":[{"resource":"shelf_item.db","attribute":["id"]}],"timestamp":"<time>","errored":false}
  - run: tofu state pull
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *state
  - run: tofu init -input=false -no-color
    in: <root>/reader
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init-3 |2

      Initializing the backend...

      Initializing provider plugins...

      OpenTofu has been successfully initialized!
  - run: tofu state pull
    in: <root>/reader
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
  - run: tofu plan -input=false -no-color -json -destroy -lock=false -out=<plan-refreshed> -var-file=<set>
    in: <root>/reader
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan-2 |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu apply -input=false -no-color -json -lock-timeout=5m <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.app: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.app","module":"","resource":"shelf_item.app","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"app","resource_key":null},"action":"delete"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.db: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"delete"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.backup: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.backup","module":"","resource":"terraform_data.backup","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"backup","resource_key":null},"action":"delete"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.app: Destroying... [id=item-app]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.app","module":"","resource":"shelf_item.app","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"app","resource_key":null},"action":"delete","id_key":"id","id_value":"item-app"},"type":"apply_start"}
      {"@level":"info","@message":"shelf_item.app: Destruction complete after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.app","module":"","resource":"shelf_item.app","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"app","resource_key":null},"action":"delete","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"shelf_item.db: Destroying... [id=item-db]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"delete","id_key":"id","id_value":"item-db"},"type":"apply_start"}
      {"@level":"info","@message":"shelf_item.db: Destruction complete after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"delete","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"terraform_data.backup: Destroying... [id=<id-5>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.backup","module":"","resource":"terraform_data.backup","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"backup","resource_key":null},"action":"delete","id_key":"id","id_value":"<id-5>"},"type":"apply_start"}
      {"@level":"info","@message":"terraform_data.backup: Provisioning with 'local-exec'...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.backup","module":"","resource":"terraform_data.backup","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"backup","resource_key":null},"provisioner":"local-exec"},"type":"provision_start"}
      {"@level":"info","@message":"terraform_data.backup: (local-exec): Executing: [\"/bin/sh\" \"-c\" \"true\"]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.backup","module":"","resource":"terraform_data.backup","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"backup","resource_key":null},"provisioner":"local-exec","output":"Executing: [\"/bin/sh\" \"-c\" \"true\"]"},"type":"provision_progress"}
      {"@level":"info","@message":"terraform_data.backup: (local-exec) Provisioning complete","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.backup","module":"","resource":"terraform_data.backup","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"backup","resource_key":null},"provisioner":"local-exec"},"type":"provision_complete"}
      {"@level":"info","@message":"terraform_data.backup: Destruction complete after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.backup","module":"","resource":"terraform_data.backup","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"backup","resource_key":null},"action":"delete","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"Apply complete! Resources: 0 added, 0 changed, 3 destroyed.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":3,"forget":0,"operation":"apply"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 0","@module":"tofu.ui","@timestamp":"<time>","outputs":{},"type":"outputs"}
- preview: after
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init-2
  - run: tofu state pull
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &state-2 |+
      {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-4>","outputs":{},"resources":[],"check_results":null}

  - run: tofu plan -input=false -no-color -json -destroy -lock=false -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan-2
- preview: without-output
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init-2
  - run: tofu state pull
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *state-2
  - run: tofu init -input=false -no-color
    in: <root>/reader
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init-3
  - run: tofu state pull
    in: <root>/reader
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
- preview: copied
  files:
    copied/main.tf: |-
      resource "terraform_data" "db" {}
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/copied
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu state pull
    in: <root>/copied
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &state-3 |+
      {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-6>","outputs":{},"resources":[{"mode":"managed","type":"terraform_data","name":"db","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-7>","input":null,"output":null,"triggers_replace":null},"sensitive_attributes":[]}]}],"check_results":null}

  - run: tofu init -input=false -no-color
    in: <root>/renamed
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu state pull
    in: <root>/renamed
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *state-3

format: 2
scenario: plain-plan-fails
description: Only the plan with a refresh succeeds. It replaces an object because of a change by hand under ignore_changes, so the row lists that drift, and only a repair deploys it.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.11.5}
digest: sha256:7c0146db605d8f0f20a410f03d7c6662cf2531502b418f3de04de6934664aa9a
scenario_digest: sha256:7e589d112926650146332bda6fe54cc9
steps:
- drift: drift
  files:
    shop/main.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      resource "shelf_item" "db" {
        name   = "db"
        region = "north"
        lifecycle { ignore_changes = [region] }
      }
      resource "terraform_data" "reader" { triggers_replace = shelf_item.db.region }
    shop/more.tf: |
      resource "terraform_data" "guard" { input = { south = 1 }[shelf_item.db.region] }
    sluiceway.yaml: |
      stacks:
      - path: shop
        tool: opentofu
        options:
          localState: true
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: |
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
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.db: Refreshing state... [id=item-db]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-db"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.db: Refresh complete [id=item-db]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-db"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.reader: Refreshing state... [id=<id-1>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.reader","module":"","resource":"terraform_data.reader","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"reader","resource_key":null},"id_key":"id","id_value":"<id-1>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.reader: Refresh complete [id=<id-1>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.reader","module":"","resource":"terraform_data.reader","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"reader","resource_key":null},"id_key":"id","id_value":"<id-1>"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.db: Drift detected (update)","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"resource_drift"}
      {"@level":"info","@message":"terraform_data.guard: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.guard","module":"","resource":"terraform_data.guard","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"guard","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.reader: Plan to replace","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.reader","module":"","resource":"terraform_data.reader","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"reader","resource_key":null},"action":"replace","reason":"cannot_update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 2 to add, 0 to change, 1 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":2,"change":0,"import":0,"remove":1,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.11.5","planned_values":{"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":null,"region":"south","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}},{"address":"terraform_data.guard","mode":"managed","type":"terraform_data","name":"guard","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":1,"triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.reader","mode":"managed","type":"terraform_data","name":"reader","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":"south"},"sensitive_values":{}}]}},"resource_drift":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["update"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":null,"region":"north","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":null,"region":"south","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]}}}],"resource_changes":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["no-op"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":null,"region":"south","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":null,"region":"south","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]}}},{"address":"terraform_data.guard","mode":"managed","type":"terraform_data","name":"guard","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":1,"triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}},{"address":"terraform_data.reader","mode":"managed","type":"terraform_data","name":"reader","provider_name":"terraform.io/builtin/terraform","change":{"actions":["delete","create"],"before":{"id":"<id-1>","input":null,"output":null,"triggers_replace":"north"},"after":{"input":null,"output":null,"triggers_replace":"south"},"after_unknown":{"id":true},"before_sensitive":{},"after_sensitive":{},"replace_paths":[["triggers_replace"]]},"action_reason":"replace_because_cannot_update"}],"prior_state":{"format_version":"1.0","terraform_version":"1.11.5","values":{"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":null,"region":"south","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}},{"address":"terraform_data.reader","mode":"managed","type":"terraform_data","name":"reader","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-1>","input":null,"output":null,"triggers_replace":"north"},"sensitive_values":{},"depends_on":["shelf_item.db"]}]}}},"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"},"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_config_key":"shelf","expressions":{"name":{"constant_value":"db"},"region":{"constant_value":"north"}},"schema_version":0},{"address":"terraform_data.guard","mode":"managed","type":"terraform_data","name":"guard","provider_config_key":"terraform","expressions":{"input":{"references":["shelf_item.db.region","shelf_item.db"]}},"schema_version":0},{"address":"terraform_data.reader","mode":"managed","type":"terraform_data","name":"reader","provider_config_key":"terraform","expressions":{"triggers_replace":{"references":["shelf_item.db.region","shelf_item.db"]}},"schema_version":0}]}},"relevant_attributes":[{"resource":"shelf_item.db","attribute":["region"]}],"timestamp":"<time>","errored":false}
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"error","@message":"Error: Invalid index","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Invalid index","detail":"The given key does not identify an element in this collection value.","range":{"filename":"more.tf","start":{"line":1,"column":58,"byte":57},"end":{"line":1,"column":80,"byte":79}},"snippet":{"context":"resource \"terraform_data\" \"guard\"","code":"resource \"terraform_data\" \"guard\" { input = { south = 1 }[shelf_item.db.region] }","start_line":1,"highlight_start_offset":57,"highlight_end_offset":79,"values":[{"traversal":"shelf_item.db.region","statement":"is \"north\""}]}},"type":"diagnostic"}

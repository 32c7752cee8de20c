format: 2
scenario: data-at-apply
description: A data source can be read only during the deploy. It is no change, and the object that uses it turns out to need none.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:1745e56ead32f041403ef917643d13bc641373b8939d6a95b3f301cb72ba4499
steps:
- deploy: deploy
  files:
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
        password = "CANARY-credentials-rotated"
      }

      resource "shelf_item" "app" {
        name = "app"
        tags = { banner = "CANARY-app-banner", db = shelf_item.db.id }
      }
    shop/more.tf: |
      data "shelf_item" "db" { name = shelf_item.db.name }
      resource "terraform_data" "size" { input = data.shelf_item.db.size }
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
        "terraform_version": "1.12.6",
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
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"data.shelf_item.db: Plan to read","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"data.shelf_item.db","module":"","resource":"data.shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"read","reason":"read_because_dependency_pending"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.db: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.size: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.size","module":"","resource":"terraform_data.size","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"size","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 2 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":2,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.app: Refreshing state... [id=item-app]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.app","module":"","resource":"shelf_item.app","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"app","resource_key":null},"id_key":"id","id_value":"item-app"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.app: Refresh complete [id=item-app]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.app","module":"","resource":"shelf_item.app","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"app","resource_key":null},"id_key":"id","id_value":"item-app"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.db: Refreshing state... [id=item-db]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-db"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.db: Refresh complete [id=item-db]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-db"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.size: Refreshing state... [id=<id-1>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.size","module":"","resource":"terraform_data.size","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"size","resource_key":null},"id_key":"id","id_value":"<id-1>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.size: Refresh complete [id=<id-1>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.size","module":"","resource":"terraform_data.size","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"size","resource_key":null},"id_key":"id","id_value":"<id-1>"},"type":"refresh_complete"}
      {"@level":"info","@message":"data.shelf_item.db: Plan to read","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"data.shelf_item.db","module":"","resource":"data.shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"read","reason":"read_because_dependency_pending"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.db: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.size: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.size","module":"","resource":"terraform_data.size","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"size","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 2 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":2,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"root_module":{"resources":[{"address":"data.shelf_item.db","mode":"data","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"name":"db"},"sensitive_values":{}},{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}}},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-rotated","region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}},{"address":"terraform_data.size","mode":"managed","type":"terraform_data","name":"size","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-1>","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"data.shelf_item.db","mode":"data","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["read"],"before":null,"after":{"name":"db"},"after_unknown":{"revision":true,"size":true},"before_sensitive":false,"after_sensitive":{}},"action_reason":"read_because_dependency_pending"},{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_name":"example.test/acme/shelf","change":{"actions":["no-op"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"after":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}},"after_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}}}},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["update"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after":{"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-rotated","region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after_unknown":{"access":true,"revision":true,"rule":[],"step":[]},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}},{"address":"terraform_data.size","mode":"managed","type":"terraform_data","name":"size","provider_name":"terraform.io/builtin/terraform","change":{"actions":["update"],"before":{"id":"<id-1>","input":10,"output":10,"triggers_replace":null},"after":{"id":"<id-1>","triggers_replace":null},"after_unknown":{"input":true,"output":true},"before_sensitive":{},"after_sensitive":{}}}],"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"root_module":{"resources":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}},"depends_on":["shelf_item.db"]},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}},{"address":"terraform_data.size","mode":"managed","type":"terraform_data","name":"size","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-1>","input":10,"output":10,"triggers_replace":null},"sensitive_values":{},"depends_on":["data.shelf_item.db","shelf_item.db"]}]}}},"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"},"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_config_key":"shelf","expressions":{"name":{"constant_value":"app"},"tags":{"references":["shelf_item.db.id","shelf_item.db"]}},"schema_version":0},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_config_key":"shelf","expressions":{"name":{"constant_value":"db"},"password":{"constant_value":"CANARY-credentials-rotated"},"size":{"constant_value":10},"zone":{"constant_value":"north"}},"schema_version":0},{"address":"terraform_data.size","mode":"managed","type":"terraform_data","name":"size","provider_config_key":"terraform","expressions":{"input":{"references":["data.shelf_item.db.size","data.shelf_item.db"]}},"schema_version":0},{"address":"data.shelf_item.db","mode":"data","type":"shelf_item","name":"db","provider_config_key":"shelf","expressions":{"name":{"references":["shelf_item.db.name","shelf_item.db"]}},"schema_version":0}]}},"relevant_attributes":[{"resource":"data.shelf_item.db","attribute":["size"]},{"resource":"shelf_item.db","attribute":["name"]}],"timestamp":"<time>","errored":false}
  - run: tofu apply -input=false -no-color -json -lock-timeout=5m <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"data.shelf_item.db: Plan to read","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"data.shelf_item.db","module":"","resource":"data.shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"read","reason":"read_because_dependency_pending"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.db: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.size: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.size","module":"","resource":"terraform_data.size","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"size","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"data.shelf_item.db: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.db","module":"","resource":"data.shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.db: Refresh complete after <took> [name=db]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.db","module":"","resource":"data.shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"read","id_key":"name","id_value":"db","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"shelf_item.db: Modifying... [id=item-db]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update","id_key":"id","id_value":"item-db"},"type":"apply_start"}
      {"@level":"info","@message":"shelf_item.db: Modifications complete after <took> [id=item-db]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update","id_key":"id","id_value":"item-db","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"Apply complete! Resources: 0 added, 1 changed, 0 destroyed.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"forget":0,"operation":"apply"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 0","@module":"tofu.ui","@timestamp":"<time>","outputs":{},"type":"outputs"}

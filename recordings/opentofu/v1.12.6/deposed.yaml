format: 2
scenario: deposed
description: A replace fails after it created the new item, so the old one stays. The next plan holds the address twice.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:dfd7c0432c463ed1f1e11ad561f346060b616ad0034e78f3f9d6888e96599ff1
scenario_digest: sha256:bccc133b585927c2a46ebf44fb9e41fd
steps:
- preview: preview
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
        password = "CANARY-credentials-password"
      }

      resource "shelf_item" "app" {
        name = "app"
        tags = { banner = "CANARY-app-banner", db = shelf_item.db.id }
      }
    shop/more.tf: |
      resource "shelf_item" "cache" {
        name = "cache"
        zone = "south"
        lifecycle { create_before_destroy = true }
        provisioner "local-exec" { command = "true" }
      }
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
      {"@level":"info","@message":"shelf_item.cache: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cache","module":"","resource":"shelf_item.cache","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cache","resource_key":null},"action":"delete"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.cache: Plan to replace","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cache","module":"","resource":"shelf_item.cache","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cache","resource_key":null},"action":"replace","reason":"tainted"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 2 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":2,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.app: Refreshing state... [id=item-app]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.app","module":"","resource":"shelf_item.app","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"app","resource_key":null},"id_key":"id","id_value":"item-app"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.app: Refresh complete [id=item-app]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.app","module":"","resource":"shelf_item.app","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"app","resource_key":null},"id_key":"id","id_value":"item-app"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.cache: Refreshing state... [id=item-cache]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.cache","module":"","resource":"shelf_item.cache","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cache","resource_key":null},"id_key":"id","id_value":"item-cache"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.cache: Refresh complete [id=item-cache]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.cache","module":"","resource":"shelf_item.cache","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cache","resource_key":null},"id_key":"id","id_value":"item-cache"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.cache: Refreshing state... [id=item-cache]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.cache","module":"","resource":"shelf_item.cache","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cache","resource_key":null},"id_key":"id","id_value":"item-cache"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.cache: Refresh complete [id=item-cache]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.cache","module":"","resource":"shelf_item.cache","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cache","resource_key":null},"id_key":"id","id_value":"item-cache"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.db: Refreshing state... [id=item-db]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-db"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.db: Refresh complete [id=item-db]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-db"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.cache: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cache","module":"","resource":"shelf_item.cache","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cache","resource_key":null},"action":"delete"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.cache: Plan to replace","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.cache","module":"","resource":"shelf_item.cache","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cache","resource_key":null},"action":"replace","reason":"tainted"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 2 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":2,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"root_module":{"resources":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}}},{"address":"shelf_item.cache","mode":"managed","type":"shelf_item","name":"cache","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"labels":null,"name":"cache","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"south"},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}}]}},"resource_changes":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_name":"example.test/acme/shelf","change":{"actions":["no-op"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"after":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}},"after_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}}}},{"address":"shelf_item.cache","mode":"managed","type":"shelf_item","name":"cache","provider_name":"example.test/acme/shelf","change":{"actions":["create","delete"],"before":{"access":{"token":"CANARY-TOKEN-2","url":"shelf://cache"},"any":null,"id":"item-cache","labels":null,"name":"cache","password":null,"region":null,"revision":2,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"south"},"after":{"any":null,"labels":null,"name":"cache","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"south"},"after_unknown":{"access":true,"id":true,"revision":true,"rule":[],"step":[]},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}},"action_reason":"replace_because_tainted"},{"address":"shelf_item.cache","mode":"managed","type":"shelf_item","name":"cache","provider_name":"example.test/acme/shelf","deposed":"<deposed-1>","change":{"actions":["delete"],"before":{"access":{"token":"CANARY-TOKEN-2","url":"shelf://cache"},"any":null,"id":"item-cache","labels":null,"name":"cache","password":null,"region":null,"revision":2,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"south"},"after":null,"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":false}},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["no-op"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]}}}],"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"root_module":{"resources":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}},"depends_on":["shelf_item.db"]},{"address":"shelf_item.cache","mode":"managed","type":"shelf_item","name":"cache","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-2","url":"shelf://cache"},"any":null,"id":"item-cache","labels":null,"name":"cache","password":null,"region":null,"revision":2,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"south"},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]},"tainted":true},{"address":"shelf_item.cache","mode":"managed","type":"shelf_item","name":"cache","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-2","url":"shelf://cache"},"any":null,"id":"item-cache","labels":null,"name":"cache","password":null,"region":null,"revision":2,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"south"},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]},"deposed_key":"<deposed-1>"},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}}]}}},"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"}},"root_module":{"resources":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_config_key":"shelf","expressions":{"name":{"constant_value":"app"},"tags":{"references":["shelf_item.db.id","shelf_item.db"]}},"schema_version":0},{"address":"shelf_item.cache","mode":"managed","type":"shelf_item","name":"cache","provider_config_key":"shelf","provisioners":[{"type":"local-exec","expressions":{"command":{"constant_value":"true"}}}],"expressions":{"name":{"constant_value":"cache"},"zone":{"constant_value":"south"}},"schema_version":0},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_config_key":"shelf","expressions":{"name":{"constant_value":"db"},"password":{"constant_value":"CANARY-credentials-password"},"size":{"constant_value":10},"zone":{"constant_value":"north"}},"schema_version":0}]}},"timestamp":"<time>","errored":false}

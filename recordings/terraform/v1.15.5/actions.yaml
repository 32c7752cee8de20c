format: 2
scenario: actions
description: An update triggers an action, which the plan lists apart from the changes of objects.
repository: octo-org/shop
cluster: none
versions: {terraform: v1.15.5}
digest: sha256:0e31b21e0305d28317731eb3b97342456ff77961e6548653acde8b66e841d31b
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
        password = "CANARY-credentials-password"
      }

      resource "shelf_item" "app" {
        name = "app"
        tags = { banner = "CANARY-app-banner", db = shelf_item.db.id }
      }
    shop/more.tf: |
      action "shelf_ring" "bell" {
        config { text = "CANARY-bell-text" }
      }
      resource "shelf_item" "door" {
        name = "door"
        size = 2
        lifecycle {
          action_trigger {
            events  = [after_update]
            actions = [action.shelf_ring.bell]
          }
        }
      }
    sluiceway.yaml: |
      stacks:
      - path: shop
        tool: terraform
        options:
          localState: true
  commands:
  - run: terraform version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: |
      {
        "terraform_version": "1.15.5",
        "platform": "linux_amd64",
        "provider_selections": {},
        "terraform_outdated": false
      }
  - run: terraform init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      Initializing provider plugins found in the configuration...
      - Finding latest version of example.test/acme/shelf...
      - Installing example.test/acme/shelf v1.0.0...
      - Installed example.test/acme/shelf v1.0.0 (unauthenticated)

      Initializing the backend...

      Initializing provider plugins found in the state...
      - Reusing previous version of example.test/acme/shelf
      - Using previously-installed example.test/acme/shelf v1.0.0

      Terraform has created a lock file .terraform.lock.hcl to record the provider
      selections it made above. Include this file in your version control repository
      so that Terraform can guarantee to make the same selections by default when
      you run "terraform init" in the future.


      Warning: Incomplete lock file information for providers

      Due to your customized provider installation methods, Terraform was forced to
      calculate lock file checksums locally for the following providers:
        - example.test/acme/shelf

      The current .terraform.lock.hcl file only includes checksums for linux_amd64,
      so Terraform running on another platform will fail to install these
      providers.

      To calculate additional checksums for another platform, run:
        terraform providers lock -platform=linux_amd64
      (where linux_amd64 is the platform to generate)
      Terraform has been successfully initialized!
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"shelf_item.door: Plan to update","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"planned action invocation: action.shelf_ring.bell","@module":"terraform.ui","@timestamp":"<time>","invocation":{"action_addr":{"addr":"action.shelf_ring.bell","module":"","action":"action.shelf_ring.bell","implied_provider":"shelf","action_type":"shelf_ring","action_name":"bell","action_key":null},"lifecycle_trigger":{"triggering_resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"triggering_event":"AfterUpdate","action_trigger_block_index":0,"actions_list_index":0}},"type":"planned_action_invocation"}
      {"@level":"info","@message":"Plan: 0 to add, 1 to change, 0 to destroy. Actions: 1 to invoke.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"action_invocation":1,"operation":"plan"},"type":"change_summary"}
  - run: terraform plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"shelf_item.app: Refreshing state... [id=item-app]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.app","module":"","resource":"shelf_item.app","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"app","resource_key":null},"id_key":"id","id_value":"item-app"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.app: Refresh complete [id=item-app]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.app","module":"","resource":"shelf_item.app","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"app","resource_key":null},"id_key":"id","id_value":"item-app"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.db: Refreshing state... [id=item-db]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-db"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.db: Refresh complete [id=item-db]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-db"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.door: Refreshing state... [id=item-door]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"id_key":"id","id_value":"item-door"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.door: Refresh complete [id=item-door]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"id_key":"id","id_value":"item-door"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.door: Plan to update","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"planned action invocation: action.shelf_ring.bell","@module":"terraform.ui","@timestamp":"<time>","invocation":{"action_addr":{"addr":"action.shelf_ring.bell","module":"","action":"action.shelf_ring.bell","implied_provider":"shelf","action_type":"shelf_ring","action_name":"bell","action_key":null},"lifecycle_trigger":{"triggering_resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"triggering_event":"AfterUpdate","action_trigger_block_index":0,"actions_list_index":0}},"type":"planned_action_invocation"}
      {"@level":"info","@message":"Plan: 0 to add, 1 to change, 0 to destroy. Actions: 1 to invoke.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"action_invocation":1,"operation":"plan"},"type":"change_summary"}
  - run: terraform show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.15.5","planned_values":{"root_module":{"resources":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}}},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}},{"address":"shelf_item.door","mode":"managed","type":"shelf_item","name":"door","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"id":"item-door","labels":null,"name":"door","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":2,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}}]}},"resource_changes":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_name":"example.test/acme/shelf","change":{"actions":["no-op"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"after":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}},"after_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}}}},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["no-op"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]}}},{"address":"shelf_item.door","mode":"managed","type":"shelf_item","name":"door","provider_name":"example.test/acme/shelf","change":{"actions":["update"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://door"},"any":null,"id":"item-door","labels":null,"name":"door","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after":{"any":null,"id":"item-door","labels":null,"name":"door","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":2,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{"access":true,"revision":true,"rule":[],"step":[]},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}}],"action_invocations":[{"address":"action.shelf_ring.bell","type":"shelf_ring","name":"bell","config_values":{"text":"CANARY-bell-text"},"config_sensitive":{},"config_unknown":{},"provider_name":"example.test/acme/shelf","lifecycle_action_trigger":{"triggering_resource_address":"shelf_item.door","action_trigger_event":"AfterUpdate","action_trigger_block_index":0,"actions_list_index":0}}],"prior_state":{"format_version":"1.0","terraform_version":"1.15.5","values":{"root_module":{"resources":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}},"depends_on":["shelf_item.db"]},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}},{"address":"shelf_item.door","mode":"managed","type":"shelf_item","name":"door","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://door"},"any":null,"id":"item-door","labels":null,"name":"door","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}}]}}},"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"}},"root_module":{"resources":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_config_key":"shelf","expressions":{"name":{"constant_value":"app"},"tags":{"references":["shelf_item.db.id","shelf_item.db"]}},"schema_version":0},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_config_key":"shelf","expressions":{"name":{"constant_value":"db"},"password":{"constant_value":"CANARY-credentials-password"},"size":{"constant_value":10},"zone":{"constant_value":"north"}},"schema_version":0},{"address":"shelf_item.door","mode":"managed","type":"shelf_item","name":"door","provider_config_key":"shelf","expressions":{"name":{"constant_value":"door"},"size":{"constant_value":2}},"schema_version":0}],"actions":[{"address":"action.shelf_ring.bell","type":"shelf_ring","name":"bell","provider_config_key":"shelf"}]}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}
  - run: terraform apply -input=false -no-color -json -lock-timeout=5m <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"shelf_item.door: Plan to update","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.door.trigger[0]: Action started: action.shelf_ring.bell","@module":"terraform.ui","@timestamp":"<time>","hook":{"action":{"addr":"action.shelf_ring.bell","module":"","action":"action.shelf_ring.bell","implied_provider":"shelf","action_type":"shelf_ring","action_name":"bell","action_key":null},"lifecycle":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"trigger_index":0,"actions_index":0,"trigger_event":"AfterUpdate"}},"type":"action_start"}
      {"@level":"info","@message":"shelf_item.door (0): action.shelf_ring.bell - rang","@module":"terraform.ui","@timestamp":"<time>","hook":{"action":{"addr":"action.shelf_ring.bell","module":"","action":"action.shelf_ring.bell","implied_provider":"shelf","action_type":"shelf_ring","action_name":"bell","action_key":null},"message":"rang","lifecycle":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"trigger_index":0,"actions_index":0,"trigger_event":"AfterUpdate"}},"type":"action_progress"}
      {"@level":"info","@message":"shelf_item.door (0): Action complete: action.shelf_ring.bell","@module":"terraform.ui","@timestamp":"<time>","hook":{"action":{"addr":"action.shelf_ring.bell","module":"","action":"action.shelf_ring.bell","implied_provider":"shelf","action_type":"shelf_ring","action_name":"bell","action_key":null},"lifecycle":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"trigger_index":0,"actions_index":0,"trigger_event":"AfterUpdate"}},"type":"action_complete"}
      {"@level":"info","@message":"shelf_item.door: Modifying... [id=item-door]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"action":"update","id_key":"id","id_value":"item-door"},"type":"apply_start"}
      {"@level":"info","@message":"shelf_item.door: Modifications complete after <took> [id=item-door]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"action":"update","id_key":"id","id_value":"item-door","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"Apply complete! Resources: 0 added, 1 changed, 0 destroyed. Actions: 1 invoked.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"action_invocation":1,"operation":"apply"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 0","@module":"terraform.ui","@timestamp":"<time>","outputs":{},"type":"outputs"}

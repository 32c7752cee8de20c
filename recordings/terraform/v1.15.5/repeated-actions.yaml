format: 2
scenario: repeated-actions
description: An update triggers two actions twice each, and gets a value that only an action marks as secret. The plan does not state what actions do, so the approval covers what their code reads.
repository: octo-org/shop
cluster: none
versions: {terraform: v1.15.5}
digest: sha256:68f2569745e5625db0c447ad90ce4890cbdd654ccbb33f3e1866038fe45f8a46
scenario_digest: sha256:9c628c0f97b10388d0b1f88421254e1b
steps:
- preview: preview
  files:
    shop/main.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      resource "terraform_data" "for_action" { input = "read by an action" }
      action "shelf_ring" "twice" {
        config { text = terraform_data.for_action.output }
      }
      action "shelf_ring" "marked" {
        config { text = sensitive(lower("ONLY-IN-THE-ACTION")) }
      }
      resource "shelf_item" "door" {
        name   = "door"
        region = "only-in-the-action"
        lifecycle {
          action_trigger {
            events  = [after_update]
            actions = [action.shelf_ring.twice, action.shelf_ring.marked]
          }
          action_trigger {
            events  = [after_update]
            actions = [action.shelf_ring.marked, action.shelf_ring.twice]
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
    stdout: &version |
      {
        "terraform_version": "1.15.5",
        "platform": "linux_amd64",
        "provider_selections": {},
        "terraform_outdated": false
      }
  - run: terraform init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |
      Initializing provider plugins found in the configuration...
      - terraform.io/builtin/terraform is built in to Terraform
      - Finding latest version of example.test/acme/shelf...
      - Installing example.test/acme/shelf v1.0.0...
      - Installed example.test/acme/shelf v1.0.0 (unauthenticated)

      Initializing the backend...

      Initializing provider plugins found in the state...
      - terraform.io/builtin/terraform is built in to Terraform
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
    stdout: &plan |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"shelf_item.door: Plan to update","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"planned action invocation: action.shelf_ring.twice","@module":"terraform.ui","@timestamp":"<time>","invocation":{"action_addr":{"addr":"action.shelf_ring.twice","module":"","action":"action.shelf_ring.twice","implied_provider":"shelf","action_type":"shelf_ring","action_name":"twice","action_key":null},"lifecycle_trigger":{"triggering_resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"triggering_event":"AfterUpdate","action_trigger_block_index":0,"actions_list_index":0}},"type":"planned_action_invocation"}
      {"@level":"info","@message":"planned action invocation: action.shelf_ring.marked","@module":"terraform.ui","@timestamp":"<time>","invocation":{"action_addr":{"addr":"action.shelf_ring.marked","module":"","action":"action.shelf_ring.marked","implied_provider":"shelf","action_type":"shelf_ring","action_name":"marked","action_key":null},"lifecycle_trigger":{"triggering_resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"triggering_event":"AfterUpdate","action_trigger_block_index":0,"actions_list_index":1}},"type":"planned_action_invocation"}
      {"@level":"info","@message":"planned action invocation: action.shelf_ring.marked","@module":"terraform.ui","@timestamp":"<time>","invocation":{"action_addr":{"addr":"action.shelf_ring.marked","module":"","action":"action.shelf_ring.marked","implied_provider":"shelf","action_type":"shelf_ring","action_name":"marked","action_key":null},"lifecycle_trigger":{"triggering_resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"triggering_event":"AfterUpdate","action_trigger_block_index":1,"actions_list_index":0}},"type":"planned_action_invocation"}
      {"@level":"info","@message":"planned action invocation: action.shelf_ring.twice","@module":"terraform.ui","@timestamp":"<time>","invocation":{"action_addr":{"addr":"action.shelf_ring.twice","module":"","action":"action.shelf_ring.twice","implied_provider":"shelf","action_type":"shelf_ring","action_name":"twice","action_key":null},"lifecycle_trigger":{"triggering_resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"triggering_event":"AfterUpdate","action_trigger_block_index":1,"actions_list_index":1}},"type":"planned_action_invocation"}
      {"@level":"info","@message":"Plan: 0 to add, 1 to change, 0 to destroy. Actions: 4 to invoke.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"action_invocation":4,"operation":"plan"},"type":"change_summary"}
  - run: terraform plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan-2 |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"shelf_item.door: Refreshing state... [id=item-door]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"id_key":"id","id_value":"item-door"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.door: Refresh complete [id=item-door]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"id_key":"id","id_value":"item-door"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.for_action: Refreshing state... [id=<id-1>]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.for_action","module":"","resource":"terraform_data.for_action","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"for_action","resource_key":null},"id_key":"id","id_value":"<id-1>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.for_action: Refresh complete [id=<id-1>]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.for_action","module":"","resource":"terraform_data.for_action","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"for_action","resource_key":null},"id_key":"id","id_value":"<id-1>"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.door: Plan to update","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"planned action invocation: action.shelf_ring.twice","@module":"terraform.ui","@timestamp":"<time>","invocation":{"action_addr":{"addr":"action.shelf_ring.twice","module":"","action":"action.shelf_ring.twice","implied_provider":"shelf","action_type":"shelf_ring","action_name":"twice","action_key":null},"lifecycle_trigger":{"triggering_resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"triggering_event":"AfterUpdate","action_trigger_block_index":0,"actions_list_index":0}},"type":"planned_action_invocation"}
      {"@level":"info","@message":"planned action invocation: action.shelf_ring.marked","@module":"terraform.ui","@timestamp":"<time>","invocation":{"action_addr":{"addr":"action.shelf_ring.marked","module":"","action":"action.shelf_ring.marked","implied_provider":"shelf","action_type":"shelf_ring","action_name":"marked","action_key":null},"lifecycle_trigger":{"triggering_resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"triggering_event":"AfterUpdate","action_trigger_block_index":0,"actions_list_index":1}},"type":"planned_action_invocation"}
      {"@level":"info","@message":"planned action invocation: action.shelf_ring.marked","@module":"terraform.ui","@timestamp":"<time>","invocation":{"action_addr":{"addr":"action.shelf_ring.marked","module":"","action":"action.shelf_ring.marked","implied_provider":"shelf","action_type":"shelf_ring","action_name":"marked","action_key":null},"lifecycle_trigger":{"triggering_resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"triggering_event":"AfterUpdate","action_trigger_block_index":1,"actions_list_index":0}},"type":"planned_action_invocation"}
      {"@level":"info","@message":"planned action invocation: action.shelf_ring.twice","@module":"terraform.ui","@timestamp":"<time>","invocation":{"action_addr":{"addr":"action.shelf_ring.twice","module":"","action":"action.shelf_ring.twice","implied_provider":"shelf","action_type":"shelf_ring","action_name":"twice","action_key":null},"lifecycle_trigger":{"triggering_resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"triggering_event":"AfterUpdate","action_trigger_block_index":1,"actions_list_index":1}},"type":"planned_action_invocation"}
      {"@level":"info","@message":"Plan: 0 to add, 1 to change, 0 to destroy. Actions: 4 to invoke.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"action_invocation":4,"operation":"plan"},"type":"change_summary"}
  - run: terraform show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &show |
      {"format_version":"1.2","terraform_version":"1.15.5","planned_values":{"root_module":{"resources":[{"address":"shelf_item.door","mode":"managed","type":"shelf_item","name":"door","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"id":"item-door","labels":null,"name":"door","password":null,"region":"only-in-the-action","rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}},{"address":"terraform_data.for_action","mode":"managed","type":"terraform_data","name":"for_action","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-1>","input":"read by an action","output":"read by an action","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"shelf_item.door","mode":"managed","type":"shelf_item","name":"door","provider_name":"example.test/acme/shelf","change":{"actions":["update"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://door"},"any":null,"id":"item-door","labels":null,"name":"door","password":null,"region":"north","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after":{"any":null,"id":"item-door","labels":null,"name":"door","password":null,"region":"only-in-the-action","rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{"access":true,"revision":true,"rule":[],"step":[]},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}},{"address":"terraform_data.for_action","mode":"managed","type":"terraform_data","name":"for_action","provider_name":"terraform.io/builtin/terraform","change":{"actions":["no-op"],"before":{"id":"<id-1>","input":"read by an action","output":"read by an action","triggers_replace":null},"after":{"id":"<id-1>","input":"read by an action","output":"read by an action","triggers_replace":null},"after_unknown":{},"before_sensitive":{},"after_sensitive":{}}}],"action_invocations":[{"address":"action.shelf_ring.twice","type":"shelf_ring","name":"twice","config_values":{"text":"read by an action"},"config_sensitive":{},"config_unknown":{},"provider_name":"example.test/acme/shelf","lifecycle_action_trigger":{"triggering_resource_address":"shelf_item.door","action_trigger_event":"AfterUpdate","action_trigger_block_index":0,"actions_list_index":0}},{"address":"action.shelf_ring.marked","type":"shelf_ring","name":"marked","config_values":{"text":"only-in-the-action"},"config_sensitive":{"text":true},"config_unknown":{},"provider_name":"example.test/acme/shelf","lifecycle_action_trigger":{"triggering_resource_address":"shelf_item.door","action_trigger_event":"AfterUpdate","action_trigger_block_index":0,"actions_list_index":1}},{"address":"action.shelf_ring.marked","type":"shelf_ring","name":"marked","config_values":{"text":"only-in-the-action"},"config_sensitive":{"text":true},"config_unknown":{},"provider_name":"example.test/acme/shelf","lifecycle_action_trigger":{"triggering_resource_address":"shelf_item.door","action_trigger_event":"AfterUpdate","action_trigger_block_index":1,"actions_list_index":0}},{"address":"action.shelf_ring.twice","type":"shelf_ring","name":"twice","config_values":{"text":"read by an action"},"config_sensitive":{},"config_unknown":{},"provider_name":"example.test/acme/shelf","lifecycle_action_trigger":{"triggering_resource_address":"shelf_item.door","action_trigger_event":"AfterUpdate","action_trigger_block_index":1,"actions_list_index":1}}],"prior_state":{"format_version":"1.0","terraform_version":"1.15.5","values":{"root_module":{"resources":[{"address":"shelf_item.door","mode":"managed","type":"shelf_item","name":"door","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://door"},"any":null,"id":"item-door","labels":null,"name":"door","password":null,"region":"north","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}},{"address":"terraform_data.for_action","mode":"managed","type":"terraform_data","name":"for_action","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-1>","input":"read by an action","output":"read by an action","triggers_replace":null},"sensitive_values":{}}]}}},"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"},"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"shelf_item.door","mode":"managed","type":"shelf_item","name":"door","provider_config_key":"shelf","expressions":{"name":{"constant_value":"door"},"region":{"constant_value":"only-in-the-action"}},"schema_version":0},{"address":"terraform_data.for_action","mode":"managed","type":"terraform_data","name":"for_action","provider_config_key":"terraform","expressions":{"input":{"constant_value":"read by an action"}},"schema_version":0}],"actions":[{"address":"action.shelf_ring.marked","type":"shelf_ring","name":"marked","provider_config_key":"shelf"},{"address":"action.shelf_ring.twice","type":"shelf_ring","name":"twice","provider_config_key":"shelf"}]}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}
- deploy: deploy
  commands:
  - run: terraform version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: terraform init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: terraform plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan-2
  - run: terraform show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *show
  - run: terraform apply -input=false -no-color -json -lock-timeout=5m <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"shelf_item.door: Plan to update","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.door.trigger[0]: Action started: action.shelf_ring.marked","@module":"terraform.ui","@timestamp":"<time>","hook":{"action":{"addr":"action.shelf_ring.marked","module":"","action":"action.shelf_ring.marked","implied_provider":"shelf","action_type":"shelf_ring","action_name":"marked","action_key":null},"lifecycle":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"trigger_index":0,"actions_index":1,"trigger_event":"AfterUpdate"}},"type":"action_start"}
      {"@level":"info","@message":"shelf_item.door (0): action.shelf_ring.marked - rang","@module":"terraform.ui","@timestamp":"<time>","hook":{"action":{"addr":"action.shelf_ring.marked","module":"","action":"action.shelf_ring.marked","implied_provider":"shelf","action_type":"shelf_ring","action_name":"marked","action_key":null},"message":"rang","lifecycle":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"trigger_index":0,"actions_index":1,"trigger_event":"AfterUpdate"}},"type":"action_progress"}
      {"@level":"info","@message":"shelf_item.door (0): Action complete: action.shelf_ring.marked","@module":"terraform.ui","@timestamp":"<time>","hook":{"action":{"addr":"action.shelf_ring.marked","module":"","action":"action.shelf_ring.marked","implied_provider":"shelf","action_type":"shelf_ring","action_name":"marked","action_key":null},"lifecycle":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"trigger_index":0,"actions_index":1,"trigger_event":"AfterUpdate"}},"type":"action_complete"}
      {"@level":"info","@message":"shelf_item.door.trigger[1]: Action started: action.shelf_ring.marked","@module":"terraform.ui","@timestamp":"<time>","hook":{"action":{"addr":"action.shelf_ring.marked","module":"","action":"action.shelf_ring.marked","implied_provider":"shelf","action_type":"shelf_ring","action_name":"marked","action_key":null},"lifecycle":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"trigger_index":1,"actions_index":0,"trigger_event":"AfterUpdate"}},"type":"action_start"}
      {"@level":"info","@message":"shelf_item.door (1): action.shelf_ring.marked - rang","@module":"terraform.ui","@timestamp":"<time>","hook":{"action":{"addr":"action.shelf_ring.marked","module":"","action":"action.shelf_ring.marked","implied_provider":"shelf","action_type":"shelf_ring","action_name":"marked","action_key":null},"message":"rang","lifecycle":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"trigger_index":1,"actions_index":0,"trigger_event":"AfterUpdate"}},"type":"action_progress"}
      {"@level":"info","@message":"shelf_item.door (1): Action complete: action.shelf_ring.marked","@module":"terraform.ui","@timestamp":"<time>","hook":{"action":{"addr":"action.shelf_ring.marked","module":"","action":"action.shelf_ring.marked","implied_provider":"shelf","action_type":"shelf_ring","action_name":"marked","action_key":null},"lifecycle":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"trigger_index":1,"actions_index":0,"trigger_event":"AfterUpdate"}},"type":"action_complete"}
      {"@level":"info","@message":"shelf_item.door.trigger[0]: Action started: action.shelf_ring.twice","@module":"terraform.ui","@timestamp":"<time>","hook":{"action":{"addr":"action.shelf_ring.twice","module":"","action":"action.shelf_ring.twice","implied_provider":"shelf","action_type":"shelf_ring","action_name":"twice","action_key":null},"lifecycle":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"trigger_index":0,"actions_index":0,"trigger_event":"AfterUpdate"}},"type":"action_start"}
      {"@level":"info","@message":"shelf_item.door (0): action.shelf_ring.twice - rang","@module":"terraform.ui","@timestamp":"<time>","hook":{"action":{"addr":"action.shelf_ring.twice","module":"","action":"action.shelf_ring.twice","implied_provider":"shelf","action_type":"shelf_ring","action_name":"twice","action_key":null},"message":"rang","lifecycle":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"trigger_index":0,"actions_index":0,"trigger_event":"AfterUpdate"}},"type":"action_progress"}
      {"@level":"info","@message":"shelf_item.door (0): Action complete: action.shelf_ring.twice","@module":"terraform.ui","@timestamp":"<time>","hook":{"action":{"addr":"action.shelf_ring.twice","module":"","action":"action.shelf_ring.twice","implied_provider":"shelf","action_type":"shelf_ring","action_name":"twice","action_key":null},"lifecycle":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"trigger_index":0,"actions_index":0,"trigger_event":"AfterUpdate"}},"type":"action_complete"}
      {"@level":"info","@message":"shelf_item.door.trigger[1]: Action started: action.shelf_ring.twice","@module":"terraform.ui","@timestamp":"<time>","hook":{"action":{"addr":"action.shelf_ring.twice","module":"","action":"action.shelf_ring.twice","implied_provider":"shelf","action_type":"shelf_ring","action_name":"twice","action_key":null},"lifecycle":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"trigger_index":1,"actions_index":1,"trigger_event":"AfterUpdate"}},"type":"action_start"}
      {"@level":"info","@message":"shelf_item.door (1): action.shelf_ring.twice - rang","@module":"terraform.ui","@timestamp":"<time>","hook":{"action":{"addr":"action.shelf_ring.twice","module":"","action":"action.shelf_ring.twice","implied_provider":"shelf","action_type":"shelf_ring","action_name":"twice","action_key":null},"message":"rang","lifecycle":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"trigger_index":1,"actions_index":1,"trigger_event":"AfterUpdate"}},"type":"action_progress"}
      {"@level":"info","@message":"shelf_item.door (1): Action complete: action.shelf_ring.twice","@module":"terraform.ui","@timestamp":"<time>","hook":{"action":{"addr":"action.shelf_ring.twice","module":"","action":"action.shelf_ring.twice","implied_provider":"shelf","action_type":"shelf_ring","action_name":"twice","action_key":null},"lifecycle":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"trigger_index":1,"actions_index":1,"trigger_event":"AfterUpdate"}},"type":"action_complete"}
      {"@level":"info","@message":"shelf_item.door: Modifying... [id=item-door]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"action":"update","id_key":"id","id_value":"item-door"},"type":"apply_start"}
      {"@level":"info","@message":"shelf_item.door: Modifications complete after <took> [id=item-door]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.door","module":"","resource":"shelf_item.door","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"door","resource_key":null},"action":"update","id_key":"id","id_value":"item-door","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"Apply complete! Resources: 0 added, 1 changed, 0 destroyed. Actions: 4 invoked.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"action_invocation":4,"operation":"apply"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 0","@module":"terraform.ui","@timestamp":"<time>","outputs":{},"type":"outputs"}

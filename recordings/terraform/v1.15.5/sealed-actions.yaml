format: 2
scenario: sealed-actions
description: An action makes the approval cover all inputs, although no object has an unknown argument, and it keeps the row from going out by rule. Its secret is marked nowhere else.
repository: octo-org/shop
cluster: none
versions: {terraform: v1.15.5}
digest: sha256:a40285f3db1b2e755918ce019db18afbb744c1cda6cce16bff5573b4a05e5a3c
scenario_digest: sha256:fc6ba8f43fc45a0f70f88550d443e522
steps:
- preview: preview
  files:
    shop/bell.txt: |-
      CANARY-secret-bell
    shop/main.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      resource "terraform_data" "db" {
        lifecycle {
          action_trigger {
            events  = [after_create]
            actions = [action.shelf_ring.marked, action.shelf_ring.computed]
          }
        }
      }
      action "shelf_ring" "marked" {
        config { text = sensitive(file("bell.txt")) }
      }
      action "shelf_ring" "computed" {
        config { text = fileexists(lower("ABSENT")) ? "a" : "b" }
      }
    sluiceway.yaml: |
      stacks:
      - path: shop
        tool: terraform
        options:
          localState: true
        autoDeploy:
        - op: update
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
      - terraform.io/builtin/terraform is built in to Terraform
      - Finding latest version of example.test/acme/shelf...
      - Installing example.test/acme/shelf v1.0.0...
      - Installed example.test/acme/shelf v1.0.0 (unauthenticated)

      Initializing the backend...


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
      {"@level":"info","@message":"terraform_data.db: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"planned action invocation: action.shelf_ring.marked","@module":"terraform.ui","@timestamp":"<time>","invocation":{"action_addr":{"addr":"action.shelf_ring.marked","module":"","action":"action.shelf_ring.marked","implied_provider":"shelf","action_type":"shelf_ring","action_name":"marked","action_key":null},"lifecycle_trigger":{"triggering_resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"triggering_event":"AfterCreate","action_trigger_block_index":0,"actions_list_index":0}},"type":"planned_action_invocation"}
      {"@level":"info","@message":"planned action invocation: action.shelf_ring.computed","@module":"terraform.ui","@timestamp":"<time>","invocation":{"action_addr":{"addr":"action.shelf_ring.computed","module":"","action":"action.shelf_ring.computed","implied_provider":"shelf","action_type":"shelf_ring","action_name":"computed","action_key":null},"lifecycle_trigger":{"triggering_resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"triggering_event":"AfterCreate","action_trigger_block_index":0,"actions_list_index":1}},"type":"planned_action_invocation"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy. Actions: 2 to invoke.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"action_invocation":2,"operation":"plan"},"type":"change_summary"}
  - run: terraform plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: terraform show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.15.5","planned_values":{"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}}],"action_invocations":[{"address":"action.shelf_ring.marked","type":"shelf_ring","name":"marked","config_values":{"text":"CANARY-secret-bell"},"config_sensitive":{"text":true},"config_unknown":{},"provider_name":"example.test/acme/shelf","lifecycle_action_trigger":{"triggering_resource_address":"terraform_data.db","action_trigger_event":"AfterCreate","action_trigger_block_index":0,"actions_list_index":0}},{"address":"action.shelf_ring.computed","type":"shelf_ring","name":"computed","config_values":{"text":"b"},"config_sensitive":{},"config_unknown":{},"provider_name":"example.test/acme/shelf","lifecycle_action_trigger":{"triggering_resource_address":"terraform_data.db","action_trigger_event":"AfterCreate","action_trigger_block_index":0,"actions_list_index":1}}],"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"},"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_config_key":"terraform","schema_version":0}],"actions":[{"address":"action.shelf_ring.computed","type":"shelf_ring","name":"computed","provider_config_key":"shelf"},{"address":"action.shelf_ring.marked","type":"shelf_ring","name":"marked","provider_config_key":"shelf"}]}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}

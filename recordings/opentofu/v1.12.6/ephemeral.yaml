format: 2
scenario: ephemeral
description: An ephemeral variable is not in the plan, so the deploy gets the var file again. An ephemeral resource is no change.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:37a25550b2d242b1a46defd68f0746ea10ba0d3e53a0b06f76c3a29c5bd48d4d
steps:
- deploy: deploy
  files:
    shop/login.tfvars: |
      login = "CANARY-credentials-login"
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
      variable "login" {
        type      = string
        ephemeral = true
      }
      ephemeral "shelf_token" "session" {}
      resource "shelf_item" "client" {
        name      = "client"
        secret_wo = "${var.login}:${ephemeral.shelf_token.session.value}"
      }
    sluiceway.yaml: |
      stacks:
      - path: shop
        tool: opentofu
        options:
          localState: true
          varFiles:
          - login.tfvars
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: &version |
      {
        "terraform_version": "1.12.6",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color -var-file=login.tfvars
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |2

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
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan> -var-file=login.tfvars
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"ephemeral.shelf_token.session: Opening...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.session","module":"","resource":"ephemeral.shelf_token.session","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"session","resource_key":null},"Msg":"Opening..."},"type":"ephemeral_action_started"}
      {"@level":"info","@message":"ephemeral.shelf_token.session: Open complete","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.session","module":"","resource":"ephemeral.shelf_token.session","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"session","resource_key":null},"Msg":"Open complete"},"type":"ephemeral_action_complete"}
      {"@level":"info","@message":"ephemeral.shelf_token.session: Closing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.session","module":"","resource":"ephemeral.shelf_token.session","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"session","resource_key":null},"Msg":"Closing..."},"type":"ephemeral_action_started"}
      {"@level":"info","@message":"ephemeral.shelf_token.session: Close complete","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.session","module":"","resource":"ephemeral.shelf_token.session","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"session","resource_key":null},"Msg":"Close complete"},"type":"ephemeral_action_complete"}
      {"@level":"info","@message":"shelf_item.app: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.app","module":"","resource":"shelf_item.app","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"app","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.client: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.client","module":"","resource":"shelf_item.client","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"client","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.db: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 3 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":3,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed> -var-file=login.tfvars
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: tofu show -json -var-file=login.tfvars <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"root_module":{"resources":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"labels":null,"name":"app","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner"},"tags_all":{"banner":"CANARY-app-banner"},"wait":null,"zone":null},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}}},{"address":"shelf_item.client","mode":"managed","type":"shelf_item","name":"client","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"labels":null,"name":"client","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}}]}},"resource_changes":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_name":"example.test/acme/shelf","change":{"actions":["create"],"before":null,"after":{"any":null,"labels":null,"name":"app","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner"},"tags_all":{"banner":"CANARY-app-banner"},"wait":null,"zone":null},"after_unknown":{"access":true,"id":true,"revision":true,"rule":[],"step":[],"tags":{"db":true},"tags_all":{"db":true}},"before_sensitive":false,"after_sensitive":{"access":{},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}}}},{"address":"shelf_item.client","mode":"managed","type":"shelf_item","name":"client","provider_name":"example.test/acme/shelf","change":{"actions":["create"],"before":null,"after":{"any":null,"labels":null,"name":"client","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{"access":true,"id":true,"revision":true,"rule":[],"step":[]},"before_sensitive":false,"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["create"],"before":null,"after":{"any":null,"labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after_unknown":{"access":true,"id":true,"revision":true,"rule":[],"step":[]},"before_sensitive":false,"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}}],"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"}},"root_module":{"resources":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_config_key":"shelf","expressions":{"name":{"constant_value":"app"},"tags":{"references":["shelf_item.db.id","shelf_item.db"]}},"schema_version":0},{"address":"shelf_item.client","mode":"managed","type":"shelf_item","name":"client","provider_config_key":"shelf","expressions":{"name":{"constant_value":"client"},"secret_wo":{"references":["var.login","ephemeral.shelf_token.session.value","ephemeral.shelf_token.session"]}},"schema_version":0},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_config_key":"shelf","expressions":{"name":{"constant_value":"db"},"password":{"constant_value":"CANARY-credentials-password"},"size":{"constant_value":10},"zone":{"constant_value":"north"}},"schema_version":0},{"address":"ephemeral.shelf_token.session","mode":"ephemeral","type":"shelf_token","name":"session","provider_config_key":"shelf","schema_version":0}],"variables":{"login":{"type":"string","required":true,"ephemeral":true}}}},"relevant_attributes":[{"resource":"ephemeral.shelf_token.session","attribute":["value"]},{"resource":"shelf_item.db","attribute":["id"]}],"timestamp":"<time>","errored":false}
  - run: tofu apply -input=false -no-color -json -lock-timeout=5m -var-file=login.tfvars <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.app: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.app","module":"","resource":"shelf_item.app","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"app","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.client: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.client","module":"","resource":"shelf_item.client","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"client","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.db: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"ephemeral.shelf_token.session: Opening...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.session","module":"","resource":"ephemeral.shelf_token.session","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"session","resource_key":null},"Msg":"Opening..."},"type":"ephemeral_action_started"}
      {"@level":"info","@message":"ephemeral.shelf_token.session: Open complete","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.session","module":"","resource":"ephemeral.shelf_token.session","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"session","resource_key":null},"Msg":"Open complete"},"type":"ephemeral_action_complete"}
      {"@level":"info","@message":"ephemeral.shelf_token.session: Closing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.session","module":"","resource":"ephemeral.shelf_token.session","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"session","resource_key":null},"Msg":"Closing..."},"type":"ephemeral_action_started"}
      {"@level":"info","@message":"ephemeral.shelf_token.session: Close complete","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.session","module":"","resource":"ephemeral.shelf_token.session","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"session","resource_key":null},"Msg":"Close complete"},"type":"ephemeral_action_complete"}
      {"@level":"info","@message":"shelf_item.app: Creating...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.app","module":"","resource":"shelf_item.app","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"app","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"shelf_item.app: Creation complete after <took> [id=item-app]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.app","module":"","resource":"shelf_item.app","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"app","resource_key":null},"action":"create","id_key":"id","id_value":"item-app","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"shelf_item.client: Creating...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.client","module":"","resource":"shelf_item.client","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"client","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"shelf_item.client: Creation complete after <took> [id=item-client]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.client","module":"","resource":"shelf_item.client","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"client","resource_key":null},"action":"create","id_key":"id","id_value":"item-client","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"shelf_item.db: Creating...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"shelf_item.db: Creation complete after <took> [id=item-db]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"create","id_key":"id","id_value":"item-db","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"Apply complete! Resources: 3 added, 0 changed, 0 destroyed.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":3,"change":0,"import":0,"remove":0,"forget":0,"operation":"apply"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 0","@module":"tofu.ui","@timestamp":"<time>","outputs":{},"type":"outputs"}
- preview: after
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color -var-file=login.tfvars
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan> -var-file=login.tfvars
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"ephemeral.shelf_token.session: Opening...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.session","module":"","resource":"ephemeral.shelf_token.session","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"session","resource_key":null},"Msg":"Opening..."},"type":"ephemeral_action_started"}
      {"@level":"info","@message":"ephemeral.shelf_token.session: Open complete","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.session","module":"","resource":"ephemeral.shelf_token.session","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"session","resource_key":null},"Msg":"Open complete"},"type":"ephemeral_action_complete"}
      {"@level":"info","@message":"ephemeral.shelf_token.session: Closing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.session","module":"","resource":"ephemeral.shelf_token.session","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"session","resource_key":null},"Msg":"Closing..."},"type":"ephemeral_action_started"}
      {"@level":"info","@message":"ephemeral.shelf_token.session: Close complete","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"ephemeral.shelf_token.session","module":"","resource":"ephemeral.shelf_token.session","implied_provider":"shelf","resource_type":"shelf_token","resource_name":"session","resource_key":null},"Msg":"Close complete"},"type":"ephemeral_action_complete"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}

format: 2
scenario: move
description: Two objects get new addresses, and one of them changes as well.
repository: octo-org/shop
cluster: none
versions: {terraform: v1.14.9}
digest: sha256:4cd13b0d6bfc4c64b275026336ef6ccd06db7ffc4de098903210eb2bb909428c
steps:
- preview: preview
  files:
    shop/main.tf: |
      resource "terraform_data" "options" {
        input = { greeting = "CANARY-settings-welcome", pages = 2 }
      }

      resource "terraform_data" "account" {
        input = sensitive("CANARY-credentials-token")
      }
    shop/more.tf: |
      moved {
        from = terraform_data.settings
        to   = terraform_data.options
      }
      moved {
        from = terraform_data.login
        to   = terraform_data.account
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
        "terraform_version": "1.14.9",
        "platform": "linux_amd64",
        "provider_selections": {},
        "terraform_outdated": false
      }
  - run: terraform init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      Initializing the backend...
      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to Terraform

      Terraform has been successfully initialized!
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"Terraform 1.14.9","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.14.9","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.account: Plan to move","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.account","module":"","resource":"terraform_data.account","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"account","resource_key":null},"previous_resource":{"addr":"terraform_data.login","module":"","resource":"terraform_data.login","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"login","resource_key":null},"action":"move"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.options: Plan to update","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.options","module":"","resource":"terraform_data.options","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"options","resource_key":null},"previous_resource":{"addr":"terraform_data.settings","module":"","resource":"terraform_data.settings","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"settings","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 1 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
  - run: terraform plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"Terraform 1.14.9","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.14.9","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.account: Refreshing state... [id=<id-1>]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.account","module":"","resource":"terraform_data.account","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"account","resource_key":null},"id_key":"id","id_value":"<id-1>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.account: Refresh complete [id=<id-1>]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.account","module":"","resource":"terraform_data.account","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"account","resource_key":null},"id_key":"id","id_value":"<id-1>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.options: Refreshing state... [id=<id-2>]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.options","module":"","resource":"terraform_data.options","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"options","resource_key":null},"id_key":"id","id_value":"<id-2>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.options: Refresh complete [id=<id-2>]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.options","module":"","resource":"terraform_data.options","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"options","resource_key":null},"id_key":"id","id_value":"<id-2>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.account: Plan to move","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.account","module":"","resource":"terraform_data.account","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"account","resource_key":null},"previous_resource":{"addr":"terraform_data.login","module":"","resource":"terraform_data.login","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"login","resource_key":null},"action":"move"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.options: Plan to update","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.options","module":"","resource":"terraform_data.options","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"options","resource_key":null},"previous_resource":{"addr":"terraform_data.settings","module":"","resource":"terraform_data.settings","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"settings","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 1 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
  - run: terraform show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.14.9","planned_values":{"root_module":{"resources":[{"address":"terraform_data.account","mode":"managed","type":"terraform_data","name":"account","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-1>","input":"CANARY-credentials-token","output":"CANARY-credentials-token","triggers_replace":null},"sensitive_values":{"input":true}},{"address":"terraform_data.options","mode":"managed","type":"terraform_data","name":"options","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-2>","input":{"greeting":"CANARY-settings-welcome","pages":2},"triggers_replace":null},"sensitive_values":{"input":{},"output":{}}}]}},"resource_changes":[{"address":"terraform_data.account","previous_address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"account","provider_name":"terraform.io/builtin/terraform","change":{"actions":["no-op"],"before":{"id":"<id-1>","input":"CANARY-credentials-token","output":"CANARY-credentials-token","triggers_replace":null},"after":{"id":"<id-1>","input":"CANARY-credentials-token","output":"CANARY-credentials-token","triggers_replace":null},"after_unknown":{},"before_sensitive":{"input":true},"after_sensitive":{"input":true}}},{"address":"terraform_data.options","previous_address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"options","provider_name":"terraform.io/builtin/terraform","change":{"actions":["update"],"before":{"id":"<id-2>","input":{"greeting":"CANARY-settings-greeting","pages":2},"output":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"after":{"id":"<id-2>","input":{"greeting":"CANARY-settings-welcome","pages":2},"triggers_replace":null},"after_unknown":{"input":{},"output":true},"before_sensitive":{"input":{},"output":{}},"after_sensitive":{"input":{},"output":{}}}}],"prior_state":{"format_version":"1.0","terraform_version":"1.14.9","values":{"root_module":{"resources":[{"address":"terraform_data.account","mode":"managed","type":"terraform_data","name":"account","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-1>","input":"CANARY-credentials-token","output":"CANARY-credentials-token","triggers_replace":null},"sensitive_values":{"input":true}},{"address":"terraform_data.options","mode":"managed","type":"terraform_data","name":"options","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-2>","input":{"greeting":"CANARY-settings-greeting","pages":2},"output":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"sensitive_values":{"input":{},"output":{}}}]}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.account","mode":"managed","type":"terraform_data","name":"account","provider_config_key":"terraform","expressions":{"input":{}},"schema_version":0},{"address":"terraform_data.options","mode":"managed","type":"terraform_data","name":"options","provider_config_key":"terraform","expressions":{"input":{"constant_value":{"greeting":"CANARY-settings-welcome","pages":2}}},"schema_version":0}]}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}

format: 2
scenario: forget
description: An object leaves the state and is not deleted.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.11.5}
digest: sha256:aeb22d89380c8f31dc357b68b7fc29e3a94a00f2fb141292e5439f3b8aa4c6cc
steps:
- preview: preview
  files:
    shop/main.tf: |
      resource "terraform_data" "settings" {
        input = { greeting = "CANARY-settings-greeting", pages = 2 }
      }

      resource "terraform_data" "login" {
        input = sensitive("CANARY-credentials-token")
      }
    shop/more.tf: |
      removed {
        from = terraform_data.old
        lifecycle { destroy = false }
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

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.old: Plan to remove","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.old","module":"","resource":"terraform_data.old","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"old","resource_key":null},"action":"remove","reason":"delete_because_no_resource_config"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy, 1 to forget.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":1,"operation":"plan"},"type":"change_summary"}
      {"@level":"warn","@message":"Warning: Resource going to be removed from the state","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"warning","summary":"Resource going to be removed from the state","detail":"After this plan gets applied, the resource terraform_data.old will not be managed anymore by OpenTofu.\n\nIn case you want to manage the resource again, you will have to import it."},"type":"diagnostic"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.login: Refreshing state... [id=<id-1>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.login","module":"","resource":"terraform_data.login","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"login","resource_key":null},"id_key":"id","id_value":"<id-1>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.login: Refresh complete [id=<id-1>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.login","module":"","resource":"terraform_data.login","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"login","resource_key":null},"id_key":"id","id_value":"<id-1>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.old: Refreshing state... [id=<id-2>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.old","module":"","resource":"terraform_data.old","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"old","resource_key":null},"id_key":"id","id_value":"<id-2>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.old: Refresh complete [id=<id-2>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.old","module":"","resource":"terraform_data.old","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"old","resource_key":null},"id_key":"id","id_value":"<id-2>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.settings: Refreshing state... [id=<id-3>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.settings","module":"","resource":"terraform_data.settings","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"settings","resource_key":null},"id_key":"id","id_value":"<id-3>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.settings: Refresh complete [id=<id-3>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.settings","module":"","resource":"terraform_data.settings","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"settings","resource_key":null},"id_key":"id","id_value":"<id-3>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.old: Plan to remove","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.old","module":"","resource":"terraform_data.old","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"old","resource_key":null},"action":"remove","reason":"delete_because_no_resource_config"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy, 1 to forget.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":1,"operation":"plan"},"type":"change_summary"}
      {"@level":"warn","@message":"Warning: Resource going to be removed from the state","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"warning","summary":"Resource going to be removed from the state","detail":"After this plan gets applied, the resource terraform_data.old will not be managed anymore by OpenTofu.\n\nIn case you want to manage the resource again, you will have to import it."},"type":"diagnostic"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.11.5","planned_values":{"root_module":{"resources":[{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-1>","input":"CANARY-credentials-token","output":"CANARY-credentials-token","triggers_replace":null},"sensitive_values":{"input":true}},{"address":"terraform_data.old","mode":"managed","type":"terraform_data","name":"old","provider_name":"terraform.io/builtin/terraform","schema_version":0,"sensitive_values":false},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-3>","input":{"greeting":"CANARY-settings-greeting","pages":2},"output":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"sensitive_values":{"input":{},"output":{}}}]}},"resource_changes":[{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_name":"terraform.io/builtin/terraform","change":{"actions":["no-op"],"before":{"id":"<id-1>","input":"CANARY-credentials-token","output":"CANARY-credentials-token","triggers_replace":null},"after":{"id":"<id-1>","input":"CANARY-credentials-token","output":"CANARY-credentials-token","triggers_replace":null},"after_unknown":{},"before_sensitive":{"input":true},"after_sensitive":{"input":true}}},{"address":"terraform_data.old","mode":"managed","type":"terraform_data","name":"old","provider_name":"terraform.io/builtin/terraform","change":{"actions":["forget"],"before":{"id":"<id-2>","input":null,"output":null,"triggers_replace":null},"after":null,"after_unknown":{},"before_sensitive":{},"after_sensitive":false},"action_reason":"delete_because_no_resource_config"},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_name":"terraform.io/builtin/terraform","change":{"actions":["no-op"],"before":{"id":"<id-3>","input":{"greeting":"CANARY-settings-greeting","pages":2},"output":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"after":{"id":"<id-3>","input":{"greeting":"CANARY-settings-greeting","pages":2},"output":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"after_unknown":{},"before_sensitive":{"input":{},"output":{}},"after_sensitive":{"input":{},"output":{}}}}],"prior_state":{"format_version":"1.0","terraform_version":"1.11.5","values":{"root_module":{"resources":[{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-1>","input":"CANARY-credentials-token","output":"CANARY-credentials-token","triggers_replace":null},"sensitive_values":{"input":true}},{"address":"terraform_data.old","mode":"managed","type":"terraform_data","name":"old","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-2>","input":null,"output":null,"triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-3>","input":{"greeting":"CANARY-settings-greeting","pages":2},"output":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"sensitive_values":{"input":{},"output":{}}}]}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_config_key":"terraform","expressions":{"input":{}},"schema_version":0},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_config_key":"terraform","expressions":{"input":{"constant_value":{"greeting":"CANARY-settings-greeting","pages":2}}},"schema_version":0}]}},"timestamp":"<time>","errored":false}

format: 2
scenario: outputs-only
description: 'No object changes, but outputs do: one is new, one gone, one has another value, and one becomes secret.'
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.11.5}
digest: sha256:a47789370fa2b318b893620a276f41f0e107c02105fe679d6203bd42a1167442
steps:
- deploy: deploy
  files:
    shop/main.tf: |
      resource "terraform_data" "settings" {
        input = { greeting = "CANARY-settings-greeting", pages = 2 }
      }

      resource "terraform_data" "login" {
        input = sensitive("CANARY-credentials-token")
      }
    shop/more.tf: |
      output "new" { value = 1 }
      output "url" { value = "CANARY-output-second" }
      output "token" {
        value     = "CANARY-output-token"
        sensitive = true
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
    stdout: &version |
      {
        "terraform_version": "1.11.5",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |2

      Initializing the backend...

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 4","@module":"tofu.ui","@timestamp":"<time>","outputs":{"gone":{"sensitive":false,"action":"delete"},"new":{"sensitive":false,"action":"create"},"token":{"sensitive":true,"action":"update"},"url":{"sensitive":false,"action":"update"}},"type":"outputs"}
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.login: Refreshing state... [id=<id-1>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.login","module":"","resource":"terraform_data.login","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"login","resource_key":null},"id_key":"id","id_value":"<id-1>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.login: Refresh complete [id=<id-1>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.login","module":"","resource":"terraform_data.login","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"login","resource_key":null},"id_key":"id","id_value":"<id-1>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.settings: Refreshing state... [id=<id-2>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.settings","module":"","resource":"terraform_data.settings","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"settings","resource_key":null},"id_key":"id","id_value":"<id-2>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.settings: Refresh complete [id=<id-2>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.settings","module":"","resource":"terraform_data.settings","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"settings","resource_key":null},"id_key":"id","id_value":"<id-2>"},"type":"refresh_complete"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 4","@module":"tofu.ui","@timestamp":"<time>","outputs":{"gone":{"sensitive":false,"action":"delete"},"new":{"sensitive":false,"action":"create"},"token":{"sensitive":true,"action":"update"},"url":{"sensitive":false,"action":"update"}},"type":"outputs"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.11.5","planned_values":{"outputs":{"new":{"sensitive":false,"type":"number","value":1},"token":{"sensitive":true,"type":"string","value":"CANARY-output-token"},"url":{"sensitive":false,"type":"string","value":"CANARY-output-second"}},"root_module":{"resources":[{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-1>","input":"CANARY-credentials-token","output":"CANARY-credentials-token","triggers_replace":null},"sensitive_values":{"input":true}},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-2>","input":{"greeting":"CANARY-settings-greeting","pages":2},"output":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"sensitive_values":{"input":{},"output":{}}}]}},"resource_changes":[{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_name":"terraform.io/builtin/terraform","change":{"actions":["no-op"],"before":{"id":"<id-1>","input":"CANARY-credentials-token","output":"CANARY-credentials-token","triggers_replace":null},"after":{"id":"<id-1>","input":"CANARY-credentials-token","output":"CANARY-credentials-token","triggers_replace":null},"after_unknown":{},"before_sensitive":{"input":true},"after_sensitive":{"input":true}}},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_name":"terraform.io/builtin/terraform","change":{"actions":["no-op"],"before":{"id":"<id-2>","input":{"greeting":"CANARY-settings-greeting","pages":2},"output":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"after":{"id":"<id-2>","input":{"greeting":"CANARY-settings-greeting","pages":2},"output":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"after_unknown":{},"before_sensitive":{"input":{},"output":{}},"after_sensitive":{"input":{},"output":{}}}}],"output_changes":{"gone":{"actions":["delete"],"before":1,"after":null,"after_unknown":false,"before_sensitive":false,"after_sensitive":false},"new":{"actions":["create"],"before":null,"after":1,"after_unknown":false,"before_sensitive":false,"after_sensitive":false},"token":{"actions":["update"],"before":"CANARY-output-token","after":"CANARY-output-token","after_unknown":false,"before_sensitive":true,"after_sensitive":true},"url":{"actions":["update"],"before":"CANARY-output-first","after":"CANARY-output-second","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.11.5","values":{"outputs":{"gone":{"sensitive":false,"value":1,"type":"number"},"new":{"sensitive":false,"value":1,"type":"number"},"token":{"sensitive":true,"value":"CANARY-output-token","type":"string"},"url":{"sensitive":false,"value":"CANARY-output-second","type":"string"}},"root_module":{"resources":[{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-1>","input":"CANARY-credentials-token","output":"CANARY-credentials-token","triggers_replace":null},"sensitive_values":{"input":true}},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-2>","input":{"greeting":"CANARY-settings-greeting","pages":2},"output":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"sensitive_values":{"input":{},"output":{}}}]}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"new":{"expression":{"constant_value":1}},"token":{"sensitive":true,"expression":{"constant_value":"CANARY-output-token"}},"url":{"expression":{"constant_value":"CANARY-output-second"}}},"resources":[{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_config_key":"terraform","expressions":{"input":{}},"schema_version":0},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_config_key":"terraform","expressions":{"input":{"constant_value":{"greeting":"CANARY-settings-greeting","pages":2}}},"schema_version":0}]}},"timestamp":"<time>","errored":false}
  - run: tofu apply -input=false -no-color -json -lock-timeout=5m <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"Apply complete! Resources: 0 added, 0 changed, 0 destroyed.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"apply"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 3","@module":"tofu.ui","@timestamp":"<time>","outputs":{"new":{"sensitive":false,"type":"number","value":1},"token":{"sensitive":true,"type":"string"},"url":{"sensitive":false,"type":"string","value":"CANARY-output-second"}},"type":"outputs"}
- preview: after
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 3","@module":"tofu.ui","@timestamp":"<time>","outputs":{"new":{"sensitive":false,"action":"noop"},"token":{"sensitive":true,"action":"noop"},"url":{"sensitive":false,"action":"noop"}},"type":"outputs"}

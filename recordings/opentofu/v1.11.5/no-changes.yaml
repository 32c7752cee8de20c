format: 2
scenario: no-changes
description: The state is what the code says. An output that stays is no change.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.11.5}
digest: sha256:269116f7f7b2dc3c96e12e5db55d6ade61bfafa17bccdb0d7ebce4f921bdda42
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
      output "note" { value = "CANARY-output-note" }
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
  - run: tofu plan -input=false -no-color -json -refresh=false -lock-timeout=60s -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"note":{"sensitive":false,"action":"noop"}},"type":"outputs"}
  - run: tofu show -json <plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.11.5","planned_values":{"outputs":{"note":{"sensitive":false,"type":"string","value":"CANARY-output-note"}},"root_module":{"resources":[{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-1>","input":"CANARY-credentials-token","output":"CANARY-credentials-token","triggers_replace":null},"sensitive_values":{"input":true}},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-2>","input":{"greeting":"CANARY-settings-greeting","pages":2},"output":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"sensitive_values":{"input":{},"output":{}}}]}},"resource_changes":[{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_name":"terraform.io/builtin/terraform","change":{"actions":["no-op"],"before":{"id":"<id-1>","input":"CANARY-credentials-token","output":"CANARY-credentials-token","triggers_replace":null},"after":{"id":"<id-1>","input":"CANARY-credentials-token","output":"CANARY-credentials-token","triggers_replace":null},"after_unknown":{},"before_sensitive":{"input":true},"after_sensitive":{"input":true}}},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_name":"terraform.io/builtin/terraform","change":{"actions":["no-op"],"before":{"id":"<id-2>","input":{"greeting":"CANARY-settings-greeting","pages":2},"output":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"after":{"id":"<id-2>","input":{"greeting":"CANARY-settings-greeting","pages":2},"output":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"after_unknown":{},"before_sensitive":{"input":{},"output":{}},"after_sensitive":{"input":{},"output":{}}}}],"output_changes":{"note":{"actions":["no-op"],"before":"CANARY-output-note","after":"CANARY-output-note","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.11.5","values":{"outputs":{"note":{"sensitive":false,"value":"CANARY-output-note","type":"string"}},"root_module":{"resources":[{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-1>","input":"CANARY-credentials-token","output":"CANARY-credentials-token","triggers_replace":null},"sensitive_values":{"input":true}},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-2>","input":{"greeting":"CANARY-settings-greeting","pages":2},"output":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"sensitive_values":{"input":{},"output":{}}}]}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"note":{"expression":{"constant_value":"CANARY-output-note"}}},"resources":[{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_config_key":"terraform","expressions":{"input":{}},"schema_version":0},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_config_key":"terraform","expressions":{"input":{"constant_value":{"greeting":"CANARY-settings-greeting","pages":2}}},"schema_version":0}]}},"timestamp":"<time>","errored":false}

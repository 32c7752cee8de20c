format: 2
scenario: check-fails
description: A check with a data source fails. The stack is in sync, with a note that does not quote the check.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.11.5}
digest: sha256:bc17bacadc80e9e8ef84dc30b5b4bc3d9d60f6a0952296def8da131a20cb4034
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
      check "network" {
        data "terraform_remote_state" "network" {
          backend  = "local"
          config   = { path = "network.json" }
          defaults = { ready = false }
        }
        assert {
          condition     = data.terraform_remote_state.network.outputs.ready
          error_message = "CANARY-check-message"
        }
      }
    shop/network.json: |
      {"version": 4, "serial": 1, "lineage": "network", "outputs": {}, "resources": []}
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
      {"@level":"info","@message":"data.terraform_remote_state.network: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refresh complete after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Plan to read","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read","reason":"read_because_check_nested"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"warn","@message":"Warning: Check block assertion failed","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"warning","summary":"Check block assertion failed","detail":"CANARY-check-message","range":{"filename":"more.tf","start":{"line":8,"column":21,"byte":194},"end":{"line":8,"column":70,"byte":243}},"snippet":{"context":"check \"network\"","code":"    condition     = data.terraform_remote_state.network.outputs.ready","start_line":8,"highlight_start_offset":20,"highlight_end_offset":69,"values":[{"traversal":"data.terraform_remote_state.network.outputs.ready","statement":"is false"}]}},"type":"diagnostic"}
  - run: tofu show -json <plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.11.5","planned_values":{"root_module":{"resources":[{"address":"data.terraform_remote_state.network","mode":"data","type":"terraform_remote_state","name":"network","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"backend":"local","config":{"path":"network.json"},"defaults":{"ready":false},"outputs":{"ready":false},"workspace":null},"sensitive_values":{"config":{},"defaults":{},"outputs":{}}},{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-1>","input":"CANARY-credentials-token","output":"CANARY-credentials-token","triggers_replace":null},"sensitive_values":{"input":true}},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-2>","input":{"greeting":"CANARY-settings-greeting","pages":2},"output":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"sensitive_values":{"input":{},"output":{}}}]}},"resource_changes":[{"address":"data.terraform_remote_state.network","mode":"data","type":"terraform_remote_state","name":"network","provider_name":"terraform.io/builtin/terraform","change":{"actions":["read"],"before":null,"after":{"backend":"local","config":{"path":"network.json"},"defaults":{"ready":false},"outputs":{"ready":false},"workspace":null},"after_unknown":{},"before_sensitive":false,"after_sensitive":{"config":{},"defaults":{},"outputs":{}}},"action_reason":"read_because_check_nested"},{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_name":"terraform.io/builtin/terraform","change":{"actions":["no-op"],"before":{"id":"<id-1>","input":"CANARY-credentials-token","output":"CANARY-credentials-token","triggers_replace":null},"after":{"id":"<id-1>","input":"CANARY-credentials-token","output":"CANARY-credentials-token","triggers_replace":null},"after_unknown":{},"before_sensitive":{"input":true},"after_sensitive":{"input":true}}},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_name":"terraform.io/builtin/terraform","change":{"actions":["no-op"],"before":{"id":"<id-2>","input":{"greeting":"CANARY-settings-greeting","pages":2},"output":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"after":{"id":"<id-2>","input":{"greeting":"CANARY-settings-greeting","pages":2},"output":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"after_unknown":{},"before_sensitive":{"input":{},"output":{}},"after_sensitive":{"input":{},"output":{}}}}],"prior_state":{"format_version":"1.0","terraform_version":"1.11.5","values":{"root_module":{"resources":[{"address":"data.terraform_remote_state.network","mode":"data","type":"terraform_remote_state","name":"network","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"backend":"local","config":{"path":"network.json"},"defaults":{"ready":false},"outputs":{"ready":false},"workspace":null},"sensitive_values":{"config":{},"defaults":{},"outputs":{}}},{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-1>","input":"CANARY-credentials-token","output":"CANARY-credentials-token","triggers_replace":null},"sensitive_values":{"input":true}},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-2>","input":{"greeting":"CANARY-settings-greeting","pages":2},"output":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"sensitive_values":{"input":{},"output":{}}}]}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_config_key":"terraform","expressions":{"input":{}},"schema_version":0},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_config_key":"terraform","expressions":{"input":{"constant_value":{"greeting":"CANARY-settings-greeting","pages":2}}},"schema_version":0},{"address":"data.terraform_remote_state.network","mode":"data","type":"terraform_remote_state","name":"network","provider_config_key":"terraform","expressions":{"backend":{"constant_value":"local"},"config":{"constant_value":{"path":"network.json"}},"defaults":{"constant_value":{"ready":false}}},"schema_version":0}]}},"checks":[{"address":{"kind":"check","name":"network","to_display":"check.network"},"status":"fail","instances":[{"address":{"to_display":"check.network"},"status":"fail","problems":[{"message":"CANARY-check-message"}]}]}],"timestamp":"<time>","errored":false}

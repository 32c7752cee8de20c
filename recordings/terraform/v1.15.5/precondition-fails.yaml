format: 2
scenario: precondition-fails
description: After a good plan, a precondition fails. The tool still writes half a plan, which must not be shown.
repository: octo-org/shop
cluster: none
versions: {terraform: v1.15.5}
digest: sha256:47fd20e577375f090d70ad6691ce55bb2ad660e16f5e6631686266f0ba964a31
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
      variable "mode" { default = "CANARY-mode-good" }
      resource "terraform_data" "guarded" {
        lifecycle {
          precondition {
            condition     = endswith(var.mode, "good")
            error_message = "The mode is wrong."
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

      Initializing the backend...



      Terraform has been successfully initialized!
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"terraform_data.guarded: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.guarded","module":"","resource":"terraform_data.guarded","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"guarded","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.login: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.login","module":"","resource":"terraform_data.login","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"login","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.settings: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.settings","module":"","resource":"terraform_data.settings","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"settings","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 3 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":3,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
  - run: terraform plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: terraform show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.15.5","variables":{"mode":{"value":"CANARY-mode-good"}},"planned_values":{"root_module":{"resources":[{"address":"terraform_data.guarded","mode":"managed","type":"terraform_data","name":"guarded","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"CANARY-credentials-token","triggers_replace":null},"sensitive_values":{"input":true}},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"sensitive_values":{"input":{},"output":{}}}]}},"resource_changes":[{"address":"terraform_data.guarded","mode":"managed","type":"terraform_data","name":"guarded","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}},{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":"CANARY-credentials-token","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{"input":true}}},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"after_unknown":{"id":true,"input":{},"output":true},"before_sensitive":false,"after_sensitive":{"input":{},"output":{}}}}],"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.guarded","mode":"managed","type":"terraform_data","name":"guarded","provider_config_key":"terraform","schema_version":0},{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_config_key":"terraform","expressions":{"input":{}},"schema_version":0},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_config_key":"terraform","expressions":{"input":{"constant_value":{"greeting":"CANARY-settings-greeting","pages":2}}},"schema_version":0}],"variables":{"mode":{"default":"CANARY-mode-good"}}}},"checks":[{"address":{"kind":"resource","mode":"managed","name":"guarded","to_display":"terraform_data.guarded","type":"terraform_data"},"status":"pass","instances":[{"address":{"to_display":"terraform_data.guarded"},"status":"pass"}]}],"timestamp":"<time>","applyable":true,"complete":true,"errored":false}
- preview: failed
  files:
    shop/more.tf: |
      variable "mode" { default = "CANARY-mode-bad" }
      resource "terraform_data" "guarded" {
        lifecycle {
          precondition {
            condition     = endswith(var.mode, "good")
            error_message = "The mode is wrong."
          }
        }
      }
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
    exit: 1
    stdout: |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"terraform_data.login: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.login","module":"","resource":"terraform_data.login","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"login","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.settings: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.settings","module":"","resource":"terraform_data.settings","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"settings","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 2 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":2,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"error","@message":"Error: Resource precondition failed","@module":"terraform.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Resource precondition failed","detail":"The mode is wrong.","range":{"filename":"more.tf","start":{"line":5,"column":23,"byte":141},"end":{"line":5,"column":49,"byte":167}},"snippet":{"context":"resource \"terraform_data\" \"guarded\"","code":"      condition     = endswith(var.mode, \"good\")","start_line":5,"highlight_start_offset":22,"highlight_end_offset":48,"values":[{"traversal":"var.mode","statement":"is \"CANARY-mode-bad\""}]}},"type":"diagnostic"}
  - run: terraform state pull
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}

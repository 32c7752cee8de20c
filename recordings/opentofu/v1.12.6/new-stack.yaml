format: 2
scenario: new-stack
description: Nothing is deployed yet, and a module has keys with dots, blanks and quotes.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:fd4075de6a38d068bf54176c3173dd58c38bb7a714ab7a3252709685ecc886fa
steps:
- preview: preview
  files:
    net/main.tf: |
      resource "terraform_data" "vpc" {
        for_each = { "a.b/c \"q\"" = 1 }
      }
    shop/main.tf: |
      resource "terraform_data" "settings" {
        input = { greeting = "CANARY-settings-greeting", pages = 2 }
      }

      resource "terraform_data" "login" {
        input = sensitive("CANARY-credentials-token")
      }
    shop/more.tf: |
      module "net" {
        source   = "../net"
        for_each = toset(["eu.1"])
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
        "terraform_version": "1.12.6",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...
      Initializing modules...
      - net in ../net

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"module.net[\"eu.1\"].terraform_data.vpc[\"a.b/c \\\"q\\\"\"]: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"module.net[\"eu.1\"].terraform_data.vpc[\"a.b/c \\\"q\\\"\"]","module":"module.net[\"eu.1\"]","resource":"terraform_data.vpc[\"a.b/c \\\"q\\\"\"]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"vpc","resource_key":"a.b/c \"q\""},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.login: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.login","module":"","resource":"terraform_data.login","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"login","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.settings: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.settings","module":"","resource":"terraform_data.settings","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"settings","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 3 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":3,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"root_module":{"resources":[{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"CANARY-credentials-token","triggers_replace":null},"sensitive_values":{"input":true}},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"sensitive_values":{"input":{},"output":{}}}],"child_modules":[{"resources":[{"address":"module.net[\"eu.1\"].terraform_data.vpc[\"a.b/c \\\"q\\\"\"]","mode":"managed","type":"terraform_data","name":"vpc","index":"a.b/c \"q\"","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}],"address":"module.net[\"eu.1\"]"}]}},"resource_changes":[{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":"CANARY-credentials-token","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{"input":true}}},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"after_unknown":{"id":true,"input":{},"output":true},"before_sensitive":false,"after_sensitive":{"input":{},"output":{}}}},{"address":"module.net[\"eu.1\"].terraform_data.vpc[\"a.b/c \\\"q\\\"\"]","module_address":"module.net[\"eu.1\"]","mode":"managed","type":"terraform_data","name":"vpc","index":"a.b/c \"q\"","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}}],"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_config_key":"terraform","expressions":{"input":{}},"schema_version":0},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_config_key":"terraform","expressions":{"input":{"constant_value":{"greeting":"CANARY-settings-greeting","pages":2}}},"schema_version":0}],"module_calls":{"net":{"source":"../net","module":{"resources":[{"address":"terraform_data.vpc","mode":"managed","type":"terraform_data","name":"vpc","provider_config_key":"terraform","schema_version":0,"for_each_expression":{"constant_value":{"a.b/c \"q\"":1}}}]}}}}},"timestamp":"<time>","errored":false}

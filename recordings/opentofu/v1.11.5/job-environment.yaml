format: 2
scenario: job-environment
description: The job's environment gives the tool flags, variables, a workspace and backend settings. Secrets from each source are masked in an error, and some environments are refused.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.11.5}
digest: sha256:8b284acee08865576dd0bf13b0fc10a9081f2460703b7c9a71ca3e4d24f61214
scenario_digest: sha256:3e3fab6bd94f03c51f72a5b9c8b417bc
steps:
- preview: masked
  files:
    shop/a.auto.tfvars.json: |-
      {"auto_file": "CANARY-credentials-auto-file"}
    shop/flag.tfvars: |-
      flag_file = "CANARY-credentials-flag-file"
    shop/main.tf: |
      terraform {
        backend "local" {}
      }
      variable "default_file" { sensitive = true }
      variable "auto_file" { sensitive = true }
      variable "flag_file" { sensitive = true }
      variable "flag" { sensitive = true }
      variable "map" {
        type      = map(any)
        sensitive = true
      }
      variable "session" {
        ephemeral = true
        default   = ["CANARY-credentials-session", true, 123456]
      }
      variable "plain" { default = ["plain-value", 654321] }
      locals {
        db_password = "CANARY-credentials-by-name"
        marked      = [sensitive("CANARY-credentials-by-call"), lower("in-another-call")]
        token_names = "not-a-token"
        quoted = <<-EOT
          CANARY-credentials-default-file CANARY-credentials-auto-file CANARY-credentials-flag-file
          CANARY-credentials-flag CANARY-credentials-key CANARY-credentials-map CANARY-credentials-session 123456
          CANARY-credentials-by-name CANARY-credentials-by-call plain-value
          Kept: unused-file true 654321 in-another-call not-a-token
        EOT
      }
      resource "terraform_data" "guarded" {
        lifecycle {
          precondition {
            condition     = var.plain[0] == ""
            error_message = local.quoted
          }
        }
      }
    shop/state.tfbackend: |-
      workspace_dir = "states"
    shop/terraform.tfvars: |-
      default_file = "CANARY-credentials-default-file"
    shop/unused.tfvars: |-
      flag_file = "unused-file"
    sluiceway.yaml: |
      stacks:
      - path: shop
        tool: opentofu
        options:
          backendConfigFiles:
          - state.tfbackend
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: &version |
      {
        "terraform_version": "1.11.5",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color -backend-config=state.tfbackend
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...

      Successfully configured the backend "local"! OpenTofu will automatically
      use this backend unless the backend configuration changes.

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"error","@message":"Error: Resource precondition failed","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Resource precondition failed","detail":"CANARY-credentials-default-file CANARY-credentials-auto-file CANARY-credentials-flag-file\nCANARY-credentials-flag CANARY-credentials-key CANARY-credentials-map CANARY-credentials-session 123456\nCANARY-credentials-by-name CANARY-credentials-by-call plain-value\nKept: unused-file true 654321 in-another-call not-a-token","range":{"filename":"main.tf","start":{"line":31,"column":23,"byte":1039},"end":{"line":31,"column":41,"byte":1057}},"snippet":{"context":"resource \"terraform_data\" \"guarded\"","code":"      condition     = var.plain[0] == \"\"","start_line":31,"highlight_start_offset":22,"highlight_end_offset":40,"values":[{"traversal":"var.plain[0]","statement":"is \"plain-value\""}]},"difference":{"before":"plain-value","after":"","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"type":"diagnostic"}
  - run: tofu state pull
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
- preview: target
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
- preview: apply-flag
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
- preview: show-flag
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
- preview: function-in-init
  files:
    shop/main.tf: |
      variable "key" { default = "CANARY-credentials-in-init" }
      variable "other" {
        sensitive = true
        default   = "CANARY-credentials-other"
      }
      terraform {
        backend "local" { path = parseint(upper(var.key), 10) }
      }
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color -backend-config=state.tfbackend
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |2

      Initializing the backend...
    stderr: |2+

      Error: Invalid function argument

        on main.tf line 7, in terraform:
         7:   backend "local" { path = parseint(upper(var.key), 10) }
          ├────────────────
          │ while calling parseint(number, base)
          │ var.key is "CANARY-credentials-in-init"

      Invalid value for "number" parameter: cannot parse
      "CANARY-CREDENTIALS-IN-INIT" as a base 10 integer.

- deploy: in-ci
  files:
    shop/a.auto.tfvars.json: null
    shop/main.tf: |-
      resource "terraform_data" "one" {}
    shop/state.tfbackend: |-
      # empty
    shop/terraform.tfvars: null
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color -backend-config=state.tfbackend
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |2

      Initializing the backend...

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu


      Warning: Missing backend configuration

      -backend-config was used without a "backend" block in the configuration.

      If you intended to override the default local backend configuration,
      no action is required, but you may add an explicit backend block to your
      configuration to clear this warning:

      terraform {
        backend "local" {}
      }

      However, if you intended to override a defined backend, please verify that
      the backend configuration is present and valid.


      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.one: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.one","module":"","resource":"terraform_data.one","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"one","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &show |
      {"format_version":"1.2","terraform_version":"1.11.5","planned_values":{"root_module":{"resources":[{"address":"terraform_data.one","mode":"managed","type":"terraform_data","name":"one","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.one","mode":"managed","type":"terraform_data","name":"one","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}}],"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.one","mode":"managed","type":"terraform_data","name":"one","provider_config_key":"terraform","schema_version":0}]}},"timestamp":"<time>","errored":false}
- deploy: not-in-ci
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color -backend-config=state.tfbackend
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *show
  - run: tofu apply -input=false -no-color -json -lock-timeout=5m <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.one: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.one","module":"","resource":"terraform_data.one","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"one","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.one: Creating...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.one","module":"","resource":"terraform_data.one","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"one","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"terraform_data.one: Creation complete after <took> [id=<id-1>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.one","module":"","resource":"terraform_data.one","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"one","resource_key":null},"action":"create","id_key":"id","id_value":"<id-1>","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"Apply complete! Resources: 1 added, 0 changed, 0 destroyed.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"forget":0,"operation":"apply"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 0","@module":"tofu.ui","@timestamp":"<time>","outputs":{},"type":"outputs"}

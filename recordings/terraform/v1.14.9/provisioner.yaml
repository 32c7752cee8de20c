format: 2
scenario: provisioner
description: A provisioner runs a command that prints a secret and a workflow command. Neither is relayed.
repository: octo-org/shop
cluster: none
versions: {terraform: v1.14.9}
digest: sha256:d171ab2fb7c1439828a5fc9265ebb5409222fe2bbb146ae75e074d60c0685773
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
      resource "terraform_data" "setup" {
        provisioner "local-exec" { command = "echo CANARY-credentials-printed; echo ::set-env name=X::y" }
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
    stdout: &plan |
      {"@level":"info","@message":"Terraform 1.14.9","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.14.9","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.login: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.login","module":"","resource":"terraform_data.login","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"login","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.settings: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.settings","module":"","resource":"terraform_data.settings","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"settings","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.setup: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.setup","module":"","resource":"terraform_data.setup","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"setup","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 3 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":3,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
  - run: terraform plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: terraform show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.14.9","planned_values":{"root_module":{"resources":[{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"CANARY-credentials-token","triggers_replace":null},"sensitive_values":{"input":true}},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"sensitive_values":{"input":{},"output":{}}},{"address":"terraform_data.setup","mode":"managed","type":"terraform_data","name":"setup","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":"CANARY-credentials-token","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{"input":true}}},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"after_unknown":{"id":true,"input":{},"output":true},"before_sensitive":false,"after_sensitive":{"input":{},"output":{}}}},{"address":"terraform_data.setup","mode":"managed","type":"terraform_data","name":"setup","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}}],"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_config_key":"terraform","expressions":{"input":{}},"schema_version":0},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_config_key":"terraform","expressions":{"input":{"constant_value":{"greeting":"CANARY-settings-greeting","pages":2}}},"schema_version":0},{"address":"terraform_data.setup","mode":"managed","type":"terraform_data","name":"setup","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"constant_value":"echo CANARY-credentials-printed; echo ::set-env name=X::y"}}}],"schema_version":0}]}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}
  - run: terraform apply -input=false -no-color -json -lock-timeout=5m <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"Terraform 1.14.9","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.14.9","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.login: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.login","module":"","resource":"terraform_data.login","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"login","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.settings: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.settings","module":"","resource":"terraform_data.settings","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"settings","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.setup: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.setup","module":"","resource":"terraform_data.setup","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"setup","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.login: Creating...","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.login","module":"","resource":"terraform_data.login","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"login","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"terraform_data.login: Creation complete after <took> [id=<id-1>]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.login","module":"","resource":"terraform_data.login","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"login","resource_key":null},"action":"create","id_key":"id","id_value":"<id-1>","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"terraform_data.settings: Creating...","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.settings","module":"","resource":"terraform_data.settings","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"settings","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"terraform_data.settings: Creation complete after <took> [id=<id-2>]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.settings","module":"","resource":"terraform_data.settings","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"settings","resource_key":null},"action":"create","id_key":"id","id_value":"<id-2>","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"terraform_data.setup: Creating...","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.setup","module":"","resource":"terraform_data.setup","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"setup","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"terraform_data.setup: Provisioning with 'local-exec'...","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.setup","module":"","resource":"terraform_data.setup","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"setup","resource_key":null},"provisioner":"local-exec"},"type":"provision_start"}
      {"@level":"info","@message":"terraform_data.setup: (local-exec): Executing: [\"/bin/sh\" \"-c\" \"echo CANARY-credentials-printed; echo ::set-env name=X::y\"]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.setup","module":"","resource":"terraform_data.setup","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"setup","resource_key":null},"provisioner":"local-exec","output":"Executing: [\"/bin/sh\" \"-c\" \"echo CANARY-credentials-printed; echo ::set-env name=X::y\"]"},"type":"provision_progress"}
      {"@level":"info","@message":"terraform_data.setup: (local-exec): CANARY-credentials-printed","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.setup","module":"","resource":"terraform_data.setup","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"setup","resource_key":null},"provisioner":"local-exec","output":"CANARY-credentials-printed"},"type":"provision_progress"}
      {"@level":"info","@message":"terraform_data.setup: (local-exec): ::set-env name=X::y","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.setup","module":"","resource":"terraform_data.setup","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"setup","resource_key":null},"provisioner":"local-exec","output":"::set-env name=X::y"},"type":"provision_progress"}
      {"@level":"info","@message":"terraform_data.setup: (local-exec) Provisioning complete","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.setup","module":"","resource":"terraform_data.setup","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"setup","resource_key":null},"provisioner":"local-exec"},"type":"provision_complete"}
      {"@level":"info","@message":"terraform_data.setup: Creation complete after <took> [id=<id-3>]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.setup","module":"","resource":"terraform_data.setup","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"setup","resource_key":null},"action":"create","id_key":"id","id_value":"<id-3>","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"Apply complete! Resources: 3 added, 0 changed, 0 destroyed.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":3,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"apply"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 0","@module":"terraform.ui","@timestamp":"<time>","outputs":{},"type":"outputs"}

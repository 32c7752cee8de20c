format: 2
scenario: set-and-outputs
description: A stack takes literals, a variable of the environment and the outputs of another stack. It waits for them, and its hash covers them. Text arrives as it is, and an ephemeral variable reaches the apply.
repository: octo-org/shop
cluster: none
versions: {terraform: v1.15.5}
digest: sha256:c97264d68a8d4554a80bae981ded06b699b292a7d6e26fb516c31c9311f77976
scenario_digest: sha256:dee2cd551dfc55b9de1079b62f31f6c9
steps:
- preview: waits
  files:
    app/app.tfvars: |-
      tag = "overridden"
    app/main.tf: |
      variable "text" {}
      variable "sizes" {}
      variable "tag" {}
      variable "host" {}
      variable "password" { sensitive = true }
      variable "login" {
        ephemeral = true
        validation {
          condition     = endswith(var.login, "login")
          error_message = "It did not arrive."
        }
      }
      resource "terraform_data" "app" {
        input = { text = var.text, sizes = var.sizes, tag = var.tag, host = var.host, url = "db://${var.password}" }
      }
    careless/main.tf: |-
      variable "password" {}
    net/main.tf: |
      output "host" { value = { name = "db.internal", port = 5432 } }
      output "nothing" { value = null }
      output "password" {
        value     = "CANARY-secret-output"
        sensitive = true
      }
    shop/main.tf: |
      resource "terraform_data" "settings" {
        input = { greeting = "CANARY-settings-greeting", pages = 2 }
      }

      resource "terraform_data" "login" {
        input = sensitive("CANARY-credentials-token")
      }
    sluiceway.yaml: |
      stacks:
      - path: net
        tool: terraform
        options:
          localState: true
          workspace: prod
      - path: app
        tool: terraform
        options:
          localState: true
          varFiles:
          - app.tfvars
        set:
          text: '${not} %{a} "template"

            {{ x }}'
          sizes:
            value:
              small: 1
              large:
              - 2.5
              - true
          tag:
            env: IMAGE_TAG
          host:
            stack: net
            output: host
          password:
            stack: net
            output: password
          login:
            env: LOGIN
            secret: true
      - path: careless
        tool: terraform
        set:
          password:
            stack: net
            output: password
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
    in: <root>/net
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: prod}
    stdout: |
      Initializing provider plugins found in the configuration...

      Initializing the backend...



      Terraform has been successfully initialized!
  - run: terraform state pull
    in: <root>/net
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: prod}
- preview: careless
  commands:
  - run: terraform version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: terraform init -input=false -no-color
    in: <root>/net
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: prod}
    stdout: &init |
      Initializing provider plugins found in the configuration...

      Initializing the backend...

      Initializing provider plugins found in the state...


      Terraform has been successfully initialized!
  - run: terraform state pull
    in: <root>/net
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: prod}
    stdout: &state |+
      {
        "version": 4,
        "terraform_version": "1.15.5",
        "serial": 1,
        "lineage": "<id-1>",
        "outputs": {
          "host": {
            "value": {
              "name": "db.internal",
              "port": 5432
            },
            "type": [
              "object",
              {
                "name": "string",
                "port": "number"
              }
            ]
          },
          "password": {
            "value": "CANARY-secret-output",
            "type": "string",
            "sensitive": true
          }
        },
        "resources": [],
        "check_results": null
      }

- deploy: deploy
  commands:
  - run: terraform version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: terraform init -input=false -no-color
    in: <root>/net
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: prod}
    stdout: *init
  - run: terraform state pull
    in: <root>/net
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: prod}
    stdout: *state
  - run: terraform init -input=false -no-color -var-file=app.tfvars -var-file=<set>
    in: <root>/app
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      Initializing provider plugins found in the configuration...
      - terraform.io/builtin/terraform is built in to Terraform

      Initializing the backend...



      Terraform has been successfully initialized!
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan> -var-file=app.tfvars -var-file=<set>
    in: <root>/app
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"terraform_data.app: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.app","module":"","resource":"terraform_data.app","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"app","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
  - run: terraform plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed> -var-file=app.tfvars -var-file=<set>
    in: <root>/app
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: terraform show -json -var-file=app.tfvars -var-file=<set> <plan-refreshed>
    in: <root>/app
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.15.5","variables":{"host":{"value":{"name":"db.internal","port":5432}},"password":{"value":"CANARY-secret-output"},"sizes":{"value":{"large":[2.5,true],"small":1}},"tag":{"value":"1e10"},"text":{"value":"${not} %{a} \"template\"\n{{ x }}"}},"planned_values":{"root_module":{"resources":[{"address":"terraform_data.app","mode":"managed","type":"terraform_data","name":"app","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":{"host":{"name":"db.internal","port":5432},"sizes":{"large":[2.5,true],"small":1},"tag":"1e10","text":"${not} %{a} \"template\"\n{{ x }}","url":"db://CANARY-secret-output"},"triggers_replace":null},"sensitive_values":{"input":{"host":{},"sizes":{"large":[false,false]},"url":true},"output":{}}}]}},"resource_changes":[{"address":"terraform_data.app","mode":"managed","type":"terraform_data","name":"app","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":{"host":{"name":"db.internal","port":5432},"sizes":{"large":[2.5,true],"small":1},"tag":"1e10","text":"${not} %{a} \"template\"\n{{ x }}","url":"db://CANARY-secret-output"},"triggers_replace":null},"after_unknown":{"id":true,"input":{"host":{},"sizes":{"large":[false,false]}},"output":true},"before_sensitive":false,"after_sensitive":{"input":{"host":{},"sizes":{"large":[false,false]},"url":true},"output":{}}}}],"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.app","mode":"managed","type":"terraform_data","name":"app","provider_config_key":"terraform","expressions":{"input":{"references":["var.text","var.sizes","var.tag","var.host","var.password"]}},"schema_version":0}],"variables":{"host":{},"login":{},"password":{"sensitive":true},"sizes":{},"tag":{},"text":{}}}},"checks":[{"address":{"kind":"var","name":"login","to_display":"var.login"},"status":"pass","instances":[{"address":{"to_display":"var.login"},"status":"pass"}]}],"timestamp":"<time>","applyable":true,"complete":true,"errored":false}
  - run: terraform apply -input=false -no-color -json -lock-timeout=5m -var-file=app.tfvars -var-file=<set> <plan-refreshed>
    in: <root>/app
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"terraform_data.app: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.app","module":"","resource":"terraform_data.app","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"app","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.app: Creating...","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.app","module":"","resource":"terraform_data.app","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"app","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"terraform_data.app: Creation complete after <took> [id=<id-2>]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.app","module":"","resource":"terraform_data.app","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"app","resource_key":null},"action":"create","id_key":"id","id_value":"<id-2>","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"Apply complete! Resources: 1 added, 0 changed, 0 destroyed.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"apply"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 0","@module":"terraform.ui","@timestamp":"<time>","outputs":{},"type":"outputs"}
- preview: changing
  files:
    net/main.tf: |
      output "host" { value = { name = "db.internal", port = 6432 } }
      output "nothing" { value = null }
      output "password" {
        value     = "CANARY-secret-output"
        sensitive = true
      }
  commands:
  - run: terraform version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: terraform init -input=false -no-color
    in: <root>/net
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: prod}
    stdout: *init
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/net
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: prod}
    stdout: &plan-2 |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 3","@module":"terraform.ui","@timestamp":"<time>","outputs":{"host":{"sensitive":false,"action":"update"},"nothing":{"sensitive":false,"action":"noop"},"password":{"sensitive":true,"action":"noop"}},"type":"outputs"}
  - run: terraform plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/net
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: prod}
    stdout: *plan-2
  - run: terraform show -json <plan-refreshed>
    in: <root>/net
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: prod}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.15.5","planned_values":{"outputs":{"host":{"sensitive":false,"type":["object",{"name":"string","port":"number"}],"value":{"name":"db.internal","port":6432}},"nothing":{"sensitive":false,"type":"dynamic","value":null},"password":{"sensitive":true,"type":"string","value":"CANARY-secret-output"}},"root_module":{}},"output_changes":{"host":{"actions":["update"],"before":{"name":"db.internal","port":5432},"after":{"name":"db.internal","port":6432},"after_unknown":false,"before_sensitive":false,"after_sensitive":false},"nothing":{"actions":["no-op"],"before":null,"after":null,"after_unknown":false,"before_sensitive":false,"after_sensitive":false},"password":{"actions":["no-op"],"before":"CANARY-secret-output","after":"CANARY-secret-output","after_unknown":false,"before_sensitive":true,"after_sensitive":true}},"prior_state":{"format_version":"1.0","terraform_version":"1.15.5","values":{"outputs":{"host":{"sensitive":false,"value":{"name":"db.internal","port":6432},"type":["object",{"name":"string","port":"number"}]},"password":{"sensitive":true,"value":"CANARY-secret-output","type":"string"}},"root_module":{}}},"configuration":{"root_module":{"outputs":{"host":{"expression":{"constant_value":{"name":"db.internal","port":6432}}},"nothing":{"expression":{"constant_value":null}},"password":{"sensitive":true,"expression":{"constant_value":"CANARY-secret-output"}}}}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}
  - run: terraform state pull
    in: <root>/net
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: prod}
    stdout: *state

format: 2
scenario: sealed-modules
description: An approval covers all files of a module that init fetched earlier. A read by a path of which nothing is known covers all files of the modules, except settings, what jobs leave behind, and other stacks.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:bb2ecd744531ff64def6b75b1cd32697aaa3d928ec31e0fbff791d68337fc5d1
scenario_digest: sha256:e863031a3ae0b2c64ef638b4452c408c
steps:
- preview: preview
  files:
    shop/.terraform/modules/fetched/data/report.txt: |-
      counts
    shop/.terraform/modules/fetched/main.tf: |
      resource "terraform_data" "inner" { input = path.module }
      output "name" { value = "net" }
    shop/.terraform/modules/modules.json: |
      {"Modules": [
        {"Key": "", "Source": "", "Dir": "."},
        {"Key": "fetched", "Source": "git::file:///absent/net.git", "Dir": ".terraform/modules/fetched"}]}
    shop/deep/data.csv: |-
      counts
    shop/main.tf: |
      module "fetched" { source = "git::file:///absent/net.git" }
      resource "terraform_data" "anywhere" {
        provisioner "local-exec" { command = "echo ${fileexists(lower("X"))} ${module.fetched.name}" }
      }
    shop/nested.hcl: |-
      # left out
    shop/nested/main.tf: |-
      # Another stack.
    shop/nested/notes.txt: |-
      left out
    shop/notes.txt: |-
      counts
    shop/other.tfvars: |-
      left out
    shop/prod.env: |-
      # left out
    shop/prod.hcl: |-
      # left out
    shop/report.md: |-
      left out
    sluiceway.yaml: |
      stacks:
      - path: shop
        name: prod
        tool: opentofu
        envFile: shop/prod.env
        options:
          localState: true
          varFiles:
          - prod.hcl
      - path: shop/nested
        tool: opentofu
        options:
          backendConfigFiles:
          - ../nested.hcl
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: |
      {
        "terraform_version": "1.12.6",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color -var-file=prod.hcl
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...
      Initializing modules...

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan> -var-file=prod.hcl
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"module.fetched.terraform_data.inner: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"module.fetched.terraform_data.inner","module":"module.fetched","resource":"terraform_data.inner","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"inner","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.anywhere: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.anywhere","module":"","resource":"terraform_data.anywhere","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"anywhere","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 2 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":2,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed> -var-file=prod.hcl
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: tofu show -json -var-file=prod.hcl <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"root_module":{"resources":[{"address":"terraform_data.anywhere","mode":"managed","type":"terraform_data","name":"anywhere","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}],"child_modules":[{"resources":[{"address":"module.fetched.terraform_data.inner","mode":"managed","type":"terraform_data","name":"inner","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":".terraform/modules/fetched","triggers_replace":null},"sensitive_values":{}}],"address":"module.fetched"}]}},"resource_changes":[{"address":"terraform_data.anywhere","mode":"managed","type":"terraform_data","name":"anywhere","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}},{"address":"module.fetched.terraform_data.inner","module_address":"module.fetched","mode":"managed","type":"terraform_data","name":"inner","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":".terraform/modules/fetched","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}}],"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.anywhere","mode":"managed","type":"terraform_data","name":"anywhere","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"references":["module.fetched.name","module.fetched"]}}}],"schema_version":0}],"module_calls":{"fetched":{"source":"git::file:///absent/net.git","module":{"outputs":{"name":{"expression":{"constant_value":"net"}}},"resources":[{"address":"terraform_data.inner","mode":"managed","type":"terraform_data","name":"inner","provider_config_key":"terraform","expressions":{"input":{"references":["path.module"]}},"schema_version":0}]}}}}},"timestamp":"<time>","errored":false}

format: 2
scenario: credentials
description: Two units get credentials from a command, and their init leaves a lock file in the checkout, which is undone.
repository: octo-org/shop
cluster: none
versions: {terragrunt: v1.0.6}
digest: sha256:6dbe6f3f8f9d3b078501bd3870293233a9cfd8b6743d106be4682dc880b526ac
scenario_digest: sha256:3410580ae99995f03929bd2f0584be17
steps:
- deploy: deploy
  files:
    cases/no-lock-file/terragrunt.hcl: |
      include "root" { path = "../../root.hcl" }
      include "locks" { path = "../../locks.hcl" }
    cases/own-lock-file/.terraform.lock.hcl: |
      # committed
    cases/own-lock-file/terragrunt.hcl: |
      include "root" { path = "../../root.hcl" }
      include "locks" { path = "../../locks.hcl" }
    credentials.json: |-
      {"envs": {"API_TOKEN": "CANARY-secret-from-command", "TF_TEMP_LOG_PATH": "log", "REGION": "north"}}
    live/app/terragrunt.hcl: |
      include "root" {
        path = find_in_parent_folders("root.hcl")
      }

      dependency "database" {
        config_path  = "../database"
        mock_outputs = { id = "mock-id" }
      }

      inputs = {
        name   = "app"
        parent = dependency.database.outputs.id
      }
    live/database/terragrunt.hcl: |
      include "root" {
        path = find_in_parent_folders("root.hcl")
      }

      dependency "network" {
        config_path  = "../network"
        mock_outputs = { id = "mock-id" }
      }

      inputs = {
        name   = "database"
        parent = dependency.network.outputs.id
      }
    live/network/terragrunt.hcl: |
      include "root" {
        path = find_in_parent_folders("root.hcl")
      }

      inputs = { name = "network" }
    locks.hcl: |
      terraform {
        after_hook "lock" {
          commands = ["init"]
          execute  = ["/bin/sh", "-c", "echo '# copied back' > ${get_terragrunt_dir()}/.terraform.lock.hcl"]
        }
      }
      inputs = { name = "case" }
    modules/part/main.tf: |
      variable "team" { type = string }
      variable "name" { type = string }
      variable "parent" { default = "none" }

      resource "terraform_data" "part" {
        input = "${var.team}: ${var.name} in ${var.parent}"
      }

      output "id" { value = "${var.name}-1" }
    root.hcl: |
      terraform {
        source = "${get_parent_terragrunt_dir()}/modules//part"
      }

      remote_state {
        backend  = "local"
        generate = { path = "backend.tf", if_exists = "overwrite" }
        config   = { path = "${get_parent_terragrunt_dir()}/states/${basename(get_terragrunt_dir())}.tfstate" }
      }

      inputs = { team = "shop" }
    sluiceway.yaml: |
      stacks:
      - path: cases/*
        tool: terragrunt
  commands:
  - run: terragrunt --version
    stdout: |
      terragrunt version latest
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/no-lock-file
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"name":"case","team":"shop"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/states/no-lock-file.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{"lock":{"commands":["init"],"execute":["/bin/sh","-c","echo '# copied back' \u003e <root>/cases/no-lock-file/.terraform.lock.hcl"],"if":null,"name":"lock","run_on_error":null,"suppress_stdout":null,"working_dir":null}},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terraform -version
    in: <root>/cases/no-lock-file
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: |
      Terraform v1.15.5
      on linux_amd64
  - run: terragrunt run -- get
    in: <root>/cases/no-lock-file
    stdout: |2

      ==> file <==
      {"directory": "unit-1/source/part", "backend": [], "environment": {"API_TOKEN": "CANARY-secret-from-command", "CHECKPOINT_DISABLE": "1", "GOGC": "400", "HOME": "<tmp>/home-6", "LC_ALL": "C", "PATH": "<search-path>", "PWD": "<private>/cache/unit-1/source/part", "REGION": "north", "SHELF_DIR": "<tmp>/state/shelf", "TF_CLI_CONFIG_FILE": "<tmp>/state/cli.tfrc", "TF_TEMP_LOG_PATH": "log", "TF_VAR_name": "case", "TF_VAR_team": "shop", "TG_AUTH_PROVIDER_CMD": "cat ../../credentials.json", "TG_DOWNLOAD_DIR": "<private>/cache", "TG_LOG_CUSTOM_FORMAT": "%msg", "TG_LOG_LEVEL": "error", "TG_LOG_SHOW_ABS_PATHS": "true", "TG_NON_INTERACTIVE": "true", "TG_NO_AUTO_INIT": "true", "TG_NO_AUTO_PROVIDER_CACHE_DIR": "true", "TG_NO_AUTO_RETRY": "true", "TG_NO_COLOR": "true", "TG_NO_DEPENDENCY_FETCH_OUTPUT_FROM_STATE": "true", "TG_TF_FORWARD_STDOUT": "true", "TG_TF_PATH": "<private>/tool", "TMPDIR": "<tmp>/tmp", "TZ": "UTC"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/no-lock-file.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terragrunt run -- init -input=false -no-color
    in: <root>/cases/no-lock-file
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: &run |
      Initializing provider plugins found in the configuration...
      - terraform.io/builtin/terraform is built in to Terraform

      Initializing the backend...

      Successfully configured the backend "local"! Terraform will automatically
      use this backend unless the backend configuration changes.



      Terraform has been successfully initialized!
    wrote:
      <root>/cases/no-lock-file/.terraform.lock.hcl: &file |
        # copied back
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/no-lock-file
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"terraform_data.part: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"terraform.ui","@timestamp":"<time>","outputs":{"id":{"sensitive":false,"action":"create"}},"type":"outputs"}
  - run: terraform plan -input=false -no-color -json -refresh=true -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/cases/no-lock-file
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: terraform show -json <plan-refreshed>
    in: <root>/cases/no-lock-file
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &show |
      {"format_version":"1.2","terraform_version":"1.15.5","variables":{"name":{"value":"case"},"parent":{"value":"none"},"team":{"value":"shop"}},"planned_values":{"outputs":{"id":{"sensitive":false,"type":"string","value":"case-1"}},"root_module":{"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"shop: case in none","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":"shop: case in none","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}}],"output_changes":{"id":{"actions":["create"],"before":null,"after":"case-1","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.15.5","values":{"outputs":{"id":{"sensitive":false,"value":"case-1","type":"string"}},"root_module":{}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"id":{"expression":{"references":["var.name"]}}},"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_config_key":"terraform","expressions":{"input":{"references":["var.team","var.name","var.parent"]}},"schema_version":0}],"variables":{"name":{},"parent":{"default":"none"},"team":{}}}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}
  - run: terragrunt run -- apply -input=false -no-color -json -lock-timeout=5m <plan-refreshed>
    in: <root>/cases/no-lock-file
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"terraform_data.part: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.part: Creating...","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"terraform_data.part: Creation complete after <took> [id=<id-1>]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"create","id_key":"id","id_value":"<id-1>","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"Apply complete! Resources: 1 added, 0 changed, 0 destroyed.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"apply"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"terraform.ui","@timestamp":"<time>","outputs":{"id":{"sensitive":false,"type":"string","value":"case-1"}},"type":"outputs"}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/own-lock-file
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"name":"case","team":"shop"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/states/own-lock-file.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{"lock":{"commands":["init"],"execute":["/bin/sh","-c","echo '# copied back' \u003e <root>/cases/own-lock-file/.terraform.lock.hcl"],"if":null,"name":"lock","run_on_error":null,"suppress_stdout":null,"working_dir":null}},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- get
    in: <root>/cases/own-lock-file
    stdout: |2

      ==> file <==
      {"directory": "unit-2/source/part", "backend": [], "environment": {"API_TOKEN": "CANARY-secret-from-command", "CHECKPOINT_DISABLE": "1", "GOGC": "400", "HOME": "<tmp>/home-6", "LC_ALL": "C", "PATH": "<search-path>", "PWD": "<private>/cache/unit-2/source/part", "REGION": "north", "SHELF_DIR": "<tmp>/state/shelf", "TF_CLI_CONFIG_FILE": "<tmp>/state/cli.tfrc", "TF_TEMP_LOG_PATH": "log", "TF_VAR_name": "case", "TF_VAR_team": "shop", "TG_AUTH_PROVIDER_CMD": "cat ../../credentials.json", "TG_DOWNLOAD_DIR": "<private>/cache", "TG_LOG_CUSTOM_FORMAT": "%msg", "TG_LOG_LEVEL": "error", "TG_LOG_SHOW_ABS_PATHS": "true", "TG_NON_INTERACTIVE": "true", "TG_NO_AUTO_INIT": "true", "TG_NO_AUTO_PROVIDER_CACHE_DIR": "true", "TG_NO_AUTO_RETRY": "true", "TG_NO_COLOR": "true", "TG_NO_DEPENDENCY_FETCH_OUTPUT_FROM_STATE": "true", "TG_TF_FORWARD_STDOUT": "true", "TG_TF_PATH": "<private>/tool", "TMPDIR": "<tmp>/tmp", "TZ": "UTC"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/own-lock-file.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terragrunt run -- init -input=false -no-color
    in: <root>/cases/own-lock-file
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: *run
    wrote:
      <root>/cases/own-lock-file/.terraform.lock.hcl: *file
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/own-lock-file
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: terraform plan -input=false -no-color -json -refresh=true -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/cases/own-lock-file
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: terraform show -json <plan-refreshed>
    in: <root>/cases/own-lock-file
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *show
  - run: terragrunt run -- apply -input=false -no-color -json -lock-timeout=5m <plan-refreshed>
    in: <root>/cases/own-lock-file
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"terraform_data.part: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.part: Creating...","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"terraform_data.part: Creation complete after <took> [id=<id-2>]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"create","id_key":"id","id_value":"<id-2>","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"Apply complete! Resources: 1 added, 0 changed, 0 destroyed.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"apply"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"terraform.ui","@timestamp":"<time>","outputs":{"id":{"sensitive":false,"type":"string","value":"case-1"}},"type":"outputs"}

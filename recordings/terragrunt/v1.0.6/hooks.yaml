format: 2
scenario: hooks
description: Hooks that `render` shows as off or as hooks of no command, although an apply runs them, and one whose words never last.
repository: octo-org/shop
cluster: none
versions: {terragrunt: v1.0.6}
digest: sha256:571087ca43953f06274891edec3672ad9db0ba50e457f9308813841ebc178798
scenario_digest: sha256:a637ede18fc0c894c7cfbc43806ad189
steps:
- preview: preview
  files:
    cases/by-command/terragrunt.hcl: |
      include { path = "../../root.hcl" }
      locals {
        applies = get_terraform_command() == "apply"
        script  = "${get_terragrunt_dir()}/../../notify.sh"
      }
      terraform {
        after_hook "by-if" {
          commands    = ["plan", "apply"]
          if          = local.applies
          execute     = ["sh", local.applies ? local.script : "none", get_env("CHANNEL")]
          working_dir = local.applies ? "." : ".."
        }
        before_hook "by-commands" {
          commands = [get_terraform_command()]
          execute  = ["true"]
        }
        before_hook "off" {
          commands = ["apply"]
          if       = false
          execute  = ["false"]
        }
        extra_arguments "target" {
          commands = ["plan", "apply"]
          env_vars = { TARGET = local.applies ? file("../../notify.sh") : "", CHANNEL = get_env("CHANNEL") }
        }
      }
      inputs = { name = "by-command" }
    cases/json/terragrunt.hcl.json: |
      {
        "include": {"root": {"path": "../../root.hcl"}},
        "terraform": {"after_hook": {"by-if": {
          "commands": ["apply"], "if": "${get_terraform_command() == \"apply\"}", "execute": ["true"]
        }}},
        "inputs": {"name": "json"}
      }
    cases/plan-alone/terragrunt.hcl: |
      include { path = "../../root.hcl" }
      locals { day = substr(timestamp(), 0, 0) }
      terraform {
        before_hook "lint" {
          commands = ["plan"]
          execute  = ["sh", "${get_terragrunt_dir()}/../../notify.sh", ".", local.day]
        }
      }
      inputs = { name = "plan-alone" }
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
    modules/part/main.tf: |
      variable "team" { type = string }
      variable "name" { type = string }
      variable "parent" { default = "none" }

      resource "terraform_data" "part" {
        input = "${var.team}: ${var.name} in ${var.parent}"
      }

      output "id" { value = "${var.name}-1" }
    notify.sh: |-
      true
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
    in: <root>/cases/by-command
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"name":"by-command","team":"shop"},"locals":{"applies":false,"script":"<root>/cases/by-command/../../notify.sh"},"remote_state":{"backend":"local","config":{"path":"<root>/states/by-command.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{"by-if":{"commands":["plan","apply"],"execute":["sh","none","CANARY-channel"],"if":false,"name":"by-if","run_on_error":null,"suppress_stdout":null,"working_dir":".."}},"before_hook":{"by-commands":{"commands":["render"],"execute":["true"],"if":null,"name":"by-commands","run_on_error":null,"suppress_stdout":null,"working_dir":null},"off":{"commands":["apply"],"execute":["false"],"if":false,"name":"off","run_on_error":null,"suppress_stdout":null,"working_dir":null}},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{"target":{"arguments":null,"commands":["plan","apply"],"env_vars":{"CHANNEL":"CANARY-channel","TARGET":""},"name":"target","optional_var_files":null,"required_var_files":null}},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: tofu -version
    in: <root>/cases/by-command
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    exit: null
    stderr: |-
      tofu: not found on PATH
  - run: terraform -version
    in: <root>/cases/by-command
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: |
      Terraform v1.15.5
      on linux_amd64
  - run: terragrunt run -- init
    in: <root>/cases/by-command
    stdout: |2

      ==> file <==
      {"directory": "unit-1/source/part", "backend": [], "environment": {"TF_VAR_name": "by-command", "TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/by-command.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terragrunt run -- init -input=false -no-color
    in: <root>/cases/by-command
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: &run |
      Initializing provider plugins found in the configuration...
      - terraform.io/builtin/terraform is built in to Terraform

      Initializing the backend...

      Successfully configured the backend "local"! Terraform will automatically
      use this backend unless the backend configuration changes.



      Terraform has been successfully initialized!
  - run: terragrunt run -- plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/by-command
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: &run-2 |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"terraform_data.part: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"terraform.ui","@timestamp":"<time>","outputs":{"id":{"sensitive":false,"action":"create"}},"type":"outputs"}
  - run: terragrunt run -- plan -input=false -no-color -json -refresh=true -lock=false -out=<plan-refreshed>
    in: <root>/cases/by-command
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: *run-2
  - run: terraform show -json <plan-refreshed>
    in: <root>/cases/by-command
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.15.5","variables":{"name":{"value":"by-command"},"parent":{"value":"none"},"team":{"value":"shop"}},"planned_values":{"outputs":{"id":{"sensitive":false,"type":"string","value":"by-command-1"}},"root_module":{"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"shop: by-command in none","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":"shop: by-command in none","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}}],"output_changes":{"id":{"actions":["create"],"before":null,"after":"by-command-1","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.15.5","values":{"outputs":{"id":{"sensitive":false,"value":"by-command-1","type":"string"}},"root_module":{}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"id":{"expression":{"references":["var.name"]}}},"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_config_key":"terraform","expressions":{"input":{"references":["var.team","var.name","var.parent"]}},"schema_version":0}],"variables":{"name":{},"parent":{"default":"none"},"team":{}}}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}
  - run: terragrunt find --json --dependencies --include --reading '--filter={./cases/json}'
    stdout: |
      []
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/json
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"name":"json","team":"shop"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/states/json.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{"by-if":{"commands":["apply"],"execute":["true"],"if":false,"name":"by-if","run_on_error":null,"suppress_stdout":null,"working_dir":null}},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/cases/json
    stdout: |2

      ==> file <==
      {"directory": "unit-2/source/part", "backend": [], "environment": {"TF_VAR_name": "json", "TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/json.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terragrunt run -- init -input=false -no-color
    in: <root>/cases/json
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: *run
  - run: terragrunt run -- plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/json
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: *run-2
  - run: terragrunt run -- plan -input=false -no-color -json -refresh=true -lock=false -out=<plan-refreshed>
    in: <root>/cases/json
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: *run-2
  - run: terraform show -json <plan-refreshed>
    in: <root>/cases/json
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.15.5","variables":{"name":{"value":"json"},"parent":{"value":"none"},"team":{"value":"shop"}},"planned_values":{"outputs":{"id":{"sensitive":false,"type":"string","value":"json-1"}},"root_module":{"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"shop: json in none","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":"shop: json in none","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}}],"output_changes":{"id":{"actions":["create"],"before":null,"after":"json-1","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.15.5","values":{"outputs":{"id":{"sensitive":false,"value":"json-1","type":"string"}},"root_module":{}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"id":{"expression":{"references":["var.name"]}}},"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_config_key":"terraform","expressions":{"input":{"references":["var.team","var.name","var.parent"]}},"schema_version":0}],"variables":{"name":{},"parent":{"default":"none"},"team":{}}}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/plan-alone
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"name":"plan-alone","team":"shop"},"locals":{"day":""},"remote_state":{"backend":"local","config":{"path":"<root>/states/plan-alone.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{"lint":{"commands":["plan"],"execute":["sh","<root>/cases/plan-alone/../../notify.sh",".",""],"if":null,"name":"lint","run_on_error":null,"suppress_stdout":null,"working_dir":null}},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/cases/plan-alone
    stdout: |2

      ==> file <==
      {"directory": "unit-3/source/part", "backend": [], "environment": {"TF_VAR_name": "plan-alone", "TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/plan-alone.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/cases/plan-alone
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *run
  - run: terragrunt run -- plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/plan-alone
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: *run-2
  - run: terragrunt run -- plan -input=false -no-color -json -refresh=true -lock=false -out=<plan-refreshed>
    in: <root>/cases/plan-alone
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: *run-2
  - run: terraform show -json <plan-refreshed>
    in: <root>/cases/plan-alone
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.15.5","variables":{"name":{"value":"plan-alone"},"parent":{"value":"none"},"team":{"value":"shop"}},"planned_values":{"outputs":{"id":{"sensitive":false,"type":"string","value":"plan-alone-1"}},"root_module":{"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"shop: plan-alone in none","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":"shop: plan-alone in none","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}}],"output_changes":{"id":{"actions":["create"],"before":null,"after":"plan-alone-1","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.15.5","values":{"outputs":{"id":{"sensitive":false,"value":"plan-alone-1","type":"string"}},"root_module":{}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"id":{"expression":{"references":["var.name"]}}},"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_config_key":"terraform","expressions":{"input":{"references":["var.team","var.name","var.parent"]}},"schema_version":0}],"variables":{"name":{},"parent":{"default":"none"},"team":{}}}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}

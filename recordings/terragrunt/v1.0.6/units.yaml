format: 2
scenario: units
description: Hooks, extra arguments, and units that are refused. Each unit is a case that its name describes.
repository: octo-org/shop
cluster: none
versions: {terragrunt: v1.0.6}
digest: sha256:c73b1dd4a714bab9a929f103ad9a3293816ede74eb4d9f05a0d838401af8f84d
scenario_digest: sha256:eded606e70cb5da8178b4e0caac224b0
steps:
- preview: preview
  files:
    cases/arguments/terragrunt.hcl: |
      include { path = find_in_parent_folders("root.hcl") }
      terraform {
        extra_arguments "more" {
          commands = ["plan"]
          arguments = ["-var", "name=flag", "-lock-timeout=20m"]
          env_vars = { TF_VAR_team = "sales" }
        }
      }
      inputs = { parent = "input", unused = null }
    cases/excluded/terragrunt.hcl: |
      include { path = find_in_parent_folders("root.hcl") }
      exclude {
        if      = true
        actions = ["all"]
      }
    cases/hook-fails/terragrunt.hcl: |
      include { path = find_in_parent_folders("root.hcl") }
      terraform {
        before_hook "lint" {
          commands = ["plan"]
          execute  = ["/bin/sh", "-c", "exit 3"]
        }
      }
      inputs = { name = "case" }
    cases/hook/terragrunt.hcl: |
      include { path = find_in_parent_folders("root.hcl") }
      terraform {
        before_hook "lint" {
          commands = ["apply"]
          execute  = ["/bin/sh", "-c", "echo not JSON"]
        }
      }
      inputs = { name = run_cmd("/bin/sh", "-c", "echo computed") }
    cases/include-missing/terragrunt.hcl: |
      include { path = find_in_parent_folders("absent.hcl") }
    cases/no-backend/terragrunt.hcl: |
      terraform { source = "../../modules/part" }
    cases/no-refresh/terragrunt.hcl: |
      include { path = find_in_parent_folders("root.hcl") }
      terraform {
        extra_arguments "more" {
          commands = ["plan"]
          arguments = ["-refresh=false"]
        }
      }
      inputs = { name = "case" }
    cases/relative-state/terragrunt.hcl: |
      terraform { source = "../../modules/part" }
      remote_state {
        backend  = "local"
        generate = { path = "backend.tf", if_exists = "overwrite" }
        config   = { path = "own.tfstate" }
      }
    cases/same-state/terragrunt.hcl: |
      terraform { source = "../../modules/part" }
      remote_state {
        backend  = "local"
        generate = { path = "backend.tf", if_exists = "overwrite" }
        config   = { path = "${dirname(find_in_parent_folders("root.hcl"))}/states/hook.tfstate" }
      }
    cases/target-in-variable/terragrunt.hcl: |
      include { path = find_in_parent_folders("root.hcl") }
      terraform {
        extra_arguments "more" {
          commands = ["plan"]
          env_vars = { TF_CLI_ARGS_plan = "-target=terraform_data.part" }
        }
      }
      inputs = { name = "case" }
    cases/variable-unset/terragrunt.hcl: |
      include { path = find_in_parent_folders("root.hcl") }
      inputs = { name = get_env("ABSENT") }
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
        autoDeploy:
        - op: create
          type: terraform_data
  commands:
  - run: terragrunt --version
    stdout: &output |
      terragrunt version latest
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/arguments
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"parent":"input","team":"shop","unused":null},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/states/arguments.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{"more":{"arguments":["-var","name=flag","-lock-timeout=20m"],"commands":["plan"],"env_vars":{"TF_VAR_team":"sales"},"name":"more","optional_var_files":null,"required_var_files":null}},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: tofu -version
    in: <root>/cases/arguments
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    exit: null
    stderr: &output-2 |-
      tofu: not found on PATH
  - run: terraform -version
    in: <root>/cases/arguments
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: &output-3 |
      Terraform v1.15.5
      on linux_amd64
  - run: terragrunt run -- init
    in: <root>/cases/arguments
    stdout: |2

      ==> file <==
      {"directory": "unit-1/source/part", "backend": [], "environment": {"TF_VAR_parent": "input", "TF_VAR_team": "shop"}, "null_inputs": "{\n  \"unused\": null\n}", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/arguments.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/cases/arguments
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      Initializing provider plugins found in the configuration...
      - terraform.io/builtin/terraform is built in to Terraform

      Initializing the backend...

      Successfully configured the backend "local"! Terraform will automatically
      use this backend unless the backend configuration changes.




      Warning: Value for undeclared variable

      The root module does not declare a variable named "unused" but a value was
      found in file ".sluiceway-null-inputs.auto.tfvars.json". If you meant to use
      this value, add a "variable" block to the configuration.

      To silence these warnings, use TF_VAR_... environment variables to provide
      certain "global" settings to all configurations in your organization. To
      reduce the verbosity of these warnings, use the -compact-warnings option.
      Terraform has been successfully initialized!
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/arguments
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"terraform_data.part: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"terraform.ui","@timestamp":"<time>","outputs":{"id":{"sensitive":false,"action":"create"}},"type":"outputs"}
      {"@level":"warn","@message":"Warning: Value for undeclared variable","@module":"terraform.ui","@timestamp":"<time>","diagnostic":{"severity":"warning","summary":"Value for undeclared variable","detail":"The root module does not declare a variable named \"unused\" but a value was found in file \".sluiceway-null-inputs.auto.tfvars.json\". If you meant to use this value, add a \"variable\" block to the configuration.\n\nTo silence these warnings, use TF_VAR_... environment variables to provide certain \"global\" settings to all configurations in your organization. To reduce the verbosity of these warnings, use the -compact-warnings option."},"type":"diagnostic"}
  - run: terraform plan -input=false -no-color -json -refresh=true -lock=false -out=<plan-refreshed>
    in: <root>/cases/arguments
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: terraform show -json <plan-refreshed>
    in: <root>/cases/arguments
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.15.5","variables":{"name":{"value":"flag"},"parent":{"value":"input"},"team":{"value":"sales"}},"planned_values":{"outputs":{"id":{"sensitive":false,"type":"string","value":"flag-1"}},"root_module":{"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"sales: flag in input","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":"sales: flag in input","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}}],"output_changes":{"id":{"actions":["create"],"before":null,"after":"flag-1","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.15.5","values":{"outputs":{"id":{"sensitive":false,"value":"flag-1","type":"string"}},"root_module":{}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"id":{"expression":{"references":["var.name"]}}},"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_config_key":"terraform","expressions":{"input":{"references":["var.team","var.name","var.parent"]}},"schema_version":0}],"variables":{"name":{},"parent":{"default":"none"},"team":{}}}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/excluded
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","exclude":{"actions":["all"],"exclude_dependencies":false,"if":true,"no_run":false},"feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"team":"shop"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/states/excluded.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/hook
    stdout: &render |
      computed

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"name":"computed","team":"shop"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/states/hook.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{"lint":{"commands":["apply"],"execute":["/bin/sh","-c","echo not JSON"],"if":null,"name":"lint","run_on_error":null,"suppress_stdout":null,"working_dir":null}},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/cases/hook
    stdout: &run |
      computed

      ==> file <==
      {"directory": "unit-2/source/part", "backend": [], "environment": {"TF_VAR_name": "computed", "TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/hook.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/cases/hook
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |
      Initializing provider plugins found in the configuration...
      - terraform.io/builtin/terraform is built in to Terraform

      Initializing the backend...

      Successfully configured the backend "local"! Terraform will automatically
      use this backend unless the backend configuration changes.



      Terraform has been successfully initialized!
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/hook
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan-2 |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"terraform_data.part: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"terraform.ui","@timestamp":"<time>","outputs":{"id":{"sensitive":false,"action":"create"}},"type":"outputs"}
  - run: terraform plan -input=false -no-color -json -refresh=true -lock=false -out=<plan-refreshed>
    in: <root>/cases/hook
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan-2
  - run: terraform show -json <plan-refreshed>
    in: <root>/cases/hook
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &show |
      {"format_version":"1.2","terraform_version":"1.15.5","variables":{"name":{"value":"computed"},"parent":{"value":"none"},"team":{"value":"shop"}},"planned_values":{"outputs":{"id":{"sensitive":false,"type":"string","value":"computed-1"}},"root_module":{"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"shop: computed in none","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":"shop: computed in none","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}}],"output_changes":{"id":{"actions":["create"],"before":null,"after":"computed-1","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.15.5","values":{"outputs":{"id":{"sensitive":false,"value":"computed-1","type":"string"}},"root_module":{}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"id":{"expression":{"references":["var.name"]}}},"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_config_key":"terraform","expressions":{"input":{"references":["var.team","var.name","var.parent"]}},"schema_version":0}],"variables":{"name":{},"parent":{"default":"none"},"team":{}}}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/hook-fails
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"name":"case","team":"shop"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/states/hook-fails.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{"lint":{"commands":["plan"],"execute":["/bin/sh","-c","exit 3"],"if":null,"name":"lint","run_on_error":null,"suppress_stdout":null,"working_dir":null}},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/cases/hook-fails
    stdout: |2

      ==> file <==
      {"directory": "unit-3/source/part", "backend": [], "environment": {"TF_VAR_name": "case", "TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/hook-fails.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/cases/hook-fails
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: terragrunt run -- plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/hook-fails
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    exit: 3
    stderr: |+
      Hook "lint" (command: /bin/sh -c exit 3) exited with non-zero exit code 3
      Errors encountered running before_hooks. Not running 'terraform'.
      error occurred:

      * Failed to execute "/bin/sh -c exit 3" in <root>/cases/hook-fails
        
        exit status 3

  - run: terragrunt run -- init
    in: <root>/cases/no-backend
    stdout: |2

      ==> file <==
      {"directory": "unit-4/source", "backend": [], "environment": {}, "null_inputs": "", "code": {"main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/no-refresh
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"name":"case","team":"shop"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/states/no-refresh.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{"more":{"arguments":["-refresh=false"],"commands":["plan"],"env_vars":null,"name":"more","optional_var_files":null,"required_var_files":null}},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/cases/relative-state
    stdout: |2

      ==> file <==
      {"directory": "unit-5/source", "backend": [], "environment": {}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"own.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terragrunt run -- init
    in: <root>/cases/same-state
    stdout: |2

      ==> file <==
      {"directory": "unit-6/source", "backend": [], "environment": {}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/hook.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/target-in-variable
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"name":"case","team":"shop"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/states/target-in-variable.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{"more":{"arguments":null,"commands":["plan"],"env_vars":{"TF_CLI_ARGS_plan":"-target=terraform_data.part"},"name":"more","optional_var_files":null,"required_var_files":null}},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/cases/variable-unset
    exit: 1
    stdout: |2

      ==> file <==
    stderr: |+
      Error: Error in function call
        on <root>/cases/variable-unset/terragrunt.hcl line 2:
         2: inputs = { name = get_env("ABSENT") }
      Call to function "get_env" failed: EnvVarNotFoundError: Required environment variable ABSENT - not found.
      error occurred:

      * <root>/cases/variable-unset/terragrunt.hcl:2,19-27: Error in function call; Call to function "get_env" failed: EnvVarNotFoundError: Required environment variable ABSENT - not found.

- deploy: deploy
  commands:
  - run: terragrunt --version
    stdout: *output
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/hook
    stdout: *render
  - run: tofu -version
    in: <root>/cases/hook
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    exit: null
    stderr: *output-2
  - run: terraform -version
    in: <root>/cases/hook
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *output-3
  - run: terragrunt run -- init
    in: <root>/cases/hook
    stdout: *run
  - run: terraform init -input=false -no-color
    in: <root>/cases/hook
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/hook
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan-2
  - run: terraform plan -input=false -no-color -json -refresh=true -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/cases/hook
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan-2
  - run: terraform show -json <plan-refreshed>
    in: <root>/cases/hook
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *show
  - run: terragrunt run -- apply -input=false -no-color -json -lock-timeout=5m <plan-refreshed>
    in: <root>/cases/hook
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: |
      computed
      not JSON
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"terraform_data.part: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.part: Creating...","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"terraform_data.part: Creation complete after <took> [id=<id-1>]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"create","id_key":"id","id_value":"<id-1>","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"Apply complete! Resources: 1 added, 0 changed, 0 destroyed.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"apply"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"terraform.ui","@timestamp":"<time>","outputs":{"id":{"sensitive":false,"type":"string","value":"computed-1"}},"type":"outputs"}

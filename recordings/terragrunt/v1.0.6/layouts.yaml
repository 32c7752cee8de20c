format: 2
scenario: layouts
description: Var files, backend flags, secrets and dependencies in a file that is only read. Each unit is a case that its name describes. At the end, a unit is not destroyed while another has a copy of its state.
repository: octo-org/shop
cluster: none
versions: {terragrunt: v1.0.6}
digest: sha256:d673e5e50c3abcd13b6f56cfc5f94bb2304587c028a217a5019463beac72ab60
scenario_digest: sha256:4e47e58a2d86a1c78ebf4bf180f26d9c
steps:
- preview: preview
  files:
    cases/backend-flags/main.tf: |
      terraform {
        backend "local" {}
      }
    cases/backend-flags/terragrunt.hcl: |
      remote_state {
        backend = "local"
        config  = { path = "${get_terragrunt_dir()}/own.tfstate" }
      }
    cases/input-missing/terragrunt.hcl: |
      include { path = find_in_parent_folders("root.hcl") }
    cases/migrating-init/terragrunt.hcl: |
      include { path = find_in_parent_folders("root.hcl") }
      terraform {
        extra_arguments "more" {
          commands  = ["init"]
          arguments = ["-force-copy"]
        }
      }
    cases/reader/terragrunt.hcl: |
      include { path = find_in_parent_folders("root.hcl") }
      locals { read = read_terragrunt_config(find_in_parent_folders("network.hcl")) }
      inputs = { name = "reader", parent = local.read.dependency.net.outputs.id }
    cases/secret-in-error/terragrunt.hcl: |
      include { path = find_in_parent_folders("root.hcl") }
      dependency "net" { config_path = "../../live/network" }
      locals { word = "word-of-a-file" }
      inputs = { name = tonumber(upper("${dependency.net.outputs.token}${local.word}")), parent = local.word + 1 }
    cases/secret-input/terragrunt.hcl: |
      include { path = find_in_parent_folders("root.hcl") }
      dependency "reader" { config_path = "../reader" }
      inputs = { name = dependency.reader.outputs.id, parent = upper(dependency.reader.outputs.token) }
    cases/var-files-in-order/terragrunt.hcl: |
      include "root" {
        path           = find_in_parent_folders("root.hcl")
        merge_strategy = "deep"
      }
      terraform {
        extra_arguments "z" {
          commands           = get_terraform_commands_that_need_vars()
          required_var_files = [find_in_parent_folders("first.tfvars")]
        }
        extra_arguments "a" {
          commands           = get_terraform_commands_that_need_vars()
          optional_var_files = [find_in_parent_folders("second.tfvars"), "${get_terragrunt_dir()}/absent.tfvars"]
        }
      }
    first.tfvars: |
      name = "first"
      parent = "first"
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

      output "token" {
        value     = "token-of-${var.name}"
        sensitive = true
      }
      output "id" { value = "${var.name}-1" }
    network.hcl: |
      dependency "net" { config_path = "${get_terragrunt_dir()}/live/network" }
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
    second.tfvars: |
      name = "second"
    sluiceway.yaml: |
      stacks:
      - path: live/network
        tool: terragrunt
      - path: cases/*
        tool: terragrunt
  commands:
  - run: terragrunt --version
    stdout: &output |
      terragrunt version latest
  - run: tofu -version
    in: <root>/cases/backend-flags
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    exit: null
    stderr: &output-2 |-
      tofu: not found on PATH
  - run: terraform -version
    in: <root>/cases/backend-flags
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: &output-3 |
      Terraform v1.15.5
      on linux_amd64
  - run: terragrunt run -- init
    in: <root>/cases/backend-flags
    stdout: |2

      ==> file <==
      {"directory": "unit-1/source", "backend": ["-backend-config=path=<root>/cases/backend-flags/own.tfstate"], "environment": {}, "null_inputs": "", "code": {"main.tf": "terraform {\n  backend \"local\" {}\n}\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/cases/backend-flags
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      Initializing provider plugins found in the configuration...

      Initializing the backend...

      Successfully configured the backend "local"! Terraform will automatically
      use this backend unless the backend configuration changes.



      Terraform has been successfully initialized!
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/backend-flags
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
  - run: terragrunt run -- init
    in: <root>/cases/input-missing
    stdout: |2

      ==> file <==
      {"directory": "unit-2/source/part", "backend": [], "environment": {"TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/input-missing.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"token\" {\n  value     = \"token-of-${var.name}\"\n  sensitive = true\n}\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/cases/input-missing
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |
      Initializing provider plugins found in the configuration...
      - terraform.io/builtin/terraform is built in to Terraform

      Initializing the backend...

      Successfully configured the backend "local"! Terraform will automatically
      use this backend unless the backend configuration changes.



      Terraform has been successfully initialized!
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/input-missing
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"error","@message":"Error: No value for required variable","@module":"terraform.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No value for required variable","detail":"The root module input variable \"name\" is not set, and has no default value. Use a -var or -var-file command line argument to provide a value for this variable.","range":{"filename":"main.tf","start":{"line":2,"column":1,"byte":34},"end":{"line":2,"column":16,"byte":49}},"snippet":{"context":null,"code":"variable \"name\" { type = string }","start_line":2,"highlight_start_offset":0,"highlight_end_offset":15,"values":[]}},"type":"diagnostic"}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/migrating-init
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"team":"shop"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/states/migrating-init.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{"more":{"arguments":["-force-copy"],"commands":["init"],"env_vars":null,"name":"more","optional_var_files":null,"required_var_files":null}},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/var-files-in-order
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"team":"shop"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/states/var-files-in-order.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{"a":{"arguments":null,"commands":["apply","console","destroy","import","plan","push","refresh"],"env_vars":null,"name":"a","optional_var_files":["<root>/second.tfvars","<root>/cases/var-files-in-order/absent.tfvars"],"required_var_files":null},"z":{"arguments":null,"commands":["apply","console","destroy","import","plan","push","refresh"],"env_vars":null,"name":"z","optional_var_files":null,"required_var_files":["<root>/first.tfvars"]}},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/cases/var-files-in-order
    stdout: |2

      ==> file <==
      {"directory": "unit-3/source/part", "backend": [], "environment": {"TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/var-files-in-order.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"token\" {\n  value     = \"token-of-${var.name}\"\n  sensitive = true\n}\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/cases/var-files-in-order
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: terragrunt run -- plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/var-files-in-order
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: &run |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"terraform_data.part: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 2","@module":"terraform.ui","@timestamp":"<time>","outputs":{"id":{"sensitive":false,"action":"create"},"token":{"sensitive":true,"action":"create"}},"type":"outputs"}
  - run: terragrunt run -- plan -input=false -no-color -json -refresh=true -lock=false -out=<plan-refreshed>
    in: <root>/cases/var-files-in-order
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: *run
  - run: terraform show -json <plan-refreshed>
    in: <root>/cases/var-files-in-order
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.15.5","variables":{"name":{"value":"second"},"parent":{"value":"first"},"team":{"value":"shop"}},"planned_values":{"outputs":{"id":{"sensitive":false,"type":"string","value":"second-1"},"token":{"sensitive":true,"type":"string","value":"token-of-second"}},"root_module":{"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"shop: second in first","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":"shop: second in first","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}}],"output_changes":{"id":{"actions":["create"],"before":null,"after":"second-1","after_unknown":false,"before_sensitive":false,"after_sensitive":false},"token":{"actions":["create"],"before":null,"after":"token-of-second","after_unknown":false,"before_sensitive":true,"after_sensitive":true}},"prior_state":{"format_version":"1.0","terraform_version":"1.15.5","values":{"outputs":{"id":{"sensitive":false,"value":"second-1","type":"string"},"token":{"sensitive":true,"value":"token-of-second","type":"string"}},"root_module":{}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"id":{"expression":{"references":["var.name"]}},"token":{"sensitive":true,"expression":{"references":["var.name"]}}},"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_config_key":"terraform","expressions":{"input":{"references":["var.team","var.name","var.parent"]}},"schema_version":0}],"variables":{"name":{},"parent":{"default":"none"},"team":{}}}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}
  - run: terragrunt run -- init
    in: <root>/live/network
    stdout: |2

      ==> file <==
      {"directory": "unit-4/source/part", "backend": [], "environment": {"TF_VAR_name": "network", "TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/network.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"token\" {\n  value     = \"token-of-${var.name}\"\n  sensitive = true\n}\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/live/network
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init-2 |
      Initializing provider plugins found in the configuration...
      - terraform.io/builtin/terraform is built in to Terraform

      Initializing the backend...

      Successfully configured the backend "local"! Terraform will automatically
      use this backend unless the backend configuration changes.

      Initializing provider plugins found in the state...
      - terraform.io/builtin/terraform is built in to Terraform


      Terraform has been successfully initialized!
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/live/network
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 2","@module":"terraform.ui","@timestamp":"<time>","outputs":{"id":{"sensitive":false,"action":"noop"},"token":{"sensitive":true,"action":"noop"}},"type":"outputs"}
  - run: terraform state pull
    in: <root>/live/network
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |+
      {
        "version": 4,
        "terraform_version": "1.15.5",
        "serial": 1,
        "lineage": "<id-1>",
        "outputs": {
          "id": {
            "value": "network-1",
            "type": "string"
          },
          "token": {
            "value": "token-of-network",
            "type": "string",
            "sensitive": true
          }
        },
        "resources": [
          {
            "mode": "managed",
            "type": "terraform_data",
            "name": "part",
            "provider": "provider[\"terraform.io/builtin/terraform\"]",
            "instances": [
              {
                "schema_version": 0,
                "attributes": {
                  "id": "<id-2>",
                  "input": {
                    "value": "shop: network in none",
                    "type": "string"
                  },
                  "output": {
                    "value": "shop: network in none",
                    "type": "string"
                  },
                  "triggers_replace": null
                },
                "sensitive_attributes": [],
                "identity_schema_version": 0
              }
            ]
          }
        ],
        "check_results": null
      }

  - run: terragrunt run -- init
    in: <root>/cases/reader
    stdout: |2

      ==> file <==
      {"directory": "unit-5/source/part", "backend": [], "environment": {"TF_VAR_name": "reader", "TF_VAR_parent": "network-1", "TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/reader.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"token\" {\n  value     = \"token-of-${var.name}\"\n  sensitive = true\n}\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/cases/reader
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init-2
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/reader
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: terragrunt run -- init
    in: <root>/cases/secret-in-error
    exit: 1
    stdout: |2

      ==> file <==
    stderr: |+
      Error: Invalid function argument
        on <root>/cases/secret-in-error/terragrunt.hcl line 4:
         4: inputs = { name = tonumber(upper("${dependency.net.outputs.token}${local.word}")), parent = local.word + 1 }
      with 
      dependency.net.outputs.token as "token-of-network"
      ,
           
      local.word as "word-of-a-file"
      .
      Invalid value for "v" parameter: cannot convert "TOKEN-OF-NETWORKWORD-OF-A-FILE" to number; given string must be a decimal representation of a number.
      Error: Invalid operand
        on <root>/cases/secret-in-error/terragrunt.hcl line 4:
         4: inputs = { name = tonumber(upper("${dependency.net.outputs.token}${local.word}")), parent = local.word + 1 }
      with 
      local.word as "word-of-a-file"
      .
      Unsuitable value for left operand: a number is required.
      2 errors occurred:

      * <root>/cases/secret-in-error/terragrunt.hcl:4,28-34: Invalid function argument; Invalid value for "v" parameter: cannot convert "TOKEN-OF-NETWORKWORD-OF-A-FILE" to number; given string must be a decimal representation of a number., and 1 other diagnostic(s)

      * unsuitable value: a number is required

  - run: terraform state pull
    in: <root>/cases/reader
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |+
      {
        "version": 4,
        "terraform_version": "1.15.5",
        "serial": 1,
        "lineage": "<id-3>",
        "outputs": {
          "id": {
            "value": "reader-1",
            "type": "string"
          },
          "token": {
            "value": "token-of-reader",
            "type": "string",
            "sensitive": true
          }
        },
        "resources": [
          {
            "mode": "managed",
            "type": "terraform_data",
            "name": "part",
            "provider": "provider[\"terraform.io/builtin/terraform\"]",
            "instances": [
              {
                "schema_version": 0,
                "attributes": {
                  "id": "<id-4>",
                  "input": {
                    "value": "shop: reader in network-1",
                    "type": "string"
                  },
                  "output": {
                    "value": "shop: reader in network-1",
                    "type": "string"
                  },
                  "triggers_replace": null
                },
                "sensitive_attributes": [],
                "identity_schema_version": 0
              }
            ]
          }
        ],
        "check_results": null
      }

  - run: terragrunt run -- init
    in: <root>/cases/secret-input
    stdout: |2

      ==> file <==
      {"directory": "unit-6/source/part", "backend": [], "environment": {"TF_VAR_name": "reader-1", "TF_VAR_parent": "TOKEN-OF-READER", "TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/secret-input.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"token\" {\n  value     = \"token-of-${var.name}\"\n  sensitive = true\n}\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/cases/secret-input
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/secret-input
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *run
  - run: terraform plan -input=false -no-color -json -refresh=true -lock=false -out=<plan-refreshed>
    in: <root>/cases/secret-input
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *run
  - run: terraform show -json <plan-refreshed>
    in: <root>/cases/secret-input
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.15.5","variables":{"name":{"value":"reader-1"},"parent":{"value":"TOKEN-OF-READER"},"team":{"value":"shop"}},"planned_values":{"outputs":{"id":{"sensitive":false,"type":"string","value":"reader-1-1"},"token":{"sensitive":true,"type":"string","value":"token-of-reader-1"}},"root_module":{"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"shop: reader-1 in TOKEN-OF-READER","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":"shop: reader-1 in TOKEN-OF-READER","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}}],"output_changes":{"id":{"actions":["create"],"before":null,"after":"reader-1-1","after_unknown":false,"before_sensitive":false,"after_sensitive":false},"token":{"actions":["create"],"before":null,"after":"token-of-reader-1","after_unknown":false,"before_sensitive":true,"after_sensitive":true}},"prior_state":{"format_version":"1.0","terraform_version":"1.15.5","values":{"outputs":{"id":{"sensitive":false,"value":"reader-1-1","type":"string"},"token":{"sensitive":true,"value":"token-of-reader-1","type":"string"}},"root_module":{}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"id":{"expression":{"references":["var.name"]}},"token":{"sensitive":true,"expression":{"references":["var.name"]}}},"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_config_key":"terraform","expressions":{"input":{"references":["var.team","var.name","var.parent"]}},"schema_version":0}],"variables":{"name":{},"parent":{"default":"none"},"team":{}}}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}
- preview: copied-state
  files:
    live/app/terragrunt.hcl: |
      include { path = find_in_parent_folders("root.hcl") }
      inputs = { name = "renamed" }
    live/database/terragrunt.hcl: |
      include { path = find_in_parent_folders("root.hcl") }
      inputs = { name = "renamed" }
    sluiceway.yaml: |
      stacks:
        - {path: live/app, tool: terragrunt, destroy: true}
        - {path: live/database, tool: terragrunt}
    states/app.tfstate: |-
      {"version": 4, "serial": 1, "lineage": "copied", "resources": [{"mode": "managed", "type": "terraform_data", "name": "part", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "a"}}]}]}
    states/database.tfstate: |-
      {"version": 4, "serial": 1, "lineage": "copied", "resources": [{"mode": "managed", "type": "terraform_data", "name": "part", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "a"}}]}]}
  commands:
  - run: terragrunt --version
    stdout: *output
  - run: tofu -version
    in: <root>/live/app
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    exit: null
    stderr: *output-2
  - run: terraform -version
    in: <root>/live/app
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *output-3
  - run: terragrunt run -- init
    in: <root>/live/app
    stdout: |2

      ==> file <==
      {"directory": "unit-7/source/part", "backend": [], "environment": {"TF_VAR_name": "renamed", "TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/app.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"token\" {\n  value     = \"token-of-${var.name}\"\n  sensitive = true\n}\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/live/app
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init-2
  - run: terraform state pull
    in: <root>/live/app
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &state |+
      {
        "version": 4,
        "terraform_version": "1.15.5",
        "serial": 1,
        "lineage": "copied",
        "outputs": {},
        "resources": [
          {
            "mode": "managed",
            "type": "terraform_data",
            "name": "part",
            "provider": "provider[\"terraform.io/builtin/terraform\"]",
            "instances": [
              {
                "schema_version": 0,
                "attributes": {
                  "id": "a"
                },
                "sensitive_attributes": [],
                "identity_schema_version": 0
              }
            ]
          }
        ],
        "check_results": null
      }

  - run: terraform plan -input=false -no-color -json -destroy -refresh=true -lock=false -out=<plan-refreshed>
    in: <root>/live/app
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"terraform_data.part: Refreshing state... [id=a]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"id_key":"id","id_value":"a"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.part: Refresh complete [id=a]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"id_key":"id","id_value":"a"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.part: Plan to delete","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"delete"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 1 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":1,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 2","@module":"terraform.ui","@timestamp":"<time>","outputs":{"id":{"sensitive":false,"action":"delete"},"token":{"sensitive":true,"action":"delete"}},"type":"outputs"}
  - run: terraform show -json <plan-refreshed>
    in: <root>/live/app
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.15.5","variables":{"name":{"value":"renamed"},"parent":{"value":"none"},"team":{"value":"shop"}},"planned_values":{"root_module":{}},"resource_changes":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","change":{"actions":["delete"],"before":{"id":"a","input":null,"output":null,"triggers_replace":null},"after":null,"after_unknown":{},"before_sensitive":{},"after_sensitive":false}}],"output_changes":{"id":{"actions":["delete"],"before":"renamed-1","after":null,"after_unknown":false,"before_sensitive":false,"after_sensitive":false},"token":{"actions":["delete"],"before":"token-of-renamed","after":null,"after_unknown":false,"before_sensitive":true,"after_sensitive":true}},"prior_state":{"format_version":"1.0","terraform_version":"1.15.5","values":{"outputs":{"id":{"sensitive":false,"value":"renamed-1","type":"string"},"token":{"sensitive":true,"value":"token-of-renamed","type":"string"}},"root_module":{"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"a","input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}]}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"id":{"expression":{"references":["var.name"]}},"token":{"sensitive":true,"expression":{"references":["var.name"]}}},"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_config_key":"terraform","expressions":{"input":{"references":["var.team","var.name","var.parent"]}},"schema_version":0}],"variables":{"name":{},"parent":{"default":"none"},"team":{}}}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}
  - run: terragrunt run -- init
    in: <root>/live/database
    stdout: |2

      ==> file <==
      {"directory": "unit-8/source/part", "backend": [], "environment": {"TF_VAR_name": "renamed", "TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/database.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"token\" {\n  value     = \"token-of-${var.name}\"\n  sensitive = true\n}\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/live/database
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init-2
  - run: terraform state pull
    in: <root>/live/database
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *state

format: 2
scenario: mocks
description: No plan with a mock value gets a hash. The network is deployed, and each other unit is a case that its name describes.
repository: octo-org/shop
cluster: none
versions: {terragrunt: v1.0.6}
digest: sha256:aed527dc286207fae53e445e4c072882aa6fd6b4120a31c155dbdb05bcafba71
scenario_digest: sha256:94efe38565a0d1b908d4063e1bd9885e
steps:
- preview: preview
  files:
    cases/disabled/terragrunt.hcl: |
      include { path = find_in_parent_folders("root.hcl") }
      dependency "net" {
        config_path = "../../live/network"
        mock_outputs = { id = "mock-id" }
        enabled = false
      }
      inputs = { name = "case", parent = dependency.net.outputs.id }
    cases/merged-deep/terragrunt.hcl: |
      include { path = find_in_parent_folders("root.hcl") }
      dependency "net" {
        config_path = "../../live/network"
        mock_outputs = { ports = { ssh = 22 } }
        mock_outputs_merge_strategy_with_state = "deep_map_only"
      }
      inputs = { name = "case", parent = jsonencode(dependency.net.outputs.ports) }
    cases/merged-unused/terragrunt.hcl: |
      include { path = find_in_parent_folders("root.hcl") }
      dependency "net" {
        config_path = "../../live/network"
        mock_outputs = { zone = "mock-zone", ports = { ssh = 22 } }
        mock_outputs_merge_strategy_with_state = "deep_map_only"
      }
      inputs = { name = "case", parent = dependency.net.outputs.ports.web }
    cases/merged-used/terragrunt.hcl: |
      include { path = find_in_parent_folders("root.hcl") }
      dependency "net" {
        config_path = "../../live/network"
        mock_outputs = { zone = "mock-zone" }
        mock_outputs_merge_with_state = true
      }
      inputs = { name = "case", parent = dependency.net.outputs.zone }
    cases/merged-whole/terragrunt.hcl: |
      include { path = find_in_parent_folders("root.hcl") }
      dependency "net" {
        config_path = "../../live/network"
        mock_outputs = { zone = "mock-zone" }
        mock_outputs_merge_strategy_with_state = "shallow"
      }
      inputs = { name = "case", parent = lookup(dependency.net.outputs, "zone") }
    cases/no-stack/terragrunt.hcl: |
      include { path = find_in_parent_folders("root.hcl") }
      dependency "net" {
        config_path = "../../live/${lower("DATABASE")}"
        mock_outputs = { id = "mock-id" }
      }
      inputs = { name = "case", parent = dependency.net.outputs.id }
    cases/not-merged/terragrunt.hcl: |
      include { path = find_in_parent_folders("root.hcl") }
      dependency "net" {
        config_path = "../../live/network"
        mock_outputs = { zone = "mock-zone" }
      }
      inputs = { name = "case", parent = dependency.net.outputs.zone }
    cases/read-file/terragrunt.hcl: |
      include { path = find_in_parent_folders("root.hcl") }
      locals { other = read_terragrunt_config("../not-merged/terragrunt.hcl") }
    cases/skipped/terragrunt.hcl: |
      include { path = find_in_parent_folders("root.hcl") }
      dependency "net" {
        config_path = "../../live/network"
        mock_outputs = { id = "mock-id" }
        skip_outputs = true
      }
      inputs = { name = "case", parent = dependency.net.outputs.id }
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
        value     = "CANARY-secret-output"
        sensitive = true
      }
      output "ports" { value = { web = 80 } }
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
      - path: live/network
        tool: terragrunt
      - path: cases/*
        tool: terragrunt
  commands:
  - run: terragrunt --version
    stdout: |
      terragrunt version latest
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/disabled
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{"net":{"config_path":"../../live/network","enabled":false,"inputs":null,"mock_outputs":{"id":"mock-id"},"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":null,"mock_outputs_merge_with_state":null,"name":"net","outputs":null,"skip":null}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"name":"case","parent":"mock-id","team":"shop"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/states/disabled.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt find --json --dependencies --include --reading '--filter={./cases/no-stack}'
    stdout: |
      [
        {
          "type": "unit",
          "path": "cases/no-stack",
          "include": {
            "": "root.hcl"
          },
          "dependencies": [
            "live/database"
          ],
          "reading": [
            "root.hcl"
          ]
        }
      ]
  - run: tofu -version
    in: <root>/live/network
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    exit: null
    stderr: |-
      tofu: not found on PATH
  - run: terraform -version
    in: <root>/live/network
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: |
      Terraform v1.15.5
      on linux_amd64
  - run: terragrunt run -- init
    in: <root>/live/network
    stdout: &run |2

      ==> file <==
      {"directory": "unit-1/source/part", "backend": [], "environment": {"TF_VAR_name": "network", "TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/network.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"token\" {\n  value     = \"CANARY-secret-output\"\n  sensitive = true\n}\noutput \"ports\" { value = { web = 80 } }\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/live/network
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |
      Initializing provider plugins found in the configuration...
      - terraform.io/builtin/terraform is built in to Terraform

      Initializing the backend...

      Successfully configured the backend "local"! Terraform will automatically
      use this backend unless the backend configuration changes.

      Initializing provider plugins found in the state...
      - terraform.io/builtin/terraform is built in to Terraform


      Terraform has been successfully initialized!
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
          "ports": {
            "value": {
              "web": 80
            },
            "type": [
              "object",
              {
                "web": "number"
              }
            ]
          },
          "token": {
            "value": "CANARY-secret-output",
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
    in: <root>/live/database
    stdout: |2

      ==> file <==
      {"directory": "unit-2/source/part", "backend": [], "environment": {"TF_VAR_name": "database", "TF_VAR_parent": "network-1", "TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/database.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"token\" {\n  value     = \"CANARY-secret-output\"\n  sensitive = true\n}\noutput \"ports\" { value = { web = 80 } }\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/live/database
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init-2 |
      Initializing provider plugins found in the configuration...
      - terraform.io/builtin/terraform is built in to Terraform

      Initializing the backend...

      Successfully configured the backend "local"! Terraform will automatically
      use this backend unless the backend configuration changes.



      Terraform has been successfully initialized!
  - run: terraform state pull
    in: <root>/live/database
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/no-stack
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{"net":{"config_path":"../../live/database","enabled":null,"inputs":null,"mock_outputs":{"id":"mock-id"},"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":null,"mock_outputs_merge_with_state":null,"name":"net","outputs":null,"skip":null}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"name":"case","parent":"","team":"shop"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/states/no-stack.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
    stderr: |
      Error: Unsupported attribute
        on <root>/cases/no-stack/terragrunt.hcl line 6:
         6: inputs = { name = "case", parent = dependency.net.outputs.id }
      This object does not have an attribute named "id".
  - run: terragrunt run -- init
    in: <root>/live/network
    stdout: *run
  - run: terraform init -input=false -no-color
    in: <root>/live/network
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/live/network
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 3","@module":"terraform.ui","@timestamp":"<time>","outputs":{"id":{"sensitive":false,"action":"noop"},"ports":{"sensitive":false,"action":"noop"},"token":{"sensitive":true,"action":"noop"}},"type":"outputs"}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/merged-deep
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{"net":{"config_path":"../../live/network","enabled":null,"inputs":null,"mock_outputs":{"ports":{"ssh":22}},"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":"deep_map_only","mock_outputs_merge_with_state":null,"name":"net","outputs":null,"skip":null}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"name":"case","parent":"{\"ssh\":22,\"web\":80}","team":"shop"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/states/merged-deep.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/merged-unused
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{"net":{"config_path":"../../live/network","enabled":null,"inputs":null,"mock_outputs":{"ports":{"ssh":22},"zone":"mock-zone"},"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":"deep_map_only","mock_outputs_merge_with_state":null,"name":"net","outputs":null,"skip":null}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"name":"case","parent":80,"team":"shop"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/states/merged-unused.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/cases/merged-unused
    stdout: |2

      ==> file <==
      {"directory": "unit-3/source/part", "backend": [], "environment": {"TF_VAR_name": "case", "TF_VAR_parent": "80", "TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/merged-unused.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"token\" {\n  value     = \"CANARY-secret-output\"\n  sensitive = true\n}\noutput \"ports\" { value = { web = 80 } }\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/cases/merged-unused
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init-2
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/merged-unused
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"terraform_data.part: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 3","@module":"terraform.ui","@timestamp":"<time>","outputs":{"id":{"sensitive":false,"action":"create"},"ports":{"sensitive":false,"action":"create"},"token":{"sensitive":true,"action":"create"}},"type":"outputs"}
  - run: terraform plan -input=false -no-color -json -refresh=true -lock=false -out=<plan-refreshed>
    in: <root>/cases/merged-unused
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: terraform show -json <plan-refreshed>
    in: <root>/cases/merged-unused
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.15.5","variables":{"name":{"value":"case"},"parent":{"value":"80"},"team":{"value":"shop"}},"planned_values":{"outputs":{"id":{"sensitive":false,"type":"string","value":"case-1"},"ports":{"sensitive":false,"type":["object",{"web":"number"}],"value":{"web":80}},"token":{"sensitive":true,"type":"string","value":"CANARY-secret-output"}},"root_module":{"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"shop: case in 80","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":"shop: case in 80","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}}],"output_changes":{"id":{"actions":["create"],"before":null,"after":"case-1","after_unknown":false,"before_sensitive":false,"after_sensitive":false},"ports":{"actions":["create"],"before":null,"after":{"web":80},"after_unknown":false,"before_sensitive":false,"after_sensitive":false},"token":{"actions":["create"],"before":null,"after":"CANARY-secret-output","after_unknown":false,"before_sensitive":true,"after_sensitive":true}},"prior_state":{"format_version":"1.0","terraform_version":"1.15.5","values":{"outputs":{"id":{"sensitive":false,"value":"case-1","type":"string"},"ports":{"sensitive":false,"value":{"web":80},"type":["object",{"web":"number"}]},"token":{"sensitive":true,"value":"CANARY-secret-output","type":"string"}},"root_module":{}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"id":{"expression":{"references":["var.name"]}},"ports":{"expression":{"constant_value":{"web":80}}},"token":{"sensitive":true,"expression":{"constant_value":"CANARY-secret-output"}}},"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_config_key":"terraform","expressions":{"input":{"references":["var.team","var.name","var.parent"]}},"schema_version":0}],"variables":{"name":{},"parent":{"default":"none"},"team":{}}}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/merged-used
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{"net":{"config_path":"../../live/network","enabled":null,"inputs":null,"mock_outputs":{"zone":"mock-zone"},"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":null,"mock_outputs_merge_with_state":true,"name":"net","outputs":null,"skip":null}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"name":"case","parent":"mock-zone","team":"shop"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/states/merged-used.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/merged-whole
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{"net":{"config_path":"../../live/network","enabled":null,"inputs":null,"mock_outputs":{"zone":"mock-zone"},"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":"shallow","mock_outputs_merge_with_state":null,"name":"net","outputs":null,"skip":null}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"name":"case","parent":"mock-zone","team":"shop"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/states/merged-whole.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/cases/not-merged
    exit: 1
    stdout: |2

      ==> file <==
    stderr: |+
      Error: Unsupported attribute
        on <root>/cases/not-merged/terragrunt.hcl line 6:
         6: inputs = { name = "case", parent = dependency.net.outputs.zone }
      This object does not have an attribute named "zone".
      error occurred:

      * <root>/cases/not-merged/terragrunt.hcl:6,58-63: Unsupported attribute; This object does not have an attribute named "zone".

  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/skipped
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{"net":{"config_path":"../../live/network","enabled":null,"inputs":null,"mock_outputs":{"id":"mock-id"},"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":null,"mock_outputs_merge_with_state":null,"name":"net","outputs":null,"skip":true}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"name":"case","parent":"mock-id","team":"shop"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/states/skipped.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}

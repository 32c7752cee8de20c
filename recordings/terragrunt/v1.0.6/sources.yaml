format: 2
scenario: sources
description: Units read the outputs of others, which are pending, broken, not deployed or no stacks. The units in sources/ are stacks, and those in others/ are not. Each reader is a case that its name describes.
repository: octo-org/shop
cluster: none
versions: {terragrunt: v1.0.6}
digest: sha256:d880cf35aaf8d5143c6386bd9f6577613d3461e9a52a65186789b7f948b13106
scenario_digest: sha256:21aa7d8f386f75b25ca463162eeb0350
steps:
- preview: preview
  files:
    backend.hcl: |
      remote_state {
        backend  = "local"
        generate = { path = "backend.tf", if_exists = "overwrite" }
        config   = { path = "${get_parent_terragrunt_dir()}/states/${basename(get_terragrunt_dir())}.tfstate" }
      }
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
    module.hcl: |-
      terraform { source = "../../modules/part" }
    modules/part/main.tf: |
      variable "team" { type = string }
      variable "name" { type = string }
      variable "parent" { default = "none" }

      resource "terraform_data" "part" {
        input = "${var.team}: ${var.name} in ${var.parent}"
      }

      output "id" { value = "${var.name}-1" }
    others/after-an-empty-unit/terragrunt.hcl: |
      include { path = "../../root.hcl" }
      dependency "a" { config_path = "../empty" }
      dependency "b" { config_path = "../state-not-known-yet" }
    others/attribute/own.tfstate: |-
      {"version": 4, "serial": 1, "lineage": "deployed", "outputs": {"id": {"value": "a", "type": "string"}, "ports": {"value": {"web": 80}, "type": ["map", "number"]}}}
    others/attribute/terragrunt.hcl: |
      include { path = "../../module.hcl" }
      remote_state = {
        backend  = "local"
        generate = { path = "backend.tf", if_exists = "overwrite" }
        config   = { path = "${get_terragrunt_dir()}/own.tfstate" }
      }
    others/backend-in-code/main.tf: |
      terraform {
        backend "inmem" {}
      }
    others/backend-in-code/terragrunt.hcl.json: |-
      {"inputs": {"text": "no such block"}}
    others/empty/main.tf: |-
      # no outputs
    others/empty/terragrunt.hcl: |-
      include { path = "../../backend.hcl" }
    others/first/terragrunt.hcl: |-
      dependencies { paths = ["../second"] }
    others/json/own.tfstate: |-
      {"version": 4, "serial": 1, "lineage": "deployed", "outputs": {"id": {"value": "a", "type": "string"}, "ports": {"value": {"web": 80}, "type": ["map", "number"]}}}
    others/json/terragrunt.hcl.json: |
      {"terraform": {"source": "../../modules/part"}, "remote_state": {"backend": "local",
       "generate": {"path": "backend.tf", "if_exists": "overwrite"}, "config": {"path": "${get_terragrunt_dir()}/own.tfstate"}}}
    others/lacks-an-output/terragrunt.hcl: |
      include { path = "../../root.hcl" }
      dependency "a" { config_path = "../secret" }
      inputs = { name = dependency.a.outputs.absent }
    others/made-up/terragrunt.hcl: |
      include { path = "../../root.hcl" }
      dependency "a" { config_path = "../undeployed" }
      dependency "whole" { config_path = "../secret" }
      inputs = {
        nested = [dependency.a.outputs.net.zone.name, dependency.a.outputs.net.id, dependency.a.outputs.db.host]
        flat   = [dependency.a.outputs.id, dependency.whole.outputs, dependency.whole.outputs.id]
      }
    others/needs-a-number/terragrunt.hcl: |
      include { path = "../../root.hcl" }
      dependency "a" { config_path = "../undeployed" }
      inputs = { port = dependency.a.outputs.port + 1 }
    others/needs-its-mock/terragrunt.hcl: |
      include { path = "../../root.hcl" }
      dependency "a" {
        config_path  = "../undeployed"
        mock_outputs = { port = 1 }
      }
      inputs = { port = dependency.a.outputs.port + 1 }
    others/no-outputs/terragrunt.hcl: |-
      include { path = "../../root.hcl" }
    others/not-optimised/own.tfstate: |-
      {"version": 4, "serial": 1, "lineage": "deployed", "outputs": {"id": {"value": "a", "type": "string"}, "ports": {"value": {"web": 80}, "type": ["map", "number"]}}}
    others/not-optimised/terragrunt.hcl: |
      include { path = "../../root.hcl" }
      dependency "a" { config_path = "../no-outputs" }
      remote_state {
        backend  = "local"
        generate = { path = "backend.tf", if_exists = "overwrite" }
        config   = { path = "${get_terragrunt_dir()}/own.tfstate" }
        disable_dependency_optimization = true
      }
    others/plain-backend/terragrunt.hcl: |
      include { path = "../../root.hcl" }
      dependency "a" { config_path = "../../sources/broken" }
      generate "no-state" {
        path      = "note.txt"
        if_exists = "overwrite"
        contents  = dependency.a.outputs.id
      }
    others/second/terragrunt.hcl: |-
      dependencies { paths = ["../third"] }
    others/secret/terragrunt.hcl: |-
      include { path = "../../root.hcl" }
    others/state-from-output/plain-output.tfstate: |-
      {"version": 4, "serial": 1, "lineage": "deployed", "outputs": {"id": {"value": "a", "type": "string"}, "ports": {"value": {"web": 80}, "type": ["map", "number"]}}}
    others/state-from-output/terragrunt.hcl: |
      include { path = "../../module.hcl" }
      dependency "a" { config_path = "../secret" }
      generate "state" {
        path      = "state.tf"
        if_exists = "overwrite"
        contents  = <<-END
          terraform {
            backend "local" { path = "${get_terragrunt_dir()}/${dependency.a.outputs.id}.tfstate" }
          }
        END
      }
    others/state-not-known-yet/terragrunt.hcl: |
      dependency "a" { config_path = "../undeployed" }
      generate "backend" {
        path      = "backend.tf"
        if_exists = "overwrite"
        contents  = "terraform {\n backend \"local\" { path = \"/${dependency.a.outputs.id}\" }\n}"
      }
    others/third/terragrunt.hcl: |-
      dependencies { paths = ["../first"] }
    others/undeployed/terragrunt.hcl: |-
      include { path = "../../root.hcl" }
    others/unset-variable/terragrunt.hcl: |-
      inputs = { name = get_env("ABSENT") }
    readers/absent-and-known-error/terragrunt.hcl: |
      dependency "other" { config_path = "../../others/secret" }
      inputs = { name = try(dependency.other.outputs.absent, ""), parent = get_env("ABSENT") }
    readers/absent-and-no-backend/terragrunt.hcl: |
      include { path = "../../module.hcl" }
      dependency "other" { config_path = "../../others/secret" }
      inputs = { name = try(dependency.other.outputs.absent, "") }
    readers/all-of-no-outputs/terragrunt.hcl: |
      dependency "none" { config_path = "../../others/no-outputs" }
      inputs = { all = dependency.none.outputs }
    readers/mock-of-broken/terragrunt.hcl: |
      dependency "broken" {
        config_path  = "../../sources/broken"
        mock_outputs = { ports = { ssh = 22 } }
        mock_outputs_merge_strategy_with_state = "deep_map_only"
      }
      inputs = { ports = dependency.broken.outputs.ports }
    readers/of-a-cycle/terragrunt.hcl: |-
      dependencies { paths = ["../../others/first"] }
    readers/of-odd-backends/terragrunt.hcl: |
      include { path = "../../module.hcl" }
      dependency "a" { config_path = "../../others/plain-backend" }
      dependency "b" { config_path = "../../others/not-optimised" }
      dependency "c" { config_path = "../../others/state-from-output" }
      dependency "d" { config_path = "../../others/attribute" }
      dependency "e" { config_path = "../../others/json" }
      dependency "f" { config_path = "../../others/backend-in-code" }
    readers/of-units-that-wait/terragrunt.hcl: |
      dependency "a" { config_path = "../../others/made-up" }
      dependency "b" { config_path = "../../others/needs-its-mock" }
      dependency "c" { config_path = "../../others/needs-a-number" }
      dependency "d" { config_path = "../../others/lacks-an-output" }
      dependency "e" { config_path = "../../others/after-an-empty-unit" }
    readers/of-unreadable-stack/terragrunt.hcl: |-
      dependency "a" { config_path = "../../sources/unset-variable" }
    readers/of-unreadable-unit/terragrunt.hcl: |-
      dependency "a" { config_path = "../../others/unset-variable" }
    readers/path-depends-on-command/terragrunt.hcl: |
      dependency "other" {
        config_path = get_terraform_command() == "render" ? "../../others/empty" : "../../others/secret"
      }
    readers/render-fails-while-waiting/terragrunt.hcl: |
      dependency "empty" {
        config_path = "../../others/empty"
        enabled     = true
      }
      terraform_binary = file("written-by-the-dependency.txt")
    readers/uses-nothing-of-broken/terragrunt.hcl: |
      include { path = "../../root.hcl" }
      dependency "broken" {
        config_path                             = "../../sources/broken"
        mock_outputs_allowed_terraform_commands = ["plan"]
      }
      inputs = { name = "case" }
    readers/uses-what-is-there/terragrunt.hcl: |
      include { path = "../../root.hcl" }
      dependency "pending" { config_path = "../../sources/pending" }
      dependency "broken" { config_path = "../../sources/broken" }
      dependency "unused_empty" { config_path = "../../others/empty" }
      dependency "unused_no_outputs" { config_path = "../../others/no-outputs" }
      dependency "all" { config_path = "../../others/secret" }
      dependencies { paths = ["../../others/undeployed"] }
      inputs = {
        name   = "${dependency.pending.outputs.stable}-${dependency.broken.outputs.id}"
        parent = "from-${lookup(dependency.all.outputs, "id")}"
      }
    readers/waits-for-many/terragrunt.hcl: |
      dependency "pending" { config_path = "../../sources/pending" }
      dependency "all_of_pending" { config_path = "../../sources/pending" }
      dependency "broken" { config_path = "../../sources/broken" }
      dependency "unused" { config_path = "../../others/undeployed" }
      dependency "empty" { config_path = "../../others/empty" }
      dependency "deployed" { config_path = "../../others/secret" }
      inputs = {
        pending = [dependency.pending.outputs.stable, dependency.pending.outputs.changing, dependency.pending.outputs.added]
        all     = dependency.all_of_pending.outputs
        broken  = [dependency.broken.outputs.id, dependency.broken.outputs.absent]
        empty   = dependency.empty.outputs.named
      }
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
      - path: sources/*
        tool: terragrunt
      - path: readers/*
        tool: terragrunt
    sources/broken/terragrunt.hcl: |-
      include { path = "../../root.hcl" }
    sources/pending/main.tf: |
      output "stable" { value = "same" }
      output "changing" { value = "new" }
      output "added" { value = "new" }
    sources/pending/terragrunt.hcl: |-
      include { path = "../../backend.hcl" }
    sources/unset-variable/terragrunt.hcl: |-
      inputs = { name = get_env("ABSENT") }
    states/broken.tfstate: |-
      {"version": 4, "serial": 1, "lineage": "deployed", "outputs": {"id": {"value": "a", "type": "string"}, "ports": {"value": {"web": 80}, "type": ["map", "number"]}}}
    states/no-outputs.tfstate: |-
      {"version": 4, "serial": 1, "lineage": "no-outputs", "resources": [{"mode": "managed", "type": "terraform_data", "name": "part", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "a"}}]}]}
    states/pending.tfstate: |-
      {"version": 4, "serial": 1, "lineage": "pending", "outputs": {"stable": {"value": "same", "type": "string"}, "changing": {"value": "old", "type": "string"}}}
    states/plain-backend.tfstate: |-
      {"version": 4, "serial": 1, "lineage": "deployed", "outputs": {"id": {"value": "a", "type": "string"}, "ports": {"value": {"web": 80}, "type": ["map", "number"]}}}
    states/secret.tfstate: |-
      {"version": 4, "serial": 1, "lineage": "secret", "outputs": {"id": {"value": "plain-output", "type": "string"}, "token": {"value": "CANARY-secret-of-no-stack", "type": "string", "sensitive": true}}}
  commands:
  - run: terragrunt --version
    stdout: |
      terragrunt version latest
  - run: tofu -version
    in: <root>/others/secret
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    exit: null
    stderr: |-
      tofu: not found on PATH
  - run: terraform -version
    in: <root>/others/secret
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: |
      Terraform v1.15.5
      on linux_amd64
  - run: terragrunt run -- init
    in: <root>/others/secret
    stdout: |2

      ==> file <==
      {"directory": "unit-1/source/part", "backend": [], "environment": {"TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/secret.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/others/secret
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |
      Initializing provider plugins found in the configuration...
      - terraform.io/builtin/terraform is built in to Terraform

      Initializing the backend...

      Successfully configured the backend "local"! Terraform will automatically
      use this backend unless the backend configuration changes.

      Initializing provider plugins found in the state...


      Terraform has been successfully initialized!
  - run: terraform state pull
    in: <root>/others/secret
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |+
      {
        "version": 4,
        "terraform_version": "1.15.5",
        "serial": 1,
        "lineage": "secret",
        "outputs": {
          "id": {
            "value": "plain-output",
            "type": "string"
          },
          "token": {
            "value": "CANARY-secret-of-no-stack",
            "type": "string",
            "sensitive": true
          }
        },
        "resources": [],
        "check_results": null
      }

  - run: terragrunt run -- init
    in: <root>/readers/absent-and-known-error
    exit: 1
    stdout: &run |2

      ==> file <==
    stderr: |+
      Error: Error in function call
        on <root>/readers/absent-and-known-error/terragrunt.hcl line 2:
         2: inputs = { name = try(dependency.other.outputs.absent, ""), parent = get_env("ABSENT") }
      Call to function "get_env" failed: EnvVarNotFoundError: Required environment variable ABSENT - not found.
      error occurred:

      * <root>/readers/absent-and-known-error/terragrunt.hcl:2,70-78: Error in function call; Call to function "get_env" failed: EnvVarNotFoundError: Required environment variable ABSENT - not found.

  - run: terragrunt run -- init
    in: <root>/readers/absent-and-no-backend
    stdout: |2

      ==> file <==
      {"directory": "unit-2/source", "backend": [], "environment": {"TF_VAR_name": ""}, "null_inputs": "", "code": {"main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terragrunt run -- init
    in: <root>/others/no-outputs
    stdout: |2

      ==> file <==
      {"directory": "unit-3/source/part", "backend": [], "environment": {"TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/no-outputs.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/others/no-outputs
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      Initializing provider plugins found in the configuration...
      - terraform.io/builtin/terraform is built in to Terraform

      Initializing the backend...

      Successfully configured the backend "local"! Terraform will automatically
      use this backend unless the backend configuration changes.

      Initializing provider plugins found in the state...
      - terraform.io/builtin/terraform is built in to Terraform


      Terraform has been successfully initialized!
  - run: terraform state pull
    in: <root>/others/no-outputs
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |+
      {
        "version": 4,
        "terraform_version": "1.15.5",
        "serial": 1,
        "lineage": "no-outputs",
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

  - run: terragrunt find --json --dependencies --include --reading '--filter={./others/json}'
    stdout: &find |
      []
  - run: terragrunt find --json --dependencies --include --reading '--filter={./others/backend-in-code}'
    stdout: *find
  - run: terragrunt run -- init
    in: <root>/sources/broken
    stdout: &run-2 |2

      ==> file <==
      {"directory": "unit-4/source/part", "backend": [], "environment": {"TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/broken.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/sources/broken
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: terraform state pull
    in: <root>/sources/broken
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &state |+
      {
        "version": 4,
        "terraform_version": "1.15.5",
        "serial": 1,
        "lineage": "deployed",
        "outputs": {
          "id": {
            "value": "a",
            "type": "string"
          },
          "ports": {
            "value": {
              "web": 80
            },
            "type": [
              "map",
              "number"
            ]
          }
        },
        "resources": [],
        "check_results": null
      }

  - run: terragrunt run -- init
    in: <root>/others/plain-backend
    stdout: |2

      ==> file <==
      {"directory": "unit-5/source/part", "backend": [], "environment": {"TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/plain-backend.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/others/plain-backend
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: terraform state pull
    in: <root>/others/plain-backend
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *state
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/others/not-optimised
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{"a":{"config_path":"../no-outputs","enabled":null,"inputs":null,"mock_outputs":null,"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":null,"mock_outputs_merge_with_state":null,"name":"a","outputs":null,"skip":null}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"team":"shop"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/others/not-optimised/own.tfstate"},"disable_dependency_optimization":true,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/others/not-optimised
    stdout: |2

      ==> file <==
      {"directory": "unit-6/source/part", "backend": [], "environment": {"TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/others/not-optimised/own.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/others/not-optimised
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: terraform state pull
    in: <root>/others/not-optimised
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *state
  - run: terragrunt run -- init
    in: <root>/others/state-from-output
    stdout: |2

      ==> file <==
      {"directory": "unit-7/source", "backend": [], "environment": {}, "null_inputs": "", "code": {"main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n", "state.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" { path = \"<root>/others/state-from-output/plain-output.tfstate\" }\n}\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/others/state-from-output
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: terraform state pull
    in: <root>/others/state-from-output
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *state
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/others/attribute
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":null,"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/others/attribute/own.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"../../modules/part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/others/attribute
    stdout: |2

      ==> file <==
      {"directory": "unit-8/source", "backend": [], "environment": {}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/others/attribute/own.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/others/attribute
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: terraform state pull
    in: <root>/others/attribute
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *state
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/others/json
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":null,"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/others/json/own.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"../../modules/part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/others/json
    stdout: |2

      ==> file <==
      {"directory": "unit-9/source", "backend": [], "environment": {}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/others/json/own.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/others/json
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: terraform state pull
    in: <root>/others/json
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *state
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/others/backend-in-code
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"text":"no such block"},"locals":null,"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/others/backend-in-code
    stdout: |2

      ==> file <==
      {"directory": "unit-10/source", "backend": [], "environment": {"TF_VAR_text": "no such block"}, "null_inputs": "", "code": {"main.tf": "terraform {\n  backend \"inmem\" {}\n}\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/others/backend-in-code
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      Initializing provider plugins found in the configuration...

      Initializing the backend...

      Successfully configured the backend "inmem"! Terraform will automatically
      use this backend unless the backend configuration changes.



      Terraform has been successfully initialized!
  - run: terraform state pull
    in: <root>/others/backend-in-code
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |+
      {
        "version": 4,
        "terraform_version": "1.15.5",
        "serial": 0,
        "lineage": "",
        "outputs": {},
        "resources": [],
        "check_results": null
      }

  - run: terragrunt run -- init
    in: <root>/readers/of-odd-backends
    stdout: |2

      ==> file <==
      {"directory": "unit-11/source", "backend": [], "environment": {}, "null_inputs": "", "code": {"main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terragrunt run -- init
    in: <root>/others/undeployed
    stdout: |2

      ==> file <==
      {"directory": "unit-12/source/part", "backend": [], "environment": {"TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/undeployed.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/others/undeployed
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init-2 |
      Initializing provider plugins found in the configuration...
      - terraform.io/builtin/terraform is built in to Terraform

      Initializing the backend...

      Successfully configured the backend "local"! Terraform will automatically
      use this backend unless the backend configuration changes.



      Terraform has been successfully initialized!
  - run: terraform state pull
    in: <root>/others/undeployed
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
  - run: terragrunt run -- init
    in: <root>/others/made-up
    stdout: |2

      ==> file <==
      {"directory": "unit-13/source/part", "backend": [], "environment": {"TF_VAR_flat": "[\"sluiceway-placeholder\",{\"id\":\"plain-output\",\"token\":\"CANARY-secret-of-no-stack\"},\"plain-output\"]", "TF_VAR_nested": "[\"sluiceway-placeholder\",\"sluiceway-placeholder\",\"sluiceway-placeholder\"]", "TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/made-up.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/others/made-up
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init-2
  - run: terraform state pull
    in: <root>/others/made-up
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
  - run: terragrunt run -- init
    in: <root>/others/needs-its-mock
    exit: 1
    stdout: *run
    stderr: |+
      Error: Invalid operand
        on <root>/others/needs-its-mock/terragrunt.hcl line 6:
         6: inputs = { port = dependency.a.outputs.port + 1 }
      with 
      dependency.a.outputs.port as "sluiceway-placeholder"
      .
      Unsuitable value for left operand: a number is required.
      2 errors occurred:

      * <root>/others/needs-its-mock/terragrunt.hcl:6,19-44: Invalid operand; Unsuitable value for left operand: a number is required.

      * unsuitable value: a number is required

  - run: terragrunt run -- init
    in: <root>/others/needs-its-mock
    stdout: |2

      ==> file <==
      {"directory": "unit-14/source/part", "backend": [], "environment": {"TF_VAR_port": "2", "TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/needs-its-mock.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/others/needs-its-mock
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init-2
  - run: terraform state pull
    in: <root>/others/needs-its-mock
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
  - run: terragrunt run -- init
    in: <root>/others/needs-a-number
    exit: 1
    stdout: *run
    stderr: |+
      Error: Invalid operand
        on <root>/others/needs-a-number/terragrunt.hcl line 3:
         3: inputs = { port = dependency.a.outputs.port + 1 }
      with 
      dependency.a.outputs.port as "sluiceway-placeholder"
      .
      Unsuitable value for left operand: a number is required.
      2 errors occurred:

      * <root>/others/needs-a-number/terragrunt.hcl:3,19-44: Invalid operand; Unsuitable value for left operand: a number is required.

      * unsuitable value: a number is required

  - run: terragrunt run -- init
    in: <root>/others/needs-a-number
    exit: 1
    stdout: *run
    stderr: |+
      Error: Unknown variable
        on <root>/others/needs-a-number/terragrunt.hcl line 3:
         3: inputs = { port = dependency.a.outputs.port + 1 }
      There is no variable named "dependency".
      3 errors occurred:

      * resolving dependency "a" outputs: <root>/others/undeployed/terragrunt.hcl is a dependency of <root>/others/needs-a-number/terragrunt.hcl but detected no outputs. Either the target module has not been applied yet, or the module has no outputs.
        
        If this dependency is accessed before the outputs are ready (which can happen during the planning phase of an unapplied stack), consider using mock_outputs:
        
        dependency "a" {
            config_path = "../undeployed"
        
            mock_outputs = {
                a_output = "mock-a-output"
            }
        }
        
        For more info, see:
        https://docs.terragrunt.com/features/stacks/#unapplied-dependency-and-mock-outputs
        
        If you do not require outputs from your dependency, consider using the dependencies block instead:
        https://docs.terragrunt.com/reference/config-blocks-and-attributes/#dependencies
        

      * <root>/others/needs-a-number/terragrunt.hcl:3,19-29: Unknown variable; There is no variable named "dependency".

      * unsuitable value: a number is required

  - run: terragrunt run -- init
    in: <root>/others/lacks-an-output
    stdout: |2

      ==> file <==
      {"directory": "unit-15/source/part", "backend": [], "environment": {"TF_VAR_name": "sluiceway-placeholder", "TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/lacks-an-output.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/others/lacks-an-output
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init-2
  - run: terraform state pull
    in: <root>/others/lacks-an-output
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
  - run: terragrunt run -- init
    in: <root>/others/empty
    stdout: |2

      ==> file <==
      {"directory": "unit-16/source", "backend": [], "environment": {}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/empty.tfstate\"\n  }\n}\n", "main.tf": "# no outputs"}}
  - run: terraform init -input=false -no-color
    in: <root>/others/empty
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      Initializing provider plugins found in the configuration...

      Initializing the backend...

      Successfully configured the backend "local"! Terraform will automatically
      use this backend unless the backend configuration changes.



      Terraform has been successfully initialized!
  - run: terraform state pull
    in: <root>/others/empty
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
  - run: terragrunt run -- init
    in: <root>/others/after-an-empty-unit
    exit: 1
    stdout: *run
    stderr: &run-3 |+
      Sluiceway has not read the outputs of this unit
      Error: Unknown variable
        on <root>/others/state-not-known-yet/terragrunt.hcl line 5, in generate "backend":
         5:   contents  = "terraform {\n backend \"local\" { path = \"/${dependency.a.outputs.id}\" }\n}"
      There is no variable named "dependency".
      Error: Unsuitable value type
        on <root>/others/state-not-known-yet/terragrunt.hcl line 5, in generate "backend":
         5:   contents  = "terraform {\n backend \"local\" { path = \"/${dependency.a.outputs.id}\" }\n}"
      Unsuitable value: value must be known
      error occurred:

      * resolving dependency "a" outputs: <root>/others/empty/terragrunt.hcl is a dependency of <root>/others/after-an-empty-unit/terragrunt.hcl but detected no outputs. Either the target module has not been applied yet, or the module has no outputs.
        
        If this dependency is accessed before the outputs are ready (which can happen during the planning phase of an unapplied stack), consider using mock_outputs:
        
        dependency "a" {
            config_path = "../empty"
        
            mock_outputs = {
                a_output = "mock-a-output"
            }
        }
        
        For more info, see:
        https://docs.terragrunt.com/features/stacks/#unapplied-dependency-and-mock-outputs
        
        If you do not require outputs from your dependency, consider using the dependencies block instead:
        https://docs.terragrunt.com/reference/config-blocks-and-attributes/#dependencies
        

  - run: terragrunt run -- init
    in: <root>/others/after-an-empty-unit
    exit: 1
    stdout: *run
    stderr: *run-3
  - run: terragrunt run -- init
    in: <root>/others/unset-variable
    exit: 1
    stdout: *run
    stderr: |+
      Error: Error in function call
        on <root>/others/unset-variable/terragrunt.hcl line 1:
         1: inputs = { name = get_env("ABSENT") }
      Call to function "get_env" failed: EnvVarNotFoundError: Required environment variable ABSENT - not found.
      error occurred:

      * <root>/others/unset-variable/terragrunt.hcl:1,19-27: Error in function call; Call to function "get_env" failed: EnvVarNotFoundError: Required environment variable ABSENT - not found.

  - run: terragrunt find --json --dependencies --include --reading '--filter={./readers/path-depends-on-command}'
    stdout: |
      [
        {
          "type": "unit",
          "path": "readers/path-depends-on-command",
          "dependencies": [
            "others/secret"
          ]
        }
      ]
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/readers/path-depends-on-command
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{"other":{"config_path":"../../others/empty","enabled":null,"inputs":null,"mock_outputs":null,"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":null,"mock_outputs_merge_with_state":null,"name":"other","outputs":null,"skip":null}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":null,"locals":null,"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
    stderr: |
      Sluiceway has not read the outputs of this unit
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/readers/render-fails-while-waiting
    exit: 1
    stdout: *run
    stderr: |+
      Error: Invalid function argument
        on <root>/readers/render-fails-while-waiting/terragrunt.hcl line 5:
         5: terraform_binary = file("written-by-the-dependency.txt")
      Invalid value for "path" parameter: no file exists at <root>/readers/render-fails-while-waiting/written-by-the-dependency.txt; this function works only with files that are distributed as part of the configuration source code, so if this file will be created by a resource in this configuration you must instead obtain this result from an attribute of that resource.
      Error: Unsuitable value type
        on <root>/readers/render-fails-while-waiting/terragrunt.hcl line 5:
         5: terraform_binary = file("written-by-the-dependency.txt")
      Unsuitable value: value must be known
      error occurred:

      * <root>/readers/render-fails-while-waiting/terragrunt.hcl:5,26-55: Invalid function argument; Invalid value for "path" parameter: no file exists at <root>/readers/render-fails-while-waiting/written-by-the-dependency.txt; this function works only with files that are distributed as part of the configuration source code, so if this file will be created by a resource in this configuration you must instead obtain this result from an attribute of that resource., and 1 other diagnostic(s)

  - run: terragrunt run -- init
    in: <root>/sources/broken
    stdout: *run-2
  - run: terraform init -input=false -no-color
    in: <root>/sources/broken
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/sources/broken
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"error","@message":"Error: No value for required variable","@module":"terraform.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No value for required variable","detail":"The root module input variable \"name\" is not set, and has no default value. Use a -var or -var-file command line argument to provide a value for this variable.","range":{"filename":"main.tf","start":{"line":2,"column":1,"byte":34},"end":{"line":2,"column":16,"byte":49}},"snippet":{"context":null,"code":"variable \"name\" { type = string }","start_line":2,"highlight_start_offset":0,"highlight_end_offset":15,"values":[]}},"type":"diagnostic"}
  - run: terragrunt run -- init
    in: <root>/sources/pending
    stdout: |2

      ==> file <==
      {"directory": "unit-17/source", "backend": [], "environment": {}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/pending.tfstate\"\n  }\n}\n", "main.tf": "output \"stable\" { value = \"same\" }\noutput \"changing\" { value = \"new\" }\noutput \"added\" { value = \"new\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/sources/pending
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      Initializing provider plugins found in the configuration...

      Initializing the backend...

      Successfully configured the backend "local"! Terraform will automatically
      use this backend unless the backend configuration changes.

      Initializing provider plugins found in the state...


      Terraform has been successfully initialized!
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/sources/pending
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 3","@module":"terraform.ui","@timestamp":"<time>","outputs":{"added":{"sensitive":false,"action":"create"},"changing":{"sensitive":false,"action":"update"},"stable":{"sensitive":false,"action":"noop"}},"type":"outputs"}
  - run: terraform plan -input=false -no-color -json -refresh=true -lock=false -out=<plan-refreshed>
    in: <root>/sources/pending
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: terraform show -json <plan-refreshed>
    in: <root>/sources/pending
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.15.5","planned_values":{"outputs":{"added":{"sensitive":false,"type":"string","value":"new"},"changing":{"sensitive":false,"type":"string","value":"new"},"stable":{"sensitive":false,"type":"string","value":"same"}},"root_module":{}},"output_changes":{"added":{"actions":["create"],"before":null,"after":"new","after_unknown":false,"before_sensitive":false,"after_sensitive":false},"changing":{"actions":["update"],"before":"old","after":"new","after_unknown":false,"before_sensitive":false,"after_sensitive":false},"stable":{"actions":["no-op"],"before":"same","after":"same","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.15.5","values":{"outputs":{"added":{"sensitive":false,"value":"new","type":"string"},"changing":{"sensitive":false,"value":"new","type":"string"},"stable":{"sensitive":false,"value":"same","type":"string"}},"root_module":{}}},"configuration":{"root_module":{"outputs":{"added":{"expression":{"constant_value":"new"}},"changing":{"expression":{"constant_value":"new"}},"stable":{"expression":{"constant_value":"same"}}}}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}
  - run: terragrunt run -- init
    in: <root>/sources/unset-variable
    exit: 1
    stdout: *run
    stderr: &run-4 |+
      Error: Error in function call
        on <root>/sources/unset-variable/terragrunt.hcl line 1:
         1: inputs = { name = get_env("ABSENT") }
      Call to function "get_env" failed: EnvVarNotFoundError: Required environment variable ABSENT - not found.
      error occurred:

      * <root>/sources/unset-variable/terragrunt.hcl:1,19-27: Error in function call; Call to function "get_env" failed: EnvVarNotFoundError: Required environment variable ABSENT - not found.

  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/readers/mock-of-broken
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{"broken":{"config_path":"../../sources/broken","enabled":null,"inputs":null,"mock_outputs":{"ports":{"ssh":22}},"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":"deep_map_only","mock_outputs_merge_with_state":null,"name":"broken","outputs":null,"skip":null}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"ports":{"ssh":22,"web":80}},"locals":null,"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/sources/unset-variable
    exit: 1
    stdout: *run
    stderr: *run-4
  - run: terragrunt run -- init
    in: <root>/readers/uses-nothing-of-broken
    stdout: |2

      ==> file <==
      {"directory": "unit-18/source/part", "backend": [], "environment": {"TF_VAR_name": "case", "TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/uses-nothing-of-broken.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/readers/uses-nothing-of-broken
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init-2
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/readers/uses-nothing-of-broken
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan-2 |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"terraform_data.part: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"terraform.ui","@timestamp":"<time>","outputs":{"id":{"sensitive":false,"action":"create"}},"type":"outputs"}
  - run: terraform plan -input=false -no-color -json -refresh=true -lock=false -out=<plan-refreshed>
    in: <root>/readers/uses-nothing-of-broken
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan-2
  - run: terraform show -json <plan-refreshed>
    in: <root>/readers/uses-nothing-of-broken
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.15.5","variables":{"name":{"value":"case"},"parent":{"value":"none"},"team":{"value":"shop"}},"planned_values":{"outputs":{"id":{"sensitive":false,"type":"string","value":"case-1"}},"root_module":{"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"shop: case in none","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":"shop: case in none","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}}],"output_changes":{"id":{"actions":["create"],"before":null,"after":"case-1","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.15.5","values":{"outputs":{"id":{"sensitive":false,"value":"case-1","type":"string"}},"root_module":{}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"id":{"expression":{"references":["var.name"]}}},"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_config_key":"terraform","expressions":{"input":{"references":["var.team","var.name","var.parent"]}},"schema_version":0}],"variables":{"name":{},"parent":{"default":"none"},"team":{}}}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}
  - run: terraform state pull
    in: <root>/sources/pending
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |+
      {
        "version": 4,
        "terraform_version": "1.15.5",
        "serial": 1,
        "lineage": "pending",
        "outputs": {
          "changing": {
            "value": "old",
            "type": "string"
          },
          "stable": {
            "value": "same",
            "type": "string"
          }
        },
        "resources": [],
        "check_results": null
      }

  - run: terragrunt run -- init
    in: <root>/readers/uses-what-is-there
    stdout: |2

      ==> file <==
      {"directory": "unit-19/source/part", "backend": [], "environment": {"TF_VAR_name": "same-a", "TF_VAR_parent": "from-plain-output", "TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/uses-what-is-there.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/readers/uses-what-is-there
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init-2
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/readers/uses-what-is-there
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan-2
  - run: terraform plan -input=false -no-color -json -refresh=true -lock=false -out=<plan-refreshed>
    in: <root>/readers/uses-what-is-there
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan-2
  - run: terraform show -json <plan-refreshed>
    in: <root>/readers/uses-what-is-there
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.15.5","variables":{"name":{"value":"same-a"},"parent":{"value":"from-plain-output"},"team":{"value":"shop"}},"planned_values":{"outputs":{"id":{"sensitive":false,"type":"string","value":"same-a-1"}},"root_module":{"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"shop: same-a in from-plain-output","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":"shop: same-a in from-plain-output","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}}],"output_changes":{"id":{"actions":["create"],"before":null,"after":"same-a-1","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.15.5","values":{"outputs":{"id":{"sensitive":false,"value":"same-a-1","type":"string"}},"root_module":{}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"id":{"expression":{"references":["var.name"]}}},"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_config_key":"terraform","expressions":{"input":{"references":["var.team","var.name","var.parent"]}},"schema_version":0}],"variables":{"name":{},"parent":{"default":"none"},"team":{}}}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}

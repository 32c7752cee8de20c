format: 2
scenario: mock-checks
description: Mocks that can or can't be checked, and mocks that are merged into outputs. A unit whose name starts with "fine" passes these checks, and then stops at its missing backend.
repository: octo-org/shop
cluster: none
versions: {terragrunt: v1.0.6}
digest: sha256:6187a2c2546837693c152eebc2d09726cdbbb9d5a30d0e8aa90ea1984ade68a0
scenario_digest: sha256:3959c064b5ac004dc36690ec90af15b5
steps:
- preview: preview
  files:
    cases/allowed-for-apply/terragrunt.hcl: |
      dependency "net" {
        config_path  = "../../live/network"
        mock_outputs = { a = 1, b = 1, c = 1, d = 1, e = 1, f = 1, g = 1, h = 1 }
        mock_outputs_merge_with_state           = true
        mock_outputs_allowed_terraform_commands = ["validate", "apply"]
      }
      inputs = { whole_block = dependency.net }
    cases/allowed-for-idle-command/terragrunt.hcl: |
      terraform {
        before_hook "makes-get-the-idle-command" {
          commands = ["init"]
          execute  = ["true"]
        }
      }
      dependency "net" {
        config_path  = "../../live/network"
        mock_outputs = { id = { part = "mock" } }
        mock_outputs_merge_strategy_with_state  = "deep_map_only"
        mock_outputs_allowed_terraform_commands = ["get"]
      }
      inputs = { inside_the_gap = try(dependency.net.outputs.id.part.deeper, "") }
    cases/block-in-no-known-file/terragrunt.hcl: |
      locals {
        a = read_terragrunt_config("../../${lower("MODULE")}.hcl")
        # What a command prints is no part of Terragrunt's answer.
        noise = run_cmd("printf", "[\\n  {\\n\\n==> file <==\\n")
        read  = read_terragrunt_config("../../${lower("UNMOCKED")}.hcl")
      }
      inputs = { name = try(local.a.dependency.ghost.outputs.id, "") }
    cases/computed-name/terragrunt.hcl: |
      dependency "net" {
        config_path  = "../../live/network"
        mock_outputs = { zone = "mock" }
        mock_outputs_merge_with_state = true
      }
      inputs = { any = dependency[lower("NET")].outputs.id }
    cases/fine-command-and-plain-switches/terragrunt.hcl: |
      include { path = "../../module.hcl" }
      locals {
        command = get_terraform_command()
        name    = "network"
      }
      dependency "net" {
        config_path  = "../../live/${local.name}"
        mock_outputs = { id = local.name }
        enabled      = true
      }
    cases/fine-command-without-mocks/terragrunt.hcl: |
      include { path = "../../module.hcl" }
      locals { is_wanted = get_terraform_command() != "validate" }
      dependency "net" {
        config_path = "../../live/network"
        enabled     = local.is_wanted
      }
    cases/fine-json/terragrunt.hcl.json: |
      {"include": {"a": {"path": "../../reader.hcl"}},
       "dependency": {"net": {"config_path": "../../live/network", "mock_outputs": {"zone": "mock"}}}}
    cases/fine-merges/terragrunt.hcl: |
      include { path = "../../module.hcl" }
      dependency "other_command" {
        config_path  = "../../live/network"
        mock_outputs = { ports = { ssh = 22 } }
        mock_outputs_merge_strategy_with_state  = "deep_map_only"
        mock_outputs_allowed_terraform_commands = ["validate"]
      }
      dependency "shallow" {
        config_path  = "../../live/network"
        mock_outputs = { ports = { ssh = 22 } }
        mock_outputs_merge_with_state = true
      }
      dependency "no_gap" {
        config_path  = "../../live/network"
        mock_outputs = { id = "mock", ports = { web = 1 } }
        mock_outputs_merge_strategy_with_state = "deep_map_only"
      }
      dependency "skipped_without_mocks" {
        config_path  = "../../live/app"
        skip_outputs = true
      }
      inputs = {
        ports = [dependency.other_command.outputs.ports, dependency.shallow.outputs.ports, dependency.no_gap.outputs]
        # Without an open part, the files have every block, so this name can only be a mistake.
        typo = try(dependency.ghost.outputs.id, "")
      }
    cases/fine-read-files/terragrunt.hcl: |
      include "module" { path = "../../module.hcl" }
      include "net" { path = "../../${lower("NET")}.hcl" }
      locals {
        plain    = read_terragrunt_config("../../plain.hcl.json")
        comment  = read_terragrunt_config("../../mocks.conf")
        unmocked = read_terragrunt_config("../../unmocked.hcl")
      }
      inputs = { name = dependency.net.outputs.id, parent = local.unmocked.dependency.read.outputs.id }
    cases/included-not-merged/terragrunt.hcl: |
      include {
        path           = "../../net.hcl"
        merge_strategy = "no_merge"
      }
    cases/json-and-command/terragrunt.hcl.json: |
      {"include": {"a": {"path": "../../module.hcl"}}, "inputs": {"name": "${get_terraform_command()}"},
       "dependency": {"net": {"config_path": "../../live/network", "mock_outputs": {"zone": "mock"}}}}
    cases/json-read-at-computed-path/terragrunt.hcl: |-
      locals { a = read_terragrunt_config("../../${lower("MOCKS")}.hcl.json") }
    cases/mocks-call-the-function/terragrunt.hcl: |
      dependency "net" {
        config_path  = "../../live/network"
        mock_outputs = { id = join(" ", get_terraform_cli_args()) }
        enabled      = true
      }
    cases/odd-name-read-at-computed-path/terragrunt.hcl: |-
      locals { a = read_terragrunt_config("../../${lower("ODD")}-name.conf") }
    cases/read-beside-own-block/terragrunt.hcl: |
      locals { a = read_terragrunt_config("../../net.hcl") }
      dependency "net" {
        config_path = "../../live/network"
        enabled     = true
      }
    cases/switch-is-local/terragrunt.hcl: |
      locals { is_plan = get_terraform_command() == "plan" }
      dependency "c" {
        config_path = "../../live/network"
        mock_outputs_merge_with_state = local.is_plan
      }
      dependency "b" {
        config_path = "../../live/network"
        mock_outputs_merge_with_state = local.is_plan
      }
      dependency "a" {
        config_path = "../../live/network"
        mock_outputs_merge_with_state = local.is_plan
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
    mocks.conf: |-
      locals { mock_outputs = 1 }
    mocks.hcl.json: |-
      {"locals": {"mock_outputs": 1}}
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
    net.hcl: |
      dependency "net" {
        config_path  = "${dirname(find_in_parent_folders("root.hcl", "${get_terragrunt_dir()}/root.hcl"))}/live/network"
        mock_outputs = { id = "mock" }
      }
    odd-name.conf: |
      dependency "odd" {
        config_path  = "live/network"
        mock_outputs = { id = "mock" }
        enabled      = false
      }
    plain.hcl.json: |-
      {"locals": {"a": 1}}
    reader.hcl: |
      terraform { source = "../../modules/part" }
      inputs = { name = dependency.net.outputs.id }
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
    states/network.tfstate: |-
      {"version": 4, "serial": 1, "lineage": "net", "outputs": {"id": {"value": "net-1", "type": "string"}, "ports": {"value": {"web": 80}, "type": ["map", "number"]}}}
    unmocked.hcl: |-
      dependency "read" { config_path = "live/network" }
  commands:
  - run: terragrunt --version
    stdout: |
      terragrunt version latest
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
    stdout: |2

      ==> file <==
      {"directory": "unit-1/source/part", "backend": [], "environment": {"TF_VAR_name": "network", "TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/network.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/live/network
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      Initializing provider plugins found in the configuration...
      - terraform.io/builtin/terraform is built in to Terraform

      Initializing the backend...

      Successfully configured the backend "local"! Terraform will automatically
      use this backend unless the backend configuration changes.

      Initializing provider plugins found in the state...


      Terraform has been successfully initialized!
  - run: terraform state pull
    in: <root>/live/network
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |+
      {
        "version": 4,
        "terraform_version": "1.15.5",
        "serial": 1,
        "lineage": "net",
        "outputs": {
          "id": {
            "value": "net-1",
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

  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/allowed-for-apply
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{"net":{"config_path":"../../live/network","enabled":null,"inputs":null,"mock_outputs":{"a":1,"b":1,"c":1,"d":1,"e":1,"f":1,"g":1,"h":1},"mock_outputs_allowed_terraform_commands":["validate","apply"],"mock_outputs_merge_strategy_with_state":null,"mock_outputs_merge_with_state":true,"name":"net","outputs":null,"skip":null}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"whole_block":{"inputs":null,"outputs":{"id":"net-1","ports":{"web":80}}}},"locals":null,"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/allowed-for-idle-command
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{"net":{"config_path":"../../live/network","enabled":null,"inputs":null,"mock_outputs":{"id":{"part":"mock"}},"mock_outputs_allowed_terraform_commands":["get"],"mock_outputs_merge_strategy_with_state":"deep_map_only","mock_outputs_merge_with_state":null,"name":"net","outputs":null,"skip":null}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"inside_the_gap":""},"locals":null,"terraform":{"after_hook":{},"before_hook":{"makes-get-the-idle-command":{"commands":["init"],"execute":["true"],"if":null,"name":"makes-get-the-idle-command","run_on_error":null,"suppress_stdout":null,"working_dir":null}},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":null},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt find --json --dependencies --include --reading '--filter={./cases/block-in-no-known-file}'
    stdout: |
      [
        {
          "type": "unit",
          "path": "cases/block-in-no-known-file",
          "reading": [
            "module.hcl",
            "root.hcl",
            "unmocked.hcl"
          ]
        }
      ]
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/block-in-no-known-file
    stdout: |
      [
        {

      ==> file <==

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"name":""},"locals":{"a":{"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":null,"locals":null,"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"../../modules/part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""},"noise":"[\n  {\n\n==\u003e file \u003c==","read":{"dependencies":null,"dependency":{"read":{"config_path":"live/network","enabled":null,"inputs":null,"mock_outputs":null,"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":null,"mock_outputs_merge_with_state":null,"name":"read","outputs":{"id":"net-1","ports":{"web":80}},"skip":null}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":null,"locals":null,"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/computed-name
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{"net":{"config_path":"../../live/network","enabled":null,"inputs":null,"mock_outputs":{"zone":"mock"},"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":null,"mock_outputs_merge_with_state":true,"name":"net","outputs":null,"skip":null}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"any":"net-1"},"locals":null,"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/fine-command-and-plain-switches
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{"net":{"config_path":"../../live/network","enabled":true,"inputs":null,"mock_outputs":{"id":"network"},"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":null,"mock_outputs_merge_with_state":null,"name":"net","outputs":null,"skip":null}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":null,"locals":{"command":"render","name":"network"},"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"../../modules/part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/cases/fine-command-and-plain-switches
    stdout: |2

      ==> file <==
      {"directory": "unit-2/source", "backend": [], "environment": {}, "null_inputs": "", "code": {"main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terragrunt find --json --dependencies --include --reading '--filter={./cases/fine-command-without-mocks}'
    stdout: |
      [
        {
          "type": "unit",
          "path": "cases/fine-command-without-mocks",
          "include": {
            "": "module.hcl"
          },
          "dependencies": [
            "live/network"
          ],
          "reading": [
            "module.hcl"
          ]
        }
      ]
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/fine-command-without-mocks
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{"net":{"config_path":"../../live/network","enabled":true,"inputs":null,"mock_outputs":null,"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":null,"mock_outputs_merge_with_state":null,"name":"net","outputs":null,"skip":null}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":null,"locals":{"is_wanted":true},"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"../../modules/part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/cases/fine-command-without-mocks
    stdout: |2

      ==> file <==
      {"directory": "unit-3/source", "backend": [], "environment": {}, "null_inputs": "", "code": {"main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terragrunt find --json --dependencies --include --reading '--filter={./cases/fine-json}'
    stdout: &find |
      []
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/fine-json
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{"net":{"config_path":"../../live/network","enabled":null,"inputs":null,"mock_outputs":{"zone":"mock"},"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":null,"mock_outputs_merge_with_state":null,"name":"net","outputs":null,"skip":null}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"name":"net-1"},"locals":null,"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"../../modules/part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/cases/fine-json
    stdout: |2

      ==> file <==
      {"directory": "unit-4/source", "backend": [], "environment": {"TF_VAR_name": "net-1"}, "null_inputs": "", "code": {"main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/fine-merges
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{"no_gap":{"config_path":"../../live/network","enabled":null,"inputs":null,"mock_outputs":{"id":"mock","ports":{"web":1}},"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":"deep_map_only","mock_outputs_merge_with_state":null,"name":"no_gap","outputs":null,"skip":null},"other_command":{"config_path":"../../live/network","enabled":null,"inputs":null,"mock_outputs":{"ports":{"ssh":22}},"mock_outputs_allowed_terraform_commands":["validate"],"mock_outputs_merge_strategy_with_state":"deep_map_only","mock_outputs_merge_with_state":null,"name":"other_command","outputs":null,"skip":null},"shallow":{"config_path":"../../live/network","enabled":null,"inputs":null,"mock_outputs":{"ports":{"ssh":22}},"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":null,"mock_outputs_merge_with_state":true,"name":"shallow","outputs":null,"skip":null},"skipped_without_mocks":{"config_path":"../../live/app","enabled":null,"inputs":null,"mock_outputs":null,"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":null,"mock_outputs_merge_with_state":null,"name":"skipped_without_mocks","outputs":null,"skip":true}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"ports":[{"web":80},{"web":80},{"id":"net-1","ports":{"web":80}}],"typo":""},"locals":null,"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"../../modules/part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/cases/fine-merges
    stdout: |2

      ==> file <==
      {"directory": "unit-5/source", "backend": [], "environment": {"TF_VAR_ports": "[{\"web\":80},{\"web\":80},{\"id\":\"net-1\",\"ports\":{\"web\":80}}]", "TF_VAR_typo": ""}, "null_inputs": "", "code": {"main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terragrunt find --json --dependencies --include --reading '--filter={./cases/fine-read-files}'
    stdout: |
      [
        {
          "type": "unit",
          "path": "cases/fine-read-files",
          "include": {
            "module": "module.hcl",
            "net": "net.hcl"
          },
          "dependencies": [
            "live/network"
          ],
          "reading": [
            "mocks.conf",
            "module.hcl",
            "net.hcl",
            "plain.hcl.json",
            "root.hcl",
            "unmocked.hcl"
          ]
        }
      ]
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/fine-read-files
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{"net":{"config_path":"<root>/live/network","enabled":null,"inputs":null,"mock_outputs":{"id":"mock"},"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":null,"mock_outputs_merge_with_state":null,"name":"net","outputs":null,"skip":null}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"name":"net-1","parent":"net-1"},"locals":{"comment":{"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":null,"locals":{"mock_outputs":1},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""},"plain":{"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":null,"locals":{"a":1},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""},"unmocked":{"dependencies":null,"dependency":{"read":{"config_path":"live/network","enabled":null,"inputs":null,"mock_outputs":null,"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":null,"mock_outputs_merge_with_state":null,"name":"read","outputs":{"id":"net-1","ports":{"web":80}},"skip":null}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":null,"locals":null,"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}},"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"../../modules/part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/cases/fine-read-files
    stdout: |2

      ==> file <==
      {"directory": "unit-6/source", "backend": [], "environment": {"TF_VAR_name": "net-1", "TF_VAR_parent": "net-1"}, "null_inputs": "", "code": {"main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terragrunt find --json --dependencies --include --reading '--filter={./cases/included-not-merged}'
    stdout: |
      [
        {
          "type": "unit",
          "path": "cases/included-not-merged",
          "include": {
            "": "net.hcl"
          },
          "reading": [
            "net.hcl"
          ]
        }
      ]
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/included-not-merged
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":null,"locals":null,"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt find --json --dependencies --include --reading '--filter={./cases/json-and-command}'
    stdout: *find
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/json-and-command
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{"net":{"config_path":"../../live/network","enabled":null,"inputs":null,"mock_outputs":{"zone":"mock"},"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":null,"mock_outputs_merge_with_state":null,"name":"net","outputs":null,"skip":null}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"name":"render"},"locals":null,"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"../../modules/part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt find --json --dependencies --include --reading '--filter={./cases/json-read-at-computed-path}'
    stdout: |
      [
        {
          "type": "unit",
          "path": "cases/json-read-at-computed-path",
          "reading": [
            "mocks.hcl.json"
          ]
        }
      ]
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/json-read-at-computed-path
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":null,"locals":{"a":{"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":null,"locals":{"mock_outputs":1},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/mocks-call-the-function
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{"net":{"config_path":"../../live/network","enabled":true,"inputs":null,"mock_outputs":{"id":"render -no-color"},"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":null,"mock_outputs_merge_with_state":null,"name":"net","outputs":null,"skip":null}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":null,"locals":null,"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt find --json --dependencies --include --reading '--filter={./cases/odd-name-read-at-computed-path}'
    stdout: |
      [
        {
          "type": "unit",
          "path": "cases/odd-name-read-at-computed-path",
          "reading": [
            "odd-name.conf"
          ]
        }
      ]
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/odd-name-read-at-computed-path
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":null,"locals":{"a":{"dependencies":null,"dependency":{"odd":{"config_path":"live/network","enabled":false,"inputs":null,"mock_outputs":{"id":"mock"},"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":null,"mock_outputs_merge_with_state":null,"name":"odd","outputs":{"id":"mock"},"skip":null}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":null,"locals":null,"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/read-beside-own-block
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{"net":{"config_path":"../../live/network","enabled":true,"inputs":null,"mock_outputs":null,"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":null,"mock_outputs_merge_with_state":null,"name":"net","outputs":null,"skip":null}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":null,"locals":{"a":{"dependencies":null,"dependency":{"net":{"config_path":"<root>/live/network","enabled":null,"inputs":null,"mock_outputs":{"id":"mock"},"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":null,"mock_outputs_merge_with_state":null,"name":"net","outputs":{"id":"net-1","ports":{"web":80}},"skip":null}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":null,"locals":null,"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/switch-is-local
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{"a":{"config_path":"../../live/network","enabled":null,"inputs":null,"mock_outputs":null,"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":null,"mock_outputs_merge_with_state":false,"name":"a","outputs":null,"skip":null},"b":{"config_path":"../../live/network","enabled":null,"inputs":null,"mock_outputs":null,"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":null,"mock_outputs_merge_with_state":false,"name":"b","outputs":null,"skip":null},"c":{"config_path":"../../live/network","enabled":null,"inputs":null,"mock_outputs":null,"mock_outputs_allowed_terraform_commands":null,"mock_outputs_merge_strategy_with_state":null,"mock_outputs_merge_with_state":false,"name":"c","outputs":null,"skip":null}},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":null,"locals":{"is_plan":false},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}

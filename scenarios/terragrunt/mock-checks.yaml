description: >-
  Mocks that can or can't be checked, and mocks that are merged into outputs. A unit whose name starts with "fine"
  passes these checks, and then stops at its missing backend.
example: terragrunt-basic
repository: octo-org/shop
stacks:
  - {path: 'cases/*', tool: terragrunt}
steps:
  - write: states/network.tfstate
    text: >-
      {"version": 4, "serial": 1, "lineage": "net", "outputs": {"id": {"value": "net-1", "type": "string"},
      "ports": {"value": {"web": 80}, "type": ["map", "number"]}}}
  - {write: module.hcl, text: 'terraform { source = "../../modules/part" }'}

  # Merged mocks
  - write: cases/fine-merges/terragrunt.hcl
    text: |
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
  - write: cases/allowed-for-apply/terragrunt.hcl
    text: |
      dependency "net" {
        config_path  = "../../live/network"
        mock_outputs = { a = 1, b = 1, c = 1, d = 1, e = 1, f = 1, g = 1, h = 1 }
        mock_outputs_merge_with_state           = true
        mock_outputs_allowed_terraform_commands = ["validate", "apply"]
      }
      inputs = { whole_block = dependency.net }
  - write: cases/allowed-for-idle-command/terragrunt.hcl
    text: |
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
  - write: cases/computed-name/terragrunt.hcl
    text: |
      dependency "net" {
        config_path  = "../../live/network"
        mock_outputs = { zone = "mock" }
        mock_outputs_merge_with_state = true
      }
      inputs = { any = dependency[lower("NET")].outputs.id }

  # Files that are JSON, only read, or not merged
  - {write: plain.hcl.json, text: '{"locals": {"a": 1}}'}
  - {write: mocks.hcl.json, text: '{"locals": {"mock_outputs": 1}}'}
  - write: net.hcl
    text: |
      dependency "net" {
        config_path  = "${dirname(find_in_parent_folders("root.hcl", "${get_terragrunt_dir()}/root.hcl"))}/live/network"
        mock_outputs = { id = "mock" }
      }
  - {write: mocks.conf, text: 'locals { mock_outputs = 1 }'}
  - {write: unmocked.hcl, text: 'dependency "read" { config_path = "live/network" }'}
  - write: cases/fine-json/terragrunt.hcl.json
    text: |
      {"include": {"a": {"path": "../../reader.hcl"}},
       "dependency": {"net": {"config_path": "../../live/network", "mock_outputs": {"zone": "mock"}}}}
  - write: reader.hcl
    text: |
      terraform { source = "../../modules/part" }
      inputs = { name = dependency.net.outputs.id }
  - write: cases/fine-read-files/terragrunt.hcl
    text: |
      include "module" { path = "../../module.hcl" }
      include "net" { path = "../../${lower("NET")}.hcl" }
      locals {
        plain    = read_terragrunt_config("../../plain.hcl.json")
        comment  = read_terragrunt_config("../../mocks.conf")
        unmocked = read_terragrunt_config("../../unmocked.hcl")
      }
      inputs = { name = dependency.net.outputs.id, parent = local.unmocked.dependency.read.outputs.id }
  - write: cases/json-read-at-computed-path/terragrunt.hcl
    text: 'locals { a = read_terragrunt_config("../../${lower("MOCKS")}.hcl.json") }'
  - write: odd-name.conf
    text: |
      dependency "odd" {
        config_path  = "live/network"
        mock_outputs = { id = "mock" }
        enabled      = false
      }
  - write: cases/odd-name-read-at-computed-path/terragrunt.hcl
    text: 'locals { a = read_terragrunt_config("../../${lower("ODD")}-name.conf") }'
  - write: cases/read-beside-own-block/terragrunt.hcl
    text: |
      locals { a = read_terragrunt_config("../../net.hcl") }
      dependency "net" {
        config_path = "../../live/network"
        enabled     = true
      }
  - write: cases/included-not-merged/terragrunt.hcl
    text: |
      include {
        path           = "../../net.hcl"
        merge_strategy = "no_merge"
      }
  - write: cases/block-in-no-known-file/terragrunt.hcl
    text: |
      locals {
        a = read_terragrunt_config("../../${lower("MODULE")}.hcl")
        # What a command prints is no part of Terragrunt's answer.
        noise = run_cmd("printf", "[\\n  {\\n\\n==> file <==\\n")
        read  = read_terragrunt_config("../../${lower("UNMOCKED")}.hcl")
      }
      inputs = { name = try(local.a.dependency.ghost.outputs.id, "") }

  # Units that depend on the command
  - write: cases/switch-is-local/terragrunt.hcl
    text: |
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
  - write: cases/mocks-call-the-function/terragrunt.hcl
    text: |
      dependency "net" {
        config_path  = "../../live/network"
        mock_outputs = { id = join(" ", get_terraform_cli_args()) }
        enabled      = true
      }
  - write: cases/json-and-command/terragrunt.hcl.json
    text: |
      {"include": {"a": {"path": "../../module.hcl"}}, "inputs": {"name": "${get_terraform_command()}"},
       "dependency": {"net": {"config_path": "../../live/network", "mock_outputs": {"zone": "mock"}}}}
  - write: cases/fine-command-and-plain-switches/terragrunt.hcl
    text: |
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
  - write: cases/fine-command-without-mocks/terragrunt.hcl
    text: |
      include { path = "../../module.hcl" }
      locals { is_wanted = get_terraform_command() != "validate" }
      dependency "net" {
        config_path = "../../live/network"
        enabled     = local.is_wanted
      }
  - preview: recorded

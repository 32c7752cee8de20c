description: >-
  Var files, backend flags, secrets and dependencies in a file that is only read. Each unit is a case that its name
  describes. At the end, a unit is not destroyed while another has a copy of its state.
example: terragrunt-basic
repository: octo-org/shop
showEnvironment: true
values: true
stacks:
  - {path: live/network, tool: terragrunt}
  - {path: 'cases/*', tool: terragrunt}
steps:
  - edit: modules/part/main.tf
    old: 'output "id"'
    new: |-
      output "token" {
        value     = "token-of-${var.name}"
        sensitive = true
      }
      output "id"
  - {write: first.tfvars, text: "name = \"first\"\nparent = \"first\"\n"}
  - {write: second.tfvars, text: "name = \"second\"\n"}
  - write: cases/var-files-in-order/terragrunt.hcl
    text: |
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
  - write: cases/backend-flags/main.tf
    text: |
      terraform {
        backend "local" {}
      }
  - write: cases/backend-flags/terragrunt.hcl
    text: |
      remote_state {
        backend = "local"
        config  = { path = "${get_terragrunt_dir()}/own.tfstate" }
      }
  - write: cases/migrating-init/terragrunt.hcl
    text: |
      include { path = find_in_parent_folders("root.hcl") }
      terraform {
        extra_arguments "more" {
          commands  = ["init"]
          arguments = ["-force-copy"]
        }
      }
  - write: cases/input-missing/terragrunt.hcl
    text: |
      include { path = find_in_parent_folders("root.hcl") }
  - write: network.hcl
    text: |
      dependency "net" { config_path = "${get_terragrunt_dir()}/live/network" }
  - write: cases/reader/terragrunt.hcl
    text: |
      include { path = find_in_parent_folders("root.hcl") }
      locals { read = read_terragrunt_config(find_in_parent_folders("network.hcl")) }
      inputs = { name = "reader", parent = local.read.dependency.net.outputs.id }
  - write: cases/secret-input/terragrunt.hcl
    text: |
      include { path = find_in_parent_folders("root.hcl") }
      dependency "reader" { config_path = "../reader" }
      inputs = { name = dependency.reader.outputs.id, parent = upper(dependency.reader.outputs.token) }
  - write: cases/secret-in-error/terragrunt.hcl
    text: |
      include { path = find_in_parent_folders("root.hcl") }
      dependency "net" { config_path = "../../live/network" }
      locals { word = "word-of-a-file" }
      inputs = { name = tonumber(upper("${dependency.net.outputs.token}${local.word}")), parent = local.word + 1 }
  - {deploy: arranged, stack: live/network}
  - {deploy: arranged, stack: cases/reader}
  - preview: recorded
  - write: states/app.tfstate
    text: &state >-
      {"version": 4, "serial": 1, "lineage": "copied", "resources": [{"mode": "managed", "type": "terraform_data",
      "name": "part", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "a"}}]}]}
  - {write: states/database.tfstate, text: *state}
  - write: live/app/terragrunt.hcl
    text: &unit |
      include { path = find_in_parent_folders("root.hcl") }
      inputs = { name = "renamed" }
  - {write: live/database/terragrunt.hcl, text: *unit}
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: live/app, tool: terragrunt, destroy: true}
        - {path: live/database, tool: terragrunt}
  - {preview: recorded, name: copied-state, stack: live/app}

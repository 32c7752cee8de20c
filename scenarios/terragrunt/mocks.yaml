description: >-
  No plan with a mock value gets a hash. The network is deployed, and each other unit is a case that its name describes.
example: terragrunt-basic
repository: octo-org/shop
showInternals: true
values: true
stacks:
  - {path: live/network, tool: terragrunt}
  - {path: 'cases/*', tool: terragrunt}
steps:
  - write: cases/merged-used/terragrunt.hcl
    text: |
      include { path = find_in_parent_folders("root.hcl") }
      dependency "net" {
        config_path = "../../live/network"
        mock_outputs = { zone = "mock-zone" }
        mock_outputs_merge_with_state = true
      }
      inputs = { name = "case", parent = dependency.net.outputs.zone }
  - write: cases/merged-unused/terragrunt.hcl
    text: |
      include { path = find_in_parent_folders("root.hcl") }
      dependency "net" {
        config_path = "../../live/network"
        mock_outputs = { zone = "mock-zone", ports = { ssh = 22 } }
        mock_outputs_merge_strategy_with_state = "deep_map_only"
      }
      inputs = { name = "case", parent = dependency.net.outputs.ports.web }
  - write: cases/merged-deep/terragrunt.hcl
    text: |
      include { path = find_in_parent_folders("root.hcl") }
      dependency "net" {
        config_path = "../../live/network"
        mock_outputs = { ports = { ssh = 22 } }
        mock_outputs_merge_strategy_with_state = "deep_map_only"
      }
      inputs = { name = "case", parent = jsonencode(dependency.net.outputs.ports) }
  - write: cases/merged-whole/terragrunt.hcl
    text: |
      include { path = find_in_parent_folders("root.hcl") }
      dependency "net" {
        config_path = "../../live/network"
        mock_outputs = { zone = "mock-zone" }
        mock_outputs_merge_strategy_with_state = "shallow"
      }
      inputs = { name = "case", parent = lookup(dependency.net.outputs, "zone") }
  - write: cases/not-merged/terragrunt.hcl
    text: |
      include { path = find_in_parent_folders("root.hcl") }
      dependency "net" {
        config_path = "../../live/network"
        mock_outputs = { zone = "mock-zone" }
      }
      inputs = { name = "case", parent = dependency.net.outputs.zone }
  - write: cases/skipped/terragrunt.hcl
    text: |
      include { path = find_in_parent_folders("root.hcl") }
      dependency "net" {
        config_path = "../../live/network"
        mock_outputs = { id = "mock-id" }
        skip_outputs = true
      }
      inputs = { name = "case", parent = dependency.net.outputs.id }
  - write: cases/disabled/terragrunt.hcl
    text: |
      include { path = find_in_parent_folders("root.hcl") }
      dependency "net" {
        config_path = "../../live/network"
        mock_outputs = { id = "mock-id" }
        enabled = false
      }
      inputs = { name = "case", parent = dependency.net.outputs.id }
  - write: cases/no-stack/terragrunt.hcl
    text: |
      include { path = find_in_parent_folders("root.hcl") }
      dependency "net" {
        config_path = "../../live/${lower("DATABASE")}"
        mock_outputs = { id = "mock-id" }
      }
      inputs = { name = "case", parent = dependency.net.outputs.id }
  - write: cases/read-file/terragrunt.hcl
    text: |
      include { path = find_in_parent_folders("root.hcl") }
      locals { other = read_terragrunt_config("../not-merged/terragrunt.hcl") }
  - edit: modules/part/main.tf
    old: 'output "id"'
    new: |-
      output "token" {
        value     = "CANARY-secret-output"
        sensitive = true
      }
      output "ports" { value = { web = 80 } }
      output "id"
  - {deploy: arranged, stack: live/network}
  - preview: recorded

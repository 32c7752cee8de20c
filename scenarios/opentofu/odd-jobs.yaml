description: >-
  Jobs and deploys that do not go the usual way: no tool, a warning before the JSON, an incomplete lock file, a workspace
  from an env file, values that differ from plan to plan, and a tool that is killed.
example: opentofu-basic
repository: octo-org/shop
showInternals: true
stacks:
  - {path: shop, tool: <tool>, envFile: job.env, options: {localState: true}}
  - {path: checkout, tool: <tool>, options: {localState: true}}
steps:
  - {write: job.env, text: TF_WORKSPACE=from-env-file}
  - write: checkout/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "only_for_the_provider" { default = "" }
      provider "shelf" { dir = var.only_for_the_provider }
      resource "terraform_data" "path" { input = length(path.cwd) > 0 }
  - {write: checkout/.terraform.lock.hcl, text: "# It lists no provider.\n"}
  - {check_version: recorded, name: no-tool, environment: {PATH: /nonexistent}}
  - {preview: recorded, name: no-tool-for-init, stack: shop, environment: {PATH: /nonexistent}}
  - {check_version: recorded, name: warning, environment: {TF_CLI_CONFIG_FILE: /nonexistent}}
  - {preview: recorded, name: env-file, stack: shop, environment: {TF_CLI_CONFIG_FILE: /nonexistent, TF_WORKSPACE: from-env-file}}

  # No change uses the provider, so its settings do not count.
  - deploy: recorded
    name: unused-provider
    stack: checkout
    hash: '0000000000000000'
    environment: &key {SLUICEWAY_SEAL_KEY: the-key-of-a-stack-without-a-state, TF_VAR_only_for_the_provider: ''}

  # The lock file has the checksum of neither the checkout's provider nor the mirror's.
  - write: checkout/.terraform.lock.hcl
    text: |
      provider "example.test/acme/shelf" {
        version = "1.0.0"
        hashes  = ["h1:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=", "zh:0000000000000000000000000000000000000000000000000000000000000000"]
      }
  - {write: checkout/.terraform/providers/example.test/acme/shelf/1.0.0/linux_amd64/terraform-provider-shelf, text: another build}
  - {preview: recorded, name: other-provider, stack: checkout}

  # Only the plan that is kept takes the lock, so the lock's file stands in for a value that is new each time.
  - write: shop/main.tf
    text: |
      resource "terraform_data" "steady" {}
      resource "terraform_data" "unsteady" { input = fileexists(".terraform.tfstate.lock.info") }
  - {deploy: recorded, name: unsteady-object, stack: shop, hash: '0000000000000000', environment: *key}
  - {write: shop/network.json, text: '{"version": 4, "serial": 1, "lineage": "network", "resources": [], "outputs": {}}'}
  - write: shop/main.tf
    text: |
      data "terraform_remote_state" "unsteady" {
        backend  = "local"
        config   = { path = "network.json" }
        defaults = { locked = fileexists(".terraform.tfstate.lock.info") }
      }
      resource "terraform_data" "steady" {
        provisioner "local-exec" { command = "echo ${data.terraform_remote_state.unsteady.outputs.locked}" }
      }
  - {deploy: recorded, name: unsteady-input, stack: shop, hash: '0000000000000000', environment: *key}

  - write: shop/main.tf
    text: |
      resource "terraform_data" "keyed" { for_each = toset(["a deposed b", "a"]) }
  - {deploy: arranged, stack: shop}
  - write: shop/main.tf
    text: |
      resource "terraform_data" "keyed" { for_each = toset([]) }
      resource "terraform_data" "killed" {
        depends_on = [terraform_data.keyed]
        # As when the machine runs out of memory.
        provisioner "local-exec" { command = "sleep 1; kill -KILL $PPID" }
      }
  - {deploy: recorded, name: killed, stack: shop}

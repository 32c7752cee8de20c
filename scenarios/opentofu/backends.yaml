description: >-
  Stacks that share a state are refused before any tool runs, however their settings spell it. The others have states of
  their own, and go on to init. No http backend has an address that init accepts, so nothing is sent anywhere.
example: opentofu-basic
repository: octo-org/shop
showInternals: true
stacks:
  # One file: by default, by backendConfig over a file, by a file, by a variable of a var file, and from elsewhere.
  - {path: shop, name: a-default, tool: <tool>}
  - {path: shop, name: a-setting, tool: <tool>, options: {backendConfigFiles: [other.tfbackend], backendConfig: {path: ./terraform.tfstate}}}
  - {path: shop, name: a-file, tool: <tool>, options: {backendConfigFiles: [same.tfbackend]}}
  - {path: shop/computed, name: a-variable, tool: <tool>, options: {varFiles: [up.tfvars.json]}}
  - {path: shop/computed, name: a-elsewhere, tool: <tool>, options: {backendConfig: {path: ../terraform.tfstate}}}
  # One workspace: its path does not count, its directory does.
  - {path: shop, name: b-first, tool: <tool>, options: {workspace: b}}
  - {path: shop, name: b-second, tool: <tool>, options: {workspace: b, backendConfig: {path: x, workspace_dir: terraform.tfstate.d}}}
  - {path: shop, name: own-directory, tool: <tool>, options: {workspace: b, backendConfig: {workspace_dir: states}}}
  # One address: other settings do not count.
  - {path: shop/http, name: c-first, tool: <tool>, options: {backendConfig: {address: c, skip_cert_verification: false}}}
  - {path: shop/http, name: c-second, tool: <tool>, options: {backendConfig: {address: c, retry_max: '1'}}}
  - {path: shop/http, name: own-address, tool: <tool>, options: {backendConfig: {address: 'null'}}}
  - {path: shop/http, name: partial, tool: <tool>}
  - {path: shop/http, name: partial-too, tool: <tool>, options: {backendConfig: {address: ''}}}
  # A function is not evaluated: its text and its inputs have to be the same. Of an unknown backend all settings count.
  - {path: shop/function, name: d-first, tool: <tool>}
  - {path: shop/function, name: d-second, tool: <tool>, options: {varFiles: [same.tfvars]}}
  - {path: shop/function, name: own-input, tool: <tool>, options: {varFiles: [other.tfvars]}}
  - {path: shop/function-copy, name: own-path, tool: <tool>}
steps:
  - write: shop/main.tf
    text: |
      terraform {
        backend "local" {}
      }
      resource "terraform_data" "one" {}
  - {write: shop/other.tfbackend, text: 'path = "other.tfstate"'}
  - {write: shop/same.tfbackend, text: 'path = "terraform.tfstate"'}
  - write: shop/computed/main.tf
    text: |
      variable "directory" { default = "." }
      locals {
        name = "terraform"
        file = "${var.directory}/${ local.name }.tfstate"
      }
      terraform {
        backend "local" { path = local.file }
      }
  - {write: shop/computed/up.tfvars.json, text: '{"directory": ".."}'}
  - {write: shop/http/main.tf.json, text: '{"terraform": {"backend": {"http": {"address": null}}}}'}
  - write: shop/function/main.tf
    text: |
      variable "team" { default = "a" }
      terraform {
        backend "unknown" { key = lower(var.team) }
      }
  - write: shop/function-copy/main.tf
    text: |
      variable "team" { default = "a" }
      terraform {
        backend "unknown" { key = lower(var.team) }
      }
  - {write: shop/function/same.tfvars, text: 'team = "a"'}
  - {write: shop/function/other.tfvars, text: 'team = "b"'}
  - preview: recorded

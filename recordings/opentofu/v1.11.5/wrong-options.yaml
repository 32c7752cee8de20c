format: 2
scenario: wrong-options
description: What sluiceway check says about the options and the files of a root module. Each entry is a case, and its name says which. No tool runs.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.11.5}
digest: sha256:c3d2dca8b151ab841f01655b9350df78b9bd430f413942308ec1a61fa5c5b268
scenario_digest: sha256:041ba7759662fecc9f99871cd381731f
steps:
- check: options
  files:
    no-code/notes.txt: |-
      none
    only-tofu/main.tofu: |-
      # empty
    shop/main.tf: |
      resource "terraform_data" "settings" {
        input = { greeting = "CANARY-settings-greeting", pages = 2 }
      }

      resource "terraform_data" "login" {
        input = sensitive("CANARY-credentials-token")
      }
    sluiceway.yaml: |
      stacks:
        - {name: no-mapping, path: shop, tool: opentofu, options: {backendConfig: [bucket]}}
        - {name: credential-by-key, path: shop, tool: opentofu, options: {backendConfig: {bucket: a, secret_key: b, auth: c}}}
        - {name: credential-by-value, path: shop, tool: opentofu, options: {backendConfig: {address: "https://a:b@state.test"}}}
        - {name: malformed-key, path: shop, tool: opentofu, options: {backendConfig: {"a b": "token=c"}}}
        - {name: only-names-a-key, path: shop, tool: opentofu, options: {backendConfig: {kms_encryption_key: a, token_file: b}}}
        - {name: bad-workspace, path: shop, tool: opentofu, options: {workspace: ..}}
        - {name: bad-files, path: shop, tool: opentofu, options: {varFiles: [/a], backendConfigFiles: [a=b]}}
    unit/terragrunt.hcl: |-
      # empty
  commands: []
- check: files
  files:
    both/main.tf: |-
      # empty
    both/settings.yaml: |-
      {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}
    sluiceway.yaml: |
      stacks:
        - {name: first, path: shop, tool: opentofu}
        - {name: same-tool, path: shop, tool: opentofu, options: {workspace: a}}
        - {name: other-tool, path: shop, tool: terraform, options: {workspace: b}}
        - {name: outside, path: shop, tool: opentofu, options: {varFiles: [../in.tfvars, ../../out.tfvars], backendConfigFiles: [../../out.hcl]}}
        - {path: only-tofu, tool: terraform}
        - {path: unit, tool: opentofu}
        - {path: no-code, tool: opentofu}
        - {name: manifests, path: both, tool: kubectl, options: {namespace: shop}}
        - {name: module, path: both, tool: opentofu}
  commands: []
- check: warnings
  files:
    http/main.tf: |
      terraform {
        backend "http" {}
      }
    s3-copy/main.tf: |
      terraform {
        backend "s3" { key = lower(var.key) }
      }
      variable "key" { default = "default" }
    s3/encrypted.json: |
      {"key": "ENC[AES256_GCM,data:c2VjcmV0,iv:aXY=,tag:dGFn,type:str]",
       "sops": {"mac": "ENC[AES256_GCM,data:bWFj,iv:aXY=,tag:dGFn,type:str]", "version": "3.9.0"}}
    s3/main.tf: |
      variable "plain" { default = "" }
      variable "marked" { sensitive = true }
      variable "key" { default = "default" }
      terraform {
        backend "s3" { key = lower(var.key) }
      }
    sluiceway.yaml: |
      stacks:
        - {name: missing-file, path: s3, tool: opentofu, options: {varFiles: [absent.tfvars], backendConfigFiles: [absent.hcl]}}
        - {name: partial, path: s3, tool: opentofu}
        - {name: partial, path: http, tool: opentofu}
        - {name: encrypted-may-complete, path: s3, tool: opentofu, options: {backendConfigFiles: [encrypted.json]}}
        - {name: set, path: s3, tool: opentofu, options: {backendConfig: {bucket: a, encrypt: true}}, set: {undeclared: a, plain: {env: A, secret: true}, marked: {env: A, secret: true}}}
        - {name: nothing-to-check, path: removed, tool: opentofu, destroy: true, set: {undeclared: a}}
        - {name: living, path: s3, tool: opentofu, options: {backendConfig: {bucket: b}}}
        - {name: same-state, path: s3-copy, tool: opentofu, options: {backendConfig: {bucket: b}}, destroy: true}
        - {name: other-state, path: s3-copy, tool: opentofu, options: {backendConfig: {bucket: c}}, destroy: true}
        - {name: unknown-key, path: s3, tool: opentofu, options: {varFiles: [encrypted.json], backendConfig: {bucket: b}}, destroy: true}
        - {name: encrypted-key, path: s3, tool: opentofu, options: {backendConfigFiles: [encrypted.json], backendConfig: {bucket: d}}}
        - {name: encrypted-key-too, path: s3, tool: opentofu, options: {backendConfigFiles: [encrypted.json], backendConfig: {bucket: d}}, destroy: true}
        - {name: partial-too, path: http, tool: opentofu, destroy: true}
  commands: []

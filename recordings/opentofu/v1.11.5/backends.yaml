format: 2
scenario: backends
description: Stacks that share a state are refused before any tool runs, however their settings spell it. The others have states of their own, and go on to init. No http backend has an address that init accepts, so nothing is sent anywhere.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.11.5}
digest: sha256:8281e0bc47213ab35249cc66f4af90dadd934738a88ea2d9076cda1ce54313fa
scenario_digest: sha256:f5339419ec501323f5a1fff3d5146109
steps:
- preview: preview
  files:
    shop/computed/main.tf: |
      variable "directory" { default = "." }
      locals {
        name = "terraform"
        file = "${var.directory}/${ local.name }.tfstate"
      }
      terraform {
        backend "local" { path = local.file }
      }
    shop/computed/up.tfvars.json: |-
      {"directory": ".."}
    shop/function-copy/main.tf: |
      variable "team" { default = "a" }
      terraform {
        backend "unknown" { key = lower(var.team) }
      }
    shop/function/main.tf: |
      variable "team" { default = "a" }
      terraform {
        backend "unknown" { key = lower(var.team) }
      }
    shop/function/other.tfvars: |-
      team = "b"
    shop/function/same.tfvars: |-
      team = "a"
    shop/http/main.tf.json: |-
      {"terraform": {"backend": {"http": {"address": null}}}}
    shop/main.tf: |
      terraform {
        backend "local" {}
      }
      resource "terraform_data" "one" {}
    shop/other.tfbackend: |-
      path = "other.tfstate"
    shop/same.tfbackend: |-
      path = "terraform.tfstate"
    sluiceway.yaml: |
      stacks:
      - path: shop
        name: a-default
        tool: opentofu
      - path: shop
        name: a-setting
        tool: opentofu
        options:
          backendConfigFiles:
          - other.tfbackend
          backendConfig:
            path: ./terraform.tfstate
      - path: shop
        name: a-file
        tool: opentofu
        options:
          backendConfigFiles:
          - same.tfbackend
      - path: shop/computed
        name: a-variable
        tool: opentofu
        options:
          varFiles:
          - up.tfvars.json
      - path: shop/computed
        name: a-elsewhere
        tool: opentofu
        options:
          backendConfig:
            path: ../terraform.tfstate
      - path: shop
        name: b-first
        tool: opentofu
        options:
          workspace: b
      - path: shop
        name: b-second
        tool: opentofu
        options:
          workspace: b
          backendConfig:
            path: x
            workspace_dir: terraform.tfstate.d
      - path: shop
        name: own-directory
        tool: opentofu
        options:
          workspace: b
          backendConfig:
            workspace_dir: states
      - path: shop/http
        name: c-first
        tool: opentofu
        options:
          backendConfig:
            address: c
            skip_cert_verification: false
      - path: shop/http
        name: c-second
        tool: opentofu
        options:
          backendConfig:
            address: c
            retry_max: '1'
      - path: shop/http
        name: own-address
        tool: opentofu
        options:
          backendConfig:
            address: 'null'
      - path: shop/http
        name: partial
        tool: opentofu
      - path: shop/http
        name: partial-too
        tool: opentofu
        options:
          backendConfig:
            address: ''
      - path: shop/function
        name: d-first
        tool: opentofu
      - path: shop/function
        name: d-second
        tool: opentofu
        options:
          varFiles:
          - same.tfvars
      - path: shop/function
        name: own-input
        tool: opentofu
        options:
          varFiles:
          - other.tfvars
      - path: shop/function-copy
        name: own-path
        tool: opentofu
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: |
      {
        "terraform_version": "1.11.5",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color
    in: <root>/shop/function-copy
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: &init |2

      Initializing the backend...
    stderr: &init-2 |2+

      Error: Unsupported backend type

        on main.tf line 3, in terraform:
         3:   backend "unknown" { key = lower(var.team) }

      There is no backend type named "unknown".

  - run: tofu init -input=false -no-color -var-file=other.tfvars
    in: <root>/shop/function
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *init
    stderr: *init-2
  - run: tofu init -input=false -no-color -backend-config=address=null
    in: <root>/shop/http
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *init
    stderr: &init-3 |2+

      Error: address must be HTTP or HTTPS


  - run: tofu init -input=false -no-color
    in: <root>/shop/http
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *init
    stderr: |2+

      Error: "address": required field is not set


  - run: tofu init -input=false -no-color -backend-config=address=
    in: <root>/shop/http
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *init
    stderr: *init-3
  - run: tofu init -input=false -no-color -backend-config=workspace_dir=states
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: b}
    stdout: |2

      Initializing the backend...

      Successfully configured the backend "local"! OpenTofu will automatically
      use this backend unless the backend configuration changes.

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: b}
    stdout: &plan |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.one: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.one","module":"","resource":"terraform_data.one","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"one","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: b}
    stdout: *plan
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: b}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.11.5","planned_values":{"root_module":{"resources":[{"address":"terraform_data.one","mode":"managed","type":"terraform_data","name":"one","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.one","mode":"managed","type":"terraform_data","name":"one","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}}],"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.one","mode":"managed","type":"terraform_data","name":"one","provider_config_key":"terraform","schema_version":0}]}},"timestamp":"<time>","errored":false}

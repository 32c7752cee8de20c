format: 2
scenario: other-states
description: Outputs are read from a state whose backend takes values of `set`, and from workspaces in an object store, which a read must not create. A stack can't be destroyed while it lacks a variable.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.11.5}
digest: sha256:abc56a2059ef64a56054c0adf0e50bb9ee9221baf97f66172152b16c3f8a12bc
scenario_digest: sha256:fdae53055dbba1754f77c586b5cbcd8a
steps:
- preview: preview
  files:
    gone/main.tf: |-
      output "host" { value = "db" }
    names/main.tf: |-
      output "file" { value = "shop.tfstate" }
      output "later" { value = "later.tfstate" }
    reader/main.tf: |
      variable "host" {}
      output "url" { value = "https://${var.host}" }
    remote/main.tf: |
      variable "bucket" {}
      variable "folder" {}
      variable "file" {}
      variable "unrelated" { default = "" }
      terraform {
        backend "s3" {
          endpoints                   = { s3 = "http://objects.test:9000" }
          bucket                      = var.bucket
          key                         = "${var.folder}/${var.file}"
          region                      = "us-east-1"
          use_path_style              = true
          skip_credentials_validation = true
          skip_metadata_api_check     = true
          skip_requesting_account_id  = true
          skip_s3_checksum            = true
        }
      }
      output "host" { value = "db.${terraform.workspace}" }
    retired/main.tf: |
      variable "host" { default = "" }
      resource "terraform_data" "db" {}
    sluiceway.yaml: |
      stacks:
      - path: names
        tool: opentofu
        options:
          localState: true
      - path: remote
        name: deployed
        tool: opentofu
        options:
          workspace: deployed
        set:
          bucket: objects
          folder:
            env: FOLDER
          file:
            stack: names
            output: file
          unrelated:
            env: UNRELATED
      - path: remote
        name: new
        tool: opentofu
        options:
          workspace: new
        set:
          bucket: objects
          folder:
            env: FOLDER
          file:
            stack: names
            output: file
          unrelated:
            env: UNRELATED
      - path: remote
        name: nameless
        tool: opentofu
        options:
          workspace: nameless
        set:
          bucket: objects
          folder: other
          file:
            stack: names
            output: later
      - path: reader
        tool: opentofu
        options:
          localState: true
        set:
          host:
            stack: remote:deployed
            output: host
      - path: waiter
        tool: opentofu
        options:
          localState: true
        set:
          new:
            stack: remote:new
            output: host
          nameless:
            stack: remote:nameless
            output: host
      - path: retired
        tool: opentofu
        options:
          localState: true
        destroy: true
        set:
          host:
            stack: gone
            output: host
      - path: gone
        tool: opentofu
        options:
          localState: true
        destroy: true
    waiter/main.tf: |
      variable "new" {}
      variable "nameless" {}
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: &version |
      {
        "terraform_version": "1.11.5",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color
    in: <root>/names
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |2

      Initializing the backend...

      Initializing provider plugins...

      OpenTofu has been successfully initialized!
  - run: tofu state pull
    in: <root>/names
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &state |+
      {"version":4,"terraform_version":"1.11.5","serial":1,"lineage":"<id-1>","outputs":{"file":{"value":"shop.tfstate","type":"string"}},"resources":[],"check_results":null}

  - run: tofu init -input=false -no-color -var-file=<set>
    in: <root>/remote
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init-2 |2

      Initializing the backend...

      Successfully configured the backend "s3"! OpenTofu will automatically
      use this backend unless the backend configuration changes.

      Initializing provider plugins...

      OpenTofu has been successfully initialized!
  - run: tofu workspace list -var-file=<set>
    in: <root>/remote
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: deployed}
    stdout: &workspace |2+
        default
      * deployed



      The active workspace is being overridden using the TF_WORKSPACE environment
      variable.

  - run: tofu init -input=false -no-color -var-file=<set>
    in: <root>/remote
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: deployed}
    stdout: *init-2
  - run: tofu workspace list -var-file=<set>
    in: <root>/remote
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: deployed}
    stdout: *workspace
  - run: tofu state pull -var-file=<set>
    in: <root>/remote
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: deployed}
    stdout: |+
      {"version":4,"terraform_version":"1.11.5","serial":1,"lineage":"<id-2>","outputs":{"host":{"value":"db.deployed","type":"string"}},"resources":[],"check_results":null}

  - run: tofu init -input=false -no-color -var-file=<set>
    in: <root>/reader
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan> -var-file=<set>
    in: <root>/reader
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"url":{"sensitive":false,"action":"create"}},"type":"outputs"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed> -var-file=<set>
    in: <root>/reader
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: tofu show -json -var-file=<set> <plan-refreshed>
    in: <root>/reader
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.11.5","variables":{"host":{"value":"db.deployed"}},"planned_values":{"outputs":{"url":{"sensitive":false,"type":"string","value":"https://db.deployed"}},"root_module":{}},"output_changes":{"url":{"actions":["create"],"before":null,"after":"https://db.deployed","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.11.5","values":{"outputs":{"url":{"sensitive":false,"value":"https://db.deployed","type":"string"}},"root_module":{}}},"configuration":{"root_module":{"outputs":{"url":{"expression":{"references":["var.host"]}}},"variables":{"host":{"required":true}}}},"timestamp":"<time>","errored":false}
- preview: variable-unset
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
- preview: no-workspace
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/names
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu state pull
    in: <root>/names
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *state
  - run: tofu init -input=false -no-color -var-file=<set>
    in: <root>/remote
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init-2
  - run: tofu workspace list -var-file=<set>
    in: <root>/remote
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: new}
    stdout: |2+
        default
        deployed



      The active workspace is being overridden using the TF_WORKSPACE environment
      variable.

- preview: retired
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/gone
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu state pull
    in: <root>/gone
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
  - run: tofu init -input=false -no-color
    in: <root>/retired
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu

      OpenTofu has been successfully initialized!
  - run: tofu state pull
    in: <root>/retired
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |+
      {"version":4,"terraform_version":"1.11.5","serial":1,"lineage":"<id-3>","outputs":{},"resources":[{"mode":"managed","type":"terraform_data","name":"db","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-4>","input":null,"output":null,"triggers_replace":null},"sensitive_attributes":[]}]}],"check_results":null}


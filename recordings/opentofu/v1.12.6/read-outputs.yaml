format: 2
scenario: read-outputs
description: Which outputs of a state are secret, when a source counts as deployed, and which values of `set` it takes to read one. Reading a local workspace leaves no directory behind. The states are written by hand.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:99032e38bce360b684600a0f5f537de7b4ca69e3c7ae797598332fbeb2e4039f
scenario_digest: sha256:ce2c7394b99a1f13cb9ac6f93f26f282
steps:
- preview: in-code
  files:
    after-broken/main.tf: |
      variable "file" {}
      terraform {
        backend "local" { path = var.file }
      }
      output "later" { value = "a" }
    broken/main.tf: |
      output "file" { value = "a" }
      no code
    computed-source/inner/main.tf: |-
      variable "file" {}
    computed-source/main.tf: |
      variable "module" {}
      variable "unrelated" {}
      variable "file" { sensitive = true }
      module "inner" {
        source = "./${var.module}"
        file   = var.file
      }
      output "later" { value = "a" }
    gone/main.tf: |-
      output "later" { value = "a" }
    marks/main.tf: |
      output "in_code" {
        value     = "CANARY-credentials-in-code"
        sensitive = true
      }
      output "in_state" { value = "CANARY-credentials-in-state" }
    marks/terraform.tfstate: |
      {"version": 4, "serial": 1, "lineage": "marks", "resources": [], "outputs": {
        "in_code": {"value": "CANARY-credentials-in-code", "type": "string"},
        "in_state": {"value": "CANARY-credentials-in-state", "type": "string", "sensitive": true}}}
    no-workspace/main.tf: |-
      output "later" { value = "a" }
    only-objects/main.tf: |-
      output "later" { value = "a" }
    only-objects/terraform.tfstate: |
      {"version": 4, "serial": 1, "lineage": "objects", "resources": [
        {"mode": "managed", "type": "terraform_data", "name": "db", "provider": "provider[\"terraform.io/builtin/terraform\"]",
         "instances": [{"attributes": {"id": "db"}}]}]}
    other-workspace/main.tf: |-
      output "later" { value = "a" }
    other-workspace/terraform.tfstate.d/old/notes.txt: |-
      stays
    reader/main.tf: |
      variable "a" {}
      variable "b" { default = "" }
      variable "c" { default = "" }
      variable "d" { default = "" }
    retired/main.tf: |-
      variable "a" {}
    retired/terraform.tfstate: |-
      {"version": 4, "serial": 1, "lineage": "retired", "resources": [], "outputs": {"a": {"value": "a", "type": "string"}}}
    sluiceway.yaml: |
      stacks:
      - path: marks
        tool: opentofu
      - path: only-objects
        tool: opentofu
      - path: no-workspace
        tool: opentofu
        options:
          workspace: new
      - path: other-workspace
        tool: opentofu
        options:
          workspace: new
      - path: computed-source
        tool: opentofu
        set:
          module: inner
          unrelated:
            env: UNSET
          file:
            stack: marks
            output: in_state
      - path: broken
        tool: opentofu
      - path: after-broken
        tool: opentofu
        set:
          file:
            stack: broken
            output: file
      - path: reader
        name: in-code
        tool: opentofu
        set:
          a:
            stack: marks
            output: in_code
      - path: reader
        name: in-state
        tool: opentofu
        options:
          workspace: b
        set:
          a:
            stack: marks
            output: in_state
      - path: reader
        name: waits
        tool: opentofu
        options:
          workspace: c
        set:
          a:
            stack: only-objects
            output: later
          b:
            stack: no-workspace
            output: later
          c:
            stack: other-workspace
            output: later
          d:
            stack: computed-source
            output: later
      - path: reader
        name: after-broken
        tool: opentofu
        options:
          workspace: d
        set:
          a:
            stack: after-broken
            output: later
      - path: retired
        tool: opentofu
        destroy: true
        set:
          a:
            stack: gone
            output: later
      - path: gone
        tool: opentofu
        destroy: true
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: &version |
      {
        "terraform_version": "1.12.6",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color
    in: <root>/marks
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |2

      Initializing the backend...

      Initializing provider plugins...

      OpenTofu has been successfully initialized!
  - run: tofu state pull
    in: <root>/marks
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &state |+
      {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"marks","outputs":{"in_code":{"value":"CANARY-credentials-in-code","type":"string"},"in_state":{"value":"CANARY-credentials-in-state","type":"string","sensitive":true}},"resources":[],"check_results":null}

- preview: in-state
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/marks
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu state pull
    in: <root>/marks
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *state
- preview: waits
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/only-objects
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu

      OpenTofu has been successfully initialized!
  - run: tofu state pull
    in: <root>/only-objects
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |+
      {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"objects","outputs":{},"resources":[{"mode":"managed","type":"terraform_data","name":"db","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"db"},"sensitive_attributes":[]}]}],"check_results":null}

  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/only-objects
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.db: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"action":"delete","reason":"delete_because_no_resource_config"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 1 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":1,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"later":{"sensitive":false,"action":"create"}},"type":"outputs"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/only-objects
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.db: Refreshing state... [id=db]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"id_key":"id","id_value":"db"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.db: Refresh complete [id=db]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"id_key":"id","id_value":"db"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.db: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"action":"delete","reason":"delete_because_no_resource_config"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 1 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":1,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"later":{"sensitive":false,"action":"create"}},"type":"outputs"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/only-objects
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"outputs":{"later":{"sensitive":false,"type":"string","value":"a"}},"root_module":{}},"resource_changes":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","change":{"actions":["delete"],"before":{"id":"db","input":null,"output":null,"triggers_replace":null},"after":null,"after_unknown":{},"before_sensitive":{},"after_sensitive":false},"action_reason":"delete_because_no_resource_config"}],"output_changes":{"later":{"actions":["create"],"before":null,"after":"a","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"outputs":{"later":{"sensitive":false,"value":"a","type":"string"}},"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"db","input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}]}}},"configuration":{"root_module":{"outputs":{"later":{"expression":{"constant_value":"a"}}}}},"timestamp":"<time>","errored":false}
  - run: tofu init -input=false -no-color
    in: <root>/no-workspace
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: new}
    stdout: *init
    wrote:
      <root>/no-workspace/terraform.tfstate.d/new/: ''
  - run: tofu state pull
    in: <root>/no-workspace
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: new}
  - run: tofu init -input=false -no-color
    in: <root>/other-workspace
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: new}
    stdout: *init
    wrote:
      <root>/other-workspace/terraform.tfstate.d/new/: ''
  - run: tofu state pull
    in: <root>/other-workspace
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: new}
  - run: tofu init -input=false -no-color
    in: <root>/marks
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu state pull
    in: <root>/marks
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *state
  - run: tofu init -input=false -no-color -var-file=<set>
    in: <root>/computed-source
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...
      Initializing modules...
      - inner in inner

      Initializing provider plugins...

      OpenTofu has been successfully initialized!
  - run: tofu state pull -var-file=<set>
    in: <root>/computed-source
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
- preview: after-broken
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/broken
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stderr: |2+

      OpenTofu encountered problems during initialization, including problems
      with the configuration, described below.

      The OpenTofu configuration must be valid before initialization so that
      OpenTofu can determine which modules and providers need to be installed.

      Error: Unsupported block type

        on main.tf line 2:
         2: no code

      Blocks of type "no" are not expected here.


      Error: Invalid block definition

        on main.tf line 2:
         2: no code

      A block definition must have block content delimited by "{" and "}", starting
      on the same line as the block header.

- preview: only-outputs-are-left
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
    stdout: *init
  - run: tofu state pull
    in: <root>/retired
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |+
      {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"retired","outputs":{"a":{"value":"a","type":"string"}},"resources":[],"check_results":null}


format: 2
scenario: odd-jobs
description: 'Jobs and deploys that do not go the usual way: no tool, a warning before the JSON, an incomplete lock file, a workspace from an env file, values that differ from plan to plan, and a tool that is killed.'
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:c1bd86dc5e340b3da63255dc1a9695bbed1270cd580e13221ace4516c5b85577
scenario_digest: sha256:39bdd5863f49bded8a19a13c3577936a
steps:
- check_version: no-tool
  files:
    checkout/.terraform.lock.hcl: |
      # It lists no provider.
    checkout/main.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "only_for_the_provider" { default = "" }
      provider "shelf" { dir = var.only_for_the_provider }
      resource "terraform_data" "path" { input = length(path.cwd) > 0 }
    job.env: |-
      TF_WORKSPACE=from-env-file
    shop/main.tf: |
      resource "terraform_data" "settings" {
        input = { greeting = "CANARY-settings-greeting", pages = 2 }
      }

      resource "terraform_data" "login" {
        input = sensitive("CANARY-credentials-token")
      }
    sluiceway.yaml: |
      stacks:
      - path: shop
        tool: opentofu
        envFile: job.env
        options:
          localState: true
      - path: checkout
        tool: opentofu
        options:
          localState: true
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    exit: null
    stderr: &version |-
      tofu: not found on PATH
- preview: no-tool-for-init
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    exit: null
    stderr: *version
- check_version: warning
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: &version-2 |2

      Warning: Unable to open CLI configuration file

      The CLI configuration file at "/nonexistent" does not exist.
      {
        "terraform_version": "1.12.6",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
    stderr: &version-3 |
      There are some problems with the CLI configuration:
- preview: env-file
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version-2
    stderr: *version-3
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Warning: Unable to open CLI configuration file

      The CLI configuration file at "/nonexistent" does not exist.

      Initializing the backend...

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu

      OpenTofu has been successfully initialized!
    stderr: *version-3
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan |2

      Warning: Unable to open CLI configuration file

      The CLI configuration file at "/nonexistent" does not exist.
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.login: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.login","module":"","resource":"terraform_data.login","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"login","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.settings: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.settings","module":"","resource":"terraform_data.settings","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"settings","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 2 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":2,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
    stderr: *version-3
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
    stderr: *version-3
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Warning: Unable to open CLI configuration file

      The CLI configuration file at "/nonexistent" does not exist.
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"root_module":{"resources":[{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"CANARY-credentials-token","triggers_replace":null},"sensitive_values":{"input":true}},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"sensitive_values":{"input":{},"output":{}}}]}},"resource_changes":[{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":"CANARY-credentials-token","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{"input":true}}},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":{"greeting":"CANARY-settings-greeting","pages":2},"triggers_replace":null},"after_unknown":{"id":true,"input":{},"output":true},"before_sensitive":false,"after_sensitive":{"input":{},"output":{}}}}],"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.login","mode":"managed","type":"terraform_data","name":"login","provider_config_key":"terraform","expressions":{"input":{}},"schema_version":0},{"address":"terraform_data.settings","mode":"managed","type":"terraform_data","name":"settings","provider_config_key":"terraform","expressions":{"input":{"constant_value":{"greeting":"CANARY-settings-greeting","pages":2}}},"schema_version":0}]}},"timestamp":"<time>","errored":false}
    stderr: *version-3
- deploy: unused-provider
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: &version-4 |
      {
        "terraform_version": "1.12.6",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color
    in: <root>/checkout
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu
      - Finding latest version of example.test/acme/shelf...
      - Installing example.test/acme/shelf v1.0.0...
      - Installed example.test/acme/shelf v1.0.0 (unauthenticated)

      OpenTofu has created a lock file .terraform.lock.hcl to record the provider
      selections it made above. Include this file in your version control repository
      so that OpenTofu can guarantee to make the same selections by default when
      you run "tofu init" in the future.


      Warning: Incomplete lock file information for providers

      Due to your customized provider installation methods, OpenTofu was forced to
      calculate lock file checksums locally for the following providers:
        - example.test/acme/shelf

      The current .terraform.lock.hcl file only includes checksums for linux_amd64,
      so OpenTofu running on another platform will fail to install these providers.

      To calculate additional checksums for another platform, run:
        tofu providers lock -platform=linux_amd64
      (where linux_amd64 is the platform to generate)

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/checkout
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan-2 |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.path: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.path","module":"","resource":"terraform_data.path","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"path","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/checkout
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &show |
      {"format_version":"1.2","terraform_version":"1.12.6","variables":{"only_for_the_provider":{"value":""}},"planned_values":{"root_module":{"resources":[{"address":"terraform_data.path","mode":"managed","type":"terraform_data","name":"path","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":true,"triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.path","mode":"managed","type":"terraform_data","name":"path","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":true,"triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}}],"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf","expressions":{"dir":{"references":["var.only_for_the_provider"]}}},"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.path","mode":"managed","type":"terraform_data","name":"path","provider_config_key":"terraform","expressions":{"input":{"references":["path.cwd"]}},"schema_version":0}],"variables":{"only_for_the_provider":{"default":""}}}},"timestamp":"<time>","errored":false}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-again>
    in: <root>/checkout
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan-2
  - run: tofu show -json <plan-again>
    in: <root>/checkout
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *show
- preview: other-provider
  files:
    checkout/.terraform.lock.hcl: |
      provider "example.test/acme/shelf" {
        version = "1.0.0"
        hashes  = ["h1:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=", "zh:0000000000000000000000000000000000000000000000000000000000000000"]
      }
    checkout/.terraform/providers/example.test/acme/shelf/1.0.0/linux_amd64/terraform-provider-shelf: |-
      another build
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version-4
  - run: tofu init -input=false -no-color
    in: <root>/checkout
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |2

      Initializing the backend...

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu
      - Reusing previous version of example.test/acme/shelf from the dependency lock file
      - Installing example.test/acme/shelf v1.0.0...
    stderr: |2+

      Error: Failed to install provider

      Error while installing example.test/acme/shelf v1.0.0: the local package for
      example.test/acme/shelf 1.0.0 doesn't match any of the checksums previously
      recorded in the dependency lock file (this might be because the available
      checksums are for packages targeting different platforms); for more
      information:
      https://opentofu.org/docs/language/files/dependency-lock/#checksum-verification

- deploy: unsteady-object
  files:
    shop/main.tf: |
      resource "terraform_data" "steady" {}
      resource "terraform_data" "unsteady" { input = fileexists(".terraform.tfstate.lock.info") }
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version-4
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |2

      Initializing the backend...

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan-3 |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.steady: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.steady","module":"","resource":"terraform_data.steady","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"steady","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.unsteady: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.unsteady","module":"","resource":"terraform_data.unsteady","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"unsteady","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 2 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":2,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"root_module":{"resources":[{"address":"terraform_data.steady","mode":"managed","type":"terraform_data","name":"steady","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.unsteady","mode":"managed","type":"terraform_data","name":"unsteady","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":true,"triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.steady","mode":"managed","type":"terraform_data","name":"steady","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}},{"address":"terraform_data.unsteady","mode":"managed","type":"terraform_data","name":"unsteady","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":true,"triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}}],"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.steady","mode":"managed","type":"terraform_data","name":"steady","provider_config_key":"terraform","schema_version":0},{"address":"terraform_data.unsteady","mode":"managed","type":"terraform_data","name":"unsteady","provider_config_key":"terraform","expressions":{"input":{}},"schema_version":0}]}},"timestamp":"<time>","errored":false}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-again>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan-3
  - run: tofu show -json <plan-again>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"root_module":{"resources":[{"address":"terraform_data.steady","mode":"managed","type":"terraform_data","name":"steady","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.unsteady","mode":"managed","type":"terraform_data","name":"unsteady","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":false,"triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.steady","mode":"managed","type":"terraform_data","name":"steady","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}},{"address":"terraform_data.unsteady","mode":"managed","type":"terraform_data","name":"unsteady","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":false,"triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}}],"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.steady","mode":"managed","type":"terraform_data","name":"steady","provider_config_key":"terraform","schema_version":0},{"address":"terraform_data.unsteady","mode":"managed","type":"terraform_data","name":"unsteady","provider_config_key":"terraform","expressions":{"input":{}},"schema_version":0}]}},"timestamp":"<time>","errored":false}
- deploy: unsteady-input
  files:
    shop/main.tf: |
      data "terraform_remote_state" "unsteady" {
        backend  = "local"
        config   = { path = "network.json" }
        defaults = { locked = fileexists(".terraform.tfstate.lock.info") }
      }
      resource "terraform_data" "steady" {
        provisioner "local-exec" { command = "echo ${data.terraform_remote_state.unsteady.outputs.locked}" }
      }
    shop/network.json: |-
      {"version": 4, "serial": 1, "lineage": "network", "resources": [], "outputs": {}}
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version-4
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan-4 |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"data.terraform_remote_state.unsteady: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.unsteady","module":"","resource":"data.terraform_remote_state.unsteady","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"unsteady","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.terraform_remote_state.unsteady: Refresh complete after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.unsteady","module":"","resource":"data.terraform_remote_state.unsteady","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"unsteady","resource_key":null},"action":"read","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"terraform_data.steady: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.steady","module":"","resource":"terraform_data.steady","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"steady","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"root_module":{"resources":[{"address":"terraform_data.steady","mode":"managed","type":"terraform_data","name":"steady","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.steady","mode":"managed","type":"terraform_data","name":"steady","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}}],"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"root_module":{"resources":[{"address":"data.terraform_remote_state.unsteady","mode":"data","type":"terraform_remote_state","name":"unsteady","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"backend":"local","config":{"path":"network.json"},"defaults":{"locked":true},"outputs":{"locked":true},"workspace":null},"sensitive_values":{"config":{},"defaults":{},"outputs":{}}}]}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.steady","mode":"managed","type":"terraform_data","name":"steady","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"references":["data.terraform_remote_state.unsteady.outputs.locked","data.terraform_remote_state.unsteady.outputs","data.terraform_remote_state.unsteady"]}}}],"schema_version":0},{"address":"data.terraform_remote_state.unsteady","mode":"data","type":"terraform_remote_state","name":"unsteady","provider_config_key":"terraform","expressions":{"backend":{"constant_value":"local"},"config":{"constant_value":{"path":"network.json"}},"defaults":{}},"schema_version":0}]}},"timestamp":"<time>","errored":false}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-again>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan-4
  - run: tofu show -json <plan-again>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"root_module":{"resources":[{"address":"terraform_data.steady","mode":"managed","type":"terraform_data","name":"steady","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.steady","mode":"managed","type":"terraform_data","name":"steady","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}}],"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"root_module":{"resources":[{"address":"data.terraform_remote_state.unsteady","mode":"data","type":"terraform_remote_state","name":"unsteady","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"backend":"local","config":{"path":"network.json"},"defaults":{"locked":false},"outputs":{"locked":false},"workspace":null},"sensitive_values":{"config":{},"defaults":{},"outputs":{}}}]}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.steady","mode":"managed","type":"terraform_data","name":"steady","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"references":["data.terraform_remote_state.unsteady.outputs.locked","data.terraform_remote_state.unsteady.outputs","data.terraform_remote_state.unsteady"]}}}],"schema_version":0},{"address":"data.terraform_remote_state.unsteady","mode":"data","type":"terraform_remote_state","name":"unsteady","provider_config_key":"terraform","expressions":{"backend":{"constant_value":"local"},"config":{"constant_value":{"path":"network.json"}},"defaults":{}},"schema_version":0}]}},"timestamp":"<time>","errored":false}
- deploy: killed
  files:
    shop/main.tf: |
      resource "terraform_data" "keyed" { for_each = toset([]) }
      resource "terraform_data" "killed" {
        depends_on = [terraform_data.keyed]
        # As when the machine runs out of memory.
        provisioner "local-exec" { command = "sleep 1; kill -KILL $PPID" }
      }
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version-4
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.keyed[\"a deposed b\"]: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.keyed[\"a deposed b\"]","module":"","resource":"terraform_data.keyed[\"a deposed b\"]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"keyed","resource_key":"a deposed b"},"action":"delete","reason":"delete_because_each_key"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.keyed[\"a\"]: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.keyed[\"a\"]","module":"","resource":"terraform_data.keyed[\"a\"]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"keyed","resource_key":"a"},"action":"delete","reason":"delete_because_each_key"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.killed: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.killed","module":"","resource":"terraform_data.killed","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"killed","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 2 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":2,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.keyed[\"a deposed b\"]: Refreshing state... [id=<id-1>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.keyed[\"a deposed b\"]","module":"","resource":"terraform_data.keyed[\"a deposed b\"]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"keyed","resource_key":"a deposed b"},"id_key":"id","id_value":"<id-1>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.keyed[\"a deposed b\"]: Refresh complete [id=<id-1>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.keyed[\"a deposed b\"]","module":"","resource":"terraform_data.keyed[\"a deposed b\"]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"keyed","resource_key":"a deposed b"},"id_key":"id","id_value":"<id-1>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.keyed[\"a\"]: Refreshing state... [id=<id-2>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.keyed[\"a\"]","module":"","resource":"terraform_data.keyed[\"a\"]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"keyed","resource_key":"a"},"id_key":"id","id_value":"<id-2>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.keyed[\"a\"]: Refresh complete [id=<id-2>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.keyed[\"a\"]","module":"","resource":"terraform_data.keyed[\"a\"]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"keyed","resource_key":"a"},"id_key":"id","id_value":"<id-2>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.keyed[\"a deposed b\"]: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.keyed[\"a deposed b\"]","module":"","resource":"terraform_data.keyed[\"a deposed b\"]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"keyed","resource_key":"a deposed b"},"action":"delete","reason":"delete_because_each_key"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.keyed[\"a\"]: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.keyed[\"a\"]","module":"","resource":"terraform_data.keyed[\"a\"]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"keyed","resource_key":"a"},"action":"delete","reason":"delete_because_each_key"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.killed: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.killed","module":"","resource":"terraform_data.killed","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"killed","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 2 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":2,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"root_module":{"resources":[{"address":"terraform_data.killed","mode":"managed","type":"terraform_data","name":"killed","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.keyed[\"a\"]","mode":"managed","type":"terraform_data","name":"keyed","index":"a","provider_name":"terraform.io/builtin/terraform","change":{"actions":["delete"],"before":{"id":"<id-2>","input":null,"output":null,"triggers_replace":null},"after":null,"after_unknown":{},"before_sensitive":{},"after_sensitive":false},"action_reason":"delete_because_each_key"},{"address":"terraform_data.keyed[\"a deposed b\"]","mode":"managed","type":"terraform_data","name":"keyed","index":"a deposed b","provider_name":"terraform.io/builtin/terraform","change":{"actions":["delete"],"before":{"id":"<id-1>","input":null,"output":null,"triggers_replace":null},"after":null,"after_unknown":{},"before_sensitive":{},"after_sensitive":false},"action_reason":"delete_because_each_key"},{"address":"terraform_data.killed","mode":"managed","type":"terraform_data","name":"killed","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}}],"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"root_module":{"resources":[{"address":"terraform_data.keyed[\"a\"]","mode":"managed","type":"terraform_data","name":"keyed","index":"a","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-2>","input":null,"output":null,"triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.keyed[\"a deposed b\"]","mode":"managed","type":"terraform_data","name":"keyed","index":"a deposed b","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-1>","input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}]}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.keyed","mode":"managed","type":"terraform_data","name":"keyed","provider_config_key":"terraform","schema_version":0},{"address":"terraform_data.killed","mode":"managed","type":"terraform_data","name":"killed","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"constant_value":"sleep 1; kill -KILL $PPID"}}}],"schema_version":0,"depends_on":["terraform_data.keyed"]}]}},"timestamp":"<time>","errored":false}
  - run: tofu apply -input=false -no-color -json -lock-timeout=5m <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: -9
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.keyed[\"a deposed b\"]: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.keyed[\"a deposed b\"]","module":"","resource":"terraform_data.keyed[\"a deposed b\"]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"keyed","resource_key":"a deposed b"},"action":"delete","reason":"delete_because_each_key"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.keyed[\"a\"]: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.keyed[\"a\"]","module":"","resource":"terraform_data.keyed[\"a\"]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"keyed","resource_key":"a"},"action":"delete","reason":"delete_because_each_key"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.killed: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.killed","module":"","resource":"terraform_data.killed","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"killed","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.keyed[\"a deposed b\"]: Destroying... [id=<id-1>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.keyed[\"a deposed b\"]","module":"","resource":"terraform_data.keyed[\"a deposed b\"]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"keyed","resource_key":"a deposed b"},"action":"delete","id_key":"id","id_value":"<id-1>"},"type":"apply_start"}
      {"@level":"info","@message":"terraform_data.keyed[\"a deposed b\"]: Destruction complete after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.keyed[\"a deposed b\"]","module":"","resource":"terraform_data.keyed[\"a deposed b\"]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"keyed","resource_key":"a deposed b"},"action":"delete","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"terraform_data.keyed[\"a\"]: Destroying... [id=<id-2>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.keyed[\"a\"]","module":"","resource":"terraform_data.keyed[\"a\"]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"keyed","resource_key":"a"},"action":"delete","id_key":"id","id_value":"<id-2>"},"type":"apply_start"}
      {"@level":"info","@message":"terraform_data.keyed[\"a\"]: Destruction complete after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.keyed[\"a\"]","module":"","resource":"terraform_data.keyed[\"a\"]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"keyed","resource_key":"a"},"action":"delete","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"terraform_data.killed: Creating...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.killed","module":"","resource":"terraform_data.killed","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"killed","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"terraform_data.killed: Provisioning with 'local-exec'...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.killed","module":"","resource":"terraform_data.killed","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"killed","resource_key":null},"provisioner":"local-exec"},"type":"provision_start"}
      {"@level":"info","@message":"terraform_data.killed: (local-exec): Executing: [\"/bin/sh\" \"-c\" \"sleep 1; kill -KILL $PPID\"]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.killed","module":"","resource":"terraform_data.killed","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"killed","resource_key":null},"provisioner":"local-exec","output":"Executing: [\"/bin/sh\" \"-c\" \"sleep 1; kill -KILL $PPID\"]"},"type":"provision_progress"}

format: 2
scenario: which-plans
description: Which plans a drift check, a deploy and a repair make, and which of them the row shows. Each stack is a case, and its name says which. Most deploys have another hash, so that they change nothing.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:ac598e005c0ac782b8e1903d06818cdead2e0b33fdb9e3a513c044e757343576
scenario_digest: sha256:318fee70537a1b37a18f2eb2e3acff76
steps:
- diff: diff
  files:
    shop/changed.auto.tfvars: |-
      changed = ["change-and-drift", "done-by-hand", "change-and-input-replaces", "change-and-unreadable"]
    shop/main.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "changed" { default = [] }
      resource "shelf_item" "db" {
        name   = terraform.workspace
        size   = contains(var.changed, terraform.workspace) ? 2 : 1
        region = "north"
        lifecycle { ignore_changes = [region] }
      }
      resource "terraform_data" "reader" {
        count            = strcontains(terraform.workspace, "input") ? 1 : 0
        input            = shelf_item.db.region
        triggers_replace = endswith(terraform.workspace, "replaces") ? shelf_item.db.region : ""
      }
    sluiceway.yaml: |
      stacks:
      - path: shop
        name: in-sync
        tool: opentofu
        options:
          localState: true
          workspace: in-sync
      - path: shop
        name: only-drift
        tool: opentofu
        options:
          localState: true
          workspace: only-drift
      - path: shop
        name: change-and-drift
        tool: opentofu
        options:
          localState: true
          workspace: change-and-drift
      - path: shop
        name: done-by-hand
        tool: opentofu
        options:
          localState: true
          workspace: done-by-hand
      - path: shop
        name: input-updates
        tool: opentofu
        options:
          localState: true
          workspace: input-updates
      - path: shop
        name: change-and-input-replaces
        tool: opentofu
        options:
          localState: true
          workspace: change-and-input-replaces
      - path: shop
        name: change-and-unreadable
        tool: opentofu
        options:
          localState: true
          workspace: change-and-unreadable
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
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: in-sync}
    stdout: &init |2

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
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: in-sync}
    stdout: &plan |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu show -no-color <plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: in-sync}
    stdout: |2

      No changes. Your infrastructure matches the configuration.

      OpenTofu has compared your real infrastructure against your configuration and
      found no differences, so no changes are needed.
- drift: drift
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-unreadable}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-unreadable}
    exit: 1
    stdout: &plan-2 |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.db: Refreshing state... [id=item-change-and-unreadable]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-change-and-unreadable"},"type":"refresh_start"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"error","@message":"Error: Can't read the shelf","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Can't read the shelf","detail":"read <tmp>/state/shelf/change-and-unreadable.json: is a directory","address":"shelf_item.db","range":{"filename":"main.tf","start":{"line":7,"column":28,"byte":155},"end":{"line":7,"column":29,"byte":156}},"snippet":{"context":"resource \"shelf_item\" \"db\"","code":"resource \"shelf_item\" \"db\" {","start_line":7,"highlight_start_offset":27,"highlight_end_offset":28,"values":[]}},"type":"diagnostic"}
  - run: tofu state pull
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-unreadable}
    stdout: &state |+
      {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-1>","outputs":{},"resources":[{"mode":"managed","type":"shelf_item","name":"db","provider":"provider[\"example.test/acme/shelf\"]","instances":[{"schema_version":0,"attributes":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://change-and-unreadable"},"any":null,"id":"item-change-and-unreadable","labels":null,"name":"change-and-unreadable","password":null,"region":"north","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_attributes":[[{"type":"get_attr","value":"access"},{"type":"get_attr","value":"token"}],[{"type":"get_attr","value":"password"}]]}]}],"check_results":null}

  - run: tofu providers schema -json
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-unreadable}
    stdout: &providers |
      {"format_version":"1.0","provider_schemas":{"example.test/acme/shelf":{"provider":{"version":0,"block":{"attributes":{"dir":{"type":"string","description":"Where the items are kept; else SHELF_DIR.","description_kind":"plain","optional":true}},"description_kind":"plain"}},"resource_schemas":{"shelf_item":{"version":0,"block":{"attributes":{"access":{"nested_type":{"attributes":{"token":{"type":"string","description_kind":"plain","computed":true,"sensitive":true},"url":{"type":"string","description_kind":"plain","computed":true}},"nesting_mode":"single"},"description_kind":"plain","computed":true},"any":{"type":"dynamic","description_kind":"plain","optional":true},"id":{"type":"string","description_kind":"plain","computed":true},"labels":{"type":["set","string"],"description_kind":"plain","optional":true},"name":{"type":"string","description_kind":"plain","required":true},"password":{"type":"string","description_kind":"plain","optional":true,"sensitive":true},"region":{"type":"string","description":"Comes back in lower case, as some APIs do it.","description_kind":"plain","optional":true},"revision":{"type":"number","description_kind":"plain","computed":true},"secret_wo":{"type":"string","description_kind":"plain","optional":true,"write_only":true},"secret_wo_version":{"type":"number","description_kind":"plain","optional":true},"size":{"type":"number","description_kind":"plain","optional":true},"tags":{"type":["map","string"],"description_kind":"plain","optional":true},"tags_all":{"type":["map","string"],"description":"A copy of tags, known when planned; marks do not travel.","description_kind":"plain","computed":true},"wait":{"type":"number","description":"Seconds that a write takes.","description_kind":"plain","optional":true},"zone":{"type":"string","description_kind":"plain","optional":true}},"block_types":{"rule":{"nesting_mode":"set","block":{"attributes":{"key":{"type":"string","description_kind":"plain","optional":true,"sensitive":true},"note":{"type":"string","description_kind":"plain","optional":true},"port":{"type":"number","description_kind":"plain","optional":true}},"description_kind":"plain"}},"step":{"nesting_mode":"list","block":{"attributes":{"key":{"type":"string","description_kind":"plain","optional":true,"sensitive":true},"note":{"type":"string","description_kind":"plain","optional":true},"port":{"type":"number","description_kind":"plain","optional":true}},"description_kind":"plain"}}},"description_kind":"plain"}}},"data_source_schemas":{"shelf_item":{"version":0,"block":{"attributes":{"name":{"type":"string","description_kind":"plain","required":true},"revision":{"type":"number","description_kind":"plain","computed":true},"size":{"type":"number","description_kind":"plain","computed":true}},"description_kind":"plain"}}},"ephemeral_resource_schemas":{"shelf_token":{"version":0,"block":{"attributes":{"value":{"type":"string","description_kind":"plain","computed":true}},"description_kind":"plain"}}}},"terraform.io/builtin/terraform":{"provider":{"version":0},"resource_schemas":{"terraform_data":{"version":0,"block":{"attributes":{"id":{"type":"string","description_kind":"plain","computed":true},"input":{"type":"dynamic","description_kind":"plain","optional":true},"output":{"type":"dynamic","description_kind":"plain","computed":true},"triggers_replace":{"type":"dynamic","description_kind":"plain","optional":true}},"description_kind":"plain"}}},"data_source_schemas":{"terraform_remote_state":{"version":0,"block":{"attributes":{"backend":{"type":"string","description":"The remote backend to use, e.g. `remote` or `http`.","description_kind":"markdown","required":true},"config":{"type":"dynamic","description":"The configuration of the remote backend. Although this is optional, most backends require some configuration.\n\nThe object can use any arguments that would be valid in the equivalent `terraform { backend \"\u003cTYPE\u003e\" { ... } }` block.","description_kind":"markdown","optional":true},"defaults":{"type":"dynamic","description":"Default values for outputs, in case the state file is empty or lacks a required output.","description_kind":"markdown","optional":true},"outputs":{"type":"dynamic","description":"An object containing every root-level output in the remote state.","description_kind":"markdown","computed":true},"workspace":{"type":"string","description":"The OpenTofu workspace to use, if the backend supports workspaces.","description_kind":"markdown","optional":true}},"description_kind":"plain"}}},"functions":{"decode_tfvars":{"description":"provider::terraform::decode_tfvars decodes a TFVars file content into an object","summary":"Decode a TFVars file content into an object","return_type":"dynamic","parameters":[{"name":"content","description":"TFVars file content to decode","type":"string"}]},"encode_expr":{"description":"provider::terraform::encode_expr takes an arbitrary expression and converts it into a string with valid OpenTofu syntax","summary":"Takes an arbitrary expression and converts it into a string with valid OpenTofu syntax","return_type":"string","parameters":[{"name":"expr","description":"expression to encode","type":"dynamic"}]},"encode_tfvars":{"description":"provider::terraform::encode_tfvars encodes an object into a string with the same format as a TFVars file","summary":"Encode an object into a string with the same format as a TFVars file","return_type":"string","parameters":[{"name":"input","description":"Input to encode for TFVars file. Must be an object with key that are valid identifiers","type":"dynamic"}]}}}}}
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-unreadable}
    stdout: &plan-3 |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.db: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 1 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
- deploy: in-sync
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: in-sync}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: in-sync}
    stdout: &plan-4 |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.db: Refreshing state... [id=item-in-sync]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-in-sync"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.db: Refresh complete [id=item-in-sync]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-in-sync"},"type":"refresh_complete"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
- deploy: only-drift
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: only-drift}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: only-drift}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.db: Refreshing state... [id=item-only-drift]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-only-drift"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.db: Refresh complete [id=item-only-drift]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-only-drift"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.db: Drift detected (update)","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"resource_drift"}
      {"@level":"info","@message":"shelf_item.db: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 1 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: only-drift}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","variables":{"changed":{"value":["change-and-drift","done-by-hand","change-and-input-replaces","change-and-unreadable"]}},"planned_values":{"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"id":"item-only-drift","labels":null,"name":"only-drift","password":null,"region":"north","rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}}]}},"resource_drift":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["update"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://only-drift"},"any":null,"id":"item-only-drift","labels":null,"name":"only-drift","password":null,"region":"north","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://only-drift"},"any":null,"id":"item-only-drift","labels":null,"name":"only-drift","password":null,"region":"north","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":3,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]}}}],"resource_changes":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["update"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://only-drift"},"any":null,"id":"item-only-drift","labels":null,"name":"only-drift","password":null,"region":"north","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":3,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after":{"any":null,"id":"item-only-drift","labels":null,"name":"only-drift","password":null,"region":"north","rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{"access":true,"revision":true,"rule":[],"step":[]},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}}],"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://only-drift"},"any":null,"id":"item-only-drift","labels":null,"name":"only-drift","password":null,"region":"north","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":3,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}}]}}},"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"},"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_config_key":"shelf","expressions":{"name":{"references":["terraform.workspace"]},"region":{"constant_value":"north"},"size":{"references":["var.changed","terraform.workspace"]}},"schema_version":0},{"address":"terraform_data.reader","mode":"managed","type":"terraform_data","name":"reader","provider_config_key":"terraform","expressions":{"input":{"references":["shelf_item.db.region","shelf_item.db"]},"triggers_replace":{"references":["terraform.workspace","shelf_item.db.region","shelf_item.db"]}},"schema_version":0,"count_expression":{"references":["terraform.workspace"]}}],"variables":{"changed":{"default":[]}}}},"timestamp":"<time>","errored":false}
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: only-drift}
    stdout: *plan
- deploy: repair
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-drift}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-drift}
    stdout: &plan-5 |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.db: Refreshing state... [id=item-change-and-drift]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-change-and-drift"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.db: Refresh complete [id=item-change-and-drift]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-change-and-drift"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.db: Drift detected (update)","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"resource_drift"}
      {"@level":"info","@message":"shelf_item.db: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 1 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-drift}
    stdout: &show |
      {"format_version":"1.2","terraform_version":"1.12.6","variables":{"changed":{"value":["change-and-drift","done-by-hand","change-and-input-replaces","change-and-unreadable"]}},"planned_values":{"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"id":"item-change-and-drift","labels":null,"name":"change-and-drift","password":null,"region":"north","rule":[],"secret_wo":null,"secret_wo_version":null,"size":2,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}}]}},"resource_drift":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["update"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://change-and-drift"},"any":null,"id":"item-change-and-drift","labels":null,"name":"change-and-drift","password":null,"region":"north","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://change-and-drift"},"any":null,"id":"item-change-and-drift","labels":null,"name":"change-and-drift","password":null,"region":"north","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":3,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]}}}],"resource_changes":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["update"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://change-and-drift"},"any":null,"id":"item-change-and-drift","labels":null,"name":"change-and-drift","password":null,"region":"north","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":3,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after":{"any":null,"id":"item-change-and-drift","labels":null,"name":"change-and-drift","password":null,"region":"north","rule":[],"secret_wo":null,"secret_wo_version":null,"size":2,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{"access":true,"revision":true,"rule":[],"step":[]},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}}],"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://change-and-drift"},"any":null,"id":"item-change-and-drift","labels":null,"name":"change-and-drift","password":null,"region":"north","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":3,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}}]}}},"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"},"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_config_key":"shelf","expressions":{"name":{"references":["terraform.workspace"]},"region":{"constant_value":"north"},"size":{"references":["var.changed","terraform.workspace"]}},"schema_version":0},{"address":"terraform_data.reader","mode":"managed","type":"terraform_data","name":"reader","provider_config_key":"terraform","expressions":{"input":{"references":["shelf_item.db.region","shelf_item.db"]},"triggers_replace":{"references":["terraform.workspace","shelf_item.db.region","shelf_item.db"]}},"schema_version":0,"count_expression":{"references":["terraform.workspace"]}}],"variables":{"changed":{"default":[]}}}},"timestamp":"<time>","errored":false}
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-drift}
    stdout: *plan-3
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-again>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-drift}
    stdout: *plan-5
  - run: tofu show -json <plan-again>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-drift}
    stdout: *show
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-input-replaces}
    stdout: &init-2 |2

      Initializing the backend...

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu
      - Reusing previous version of example.test/acme/shelf from the dependency lock file
      - Using previously-installed example.test/acme/shelf v1.0.0

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-input-replaces}
    stdout: &plan-6 |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.db: Refreshing state... [id=item-change-and-input-replaces]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-change-and-input-replaces"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.db: Refresh complete [id=item-change-and-input-replaces]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-change-and-input-replaces"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.reader[0]: Refreshing state... [id=<id-2>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.reader[0]","module":"","resource":"terraform_data.reader[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"reader","resource_key":0},"id_key":"id","id_value":"<id-2>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.reader[0]: Refresh complete [id=<id-2>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.reader[0]","module":"","resource":"terraform_data.reader[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"reader","resource_key":0},"id_key":"id","id_value":"<id-2>"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.db: Drift detected (update)","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"resource_drift"}
      {"@level":"info","@message":"shelf_item.db: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.reader[0]: Plan to replace","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.reader[0]","module":"","resource":"terraform_data.reader[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"reader","resource_key":0},"action":"replace","reason":"cannot_update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 1 to change, 1 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":1,"import":0,"remove":1,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-input-replaces}
    stdout: &show-2 |
      {"format_version":"1.2","terraform_version":"1.12.6","variables":{"changed":{"value":["change-and-drift","done-by-hand","change-and-input-replaces","change-and-unreadable"]}},"planned_values":{"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"id":"item-change-and-input-replaces","labels":null,"name":"change-and-input-replaces","password":null,"region":"south","rule":[],"secret_wo":null,"secret_wo_version":null,"size":2,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}},{"address":"terraform_data.reader[0]","mode":"managed","type":"terraform_data","name":"reader","index":0,"provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"south","triggers_replace":"south"},"sensitive_values":{}}]}},"resource_drift":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["update"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://change-and-input-replaces"},"any":null,"id":"item-change-and-input-replaces","labels":null,"name":"change-and-input-replaces","password":null,"region":"north","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://change-and-input-replaces"},"any":null,"id":"item-change-and-input-replaces","labels":null,"name":"change-and-input-replaces","password":null,"region":"south","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]}}}],"resource_changes":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["update"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://change-and-input-replaces"},"any":null,"id":"item-change-and-input-replaces","labels":null,"name":"change-and-input-replaces","password":null,"region":"south","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after":{"any":null,"id":"item-change-and-input-replaces","labels":null,"name":"change-and-input-replaces","password":null,"region":"south","rule":[],"secret_wo":null,"secret_wo_version":null,"size":2,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{"access":true,"revision":true,"rule":[],"step":[]},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}},{"address":"terraform_data.reader[0]","mode":"managed","type":"terraform_data","name":"reader","index":0,"provider_name":"terraform.io/builtin/terraform","change":{"actions":["delete","create"],"before":{"id":"<id-2>","input":"north","output":"north","triggers_replace":"north"},"after":{"input":"south","triggers_replace":"south"},"after_unknown":{"id":true,"output":true},"before_sensitive":{},"after_sensitive":{},"replace_paths":[["triggers_replace"]]},"action_reason":"replace_because_cannot_update"}],"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://change-and-input-replaces"},"any":null,"id":"item-change-and-input-replaces","labels":null,"name":"change-and-input-replaces","password":null,"region":"south","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}},{"address":"terraform_data.reader[0]","mode":"managed","type":"terraform_data","name":"reader","index":0,"provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-2>","input":"north","output":"north","triggers_replace":"north"},"sensitive_values":{},"depends_on":["shelf_item.db"]}]}}},"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"},"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_config_key":"shelf","expressions":{"name":{"references":["terraform.workspace"]},"region":{"constant_value":"north"},"size":{"references":["var.changed","terraform.workspace"]}},"schema_version":0},{"address":"terraform_data.reader","mode":"managed","type":"terraform_data","name":"reader","provider_config_key":"terraform","expressions":{"input":{"references":["shelf_item.db.region","shelf_item.db"]},"triggers_replace":{"references":["terraform.workspace","shelf_item.db.region","shelf_item.db"]}},"schema_version":0,"count_expression":{"references":["terraform.workspace"]}}],"variables":{"changed":{"default":[]}}}},"relevant_attributes":[{"resource":"shelf_item.db","attribute":["region"]}],"timestamp":"<time>","errored":false}
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-input-replaces}
    stdout: *plan-3
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-again>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-input-replaces}
    stdout: *plan-6
  - run: tofu show -json <plan-again>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-input-replaces}
    stdout: *show-2
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-unreadable}
    stdout: *init-2
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-unreadable}
    exit: 1
    stdout: *plan-2
  - run: tofu state pull
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-unreadable}
    stdout: *state
  - run: tofu providers schema -json
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-unreadable}
    stdout: *providers
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: done-by-hand}
    stdout: *init-2
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: done-by-hand}
    stdout: &plan-7 |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.db: Refreshing state... [id=item-done-by-hand]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-done-by-hand"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.db: Refresh complete [id=item-done-by-hand]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-done-by-hand"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.db: Drift detected (update)","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"resource_drift"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: done-by-hand}
    stdout: *plan-3
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-again>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: done-by-hand}
    stdout: *plan-7
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: in-sync}
    stdout: *init-2
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: in-sync}
    stdout: *plan-4
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: input-updates}
    stdout: *init-2
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: input-updates}
    stdout: &plan-8 |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.db: Refreshing state... [id=item-input-updates]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-input-updates"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.db: Refresh complete [id=item-input-updates]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-input-updates"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.reader[0]: Refreshing state... [id=<id-3>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.reader[0]","module":"","resource":"terraform_data.reader[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"reader","resource_key":0},"id_key":"id","id_value":"<id-3>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.reader[0]: Refresh complete [id=<id-3>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.reader[0]","module":"","resource":"terraform_data.reader[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"reader","resource_key":0},"id_key":"id","id_value":"<id-3>"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.db: Drift detected (update)","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"resource_drift"}
      {"@level":"info","@message":"terraform_data.reader[0]: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.reader[0]","module":"","resource":"terraform_data.reader[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"reader","resource_key":0},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 1 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: input-updates}
    stdout: &show-3 |
      {"format_version":"1.2","terraform_version":"1.12.6","variables":{"changed":{"value":["change-and-drift","done-by-hand","change-and-input-replaces","change-and-unreadable"]}},"planned_values":{"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://input-updates"},"any":null,"id":"item-input-updates","labels":null,"name":"input-updates","password":null,"region":"south","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}},{"address":"terraform_data.reader[0]","mode":"managed","type":"terraform_data","name":"reader","index":0,"provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-3>","input":"south","triggers_replace":""},"sensitive_values":{}}]}},"resource_drift":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["update"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://input-updates"},"any":null,"id":"item-input-updates","labels":null,"name":"input-updates","password":null,"region":"north","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://input-updates"},"any":null,"id":"item-input-updates","labels":null,"name":"input-updates","password":null,"region":"south","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]}}}],"resource_changes":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["no-op"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://input-updates"},"any":null,"id":"item-input-updates","labels":null,"name":"input-updates","password":null,"region":"south","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://input-updates"},"any":null,"id":"item-input-updates","labels":null,"name":"input-updates","password":null,"region":"south","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]}}},{"address":"terraform_data.reader[0]","mode":"managed","type":"terraform_data","name":"reader","index":0,"provider_name":"terraform.io/builtin/terraform","change":{"actions":["update"],"before":{"id":"<id-3>","input":"north","output":"north","triggers_replace":""},"after":{"id":"<id-3>","input":"south","triggers_replace":""},"after_unknown":{"output":true},"before_sensitive":{},"after_sensitive":{}}}],"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://input-updates"},"any":null,"id":"item-input-updates","labels":null,"name":"input-updates","password":null,"region":"south","revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}},{"address":"terraform_data.reader[0]","mode":"managed","type":"terraform_data","name":"reader","index":0,"provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-3>","input":"north","output":"north","triggers_replace":""},"sensitive_values":{},"depends_on":["shelf_item.db"]}]}}},"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"},"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_config_key":"shelf","expressions":{"name":{"references":["terraform.workspace"]},"region":{"constant_value":"north"},"size":{"references":["var.changed","terraform.workspace"]}},"schema_version":0},{"address":"terraform_data.reader","mode":"managed","type":"terraform_data","name":"reader","provider_config_key":"terraform","expressions":{"input":{"references":["shelf_item.db.region","shelf_item.db"]},"triggers_replace":{"references":["terraform.workspace","shelf_item.db.region","shelf_item.db"]}},"schema_version":0,"count_expression":{"references":["terraform.workspace"]}}],"variables":{"changed":{"default":[]}}}},"relevant_attributes":[{"resource":"shelf_item.db","attribute":["region"]}],"timestamp":"<time>","errored":false}
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: input-updates}
    stdout: *plan
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-again>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: input-updates}
    stdout: *plan-8
  - run: tofu show -json <plan-again>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: input-updates}
    stdout: *show-3
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: only-drift}
    stdout: *init-2
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: only-drift}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.db: Refreshing state... [id=item-only-drift]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-only-drift"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.db: Refresh complete [id=item-only-drift]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-only-drift"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.db: Drift detected (update)","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"resource_drift"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: only-drift}
    stdout: *plan
- drift: input-updates
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: input-updates}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: input-updates}
    stdout: *plan-8
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: input-updates}
    stdout: *show-3
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: input-updates}
    stdout: *plan
- drift: input-replaces
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-input-replaces}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-input-replaces}
    stdout: *plan-6
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-input-replaces}
    stdout: *show-2
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-input-replaces}
    stdout: *plan-3
- deploy: approved
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-drift}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-drift}
    stdout: *plan-5
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-drift}
    stdout: *show
  - run: tofu apply -input=false -no-color -json -lock-timeout=5m <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: change-and-drift}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.db: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.db: Modifying... [id=item-change-and-drift]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update","id_key":"id","id_value":"item-change-and-drift"},"type":"apply_start"}
      {"@level":"info","@message":"shelf_item.db: Modifications complete after <took> [id=item-change-and-drift]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update","id_key":"id","id_value":"item-change-and-drift","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"Apply complete! Resources: 0 added, 1 changed, 0 destroyed.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"forget":0,"operation":"apply"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 0","@module":"tofu.ui","@timestamp":"<time>","outputs":{},"type":"outputs"}
- deploy: approved-repair
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: input-updates}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: input-updates}
    stdout: *plan-8
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: input-updates}
    stdout: *show-3
  - run: tofu apply -input=false -no-color -json -lock-timeout=5m <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: input-updates}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.reader[0]: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.reader[0]","module":"","resource":"terraform_data.reader[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"reader","resource_key":0},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.reader[0]: Modifying... [id=<id-3>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.reader[0]","module":"","resource":"terraform_data.reader[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"reader","resource_key":0},"action":"update","id_key":"id","id_value":"<id-3>"},"type":"apply_start"}
      {"@level":"info","@message":"terraform_data.reader[0]: Modifications complete after <took> [id=<id-3>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.reader[0]","module":"","resource":"terraform_data.reader[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"reader","resource_key":0},"action":"update","id_key":"id","id_value":"<id-3>","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"Apply complete! Resources: 0 added, 1 changed, 0 destroyed.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"forget":0,"operation":"apply"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 0","@module":"tofu.ui","@timestamp":"<time>","outputs":{},"type":"outputs"}

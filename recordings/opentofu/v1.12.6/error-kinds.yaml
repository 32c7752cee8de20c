format: 2
scenario: error-kinds
description: Errors about permissions, providers, imports, variables and types. Each keeps what helps and can't be a secret. Names that start with "kept" and "cut" say which is expected.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:5eeed7049292155de76bec63545ba33eee58159293a701a9ef75b4df5a5d2d48
scenario_digest: sha256:f8355457d9747c12b495ec2f832d58e8
steps:
- preview: plan
  files:
    broken/main.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "directory" {}
      provider "shelf" { dir = "network.json/${var.directory}" }
      provider "shelf" {
        alias = "cut"
        dir   = "network.json/${upper(var.directory)}"
      }
      resource "shelf_item" "kept" { name = "a" }
      resource "shelf_item" "cut" {
        provider = shelf.cut
        name     = "b"
      }
    shop/errors.tf: |
      data "terraform_remote_state" "network" {
        backend = "local"
        config  = { path = "network.json" }
      }
      # The provider quotes the name, so the name plays a cloud's refusal. That is kept if its secrets are masked.
      data "shelf_item" "kept_variable" { name = "StatusCode: 403 for ${var.secret}" }
      data "shelf_item" "kept_verbatim" { name = join(" ", ["AccessDenied for", coalesce(var.secret, "x")]) }
      data "shelf_item" "kept_state" { name = "AccessDenied for ${shelf_item.db.access.token}" }
      data "shelf_item" "cut_read" { name = "AccessDenied for ${data.terraform_remote_state.network.outputs.key}" }
      data "shelf_item" "cut_transformed" {
        name = "operation error S3: GetObject, StatusCode: 403, api error AccessDenied: ${upper(var.secret)} not found"
      }
      module "broken" {
        source    = "../broken"
        directory = var.secret
      }
      import {
        to = shelf_item.imported
        id = "item-absent"
      }
      resource "shelf_item" "imported" { name = "absent" }
    shop/main.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "secret" {
        sensitive = true
        default   = "CANARY-credentials-variable"
      }
      resource "shelf_item" "db" { name = "database" }
    shop/network.json: |
      {"version": 4, "serial": 1, "lineage": "network", "resources": [],
       "outputs": {"key": {"value": "CANARY-credentials-remote", "type": "string", "sensitive": true}}}
    sluiceway.yaml: |
      stacks:
      - path: shop
        tool: opentofu
        options:
          localState: true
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
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...
      Initializing modules...
      - broken in ../broken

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
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"data.shelf_item.cut_read: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_read","module":"","resource":"data.shelf_item.cut_read","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_read","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.cut_transformed: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_transformed","module":"","resource":"data.shelf_item.cut_transformed","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_transformed","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_state: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_state","module":"","resource":"data.shelf_item.kept_state","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_state","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_variable: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_variable","module":"","resource":"data.shelf_item.kept_variable","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_variable","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.shelf_item.kept_verbatim: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.kept_verbatim","module":"","resource":"data.shelf_item.kept_verbatim","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"kept_verbatim","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refresh complete after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"shelf_item.imported: Refreshing state... [id=item-absent]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.imported","module":"","resource":"shelf_item.imported","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"imported","resource_key":null},"id_key":"id","id_value":"item-absent"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.imported: Refresh complete","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.imported","module":"","resource":"shelf_item.imported","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"imported","resource_key":null}},"type":"refresh_complete"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"error","@message":"Error: Cannot import non-existent remote object","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Cannot import non-existent remote object","detail":"While attempting to import an existing object to \"shelf_item.imported\", the provider detected that no object exists with the given id or identity. Only pre-existing objects can be imported; check that the id or identity is correct and that it is associated with the provider's configured region or endpoint, or use \"tofu apply\" to create a new remote object for this resource."},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No directory","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No directory","detail":"mkdir network.json: not a directory","address":"module.broken.provider[\"example.test/acme/shelf\"]","range":{"filename":"../broken/main.tf","start":{"line":7,"column":20,"byte":135},"end":{"line":7,"column":21,"byte":136}},"snippet":{"context":"provider \"shelf\"","code":"provider \"shelf\" { dir = \"network.json/${var.directory}\" }","start_line":7,"highlight_start_offset":19,"highlight_end_offset":20,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No directory","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No directory","detail":"mkdir network.json: not a directory","address":"module.broken.provider[\"example.test/acme/shelf\"].cut","range":{"filename":"../broken/main.tf","start":{"line":8,"column":18,"byte":192},"end":{"line":8,"column":19,"byte":193}},"snippet":{"context":"provider \"shelf\"","code":"provider \"shelf\" {","start_line":8,"highlight_start_offset":17,"highlight_end_offset":18,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"AccessDenied for CANARY-TOKEN-1","address":"data.shelf_item.kept_state","range":{"filename":"errors.tf","start":{"line":8,"column":34,"byte":429},"end":{"line":8,"column":35,"byte":430}},"snippet":{"context":"data \"shelf_item\" \"kept_state\"","code":"data \"shelf_item\" \"kept_state\" { name = \"AccessDenied for ${shelf_item.db.access.token}\" }","start_line":8,"highlight_start_offset":33,"highlight_end_offset":34,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"AccessDenied for CANARY-credentials-remote","address":"data.shelf_item.cut_read","range":{"filename":"errors.tf","start":{"line":9,"column":32,"byte":518},"end":{"line":9,"column":33,"byte":519}},"snippet":{"context":"data \"shelf_item\" \"cut_read\"","code":"data \"shelf_item\" \"cut_read\" { name = \"AccessDenied for ${data.terraform_remote_state.network.outputs.key}\" }","start_line":9,"highlight_start_offset":31,"highlight_end_offset":32,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"AccessDenied for CANARY-credentials-variable","address":"data.shelf_item.kept_verbatim","range":{"filename":"errors.tf","start":{"line":7,"column":37,"byte":328},"end":{"line":7,"column":38,"byte":329}},"snippet":{"context":"data \"shelf_item\" \"kept_verbatim\"","code":"data \"shelf_item\" \"kept_verbatim\" { name = join(\" \", [\"AccessDenied for\", coalesce(var.secret, \"x\")]) }","start_line":7,"highlight_start_offset":36,"highlight_end_offset":37,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"StatusCode: 403 for CANARY-credentials-variable","address":"data.shelf_item.kept_variable","range":{"filename":"errors.tf","start":{"line":6,"column":37,"byte":247},"end":{"line":6,"column":38,"byte":248}},"snippet":{"context":"data \"shelf_item\" \"kept_variable\"","code":"data \"shelf_item\" \"kept_variable\" { name = \"StatusCode: 403 for ${var.secret}\" }","start_line":6,"highlight_start_offset":36,"highlight_end_offset":37,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"operation error S3: GetObject, StatusCode: 403, api error AccessDenied: CANARY-CREDENTIALS-VARIABLE not found","address":"data.shelf_item.cut_transformed","range":{"filename":"errors.tf","start":{"line":10,"column":37,"byte":633},"end":{"line":10,"column":38,"byte":634}},"snippet":{"context":"data \"shelf_item\" \"cut_transformed\"","code":"data \"shelf_item\" \"cut_transformed\" {","start_line":10,"highlight_start_offset":36,"highlight_end_offset":37,"values":[]}},"type":"diagnostic"}
  - run: tofu state pull
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &state |+
      {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-1>","outputs":{},"resources":[{"mode":"managed","type":"shelf_item","name":"db","provider":"provider[\"example.test/acme/shelf\"]","instances":[{"schema_version":0,"attributes":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://database"},"any":null,"id":"item-database","labels":null,"name":"database","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_attributes":[[{"type":"get_attr","value":"access"},{"type":"get_attr","value":"token"}],[{"type":"get_attr","value":"password"}]]}]}],"check_results":null}

  - run: tofu providers schema -json
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.0","provider_schemas":{"example.test/acme/shelf":{"provider":{"version":0,"block":{"attributes":{"dir":{"type":"string","description":"Where the items are kept; else SHELF_DIR.","description_kind":"plain","optional":true}},"description_kind":"plain"}},"resource_schemas":{"shelf_item":{"version":0,"block":{"attributes":{"access":{"nested_type":{"attributes":{"token":{"type":"string","description_kind":"plain","computed":true,"sensitive":true},"url":{"type":"string","description_kind":"plain","computed":true}},"nesting_mode":"single"},"description_kind":"plain","computed":true},"any":{"type":"dynamic","description_kind":"plain","optional":true},"id":{"type":"string","description_kind":"plain","computed":true},"labels":{"type":["set","string"],"description_kind":"plain","optional":true},"name":{"type":"string","description_kind":"plain","required":true},"password":{"type":"string","description_kind":"plain","optional":true,"sensitive":true},"region":{"type":"string","description":"Comes back in lower case, as some APIs do it.","description_kind":"plain","optional":true},"revision":{"type":"number","description_kind":"plain","computed":true},"secret_wo":{"type":"string","description_kind":"plain","optional":true,"write_only":true},"secret_wo_version":{"type":"number","description_kind":"plain","optional":true},"size":{"type":"number","description_kind":"plain","optional":true},"tags":{"type":["map","string"],"description_kind":"plain","optional":true},"tags_all":{"type":["map","string"],"description":"A copy of tags, known when planned; marks do not travel.","description_kind":"plain","computed":true},"wait":{"type":"number","description":"Seconds that a write takes.","description_kind":"plain","optional":true},"zone":{"type":"string","description_kind":"plain","optional":true}},"block_types":{"rule":{"nesting_mode":"set","block":{"attributes":{"key":{"type":"string","description_kind":"plain","optional":true,"sensitive":true},"note":{"type":"string","description_kind":"plain","optional":true},"port":{"type":"number","description_kind":"plain","optional":true}},"description_kind":"plain"}},"step":{"nesting_mode":"list","block":{"attributes":{"key":{"type":"string","description_kind":"plain","optional":true,"sensitive":true},"note":{"type":"string","description_kind":"plain","optional":true},"port":{"type":"number","description_kind":"plain","optional":true}},"description_kind":"plain"}}},"description_kind":"plain"}}},"data_source_schemas":{"shelf_item":{"version":0,"block":{"attributes":{"name":{"type":"string","description_kind":"plain","required":true},"revision":{"type":"number","description_kind":"plain","computed":true},"size":{"type":"number","description_kind":"plain","computed":true}},"description_kind":"plain"}}},"ephemeral_resource_schemas":{"shelf_token":{"version":0,"block":{"attributes":{"value":{"type":"string","description_kind":"plain","computed":true}},"description_kind":"plain"}}}},"terraform.io/builtin/terraform":{"provider":{"version":0},"resource_schemas":{"terraform_data":{"version":0,"block":{"attributes":{"id":{"type":"string","description_kind":"plain","computed":true},"input":{"type":"dynamic","description_kind":"plain","optional":true},"output":{"type":"dynamic","description_kind":"plain","computed":true},"triggers_replace":{"type":"dynamic","description_kind":"plain","optional":true}},"description_kind":"plain"}}},"data_source_schemas":{"terraform_remote_state":{"version":0,"block":{"attributes":{"backend":{"type":"string","description":"The remote backend to use, e.g. `remote` or `http`.","description_kind":"markdown","required":true},"config":{"type":"dynamic","description":"The configuration of the remote backend. Although this is optional, most backends require some configuration.\n\nThe object can use any arguments that would be valid in the equivalent `terraform { backend \"\u003cTYPE\u003e\" { ... } }` block.","description_kind":"markdown","optional":true},"defaults":{"type":"dynamic","description":"Default values for outputs, in case the state file is empty or lacks a required output.","description_kind":"markdown","optional":true},"outputs":{"type":"dynamic","description":"An object containing every root-level output in the remote state.","description_kind":"markdown","computed":true},"workspace":{"type":"string","description":"The OpenTofu workspace to use, if the backend supports workspaces.","description_kind":"markdown","optional":true}},"description_kind":"plain"}}},"functions":{"decode_tfvars":{"description":"provider::terraform::decode_tfvars decodes a TFVars file content into an object","summary":"Decode a TFVars file content into an object","return_type":"dynamic","parameters":[{"name":"content","description":"TFVars file content to decode","type":"string"}]},"encode_expr":{"description":"provider::terraform::encode_expr takes an arbitrary expression and converts it into a string with valid OpenTofu syntax","summary":"Takes an arbitrary expression and converts it into a string with valid OpenTofu syntax","return_type":"string","parameters":[{"name":"expr","description":"expression to encode","type":"dynamic"}]},"encode_tfvars":{"description":"provider::terraform::encode_tfvars encodes an object into a string with the same format as a TFVars file","summary":"Encode an object into a string with the same format as a TFVars file","return_type":"string","parameters":[{"name":"input","description":"Input to encode for TFVars file. Must be an object with key that are valid identifiers","type":"dynamic"}]}}}}}
- preview: validation
  files:
    shop/errors.tf: |
      locals {
        cut = nonsensitive(sensitive({ written = 1 })).absent
      }
      resource "shelf_item" "kept_misspelled" {
        name    = var.secret
        pasword = var.secret
      }
      resource "shelf_item" "kept_name_in_code" { name = { a = var.secret }.absent }
      resource "shelf_item" "cut_required" {
        name     = var.secret == "" ? null : null
        password = "CANARY-credentials-beside"
      }
      resource "shelf_item" "cut_type" {
        name = "a"
        tags = { (nonsensitive(sensitive(lower("KEY-OF-A-SECRET")))) = [] }
      }
      resource "shelf_item" "kept_type" {
        name = "b"
        tags = { public = [] }
      }
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |2

      Initializing the backend...

      Initializing provider plugins...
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
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"error","@message":"Error: Incorrect attribute value type","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Incorrect attribute value type","detail":"Inappropriate value for attribute \"tags\": element \"key-of-a-secret\": string required, but have tuple.","range":{"filename":"errors.tf","start":{"line":15,"column":10,"byte":419},"end":{"line":15,"column":70,"byte":479}},"snippet":{"context":"resource \"shelf_item\" \"cut_type\"","code":"  tags = { (nonsensitive(sensitive(lower(\"KEY-OF-A-SECRET\")))) = [] }","start_line":15,"highlight_start_offset":9,"highlight_end_offset":69,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Incorrect attribute value type","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Incorrect attribute value type","detail":"Inappropriate value for attribute \"tags\": element \"public\": string required, but have tuple.","range":{"filename":"errors.tf","start":{"line":19,"column":10,"byte":540},"end":{"line":19,"column":25,"byte":555}},"snippet":{"context":"resource \"shelf_item\" \"kept_type\"","code":"  tags = { public = [] }","start_line":19,"highlight_start_offset":9,"highlight_end_offset":24,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Missing Configuration for Required Attribute","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Missing Configuration for Required Attribute","detail":"Must set a configuration value for the name attribute as the provider has marked it as required.\n\nRefer to the provider documentation or contact the provider developers for additional information about configurable attributes that are required.","address":"shelf_item.cut_required","range":{"filename":"errors.tf","start":{"line":10,"column":14,"byte":288},"end":{"line":10,"column":44,"byte":318}},"snippet":{"context":"resource \"shelf_item\" \"cut_required\"","code":"  name     = var.secret == \"\" ? null : null","start_line":10,"highlight_start_offset":13,"highlight_end_offset":43,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Unsupported argument","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Unsupported argument","detail":"An argument named \"pasword\" is not expected here. Did you mean \"password\"?","range":{"filename":"errors.tf","start":{"line":6,"column":3,"byte":134},"end":{"line":6,"column":10,"byte":141}},"snippet":{"context":"resource \"shelf_item\" \"kept_misspelled\"","code":"  pasword = var.secret","start_line":6,"highlight_start_offset":2,"highlight_end_offset":9,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Unsupported attribute","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Unsupported attribute","detail":"This object does not have an attribute named \"absent\".","range":{"filename":"errors.tf","start":{"line":2,"column":49,"byte":57},"end":{"line":2,"column":56,"byte":64}},"snippet":{"context":"locals","code":"  cut = nonsensitive(sensitive({ written = 1 })).absent","start_line":2,"highlight_start_offset":48,"highlight_end_offset":55,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Unsupported attribute","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Unsupported attribute","detail":"This object does not have an attribute named \"absent\".","range":{"filename":"errors.tf","start":{"line":8,"column":70,"byte":226},"end":{"line":8,"column":77,"byte":233}},"snippet":{"context":"resource \"shelf_item\" \"kept_name_in_code\"","code":"resource \"shelf_item\" \"kept_name_in_code\" { name = { a = var.secret }.absent }","start_line":8,"highlight_start_offset":69,"highlight_end_offset":76,"values":[]}},"type":"diagnostic"}
  - run: tofu state pull
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *state
  - run: tofu providers schema -json
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.0","provider_schemas":{"example.test/acme/shelf":{"provider":{"version":0,"block":{"attributes":{"dir":{"type":"string","description":"Where the items are kept; else SHELF_DIR.","description_kind":"plain","optional":true}},"description_kind":"plain"}},"resource_schemas":{"shelf_item":{"version":0,"block":{"attributes":{"access":{"nested_type":{"attributes":{"token":{"type":"string","description_kind":"plain","computed":true,"sensitive":true},"url":{"type":"string","description_kind":"plain","computed":true}},"nesting_mode":"single"},"description_kind":"plain","computed":true},"any":{"type":"dynamic","description_kind":"plain","optional":true},"id":{"type":"string","description_kind":"plain","computed":true},"labels":{"type":["set","string"],"description_kind":"plain","optional":true},"name":{"type":"string","description_kind":"plain","required":true},"password":{"type":"string","description_kind":"plain","optional":true,"sensitive":true},"region":{"type":"string","description":"Comes back in lower case, as some APIs do it.","description_kind":"plain","optional":true},"revision":{"type":"number","description_kind":"plain","computed":true},"secret_wo":{"type":"string","description_kind":"plain","optional":true,"write_only":true},"secret_wo_version":{"type":"number","description_kind":"plain","optional":true},"size":{"type":"number","description_kind":"plain","optional":true},"tags":{"type":["map","string"],"description_kind":"plain","optional":true},"tags_all":{"type":["map","string"],"description":"A copy of tags, known when planned; marks do not travel.","description_kind":"plain","computed":true},"wait":{"type":"number","description":"Seconds that a write takes.","description_kind":"plain","optional":true},"zone":{"type":"string","description_kind":"plain","optional":true}},"block_types":{"rule":{"nesting_mode":"set","block":{"attributes":{"key":{"type":"string","description_kind":"plain","optional":true,"sensitive":true},"note":{"type":"string","description_kind":"plain","optional":true},"port":{"type":"number","description_kind":"plain","optional":true}},"description_kind":"plain"}},"step":{"nesting_mode":"list","block":{"attributes":{"key":{"type":"string","description_kind":"plain","optional":true,"sensitive":true},"note":{"type":"string","description_kind":"plain","optional":true},"port":{"type":"number","description_kind":"plain","optional":true}},"description_kind":"plain"}}},"description_kind":"plain"}}},"data_source_schemas":{"shelf_item":{"version":0,"block":{"attributes":{"name":{"type":"string","description_kind":"plain","required":true},"revision":{"type":"number","description_kind":"plain","computed":true},"size":{"type":"number","description_kind":"plain","computed":true}},"description_kind":"plain"}}},"ephemeral_resource_schemas":{"shelf_token":{"version":0,"block":{"attributes":{"value":{"type":"string","description_kind":"plain","computed":true}},"description_kind":"plain"}}}}}}
- preview: variables
  files:
    shop/errors.tf: |
      variable "kept" {
        default = 1
        validation {
          condition     = var.kept > 1
          error_message = "Kept: ${var.kept} is too small."
        }
      }
      variable "cut" {
        default   = "CANARY-credentials-invalid"
        sensitive = true
        validation {
          condition     = var.cut == ""
          error_message = "Cut: ${nonsensitive(upper(var.cut))}"
        }
      }
      module "typed" {
        source = "../typed"
        sizes  = { (nonsensitive(upper(var.secret))) = "no number" }
      }
    typed/main.tf: |-
      variable "sizes" { type = map(number) }
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...
      Initializing modules...
      - typed in ../typed

      Initializing provider plugins...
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
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"error","@message":"Error: Invalid value for input variable","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Invalid value for input variable","detail":"The given value is not suitable for module.typed.var.sizes declared at ../typed/main.tf:1,1-17: a number is required.","range":{"filename":"../typed/main.tf","start":{"line":1,"column":1,"byte":0},"end":{"line":1,"column":17,"byte":16}},"snippet":{"context":null,"code":"variable \"sizes\" { type = map(number) }","start_line":1,"highlight_start_offset":0,"highlight_end_offset":16,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Invalid value for variable","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Invalid value for variable","detail":"Cut: CANARY-CREDENTIALS-INVALID\n\nThis was checked by the validation rule at errors.tf:11,3-13.","range":{"filename":"errors.tf","start":{"line":8,"column":1,"byte":140},"end":{"line":8,"column":15,"byte":154}},"snippet":{"context":null,"code":"variable \"cut\" {","start_line":8,"highlight_start_offset":0,"highlight_end_offset":14,"values":[]},"difference":{"before":"CANARY-credentials-invalid","after":"","after_unknown":false,"before_sensitive":true,"after_sensitive":false}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Invalid value for variable","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Invalid value for variable","detail":"Kept: 1 is too small.\n\nThis was checked by the validation rule at errors.tf:3,3-13.","range":{"filename":"errors.tf","start":{"line":1,"column":1,"byte":0},"end":{"line":1,"column":16,"byte":15}},"snippet":{"context":null,"code":"variable \"kept\" {","start_line":1,"highlight_start_offset":0,"highlight_end_offset":15,"values":[{"traversal":"var.kept","statement":"is 1"}]}},"type":"diagnostic"}
  - run: tofu state pull
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *state
- preview: var-file
  files:
    shop/a.auto.tfvars: |-
      secret = { CANARY-credentials-key = "CANARY-credentials-value" }
    shop/errors.tf: null
    shop/main.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "secret" {
        sensitive = true

      }
      resource "shelf_item" "db" { name = "database" }
    shop/override.tf: |
      variable "secret" { type = map(number) }
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"error","@message":"Error: Invalid value for input variable","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Invalid value for input variable","detail":"The given value is not suitable for var.secret, which is sensitive: a number is required. Invalid value defined at a.auto.tfvars:1,10-65.","range":{"filename":"main.tf","start":{"line":6,"column":1,"byte":92},"end":{"line":6,"column":18,"byte":109}},"snippet":{"context":null,"code":"variable \"secret\" {","start_line":6,"highlight_start_offset":0,"highlight_end_offset":17,"values":[]}},"type":"diagnostic"}
  - run: tofu state pull
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *state

format: 2
scenario: logged-errors
description: Errors without a location, of variables, and of one argument beside a secret one. Names that start with "kept" and "cut" say whether the log has the whole message.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:64eb89c7a95eb22a68ef1683575bb420574f645906eb996600964b20f7a935cb
scenario_digest: sha256:3f6f5bf152d6598135f832f3cbc6575e
steps:
- preview: preview
  files:
    cases/arguments/main.tf: |
      variable "secret" {
        sensitive = true
        default   = "CANARY-credentials-in-an-argument"
      }
      variable "plain" { default = "odd" }
      resource "shelf_item" "kept_other_argument" {
        name = upper(var.secret)
        size = length(var.plain) / 2
      }
      resource "shelf_item" "cut_this_argument" {
        name = "cut"
        size = parseint(substr(sha1(nonsensitive(var.secret)), 0, 4), 16) + 0.5
      }
      data "terraform_remote_state" "cut_any_argument" {
        backend  = var.plain
        defaults = { a = upper(var.secret) }
      }
    cases/arguments/providers.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
    cases/cut-json/main.tf.json: |
      {"variable": {"unused": {"sensitive": true, "default": "CANARY-credentials-unused"}},
       "output": {"number": {"value": "${parseint(\"ten\", 10)}"}}}
    cases/cut-orphan/main.tf: |
      variable "id" {
        sensitive = true
        default   = "CANARY-credentials-id"
      }
      import {
        for_each = []
        to       = shelf_item.imported[each.key]
        id       = upper(nonsensitive(var.id))
      }
      resource "shelf_item" "imported" {
        count = 0
        name  = "imported"
      }
    cases/cut-orphan/providers.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
    cases/kept-misspelled/main.tf: |-
      output "name" { value = local.misspelled }
    cases/kept-unclosed/main.tf: |-
      variable "kept_unclosed" { type = list(string) }
    cases/providers/main.tf: |
      terraform {
        required_providers {
          store = { source = "example.test/acme/shelf" }
        }
      }
      variable "secret" {
        sensitive = true
        default   = "CANARY-credentials-in-a-provider"
      }
      provider "store" { dir = upper(var.secret) == "" ? "" : null }
      data "shelf_item" "cut_by_provider" {
        provider = store
        name     = "absent"
      }
    cases/rules/checked/main.tf: |
      variable "secret" {}
      variable "cut" {
        validation {
          condition     = var.cut == ""
          error_message = "It is not ${strrev(var.secret)}."
        }
      }
      variable "kept" {
        validation {
          condition     = var.kept == ""
          error_message = "This rule names no secret."
        }
      }
    cases/rules/main.tf: |
      variable "secret" {
        sensitive = true
        default   = "CANARY-credentials-in-a-rule"
      }
      variable "plain" { default = "plain" }
      module "checked" {
        source = "./checked"
        cut    = var.plain
        kept   = var.plain
        secret = nonsensitive(var.secret)
      }
      locals {
        beside     = upper(var.secret)
        kept_local = tonumber(var.plain)
        cut_local  = tonumber(lower(nonsensitive(var.secret)))
      }
    cases/variables/main.tf: |
      variable "cut_marked" {
        type      = object({ id = number, cut_marked = number })
        sensitive = true
      }
      variable "kept_plain" { type = object({ id = number }) }
    sluiceway.yaml: |
      stacks:
      - path: cases/*
        tool: opentofu
        options:
          localState: true
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: |
      {
        "terraform_version": "1.12.6",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color
    in: <root>/cases/arguments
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
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/arguments
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"error","@message":"Error: Configuration Read Error","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Configuration Read Error","detail":"An unexpected error was encountered trying to convert an attribute value from the configuration. This is always an error in the provider. Please report the following to the provider developer:\n\nError: Value %!s(*big.Float=1.5) is not an integer.","address":"shelf_item.kept_other_argument","range":{"filename":"main.tf","start":{"line":8,"column":10,"byte":210},"end":{"line":8,"column":31,"byte":231}},"snippet":{"context":"resource \"shelf_item\" \"kept_other_argument\"","code":"  size = length(var.plain) / 2","start_line":8,"highlight_start_offset":9,"highlight_end_offset":30,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Configuration Read Error","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Configuration Read Error","detail":"An unexpected error was encountered trying to convert an attribute value from the configuration. This is always an error in the provider. Please report the following to the provider developer:\n\nError: Value %!s(*big.Float=63917.5) is not an integer.","address":"shelf_item.cut_this_argument","range":{"filename":"main.tf","start":{"line":12,"column":10,"byte":302},"end":{"line":12,"column":74,"byte":366}},"snippet":{"context":"resource \"shelf_item\" \"cut_this_argument\"","code":"  size = parseint(substr(sha1(nonsensitive(var.secret)), 0, 4), 16) + 0.5","start_line":12,"highlight_start_offset":9,"highlight_end_offset":73,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Invalid backend configuration","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Invalid backend configuration","detail":"There is no backend type named \"odd\".","address":"data.terraform_remote_state.cut_any_argument","range":{"filename":"main.tf","start":{"line":15,"column":14,"byte":433},"end":{"line":15,"column":23,"byte":442}},"snippet":{"context":"data \"terraform_remote_state\" \"cut_any_argument\"","code":"  backend  = var.plain","start_line":15,"highlight_start_offset":13,"highlight_end_offset":22,"values":[]}},"type":"diagnostic"}
  - run: tofu state pull
    in: <root>/cases/arguments
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
  - run: tofu providers schema -json
    in: <root>/cases/arguments
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.0","provider_schemas":{"example.test/acme/shelf":{"provider":{"version":0,"block":{"attributes":{"dir":{"type":"string","description":"Where the items are kept; else SHELF_DIR.","description_kind":"plain","optional":true}},"description_kind":"plain"}},"resource_schemas":{"shelf_item":{"version":0,"block":{"attributes":{"access":{"nested_type":{"attributes":{"token":{"type":"string","description_kind":"plain","computed":true,"sensitive":true},"url":{"type":"string","description_kind":"plain","computed":true}},"nesting_mode":"single"},"description_kind":"plain","computed":true},"any":{"type":"dynamic","description_kind":"plain","optional":true},"id":{"type":"string","description_kind":"plain","computed":true},"labels":{"type":["set","string"],"description_kind":"plain","optional":true},"name":{"type":"string","description_kind":"plain","required":true},"password":{"type":"string","description_kind":"plain","optional":true,"sensitive":true},"region":{"type":"string","description":"Comes back in lower case, as some APIs do it.","description_kind":"plain","optional":true},"revision":{"type":"number","description_kind":"plain","computed":true},"secret_wo":{"type":"string","description_kind":"plain","optional":true,"write_only":true},"secret_wo_version":{"type":"number","description_kind":"plain","optional":true},"size":{"type":"number","description_kind":"plain","optional":true},"tags":{"type":["map","string"],"description_kind":"plain","optional":true},"tags_all":{"type":["map","string"],"description":"A copy of tags, known when planned; marks do not travel.","description_kind":"plain","computed":true},"wait":{"type":"number","description":"Seconds that a write takes.","description_kind":"plain","optional":true},"zone":{"type":"string","description_kind":"plain","optional":true}},"block_types":{"rule":{"nesting_mode":"set","block":{"attributes":{"key":{"type":"string","description_kind":"plain","optional":true,"sensitive":true},"note":{"type":"string","description_kind":"plain","optional":true},"port":{"type":"number","description_kind":"plain","optional":true}},"description_kind":"plain"}},"step":{"nesting_mode":"list","block":{"attributes":{"key":{"type":"string","description_kind":"plain","optional":true,"sensitive":true},"note":{"type":"string","description_kind":"plain","optional":true},"port":{"type":"number","description_kind":"plain","optional":true}},"description_kind":"plain"}}},"description_kind":"plain"}}},"data_source_schemas":{"shelf_item":{"version":0,"block":{"attributes":{"name":{"type":"string","description_kind":"plain","required":true},"revision":{"type":"number","description_kind":"plain","computed":true},"size":{"type":"number","description_kind":"plain","computed":true}},"description_kind":"plain"}}},"ephemeral_resource_schemas":{"shelf_token":{"version":0,"block":{"attributes":{"value":{"type":"string","description_kind":"plain","computed":true}},"description_kind":"plain"}}}},"terraform.io/builtin/terraform":{"provider":{"version":0},"resource_schemas":{"terraform_data":{"version":0,"block":{"attributes":{"id":{"type":"string","description_kind":"plain","computed":true},"input":{"type":"dynamic","description_kind":"plain","optional":true},"output":{"type":"dynamic","description_kind":"plain","computed":true},"triggers_replace":{"type":"dynamic","description_kind":"plain","optional":true}},"description_kind":"plain"}}},"data_source_schemas":{"terraform_remote_state":{"version":0,"block":{"attributes":{"backend":{"type":"string","description":"The remote backend to use, e.g. `remote` or `http`.","description_kind":"markdown","required":true},"config":{"type":"dynamic","description":"The configuration of the remote backend. Although this is optional, most backends require some configuration.\n\nThe object can use any arguments that would be valid in the equivalent `terraform { backend \"\u003cTYPE\u003e\" { ... } }` block.","description_kind":"markdown","optional":true},"defaults":{"type":"dynamic","description":"Default values for outputs, in case the state file is empty or lacks a required output.","description_kind":"markdown","optional":true},"outputs":{"type":"dynamic","description":"An object containing every root-level output in the remote state.","description_kind":"markdown","computed":true},"workspace":{"type":"string","description":"The OpenTofu workspace to use, if the backend supports workspaces.","description_kind":"markdown","optional":true}},"description_kind":"plain"}}},"functions":{"decode_tfvars":{"description":"provider::terraform::decode_tfvars decodes a TFVars file content into an object","summary":"Decode a TFVars file content into an object","return_type":"dynamic","parameters":[{"name":"content","description":"TFVars file content to decode","type":"string"}]},"encode_expr":{"description":"provider::terraform::encode_expr takes an arbitrary expression and converts it into a string with valid OpenTofu syntax","summary":"Takes an arbitrary expression and converts it into a string with valid OpenTofu syntax","return_type":"string","parameters":[{"name":"expr","description":"expression to encode","type":"dynamic"}]},"encode_tfvars":{"description":"provider::terraform::encode_tfvars encodes an object into a string with the same format as a TFVars file","summary":"Encode an object into a string with the same format as a TFVars file","return_type":"string","parameters":[{"name":"input","description":"Input to encode for TFVars file. Must be an object with key that are valid identifiers","type":"dynamic"}]}}}}}
  - run: tofu init -input=false -no-color
    in: <root>/cases/cut-json
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |2

      Initializing the backend...

      Initializing provider plugins...

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/cut-json
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"error","@message":"Error: Invalid function argument","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Invalid function argument","detail":"Invalid value for \"number\" parameter: cannot parse \"ten\" as a base 10 integer.","range":{"filename":"main.tf.json","start":{"line":2,"column":46,"byte":131},"end":{"line":2,"column":49,"byte":134}},"snippet":{"context":"output.number","code":" \"output\": {\"number\": {\"value\": \"${parseint(\\\"ten\\\", 10)}\"}}}","start_line":2,"highlight_start_offset":45,"highlight_end_offset":48,"values":[],"function_call":{"called_as":"parseint","signature":{"name":"parseint","params":[{"name":"number","type":"dynamic"},{"name":"base","type":"number"}],"return_type":"dynamic"}}}},"type":"diagnostic"}
  - run: tofu state pull
    in: <root>/cases/cut-json
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
  - run: tofu init -input=false -no-color
    in: <root>/cases/cut-orphan
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init-2 |2

      Initializing the backend...

      Initializing provider plugins...
      - Finding latest version of example.test/acme/shelf...
      - Installing example.test/acme/shelf v1.0.0 to the shared cache directory...
      - Installed example.test/acme/shelf v1.0.0 (unauthenticated)
      - Using example.test/acme/shelf v1.0.0 from the shared cache directory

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
    in: <root>/cases/cut-orphan
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.orphan: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.orphan","module":"","resource":"shelf_item.orphan","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"orphan","resource_key":null},"action":"delete","reason":"delete_because_no_resource_config"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 1 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":1,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/cases/cut-orphan
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.orphan: Refreshing state... [id=item-orphan]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.orphan","module":"","resource":"shelf_item.orphan","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"orphan","resource_key":null},"id_key":"id","id_value":"item-orphan"},"type":"refresh_start"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"error","@message":"Error: Can't read the shelf","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Can't read the shelf","detail":"read <tmp>/state/shelf/orphan.json: is a directory"},"type":"diagnostic"}
  - run: tofu init -input=false -no-color
    in: <root>/cases/kept-misspelled
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/kept-misspelled
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"error","@message":"Error: Reference to undeclared local value","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Reference to undeclared local value","detail":"A local value with the name \"misspelled\" has not been declared.","range":{"filename":"main.tf","start":{"line":1,"column":25,"byte":24},"end":{"line":1,"column":41,"byte":40}},"snippet":{"context":"output \"name\"","code":"output \"name\" { value = local.misspelled }","start_line":1,"highlight_start_offset":24,"highlight_end_offset":40,"values":[]}},"type":"diagnostic"}
  - run: tofu init -input=false -no-color
    in: <root>/cases/kept-unclosed
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/kept-unclosed
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"error","@message":"Error: No value for required variable","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No value for required variable","detail":"The root module input variable \"kept_unclosed\" is not set, and has no default value. Use a -var or -var-file command line argument to provide a value for this variable.","range":{"filename":"main.tf","start":{"line":1,"column":1,"byte":0},"end":{"line":1,"column":25,"byte":24}},"snippet":{"context":null,"code":"variable \"kept_unclosed\" { type = list(string) }","start_line":1,"highlight_start_offset":0,"highlight_end_offset":24,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Unterminated tuple constructor expression","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Unterminated tuple constructor expression","detail":"There is no corresponding closing bracket before the end of the file. This may be caused by incorrect bracket nesting elsewhere in this file.","range":{"filename":"<value for var.kept_unclosed>","start":{"line":1,"column":1,"byte":0},"end":{"line":1,"column":2,"byte":1}}},"type":"diagnostic"}
  - run: tofu state pull
    in: <root>/cases/kept-unclosed
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
  - run: tofu init -input=false -no-color
    in: <root>/cases/providers
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init-2
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/providers
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"data.shelf_item.cut_by_provider: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.cut_by_provider","module":"","resource":"data.shelf_item.cut_by_provider","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"cut_by_provider","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"error","@message":"Error: No such item","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"absent","address":"data.shelf_item.cut_by_provider","range":{"filename":"main.tf","start":{"line":11,"column":37,"byte":281},"end":{"line":11,"column":38,"byte":282}},"snippet":{"context":"data \"shelf_item\" \"cut_by_provider\"","code":"data \"shelf_item\" \"cut_by_provider\" {","start_line":11,"highlight_start_offset":36,"highlight_end_offset":37,"values":[]}},"type":"diagnostic"}
  - run: tofu state pull
    in: <root>/cases/providers
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
  - run: tofu providers schema -json
    in: <root>/cases/providers
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.0","provider_schemas":{"example.test/acme/shelf":{"provider":{"version":0,"block":{"attributes":{"dir":{"type":"string","description":"Where the items are kept; else SHELF_DIR.","description_kind":"plain","optional":true}},"description_kind":"plain"}},"resource_schemas":{"shelf_item":{"version":0,"block":{"attributes":{"access":{"nested_type":{"attributes":{"token":{"type":"string","description_kind":"plain","computed":true,"sensitive":true},"url":{"type":"string","description_kind":"plain","computed":true}},"nesting_mode":"single"},"description_kind":"plain","computed":true},"any":{"type":"dynamic","description_kind":"plain","optional":true},"id":{"type":"string","description_kind":"plain","computed":true},"labels":{"type":["set","string"],"description_kind":"plain","optional":true},"name":{"type":"string","description_kind":"plain","required":true},"password":{"type":"string","description_kind":"plain","optional":true,"sensitive":true},"region":{"type":"string","description":"Comes back in lower case, as some APIs do it.","description_kind":"plain","optional":true},"revision":{"type":"number","description_kind":"plain","computed":true},"secret_wo":{"type":"string","description_kind":"plain","optional":true,"write_only":true},"secret_wo_version":{"type":"number","description_kind":"plain","optional":true},"size":{"type":"number","description_kind":"plain","optional":true},"tags":{"type":["map","string"],"description_kind":"plain","optional":true},"tags_all":{"type":["map","string"],"description":"A copy of tags, known when planned; marks do not travel.","description_kind":"plain","computed":true},"wait":{"type":"number","description":"Seconds that a write takes.","description_kind":"plain","optional":true},"zone":{"type":"string","description_kind":"plain","optional":true}},"block_types":{"rule":{"nesting_mode":"set","block":{"attributes":{"key":{"type":"string","description_kind":"plain","optional":true,"sensitive":true},"note":{"type":"string","description_kind":"plain","optional":true},"port":{"type":"number","description_kind":"plain","optional":true}},"description_kind":"plain"}},"step":{"nesting_mode":"list","block":{"attributes":{"key":{"type":"string","description_kind":"plain","optional":true,"sensitive":true},"note":{"type":"string","description_kind":"plain","optional":true},"port":{"type":"number","description_kind":"plain","optional":true}},"description_kind":"plain"}}},"description_kind":"plain"}}},"data_source_schemas":{"shelf_item":{"version":0,"block":{"attributes":{"name":{"type":"string","description_kind":"plain","required":true},"revision":{"type":"number","description_kind":"plain","computed":true},"size":{"type":"number","description_kind":"plain","computed":true}},"description_kind":"plain"}}},"ephemeral_resource_schemas":{"shelf_token":{"version":0,"block":{"attributes":{"value":{"type":"string","description_kind":"plain","computed":true}},"description_kind":"plain"}}}}}}
  - run: tofu init -input=false -no-color
    in: <root>/cases/rules
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...
      Initializing modules...
      - checked in checked

      Initializing provider plugins...

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/rules
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"error","@message":"Error: Invalid function argument","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Invalid function argument","detail":"Invalid value for \"v\" parameter: cannot convert \"canary-credentials-in-a-rule\" to number; given string must be a decimal representation of a number.","range":{"filename":"main.tf","start":{"line":15,"column":25,"byte":348},"end":{"line":15,"column":31,"byte":354}},"snippet":{"context":"locals","code":"  cut_local  = tonumber(lower(nonsensitive(var.secret)))","start_line":15,"highlight_start_offset":24,"highlight_end_offset":30,"values":[],"function_call":{"called_as":"tonumber","signature":{"name":"tonumber","params":[{"name":"v","type":"dynamic"}],"return_type":"number"}}}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Invalid function argument","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Invalid function argument","detail":"Invalid value for \"v\" parameter: cannot convert \"plain\" to number; given string must be a decimal representation of a number.","range":{"filename":"main.tf","start":{"line":14,"column":25,"byte":313},"end":{"line":14,"column":34,"byte":322}},"snippet":{"context":"locals","code":"  kept_local = tonumber(var.plain)","start_line":14,"highlight_start_offset":24,"highlight_end_offset":33,"values":[{"traversal":"var.plain","statement":"is \"plain\""}],"function_call":{"called_as":"tonumber","signature":{"name":"tonumber","params":[{"name":"v","type":"dynamic"}],"return_type":"number"}}}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Invalid value for variable","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Invalid value for variable","detail":"It is not elur-a-ni-slaitnederc-YRANAC.\n\nThis was checked by the validation rule at checked/main.tf:3,3-13.","range":{"filename":"main.tf","start":{"line":8,"column":12,"byte":178},"end":{"line":8,"column":21,"byte":187}},"snippet":{"context":"module \"checked\"","code":"  cut    = var.plain","start_line":8,"highlight_start_offset":11,"highlight_end_offset":20,"values":[{"traversal":"var.cut","statement":"is \"plain\""}]},"difference":{"before":"plain","after":"","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Invalid value for variable","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Invalid value for variable","detail":"This rule names no secret.\n\nThis was checked by the validation rule at checked/main.tf:9,3-13.","range":{"filename":"main.tf","start":{"line":9,"column":12,"byte":199},"end":{"line":9,"column":21,"byte":208}},"snippet":{"context":"module \"checked\"","code":"  kept   = var.plain","start_line":9,"highlight_start_offset":11,"highlight_end_offset":20,"values":[{"traversal":"var.kept","statement":"is \"plain\""}]},"difference":{"before":"plain","after":"","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"type":"diagnostic"}
  - run: tofu state pull
    in: <root>/cases/rules
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
  - run: tofu init -input=false -no-color
    in: <root>/cases/variables
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/variables
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"error","@message":"Error: Invalid value for input variable","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Invalid value for input variable","detail":"Unsuitable value for var.cut_marked set using the TF_VAR_cut_marked environment variable: attributes \"cut_marked\" and \"id\" are required.","range":{"filename":"main.tf","start":{"line":1,"column":1,"byte":0},"end":{"line":1,"column":22,"byte":21}},"snippet":{"context":null,"code":"variable \"cut_marked\" {","start_line":1,"highlight_start_offset":0,"highlight_end_offset":21,"values":[]}},"type":"diagnostic"}
      {"@level":"error","@message":"Error: Invalid value for input variable","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Invalid value for input variable","detail":"Unsuitable value for var.kept_plain set using the TF_VAR_kept_plain environment variable: attribute \"id\" is required.","range":{"filename":"main.tf","start":{"line":5,"column":1,"byte":104},"end":{"line":5,"column":22,"byte":125}},"snippet":{"context":null,"code":"variable \"kept_plain\" { type = object({ id = number }) }","start_line":5,"highlight_start_offset":0,"highlight_end_offset":21,"values":[]}},"type":"diagnostic"}
  - run: tofu state pull
    in: <root>/cases/variables
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}

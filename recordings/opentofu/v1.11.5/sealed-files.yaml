format: 2
scenario: sealed-files
description: 'A provisioner makes an approval cover every file that the code can name, each here in another way. The second preview has the same hash: only layout has changed, and files were added that nothing names.'
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.11.5}
digest: sha256:59fc3ddfdc593b796c433bf5963488999a69f1fa772951512e42fdc917264ad9
scenario_digest: sha256:0a0e5f36519d547641b1a4230dbf79cf
steps:
- preview: preview
  files:
    copy/main.tf: |
      output "chosen" { value = "counted-output" }
      output "other" { value = "other-output" }
    part/argument.txt: |-
      counts
    part/beside.txt: |-
      counts
    part/main.tf: |
      variable "name" {}
      resource "terraform_data" "script" {
        provisioner "local-exec" { command = "cat ${path.module}/${var.name}.txt beside.txt" }
      }
      output "chosen" { value = "output" }
      output "other" { value = "other-output" }
    part/part.pem: |-
      counts
    shop/a_override.tf: |-
      locals { name = "override" }
    shop/arithmetic/any.txt: |-
      counts
    shop/assets/logo.svg: |-
      counts
    shop/assets/other-stack/main.tf: |-
      # The files of another stack do not count.
    shop/ca.pem: |-
      counts
    shop/computed.tftpl: |-
      ${file(name)}
    shop/conf/31.txt: |-
      counts
    shop/conf/42.txt: |-
      counts
    shop/conf/ab.txt: |-
      counts
    shop/conf/after-tab.txt: |-
      counts
    shop/conf/counted-output.txt: |-
      counts
    shop/conf/default-value.txt: |-
      counts
    shop/conf/default.txt: |-
      counts
    shop/conf/each.txt: |-
      counts
    shop/conf/else.txt: |-
      counts
    shop/conf/escaped.txt: |-
      counts
    shop/conf/format-7-v.txt: |-
      counts
    shop/conf/item.txt: |-
      counts
    shop/conf/json-list.txt: |-
      counts
    shop/conf/json-variable.txt: |-
      counts
    shop/conf/json.txt: |-
      counts
    shop/conf/key.txt: |-
      counts
    shop/conf/local.txt: |-
      counts
    shop/conf/looked-up.txt: |-
      counts
    shop/conf/map-key.txt: |-
      counts
    shop/conf/map-value.txt: |-
      counts
    shop/conf/n0.txt: |-
      counts
    shop/conf/n9.txt: |-
      counts
    shop/conf/nested.txt: |-
      counts
    shop/conf/output.txt: |-
      counts
    shop/conf/override.txt: |-
      counts
    shop/conf/then.txt: |-
      counts
    shop/conf/true.txt: |-
      counts
    shop/conf/type-default.txt: |-
      counts
    shop/conf/var-file.txt: |-
      counts
    shop/count/any.txt: |-
      counts
    shop/db/x.sql: |-
      counts
    shop/directive/any.txt: |-
      counts
    shop/either.tofu: |-
      locals { tool = "opentofu" }
    shop/empty.tf: ''
    shop/ephemeral/any.txt: |-
      counts
    shop/from-root.txt: |-
      counts
    shop/function/any.txt: |-
      counts
    shop/generated.tf.json: |
      {
        "locals": [{"json_name": "json"}, {"json_values": {"list": [1, 2.50, true, null, "json-list"], "empty": {}}}],
        "variable": {"json": {"default": "json-variable"}},
        "output": {"json": {"value": "json-output.txt"}},
        "resource": {"terraform_data": {"json": {
          "provisioner": [{"local-exec": {"command": "cat conf/${local.json_name}.txt conf/${var.json}.txt"}}],
          "provisioner": {"local-exec": {"command": "cat conf/${local.json_values.list[4]}.txt"}}
        }}}
      }
    shop/glob/any.txt: |-
      counts
    shop/in-count.txt: |-
      counts
    shop/in-template.txt: |-
      counts
    shop/in-variable.sh: |-
      counts
    shop/json-output.txt: |-
      counts
    shop/key-a: |-
      counts
    shop/layout.tf: |
      locals {
        plain_keys  = { b = 1, a = 2, c : 3 }
        other_keys  = { "b" = 1, (local.name) = 2, a = 3 }
        number_keys = { 2 = "b", 1 = "a" }
        accents     = { é = 1, a = 2 }
        by_for      = { for key, value in { b = 1, a = 2 } : key => value }
        nested      = [[1, 2], { z = { y = 1.5e3, x = null } }]
        _           = !(1 >= 2) && local.nested.0[1] == 2
      }
    shop/main.tf: |
      terraform {
        backend "local" {}
      }
      variable "given" {
        description = "description.txt"
        default     = "default-value"
        validation {
          condition     = var.given != "validation.txt"
          error_message = "Not that one."
        }
      }
      variable "number" { type = number }
      variable "flag" { type = bool }
      variable "map" {}
      variable "command" {}
      variable "typed" {
        type    = object({ name = optional(string, "type-default") })
        default = {}
      }
      variable "session" {
        ephemeral = true
        default   = "a"
      }
      locals {
        name    = "local"
        unused  = "unused-local.txt"
        letters = ["a", "b", "c", "d", "e", "f", "g", "h", "p", "j", "k", "l", "m", "n", "o"]
        more    = concat(local.letters, ["q"])
      }
      resource "terraform_data" "first" {}
      module "part" {
        source = "../part"
        name   = "argument"
      }
      module "copies" {
        source = "../copy"
        count  = contains(["in-count.txt"], "x") ? 2 : 1
      }

      # Each path is worked out, so only that file of conf/ counts.
      resource "terraform_data" "exact" {
        for_each = toset(["each"])
        provisioner "local-exec" {
          command = "true"
          environment = {
            VARIABLES   = "conf/${var.given}.txt conf/${var.number}.txt conf/${var.flag}.txt"
            MAP         = "conf/${keys(var.map)[0]}.txt"
            TYPE        = "conf/${var.typed.name}.txt"
            LOCAL       = "${path.root}/conf/${local.name}.txt"
            WORKSPACE   = "conf/${terraform.workspace}.txt"
            EACH        = "conf/${each.key}.txt"
            NUMBER      = "conf/${42}.txt"
            CONDITIONAL = "conf/${contains(["tested"], "x") ? "then" : "else"}.txt"
            LOOKUP      = "conf/${lookup({ key = "looked-up" }, "key", null)}.txt"
            FORMAT      = "conf/${format("%s-%d-%v", "format", 7, "v")}.txt"
            FOR         = join(" ", [for name in ["item"] : "conf/${name}.txt" if name != "filter"])
            FOR_PAIR    = join(" ", [for index, path in ["pair"] : "${path}.txt conf/n${index}.txt"])
            FOR_NESTED  = "conf/${one([for word in toset(["nested"]) : word if (true)])}.txt"
            OUTPUT      = "conf/${module.part.chosen}.txt conf/${module.copies[0].chosen}.txt"
            ESCAPES     = "conf/\u0065scaped.txt\tconf/after-tab.txt"
            AT_LIMIT    = "conf/${local.letters[0]}${local.letters[1]}.txt"
          }
        }
      }

      # A part of each path is unknown, so its whole directory counts.
      resource "terraform_data" "unknown" {
        count = 1
        provisioner "local-exec" {
          command = "true"
          environment = {
            FUNCTION   = "function/${upper("x")}.txt"
            ARITHMETIC = "arithmetic/${1 + 2}.txt"
            OBJECT     = "object/${terraform_data.first.id}.txt"
            COUNT      = "count/${count.index}.txt"
            EPHEMERAL  = "ephemeral/${var.session}.txt"
            DIRECTIVE  = "directive/%{if true}x%{endif}.txt"
            TOO_MANY   = "many/${local.more[0]}${local.more[1]}.txt"
            SHELL_GLOB = "glob/*.txt"
          }
        }
      }

      resource "terraform_data" "commands" {
        provisioner "local-exec" {
          working_dir = "work"
          interpreter = ["/bin/sh", "-c"]
          command     = <<-EOT
            sh scripts/run.sh > redirected.txt
            cat 'with space.txt' "$${ROOT}/tools/behind-variable.sh" /mounted.conf | tee -a teed.txt
            cp -r assets site/ program.bin main.tf state.json.backup old.tfstate.1 __pycache__ . .. ../part
          EOT
        }
      }

      # A provider may read the file that a value names, but no word of it and no key.
      resource "terraform_data" "values" {
        input = { (lower("KEY.TXT")) = lower("VALUE.TXT"), sentence = lower("SEE WORD.TXT") }
      }

      resource "terraform_data" "reads" {
        for_each = fileset(path.module, "page-*.html")
        input = [
          filemd5(each.value),
          filemd5(format("padded-%03d-%s.txt", 1, "a")),
          filemd5("${path.module}/key-${lower("A")}"),
          filemd5("read.tfvars"),
          length(fileset(".", "**/{x,y}.sql")),
          fileexists("absent.txt"),
          templatefile("plain.tftpl", {}),
        ]
        provisioner "local-exec" { command = "true" }
      }

      # The row warns of these three: their paths may lead anywhere.
      resource "terraform_data" "unknown_start" {
        provisioner "local-exec" { command = filemd5("${lower("CA")}.pem") }
      }
      resource "terraform_data" "upwards" {
        provisioner "local-exec" { command = fileexists("up/${lower("A")}/../b") }
      }
      resource "terraform_data" "in_template" {
        provisioner "local-exec" { command = templatefile("computed.tftpl", { name = "ca.pem" }) }
      }
    shop/many/any.txt: |-
      counts
    shop/mounted.conf: |-
      counts
    shop/object/any.txt: |-
      counts
    shop/override.tf.json: |-
      {"locals": {"unused": "other"}}
    shop/padded-001-a.txt: |-
      counts
    shop/padded-other-b.txt: |-
      counts
    shop/page-a.html: |-
      counts
    shop/pair.txt: |-
      counts
    shop/plain.tftpl: |-
      ${file("in-template.txt")}
    shop/program.bin: "\
      \u0000 in-binary.txt"
    shop/read.tfvars: |-
      # read by a function
    shop/scripts/helper.py: |-
      counts
    shop/scripts/lib/deep.sh: |-
      counts
    shop/scripts/run.sh: |
      . sibling.sh
      cat from-root.txt "$HERE/lib/deep.sh" conf/ > script-output.txt
      python -c 'import helper'
    shop/scripts/sibling.sh: |-
      counts
    shop/settings.hcl: |
      given   = "var-file"
      number  = 31
      flag    = true
      map     = { map-key = ["map-value"] }
      command = "sh in-variable.sh"
    shop/site/site.tfvars: |-
      counts
    shop/tools/behind-variable.sh: |-
      counts
    shop/value.txt: |-
      counts
    shop/with space.txt: |-
      counts
    shop/work/work.tfvars: |-
      counts
    sluiceway.yaml: |
      stacks:
      - path: shop
        tool: opentofu
        options:
          varFiles:
          - settings.hcl
          backendConfig:
            path: state.json
      - path: shop/assets/other-stack
        tool: opentofu
        options:
          localState: true
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: &version |
      {
        "terraform_version": "1.11.5",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color -backend-config=path=state.json -var-file=settings.hcl
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |2

      Initializing the backend...

      Successfully configured the backend "local"! OpenTofu will automatically
      use this backend unless the backend configuration changes.
      Initializing modules...
      - copies in ../copy
      - part in ../part

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan> -var-file=settings.hcl
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"module.part.terraform_data.script: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"module.part.terraform_data.script","module":"module.part","resource":"terraform_data.script","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"script","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.commands: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.commands","module":"","resource":"terraform_data.commands","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"commands","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.exact[\"each\"]: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.exact[\"each\"]","module":"","resource":"terraform_data.exact[\"each\"]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"exact","resource_key":"each"},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.first: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.first","module":"","resource":"terraform_data.first","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"first","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.in_template: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.in_template","module":"","resource":"terraform_data.in_template","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"in_template","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.json: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.json","module":"","resource":"terraform_data.json","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"json","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.reads[\"page-a.html\"]: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.reads[\"page-a.html\"]","module":"","resource":"terraform_data.reads[\"page-a.html\"]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"reads","resource_key":"page-a.html"},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.unknown[0]: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.unknown[0]","module":"","resource":"terraform_data.unknown[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"unknown","resource_key":0},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.unknown_start: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.unknown_start","module":"","resource":"terraform_data.unknown_start","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"unknown_start","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.upwards: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.upwards","module":"","resource":"terraform_data.upwards","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"upwards","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.values: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.values","module":"","resource":"terraform_data.values","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"values","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 11 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":11,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"json":{"sensitive":false,"action":"create"}},"type":"outputs"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed> -var-file=settings.hcl
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: tofu show -json -var-file=settings.hcl <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &show |
      {"format_version":"1.2","terraform_version":"1.11.5","variables":{"command":{"value":"sh in-variable.sh"},"flag":{"value":true},"given":{"value":"var-file"},"json":{"value":"json-variable"},"map":{"value":{"map-key":["map-value"]}},"number":{"value":31},"session":{"value":"a"},"typed":{"value":{"name":"type-default"}}},"planned_values":{"outputs":{"json":{"sensitive":false,"type":"string","value":"json-output.txt"}},"root_module":{"resources":[{"address":"terraform_data.commands","mode":"managed","type":"terraform_data","name":"commands","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.exact[\"each\"]","mode":"managed","type":"terraform_data","name":"exact","index":"each","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.first","mode":"managed","type":"terraform_data","name":"first","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.in_template","mode":"managed","type":"terraform_data","name":"in_template","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.json","mode":"managed","type":"terraform_data","name":"json","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.reads[\"page-a.html\"]","mode":"managed","type":"terraform_data","name":"reads","index":"page-a.html","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":["0700cd3e2cd8b37ef510dd5aa2c81fc6","0700cd3e2cd8b37ef510dd5aa2c81fc6","0700cd3e2cd8b37ef510dd5aa2c81fc6","c7b1f3e42b19b62e9db0d4f232cc22ab",1,false,"counts"],"triggers_replace":null},"sensitive_values":{"input":[false,false,false,false,false,false,false],"output":[]}},{"address":"terraform_data.unknown[0]","mode":"managed","type":"terraform_data","name":"unknown","index":0,"provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.unknown_start","mode":"managed","type":"terraform_data","name":"unknown_start","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.upwards","mode":"managed","type":"terraform_data","name":"upwards","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.values","mode":"managed","type":"terraform_data","name":"values","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":{"key.txt":"value.txt","sentence":"see word.txt"},"triggers_replace":null},"sensitive_values":{"input":{},"output":{}}}],"child_modules":[{"resources":[{"address":"module.part.terraform_data.script","mode":"managed","type":"terraform_data","name":"script","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}],"address":"module.part"}]}},"resource_changes":[{"address":"terraform_data.commands","mode":"managed","type":"terraform_data","name":"commands","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}},{"address":"terraform_data.exact[\"each\"]","mode":"managed","type":"terraform_data","name":"exact","index":"each","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}},{"address":"terraform_data.first","mode":"managed","type":"terraform_data","name":"first","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}},{"address":"terraform_data.in_template","mode":"managed","type":"terraform_data","name":"in_template","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}},{"address":"terraform_data.json","mode":"managed","type":"terraform_data","name":"json","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}},{"address":"terraform_data.reads[\"page-a.html\"]","mode":"managed","type":"terraform_data","name":"reads","index":"page-a.html","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":["0700cd3e2cd8b37ef510dd5aa2c81fc6","0700cd3e2cd8b37ef510dd5aa2c81fc6","0700cd3e2cd8b37ef510dd5aa2c81fc6","c7b1f3e42b19b62e9db0d4f232cc22ab",1,false,"counts"],"triggers_replace":null},"after_unknown":{"id":true,"input":[false,false,false,false,false,false,false],"output":true},"before_sensitive":false,"after_sensitive":{"input":[false,false,false,false,false,false,false],"output":[]}}},{"address":"terraform_data.unknown[0]","mode":"managed","type":"terraform_data","name":"unknown","index":0,"provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}},{"address":"terraform_data.unknown_start","mode":"managed","type":"terraform_data","name":"unknown_start","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}},{"address":"terraform_data.upwards","mode":"managed","type":"terraform_data","name":"upwards","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}},{"address":"terraform_data.values","mode":"managed","type":"terraform_data","name":"values","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":{"key.txt":"value.txt","sentence":"see word.txt"},"triggers_replace":null},"after_unknown":{"id":true,"input":{},"output":true},"before_sensitive":false,"after_sensitive":{"input":{},"output":{}}}},{"address":"module.part.terraform_data.script","module_address":"module.part","mode":"managed","type":"terraform_data","name":"script","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}}],"output_changes":{"json":{"actions":["create"],"before":null,"after":"json-output.txt","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.11.5","values":{"outputs":{"json":{"sensitive":false,"value":"json-output.txt","type":"string"}},"root_module":{}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"json":{"expression":{"constant_value":"json-output.txt"}}},"resources":[{"address":"terraform_data.commands","mode":"managed","type":"terraform_data","name":"commands","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"constant_value":"sh scripts/run.sh \u003e redirected.txt\ncat 'with space.txt' \"${ROOT}/tools/behind-variable.sh\" /mounted.conf | tee -a teed.txt\ncp -r assets site/ program.bin main.tf state.json.backup old.tfstate.1 __pycache__ . .. ../part\n"},"interpreter":{"constant_value":["/bin/sh","-c"]},"working_dir":{"constant_value":"work"}}}],"schema_version":0},{"address":"terraform_data.exact","mode":"managed","type":"terraform_data","name":"exact","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"constant_value":"true"},"environment":{"references":["var.given","var.number","var.flag","var.map","var.typed.name","var.typed","path.root","local.name","terraform.workspace","each.key","module.part.chosen","module.part","module.copies[0].chosen","module.copies[0]","local.letters[0]","local.letters","local.letters[1]","local.letters"]}}}],"schema_version":0},{"address":"terraform_data.first","mode":"managed","type":"terraform_data","name":"first","provider_config_key":"terraform","schema_version":0},{"address":"terraform_data.in_template","mode":"managed","type":"terraform_data","name":"in_template","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{}}}],"schema_version":0},{"address":"terraform_data.json","mode":"managed","type":"terraform_data","name":"json","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"constant_value":"cat conf/${local.json_name}.txt conf/${var.json}.txt","references":["local.json_name","var.json"]}}},{"type":"local-exec","expressions":{"command":{"constant_value":"cat conf/${local.json_values.list[4]}.txt","references":["local.json_values.list[4]","local.json_values.list","local.json_values"]}}}],"schema_version":0},{"address":"terraform_data.reads","mode":"managed","type":"terraform_data","name":"reads","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"constant_value":"true"}}}],"expressions":{"input":{"references":["each.value","path.module"]}},"schema_version":0,"for_each_expression":{"references":["path.module"]}},{"address":"terraform_data.unknown","mode":"managed","type":"terraform_data","name":"unknown","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"constant_value":"true"},"environment":{"references":["terraform_data.first.id","terraform_data.first","count.index","var.session","local.more[0]","local.more","local.more[1]","local.more"]}}}],"schema_version":0,"count_expression":{"constant_value":1}},{"address":"terraform_data.unknown_start","mode":"managed","type":"terraform_data","name":"unknown_start","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{}}}],"schema_version":0},{"address":"terraform_data.upwards","mode":"managed","type":"terraform_data","name":"upwards","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{}}}],"schema_version":0},{"address":"terraform_data.values","mode":"managed","type":"terraform_data","name":"values","provider_config_key":"terraform","expressions":{"input":{}},"schema_version":0}],"module_calls":{"copies":{"source":"../copy","module":{"outputs":{"chosen":{"expression":{"constant_value":"counted-output"}},"other":{"expression":{"constant_value":"other-output"}}}}},"part":{"source":"../part","expressions":{"name":{"constant_value":"argument"}},"module":{"outputs":{"chosen":{"expression":{"constant_value":"output"}},"other":{"expression":{"constant_value":"other-output"}}},"resources":[{"address":"terraform_data.script","mode":"managed","type":"terraform_data","name":"script","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"references":["path.module","var.name"]}}}],"schema_version":0}],"variables":{"name":{"required":true}}}}},"variables":{"command":{"required":true},"flag":{"type":"bool","required":true},"given":{"default":"default-value","description":"description.txt"},"json":{"default":"json-variable"},"map":{"required":true},"number":{"type":"number","required":true},"session":{"default":"a","ephemeral":true},"typed":{"type":["object",{"name":"string"},["name"]],"default":{"name":"type-default"}}}}},"checks":[{"address":{"kind":"var","name":"given","to_display":"var.given"},"status":"pass","instances":[{"address":{"to_display":"var.given"},"status":"pass"}]}],"timestamp":"<time>","errored":false}
- preview: same-hash
  files:
    part/unused.txt: |-
      left out
    shop/.hidden.tf: |-
      locals { hidden = true }
    shop/__pycache__/cached.pyc: |-
      left out
    shop/assets/__pycache__/cached.pyc: |-
      left out
    shop/assets/old.tfstate.1: |-
      left out
    shop/assets/prod.tfvars: |-
      left out
    shop/conf/aq.txt: |-
      left out
    shop/conf/filter.txt: |-
      left out
    shop/conf/for.txt: |-
      left out
    shop/conf/if.txt: |-
      left out
    shop/conf/n10.txt: |-
      left out
    shop/conf/null.txt: |-
      left out
    shop/conf/other-output.txt: |-
      left out
    shop/conf/string.txt: |-
      left out
    shop/conf/tested.txt: |-
      left out
    shop/conf/unused.txt: |-
      left out
    shop/description.txt: |-
      left out
    shop/either.tf: |-
      locals { tool = "terraform" }
    shop/in-binary.txt: |-
      left out
    shop/key-a.log: |-
      left out
    shop/key-a.tfvars: |-
      left out
    shop/key.txt: |-
      left out
    shop/layout.tf: |
      /* The same, in another order. */
      locals {
        _ = !(1>=2)&&local.nested.0[1]==2 // a comment
        nested = [
          [1, 2,],
          {
            z = {
              x = null,
              y = 1.5e3
            }
          },
        ]
        by_for = {
          for key, value in { a = 2, b = 1 } :
          key => value
        }
        accents     = { é = 1, a = 2 }
        number_keys = { 2 = "b", 1 = "a" }
        other_keys = {
          "b"          = 1
          (local.name) = 2
          a            = 3
        }
        plain_keys = { c : 3, a = 2, b = 1 }
      }
    shop/old.tfstate.1: |-
      left out
    shop/page-a.md: |-
      left out
    shop/redirected.txt: |-
      left out
    shop/script-output.txt: |-
      left out
    shop/scripts/unused.sh: |-
      left out
    shop/site/.terraform.lock.hcl: |-
      left out
    shop/site/old.tfstate.1: |-
      left out
    shop/state.json.backup: |-
      left out
    shop/teed.txt: |-
      left out
    shop/unused-local.txt: |-
      left out
    shop/validation.txt: |-
      left out
    shop/word.txt: |-
      left out
    top.txt: |-
      left out
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color -backend-config=path=state.json -var-file=settings.hcl
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan> -var-file=settings.hcl
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed> -var-file=settings.hcl
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: tofu show -json -var-file=settings.hcl <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *show

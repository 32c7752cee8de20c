description: >-
  A provisioner makes an approval cover every file that the code can name, each here in another way. The second preview
  has the same hash: only layout has changed, and files were added that nothing names.
example: opentofu-basic
repository: octo-org/shop
showInternals: true
stacks:
  - {path: shop, tool: <tool>, options: {varFiles: [settings.hcl], backendConfig: {path: state.json}}}
  - {path: shop/assets/other-stack, tool: <tool>, options: {localState: true}}
steps:
  - {write: shop/assets/other-stack/main.tf, text: '# The files of another stack do not count.'}
  - write: shop/settings.hcl
    text: |
      given   = "var-file"
      number  = 31
      flag    = true
      map     = { map-key = ["map-value"] }
      command = "sh in-variable.sh"
  - write: shop/main.tf
    text: |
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
  - write: shop/layout.tf
    text: |
      locals {
        plain_keys  = { b = 1, a = 2, c : 3 }
        other_keys  = { "b" = 1, (local.name) = 2, a = 3 }
        number_keys = { 2 = "b", 1 = "a" }
        accents     = { é = 1, a = 2 }
        by_for      = { for key, value in { b = 1, a = 2 } : key => value }
        nested      = [[1, 2], { z = { y = 1.5e3, x = null } }]
        _           = !(1 >= 2) && local.nested.0[1] == 2
      }
  - write: shop/generated.tf.json
    text: |
      {
        "locals": [{"json_name": "json"}, {"json_values": {"list": [1, 2.50, true, null, "json-list"], "empty": {}}}],
        "variable": {"json": {"default": "json-variable"}},
        "output": {"json": {"value": "json-output.txt"}},
        "resource": {"terraform_data": {"json": {
          "provisioner": [{"local-exec": {"command": "cat conf/${local.json_name}.txt conf/${var.json}.txt"}}],
          "provisioner": {"local-exec": {"command": "cat conf/${local.json_values.list[4]}.txt"}}
        }}}
      }
  - {write: shop/a_override.tf, text: 'locals { name = "override" }'}
  - {write: shop/override.tf.json, text: '{"locals": {"unused": "other"}}'}
  - {write: shop/either.tofu, text: 'locals { tool = "opentofu" }'}
  - {write: shop/empty.tf, text: ''}
  - write: part/main.tf
    text: |
      variable "name" {}
      resource "terraform_data" "script" {
        provisioner "local-exec" { command = "cat ${path.module}/${var.name}.txt beside.txt" }
      }
      output "chosen" { value = "output" }
      output "other" { value = "other-output" }
  - write: copy/main.tf
    text: |
      output "chosen" { value = "counted-output" }
      output "other" { value = "other-output" }

  # The files that count.
  - write: shop/scripts/run.sh
    text: |
      . sibling.sh
      cat from-root.txt "$HERE/lib/deep.sh" conf/ > script-output.txt
      python -c 'import helper'
  - {write: shop/program.bin, text: "\0 in-binary.txt"}
  - {write: shop/plain.tftpl, text: '${file("in-template.txt")}'}
  - {write: shop/computed.tftpl, text: '${file(name)}'}
  - {write: shop/read.tfvars, text: '# read by a function'}
  - {write: shop/scripts/sibling.sh, text: counts}
  - {write: shop/scripts/helper.py, text: counts}
  - {write: shop/scripts/lib/deep.sh, text: counts}
  - {write: shop/from-root.txt, text: counts}
  - {write: shop/in-template.txt, text: counts}
  - {write: shop/in-variable.sh, text: counts}
  - {write: shop/in-count.txt, text: counts}
  - {write: shop/json-output.txt, text: counts}
  - {write: shop/pair.txt, text: counts}
  - {write: shop/value.txt, text: counts}
  - {write: shop/with space.txt, text: counts}
  - {write: shop/tools/behind-variable.sh, text: counts}
  - {write: shop/mounted.conf, text: counts}
  - {write: shop/assets/logo.svg, text: counts}
  - {write: shop/site/site.tfvars, text: counts}
  - {write: shop/work/work.tfvars, text: counts}
  - {write: shop/page-a.html, text: counts}
  - {write: shop/padded-001-a.txt, text: counts}
  - {write: shop/padded-other-b.txt, text: counts}
  - {write: shop/key-a, text: counts}
  - {write: shop/db/x.sql, text: counts}
  - {write: shop/ca.pem, text: counts}
  - {write: shop/conf/var-file.txt, text: counts}
  - {write: shop/conf/default-value.txt, text: counts}
  - {write: shop/conf/31.txt, text: counts}
  - {write: shop/conf/true.txt, text: counts}
  - {write: shop/conf/map-key.txt, text: counts}
  - {write: shop/conf/map-value.txt, text: counts}
  - {write: shop/conf/type-default.txt, text: counts}
  - {write: shop/conf/local.txt, text: counts}
  - {write: shop/conf/override.txt, text: counts}
  - {write: shop/conf/default.txt, text: counts}
  - {write: shop/conf/each.txt, text: counts}
  - {write: shop/conf/42.txt, text: counts}
  - {write: shop/conf/then.txt, text: counts}
  - {write: shop/conf/else.txt, text: counts}
  - {write: shop/conf/looked-up.txt, text: counts}
  - {write: shop/conf/key.txt, text: counts}
  - {write: shop/conf/format-7-v.txt, text: counts}
  - {write: shop/conf/item.txt, text: counts}
  - {write: shop/conf/n0.txt, text: counts}
  - {write: shop/conf/n9.txt, text: counts}
  - {write: shop/conf/nested.txt, text: counts}
  - {write: shop/conf/output.txt, text: counts}
  - {write: shop/conf/counted-output.txt, text: counts}
  - {write: shop/conf/escaped.txt, text: counts}
  - {write: shop/conf/after-tab.txt, text: counts}
  - {write: shop/conf/ab.txt, text: counts}
  - {write: shop/conf/json.txt, text: counts}
  - {write: shop/conf/json-variable.txt, text: counts}
  - {write: shop/conf/json-list.txt, text: counts}
  - {write: shop/function/any.txt, text: counts}
  - {write: shop/arithmetic/any.txt, text: counts}
  - {write: shop/object/any.txt, text: counts}
  - {write: shop/count/any.txt, text: counts}
  - {write: shop/ephemeral/any.txt, text: counts}
  - {write: shop/directive/any.txt, text: counts}
  - {write: shop/many/any.txt, text: counts}
  - {write: shop/glob/any.txt, text: counts}
  - {write: part/argument.txt, text: counts}
  - {write: part/beside.txt, text: counts}
  - {write: part/part.pem, text: counts}
  - preview: recorded
    stack: shop
    environment: {SLUICEWAY_SEAL_KEY: the-key-of-a-stack-without-a-state}

  # What does not count.
  - write: shop/layout.tf
    text: |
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
  - {write: shop/either.tf, text: 'locals { tool = "terraform" }'}
  - {write: shop/.hidden.tf, text: 'locals { hidden = true }'}
  - {write: shop/conf/unused.txt, text: left out}
  - {write: shop/conf/tested.txt, text: left out}
  - {write: shop/conf/null.txt, text: left out}
  - {write: shop/conf/if.txt, text: left out}
  - {write: shop/conf/for.txt, text: left out}
  - {write: shop/conf/string.txt, text: left out}
  - {write: shop/conf/filter.txt, text: left out}
  - {write: shop/conf/other-output.txt, text: left out}
  - {write: shop/conf/n10.txt, text: left out}
  - {write: shop/conf/aq.txt, text: left out}
  - {write: shop/description.txt, text: left out}
  - {write: shop/validation.txt, text: left out}
  - {write: shop/unused-local.txt, text: left out}
  - {write: shop/redirected.txt, text: left out}
  - {write: shop/teed.txt, text: left out}
  - {write: shop/script-output.txt, text: left out}
  - {write: shop/in-binary.txt, text: left out}
  - {write: shop/key.txt, text: left out}
  - {write: shop/word.txt, text: left out}
  - {write: shop/state.json.backup, text: left out}
  - {write: shop/old.tfstate.1, text: left out}
  - {write: shop/__pycache__/cached.pyc, text: left out}
  - {write: shop/assets/prod.tfvars, text: left out}
  - {write: shop/assets/old.tfstate.1, text: left out}
  - {write: shop/assets/__pycache__/cached.pyc, text: left out}
  - {write: shop/site/old.tfstate.1, text: left out}
  - {write: shop/site/.terraform.lock.hcl, text: left out}
  - {write: shop/page-a.md, text: left out}
  - {write: shop/key-a.log, text: left out}
  - {write: shop/key-a.tfvars, text: left out}
  - {write: shop/scripts/unused.sh, text: left out}
  - {write: part/unused.txt, text: left out}
  - {write: top.txt, text: left out}
  - preview: recorded
    name: same-hash
    stack: shop
    environment: {SLUICEWAY_SEAL_KEY: the-key-of-a-stack-without-a-state}

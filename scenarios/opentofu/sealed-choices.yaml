description: >-
  What decides whether an approval covers all inputs, and which of them. Each stack is a case, and its name says which.
  The key is the lineage in the plan's own copy of the state. A hash changes if something that says "left out" is taken.
example: opentofu-basic
repository: octo-org/shop
git: true
showInternals: true
keep: ['<plan>!tfstate', '<plan-refreshed>!tfstate']
stacks:
  - {path: cases/*, tool: <tool>, options: {localState: true}, autoDeploy: [{op: update}]}
  # The files of a stack that contains another still count for that one.
  - {path: cases, tool: <tool>, options: {localState: true}}
steps:
  - remove: shop
  - {write: .gitignore, text: ".terraform*\n*.tfstate*\n"}
  - {write: cases/main.tf, text: '# empty'}

  # The choice of a provider reads data and, in JSON, a variable.
  - write: cases/aliases/main.tf
    text: |
      variable "next" { default = "0" }
      variable "region" { default = "north" }
      provider "terraform" { alias = "other" }
      provider "terraform" {
        alias    = "by"
        for_each = toset(["north", "south"])
      }
      data "terraform_remote_state" "network" {
        backend = "local"
        config  = { path = "../../network.json" }
      }
      resource "terraform_data" "changes" {
        provider = terraform.by[data.terraform_remote_state.network.outputs.region]
        input    = var.next
      }
      resource "terraform_data" "stays" { provider = terraform.other }
      module "inner" {
        source = "./inner"
        next   = var.next
      }
      output "next" { value = var.next }
  - write: cases/aliases/generated.tf.json
    text: '{"resource": {"terraform_data": {"json": {"provider": "terraform.by[var.region]", "input": "${var.next}"}}}}'
  - write: cases/aliases/inner/main.tf
    text: |
      variable "next" {}
      provider "terraform" { alias = "own" }
      resource "terraform_data" "plain" { input = var.next }
      resource "terraform_data" "aliased" {
        provider = terraform.own
        input    = var.next
      }
  - write: network.json
    text: |
      {"version": 4, "serial": 1, "lineage": "network", "resources": [], "outputs": {
        "region": {"value": "south", "type": "string"}, "count": {"value": 1, "type": "number"},
        "key": {"value": "a", "type": "string"},
        "first": {"value": "left out", "type": "string"}, "second": {"value": "left out", "type": "string"},
        "third": {"value": "left out", "type": "string"}}}

  # Only the plan's copy of the state shows that a provider was switched. That of a data source does not count.
  - write: cases/provider-switched/main.tf
    text: |
      provider "terraform" {
        alias    = "by"
        for_each = toset(["north", "south"])
      }
      variable "next" { default = "0" }
      resource "terraform_data" "swapped" {
        count    = 2
        provider = terraform.by[tostring(count.index) == var.next ? "north" : "south"]
      }
      resource "terraform_data" "unchanged" {}
  - write: cases/provider-renamed/main.tf
    text: |
      provider "terraform" { alias = "other" }
      resource "terraform_data" "db" { provider = terraform }
      resource "terraform_data" "unchanged" {}
      module "same_name" { source = "../../modules/db" }
  - {write: modules/db/main.tf, text: 'resource "terraform_data" "db" {}'}
  - write: cases/provider-of-data-switched/main.tf
    text: |
      provider "terraform" { alias = "other" }
      resource "terraform_data" "db" { provider = terraform.other }
      data "terraform_remote_state" "network" {
        provider = terraform
        backend  = "local"
        config   = { path = "../../network.json" }
      }

  # A replace with an unknown argument makes all inputs count, but not those that reach no object.
  - write: cases/unknown-in-replace/main.tf
    text: |
      variable "next" { default = "0" }
      variable "spaces" { default = "../../files/with space's.txt" }
      variable "parent" { default = ".." }
      variable "command" { default = "cd ../../scripts" }
      data "terraform_remote_state" "network" {
        backend  = "local"
        config   = { path = "../../network.json" }
        defaults = { file = lower("../../FILES/NAMED-BY-DATA.TXT"), flag = true }
      }
      resource "terraform_data" "source" { input = var.next }
      resource "terraform_data" "replaced" { triggers_replace = terraform_data.source.output }
      resource "terraform_data" "reader" { input = length(data.terraform_remote_state.network.outputs.file) }
      resource "terraform_data" "below_a_scalar" { input = try(data.terraform_remote_state.network.outputs.flag.absent, "") }
      module "counted" {
        source = "./outer"
        count  = data.terraform_remote_state.network.outputs.count
        unused = data.terraform_remote_state.network.outputs.first
        passed = data.terraform_remote_state.network.outputs.second
        shown  = data.terraform_remote_state.network.outputs.third
      }
      module "keyed" {
        source   = "../../modules/db"
        for_each = toset([data.terraform_remote_state.network.outputs.key])
      }
  - write: cases/unknown-in-replace/outer/main.tf
    text: |
      variable "unused" {}
      variable "passed" {}
      variable "shown" {}
      module "inner" {
        source = "./inner"
        unused = var.passed
      }
      output "unread" { value = var.shown }
  - {write: cases/unknown-in-replace/outer/inner/main.tf, text: 'variable "unused" {}'}
  - {write: cases/notes.txt, text: counts}
  - {write: files/named-by-data.txt, text: counts}
  - {write: "files/with space's.txt", text: counts}
  - {write: scripts/run.sh, text: counts}
  - {write: scripts/a.tfstates.txt, text: counts}
  - {write: scripts/.terragrunt-notes, text: counts}
  - {write: scripts/terraform.tfstate.d/notes.txt, text: left out}
  - {write: cases/prod.tfvars.example, text: counts}

  # A removed block with a provisioner counts only if something is deleted. JSON may have an empty list of provisioners.
  - write: cases/removed-and-delete/main.tf
    text: |
      resource "terraform_data" "gone" {}
      variable "script" { default = "" }
  - write: cases/removed-without-delete/main.tf
    text: |
      variable "next" { default = "0" }
      resource "terraform_data" "db" { input = var.next }
      removed {
        from = terraform_data.long_gone
        lifecycle { destroy = true }
        provisioner "local-exec" {
          when    = destroy
          command = "echo ${file("../../files/named-by-data.txt")}"
        }
      }
  - write: cases/provisioner-in-json/main.tf.json
    text: |
      {"variable": {"next": {"default": 0}},
       "resource": {"terraform_data": {"db": {"count": "${var.next}", "provisioner": {"local-exec": []}}, "plain": {"input": "${var.next}"}}}}
  - write: cases/provisioner-in-json/override.tf
    text: 'resource "terraform_data" "db" { input = "overridden" }'

  # A planned value names a parent directory. Files above the nearest checkout count by their names and contents.
  - write: cases/own-checkout/main.tf
    text: |
      variable "next" { default = "0" }
      resource "terraform_data" "db" {
        triggers_replace = var.next
        provisioner "local-exec" {
          command = "echo ${length([for name in ["d", "c", "b", "a"] : file("../../outside/${name}.txt")])}"
        }
      }
  - {write: cases/own-checkout/.git/HEAD, text: "ref: refs/heads/main\n"}
  - {write: outside/a.txt, text: first}
  - {write: outside/b.txt, text: second}
  - {write: outside/c.txt, text: third}
  - {write: outside/d.txt, text: fourth}
  - write: cases/value-names-parent/main.tf
    text: |
      variable "next" { default = "0" }
      resource "terraform_data" "db" { input = var.next == "0" ? "" : ".." }

  # Of the files that an entirely unknown path may name, the tracked ones count.
  - write: cases/unknown-path/main.tf
    text: |
      variable "next" { default = "0" }
      resource "terraform_data" "db" {
        triggers_replace = var.next
        provisioner "local-exec" { command = "echo ${fileexists("${lower("A")}/${lower("B")}")}" }
      }
      resource "terraform_data" "twice" {
        triggers_replace = var.next
        provisioner "local-exec" { command = "echo ${fileexists("data/${lower("A")}/../${lower("B")}")}" }
      }
  - {write: cases/unknown-path/data/a.txt, text: counts}

  # Code that looks like a reference and is none, or selects less than it reads. One data source is read in the deploy.
  - write: cases/odd-references/main.tf
    text: |
      variable "next" { default = "0" }
      data "terraform_remote_state" "whole" {
        backend = "local"
        config  = { path = "../../network.json" }
      }
      data "terraform_remote_state" "deferred" {
        backend    = "local"
        config     = { path = "../../network.json" }
        depends_on = [terraform_data.db]
      }
      module "outputs" { source = "./outputs" }
      locals {
        é       = [for _, number in [1, 2] : number]
        by_key  = "../../files/by-key.txt"
        spread  = max(local.é...)
        no_path = file("no-template.txt")
      }
      resource "terraform_data" "db" {
        triggers_replace = var.next
        provisioner "local-exec" {
          command = "echo ${self.id} ${local.spread} ${length(local.no_path)} ${length(jsonencode(data.terraform_remote_state.whole))}"
          environment = {
            module = "a"
            local  = "b"
            absent = try(module.outputs["absent"], "")
          }
        }
      }
  - {write: cases/odd-references/outputs/main.tf, text: 'output "any" { value = "../../files/by-any-output.txt" }'}
  - {write: cases/odd-references/no-template.txt, text: '${file(computed)}'}
  - {write: files/by-key.txt, text: counts}
  - {write: files/by-any-output.txt, text: counts}

  # Only the whole plan shows that a read is no change.
  - write: cases/only-a-read/main.tf
    text: |
      check "network" {
        data "terraform_remote_state" "network" {
          backend = "local"
          config  = { path = "../../network.json" }
        }
        assert {
          condition     = data.terraform_remote_state.network.outputs.count == 1
          error_message = "Never."
        }
      }

  - deploy: arranged
  - {write: cases/removed-and-delete/main.tf, text: '# Its object is named in the other file.'}
  - write: cases/removed-and-delete/removed.tf
    text: |
      removed {
        from = terraform_data.gone
        lifecycle { destroy = true }
        provisioner "local-exec" {
          when    = destroy
          command = "sh ../../scripts/run.sh ${fileexists(lower("A"))}"
        }
      }
  - {edit: cases/provider-renamed/main.tf, old: 'provider = terraform }', new: 'provider = terraform.other }'}
  - {edit: cases/provider-of-data-switched/main.tf, old: "provider = terraform\n", new: "provider = terraform.other\n"}

  # Without a state there is no key, and the hash covers only the aliases of the resources that change.
  - write: cases/aliases-without-key/main.tf
    text: |
      provider "terraform" { alias = "other" }
      resource "terraform_data" "last" { provider = terraform.other }
      resource "terraform_data" "plain" {}
      resource "terraform_data" "none" {
        count    = 0
        provider = terraform.other
      }
      module "first" {
        source    = "../../modules/db"
        providers = { terraform = terraform.other }
      }
  - {preview: recorded, environment: {TF_VAR_next: '1'}}

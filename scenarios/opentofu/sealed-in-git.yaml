description: >-
  The files that an approval covers in a git checkout: what git tracks in the modules, and what the code names, tracked
  or not. Git ignores all that is called "untracked". The hash changes if a file that says "left out" is taken.
example: opentofu-basic
repository: octo-org/shop
showInternals: true
git: true
stacks:
  - {path: envs/shop, name: prod, tool: <tool>, options: {backendConfig: {path: prod.json}}}
  - {path: envs/shop, name: test, tool: <tool>, options: {backendConfig: {path: test.json}}}
  - {path: envs/shop, name: manifests, tool: kubectl}
  - {path: envs/shop/nested, tool: <tool>}
  - {path: envs, tool: <tool>}
  - {path: whole/app, tool: <tool>, options: {localState: true}}
  - {path: picks, tool: <tool>}
steps:
  - remove: shop
  - {write: .gitignore, text: "*untracked*\n.terraform/\n"}
  - {write: envs/main.tf, text: '# A stack above does not take the files of the stacks below.'}
  - {write: envs/shop/nested/main.tf, text: '# Another stack.'}
  - {write: whole/app/main.tf, text: '# See below.'}
  - {write: picks/main.tf, text: '# See below.'}
  - {write: envs/shop/app.yaml, text: '{apiVersion: v1, kind: ConfigMap, metadata: {name: app}}'}
  - write: envs/shop/main.tf
    text: |
      terraform {
        backend "local" {}
      }
      provider "terraform" {
        alias    = "files"
        for_each = toset(["../../keys/ca.pem", "../../keys/untracked.pem", fileexists("../../keys/untracked-read.pem")])
      }
      module "part" { source = "../../modules/part" }
      module "in_other_stack" { source = "./nested/library" }
      module "fetched" { source = "git::file:///absent/net.git" }
      resource "terraform_data" "commands" {
        provisioner "local-exec" {
          command = "sh untracked.sh ../../scripts/run.sh; cp -r bare ../../explicit/ .. ../.. ../../.. ../../modules/part/"
        }
      }
      resource "terraform_data" "reads" {
        provisioner "local-exec" {
          command = join(" ", [
            fileexists("../../${lower("TOP")}.cfg"),
            fileexists("../../patterns/${lower("A")}.txt"),
            fileexists("../../../absent"),
            length(fileset(path.module, "*.tf")),
          ])
        }
      }

      # The row warns of these: their paths may lead anywhere.
      resource "terraform_data" "above_the_checkout" {
        provisioner "local-exec" { command = fileexists("../../../${lower("A")}.adoc") }
      }
      resource "terraform_data" "unknown_directory" {
        provisioner "local-exec" { command = fileexists("${lower("A")}/untracked.key") }
      }
      resource "terraform_data" "unknown_path" {
        provisioner "local-exec" { command = fileexists(lower("A")) }
      }
  - {write: modules/part/main.tf, text: 'output "name" { value = "part" }'}
  # The stacks of this directory have different settings, so each keeps its fetched modules apart.
  - write: envs/shop/.terraform/sluiceway/693c39b51374/modules/modules.json
    text: |
      {"Modules": [
        {"Key": "", "Source": "", "Dir": "."},
        {"Key": "fetched", "Source": "git::file:///absent/net.git", "Dir": ".terraform/sluiceway/693c39b51374/modules/fetched"}]}
  - {write: envs/shop/.terraform/sluiceway/693c39b51374/modules/fetched/main.tf, text: 'output "name" { value = "net" }'}
  - {write: envs/shop/nested/library/main.tf, text: '# A module of this stack.'}
  - {write: scripts/run.sh, text: '. untracked-library.sh'}
  - {write: envs/shop/.terraform/sluiceway/693c39b51374/modules/fetched/data.txt, text: counts}
  - {write: envs/shop/notes.txt, text: counts}
  - {write: envs/shop/deep/report.txt, text: counts}
  - {write: envs/shop/untracked.sh, text: counts}
  - {write: envs/shop/untracked.key, text: counts}
  - {write: envs/shop/bare/a.txt, text: counts}
  - {write: modules/part/README.md, text: counts}
  - {write: modules/part/deep/a.txt, text: counts}
  - {write: scripts/untracked-library.sh, text: counts}
  - {write: explicit/a.tfvars, text: counts}
  - {write: explicit/untracked.txt, text: counts}
  - {write: keys/ca.pem, text: counts}
  - {write: top.cfg, text: counts}
  - {write: envs/shop/nested/library/notes.txt, text: counts}
  - {write: patterns/untracked.txt, text: counts}
  - {write: envs/shop/untracked.txt, text: left out}
  - {write: envs/shop/bare/untracked.txt, text: left out}
  - {write: envs/shop/other.tfvars, text: left out}
  - {write: envs/shop/test.json, text: left out}
  - {write: envs/shop/test.json.backup, text: left out}
  - {write: envs/shop/old.tfstate.1, text: left out}
  - {write: envs/shop/__pycache__/a.pyc, text: left out}
  - {write: envs/shop/nested/notes.txt, text: left out}
  - {write: envs/notes.txt, text: left out}
  - {write: modules/part/untracked.txt, text: left out}
  - {write: modules/notes.txt, text: left out}
  - {write: scripts/other.sh, text: left out}
  - {write: keys/other.pem, text: left out}
  - {write: notes.adoc, text: left out}
  - {write: keys/untracked.pem, text: named by a provider}
  - {write: keys/untracked-read.pem, text: named by a provider}
  - deploy: recorded
    stack: envs/shop:prod
    hash: '0000000000000000'
    environment: &key {SLUICEWAY_SEAL_KEY: the-key-of-a-stack-without-a-state}

  # A directory above the stack counts if it is a whole value, and not just a word of a command.
  - write: whole/app/main.tf
    text: |
      resource "terraform_data" "build" {
        provisioner "local-exec" {
          command     = "make"
          working_dir = ".."
        }
      }
  - {write: whole/Makefile, text: counts}
  - {write: whole/source/main.c, text: counts}
  - {write: whole/untracked.o, text: left out}
  - {preview: recorded, name: parent-directory, stack: whole/app, environment: *key}

  # A variable picks a module: anywhere in the checkout, but not outside of it. No tool runs.
  - write: picks/main.tf
    text: |
      variable "kind" {}
      module "above" { source = "../../${var.kind}" }
      module "beside" { source = "../../elsewhere/${var.kind}" }
      module "inside" { source = "../modules/${var.kind}" }
  - {preview: recorded, name: picked-modules, stack: picks, environment: {TF_CLI_ARGS_plan: -destroy}}

description: >-
  The files outside its directory whose change makes the dashboard preview a stack. They are told from the code alone,
  so the job has a flag that is refused before any tool runs.
example: opentofu-basic
repository: octo-org/shop
stacks:
  - {path: shop, tool: <tool>, options: {varFiles: [../settings/shop.tfvars, own.tfvars], backendConfigFiles: [../settings/state.tfbackend]}}
  - {path: shop/any-path, tool: <tool>}
  - {path: shop/any-path, name: remote, tool: <tool>, options: {varFiles: [remote.tfvars]}}
  - {path: shop/any-path, name: env-file, tool: <tool>, envFile: settings/job.env, options: {varFiles: [remote.tfvars]}}
steps:
  - {write: settings/shop.tfvars, text: 'kind = "from-file"'}
  - {write: settings/state.tfbackend, text: '# empty'}
  - {write: settings/job.env, text: '# empty'}
  - {write: shop/own.tfvars, text: '# empty'}
  - {write: files/policy.json, text: '{}'}
  - write: shop/main.tf
    text: |
      variable "kind" { default = "default" }
      variable "flag" { default = true }
      locals {
        name   = "local"
        nested = "${local.name}-nested"
        circle = local.circle
      }
      module "plain" { source = "../modules/plain" }
      module "inside" { source = "./inside" }
      module "registry" { source = "example.test/acme/net/any" }
      module "template" { source = "../exact/${local.nested}-${~ local.name ~}" }
      module "parentheses" { source = ("../exact/parentheses") }
      module "conditional" { source = var.flag ? "../exact/then" : local.name == "../condition" ? "../exact/second" : "../exact/else" }
      module "format" { source = format("../exact/%s-%02s-end", local.name, "b") }
      module "too_few_arguments" { source = format("../format/%s/%s", local.name) }
      module "braces" { source = "../braces/${{ a = "x" }["a"]}/end" }
      module "variable" { source = "../kinds/${var.kind}" }
      module "lookup" { source = "../looked-up/${lookup({ a = "x" }, local.name, "fallback")}" }
      module "directive" { source = "../directive/%{if var.flag}a%{endif}" }
      module "circle" { source = "../circle/${local.circle}" }
      module "paths" { source = "${path.module}/../exact/${path.root}/${path.cwd}/paths" }
      module "remote" { source = "git::file:///modules/${var.kind}" }
      module "outside" { source = "../../elsewhere/${var.kind}" }
      module "argument" {
        source = "./inside"
        file   = "../files/argument.txt"
      }
      terraform {
        backend "local" { path = "../states/not-read.tfstate" }
      }
      resource "terraform_data" "paths" {
        input = [
          file("${path.module}/../files/policy.json"),
          "../computed/name-${var.kind}.txt",
          "../globs/*.yaml", "../letters/a?.yaml", "../choices/{a,b}.yaml",
          "../../outside-the-repo.txt",
          "not/../a-start",
        ]
        provisioner "local-exec" { command = "sh ../scripts/run.sh --config=./../files/second.txt" }
      }
  - write: modules/plain/main.tf
    text: |
      variable "kind" { default = "not-worked-out" }
      locals { picked = { a = "../../picked/a" } }
      module "sibling" { source = "../sibling" }
      module "back" { source = "../plain" }
      module "called" { source = "../../called/${var.kind}" }
  - {write: kinds/first/main.tf, text: 'module "further" { source = "../../further" }'}
  - {write: kinds/notes/main.txt, text: no module}
  - write: shop/any-path/main.tf
    text: |
      variable "where" { default = "../../modules/default" }
      module "any" { source = var.where }
  - {write: shop/any-path/remote.tfvars, text: 'where = "example.test/acme/net/any"'}
  - {preview: recorded, environment: {TF_CLI_ARGS_plan: -destroy}}

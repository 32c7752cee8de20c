format: 2
scenario: reads-elsewhere
description: The files outside its directory whose change makes the dashboard preview a stack. They are told from the code alone, so the job has a flag that is refused before any tool runs.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.11.5}
digest: sha256:175ad1c2ba5be08ba3892ec52458f491f029879a141f122e202ce700bab29d00
scenario_digest: sha256:cdd21bc300ca804ef8b38cf11f097029
steps:
- preview: preview
  files:
    files/policy.json: |-
      {}
    kinds/first/main.tf: |-
      module "further" { source = "../../further" }
    kinds/notes/main.txt: |-
      no module
    modules/plain/main.tf: |
      variable "kind" { default = "not-worked-out" }
      locals { picked = { a = "../../picked/a" } }
      module "sibling" { source = "../sibling" }
      module "back" { source = "../plain" }
      module "called" { source = "../../called/${var.kind}" }
    settings/job.env: |-
      # empty
    settings/shop.tfvars: |-
      kind = "from-file"
    settings/state.tfbackend: |-
      # empty
    shop/any-path/main.tf: |
      variable "where" { default = "../../modules/default" }
      module "any" { source = var.where }
    shop/any-path/remote.tfvars: |-
      where = "example.test/acme/net/any"
    shop/main.tf: |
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
    shop/own.tfvars: |-
      # empty
    sluiceway.yaml: |
      stacks:
      - path: shop
        tool: opentofu
        options:
          varFiles:
          - ../settings/shop.tfvars
          - own.tfvars
          backendConfigFiles:
          - ../settings/state.tfbackend
      - path: shop/any-path
        tool: opentofu
      - path: shop/any-path
        name: remote
        tool: opentofu
        options:
          varFiles:
          - remote.tfvars
      - path: shop/any-path
        name: env-file
        tool: opentofu
        envFile: settings/job.env
        options:
          varFiles:
          - remote.tfvars
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: |
      {
        "terraform_version": "1.11.5",
        "platform": "linux_amd64",
        "provider_selections": {}
      }

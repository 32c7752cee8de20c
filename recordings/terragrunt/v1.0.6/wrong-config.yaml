format: 2
scenario: wrong-config
description: What check says about wrong entries and units, which directories a glob takes for units, and which dependencies the files plainly state. Each entry or unit is a case that its name describes.
repository: octo-org/shop
cluster: none
versions: {terragrunt: v1.0.6}
digest: sha256:4c6d67dee64ec66a4faf6ee9feec8aa06ca0ffe77a20f99a3688171f3673177c
scenario_digest: sha256:27a45c002c391379f75771fcabb02bfc
steps:
- check: errors
  files:
    live/app/terragrunt.hcl: |
      include "root" {
        path = find_in_parent_folders("root.hcl")
      }

      dependency "database" {
        config_path  = "../database"
        mock_outputs = { id = "mock-id" }
      }

      inputs = {
        name   = "app"
        parent = dependency.database.outputs.id
      }
    live/database/terragrunt.hcl: |
      include "root" {
        path = find_in_parent_folders("root.hcl")
      }

      dependency "network" {
        config_path  = "../network"
        mock_outputs = { id = "mock-id" }
      }

      inputs = {
        name   = "database"
        parent = dependency.network.outputs.id
      }
    live/network/terragrunt.hcl: |
      include "root" {
        path = find_in_parent_folders("root.hcl")
      }

      inputs = { name = "network" }
    modules/part/main.tf: |
      variable "team" { type = string }
      variable "name" { type = string }
      variable "parent" { default = "none" }

      resource "terraform_data" "part" {
        input = "${var.team}: ${var.name} in ${var.parent}"
      }

      output "id" { value = "${var.name}-1" }
    root.hcl: |
      terraform {
        source = "${get_parent_terragrunt_dir()}/modules//part"
      }

      remote_state {
        backend  = "local"
        generate = { path = "backend.tf", if_exists = "overwrite" }
        config   = { path = "${get_parent_terragrunt_dir()}/states/${basename(get_terragrunt_dir())}.tfstate" }
      }

      inputs = { team = "shop" }
    sluiceway.yaml: |
      autoDeploy:
        - {op: create}
        - {op: create, typ: a}
      stacks:
        - {name: has-options, path: live/app, tool: terragrunt, options: {workspace: a}}
        - {name: no-unit, path: modules, tool: terragrunt}
        - {name: no-unit-at-the-top, path: ., tool: terragrunt}
        - {name: stack-file, path: stack-file, tool: terragrunt}
        - {name: stack-file-by-glob, path: stack-*, tool: terragrunt}
        - {name: only-included, path: vendor, tool: terragrunt}
        - {name: shortest-and-longest, path: live/network, tool: terragrunt, previewTimeout: 1, deployTimeout: 10080}
        - {name: too-short-and-long, path: live/network, tool: terragrunt, previewTimeout: 0, deployTimeout: 10081}
        - {name: booleans, path: live/network, tool: terragrunt, previewTimeout: true, deployTimeout: false}
        - {name: text-and-fraction, path: live/network, tool: terragrunt, previewTimeout: a, deployTimeout: 1.5}
        - {name: collections, path: live/network, tool: terragrunt, previewTimeout: [], deployTimeout: {}}
        - {name: null-and-number, path: live/network, tool: terragrunt, previewTimeout: null, envFile: 1}
    stack-file/terragrunt.stack.hcl: ''
    vendor/child/terragrunt.hcl: |-
      include { path = find_in_parent_folders() }
    vendor/terragrunt.hcl: ''
  commands: []
- check: valid
  files:
    cases/in-read-files/terragrunt.hcl: |
      locals {
        first  = read_terragrunt_config("../../read/first.hcl")
        absent = read_terragrunt_config("absent.hcl", {})
      }
    cases/json-blocks/terragrunt.hcl.json: |
      {"include": {"path": "../../read/third.hcl"}, "locals": {"name": "network"},
       "dependency": {"net": {"config_path": "../../live/${local.name}"}}, "dependencies": {"paths": ["../outer"]}}
    cases/no-unit/notes.txt: ''
    cases/open-choice/terragrunt.hcl: |-
      dependency "a" { config_path = get_env("A") == "" ? "../outer" : "../../live/app" }
    cases/open-for/terragrunt.hcl: |-
      dependencies { paths = [for a, b in local.c : "../outer"] }
    cases/open-include/terragrunt.hcl: |-
      include { path = get_env("A") }
    cases/open-included-json/terragrunt.hcl: |-
      include { path = "../open-json/terragrunt.hcl.json" }
    cases/open-item/terragrunt.hcl: |-
      dependencies { paths = [get_env("A"), "../outer"] }
    cases/open-json/terragrunt.hcl.json: |-
      {}
    cases/open-list/terragrunt.hcl: |-
      dependencies { paths = split(",", get_env("A")) }
    cases/open-not-merged/terragrunt.hcl: |
      include {
        path           = "../../root.hcl"
        merge_strategy = "no_merge"
      }
    cases/open-path/terragrunt.hcl: |-
      dependency "a" { config_path = "../${get_env("A")}" }
    cases/open-read-dependency/terragrunt.hcl: |-
      locals { a = read_terragrunt_config("../open-path") }
    cases/open-read-json/terragrunt.hcl: |-
      locals { a = read_terragrunt_config("../open-json") }
    cases/open-read/terragrunt.hcl: |-
      locals { a = read_terragrunt_config(get_env("A")) }
    cases/open-same-name/terragrunt.hcl: |
      include { path = "../../read/third.hcl" }
      dependency "app" { config_path = "../outer" }
    cases/open-switch/terragrunt.hcl: |
      dependency "a" {
        config_path = "../outer"
        enabled     = get_env("A") == ""
      }
    cases/outer/.hidden/terragrunt.hcl: |-
      include { path = find_in_parent_folders() }
    cases/outer/__pycache__/terragrunt.hcl: |-
      include { path = find_in_parent_folders() }
    cases/outer/independent/terragrunt.hcl: ''
    cases/outer/node_modules/terragrunt.hcl: |-
      include { path = find_in_parent_folders() }
    cases/outer/terragrunt.hcl: ''
    cases/outer/testdata/terragrunt.hcl: |-
      include { path = find_in_parent_folders() }
    cases/outer/vendor/below/terragrunt.hcl: |-
      include { path = "../../terragrunt.hcl" }
    cases/outer/vendor/terragrunt.hcl: |-
      include { path = find_in_parent_folders() }
    cases/parent/child/terragrunt.hcl: |-
      include { path = find_in_parent_folders() }
    cases/parent/terragrunt.hcl: ''
    cases/parts-missing/terragrunt.hcl: |
      include "there" { path = "../../root.hcl" }
      include "absent" { path = "absent.hcl" }
      dependencies { paths = ["../no-unit", "../../../outside"] }
    cases/plain-blocks/terragrunt.hcl: |
      dependency "by-file" { config_path = "../../live/network/terragrunt.hcl" }
      dependency "order-only" {
        config_path  = "../../live/database"
        skip_outputs = true
      }
      dependency "disabled" {
        config_path = "../../live/app"
        enabled     = false
      }
      dependency "defaults-spelled-out" {
        config_path  = "../outer"
        enabled      = true
        skip_outputs = false
      }
      dependencies { paths = ["../outer/independent", "../parent/child/terragrunt.hcl"] }
    read/first.hcl: |
      locals { directory = read_terragrunt_config("second") }
      dependency "net" { config_path = "../live/network/terragrunt.hcl" }
    read/second/terragrunt.hcl: |
      include { path = "../third.hcl" }
      locals { back = read_terragrunt_config("../first.hcl") }
      dependency "db" { config_path = "../../live/database" }
    read/third.hcl: |-
      dependency "app" { config_path = "../../live/app" }
    sluiceway.yaml: |
      stacks:
        - {path: live/*, tool: terragrunt}
        - {path: cases/*, tool: terragrunt}
        - {path: cases/outer/independent, tool: terragrunt}
        - {path: cases/parent/child, tool: terragrunt}
        - {name: same-unit-again, path: cases/open-json, tool: terragrunt}
  commands: []

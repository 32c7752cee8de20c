description: >-
  What check says about wrong entries and units, which directories a glob takes for units, and which dependencies the
  files plainly state. Each entry or unit is a case that its name describes.
example: terragrunt-basic
repository: octo-org/shop
steps:
  - {write: stack-file/terragrunt.stack.hcl, text: ''}
  - {write: vendor/terragrunt.hcl, text: ''}
  - write: vendor/child/terragrunt.hcl
    text: &child 'include { path = find_in_parent_folders() }'
  - write: sluiceway.yaml
    text: |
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
  - {check: recorded, name: errors}

  # Which directories are units.
  - {write: cases/parent/terragrunt.hcl, text: ''}
  - {write: cases/parent/child/terragrunt.hcl, text: *child}
  - {write: cases/outer/terragrunt.hcl, text: ''}
  - {write: cases/outer/independent/terragrunt.hcl, text: ''}
  - {write: cases/outer/.hidden/terragrunt.hcl, text: *child}
  - {write: cases/outer/node_modules/terragrunt.hcl, text: *child}
  - {write: cases/outer/__pycache__/terragrunt.hcl, text: *child}
  - {write: cases/outer/testdata/terragrunt.hcl, text: *child}
  - {write: cases/outer/vendor/terragrunt.hcl, text: *child}
  - {write: cases/outer/vendor/below/terragrunt.hcl, text: 'include { path = "../../terragrunt.hcl" }'}
  - {write: cases/no-unit/notes.txt, text: ''}

  # Dependencies that the files state plainly.
  - write: cases/plain-blocks/terragrunt.hcl
    text: |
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
  - write: cases/in-read-files/terragrunt.hcl
    text: |
      locals {
        first  = read_terragrunt_config("../../read/first.hcl")
        absent = read_terragrunt_config("absent.hcl", {})
      }
  - write: read/first.hcl
    text: |
      locals { directory = read_terragrunt_config("second") }
      dependency "net" { config_path = "../live/network/terragrunt.hcl" }
  - write: read/second/terragrunt.hcl
    text: |
      include { path = "../third.hcl" }
      locals { back = read_terragrunt_config("../first.hcl") }
      dependency "db" { config_path = "../../live/database" }
  - {write: read/third.hcl, text: 'dependency "app" { config_path = "../../live/app" }'}

  - write: cases/json-blocks/terragrunt.hcl.json
    text: |
      {"include": {"path": "../../read/third.hcl"}, "locals": {"name": "network"},
       "dependency": {"net": {"config_path": "../../live/${local.name}"}}, "dependencies": {"paths": ["../outer"]}}

  # Each of these leaves something open, which only Terragrunt can tell.
  - {write: cases/open-json/terragrunt.hcl.json, text: '{}'}
  - {write: cases/open-include/terragrunt.hcl, text: 'include { path = get_env("A") }'}
  - {write: cases/open-path/terragrunt.hcl, text: 'dependency "a" { config_path = "../${get_env("A")}" }'}
  - write: cases/open-choice/terragrunt.hcl
    text: 'dependency "a" { config_path = get_env("A") == "" ? "../outer" : "../../live/app" }'
  - {write: cases/open-list/terragrunt.hcl, text: 'dependencies { paths = split(",", get_env("A")) }'}
  - {write: cases/open-for/terragrunt.hcl, text: 'dependencies { paths = [for a, b in local.c : "../outer"] }'}
  - {write: cases/open-item/terragrunt.hcl, text: 'dependencies { paths = [get_env("A"), "../outer"] }'}
  - {write: cases/open-read/terragrunt.hcl, text: 'locals { a = read_terragrunt_config(get_env("A")) }'}
  - write: cases/open-read-json/terragrunt.hcl
    text: 'locals { a = read_terragrunt_config("../open-json") }'
  - write: cases/open-read-dependency/terragrunt.hcl
    text: 'locals { a = read_terragrunt_config("../open-path") }'
  - write: cases/open-included-json/terragrunt.hcl
    text: 'include { path = "../open-json/terragrunt.hcl.json" }'
  - write: cases/open-switch/terragrunt.hcl
    text: |
      dependency "a" {
        config_path = "../outer"
        enabled     = get_env("A") == ""
      }
  - write: cases/open-same-name/terragrunt.hcl
    text: |
      include { path = "../../read/third.hcl" }
      dependency "app" { config_path = "../outer" }
  - write: cases/open-not-merged/terragrunt.hcl
    text: |
      include {
        path           = "../../root.hcl"
        merge_strategy = "no_merge"
      }

  # What would fail a preview.
  - write: cases/parts-missing/terragrunt.hcl
    text: |
      include "there" { path = "../../root.hcl" }
      include "absent" { path = "absent.hcl" }
      dependencies { paths = ["../no-unit", "../../../outside"] }
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: live/*, tool: terragrunt}
        - {path: cases/*, tool: terragrunt}
        - {path: cases/outer/independent, tool: terragrunt}
        - {path: cases/parent/child, tool: terragrunt}
        - {name: same-unit-again, path: cases/open-json, tool: terragrunt}
  - {check: recorded, name: valid}

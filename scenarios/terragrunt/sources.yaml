description: >-
  Units read the outputs of others, which are pending, broken, not deployed or no stacks. The units in sources/ are
  stacks, and those in others/ are not. Each reader is a case that its name describes.
example: terragrunt-basic
repository: octo-org/shop
showEnvironment: true
stacks:
  - {path: 'sources/*', tool: terragrunt}
  - {path: 'readers/*', tool: terragrunt}
steps:
  - write: backend.hcl
    text: |
      remote_state {
        backend  = "local"
        generate = { path = "backend.tf", if_exists = "overwrite" }
        config   = { path = "${get_parent_terragrunt_dir()}/states/${basename(get_terragrunt_dir())}.tfstate" }
      }
  - {write: module.hcl, text: 'terraform { source = "../../modules/part" }'}

  # Stacks whose outputs are read
  - write: sources/pending/terragrunt.hcl
    text: &own-code 'include { path = "../../backend.hcl" }'
  - write: sources/pending/main.tf
    text: |
      output "stable" { value = "same" }
      output "changing" { value = "new" }
      output "added" { value = "new" }
  - write: states/pending.tfstate
    text: >-
      {"version": 4, "serial": 1, "lineage": "pending", "outputs": {"stable": {"value": "same", "type": "string"},
      "changing": {"value": "old", "type": "string"}}}
  # Its preview fails, because the module's variables have no values.
  - write: sources/broken/terragrunt.hcl
    text: &part 'include { path = "../../root.hcl" }'
  - write: states/broken.tfstate
    text: &deployed >-
      {"version": 4, "serial": 1, "lineage": "deployed", "outputs": {"id": {"value": "a", "type": "string"},
      "ports": {"value": {"web": 80}, "type": ["map", "number"]}}}

  # Units that are no stacks
  - {write: others/undeployed/terragrunt.hcl, text: *part}
  - {write: others/empty/terragrunt.hcl, text: *own-code}
  - {write: others/empty/main.tf, text: '# no outputs'}
  - {write: others/no-outputs/terragrunt.hcl, text: *part}
  - write: states/no-outputs.tfstate
    text: >-
      {"version": 4, "serial": 1, "lineage": "no-outputs", "resources": [{"mode": "managed", "type": "terraform_data",
      "name": "part", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "a"}}]}]}
  - {write: others/secret/terragrunt.hcl, text: *part}
  - write: states/secret.tfstate
    text: >-
      {"version": 4, "serial": 1, "lineage": "secret", "outputs": {"id": {"value": "plain-output", "type": "string"},
      "token": {"value": "CANARY-secret-of-no-stack", "type": "string", "sensitive": true}}}

  - write: readers/waits-for-many/terragrunt.hcl
    text: |
      dependency "pending" { config_path = "../../sources/pending" }
      dependency "all_of_pending" { config_path = "../../sources/pending" }
      dependency "broken" { config_path = "../../sources/broken" }
      dependency "unused" { config_path = "../../others/undeployed" }
      dependency "empty" { config_path = "../../others/empty" }
      dependency "deployed" { config_path = "../../others/secret" }
      inputs = {
        pending = [dependency.pending.outputs.stable, dependency.pending.outputs.changing, dependency.pending.outputs.added]
        all     = dependency.all_of_pending.outputs
        broken  = [dependency.broken.outputs.id, dependency.broken.outputs.absent]
        empty   = dependency.empty.outputs.named
      }
  - write: readers/uses-what-is-there/terragrunt.hcl
    text: |
      include { path = "../../root.hcl" }
      dependency "pending" { config_path = "../../sources/pending" }
      dependency "broken" { config_path = "../../sources/broken" }
      dependency "unused_empty" { config_path = "../../others/empty" }
      dependency "unused_no_outputs" { config_path = "../../others/no-outputs" }
      dependency "all" { config_path = "../../others/secret" }
      dependencies { paths = ["../../others/undeployed"] }
      inputs = {
        name   = "${dependency.pending.outputs.stable}-${dependency.broken.outputs.id}"
        parent = "from-${lookup(dependency.all.outputs, "id")}"
      }
  - write: readers/uses-nothing-of-broken/terragrunt.hcl
    text: |
      include { path = "../../root.hcl" }
      dependency "broken" {
        config_path                             = "../../sources/broken"
        mock_outputs_allowed_terraform_commands = ["plan"]
      }
      inputs = { name = "case" }
  - write: readers/mock-of-broken/terragrunt.hcl
    text: |
      dependency "broken" {
        config_path  = "../../sources/broken"
        mock_outputs = { ports = { ssh = 22 } }
        mock_outputs_merge_strategy_with_state = "deep_map_only"
      }
      inputs = { ports = dependency.broken.outputs.ports }
  - write: readers/all-of-no-outputs/terragrunt.hcl
    text: |
      dependency "none" { config_path = "../../others/no-outputs" }
      inputs = { all = dependency.none.outputs }
  - write: readers/absent-and-known-error/terragrunt.hcl
    text: |
      dependency "other" { config_path = "../../others/secret" }
      inputs = { name = try(dependency.other.outputs.absent, ""), parent = get_env("ABSENT") }
  - write: readers/absent-and-no-backend/terragrunt.hcl
    text: |
      include { path = "../../module.hcl" }
      dependency "other" { config_path = "../../others/secret" }
      inputs = { name = try(dependency.other.outputs.absent, "") }
  - write: readers/render-fails-while-waiting/terragrunt.hcl
    text: |
      dependency "empty" {
        config_path = "../../others/empty"
        enabled     = true
      }
      terraform_binary = file("written-by-the-dependency.txt")
  - write: readers/path-depends-on-command/terragrunt.hcl
    text: |
      dependency "other" {
        config_path = get_terraform_command() == "render" ? "../../others/empty" : "../../others/secret"
      }

  # Sources that can't be read
  - {write: others/first/terragrunt.hcl, text: 'dependencies { paths = ["../second"] }'}
  - {write: others/second/terragrunt.hcl, text: 'dependencies { paths = ["../third"] }'}
  - {write: others/third/terragrunt.hcl, text: 'dependencies { paths = ["../first"] }'}
  - {write: readers/of-a-cycle/terragrunt.hcl, text: 'dependencies { paths = ["../../others/first"] }'}
  - write: others/unset-variable/terragrunt.hcl
    text: &unset 'inputs = { name = get_env("ABSENT") }'
  - {write: sources/unset-variable/terragrunt.hcl, text: *unset}
  - write: readers/of-unreadable-unit/terragrunt.hcl
    text: 'dependency "a" { config_path = "../../others/unset-variable" }'
  - write: readers/of-unreadable-stack/terragrunt.hcl
    text: 'dependency "a" { config_path = "../../sources/unset-variable" }'

  # Sources whose own dependencies are not deployed
  - write: others/made-up/terragrunt.hcl
    text: |
      include { path = "../../root.hcl" }
      dependency "a" { config_path = "../undeployed" }
      dependency "whole" { config_path = "../secret" }
      inputs = {
        nested = [dependency.a.outputs.net.zone.name, dependency.a.outputs.net.id, dependency.a.outputs.db.host]
        flat   = [dependency.a.outputs.id, dependency.whole.outputs, dependency.whole.outputs.id]
      }
  - write: others/needs-its-mock/terragrunt.hcl
    text: |
      include { path = "../../root.hcl" }
      dependency "a" {
        config_path  = "../undeployed"
        mock_outputs = { port = 1 }
      }
      inputs = { port = dependency.a.outputs.port + 1 }
  - write: others/needs-a-number/terragrunt.hcl
    text: |
      include { path = "../../root.hcl" }
      dependency "a" { config_path = "../undeployed" }
      inputs = { port = dependency.a.outputs.port + 1 }
  - write: others/lacks-an-output/terragrunt.hcl
    text: |
      include { path = "../../root.hcl" }
      dependency "a" { config_path = "../secret" }
      inputs = { name = dependency.a.outputs.absent }
  - write: others/after-an-empty-unit/terragrunt.hcl
    text: |
      include { path = "../../root.hcl" }
      dependency "a" { config_path = "../empty" }
      dependency "b" { config_path = "../state-not-known-yet" }
  - write: others/state-not-known-yet/terragrunt.hcl
    text: |
      dependency "a" { config_path = "../undeployed" }
      generate "backend" {
        path      = "backend.tf"
        if_exists = "overwrite"
        contents  = "terraform {\n backend \"local\" { path = \"/${dependency.a.outputs.id}\" }\n}"
      }
  - write: readers/of-units-that-wait/terragrunt.hcl
    text: |
      dependency "a" { config_path = "../../others/made-up" }
      dependency "b" { config_path = "../../others/needs-its-mock" }
      dependency "c" { config_path = "../../others/needs-a-number" }
      dependency "d" { config_path = "../../others/lacks-an-output" }
      dependency "e" { config_path = "../../others/after-an-empty-unit" }

  # Terragrunt evaluates a source in full, and asks for its dependencies too, unless its backend is plain.
  - write: others/plain-backend/terragrunt.hcl
    text: |
      include { path = "../../root.hcl" }
      dependency "a" { config_path = "../../sources/broken" }
      generate "no-state" {
        path      = "note.txt"
        if_exists = "overwrite"
        contents  = dependency.a.outputs.id
      }
  - write: others/not-optimised/terragrunt.hcl
    text: |
      include { path = "../../root.hcl" }
      dependency "a" { config_path = "../no-outputs" }
      remote_state {
        backend  = "local"
        generate = { path = "backend.tf", if_exists = "overwrite" }
        config   = { path = "${get_terragrunt_dir()}/own.tfstate" }
        disable_dependency_optimization = true
      }
  - write: others/state-from-output/terragrunt.hcl
    text: |
      include { path = "../../module.hcl" }
      dependency "a" { config_path = "../secret" }
      generate "state" {
        path      = "state.tf"
        if_exists = "overwrite"
        contents  = <<-END
          terraform {
            backend "local" { path = "${get_terragrunt_dir()}/${dependency.a.outputs.id}.tfstate" }
          }
        END
      }
  - write: others/attribute/terragrunt.hcl
    text: |
      include { path = "../../module.hcl" }
      remote_state = {
        backend  = "local"
        generate = { path = "backend.tf", if_exists = "overwrite" }
        config   = { path = "${get_terragrunt_dir()}/own.tfstate" }
      }
  - write: others/json/terragrunt.hcl.json
    text: |
      {"terraform": {"source": "../../modules/part"}, "remote_state": {"backend": "local",
       "generate": {"path": "backend.tf", "if_exists": "overwrite"}, "config": {"path": "${get_terragrunt_dir()}/own.tfstate"}}}
  - {write: others/backend-in-code/terragrunt.hcl.json, text: '{"inputs": {"text": "no such block"}}'}
  - {write: others/backend-in-code/main.tf, text: "terraform {\n  backend \"inmem\" {}\n}\n"}
  - write: readers/of-odd-backends/terragrunt.hcl
    text: |
      include { path = "../../module.hcl" }
      dependency "a" { config_path = "../../others/plain-backend" }
      dependency "b" { config_path = "../../others/not-optimised" }
      dependency "c" { config_path = "../../others/state-from-output" }
      dependency "d" { config_path = "../../others/attribute" }
      dependency "e" { config_path = "../../others/json" }
      dependency "f" { config_path = "../../others/backend-in-code" }
  - {write: states/plain-backend.tfstate, text: *deployed}
  - {write: others/not-optimised/own.tfstate, text: *deployed}
  - {write: others/state-from-output/plain-output.tfstate, text: *deployed}
  - {write: others/attribute/own.tfstate, text: *deployed}
  - {write: others/json/own.tfstate, text: *deployed}
  - preview: recorded

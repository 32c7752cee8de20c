description: >-
  Drift, diff, a deploy that moved and one that fails, settings of the job, and destroys beside other stacks.
example: terragrunt-basic
repository: octo-org/shop
showEnvironment: true
stacks:
  - {path: live/network, tool: terragrunt}
  - {path: takes-output, tool: terragrunt, set: {name: {stack: live/network, output: id}}}
  - {path: fails, tool: terragrunt}
steps:
  - {write: takes-output/terragrunt.hcl, text: 'include { path = "../root.hcl" }'}
  - write: fails/terragrunt.hcl
    text: |
      include { path = "../root.hcl" }
      generate "check" {
        path      = "check.tf"
        if_exists = "overwrite"
        contents  = "locals { number = tonumber(terraform_data.part.output) }"
      }
      inputs = { name = "no-number" }
  - {deploy: arranged, stack: live/network}
  - {drift: recorded, stack: live/network}
  - {diff: recorded, stack: takes-output}
  - {deploy: recorded, name: moved, stack: takes-output, hash: '0123456789abcdef'}
  - {deploy: recorded, name: fails, stack: fails}

  # The source was not previewed in this job, so only a probe tells that its output is to come.
  - {edit: modules/part/main.tf, old: 'output "id"', new: "output \"zone\" { value = \"north\" }\noutput \"id\""}
  - {edit: live/database/terragrunt.hcl, old: outputs.id, new: outputs.zone}
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: live/network, tool: terragrunt}
        - {path: live/database, tool: terragrunt}
        - {path: live/network, name: no-unit, tool: terraform, destroy: true}
  - {write: live/network/main.tf.json, text: '{}'}
  - {preview: recorded, name: probe, stack: live/database}

  # Settings of the job
  - write: sluiceway.yaml
    text: 'stacks: [{path: cases/*, tool: terragrunt}]'
  - write: cases/workspace-has-directory/terragrunt.hcl
    text: |
      terraform { source = "../../modules/part" }
      terraform_binary = "overridden-by-the-job"
      remote_state {
        backend  = "local"
        generate = { path = "backend.tf", if_exists = "overwrite" }
        config   = { workspace_dir = "${get_terragrunt_dir()}/workspaces" }
      }
  - {write: cases/workspace-has-only-path/terragrunt.hcl, text: 'include { path = "../../root.hcl" }'}
  - {preview: recorded, name: workspace, environment: {TF_WORKSPACE: blue, TG_TF_PATH: terraform}}
  - preview: recorded
    name: credentials-fail
    stack: cases/workspace-has-only-path
    environment: {TG_AUTH_PROVIDER_CMD: 'false', TERRAGRUNT_TFPATH: terraform}
  - remove: cases

  # A root module has the state of a unit.
  - {write: root-module/main.tf, text: "terraform {\n  backend \"local\" { path = \"../states/network.tfstate\" }\n}\n"}
  - {write: other-module/main.tf, text: '# has its own state'}
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: live/network, tool: terragrunt}
        - {path: other-module, tool: terraform}
        - {path: root-module, name: living, tool: terraform}
        - {path: root-module, name: retired, tool: terraform, destroy: true}
  - {preview: recorded, name: state-of-root-module, stack: live/network}

  # Destroys. The living unit has the lineage "copied", the object "kept", and a data source "read".
  - write: living/terragrunt.hcl
    text: &unit |
      include { path = find_in_parent_folders("root.hcl") }
      inputs = { name = "case" }
  - write: states/living.tfstate
    text: >-
      {"version": 4, "serial": 1, "lineage": "copied", "resources": [{"mode": "managed", "type": "terraform_data",
      "name": "part", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "kept"}}]},
      {"mode": "data", "type": "terraform_data", "name": "read", "provider": "provider[\"terraform.io/builtin/terraform\"]",
      "instances": [{"attributes": {"id": "own"}}]}]}
  - {write: gone/other-objects/terragrunt.hcl, text: *unit}
  - write: states/other-objects.tfstate
    text: &own >-
      {"version": 4, "serial": 1, "lineage": "copied", "resources": [{"mode": "managed", "type": "terraform_data",
      "name": "part", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "own"}}]}]}
  - {write: gone/other-lineage/terragrunt.hcl, text: *unit}
  - write: states/other-lineage.tfstate
    text: >-
      {"version": 4, "serial": 1, "lineage": "other", "resources": [{"mode": "managed", "type": "terraform_data",
      "name": "part", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "kept"}}]}]}
  # It has the same name, and so the same state.
  - {write: gone/living/terragrunt.hcl, text: *unit}
  - {write: gone/prevented/terragrunt.hcl, text: 'prevent_destroy = true'}
  - {write: gone/excluded/terragrunt.hcl, text: "exclude {\n  if = true\n  actions = [\"destroy\"]\n}"}
  - write: gone/waits-with-objects/terragrunt.hcl
    text: |
      include { path = find_in_parent_folders("root.hcl") }
      dependency "a" { config_path = "../../undeployed" }
      inputs = { name = dependency.a.outputs.id }
  - {write: states/waits-with-objects.tfstate, text: *own}
  - write: gone/waits-for-its-state/terragrunt.hcl
    text: |
      dependency "a" { config_path = "../../undeployed" }
      remote_state {
        backend = "local"
        config  = { path = "/${dependency.a.outputs.id}" }
      }
  - {write: undeployed/terragrunt.hcl, text: *unit}
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: gone/other-objects, tool: terragrunt, destroy: true}
        - {path: gone/other-lineage, tool: terragrunt, destroy: true}
        - {path: gone/living, tool: terragrunt, destroy: true}
        - {path: gone/prevented, tool: terragrunt, destroy: true}
        - {path: gone/excluded, tool: terragrunt, destroy: true}
        - {path: gone/directory-removed, tool: terragrunt, destroy: true}
        - {path: gone/waits-with-objects, tool: terragrunt, destroy: true}
        - {path: gone/waits-for-its-state, tool: terragrunt, destroy: true}
        - {path: living, tool: terragrunt}
  - {preview: recorded, name: destroys}
  - {write: damaged/terragrunt.hcl, text: *unit}
  - {write: states/damaged.tfstate, text: 'no state'}
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: gone/other-objects, tool: terragrunt, destroy: true}
        - {path: other-module, tool: terraform, name: first, id: a-root-module}
        - {path: damaged, tool: terragrunt}
  - {deploy: recorded, name: beside-damaged-state, stack: gone/other-objects}
  - {write: damaged/terragrunt.hcl, text: 'inputs = { name = get_env("ABSENT") }'}
  - {preview: recorded, name: beside-unknown-state, stack: gone/other-objects}

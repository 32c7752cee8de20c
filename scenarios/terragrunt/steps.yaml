description: >-
  Drift, diff, a deploy that moved and one that fails, and settings of the job.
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

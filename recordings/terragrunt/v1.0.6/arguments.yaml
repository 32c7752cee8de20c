format: 2
scenario: arguments
description: 'Hooks, extra arguments, programs and backends: what goes through Terragrunt, what the tool is given, and what an approval covers. Each unit is a case that its name describes.'
repository: octo-org/shop
cluster: none
versions: {terragrunt: v1.0.6}
digest: sha256:70cc8afbfb6828353c0e0c65ff7d558bf6a0422abc85709ad99f5b9c64a9f749
scenario_digest: sha256:00d912eb07a399961d9079f445dc41c3
steps:
- preview: preview
  files:
    '.git/HEAD': |
      ref: refs/heads/main
    cases/depends-on-command/terragrunt.hcl: |
      include { path = find_in_parent_folders("root.hcl") }
      terraform_binary = "terraform"
      inputs = { name = "case", unused = get_terraform_command() }
    cases/direct/terragrunt.hcl: |
      include {
        path           = find_in_parent_folders("root.hcl")
        merge_strategy = "deep"
      }
      # In a comment, run_cmd is no call.
      prevent_destroy = true
      exclude {
        if      = true
        actions = ["destroy"]
      }
      terraform {
        extra_arguments "variables" {
          commands           = ["plan"]
          arguments          = ["-input=false", "-no-color"]
          required_var_files = [find_in_parent_folders("required.tfvars")]
          optional_var_files = [find_in_parent_folders("optional.tfvars"), "absent.tfvars"]
          env_vars = {
            PLAN_TOKEN = "CANARY-secret-for-plan", TF_VAR_password = "no-credential", REGION = "north"
            TF_LOG = "trace", TF_LOG_CORE = "trace", TF_TEMP_LOG_PATH = "log"
          }
        }
        extra_arguments "speed" {
          commands  = ["plan", "apply"]
          arguments = ["-parallelism=3", "-compact-warnings"]
        }
        extra_arguments "apply" {
          commands = ["apply"]
          env_vars = { APPLY_TOKEN = "CANARY-secret-for-apply" }
        }
        before_hook "other-command" {
          commands = ["validate"]
          execute  = ["false"]
        }
      }
      inputs = { unused = "same-as-in-the-job" }
    cases/empty-unknown-block/terragrunt.hcl: |
      include { path = "../../module.hcl" }
      errors {}
    cases/excluded-from-init/terragrunt.hcl: |
      exclude {
        if      = true
        actions = ["init"]
      }
    cases/failure-ignored/terragrunt.hcl: |
      include {
        path           = find_in_parent_folders("root.hcl")
        merge_strategy = "deep"
      }
      errors {
        ignore "all" { ignorable_errors = [".*"] }
      }
      terraform {
        before_hook "lint" {
          commands = ["plan"]
          execute  = ["true"]
        }
      }
    cases/failure-of-hook-ignored/terragrunt.hcl: |
      include {
        path           = find_in_parent_folders("root.hcl")
        merge_strategy = "deep"
      }
      errors {
        ignore "all" { ignorable_errors = [".*"] }
      }
      terraform {
        before_hook "keeps-the-tool-from-running" {
          commands = ["plan"]
          execute  = ["false"]
        }
      }
    cases/flag-for-apply/terragrunt.hcl: |
      exclude {
        if      = false
        actions = ["all"]
      }
      terraform {
        extra_arguments "more" {
          commands  = ["apply"]
          arguments = ["-parallelism=2"]
          env_vars  = { TF_CLI_ARGS = "-replace=a.b" }
        }
      }
    cases/hooks/terragrunt.hcl: |
      include { path = "../../module.hcl" }
      remote_state {
        backend = "local"
        config  = { path = "${get_terragrunt_dir()}/own.tfstate" }
      }
      generate "backend" {
        path              = "backend.tf.json"
        if_exists         = "overwrite"
        disable_signature = true
        contents          = jsonencode({ terraform = { backend = { local = {} } }, locals = { beside = 1 } })
      }
      generate "variables" {
        path      = "variables.tf"
        if_exists = "overwrite"
        contents  = <<-END
          terraform { required_version = ">= 1" }
          variable "hidden" { sensitive = true }
          variable "directory" {}
        END
      }
      terraform {
        before_hook "e-on-init" {
          commands = ["init"]
          execute  = ["/bin/sh", "${get_terragrunt_dir()}/../../scripts/check.sh", "../../scripts/report.txt",
            "../../scripts/check.ps1"]
        }
        before_hook "d-on-read" {
          commands = ["terragrunt-read-config"]
          execute  = ["true"]
        }
        before_hook "a-switched-off" {
          commands = ["plan"]
          execute  = ["false"]
          if       = false
        }
        after_hook "c-on-apply" {
          commands = ["apply", "get"]
          execute  = ["true"]
        }
        error_hook "b-on-error" {
          commands  = ["apply"]
          execute   = ["true"]
          on_errors = [".*"]
        }
      }
      inputs = { team = "shop", name = "hooks", hidden = "CANARY-secret-input", directory = get_terragrunt_dir() }
    cases/json-names-run-cmd/terragrunt.hcl.json: |-
      {"include": {"root": {"path": "../../root.hcl"}}, "inputs": {"name": "run_cmd"}}
    cases/migrates-by-variable/terragrunt.hcl: |
      terraform {
        extra_arguments "more" {
          commands = ["init"]
          env_vars = { TF_CLI_ARGS_init = "-migrate-state" }
        }
      }
    cases/nested-too-deeply/terragrunt.hcl: |
      prevent_destroy = false
      inputs = { deep = jsondecode(join("", concat([for _ in range(199) : "["], [for _ in range(199) : "]"]))) }
    cases/no-address-1/terragrunt.hcl: |-
      terraform { source = "../../modules/partial" }
    cases/no-address-2/terragrunt.hcl: |-
      terraform { source = "../../modules/partial" }
    cases/order-of-blocks-matters/terragrunt.hcl: |
      include {
        path           = find_in_parent_folders("root.hcl")
        merge_strategy = "deep"
      }
      terraform {
        extra_arguments "flags" {
          commands  = ["plan"]
          arguments = ["-parallelism=2", "-var=name=flag"]
        }
        extra_arguments "variables" {
          commands = ["plan"]
          env_vars = { TF_VAR_parent = "variable" }
        }
        extra_arguments "every-idle-command" {
          commands  = ["init", "get", "validate", "providers", "graph"]
          arguments = ["-no-color"]
        }
        extra_arguments "backend" {
          commands  = ["init"]
          arguments = ["-backend-config=path=${get_terragrunt_dir()}/from-flag.tfstate"]
          env_vars  = { INIT_TOKEN = "CANARY-secret-for-init" }
        }
      }
    cases/plain-blocks-need-no-render/terragrunt.hcl: |
      download_dir                  = "unused"
      terraform_version_constraint  = ">= 1"
      terraform {
        source                   = "../../modules/part"
        include_in_copy          = []
        exclude_from_copy        = []
        copy_terraform_lock_file = false
      }
      remote_state {
        backend      = "local"
        disable_init = false
        config       = { path = "relative.tfstate", password = "CANARY-secret=with=signs" }
      }
      catalog { urls = [] }
      generate "backend" {
        path      = "backend.tf"
        if_exists = "overwrite"
        contents  = "terraform {\n backend \"local\" {}\n}"
      }
    cases/program-is-no-tool/terragrunt.hcl: |-
      terraform_binary = "../../../../../../../../../../../../../../../../bin/echo"
    cases/program-missing/terragrunt.hcl: |-
      terraform_binary = "absent"
    cases/state-path-has-a-tab/terragrunt.hcl: |
      include { path = "../../module.hcl" }
      remote_state {
        backend  = "local"
        generate = { path = "backend.tf", if_exists = "overwrite" }
        config   = { path = "${get_terragrunt_dir()}/a\tb.tfstate" }
      }
    cases/tool-and-hook-fail/terragrunt.hcl: |
      include {
        path           = find_in_parent_folders("root.hcl")
        merge_strategy = "deep"
      }
      terraform {
        after_hook "report" {
          commands     = ["plan"]
          execute      = ["false"]
          run_on_error = true
        }
      }
      generate "error" {
        path      = "error.tf"
        if_exists = "overwrite"
        contents  = "locals { number = tonumber(var.name) }"
      }
      inputs = { name = "no-number" }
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
    module.hcl: |-
      terraform { source = "../../modules/part" }
    modules/part/main.tf: |
      variable "team" { type = string }
      variable "name" { type = string }
      variable "parent" { default = "none" }

      resource "terraform_data" "part" {
        input = "${var.team}: ${var.name} in ${var.parent}"
      }

      output "id" { value = "${var.name}-1" }
    modules/partial/main.tf: |
      terraform {
        backend "http" {}
      }
    optional.tfvars: |-
      parent = "optional"
    required.tfvars: |-
      name = "required"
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
    scripts/check.ps1: |-
      Write-Output checked
    scripts/check.sh: |-
      echo checked
    scripts/report.txt: |-
      A hook may write this file.
    sluiceway.yaml: |
      stacks:
      - path: cases/*
        tool: terragrunt
  commands:
  - run: git --no-optional-locks -c safe.directory=<root> -c core.fsmonitor=false ls-files -z --stage -v
    stdout: "\
      H 100644 9e89448379c634f104de866a4b0cfa1c64d1015d 0\tcases/depends-on-command/terragrunt.hcl\u0000H 100644 6ef59bc3ea904ad6c48d5baacbd3a3b3072d5ea9 0\tcases/direct/terragrunt.hcl\u0000H 100644 9cb1e0ed70610ce206f1926492aa758bdfdfb0ea 0\tcases/empty-unknown-block/terragrunt.hcl\u0000H 100644 867f37cf510a3872d244bf5660b960bfa62e6332 0\tcases/excluded-from-init/terragrunt.hcl\u0000H 100644 8d85ed2b262aaa934fce21e8767f8acfb0bd8dcf 0\tcases/failure-ignored/terragrunt.hcl\u0000H 100644 6add9dc0291af9f7102d2e60b71057a65cbe4efa 0\tcases/failure-of-hook-ignored/terragrunt.hcl\u0000H 100644 736fc2b8b3046ab037abcf1078c2ecc46330e7f9 0\tcases/flag-for-apply/terragrunt.hcl\u0000H 100644 d23a9a8ec687f1ae96be2dcd291001bdc1e49e72 0\tcases/hooks/terragrunt.hcl\u0000H 100644 53211d1accbca8a5eac3cc9735ce9365f843237b 0\tcases/json-names-run-cmd/terragrunt.hcl.json\u0000H 100644 5809dafa90a41a71cb0bf9962b1bd58c8ad024e0 0\tcases/migrates-by-variable/terragrunt.hcl\u0000H 100644 02438317263a42d3cc4e644c97a19e77149dad0d 0\tcases/nested-too-deeply/terragrunt.hcl\u0000H 100644 cf60153639f60b9645a3827e83a5bec81bb38c10 0\tcases/no-address-1/terragrunt.hcl\u0000H 100644 cf60153639f60b9645a3827e83a5bec81bb38c10 0\tcases/no-address-2/terragrunt.hcl\u0000H 100644 ba12a2e65ee5dbfc949097d3049e5ca8b3b8d152 0\tcases/order-of-blocks-matters/terragrunt.hcl\u0000H 100644 709115633b2e15725109858f7e5274bc9340f528 0\tcases/plain-blocks-need-no-render/terragrunt.hcl\u0000H 100644 3bf85d57573ee0256f5531d734c4cf562fc1e035 0\tcases/program-is-no-tool/terragrunt.hcl\u0000H 100644 9364d44e719d8310d265ab07b18e78bfbb2bba83 0\tcases/program-missing/terragrunt.hcl\u0000H 100644 9db0a1d2ce03b83fd14b1365f63438bce1abe976 0\tcases/state-path-has-a-tab/terragrunt.hcl\u0000H 100644 ae7ac4ca5c9abad6714c834ee71ce957dedb3abe 0\tcases/tool-and-hook-fail/terragrunt.hcl\u0000H 100644 884d8dc018bbce5c1e674067946b921150a5b908 0\tlive/app/terragrunt.hcl\u0000H 100644 cfe9f1f7cb3c3280b7e10768d67ca6ce8ef7784d 0\tlive/database/terragrunt.hcl\u0000H 100644 eae9cf083f83db22234fc07d28cb1ee112b6b2ba 0\tlive/network/terragrunt.hcl\u0000H 100644 b21bd1e7d2aac36bf2c1b2569fce2dca5ebb7c78 0\tmodule.hcl\u0000H 100644 463e6c2ffe182942077ad7dbf0c1532ad67c6765 0\tmodules/part/main.tf\u0000H 100644 1736bf13b6ce62319d00b07243000e4ffea76c3d 0\tmodules/partial/main.tf\u0000H 100644 fb15acbe7bb4a21bb3a306ab39345abbadc31a2f 0\toptional.tfvars\u0000H 100644 5d874437746f40d7654478f0b22718f76718f38f 0\trequired.tfvars\u0000H 100644 a86da8c87c0930e273fb4c377ded06f8f585c5cb 0\troot.hcl\u0000H 100644 b6a7718ef611c5aac18f70a6c5b310d634f510f4 0\tscripts/check.ps1\u0000H 100644 9b1dcf0fd23499973b6e9a76599b45d9cba41c9d 0\tscripts/check.sh\u0000H 100644 fe5d306b80db61f42d179ce1bb134f14003b3720 0\tscripts/report.txt\u0000H 100644 fb88c755432c4484ed7030aa921c43b0f7797ffc 0\tsluiceway.yaml\u0000"
  - run: git --no-optional-locks -c safe.directory=<root> -c core.fsmonitor=false status --porcelain -z --untracked-files=no --no-renames --ignore-submodules=untracked
  - run: terragrunt --version
    stdout: &output |
      terragrunt version latest
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/depends-on-command
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"name":"case","team":"shop","unused":"render"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/states/depends-on-command.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"terraform","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terraform -version
    in: <root>/cases/depends-on-command
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: &output-2 |
      Terraform v1.15.5
      on linux_amd64
  - run: terragrunt run -- init
    in: <root>/cases/depends-on-command
    stdout: |2

      ==> file <==
      {"directory": "unit-1/source/part", "backend": [], "environment": {"TF_VAR_name": "case", "TF_VAR_team": "shop", "TF_VAR_unused": "same-as-in-the-job"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/depends-on-command.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terragrunt run -- init -input=false -no-color
    in: <root>/cases/depends-on-command
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: &run |
      Initializing provider plugins found in the configuration...
      - terraform.io/builtin/terraform is built in to Terraform

      Initializing the backend...

      Successfully configured the backend "local"! Terraform will automatically
      use this backend unless the backend configuration changes.



      Terraform has been successfully initialized!
  - run: terragrunt run -- plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/depends-on-command
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: &run-2 |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"terraform_data.part: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"terraform.ui","@timestamp":"<time>","outputs":{"id":{"sensitive":false,"action":"create"}},"type":"outputs"}
  - run: terragrunt run -- plan -input=false -no-color -json -refresh=true -lock=false -out=<plan-refreshed>
    in: <root>/cases/depends-on-command
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: *run-2
  - run: terraform show -json <plan-refreshed>
    in: <root>/cases/depends-on-command
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.15.5","variables":{"name":{"value":"case"},"parent":{"value":"none"},"team":{"value":"shop"}},"planned_values":{"outputs":{"id":{"sensitive":false,"type":"string","value":"case-1"}},"root_module":{"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"shop: case in none","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":"shop: case in none","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}}],"output_changes":{"id":{"actions":["create"],"before":null,"after":"case-1","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.15.5","values":{"outputs":{"id":{"sensitive":false,"value":"case-1","type":"string"}},"root_module":{}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"id":{"expression":{"references":["var.name"]}}},"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_config_key":"terraform","expressions":{"input":{"references":["var.team","var.name","var.parent"]}},"schema_version":0}],"variables":{"name":{},"parent":{"default":"none"},"team":{}}}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/direct
    stdout: &render |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","exclude":{"actions":["destroy"],"exclude_dependencies":false,"if":true,"no_run":false},"feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"team":"shop","unused":"same-as-in-the-job"},"locals":null,"prevent_destroy":true,"remote_state":{"backend":"local","config":{"path":"<root>/states/direct.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{"other-command":{"commands":["validate"],"execute":["false"],"if":null,"name":"other-command","run_on_error":null,"suppress_stdout":null,"working_dir":null}},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{"apply":{"arguments":null,"commands":["apply"],"env_vars":{"APPLY_TOKEN":"CANARY-secret-for-apply"},"name":"apply","optional_var_files":null,"required_var_files":null},"speed":{"arguments":["-parallelism=3","-compact-warnings"],"commands":["plan","apply"],"env_vars":null,"name":"speed","optional_var_files":null,"required_var_files":null},"variables":{"arguments":["-input=false","-no-color"],"commands":["plan"],"env_vars":{"PLAN_TOKEN":"CANARY-secret-for-plan","REGION":"north","TF_LOG":"trace","TF_LOG_CORE":"trace","TF_TEMP_LOG_PATH":"log","TF_VAR_password":"no-credential"},"name":"variables","optional_var_files":["<root>/optional.tfvars","absent.tfvars"],"required_var_files":["<root>/required.tfvars"]}},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: tofu -version
    in: <root>/cases/direct
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    exit: null
    stderr: &output-3 |-
      tofu: not found on PATH
  - run: terraform -version
    in: <root>/cases/direct
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *output-2
  - run: terragrunt run -- init
    in: <root>/cases/direct
    stdout: &run-3 |2

      ==> file <==
      {"directory": "unit-2/source/part", "backend": [], "environment": {"TF_VAR_team": "shop", "TF_VAR_unused": "same-as-in-the-job"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/direct.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/cases/direct
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *run
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/direct
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *run-2
  - run: terraform plan -input=false -no-color -json -refresh=true -lock=false -out=<plan-refreshed>
    in: <root>/cases/direct
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *run-2
  - run: terraform show -json <plan-refreshed>
    in: <root>/cases/direct
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &show |
      {"format_version":"1.2","terraform_version":"1.15.5","variables":{"name":{"value":"required"},"parent":{"value":"optional"},"team":{"value":"shop"}},"planned_values":{"outputs":{"id":{"sensitive":false,"type":"string","value":"required-1"}},"root_module":{"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"shop: required in optional","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":"shop: required in optional","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}}],"output_changes":{"id":{"actions":["create"],"before":null,"after":"required-1","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.15.5","values":{"outputs":{"id":{"sensitive":false,"value":"required-1","type":"string"}},"root_module":{}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"id":{"expression":{"references":["var.name"]}}},"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_config_key":"terraform","expressions":{"input":{"references":["var.team","var.name","var.parent"]}},"schema_version":0}],"variables":{"name":{},"parent":{"default":"none"},"team":{}}}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/empty-unknown-block
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","errors":{"retry":null},"feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":null,"locals":null,"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"../../modules/part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/cases/empty-unknown-block
    stdout: |2

      ==> file <==
      {"directory": "unit-3/source", "backend": [], "environment": {"TF_VAR_unused": "same-as-in-the-job"}, "null_inputs": "", "code": {"main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/excluded-from-init
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","exclude":{"actions":["init"],"exclude_dependencies":false,"if":true,"no_run":false},"feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":null,"locals":null,"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/failure-ignored
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","errors":{"ignore":[{"ignorable_errors":[".*"],"message":"","name":"all","signals":{}}],"retry":null},"feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"team":"shop"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/states/failure-ignored.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{"lint":{"commands":["plan"],"execute":["true"],"if":null,"name":"lint","run_on_error":null,"suppress_stdout":null,"working_dir":null}},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/cases/failure-ignored
    stdout: |2

      ==> file <==
      {"directory": "unit-4/source/part", "backend": [], "environment": {"TF_VAR_team": "shop", "TF_VAR_unused": "same-as-in-the-job"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/failure-ignored.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/cases/failure-ignored
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *run
  - run: terragrunt run -- plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/failure-ignored
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"error","@message":"Error: No value for required variable","@module":"terraform.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No value for required variable","detail":"The root module input variable \"name\" is not set, and has no default value. Use a -var or -var-file command line argument to provide a value for this variable.","range":{"filename":"main.tf","start":{"line":2,"column":1,"byte":34},"end":{"line":2,"column":16,"byte":49}},"snippet":{"context":null,"code":"variable \"name\" { type = string }","start_line":2,"highlight_start_offset":0,"highlight_end_offset":15,"values":[]}},"type":"diagnostic"}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/failure-of-hook-ignored
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","errors":{"ignore":[{"ignorable_errors":[".*"],"message":"","name":"all","signals":{}}],"retry":null},"feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"team":"shop"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/states/failure-of-hook-ignored.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{"keeps-the-tool-from-running":{"commands":["plan"],"execute":["false"],"if":null,"name":"keeps-the-tool-from-running","run_on_error":null,"suppress_stdout":null,"working_dir":null}},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/cases/failure-of-hook-ignored
    stdout: |2

      ==> file <==
      {"directory": "unit-5/source/part", "backend": [], "environment": {"TF_VAR_team": "shop", "TF_VAR_unused": "same-as-in-the-job"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/failure-of-hook-ignored.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/cases/failure-of-hook-ignored
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *run
  - run: terragrunt run -- plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/failure-of-hook-ignored
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stderr: |
      Hook "keeps-the-tool-from-running" (command: false) exited with non-zero exit code 1
      Errors encountered running before_hooks. Not running 'terraform'.
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/flag-for-apply
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","exclude":{"actions":["all"],"exclude_dependencies":false,"if":false,"no_run":false},"feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":null,"locals":null,"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{"more":{"arguments":["-parallelism=2"],"commands":["apply"],"env_vars":{"TF_CLI_ARGS":"-replace=a.b"},"name":"more","optional_var_files":null,"required_var_files":null}},"include_in_copy":null,"source":null},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/hooks
    stdout: &render-2 |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{"backend":{"comment_prefix":"# ","contents":"{\"locals\":{\"beside\":1},\"terraform\":{\"backend\":{\"local\":{}}}}","disable":false,"disable_signature":true,"hcl_fmt":null,"if_disabled":"skip","if_exists":"overwrite","path":"backend.tf.json"},"variables":{"comment_prefix":"# ","contents":"terraform { required_version = \"\u003e= 1\" }\nvariable \"hidden\" { sensitive = true }\nvariable \"directory\" {}\n","disable":false,"disable_signature":false,"hcl_fmt":null,"if_disabled":"skip","if_exists":"overwrite","path":"variables.tf"}},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"directory":"<root>/cases/hooks","hidden":"CANARY-secret-input","name":"hooks","team":"shop"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/cases/hooks/own.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":null},"terraform":{"after_hook":{"c-on-apply":{"commands":["apply","get"],"execute":["true"],"if":null,"name":"c-on-apply","run_on_error":null,"suppress_stdout":null,"working_dir":null}},"before_hook":{"a-switched-off":{"commands":["plan"],"execute":["false"],"if":false,"name":"a-switched-off","run_on_error":null,"suppress_stdout":null,"working_dir":null},"d-on-read":{"commands":["terragrunt-read-config"],"execute":["true"],"if":null,"name":"d-on-read","run_on_error":null,"suppress_stdout":null,"working_dir":null},"e-on-init":{"commands":["init"],"execute":["/bin/sh","<root>/cases/hooks/../../scripts/check.sh","../../scripts/report.txt","../../scripts/check.ps1"],"if":null,"name":"e-on-init","run_on_error":null,"suppress_stdout":null,"working_dir":null}},"copy_terraform_lock_file":null,"error_hook":{"b-on-error":{"commands":["apply"],"execute":["true"],"name":"b-on-error","on_errors":[".*"],"suppress_stdout":null,"working_dir":null}},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"../../modules/part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- validate
    in: <root>/cases/hooks
    stdout: &run-4 |2

      ==> file <==
      {"directory": "unit-6/source", "backend": [], "environment": {"TF_VAR_directory": "<root>/cases/hooks", "TF_VAR_hidden": "CANARY-secret-input", "TF_VAR_name": "hooks", "TF_VAR_team": "shop", "TF_VAR_unused": "same-as-in-the-job"}, "null_inputs": "", "code": {"backend.tf.json": "{\"locals\":{\"beside\":1},\"terraform\":{\"backend\":{\"local\":{}}}}", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n", "variables.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform { required_version = \">= 1\" }\nvariable \"hidden\" { sensitive = true }\nvariable \"directory\" {}\n"}}
  - run: terragrunt run -- init -input=false -no-color
    in: <root>/cases/hooks
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: &run-5 |
      checked
      Initializing provider plugins found in the configuration...
      - terraform.io/builtin/terraform is built in to Terraform

      Initializing the backend...

      Successfully configured the backend "local"! Terraform will automatically
      use this backend unless the backend configuration changes.



      Terraform has been successfully initialized!
  - run: terragrunt run -- plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/hooks
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: *run-2
  - run: terragrunt run -- plan -input=false -no-color -json -refresh=true -lock=false -out=<plan-refreshed>
    in: <root>/cases/hooks
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: *run-2
  - run: terraform show -json <plan-refreshed>
    in: <root>/cases/hooks
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &show-2 |
      {"format_version":"1.2","terraform_version":"1.15.5","variables":{"directory":{"value":"<root>/cases/hooks"},"hidden":{"value":"CANARY-secret-input"},"name":{"value":"hooks"},"parent":{"value":"none"},"team":{"value":"shop"}},"planned_values":{"outputs":{"id":{"sensitive":false,"type":"string","value":"hooks-1"}},"root_module":{"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"shop: hooks in none","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":"shop: hooks in none","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}}],"output_changes":{"id":{"actions":["create"],"before":null,"after":"hooks-1","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.15.5","values":{"outputs":{"id":{"sensitive":false,"value":"hooks-1","type":"string"}},"root_module":{}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"id":{"expression":{"references":["var.name"]}}},"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_config_key":"terraform","expressions":{"input":{"references":["var.team","var.name","var.parent"]}},"schema_version":0}],"variables":{"directory":{},"hidden":{"sensitive":true},"name":{},"parent":{"default":"none"},"team":{}}}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}
  - run: terragrunt find --json --dependencies --include --reading '--filter={./cases/json-names-run-cmd}'
    stdout: |
      []
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/json-names-run-cmd
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"name":"run_cmd","team":"shop"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/states/json-names-run-cmd.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/cases/json-names-run-cmd
    stdout: |2

      ==> file <==
      {"directory": "unit-7/source/part", "backend": [], "environment": {"TF_VAR_name": "run_cmd", "TF_VAR_team": "shop", "TF_VAR_unused": "same-as-in-the-job"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/json-names-run-cmd.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/cases/json-names-run-cmd
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *run
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/json-names-run-cmd
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *run-2
  - run: terraform plan -input=false -no-color -json -refresh=true -lock=false -out=<plan-refreshed>
    in: <root>/cases/json-names-run-cmd
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *run-2
  - run: terraform show -json <plan-refreshed>
    in: <root>/cases/json-names-run-cmd
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.15.5","variables":{"name":{"value":"run_cmd"},"parent":{"value":"none"},"team":{"value":"shop"}},"planned_values":{"outputs":{"id":{"sensitive":false,"type":"string","value":"run_cmd-1"}},"root_module":{"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"shop: run_cmd in none","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":"shop: run_cmd in none","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}}],"output_changes":{"id":{"actions":["create"],"before":null,"after":"run_cmd-1","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.15.5","values":{"outputs":{"id":{"sensitive":false,"value":"run_cmd-1","type":"string"}},"root_module":{}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"id":{"expression":{"references":["var.name"]}}},"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_config_key":"terraform","expressions":{"input":{"references":["var.team","var.name","var.parent"]}},"schema_version":0}],"variables":{"name":{},"parent":{"default":"none"},"team":{}}}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/migrates-by-variable
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":null,"locals":null,"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{"more":{"arguments":null,"commands":["init"],"env_vars":{"TF_CLI_ARGS_init":"-migrate-state"},"name":"more","optional_var_files":null,"required_var_files":null}},"include_in_copy":null,"source":null},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/nested-too-deeply
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"deep":[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]},"locals":null,"prevent_destroy":false,"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/cases/no-address-1
    stdout: |2

      ==> file <==
      {"directory": "unit-8/source", "backend": [], "environment": {"TF_VAR_unused": "same-as-in-the-job"}, "null_inputs": "", "code": {"main.tf": "terraform {\n  backend \"http\" {}\n}\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/cases/no-address-1
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: &init |+
      Initializing provider plugins found in the configuration...

      Initializing the backend...

    stderr: &init-2 |2+

      Error: address argument is required

  - run: terragrunt run -- init
    in: <root>/cases/no-address-2
    stdout: |2

      ==> file <==
      {"directory": "unit-9/source", "backend": [], "environment": {"TF_VAR_unused": "same-as-in-the-job"}, "null_inputs": "", "code": {"main.tf": "terraform {\n  backend \"http\" {}\n}\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/cases/no-address-2
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *init
    stderr: *init-2
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/order-of-blocks-matters
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"team":"shop"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/states/order-of-blocks-matters.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{"backend":{"arguments":["-backend-config=path=<root>/cases/order-of-blocks-matters/from-flag.tfstate"],"commands":["init"],"env_vars":{"INIT_TOKEN":"CANARY-secret-for-init"},"name":"backend","optional_var_files":null,"required_var_files":null},"every-idle-command":{"arguments":["-no-color"],"commands":["init","get","validate","providers","graph"],"env_vars":null,"name":"every-idle-command","optional_var_files":null,"required_var_files":null},"flags":{"arguments":["-parallelism=2","-var=name=flag"],"commands":["plan"],"env_vars":null,"name":"flags","optional_var_files":null,"required_var_files":null},"variables":{"arguments":null,"commands":["plan"],"env_vars":{"TF_VAR_parent":"variable"},"name":"variables","optional_var_files":null,"required_var_files":null}},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- get
    in: <root>/cases/order-of-blocks-matters
    stdout: |2

      ==> file <==
      {"directory": "unit-10/source/part", "backend": [], "environment": {"TF_VAR_team": "shop", "TF_VAR_unused": "same-as-in-the-job"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/order-of-blocks-matters.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terragrunt run -- init -input=false -no-color
    in: <root>/cases/order-of-blocks-matters
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: *run
  - run: terragrunt run -- plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/order-of-blocks-matters
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: *run-2
  - run: terragrunt run -- plan -input=false -no-color -json -refresh=true -lock=false -out=<plan-refreshed>
    in: <root>/cases/order-of-blocks-matters
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: *run-2
  - run: terraform show -json <plan-refreshed>
    in: <root>/cases/order-of-blocks-matters
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.15.5","variables":{"name":{"value":"flag"},"parent":{"value":"variable"},"team":{"value":"shop"}},"planned_values":{"outputs":{"id":{"sensitive":false,"type":"string","value":"flag-1"}},"root_module":{"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"shop: flag in variable","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":"shop: flag in variable","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}}],"output_changes":{"id":{"actions":["create"],"before":null,"after":"flag-1","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.15.5","values":{"outputs":{"id":{"sensitive":false,"value":"flag-1","type":"string"}},"root_module":{}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"id":{"expression":{"references":["var.name"]}}},"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_config_key":"terraform","expressions":{"input":{"references":["var.team","var.name","var.parent"]}},"schema_version":0}],"variables":{"name":{},"parent":{"default":"none"},"team":{}}}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}
  - run: terragrunt run -- init
    in: <root>/cases/plain-blocks-need-no-render
    stdout: |2

      ==> file <==
      {"directory": "unit-11/source", "backend": ["-backend-config=password=CANARY-secret=with=signs", "-backend-config=path=relative.tfstate"], "environment": {"TF_VAR_unused": "same-as-in-the-job"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {}\n}", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/program-is-no-tool
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":null,"locals":null,"terraform_binary":"../../../../../../../../../../../../../../../../bin/echo","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: <root>/cases/program-is-no-tool/../../../../../../../../../../../../../../../../bin/echo -version
    in: <root>/cases/program-is-no-tool
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: |
      -version
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/program-missing
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":null,"locals":null,"terraform_binary":"absent","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: absent -version
    in: <root>/cases/program-missing
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    exit: null
    stderr: |-
      absent: not found on PATH
  - run: terragrunt run -- init
    in: <root>/cases/state-path-has-a-tab
    stdout: |2

      ==> file <==
      {"directory": "unit-12/source", "backend": [], "environment": {"TF_VAR_unused": "same-as-in-the-job"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/cases/state-path-has-a-tab/a\\tb.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/tool-and-hook-fail
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{"error":{"comment_prefix":"# ","contents":"locals { number = tonumber(var.name) }","disable":false,"disable_signature":false,"hcl_fmt":null,"if_disabled":"skip","if_exists":"overwrite","path":"error.tf"}},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"name":"no-number","team":"shop"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/states/tool-and-hook-fail.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{"report":{"commands":["plan"],"execute":["false"],"if":null,"name":"report","run_on_error":true,"suppress_stdout":null,"working_dir":null}},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/cases/tool-and-hook-fail
    stdout: |2

      ==> file <==
      {"directory": "unit-13/source/part", "backend": [], "environment": {"TF_VAR_name": "no-number", "TF_VAR_team": "shop", "TF_VAR_unused": "same-as-in-the-job"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/tool-and-hook-fail.tfstate\"\n  }\n}\n", "error.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nlocals { number = tonumber(var.name) }", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/cases/tool-and-hook-fail
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *run
  - run: terragrunt run -- plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/tool-and-hook-fail
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"terraform_data.part: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"terraform.ui","@timestamp":"<time>","outputs":{"id":{"sensitive":false,"action":"create"}},"type":"outputs"}
      {"@level":"error","@message":"Error: Invalid function argument","@module":"terraform.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Invalid function argument","detail":"Invalid value for \"v\" parameter: cannot convert \"no-number\" to number; given string must be a decimal representation of a number.","range":{"filename":"error.tf","start":{"line":2,"column":28,"byte":76},"end":{"line":2,"column":36,"byte":84}},"snippet":{"context":"locals","code":"locals { number = tonumber(var.name) }","start_line":2,"highlight_start_offset":27,"highlight_end_offset":35,"values":[{"traversal":"var.name","statement":"is \"no-number\""}],"function_call":{"called_as":"tonumber","signature":{"name":"tonumber","params":[{"name":"v","type":"dynamic"}],"return_type":"number"}}}},"type":"diagnostic"}
    stderr: |+
      Hook "report" (command: false) exited with non-zero exit code 1
      2 errors occurred:

      * Failed to execute "<private>/tool plan -input=false -no-color -json -refresh=false -lock=false -out=<plan> -no-color" in <root>/cases/tool-and-hook-fail
        
        exit status 1

      * Failed to execute "false" in <root>/cases/tool-and-hook-fail
        
        exit status 1

  - run: terraform state pull
    in: <root>/cases/tool-and-hook-fail
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
- deploy: deploy
  files:
    sluiceway.yaml: |-
      stacks: [{path: cases/direct, tool: terragrunt}, {path: cases/hooks, tool: terragrunt}]
  commands:
  - run: git --no-optional-locks -c safe.directory=<root> -c core.fsmonitor=false ls-files -z --stage -v
    stdout: "\
      H 100644 9e89448379c634f104de866a4b0cfa1c64d1015d 0\tcases/depends-on-command/terragrunt.hcl\u0000H 100644 6ef59bc3ea904ad6c48d5baacbd3a3b3072d5ea9 0\tcases/direct/terragrunt.hcl\u0000H 100644 9cb1e0ed70610ce206f1926492aa758bdfdfb0ea 0\tcases/empty-unknown-block/terragrunt.hcl\u0000H 100644 867f37cf510a3872d244bf5660b960bfa62e6332 0\tcases/excluded-from-init/terragrunt.hcl\u0000H 100644 8d85ed2b262aaa934fce21e8767f8acfb0bd8dcf 0\tcases/failure-ignored/terragrunt.hcl\u0000H 100644 6add9dc0291af9f7102d2e60b71057a65cbe4efa 0\tcases/failure-of-hook-ignored/terragrunt.hcl\u0000H 100644 736fc2b8b3046ab037abcf1078c2ecc46330e7f9 0\tcases/flag-for-apply/terragrunt.hcl\u0000H 100644 d23a9a8ec687f1ae96be2dcd291001bdc1e49e72 0\tcases/hooks/terragrunt.hcl\u0000H 100644 53211d1accbca8a5eac3cc9735ce9365f843237b 0\tcases/json-names-run-cmd/terragrunt.hcl.json\u0000H 100644 5809dafa90a41a71cb0bf9962b1bd58c8ad024e0 0\tcases/migrates-by-variable/terragrunt.hcl\u0000H 100644 02438317263a42d3cc4e644c97a19e77149dad0d 0\tcases/nested-too-deeply/terragrunt.hcl\u0000H 100644 cf60153639f60b9645a3827e83a5bec81bb38c10 0\tcases/no-address-1/terragrunt.hcl\u0000H 100644 cf60153639f60b9645a3827e83a5bec81bb38c10 0\tcases/no-address-2/terragrunt.hcl\u0000H 100644 ba12a2e65ee5dbfc949097d3049e5ca8b3b8d152 0\tcases/order-of-blocks-matters/terragrunt.hcl\u0000H 100644 709115633b2e15725109858f7e5274bc9340f528 0\tcases/plain-blocks-need-no-render/terragrunt.hcl\u0000H 100644 3bf85d57573ee0256f5531d734c4cf562fc1e035 0\tcases/program-is-no-tool/terragrunt.hcl\u0000H 100644 9364d44e719d8310d265ab07b18e78bfbb2bba83 0\tcases/program-missing/terragrunt.hcl\u0000H 100644 9db0a1d2ce03b83fd14b1365f63438bce1abe976 0\tcases/state-path-has-a-tab/terragrunt.hcl\u0000H 100644 ae7ac4ca5c9abad6714c834ee71ce957dedb3abe 0\tcases/tool-and-hook-fail/terragrunt.hcl\u0000H 100644 884d8dc018bbce5c1e674067946b921150a5b908 0\tlive/app/terragrunt.hcl\u0000H 100644 cfe9f1f7cb3c3280b7e10768d67ca6ce8ef7784d 0\tlive/database/terragrunt.hcl\u0000H 100644 eae9cf083f83db22234fc07d28cb1ee112b6b2ba 0\tlive/network/terragrunt.hcl\u0000H 100644 b21bd1e7d2aac36bf2c1b2569fce2dca5ebb7c78 0\tmodule.hcl\u0000H 100644 463e6c2ffe182942077ad7dbf0c1532ad67c6765 0\tmodules/part/main.tf\u0000H 100644 1736bf13b6ce62319d00b07243000e4ffea76c3d 0\tmodules/partial/main.tf\u0000H 100644 fb15acbe7bb4a21bb3a306ab39345abbadc31a2f 0\toptional.tfvars\u0000H 100644 5d874437746f40d7654478f0b22718f76718f38f 0\trequired.tfvars\u0000H 100644 a86da8c87c0930e273fb4c377ded06f8f585c5cb 0\troot.hcl\u0000H 100644 b6a7718ef611c5aac18f70a6c5b310d634f510f4 0\tscripts/check.ps1\u0000H 100644 9b1dcf0fd23499973b6e9a76599b45d9cba41c9d 0\tscripts/check.sh\u0000H 100644 fe5d306b80db61f42d179ce1bb134f14003b3720 0\tscripts/report.txt\u0000H 100644 e8e3babdfcb9a5bb2b0415b1987d244547447fc5 0\tsluiceway.yaml\u0000"
  - run: git --no-optional-locks -c safe.directory=<root> -c core.fsmonitor=false status --porcelain -z --untracked-files=no --no-renames --ignore-submodules=untracked
  - run: terragrunt --version
    stdout: *output
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/direct
    stdout: *render
  - run: tofu -version
    in: <root>/cases/direct
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    exit: null
    stderr: *output-3
  - run: terraform -version
    in: <root>/cases/direct
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *output-2
  - run: terragrunt run -- init
    in: <root>/cases/direct
    stdout: *run-3
  - run: terraform init -input=false -no-color
    in: <root>/cases/direct
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *run
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/direct
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *run-2
  - run: terraform plan -input=false -no-color -json -refresh=true -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/cases/direct
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *run-2
  - run: terraform show -json <plan-refreshed>
    in: <root>/cases/direct
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *show
  - run: terraform apply -input=false -no-color -json -lock-timeout=5m <plan-refreshed>
    in: <root>/cases/direct
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"terraform_data.part: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.part: Creating...","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"terraform_data.part: Creation complete after <took> [id=<id-1>]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"create","id_key":"id","id_value":"<id-1>","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"Apply complete! Resources: 1 added, 0 changed, 0 destroyed.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"apply"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"terraform.ui","@timestamp":"<time>","outputs":{"id":{"sensitive":false,"type":"string","value":"required-1"}},"type":"outputs"}
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/hooks
    stdout: *render-2
  - run: terragrunt run -- validate
    in: <root>/cases/hooks
    stdout: *run-4
  - run: terragrunt run -- init -input=false -no-color
    in: <root>/cases/hooks
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: *run-5
  - run: terragrunt run -- plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/hooks
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: *run-2
  - run: terragrunt run -- plan -input=false -no-color -json -refresh=true -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/cases/hooks
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: *run-2
  - run: terraform show -json <plan-refreshed>
    in: <root>/cases/hooks
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *show-2
  - run: terragrunt run -- apply -input=false -no-color -json -lock-timeout=5m <plan-refreshed>
    in: <root>/cases/hooks
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <private>/module/88083d95b7b0/data, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"terraform_data.part: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.part: Creating...","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"terraform_data.part: Creation complete after <took> [id=<id-2>]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"create","id_key":"id","id_value":"<id-2>","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"Apply complete! Resources: 1 added, 0 changed, 0 destroyed.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"apply"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"terraform.ui","@timestamp":"<time>","outputs":{"id":{"sensitive":false,"type":"string","value":"hooks-1"}},"type":"outputs"}

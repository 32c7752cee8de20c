format: 2
scenario: sealed-in-git
description: 'The files that an approval covers in a git checkout: what git tracks in the modules, and what the code names, tracked or not. Git ignores all that is called "untracked". The hash changes if a file that says "left out" is taken.'
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:953105c06e9bf517328e8779018f2d938987e26d0fc205a847a84574aaa00462
scenario_digest: sha256:a85db542e7899ea1a655af9d04970d39
steps:
- deploy: deploy
  files:
    '.git/HEAD': |
      ref: refs/heads/main
    '.gitignore': |
      *untracked*
      .terraform/
    envs/main.tf: |-
      # A stack above does not take the files of the stacks below.
    envs/notes.txt: |-
      left out
    envs/shop/.terraform/sluiceway/693c39b51374/modules/fetched/data.txt: |-
      counts
    envs/shop/.terraform/sluiceway/693c39b51374/modules/fetched/main.tf: |-
      output "name" { value = "net" }
    envs/shop/.terraform/sluiceway/693c39b51374/modules/modules.json: |
      {"Modules": [
        {"Key": "", "Source": "", "Dir": "."},
        {"Key": "fetched", "Source": "git::file:///absent/net.git", "Dir": ".terraform/sluiceway/693c39b51374/modules/fetched"}]}
    envs/shop/__pycache__/a.pyc: |-
      left out
    envs/shop/app.yaml: |-
      {apiVersion: v1, kind: ConfigMap, metadata: {name: app}}
    envs/shop/bare/a.txt: |-
      counts
    envs/shop/bare/untracked.txt: |-
      left out
    envs/shop/deep/report.txt: |-
      counts
    envs/shop/main.tf: |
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
    envs/shop/nested/library/main.tf: |-
      # A module of this stack.
    envs/shop/nested/library/notes.txt: |-
      counts
    envs/shop/nested/main.tf: |-
      # Another stack.
    envs/shop/nested/notes.txt: |-
      left out
    envs/shop/notes.txt: |-
      counts
    envs/shop/old.tfstate.1: |-
      left out
    envs/shop/other.tfvars: |-
      left out
    envs/shop/test.json: |-
      left out
    envs/shop/test.json.backup: |-
      left out
    envs/shop/untracked.key: |-
      counts
    envs/shop/untracked.sh: |-
      counts
    envs/shop/untracked.txt: |-
      left out
    explicit/a.tfvars: |-
      counts
    explicit/untracked.txt: |-
      counts
    keys/ca.pem: |-
      counts
    keys/other.pem: |-
      left out
    keys/untracked-read.pem: |-
      named by a provider
    keys/untracked.pem: |-
      named by a provider
    modules/notes.txt: |-
      left out
    modules/part/README.md: |-
      counts
    modules/part/deep/a.txt: |-
      counts
    modules/part/main.tf: |-
      output "name" { value = "part" }
    modules/part/untracked.txt: |-
      left out
    notes.adoc: |-
      left out
    patterns/untracked.txt: |-
      counts
    picks/main.tf: |-
      # See below.
    scripts/other.sh: |-
      left out
    scripts/run.sh: |-
      . untracked-library.sh
    scripts/untracked-library.sh: |-
      counts
    sluiceway.yaml: |
      stacks:
      - path: envs/shop
        name: prod
        tool: opentofu
        options:
          backendConfig:
            path: prod.json
      - path: envs/shop
        name: test
        tool: opentofu
        options:
          backendConfig:
            path: test.json
      - path: envs/shop
        name: manifests
        tool: kubectl
      - path: envs/shop/nested
        tool: opentofu
      - path: envs
        tool: opentofu
      - path: whole/app
        tool: opentofu
        options:
          localState: true
      - path: picks
        tool: opentofu
    top.cfg: |-
      counts
    whole/app/main.tf: |-
      # See below.
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: &version |
      {
        "terraform_version": "1.12.6",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color -backend-config=path=prod.json
    in: <root>/envs/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...

      Successfully configured the backend "local"! OpenTofu will automatically
      use this backend unless the backend configuration changes.
      Initializing modules...
      - in_other_stack in nested/library
      - part in ../../modules/part

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/envs/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.above_the_checkout: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.above_the_checkout","module":"","resource":"terraform_data.above_the_checkout","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"above_the_checkout","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.commands: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.commands","module":"","resource":"terraform_data.commands","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"commands","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.reads: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.reads","module":"","resource":"terraform_data.reads","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"reads","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.unknown_directory: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.unknown_directory","module":"","resource":"terraform_data.unknown_directory","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"unknown_directory","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.unknown_path: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.unknown_path","module":"","resource":"terraform_data.unknown_path","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"unknown_path","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 5 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":5,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/envs/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &show |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"root_module":{"resources":[{"address":"terraform_data.above_the_checkout","mode":"managed","type":"terraform_data","name":"above_the_checkout","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.commands","mode":"managed","type":"terraform_data","name":"commands","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.reads","mode":"managed","type":"terraform_data","name":"reads","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.unknown_directory","mode":"managed","type":"terraform_data","name":"unknown_directory","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.unknown_path","mode":"managed","type":"terraform_data","name":"unknown_path","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.above_the_checkout","mode":"managed","type":"terraform_data","name":"above_the_checkout","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}},{"address":"terraform_data.commands","mode":"managed","type":"terraform_data","name":"commands","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}},{"address":"terraform_data.reads","mode":"managed","type":"terraform_data","name":"reads","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}},{"address":"terraform_data.unknown_directory","mode":"managed","type":"terraform_data","name":"unknown_directory","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}},{"address":"terraform_data.unknown_path","mode":"managed","type":"terraform_data","name":"unknown_path","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}}],"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"},"terraform.files":{"name":"terraform","full_name":"terraform.io/builtin/terraform","alias":"files"}},"root_module":{"resources":[{"address":"terraform_data.above_the_checkout","mode":"managed","type":"terraform_data","name":"above_the_checkout","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{}}}],"schema_version":0},{"address":"terraform_data.commands","mode":"managed","type":"terraform_data","name":"commands","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"constant_value":"sh untracked.sh ../../scripts/run.sh; cp -r bare ../../explicit/ .. ../.. ../../.. ../../modules/part/"}}}],"schema_version":0},{"address":"terraform_data.reads","mode":"managed","type":"terraform_data","name":"reads","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"references":["path.module"]}}}],"schema_version":0},{"address":"terraform_data.unknown_directory","mode":"managed","type":"terraform_data","name":"unknown_directory","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{}}}],"schema_version":0},{"address":"terraform_data.unknown_path","mode":"managed","type":"terraform_data","name":"unknown_path","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{}}}],"schema_version":0}],"module_calls":{"fetched":{"source":"git::file:///absent/net.git","module":{"outputs":{"name":{"expression":{"constant_value":"net"}}}}},"in_other_stack":{"source":"./nested/library","module":{}},"part":{"source":"../../modules/part","module":{"outputs":{"name":{"expression":{"constant_value":"part"}}}}}}}},"timestamp":"<time>","errored":false}
  - run: git -c safe.directory=<root> -c core.fsmonitor=false --literal-pathspecs ls-files -z --recurse-submodules -- keys
    stdout: &ls-files "\
      keys/ca.pem\u0000keys/other.pem\u0000"
  - run: git -c safe.directory=<root> -c core.fsmonitor=false --literal-pathspecs ls-files -z --recurse-submodules -- .
    stdout: &ls-files-2 "\
      .gitignore\u0000envs/main.tf\u0000envs/notes.txt\u0000envs/shop/__pycache__/a.pyc\u0000envs/shop/app.yaml\u0000envs/shop/bare/a.txt\u0000envs/shop/deep/report.txt\u0000envs/shop/main.tf\u0000envs/shop/nested/library/main.tf\u0000envs/shop/nested/library/notes.txt\u0000envs/shop/nested/main.tf\u0000envs/shop/nested/notes.txt\u0000envs/shop/notes.txt\u0000envs/shop/old.tfstate.1\u0000envs/shop/other.tfvars\u0000envs/shop/test.json\u0000envs/shop/test.json.backup\u0000explicit/a.tfvars\u0000keys/ca.pem\u0000keys/other.pem\u0000modules/notes.txt\u0000modules/part/README.md\u0000modules/part/deep/a.txt\u0000modules/part/main.tf\u0000notes.adoc\u0000picks/main.tf\u0000scripts/other.sh\u0000scripts/run.sh\u0000sluiceway.yaml\u0000top.cfg\u0000whole/app/main.tf\u0000"
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-again>
    in: <root>/envs/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: tofu show -json <plan-again>
    in: <root>/envs/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *show
  - run: git -c safe.directory=<root> -c core.fsmonitor=false --literal-pathspecs ls-files -z --recurse-submodules -- keys
    stdout: *ls-files
  - run: git -c safe.directory=<root> -c core.fsmonitor=false --literal-pathspecs ls-files -z --recurse-submodules -- .
    stdout: *ls-files-2
- preview: parent-directory
  files:
    whole/Makefile: |-
      counts
    whole/app/main.tf: |
      resource "terraform_data" "build" {
        provisioner "local-exec" {
          command     = "make"
          working_dir = ".."
        }
      }
    whole/source/main.c: |-
      counts
    whole/untracked.o: |-
      left out
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/whole/app
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/whole/app
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan-2 |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.build: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.build","module":"","resource":"terraform_data.build","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"build","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/whole/app
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan-2
  - run: tofu show -json <plan-refreshed>
    in: <root>/whole/app
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"root_module":{"resources":[{"address":"terraform_data.build","mode":"managed","type":"terraform_data","name":"build","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.build","mode":"managed","type":"terraform_data","name":"build","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}}],"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.build","mode":"managed","type":"terraform_data","name":"build","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"constant_value":"make"},"working_dir":{"constant_value":".."}}}],"schema_version":0}]}},"timestamp":"<time>","errored":false}
  - run: git -c safe.directory=<root> -c core.fsmonitor=false --literal-pathspecs ls-files -z --recurse-submodules -- whole
    stdout: "\
      whole/Makefile\u0000whole/app/main.tf\u0000whole/source/main.c\u0000"
- preview: picked-modules
  files:
    picks/main.tf: |
      variable "kind" {}
      module "above" { source = "../../${var.kind}" }
      module "beside" { source = "../../elsewhere/${var.kind}" }
      module "inside" { source = "../modules/${var.kind}" }
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version

format: 2
scenario: init-files
description: Where fetched modules are kept, when a local backend with workspaces is set up before init, and what the log keeps of the errors of init. Each stack is a case, and its name says which.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:5b5d7ad81c9cfa565ddd62c73f6bf4f00f726b6a41939d90c77e85810c0d0f65
scenario_digest: sha256:1c70b2e8fe4d2bd5687ed26eb11f5987
steps:
- preview: preview
  files:
    empty.tfvars: |-
      # empty
    function-error-without-secret/main.tf: |
      variable "port" { default = "no-number" }
      terraform {
        backend "http" { address = parseint(var.port, 10) }
      }
    function-error-without-secret/terraform.tfstate.d/old/notes.txt: |-
      no state
    job.env: |-
      # empty
    local-default-path/main.tf: |
      terraform {
        backend "local" {}
      }
    local-default-path/terraform.tfstate: |-
      {"version": 4, "serial": 1, "lineage": "old", "resources": [], "outputs": {}}
    local-default-path/terraform.tfstate.d/old/terraform.tfstate: |-
      {"version": 4, "serial": 1, "lineage": "old", "resources": [], "outputs": {}}
    local-needs-migration/main.tf: |
      terraform {
        backend "local" {}
      }
    local-needs-migration/terraform.tfstate: |-
      {"version": 4, "serial": 1, "lineage": "old", "resources": [], "outputs": {"a": {"value": 1, "type": "number"}}}
    local-needs-migration/terraform.tfstate.d/old/notes.txt: |-
      no state
    local-no-settings/main.tf: |
      terraform {
        backend "local" {}
      }
    local-no-settings/terraform.tfstate: |-
      {"version": 4, "serial": 1, "lineage": "old", "resources": [], "outputs": {}}
    local-no-settings/terraform.tfstate.d/old/terraform.tfstate: |-
      {"version": 4, "serial": 1, "lineage": "old", "resources": [], "outputs": {}}
    local-other-directory/main.tf: |
      terraform {
        backend "local" {}
      }
    local-other-directory/terraform.tfstate.d/old/notes.txt: |-
      no state
    local-own-path/main.tf: |
      terraform {
        backend "local" {}
      }
    local-own-path/terraform.tfstate.d/old/terraform.tfstate: |-
      {"version": 4, "serial": 1, "lineage": "old", "resources": [], "outputs": {}}
    modules-apart/main.tf: |
      variable "name" { default = "net" }
      module "net" { source = "${abspath("..")}/${var.name}.tgz//net" }
    modules-replaced/.terraform/modules/modules.json: |
      {"Modules": [
        {"Key": "", "Source": "", "Dir": "."},
        {"Key": "stale", "Source": "git::file:///absent/old.git", "Dir": ".terraform/modules/stale"},
        {"Key": "valid", "Source": "git::file:///absent/net.git", "Dir": ".terraform/modules/valid"}]}
    modules-replaced/.terraform/modules/stale/old.tf: |-
      # old
    modules-replaced/.terraform/modules/valid/main.tf: |-
      # valid
    modules-replaced/main.tf: |
      module "stale" { source = "${abspath("..")}/net.tgz//net" }
      module "valid" { source = "git::file:///absent/net.git" }
      resource "terraform_data" "reader" { input = module.stale.directory }
    net.tgz: !!binary |
      H4sIAAAAAAAA/wEACP/3bmV0L21haW4udGYAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      ADAwMDA2NDQAMDAwMDAwMAAwMDAwMDAwADAwMDAwMDAwMDUyADAwMDAwMDAwMDAwADAxMDAwNwAg
      MAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAB1c3RhcgAwMAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAABvdXRwdXQgImRpcmVjdG9yeSIgeyB2YWx1ZSA9IHBhdGgubW9kdWxlIH0A
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAACoNARVAAgAAA==
    partial/main.tf: |
      terraform {
        backend "http" {}
      }
      module "absent" { source = "./absent" }
    sluiceway.yaml: |
      stacks:
      - path: modules-replaced
        tool: opentofu
        options:
          localState: true
      - path: modules-apart
        name: plain
        tool: opentofu
        options:
          localState: true
      - path: modules-apart
        name: with-settings
        tool: opentofu
        envFile: job.env
        options:
          localState: true
          workspace: other
          varFiles:
          - ../empty.tfvars
          backendConfigFiles:
          - ../empty.tfvars
        set:
          name: net
      - path: local-default-path
        tool: opentofu
        options:
          backendConfig:
            path: ./terraform.tfstate
            workspace_dir: ./terraform.tfstate.d
      - path: local-no-settings
        tool: opentofu
      - path: local-own-path
        tool: opentofu
        options:
          backendConfig:
            path: own.tfstate
      - path: local-needs-migration
        tool: opentofu
        options:
          backendConfig:
            path: own.tfstate
      - path: local-other-directory
        tool: opentofu
        options:
          backendConfig:
            workspace_dir: states
      - path: function-error-without-secret
        tool: opentofu
      - path: syntax-error-with-secret
        tool: opentofu
      - path: partial
        name: file-is-missing
        tool: opentofu
        options:
          varFiles:
          - absent.tfvars
      - path: partial
        name: module-is-missing
        tool: opentofu
    syntax-error-with-secret/a-errors.tf: |2








      variable { sensitive = true }
      module { source = "./a" }
      output {}
    syntax-error-with-secret/by-call.tf: |-
      locals { a = sensitive("CANARY-credentials-1") }
    syntax-error-with-secret/by-name-1.tf: |-
      locals { passphrase = "CANARY-credentials-2" }
    syntax-error-with-secret/by-name-2.tf: |-
      locals { secret = "CANARY-credentials-3" }
    syntax-error-with-secret/by-name-3.tf: |-
      locals { token_wo = "CANARY-credentials-4" }
    syntax-error-with-secret/by-name-4.tf: |-
      locals { apikey = "CANARY-credentials-5" }
    syntax-error-with-secret/main.tf: |
      locals {
        password = "CANARY-credentials-in-a-snippet" oops
      }
    syntax-error-with-secret/no-string.tf: |-
      locals { b = [sensitive(12345678), "only-beside-a-call"] }
    syntax-error-with-secret/session.tf: |-
      variable "session" { ephemeral = true }
    syntax-error-with-secret/terraform.tfvars.json: |-
      {"session": ["CANARY-credentials-6", "true", null]}
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: &version |
      {
        "terraform_version": "1.12.6",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color
    in: <root>/function-error-without-secret
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: &init |2

      Initializing the backend...
    stderr: |2+

      Error: Invalid function argument

        on main.tf line 3, in terraform:
         3:   backend "http" { address = parseint(var.port, 10) }
          ├────────────────
          │ while calling parseint(number, base)
          │ var.port is "no-number"

      Invalid value for "number" parameter: cannot parse "no-number" as a base 10
      integer.

  - run: tofu init -input=false -no-color -backend-config=path=./terraform.tfstate -backend-config=workspace_dir=./terraform.tfstate.d
    in: <root>/local-default-path
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init-2 |2

      Initializing the backend...

      Initializing provider plugins...

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/local-default-path
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu init -input=false -no-color -backend-config=path=own.tfstate
    in: <root>/local-needs-migration
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *init
    stderr: |2+

      Error: Error asking for state migration action: input is disabled


  - run: tofu init -input=false -no-color
    in: <root>/local-no-settings
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init-2
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/local-no-settings
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: tofu init -input=false -no-color -backend-config=workspace_dir=states
    in: <root>/local-other-directory
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...

      Successfully configured the backend "local"! OpenTofu will automatically
      use this backend unless the backend configuration changes.

      Initializing provider plugins...

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/local-other-directory
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: tofu init -input=false -no-color -backend-config=path=own.tfstate
    in: <root>/local-own-path
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init-2
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/local-own-path
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: tofu init -input=false -no-color
    in: <root>/modules-apart
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...
      Initializing modules...
      Downloading file://<root>/net.tgz for net...
      - net in <data>/modules/net/net

      Initializing provider plugins...

      OpenTofu has been successfully initialized!
    wrote:
      <data>/modules/modules.json: &file |-
        {"Modules":[{"Key":"","Source":"","Dir":"."},{"Key":"net","Source":"file://<root>/net.tgz//net","Dir":"<data>/modules/net/net"}]}
      <data>/modules/net/net/main.tf: &file-2 |-
        output "directory" { value = path.module }
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/modules-apart
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: tofu init -input=false -no-color -backend-config=../empty.tfvars -var-file=../empty.tfvars -var-file=<set>
    in: <root>/modules-apart
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: other}
    stdout: |2

      Initializing the backend...
      Initializing modules...
      Downloading file://<root>/net.tgz for net...
      - net in <data>/modules/net/net

      Initializing provider plugins...


      Warning: Missing backend configuration

      -backend-config was used without a "backend" block in the configuration.

      If you intended to override the default local backend configuration,
      no action is required, but you may add an explicit backend block to your
      configuration to clear this warning:

      terraform {
        backend "local" {}
      }

      However, if you intended to override a defined backend, please verify that
      the backend configuration is present and valid.


      OpenTofu has been successfully initialized!
    wrote:
      <data>/modules/modules.json: *file
      <data>/modules/net/net/main.tf: *file-2
      <root>/modules-apart/terraform.tfstate.d/other/: ''
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan> -var-file=../empty.tfvars -var-file=<set>
    in: <root>/modules-apart
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: other}
    stdout: *plan
  - run: tofu init -input=false -no-color
    in: <root>/modules-replaced
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...
      Initializing modules...
      Downloading file://<root>/net.tgz for stale...
      - stale in <data>/modules/stale/net

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu

      OpenTofu has been successfully initialized!
    wrote:
      <data>/modules/modules.json: |-
        {"Modules":[{"Key":"","Source":"","Dir":"."},{"Key":"stale","Source":"file://<root>/net.tgz//net","Dir":"<data>/modules/stale/net"},{"Key":"valid","Source":"git::file:///absent/net.git","Dir":".terraform/modules/valid"}]}
      <data>/modules/stale/net/main.tf: *file-2
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/modules-replaced
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan-2 |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.reader: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.reader","module":"","resource":"terraform_data.reader","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"reader","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/modules-replaced
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan-2
  - run: tofu show -json <plan-refreshed>
    in: <root>/modules-replaced
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"root_module":{"resources":[{"address":"terraform_data.reader","mode":"managed","type":"terraform_data","name":"reader","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":".terraform/modules/stale/net","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.reader","mode":"managed","type":"terraform_data","name":"reader","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":".terraform/modules/stale/net","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}}],"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.reader","mode":"managed","type":"terraform_data","name":"reader","provider_config_key":"terraform","expressions":{"input":{"references":["module.stale.directory","module.stale"]}},"schema_version":0}],"module_calls":{"stale":{"source":"<root>/net.tgz//net","module":{"outputs":{"directory":{"expression":{"references":["path.module"]}}}}},"valid":{"source":"git::file:///absent/net.git","module":{}}}}},"timestamp":"<time>","errored":false}
  - run: tofu init -input=false -no-color
    in: <root>/partial
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |2

      Initializing the backend...
      Initializing modules...
      - absent in 
    stderr: |2+

      Error: Unreadable module directory

      Unable to evaluate directory symlink: lstat absent: no such file or directory


      Error: Unreadable module directory

      The directory  could not be read for module "absent" at main.tf:4.

    wrote:
      <data>/modules/modules.json: |-
        {"Modules":[{"Key":"","Source":"","Dir":"."},{"Key":"absent","Source":"./absent","Dir":""}]}
  - run: tofu init -input=false -no-color
    in: <root>/syntax-error-with-secret
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stderr: |2+

      OpenTofu encountered problems during initialization, including problems
      with the configuration, described below.

      The OpenTofu configuration must be valid before initialization so that
      OpenTofu can determine which modules and providers need to be installed.

      Error: Missing name for variable

        on a-errors.tf line 9, in variable:
         9: variable { sensitive = true }

      All variable blocks must have 1 labels (name).


      Error: Missing name for module

        on a-errors.tf line 10, in module:
        10: module { source = "./a" }

      All module blocks must have 1 labels (name).


      Error: Missing name for output

        on a-errors.tf line 11, in output:
        11: output {}

      All output blocks must have 1 labels (name).


      Error: Missing newline after argument

        on main.tf line 2, in locals:
         2:   password = "CANARY-credentials-in-a-snippet" oops

      An argument definition must end with a newline.

- preview: force-copy
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version

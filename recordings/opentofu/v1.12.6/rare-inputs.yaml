format: 2
scenario: rare-inputs
description: Rare inputs of an approval, and an error without a location. Each stack is a case. A hash changes if a file that says "counts" is overlooked.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:826241810d0bc58d3e07bf96a80c63aeedaf180897f57e25aa591dddbed4a5e0
scenario_digest: sha256:7f6610054b6d92fe9c27dd88eaffa1de
steps:
- preview: preview
  files:
    '.git/HEAD': |
      ref: refs/heads/main
    '.gitignore': |
      *untracked*
      .terraform*
      *.tfstate*
    all-stated/assets/notes.txt: |-
      counts
    all-stated/main.tf: |
      variable "tags" { default = {} }
      resource "shelf_item" "drifted" { name = "drifted" }
    all-stated/new.tf: |
      resource "terraform_data" "db" { input = "assets" }
      output "id" { value = shelf_item.drifted.id }
    all-stated/providers.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
    other-state/main.tf: |
      terraform {
        backend "local" {}
      }
    outside.sh: |-
      counts
    outside/notes.txt: |-
      left out
    own-checkout/.git/HEAD: |
      ref: refs/heads/main
    own-checkout/__pycache__/notes.txt: |-
      left out
    own-checkout/main.tf: |
      resource "terraform_data" "db" {
        provisioner "local-exec" { command = "/bin/sh ../outside.sh ../outside/ __pycache__/" }
      }
    parent/named-twice/main.tf: |
      variable "parent" { default = ".." }
      resource "terraform_data" "db" {
        provisioner "local-exec" { command = "cd .." }
      }
    parent/notes.txt: |-
      counts
    provisioner/backend.tf: |
      terraform {
        backend "local" {}
      }
    provisioner/main.tf: |
      provider "shelf" { dir = fileexists(lower("A")) ? "" : null }
      resource "terraform_data" "db" {
        provisioner "local-exec" {
          command = "cat settings.json"
          environment = {
            unknown_directory = fileexists("${lower(".")}/untracked-${lower("A")}.txt")
            unknown_end       = fileexists("pla${lower("N")}")
          }
        }
      }
    provisioner/planets-untracked.txt: |-
      counts
    provisioner/providers.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
    provisioner/settings.json: |-
      counts
    provisioner/untracked-a.txt: |-
      counts
    sluiceway.yaml: |
      stacks:
      - path: provisioner
        tool: opentofu
        options:
          localState: true
      - path: other-state
        tool: opentofu
        options:
          backendConfig:
            path: settings.json
      - path: parent/named-twice
        tool: opentofu
        options:
          localState: true
      - path: own-checkout
        tool: opentofu
        options:
          localState: true
      - path: all-stated
        tool: opentofu
        options:
          localState: true
        set:
          tags:
            value:
              unset: null
      - path: unlocated-error
        tool: opentofu
        options:
          localState: true
    unlocated-error/main.tf: |
      variable "secret" {
        sensitive = true
        default   = "CANARY-credentials-variable"
      }
      resource "terraform_data" "none" { for_each = {} }
      import {
        for_each = {}
        to       = terraform_data.none[each.key]
        id       = upper(var.secret)
      }
    unlocated-error/providers.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
  commands:
  - run: git --no-optional-locks -c safe.directory=<root> -c core.fsmonitor=false ls-files -z --stage -v
    stdout: "\
      H 100644 b497945be47e8ca5eb00ff8ed4b53299cb3ba05b 0\t.gitignore\u0000H 100644 602ded9aabe5b2ca7667d3daa257c7dac67d3331 0\tall-stated/assets/notes.txt\u0000H 100644 052f27fbdae1d0e702ace8caa7e9a55cdfe95b2d 0\tall-stated/main.tf\u0000H 100644 f76806ed1921bd21420dd5e2fae80ec688c92b0c 0\tall-stated/new.tf\u0000H 100644 a18f3ca5a0d5f8c172c078ffec4929c86bccdee4 0\tall-stated/providers.tf\u0000H 100644 f966bbb9011a382f2809a23ed0b738c77729b81d 0\tother-state/main.tf\u0000H 100644 602ded9aabe5b2ca7667d3daa257c7dac67d3331 0\toutside.sh\u0000H 100644 77714b0f010889f0d47dc03e9ac4c0cb72396669 0\toutside/notes.txt\u0000H 100644 77714b0f010889f0d47dc03e9ac4c0cb72396669 0\town-checkout/__pycache__/notes.txt\u0000H 100644 e79df9bf90a07e69eac4cf32c525ed30084de6c3 0\town-checkout/main.tf\u0000H 100644 1cfae3f8f4ab2d7f8f91cf3a007105e58e7b61f3 0\tparent/named-twice/main.tf\u0000H 100644 602ded9aabe5b2ca7667d3daa257c7dac67d3331 0\tparent/notes.txt\u0000H 100644 f966bbb9011a382f2809a23ed0b738c77729b81d 0\tprovisioner/backend.tf\u0000H 100644 1a85ce6e060c910ed94704edbd335669ff51cebf 0\tprovisioner/main.tf\u0000H 100644 a18f3ca5a0d5f8c172c078ffec4929c86bccdee4 0\tprovisioner/providers.tf\u0000H 100644 602ded9aabe5b2ca7667d3daa257c7dac67d3331 0\tprovisioner/settings.json\u0000H 100644 a3164db9d0605be682c9b2a89ddb447534843363 0\tsluiceway.yaml\u0000H 100644 b9cb53c8e38660af0012d79a401c71fe16f35aba 0\tunlocated-error/main.tf\u0000H 100644 a18f3ca5a0d5f8c172c078ffec4929c86bccdee4 0\tunlocated-error/providers.tf\u0000"
  - run: git --no-optional-locks -c safe.directory=<root> -c core.fsmonitor=false status --porcelain -z --untracked-files=no --no-renames --ignore-submodules=untracked
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: |
      {
        "terraform_version": "1.12.6",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color -var-file=<set>
    in: <root>/all-stated
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu
      - Finding latest version of example.test/acme/shelf...
      - Installing example.test/acme/shelf v1.0.0...
      - Installed example.test/acme/shelf v1.0.0 (unauthenticated)

      OpenTofu has created a lock file .terraform.lock.hcl to record the provider
      selections it made above. Include this file in your version control repository
      so that OpenTofu can guarantee to make the same selections by default when
      you run "tofu init" in the future.


      Warning: Incomplete lock file information for providers

      Due to your customized provider installation methods, OpenTofu was forced to
      calculate lock file checksums locally for the following providers:
        - example.test/acme/shelf

      The current .terraform.lock.hcl file only includes checksums for linux_amd64,
      so OpenTofu running on another platform will fail to install these providers.

      To calculate additional checksums for another platform, run:
        tofu providers lock -platform=linux_amd64
      (where linux_amd64 is the platform to generate)

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan> -var-file=<set>
    in: <root>/all-stated
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.db: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"id":{"sensitive":false,"action":"create"}},"type":"outputs"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed> -var-file=<set>
    in: <root>/all-stated
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.drifted: Refreshing state... [id=item-drifted]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.drifted","module":"","resource":"shelf_item.drifted","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"drifted","resource_key":null},"id_key":"id","id_value":"item-drifted"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.drifted: Refresh complete [id=item-drifted]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.drifted","module":"","resource":"shelf_item.drifted","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"drifted","resource_key":null},"id_key":"id","id_value":"item-drifted"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.drifted: Drift detected (update)","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.drifted","module":"","resource":"shelf_item.drifted","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"drifted","resource_key":null},"action":"update"},"type":"resource_drift"}
      {"@level":"info","@message":"shelf_item.drifted: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.drifted","module":"","resource":"shelf_item.drifted","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"drifted","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.db: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 1 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":1,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"id":{"sensitive":false,"action":"create"}},"type":"outputs"}
  - run: tofu show -json -var-file=<set> <plan-refreshed>
    in: <root>/all-stated
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","variables":{"tags":{"value":{"unset":null}}},"planned_values":{"outputs":{"id":{"sensitive":false,"type":"string","value":"item-drifted"}},"root_module":{"resources":[{"address":"shelf_item.drifted","mode":"managed","type":"shelf_item","name":"drifted","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"id":"item-drifted","labels":null,"name":"drifted","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}},{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"assets","triggers_replace":null},"sensitive_values":{}}]}},"resource_drift":[{"address":"shelf_item.drifted","mode":"managed","type":"shelf_item","name":"drifted","provider_name":"example.test/acme/shelf","change":{"actions":["update"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://drifted"},"any":null,"id":"item-drifted","labels":null,"name":"drifted","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://drifted"},"any":null,"id":"item-drifted","labels":null,"name":"drifted","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":2,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]}}}],"resource_changes":[{"address":"shelf_item.drifted","mode":"managed","type":"shelf_item","name":"drifted","provider_name":"example.test/acme/shelf","change":{"actions":["update"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://drifted"},"any":null,"id":"item-drifted","labels":null,"name":"drifted","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":2,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after":{"any":null,"id":"item-drifted","labels":null,"name":"drifted","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{"access":true,"revision":true,"rule":[],"step":[]},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}},{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":"assets","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}}],"output_changes":{"id":{"actions":["create"],"before":null,"after":"item-drifted","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"outputs":{"id":{"sensitive":false,"value":"item-drifted","type":"string"}},"root_module":{"resources":[{"address":"shelf_item.drifted","mode":"managed","type":"shelf_item","name":"drifted","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://drifted"},"any":null,"id":"item-drifted","labels":null,"name":"drifted","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":2,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}}]}}},"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"},"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"id":{"expression":{"references":["shelf_item.drifted.id","shelf_item.drifted"]}}},"resources":[{"address":"shelf_item.drifted","mode":"managed","type":"shelf_item","name":"drifted","provider_config_key":"shelf","expressions":{"name":{"constant_value":"drifted"}},"schema_version":0},{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_config_key":"terraform","expressions":{"input":{"constant_value":"assets"}},"schema_version":0}],"variables":{"tags":{"default":{}}}}},"relevant_attributes":[{"resource":"shelf_item.drifted","attribute":["id"]}],"timestamp":"<time>","errored":false}
  - run: tofu init -input=false -no-color -backend-config=path=settings.json
    in: <root>/other-state
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...

      Successfully configured the backend "local"! OpenTofu will automatically
      use this backend unless the backend configuration changes.

      Initializing provider plugins...

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/other-state
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu init -input=false -no-color
    in: <root>/own-checkout
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |2

      Initializing the backend...

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/own-checkout
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.db: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/own-checkout
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: tofu show -json <plan-refreshed>
    in: <root>/own-checkout
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}}],"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"constant_value":"/bin/sh ../outside.sh ../outside/ __pycache__/"}}}],"schema_version":0}]}},"timestamp":"<time>","errored":false}
  - run: tofu init -input=false -no-color
    in: <root>/parent/named-twice
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/parent/named-twice
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/parent/named-twice
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: tofu show -json <plan-refreshed>
    in: <root>/parent/named-twice
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","variables":{"parent":{"value":".."}},"planned_values":{"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}}],"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"constant_value":"cd .."}}}],"schema_version":0}],"variables":{"parent":{"default":".."}}}},"timestamp":"<time>","errored":false}
  - run: tofu init -input=false -no-color
    in: <root>/provisioner
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...

      Successfully configured the backend "local"! OpenTofu will automatically
      use this backend unless the backend configuration changes.

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu
      - Finding latest version of example.test/acme/shelf...
      - Installing example.test/acme/shelf v1.0.0 to the shared cache directory...
      - Installed example.test/acme/shelf v1.0.0 (unauthenticated)
      - Using example.test/acme/shelf v1.0.0 from the shared cache directory

      OpenTofu has created a lock file .terraform.lock.hcl to record the provider
      selections it made above. Include this file in your version control repository
      so that OpenTofu can guarantee to make the same selections by default when
      you run "tofu init" in the future.


      Warning: Incomplete lock file information for providers

      Due to your customized provider installation methods, OpenTofu was forced to
      calculate lock file checksums locally for the following providers:
        - example.test/acme/shelf

      The current .terraform.lock.hcl file only includes checksums for linux_amd64,
      so OpenTofu running on another platform will fail to install these providers.

      To calculate additional checksums for another platform, run:
        tofu providers lock -platform=linux_amd64
      (where linux_amd64 is the platform to generate)

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/provisioner
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/provisioner
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: tofu show -json <plan-refreshed>
    in: <root>/provisioner
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}}],"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf","expressions":{"dir":{}}},"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"constant_value":"cat settings.json"},"environment":{}}}],"schema_version":0}]}},"timestamp":"<time>","errored":false}
  - run: tofu init -input=false -no-color
    in: <root>/unlocated-error
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu
      - Finding latest version of example.test/acme/shelf...
      - Installing example.test/acme/shelf v1.0.0 to the shared cache directory...
      - Installed example.test/acme/shelf v1.0.0 (unauthenticated)
      - Using example.test/acme/shelf v1.0.0 from the shared cache directory

      OpenTofu has created a lock file .terraform.lock.hcl to record the provider
      selections it made above. Include this file in your version control repository
      so that OpenTofu can guarantee to make the same selections by default when
      you run "tofu init" in the future.


      Warning: Incomplete lock file information for providers

      Due to your customized provider installation methods, OpenTofu was forced to
      calculate lock file checksums locally for the following providers:
        - example.test/acme/shelf

      The current .terraform.lock.hcl file only includes checksums for linux_amd64,
      so OpenTofu running on another platform will fail to install these providers.

      To calculate additional checksums for another platform, run:
        tofu providers lock -platform=linux_amd64
      (where linux_amd64 is the platform to generate)

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/unlocated-error
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.jammed: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.jammed","module":"","resource":"shelf_item.jammed","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"jammed","resource_key":null},"action":"delete","reason":"delete_because_no_resource_config"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 1 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":1,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/unlocated-error
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.jammed: Refreshing state... [id=item-jammed]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.jammed","module":"","resource":"shelf_item.jammed","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"jammed","resource_key":null},"id_key":"id","id_value":"item-jammed"},"type":"refresh_start"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"error","@message":"Error: Can't read the shelf","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Can't read the shelf","detail":"read <tmp>/state/shelf/jammed.json: is a directory"},"type":"diagnostic"}

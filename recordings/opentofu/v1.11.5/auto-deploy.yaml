format: 2
scenario: auto-deploy
description: What keeps a row from going out by rule. Each stack is a case, and its name says which.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.11.5}
digest: sha256:77060a22ff2397e09a4ce0d1dc4f536edcfa67e9110972c20e83ec561c43b665
scenario_digest: sha256:b82106c4a504a7d8fe84d3534d64d625
steps:
- preview: preview
  files:
    shop/main.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "next" { default = 0 }
      resource "shelf_item" "db" {
        name   = terraform.workspace
        size   = var.next
        zone   = "north"
        region = terraform.workspace == "deferred" && var.next > 0 ? terraform_data.new[0].id : null
      }
      resource "terraform_data" "new" { count = terraform.workspace == "deferred" ? var.next : 0 }
      resource "terraform_data" "old" {
        count = terraform.workspace == "provisioner" ? 1 - var.next : 0
        provisioner "local-exec" {
          when    = destroy
          command = "true"
        }
      }
      output "nothing" { value = null }
    shop/next.auto.tfvars: |-
      next = 1
    sluiceway.yaml: |
      stacks:
      - path: shop
        name: qualifies
        tool: opentofu
        options:
          localState: true
          workspace: qualifies
        autoDeploy:
        - op: update
          paths:
          - size
        - op:
          - create
          - delete
          type: '*'
      - path: shop
        name: first
        tool: opentofu
        options:
          localState: true
          workspace: first
        autoDeploy:
        - op: update
          paths:
          - size
        - op:
          - create
          - delete
          type: '*'
      - path: shop
        name: deferred
        tool: opentofu
        options:
          localState: true
          workspace: deferred
        autoDeploy:
        - op: update
          paths:
          - size
        - op:
          - create
          - delete
          type: '*'
      - path: shop
        name: provisioner
        tool: opentofu
        options:
          localState: true
          workspace: provisioner
        autoDeploy:
        - op: update
          paths:
          - size
        - op:
          - create
          - delete
          type: '*'
      - path: shop
        name: by-hand
        tool: opentofu
        options:
          localState: true
          workspace: by-hand
        autoDeploy:
        - op: update
          paths:
          - size
        - op:
          - create
          - delete
          type: '*'
      - path: shop
        name: deleted
        tool: opentofu
        options:
          localState: true
          workspace: deleted
        autoDeploy:
        - op: update
          paths:
          - size
        - op:
          - create
          - delete
          type: '*'
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: |
      {
        "terraform_version": "1.11.5",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: by-hand}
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
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: by-hand}
    stdout: &plan |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.db: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 1 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"nothing":{"sensitive":false,"action":"noop"}},"type":"outputs"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: by-hand}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.db: Refreshing state... [id=item-by-hand]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-by-hand"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.db: Refresh complete [id=item-by-hand]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-by-hand"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.db: Drift detected (update)","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"resource_drift"}
      {"@level":"info","@message":"shelf_item.db: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 1 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"nothing":{"sensitive":false,"action":"noop"}},"type":"outputs"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: by-hand}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.11.5","variables":{"next":{"value":1}},"planned_values":{"outputs":{"nothing":{"sensitive":false,"type":"dynamic","value":null}},"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"id":"item-by-hand","labels":null,"name":"by-hand","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}}]}},"resource_drift":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["update"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://by-hand"},"any":null,"id":"item-by-hand","labels":null,"name":"by-hand","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":0,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://by-hand"},"any":null,"id":"item-by-hand","labels":null,"name":"by-hand","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":5,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]}}}],"resource_changes":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["update"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://by-hand"},"any":null,"id":"item-by-hand","labels":null,"name":"by-hand","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":5,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after":{"any":null,"id":"item-by-hand","labels":null,"name":"by-hand","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after_unknown":{"access":true,"revision":true,"rule":[],"step":[]},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}}],"output_changes":{"nothing":{"actions":["no-op"],"before":null,"after":null,"after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.11.5","values":{"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://by-hand"},"any":null,"id":"item-by-hand","labels":null,"name":"by-hand","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":5,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]},"depends_on":["terraform_data.new"]}]}}},"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"},"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"nothing":{"expression":{"constant_value":null}}},"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_config_key":"shelf","expressions":{"name":{"references":["terraform.workspace"]},"region":{"references":["terraform.workspace","var.next","terraform_data.new[0].id","terraform_data.new[0]","terraform_data.new"]},"size":{"references":["var.next"]},"zone":{"constant_value":"north"}},"schema_version":0},{"address":"terraform_data.new","mode":"managed","type":"terraform_data","name":"new","provider_config_key":"terraform","schema_version":0,"count_expression":{"references":["terraform.workspace","var.next"]}},{"address":"terraform_data.old","mode":"managed","type":"terraform_data","name":"old","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"constant_value":"true"}}}],"schema_version":0,"count_expression":{"references":["terraform.workspace","var.next"]}}],"variables":{"next":{"default":0}}}},"relevant_attributes":[{"resource":"terraform_data.new[0]","attribute":["id"]}],"timestamp":"<time>","errored":false}
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: deferred}
    stdout: &init |2

      Initializing the backend...

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu
      - Reusing previous version of example.test/acme/shelf from the dependency lock file
      - Using previously-installed example.test/acme/shelf v1.0.0

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: deferred}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.db: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.new[0]: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.new[0]","module":"","resource":"terraform_data.new[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"new","resource_key":0},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 1 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":1,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"nothing":{"sensitive":false,"action":"noop"}},"type":"outputs"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: deferred}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.db: Refreshing state... [id=item-deferred]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-deferred"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.db: Refresh complete [id=item-deferred]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-deferred"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.db: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.new[0]: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.new[0]","module":"","resource":"terraform_data.new[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"new","resource_key":0},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 1 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":1,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"nothing":{"sensitive":false,"action":"noop"}},"type":"outputs"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: deferred}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.11.5","variables":{"next":{"value":1}},"planned_values":{"outputs":{"nothing":{"sensitive":false,"type":"dynamic","value":null}},"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"id":"item-deferred","labels":null,"name":"deferred","password":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}},{"address":"terraform_data.new[0]","mode":"managed","type":"terraform_data","name":"new","index":0,"provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["update"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://deferred"},"any":null,"id":"item-deferred","labels":null,"name":"deferred","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":0,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after":{"any":null,"id":"item-deferred","labels":null,"name":"deferred","password":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after_unknown":{"access":true,"region":true,"revision":true,"rule":[],"step":[]},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}},{"address":"terraform_data.new[0]","mode":"managed","type":"terraform_data","name":"new","index":0,"provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}}],"output_changes":{"nothing":{"actions":["no-op"],"before":null,"after":null,"after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.11.5","values":{"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://deferred"},"any":null,"id":"item-deferred","labels":null,"name":"deferred","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":0,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]},"depends_on":["terraform_data.new"]}]}}},"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"},"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"nothing":{"expression":{"constant_value":null}}},"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_config_key":"shelf","expressions":{"name":{"references":["terraform.workspace"]},"region":{"references":["terraform.workspace","var.next","terraform_data.new[0].id","terraform_data.new[0]","terraform_data.new"]},"size":{"references":["var.next"]},"zone":{"constant_value":"north"}},"schema_version":0},{"address":"terraform_data.new","mode":"managed","type":"terraform_data","name":"new","provider_config_key":"terraform","schema_version":0,"count_expression":{"references":["terraform.workspace","var.next"]}},{"address":"terraform_data.old","mode":"managed","type":"terraform_data","name":"old","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"constant_value":"true"}}}],"schema_version":0,"count_expression":{"references":["terraform.workspace","var.next"]}}],"variables":{"next":{"default":0}}}},"relevant_attributes":[{"resource":"terraform_data.new[0]","attribute":["id"]}],"timestamp":"<time>","errored":false}
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: deleted}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: deleted}
    stdout: *plan
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: deleted}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.db: Refreshing state... [id=item-deleted]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-deleted"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.db: Refresh complete","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null}},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.db: Drift detected (delete)","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"delete"},"type":"resource_drift"}
      {"@level":"info","@message":"shelf_item.db: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"nothing":{"sensitive":false,"action":"noop"}},"type":"outputs"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: deleted}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.11.5","variables":{"next":{"value":1}},"planned_values":{"outputs":{"nothing":{"sensitive":false,"type":"dynamic","value":null}},"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"labels":null,"name":"deleted","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}}]}},"resource_drift":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["delete"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://deleted"},"any":null,"id":"item-deleted","labels":null,"name":"deleted","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":0,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after":null,"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":false}}],"resource_changes":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["create"],"before":null,"after":{"any":null,"labels":null,"name":"deleted","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after_unknown":{"access":true,"id":true,"revision":true,"rule":[],"step":[]},"before_sensitive":false,"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}}],"output_changes":{"nothing":{"actions":["no-op"],"before":null,"after":null,"after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"},"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"nothing":{"expression":{"constant_value":null}}},"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_config_key":"shelf","expressions":{"name":{"references":["terraform.workspace"]},"region":{"references":["terraform.workspace","var.next","terraform_data.new[0].id","terraform_data.new[0]","terraform_data.new"]},"size":{"references":["var.next"]},"zone":{"constant_value":"north"}},"schema_version":0},{"address":"terraform_data.new","mode":"managed","type":"terraform_data","name":"new","provider_config_key":"terraform","schema_version":0,"count_expression":{"references":["terraform.workspace","var.next"]}},{"address":"terraform_data.old","mode":"managed","type":"terraform_data","name":"old","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"constant_value":"true"}}}],"schema_version":0,"count_expression":{"references":["terraform.workspace","var.next"]}}],"variables":{"next":{"default":0}}}},"relevant_attributes":[{"resource":"terraform_data.new[0]","attribute":["id"]}],"timestamp":"<time>","errored":false}
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: first}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: first}
    stdout: &plan-2 |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.db: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"nothing":{"sensitive":false,"action":"noop"}},"type":"outputs"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: first}
    stdout: *plan-2
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: first}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.11.5","variables":{"next":{"value":1}},"planned_values":{"outputs":{"nothing":{"sensitive":false,"type":"dynamic","value":null}},"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"labels":null,"name":"first","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}}]}},"resource_changes":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["create"],"before":null,"after":{"any":null,"labels":null,"name":"first","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after_unknown":{"access":true,"id":true,"revision":true,"rule":[],"step":[]},"before_sensitive":false,"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}}],"output_changes":{"nothing":{"actions":["no-op"],"before":null,"after":null,"after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"},"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"nothing":{"expression":{"constant_value":null}}},"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_config_key":"shelf","expressions":{"name":{"references":["terraform.workspace"]},"region":{"references":["terraform.workspace","var.next","terraform_data.new[0].id","terraform_data.new[0]","terraform_data.new"]},"size":{"references":["var.next"]},"zone":{"constant_value":"north"}},"schema_version":0},{"address":"terraform_data.new","mode":"managed","type":"terraform_data","name":"new","provider_config_key":"terraform","schema_version":0,"count_expression":{"references":["terraform.workspace","var.next"]}},{"address":"terraform_data.old","mode":"managed","type":"terraform_data","name":"old","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"constant_value":"true"}}}],"schema_version":0,"count_expression":{"references":["terraform.workspace","var.next"]}}],"variables":{"next":{"default":0}}}},"relevant_attributes":[{"resource":"terraform_data.new[0]","attribute":["id"]}],"timestamp":"<time>","errored":false}
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: provisioner}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: provisioner}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.db: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.old[0]: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.old[0]","module":"","resource":"terraform_data.old[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"old","resource_key":0},"action":"delete","reason":"delete_because_count_index"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 1 to change, 1 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":1,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"nothing":{"sensitive":false,"action":"noop"}},"type":"outputs"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: provisioner}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.db: Refreshing state... [id=item-provisioner]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-provisioner"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.db: Refresh complete [id=item-provisioner]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-provisioner"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.old[0]: Refreshing state... [id=<id-1>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.old[0]","module":"","resource":"terraform_data.old[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"old","resource_key":0},"id_key":"id","id_value":"<id-1>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.old[0]: Refresh complete [id=<id-1>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.old[0]","module":"","resource":"terraform_data.old[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"old","resource_key":0},"id_key":"id","id_value":"<id-1>"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.db: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.old[0]: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.old[0]","module":"","resource":"terraform_data.old[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"old","resource_key":0},"action":"delete","reason":"delete_because_count_index"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 1 to change, 1 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":1,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"nothing":{"sensitive":false,"action":"noop"}},"type":"outputs"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: provisioner}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.11.5","variables":{"next":{"value":1}},"planned_values":{"outputs":{"nothing":{"sensitive":false,"type":"dynamic","value":null}},"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"id":"item-provisioner","labels":null,"name":"provisioner","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}}]}},"resource_changes":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["update"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://provisioner"},"any":null,"id":"item-provisioner","labels":null,"name":"provisioner","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":0,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after":{"any":null,"id":"item-provisioner","labels":null,"name":"provisioner","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after_unknown":{"access":true,"revision":true,"rule":[],"step":[]},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}},{"address":"terraform_data.old[0]","mode":"managed","type":"terraform_data","name":"old","index":0,"provider_name":"terraform.io/builtin/terraform","change":{"actions":["delete"],"before":{"id":"<id-1>","input":null,"output":null,"triggers_replace":null},"after":null,"after_unknown":{},"before_sensitive":{},"after_sensitive":false},"action_reason":"delete_because_count_index"}],"output_changes":{"nothing":{"actions":["no-op"],"before":null,"after":null,"after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.11.5","values":{"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://provisioner"},"any":null,"id":"item-provisioner","labels":null,"name":"provisioner","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":0,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]},"depends_on":["terraform_data.new"]},{"address":"terraform_data.old[0]","mode":"managed","type":"terraform_data","name":"old","index":0,"provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-1>","input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}]}}},"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"},"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"nothing":{"expression":{"constant_value":null}}},"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_config_key":"shelf","expressions":{"name":{"references":["terraform.workspace"]},"region":{"references":["terraform.workspace","var.next","terraform_data.new[0].id","terraform_data.new[0]","terraform_data.new"]},"size":{"references":["var.next"]},"zone":{"constant_value":"north"}},"schema_version":0},{"address":"terraform_data.new","mode":"managed","type":"terraform_data","name":"new","provider_config_key":"terraform","schema_version":0,"count_expression":{"references":["terraform.workspace","var.next"]}},{"address":"terraform_data.old","mode":"managed","type":"terraform_data","name":"old","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"constant_value":"true"}}}],"schema_version":0,"count_expression":{"references":["terraform.workspace","var.next"]}}],"variables":{"next":{"default":0}}}},"relevant_attributes":[{"resource":"terraform_data.new[0]","attribute":["id"]}],"timestamp":"<time>","errored":false}
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: qualifies}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: qualifies}
    stdout: *plan
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: qualifies}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.db: Refreshing state... [id=item-qualifies]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-qualifies"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.db: Refresh complete [id=item-qualifies]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-qualifies"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.db: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 1 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"nothing":{"sensitive":false,"action":"noop"}},"type":"outputs"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: qualifies}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.11.5","variables":{"next":{"value":1}},"planned_values":{"outputs":{"nothing":{"sensitive":false,"type":"dynamic","value":null}},"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"id":"item-qualifies","labels":null,"name":"qualifies","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}}]}},"resource_changes":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["update"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://qualifies"},"any":null,"id":"item-qualifies","labels":null,"name":"qualifies","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":0,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after":{"any":null,"id":"item-qualifies","labels":null,"name":"qualifies","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after_unknown":{"access":true,"revision":true,"rule":[],"step":[]},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}}],"output_changes":{"nothing":{"actions":["no-op"],"before":null,"after":null,"after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.11.5","values":{"root_module":{"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://qualifies"},"any":null,"id":"item-qualifies","labels":null,"name":"qualifies","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":0,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]},"depends_on":["terraform_data.new"]}]}}},"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"},"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"nothing":{"expression":{"constant_value":null}}},"resources":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_config_key":"shelf","expressions":{"name":{"references":["terraform.workspace"]},"region":{"references":["terraform.workspace","var.next","terraform_data.new[0].id","terraform_data.new[0]","terraform_data.new"]},"size":{"references":["var.next"]},"zone":{"constant_value":"north"}},"schema_version":0},{"address":"terraform_data.new","mode":"managed","type":"terraform_data","name":"new","provider_config_key":"terraform","schema_version":0,"count_expression":{"references":["terraform.workspace","var.next"]}},{"address":"terraform_data.old","mode":"managed","type":"terraform_data","name":"old","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"constant_value":"true"}}}],"schema_version":0,"count_expression":{"references":["terraform.workspace","var.next"]}}],"variables":{"next":{"default":0}}}},"relevant_attributes":[{"resource":"terraform_data.new[0]","attribute":["id"]}],"timestamp":"<time>","errored":false}

format: 2
scenario: destroy-flag
description: lifecycle { destroy = false } is added and removed, which no plan shows. OpenTofu 1.11 has no such flag, and rejects the code.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.11.5}
digest: sha256:edd1ef3795381327292ce836265f60a81ad2fd8f6249f3069291d6b2c864a05f
scenario_digest: sha256:9e641e6b07d9ec55b91dab5dfaca856e
steps:
- preview: added
  files:
    part/main.tf: |
      resource "terraform_data" "inner" {
        for_each = toset(["a.b", "say \"$${é}\""])
        lifecycle { destroy = false }
      }
    shop/kept_override.tf.json: |-
      {"resource": {"terraform_data": {"kept": {"lifecycle": {"destroy": false}}}}}
    shop/main.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }

      resource "shelf_item" "db" {
        name     = "db"
        zone     = "north" # can't be changed in place
        size     = 10
        password = "CANARY-credentials-password"
      }

      resource "shelf_item" "app" {
        name = "app"
        tags = { banner = "CANARY-app-banner", db = shelf_item.db.id }
      }
    shop/more.tf: |
      module "part" { source = "../part" }
      resource "terraform_data" "kept" {}
    sluiceway.yaml: |
      stacks:
      - path: shop
        tool: opentofu
        options:
          localState: true
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: &version |
      {
        "terraform_version": "1.11.5",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: &init |2

      Initializing the backend...
      Initializing modules...
      - part in ../part
    stderr: &init-2 |2+

      Error: Extraneous JSON object property

        on kept_override.tf.json line 1, in resource.terraform_data.kept.lifecycle:
         1: {"resource": {"terraform_data": {"kept": {"lifecycle": {"destroy": false}}}}}

      No argument or block type is named "destroy".


      Error: Unsupported argument

        on ../part/main.tf line 3, in resource "terraform_data" "inner":
         3:   lifecycle { destroy = false }

      An argument named "destroy" is not expected here.

- deploy: written
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *init
    stderr: *init-2
- drift: still-drifted
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *init
    stderr: *init-2
- preview: removed
  files:
    part/main.tf: |
      resource "terraform_data" "inner" {
        for_each = toset(["a.b", "say \"$${é}\""])
        lifecycle { create_before_destroy = false }
      }
    shop/kept_override.tf.json: null
    shop/more.tf: |+
      module "part" { source = "../part" }

  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...
      Initializing modules...
      - part in ../part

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
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.kept: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.kept","module":"","resource":"terraform_data.kept","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"kept","resource_key":null},"action":"delete","reason":"delete_because_no_resource_config"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 1 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":1,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"module.part.terraform_data.inner[\"a.b\"]: Refreshing state... [id=<id-1>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"module.part.terraform_data.inner[\"a.b\"]","module":"module.part","resource":"terraform_data.inner[\"a.b\"]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"inner","resource_key":"a.b"},"id_key":"id","id_value":"<id-1>"},"type":"refresh_start"}
      {"@level":"info","@message":"module.part.terraform_data.inner[\"a.b\"]: Refresh complete [id=<id-1>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"module.part.terraform_data.inner[\"a.b\"]","module":"module.part","resource":"terraform_data.inner[\"a.b\"]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"inner","resource_key":"a.b"},"id_key":"id","id_value":"<id-1>"},"type":"refresh_complete"}
      {"@level":"info","@message":"module.part.terraform_data.inner[\"say \\\"$${é}\\\"\"]: Refreshing state... [id=<id-2>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"module.part.terraform_data.inner[\"say \\\"$${é}\\\"\"]","module":"module.part","resource":"terraform_data.inner[\"say \\\"$${é}\\\"\"]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"inner","resource_key":"say \"${é}\""},"id_key":"id","id_value":"<id-2>"},"type":"refresh_start"}
      {"@level":"info","@message":"module.part.terraform_data.inner[\"say \\\"$${é}\\\"\"]: Refresh complete [id=<id-2>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"module.part.terraform_data.inner[\"say \\\"$${é}\\\"\"]","module":"module.part","resource":"terraform_data.inner[\"say \\\"$${é}\\\"\"]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"inner","resource_key":"say \"${é}\""},"id_key":"id","id_value":"<id-2>"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.app: Refreshing state... [id=item-app]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.app","module":"","resource":"shelf_item.app","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"app","resource_key":null},"id_key":"id","id_value":"item-app"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.app: Refresh complete [id=item-app]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.app","module":"","resource":"shelf_item.app","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"app","resource_key":null},"id_key":"id","id_value":"item-app"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.db: Refreshing state... [id=item-db]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-db"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.db: Refresh complete [id=item-db]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-db"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.kept: Refreshing state... [id=<id-3>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.kept","module":"","resource":"terraform_data.kept","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"kept","resource_key":null},"id_key":"id","id_value":"<id-3>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.kept: Refresh complete [id=<id-3>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.kept","module":"","resource":"terraform_data.kept","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"kept","resource_key":null},"id_key":"id","id_value":"<id-3>"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.db: Drift detected (update)","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"resource_drift"}
      {"@level":"info","@message":"shelf_item.db: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.kept: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.kept","module":"","resource":"terraform_data.kept","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"kept","resource_key":null},"action":"delete","reason":"delete_because_no_resource_config"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 1 to change, 1 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":1,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.11.5","planned_values":{"root_module":{"resources":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}}},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}}],"child_modules":[{"resources":[{"address":"module.part.terraform_data.inner[\"a.b\"]","mode":"managed","type":"terraform_data","name":"inner","index":"a.b","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-1>","input":null,"output":null,"triggers_replace":null},"sensitive_values":{}},{"address":"module.part.terraform_data.inner[\"say \\\"$${é}\\\"\"]","mode":"managed","type":"terraform_data","name":"inner","index":"say \"${é}\"","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-2>","input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}],"address":"module.part"}]}},"resource_drift":[{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["update"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":77,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]}}}],"resource_changes":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_name":"example.test/acme/shelf","change":{"actions":["no-op"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"after":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}},"after_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}}}},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["update"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":77,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after":{"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after_unknown":{"access":true,"revision":true,"rule":[],"step":[]},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}},{"address":"terraform_data.kept","mode":"managed","type":"terraform_data","name":"kept","provider_name":"terraform.io/builtin/terraform","change":{"actions":["delete"],"before":{"id":"<id-3>","input":null,"output":null,"triggers_replace":null},"after":null,"after_unknown":{},"before_sensitive":{},"after_sensitive":false},"action_reason":"delete_because_no_resource_config"},{"address":"module.part.terraform_data.inner[\"a.b\"]","module_address":"module.part","mode":"managed","type":"terraform_data","name":"inner","index":"a.b","provider_name":"terraform.io/builtin/terraform","change":{"actions":["no-op"],"before":{"id":"<id-1>","input":null,"output":null,"triggers_replace":null},"after":{"id":"<id-1>","input":null,"output":null,"triggers_replace":null},"after_unknown":{},"before_sensitive":{},"after_sensitive":{}}},{"address":"module.part.terraform_data.inner[\"say \\\"$${é}\\\"\"]","module_address":"module.part","mode":"managed","type":"terraform_data","name":"inner","index":"say \"${é}\"","provider_name":"terraform.io/builtin/terraform","change":{"actions":["no-op"],"before":{"id":"<id-2>","input":null,"output":null,"triggers_replace":null},"after":{"id":"<id-2>","input":null,"output":null,"triggers_replace":null},"after_unknown":{},"before_sensitive":{},"after_sensitive":{}}}],"prior_state":{"format_version":"1.0","terraform_version":"1.11.5","values":{"root_module":{"resources":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}},"depends_on":["shelf_item.db"]},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":77,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}},{"address":"terraform_data.kept","mode":"managed","type":"terraform_data","name":"kept","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-3>","input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}],"child_modules":[{"resources":[{"address":"module.part.terraform_data.inner[\"a.b\"]","mode":"managed","type":"terraform_data","name":"inner","index":"a.b","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-1>","input":null,"output":null,"triggers_replace":null},"sensitive_values":{}},{"address":"module.part.terraform_data.inner[\"say \\\"$${é}\\\"\"]","mode":"managed","type":"terraform_data","name":"inner","index":"say \"${é}\"","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-2>","input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}],"address":"module.part"}]}}},"configuration":{"provider_config":{"module.part:terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform","module_address":"module.part"},"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"}},"root_module":{"resources":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_config_key":"shelf","expressions":{"name":{"constant_value":"app"},"tags":{"references":["shelf_item.db.id","shelf_item.db"]}},"schema_version":0},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_config_key":"shelf","expressions":{"name":{"constant_value":"db"},"password":{"constant_value":"CANARY-credentials-password"},"size":{"constant_value":10},"zone":{"constant_value":"north"}},"schema_version":0}],"module_calls":{"part":{"source":"../part","module":{"resources":[{"address":"terraform_data.inner","mode":"managed","type":"terraform_data","name":"inner","provider_config_key":"module.part:terraform","schema_version":0}]}}}}},"timestamp":"<time>","errored":false}
- deploy: destroyed
  files:
    part/main.tf: |
      resource "terraform_data" "inner" {
        for_each = toset(["a.b", "say \"$${é}\""])
        lifecycle { destroy = false }
      }
    sluiceway.yaml: |-
      stacks: [{path: shop, tool: opentofu, options: {localState: true}, destroy: true}]
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *init
    stderr: |2+

      Error: Unsupported argument

        on ../part/main.tf line 3, in resource "terraform_data" "inner":
         3:   lifecycle { destroy = false }

      An argument named "destroy" is not expected here.


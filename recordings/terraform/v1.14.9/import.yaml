format: 2
scenario: import
description: Two items that were made by hand are imported, and one of them changes as well. Their ids are values.
repository: octo-org/shop
cluster: none
versions: {terraform: v1.14.9}
digest: sha256:1b7cea8256cde6c9f91e19424c183cf3854e8d03d15c02416e74d954f4bf7ddc
steps:
- preview: preview
  files:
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
      import {
        to = shelf_item.bucket
        id = "item-CANARY-bucket"
      }
      resource "shelf_item" "bucket" { name = "CANARY-bucket" }
      import {
        to = shelf_item.queue
        id = "item-queue"
      }
      resource "shelf_item" "queue" {
        name = "queue"
        size = 5
      }
    sluiceway.yaml: |
      stacks:
      - path: shop
        tool: terraform
        options:
          localState: true
  commands:
  - run: terraform version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: &version |
      {
        "terraform_version": "1.14.9",
        "platform": "linux_amd64",
        "provider_selections": {},
        "terraform_outdated": false
      }
  - run: terraform init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |
      Initializing the backend...
      Initializing provider plugins...
      - Finding latest version of example.test/acme/shelf...
      - Installing example.test/acme/shelf v1.0.0...
      - Installed example.test/acme/shelf v1.0.0 (unauthenticated)
      Terraform has created a lock file .terraform.lock.hcl to record the provider
      selections it made above. Include this file in your version control repository
      so that Terraform can guarantee to make the same selections by default when
      you run "terraform init" in the future.


      Warning: Incomplete lock file information for providers

      Due to your customized provider installation methods, Terraform was forced to
      calculate lock file checksums locally for the following providers:
        - example.test/acme/shelf

      The current .terraform.lock.hcl file only includes checksums for linux_amd64,
      so Terraform running on another platform will fail to install these
      providers.

      To calculate additional checksums for another platform, run:
        terraform providers lock -platform=linux_amd64
      (where linux_amd64 is the platform to generate)
      Terraform has been successfully initialized!
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"Terraform 1.14.9","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.14.9","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.bucket: Refreshing state... [id=item-CANARY-bucket]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.bucket","module":"","resource":"shelf_item.bucket","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"bucket","resource_key":null},"id_key":"id","id_value":"item-CANARY-bucket"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.bucket: Refresh complete [id=item-CANARY-bucket]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.bucket","module":"","resource":"shelf_item.bucket","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"bucket","resource_key":null},"id_key":"id","id_value":"item-CANARY-bucket"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.queue: Refreshing state... [id=item-queue]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.queue","module":"","resource":"shelf_item.queue","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"queue","resource_key":null},"id_key":"id","id_value":"item-queue"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.queue: Refresh complete [id=item-queue]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.queue","module":"","resource":"shelf_item.queue","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"queue","resource_key":null},"id_key":"id","id_value":"item-queue"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.bucket: Plan to import","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.bucket","module":"","resource":"shelf_item.bucket","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"bucket","resource_key":null},"action":"import","importing":{"id":"item-CANARY-bucket"}},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.queue: Plan to update","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.queue","module":"","resource":"shelf_item.queue","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"queue","resource_key":null},"action":"update","importing":{"id":"item-queue"}},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 2 to import, 0 to add, 1 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":2,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
  - run: terraform plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"Terraform 1.14.9","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.14.9","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.app: Refreshing state... [id=item-app]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.app","module":"","resource":"shelf_item.app","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"app","resource_key":null},"id_key":"id","id_value":"item-app"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.app: Refresh complete [id=item-app]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.app","module":"","resource":"shelf_item.app","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"app","resource_key":null},"id_key":"id","id_value":"item-app"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.bucket: Refreshing state... [id=item-CANARY-bucket]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.bucket","module":"","resource":"shelf_item.bucket","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"bucket","resource_key":null},"id_key":"id","id_value":"item-CANARY-bucket"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.bucket: Refresh complete [id=item-CANARY-bucket]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.bucket","module":"","resource":"shelf_item.bucket","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"bucket","resource_key":null},"id_key":"id","id_value":"item-CANARY-bucket"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.db: Refreshing state... [id=item-db]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-db"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.db: Refresh complete [id=item-db]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-db"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.queue: Refreshing state... [id=item-queue]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.queue","module":"","resource":"shelf_item.queue","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"queue","resource_key":null},"id_key":"id","id_value":"item-queue"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.queue: Refresh complete [id=item-queue]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.queue","module":"","resource":"shelf_item.queue","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"queue","resource_key":null},"id_key":"id","id_value":"item-queue"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.bucket: Plan to import","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.bucket","module":"","resource":"shelf_item.bucket","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"bucket","resource_key":null},"action":"import","importing":{"id":"item-CANARY-bucket"}},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.queue: Plan to update","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.queue","module":"","resource":"shelf_item.queue","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"queue","resource_key":null},"action":"update","importing":{"id":"item-queue"}},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 2 to import, 0 to add, 1 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":2,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
  - run: terraform show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.14.9","planned_values":{"root_module":{"resources":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}}},{"address":"shelf_item.bucket","mode":"managed","type":"shelf_item","name":"bucket","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://CANARY-bucket"},"any":null,"id":"item-CANARY-bucket","labels":null,"name":"CANARY-bucket","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}},{"address":"shelf_item.queue","mode":"managed","type":"shelf_item","name":"queue","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"id":"item-queue","labels":null,"name":"queue","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":5,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}}]}},"resource_changes":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_name":"example.test/acme/shelf","change":{"actions":["no-op"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"after":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}},"after_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}}}},{"address":"shelf_item.bucket","mode":"managed","type":"shelf_item","name":"bucket","provider_name":"example.test/acme/shelf","change":{"actions":["no-op"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://CANARY-bucket"},"any":null,"id":"item-CANARY-bucket","labels":null,"name":"CANARY-bucket","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://CANARY-bucket"},"any":null,"id":"item-CANARY-bucket","labels":null,"name":"CANARY-bucket","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"importing":{"id":"item-CANARY-bucket"}}},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["no-op"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]}}},{"address":"shelf_item.queue","mode":"managed","type":"shelf_item","name":"queue","provider_name":"example.test/acme/shelf","change":{"actions":["update"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://queue"},"any":null,"id":"item-queue","labels":null,"name":"queue","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after":{"any":null,"id":"item-queue","labels":null,"name":"queue","password":null,"region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":5,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"after_unknown":{"access":true,"revision":true,"rule":[],"step":[]},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]},"importing":{"id":"item-queue"}}}],"prior_state":{"format_version":"1.0","terraform_version":"1.14.9","values":{"root_module":{"resources":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}},"depends_on":["shelf_item.db"]},{"address":"shelf_item.bucket","mode":"managed","type":"shelf_item","name":"bucket","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://CANARY-bucket"},"any":null,"id":"item-CANARY-bucket","labels":null,"name":"CANARY-bucket","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}},{"address":"shelf_item.queue","mode":"managed","type":"shelf_item","name":"queue","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://queue"},"any":null,"id":"item-queue","labels":null,"name":"queue","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":1,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}}]}}},"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"}},"root_module":{"resources":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_config_key":"shelf","expressions":{"name":{"constant_value":"app"},"tags":{"references":["shelf_item.db.id","shelf_item.db"]}},"schema_version":0},{"address":"shelf_item.bucket","mode":"managed","type":"shelf_item","name":"bucket","provider_config_key":"shelf","expressions":{"name":{"constant_value":"CANARY-bucket"}},"schema_version":0},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_config_key":"shelf","expressions":{"name":{"constant_value":"db"},"password":{"constant_value":"CANARY-credentials-password"},"size":{"constant_value":10},"zone":{"constant_value":"north"}},"schema_version":0},{"address":"shelf_item.queue","mode":"managed","type":"shelf_item","name":"queue","provider_config_key":"shelf","expressions":{"name":{"constant_value":"queue"},"size":{"constant_value":5}},"schema_version":0}]}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}
- preview: missing
  commands:
  - run: terraform version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: terraform init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"Terraform 1.14.9","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.14.9","type":"version","ui":"1.2"}
      {"@level":"info","@message":"shelf_item.bucket: Refreshing state... [id=item-CANARY-bucket]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.bucket","module":"","resource":"shelf_item.bucket","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"bucket","resource_key":null},"id_key":"id","id_value":"item-CANARY-bucket"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.bucket: Refresh complete [id=item-CANARY-bucket]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.bucket","module":"","resource":"shelf_item.bucket","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"bucket","resource_key":null},"id_key":"id","id_value":"item-CANARY-bucket"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.queue: Refreshing state... [id=item-queue]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.queue","module":"","resource":"shelf_item.queue","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"queue","resource_key":null},"id_key":"id","id_value":"item-queue"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.queue: Refresh complete","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.queue","module":"","resource":"shelf_item.queue","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"queue","resource_key":null}},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.bucket: Plan to import","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.bucket","module":"","resource":"shelf_item.bucket","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"bucket","resource_key":null},"action":"import","importing":{"id":"item-CANARY-bucket"}},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to import, 0 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":1,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"error","@message":"Error: Cannot import non-existent remote object","@module":"terraform.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Cannot import non-existent remote object","detail":"While attempting to import an existing object to \"shelf_item.queue\", the provider detected that no object exists with the given id. Only pre-existing objects can be imported; check that the id is correct and that it is associated with the provider's configured region or endpoint, or use \"terraform apply\" to create a new remote object for this resource."},"type":"diagnostic"}

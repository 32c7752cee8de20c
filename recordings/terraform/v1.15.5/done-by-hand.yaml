format: 2
scenario: done-by-hand
description: Someone has made the code's change by hand already. The stack is in sync, and a deploy updates the state.
repository: octo-org/shop
cluster: none
versions: {terraform: v1.15.5}
digest: sha256:b7718278be6a8a50e820e7852ce35596ab4fd5695d0d2e3cc2a391d9fa188bff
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
        size     = 20
        password = "CANARY-credentials-password"
      }

      resource "shelf_item" "app" {
        name = "app"
        tags = { banner = "CANARY-app-banner", db = shelf_item.db.id }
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
        "terraform_version": "1.15.5",
        "platform": "linux_amd64",
        "provider_selections": {},
        "terraform_outdated": false
      }
  - run: terraform init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |
      Initializing provider plugins found in the configuration...
      - Finding latest version of example.test/acme/shelf...
      - Installing example.test/acme/shelf v1.0.0...
      - Installed example.test/acme/shelf v1.0.0 (unauthenticated)

      Initializing the backend...

      Initializing provider plugins found in the state...
      - Reusing previous version of example.test/acme/shelf
      - Using previously-installed example.test/acme/shelf v1.0.0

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
    stdout: &plan |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"shelf_item.db: Plan to update","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 1 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
  - run: terraform plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan-2 |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"shelf_item.app: Refreshing state... [id=item-app]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.app","module":"","resource":"shelf_item.app","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"app","resource_key":null},"id_key":"id","id_value":"item-app"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.app: Refresh complete [id=item-app]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.app","module":"","resource":"shelf_item.app","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"app","resource_key":null},"id_key":"id","id_value":"item-app"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.db: Refreshing state... [id=item-db]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-db"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.db: Refresh complete [id=item-db]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-db"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.db: Drift detected (update)","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"resource_drift"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
- deploy: deploy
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
    stdout: *plan
  - run: terraform plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan-2
  - run: terraform apply -input=false -no-color -json -lock-timeout=5m <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"Apply complete! Resources: 0 added, 0 changed, 0 destroyed.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"apply"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 0","@module":"terraform.ui","@timestamp":"<time>","outputs":{},"type":"outputs"}
- preview: afterwards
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
    stdout: |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}

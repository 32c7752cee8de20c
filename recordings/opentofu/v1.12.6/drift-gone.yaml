format: 2
scenario: drift-gone
description: 'A real provider: the time of a time_rotating is over, so it is gone at the next refresh.'
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:b8eb445d146741b4af2773df1843d581b578245ba6249d0c362b71d49aa20796
steps:
- drift: drift
  files:
    shop/main.tf: |
      terraform {
        required_providers {
          time = { source = "example.test/acme/time" }
        }
      }
      resource "time_rotating" "key" {
        rfc3339          = "2020-01-01T00:00:00Z"
        rotation_rfc3339 = "2020-01-02T00:00:00Z"
      }
    sluiceway.yaml: |
      stacks:
      - path: shop
        tool: opentofu
        options:
          localState: true
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: |
      {
        "terraform_version": "1.12.6",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...

      Initializing provider plugins...
      - Finding latest version of example.test/acme/time...
      - Installing example.test/acme/time v0.14.2...
      - Installed example.test/acme/time v0.14.2 (unauthenticated)

      OpenTofu has created a lock file .terraform.lock.hcl to record the provider
      selections it made above. Include this file in your version control repository
      so that OpenTofu can guarantee to make the same selections by default when
      you run "tofu init" in the future.


      Warning: Incomplete lock file information for providers

      Due to your customized provider installation methods, OpenTofu was forced to
      calculate lock file checksums locally for the following providers:
        - example.test/acme/time

      The current .terraform.lock.hcl file only includes checksums for linux_amd64,
      so OpenTofu running on another platform will fail to install these providers.

      To calculate additional checksums for another platform, run:
        tofu providers lock -platform=linux_amd64
      (where linux_amd64 is the platform to generate)

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"time_rotating.key: Refreshing state... [id=2020-01-01T00:00:00Z]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"time_rotating.key","module":"","resource":"time_rotating.key","implied_provider":"time","resource_type":"time_rotating","resource_name":"key","resource_key":null},"id_key":"id","id_value":"2020-01-01T00:00:00Z"},"type":"refresh_start"}
      {"@level":"info","@message":"time_rotating.key: Refresh complete","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"time_rotating.key","module":"","resource":"time_rotating.key","implied_provider":"time","resource_type":"time_rotating","resource_name":"key","resource_key":null}},"type":"refresh_complete"}
      {"@level":"info","@message":"time_rotating.key: Drift detected (delete)","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"time_rotating.key","module":"","resource":"time_rotating.key","implied_provider":"time","resource_type":"time_rotating","resource_name":"key","resource_key":null},"action":"delete"},"type":"resource_drift"}
      {"@level":"info","@message":"time_rotating.key: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"time_rotating.key","module":"","resource":"time_rotating.key","implied_provider":"time","resource_type":"time_rotating","resource_name":"key","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"root_module":{"resources":[{"address":"time_rotating.key","mode":"managed","type":"time_rotating","name":"key","provider_name":"example.test/acme/time","schema_version":0,"values":{"rfc3339":"2020-01-01T00:00:00Z","rotation_days":null,"rotation_hours":null,"rotation_minutes":null,"rotation_months":null,"rotation_rfc3339":"2020-01-02T00:00:00Z","rotation_years":null,"triggers":null},"sensitive_values":{}}]}},"resource_drift":[{"address":"time_rotating.key","mode":"managed","type":"time_rotating","name":"key","provider_name":"example.test/acme/time","change":{"actions":["delete"],"before":{"day":2,"hour":0,"id":"2020-01-01T00:00:00Z","minute":0,"month":1,"rfc3339":"2020-01-01T00:00:00Z","rotation_days":null,"rotation_hours":null,"rotation_minutes":null,"rotation_months":null,"rotation_rfc3339":"2020-01-02T00:00:00Z","rotation_years":null,"second":0,"triggers":null,"unix":1577923200,"year":2020},"after":null,"after_unknown":{},"before_sensitive":{},"after_sensitive":false}}],"resource_changes":[{"address":"time_rotating.key","mode":"managed","type":"time_rotating","name":"key","provider_name":"example.test/acme/time","change":{"actions":["create"],"before":null,"after":{"rfc3339":"2020-01-01T00:00:00Z","rotation_days":null,"rotation_hours":null,"rotation_minutes":null,"rotation_months":null,"rotation_rfc3339":"2020-01-02T00:00:00Z","rotation_years":null,"triggers":null},"after_unknown":{"day":true,"hour":true,"id":true,"minute":true,"month":true,"second":true,"unix":true,"year":true},"before_sensitive":false,"after_sensitive":{}}}],"configuration":{"provider_config":{"time":{"name":"time","full_name":"example.test/acme/time"}},"root_module":{"resources":[{"address":"time_rotating.key","mode":"managed","type":"time_rotating","name":"key","provider_config_key":"time","expressions":{"rfc3339":{"constant_value":"2020-01-01T00:00:00Z"},"rotation_rfc3339":{"constant_value":"2020-01-02T00:00:00Z"}},"schema_version":0}]}},"timestamp":"<time>","errored":false}
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}

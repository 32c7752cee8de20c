format: 2
scenario: unknown
description: A value that is known only after the deploy stands in a list, a map, a set and two kinds of block.
repository: octo-org/shop
cluster: none
versions: {terraform: v1.15.5}
digest: sha256:5b12a0d49aea5445fc6f61712e66037d772f82b1243dba33718eb7d4c1b51220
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
    shop/more.tf: |
      resource "shelf_item" "report" {
        name   = "report"
        any    = ["first", shelf_item.db.revision, "last"]
        tags   = { fixed = "1", revision = shelf_item.db.revision }
        labels = ["fixed", "r${shelf_item.db.revision}"]
        rule { note = "r${shelf_item.db.revision}" }
        step { port = 7 }
        step { note = "r${shelf_item.db.revision}" }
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
    stdout: |
      {
        "terraform_version": "1.15.5",
        "platform": "linux_amd64",
        "provider_selections": {},
        "terraform_outdated": false
      }
  - run: terraform init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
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
    stdout: |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"shelf_item.db: Plan to update","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.report: Plan to update","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.report","module":"","resource":"shelf_item.report","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"report","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 2 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":0,"change":2,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
  - run: terraform plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"shelf_item.app: Refreshing state... [id=item-app]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.app","module":"","resource":"shelf_item.app","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"app","resource_key":null},"id_key":"id","id_value":"item-app"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.app: Refresh complete [id=item-app]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.app","module":"","resource":"shelf_item.app","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"app","resource_key":null},"id_key":"id","id_value":"item-app"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.db: Refreshing state... [id=item-db]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-db"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.db: Refresh complete [id=item-db]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"id_key":"id","id_value":"item-db"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.report: Refreshing state... [id=item-report]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.report","module":"","resource":"shelf_item.report","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"report","resource_key":null},"id_key":"id","id_value":"item-report"},"type":"refresh_start"}
      {"@level":"info","@message":"shelf_item.report: Refresh complete [id=item-report]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"shelf_item.report","module":"","resource":"shelf_item.report","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"report","resource_key":null},"id_key":"id","id_value":"item-report"},"type":"refresh_complete"}
      {"@level":"info","@message":"shelf_item.db: Plan to update","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.db","module":"","resource":"shelf_item.db","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"db","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"shelf_item.report: Plan to update","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"shelf_item.report","module":"","resource":"shelf_item.report","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"report","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 2 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":0,"change":2,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
  - run: terraform show -json <plan-refreshed>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.15.5","planned_values":{"root_module":{"resources":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}}},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":20,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"sensitive_values":{"access":{},"password":true,"rule":[],"step":[]}},{"address":"shelf_item.report","mode":"managed","type":"shelf_item","name":"report","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"any":["first",null,"last"],"id":"item-report","labels":["fixed",null],"name":"report","password":null,"region":null,"rule":[{"key":null,"port":null}],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[{"key":null,"note":null,"port":7},{"key":null,"port":null}],"tags":{"fixed":"1"},"tags_all":{"fixed":"1"},"wait":null,"zone":null},"sensitive_values":{"access":{},"any":[false,false,false],"labels":[false,false],"password":true,"rule":true,"step":[{"key":true},{"key":true}],"tags":{},"tags_all":{}}}]}},"resource_changes":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_name":"example.test/acme/shelf","change":{"actions":["no-op"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"after":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"after_unknown":{},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}},"after_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}}}},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","change":{"actions":["update"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after":{"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":20,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"after_unknown":{"access":true,"revision":true,"rule":[],"step":[]},"before_sensitive":{"access":{"token":true},"password":true,"rule":[],"step":[]},"after_sensitive":{"access":{},"password":true,"rule":[],"step":[]}}},{"address":"shelf_item.report","mode":"managed","type":"shelf_item","name":"report","provider_name":"example.test/acme/shelf","change":{"actions":["update"],"before":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://report"},"any":["first",1,"last"],"id":"item-report","labels":["fixed","r1"],"name":"report","password":null,"region":null,"revision":1,"rule":[{"key":null,"note":"r1","port":null}],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[{"key":null,"note":null,"port":7},{"key":null,"note":"r1","port":null}],"tags":{"fixed":"1","revision":"1"},"tags_all":{"fixed":"1","revision":"1"},"wait":null,"zone":null},"after":{"any":["first",null,"last"],"id":"item-report","labels":["fixed",null],"name":"report","password":null,"region":null,"rule":[{"key":null,"port":null}],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[{"key":null,"note":null,"port":7},{"key":null,"port":null}],"tags":{"fixed":"1"},"tags_all":{"fixed":"1"},"wait":null,"zone":null},"after_unknown":{"access":true,"any":[false,true,false],"labels":[false,true],"revision":true,"rule":[{"note":true}],"step":[{},{"note":true}],"tags":{"revision":true},"tags_all":{"revision":true}},"before_sensitive":{"access":{"token":true},"any":[false,false,false],"labels":[false,false],"password":true,"rule":true,"step":[{"key":true},{"key":true}],"tags":{},"tags_all":{}},"after_sensitive":{"access":{},"any":[false,false,false],"labels":[false,false],"password":true,"rule":true,"step":[{"key":true},{"key":true}],"tags":{},"tags_all":{}}}}],"prior_state":{"format_version":"1.0","terraform_version":"1.15.5","values":{"root_module":{"resources":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://app"},"any":null,"id":"item-app","labels":null,"name":"app","password":null,"region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[],"tags":{"banner":"CANARY-app-banner","db":"item-db"},"tags_all":{"banner":"CANARY-app-banner","db":"item-db"},"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[],"tags":{},"tags_all":{}},"depends_on":["shelf_item.db"]},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://db"},"any":null,"id":"item-db","labels":null,"name":"db","password":"CANARY-credentials-password","region":null,"revision":1,"rule":[],"secret_wo":null,"secret_wo_version":null,"size":10,"step":[],"tags":null,"tags_all":null,"wait":null,"zone":"north"},"sensitive_values":{"access":{"token":true},"password":true,"rule":[],"step":[]}},{"address":"shelf_item.report","mode":"managed","type":"shelf_item","name":"report","provider_name":"example.test/acme/shelf","schema_version":0,"values":{"access":{"token":"CANARY-TOKEN-1","url":"shelf://report"},"any":["first",1,"last"],"id":"item-report","labels":["fixed","r1"],"name":"report","password":null,"region":null,"revision":1,"rule":[{"key":null,"note":"r1","port":null}],"secret_wo":null,"secret_wo_version":null,"size":null,"step":[{"key":null,"note":null,"port":7},{"key":null,"note":"r1","port":null}],"tags":{"fixed":"1","revision":"1"},"tags_all":{"fixed":"1","revision":"1"},"wait":null,"zone":null},"sensitive_values":{"access":{"token":true},"any":[false,false,false],"labels":[false,false],"password":true,"rule":true,"step":[{"key":true},{"key":true}],"tags":{},"tags_all":{}},"depends_on":["shelf_item.db"]}]}}},"configuration":{"provider_config":{"shelf":{"name":"shelf","full_name":"example.test/acme/shelf"}},"root_module":{"resources":[{"address":"shelf_item.app","mode":"managed","type":"shelf_item","name":"app","provider_config_key":"shelf","expressions":{"name":{"constant_value":"app"},"tags":{"references":["shelf_item.db.id","shelf_item.db"]}},"schema_version":0},{"address":"shelf_item.db","mode":"managed","type":"shelf_item","name":"db","provider_config_key":"shelf","expressions":{"name":{"constant_value":"db"},"password":{"constant_value":"CANARY-credentials-password"},"size":{"constant_value":20},"zone":{"constant_value":"north"}},"schema_version":0},{"address":"shelf_item.report","mode":"managed","type":"shelf_item","name":"report","provider_config_key":"shelf","expressions":{"any":{"references":["shelf_item.db.revision","shelf_item.db"]},"labels":{"references":["shelf_item.db.revision","shelf_item.db"]},"name":{"constant_value":"report"},"rule":[{"note":{"references":["shelf_item.db.revision","shelf_item.db"]}}],"step":[{"port":{"constant_value":7}},{"note":{"references":["shelf_item.db.revision","shelf_item.db"]}}],"tags":{"references":["shelf_item.db.revision","shelf_item.db"]}},"schema_version":0}]}},"relevant_attributes":[{"resource":"shelf_item.db","attribute":["revision"]}],"timestamp":"<time>","applyable":true,"complete":true,"errored":false}

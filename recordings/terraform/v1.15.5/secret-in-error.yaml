format: 2
scenario: secret-in-error
description: A plan fails, and a provider quotes a secret of the state. Only then are the state and the schema read.
repository: octo-org/shop
cluster: none
versions: {terraform: v1.15.5}
digest: sha256:21a46d7b537cb9c28e94006eb4e9fdeee75dfc39bf1ae383aef9b7db90f85ba8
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
      data "shelf_item" "other" { name = shelf_item.app.access.token }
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
    exit: 1
    stdout: |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"data.shelf_item.other: Refreshing...","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.shelf_item.other","module":"","resource":"data.shelf_item.other","implied_provider":"shelf","resource_type":"shelf_item","resource_name":"other","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"error","@message":"Error: No such item","@module":"terraform.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No such item","detail":"CANARY-TOKEN-1","address":"data.shelf_item.other","range":{"filename":"more.tf","start":{"line":1,"column":29,"byte":28},"end":{"line":1,"column":30,"byte":29}},"snippet":{"context":"data \"shelf_item\" \"other\"","code":"data \"shelf_item\" \"other\" { name = shelf_item.app.access.token }","start_line":1,"highlight_start_offset":28,"highlight_end_offset":29,"values":[]}},"type":"diagnostic"}
  - run: terraform state pull
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |+
      {
        "version": 4,
        "terraform_version": "1.15.5",
        "serial": 1,
        "lineage": "<id-1>",
        "outputs": {},
        "resources": [
          {
            "mode": "managed",
            "type": "shelf_item",
            "name": "app",
            "provider": "provider[\"example.test/acme/shelf\"]",
            "instances": [
              {
                "schema_version": 0,
                "attributes": {
                  "access": {
                    "token": "CANARY-TOKEN-1",
                    "url": "shelf://app"
                  },
                  "any": null,
                  "id": "item-app",
                  "labels": null,
                  "name": "app",
                  "password": null,
                  "region": null,
                  "revision": 1,
                  "rule": [],
                  "secret_wo": null,
                  "secret_wo_version": null,
                  "size": null,
                  "step": [],
                  "tags": {
                    "banner": "CANARY-app-banner",
                    "db": "item-db"
                  },
                  "tags_all": {
                    "banner": "CANARY-app-banner",
                    "db": "item-db"
                  },
                  "wait": null,
                  "zone": null
                },
                "sensitive_attributes": [
                  [
                    {
                      "type": "get_attr",
                      "value": "access"
                    },
                    {
                      "type": "get_attr",
                      "value": "token"
                    }
                  ],
                  [
                    {
                      "type": "get_attr",
                      "value": "password"
                    }
                  ]
                ],
                "identity_schema_version": 0,
                "dependencies": [
                  "shelf_item.db"
                ]
              }
            ]
          },
          {
            "mode": "managed",
            "type": "shelf_item",
            "name": "db",
            "provider": "provider[\"example.test/acme/shelf\"]",
            "instances": [
              {
                "schema_version": 0,
                "attributes": {
                  "access": {
                    "token": "CANARY-TOKEN-1",
                    "url": "shelf://db"
                  },
                  "any": null,
                  "id": "item-db",
                  "labels": null,
                  "name": "db",
                  "password": "CANARY-credentials-password",
                  "region": null,
                  "revision": 1,
                  "rule": [],
                  "secret_wo": null,
                  "secret_wo_version": null,
                  "size": 10,
                  "step": [],
                  "tags": null,
                  "tags_all": null,
                  "wait": null,
                  "zone": "north"
                },
                "sensitive_attributes": [
                  [
                    {
                      "type": "get_attr",
                      "value": "access"
                    },
                    {
                      "type": "get_attr",
                      "value": "token"
                    }
                  ],
                  [
                    {
                      "type": "get_attr",
                      "value": "password"
                    }
                  ]
                ],
                "identity_schema_version": 0
              }
            ]
          }
        ],
        "check_results": null
      }

  - run: terraform providers schema -json
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.0","provider_schemas":{"example.test/acme/shelf":{"provider":{"version":0,"block":{"attributes":{"dir":{"type":"string","description":"Where the items are kept; else SHELF_DIR.","description_kind":"plain","optional":true}},"description_kind":"plain"}},"resource_schemas":{"shelf_item":{"version":0,"block":{"attributes":{"access":{"nested_type":{"attributes":{"token":{"type":"string","description_kind":"plain","computed":true,"sensitive":true},"url":{"type":"string","description_kind":"plain","computed":true}},"nesting_mode":"single"},"description_kind":"plain","computed":true},"any":{"type":"dynamic","description_kind":"plain","optional":true},"id":{"type":"string","description_kind":"plain","computed":true},"labels":{"type":["set","string"],"description_kind":"plain","optional":true},"name":{"type":"string","description_kind":"plain","required":true},"password":{"type":"string","description_kind":"plain","optional":true,"sensitive":true},"region":{"type":"string","description":"Comes back in lower case, as some APIs do it.","description_kind":"plain","optional":true},"revision":{"type":"number","description_kind":"plain","computed":true},"secret_wo":{"type":"string","description_kind":"plain","optional":true,"write_only":true},"secret_wo_version":{"type":"number","description_kind":"plain","optional":true},"size":{"type":"number","description_kind":"plain","optional":true},"tags":{"type":["map","string"],"description_kind":"plain","optional":true},"tags_all":{"type":["map","string"],"description":"A copy of tags, known when planned; marks do not travel.","description_kind":"plain","computed":true},"wait":{"type":"number","description":"Seconds that a write takes.","description_kind":"plain","optional":true},"zone":{"type":"string","description_kind":"plain","optional":true}},"block_types":{"rule":{"nesting_mode":"set","block":{"attributes":{"key":{"type":"string","description_kind":"plain","optional":true,"sensitive":true},"note":{"type":"string","description_kind":"plain","optional":true},"port":{"type":"number","description_kind":"plain","optional":true}},"description_kind":"plain"}},"step":{"nesting_mode":"list","block":{"attributes":{"key":{"type":"string","description_kind":"plain","optional":true,"sensitive":true},"note":{"type":"string","description_kind":"plain","optional":true},"port":{"type":"number","description_kind":"plain","optional":true}},"description_kind":"plain"}}},"description_kind":"plain"}}},"data_source_schemas":{"shelf_item":{"version":0,"block":{"attributes":{"name":{"type":"string","description_kind":"plain","required":true},"revision":{"type":"number","description_kind":"plain","computed":true},"size":{"type":"number","description_kind":"plain","computed":true}},"description_kind":"plain"}}},"ephemeral_resource_schemas":{"shelf_token":{"version":0,"block":{"attributes":{"value":{"type":"string","description_kind":"plain","computed":true}},"description_kind":"plain"}}},"action_schemas":{"shelf_ring":{"block":{"attributes":{"text":{"type":"string","description_kind":"plain","required":true}},"description_kind":"plain"}}}}}}

format: 2
scenario: not-initialised
description: The lock file has a checksum that the provider does not have. Then the code asks for a provider that does not exist.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:3c7615ddba823942cbe658a654e18b4d14e45a2cf9967af9b1105270056798c7
steps:
- preview: wrong-checksum
  files:
    shop/.terraform.lock.hcl: |
      provider "example.test/acme/shelf" {
        version = "1.0.0"
        hashes  = ["h1:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA="]
      }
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
        "terraform_version": "1.12.6",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |2

      Initializing the backend...

      Initializing provider plugins...
      - Reusing previous version of example.test/acme/shelf from the dependency lock file
      - Installing example.test/acme/shelf v1.0.0...
    stderr: |2+

      Error: Failed to install provider

      Error while installing example.test/acme/shelf v1.0.0: the local package for
      example.test/acme/shelf 1.0.0 doesn't match any of the checksums previously
      recorded in the dependency lock file (this might be because the available
      checksums are for packages targeting different platforms); for more
      information:
      https://opentofu.org/docs/language/files/dependency-lock/#checksum-verification

- preview: no-provider
  files:
    shop/.terraform.lock.hcl: null
    shop/main.tf: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/absent" }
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
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |2

      Initializing the backend...

      Initializing provider plugins...
      - Finding latest version of example.test/acme/absent...
    stderr: |2+

      Error: Failed to query available provider packages

      Could not retrieve the list of available versions for provider
      example.test/acme/absent: provider example.test/acme/absent was not found in
      any of the search locations

        - <tmp>/state/mirror


description: >-
  The state lies in an object store, under a key from a file of backend settings. After the deploy, a fresh checkout is
  in sync.
example: opentofu-basic
repository: octo-org/shop
showInternals: true
services: [objects]
stacks: [{path: shop, tool: <tool>, options: {backendConfigFiles: [prod.tfbackend]}}]
steps:
  - write: shop/prod.tfbackend
    text: |
      key = "prod.tfstate"
  - write: shop/more.tf
    text: |
      terraform {
        backend "s3" {
          endpoints                   = { s3 = "http://objects.test:9000" }
          bucket                      = "objects"
          region                      = "us-east-1"
          use_path_style              = true
          skip_credentials_validation = true
          skip_metadata_api_check     = true
          skip_requesting_account_id  = true
          skip_s3_checksum            = true
        }
      }
  - deploy: recorded
  - {preview: recorded, name: after}

description: >-
  The lock file has a checksum that the provider does not have. Then the code asks for a provider that does not exist.
example: opentofu-shelf
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/.terraform.lock.hcl
    text: |
      provider "example.test/acme/shelf" {
        version = "1.0.0"
        hashes  = ["h1:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA="]
      }
  - {preview: recorded, name: wrong-checksum}
  - remove: shop/.terraform.lock.hcl
  - {edit: shop/main.tf, old: acme/shelf, new: acme/absent}
  - {preview: recorded, name: no-provider}

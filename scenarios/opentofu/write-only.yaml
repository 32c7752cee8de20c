description: A new write-only secret is no change until its version number changes too.
example: opentofu-shelf
repository: octo-org/shop
showInternals: true
values: true
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/more.tf
    text: |
      resource "shelf_item" "client" {
        name              = "client"
        secret_wo         = "CANARY-credentials-first"
        secret_wo_version = 1
      }
  - deploy: arranged
  - {edit: shop/more.tf, old: first, new: second}
  - {preview: recorded, name: same-version}
  - {edit: shop/more.tf, old: = 1, new: = 2}
  - {preview: recorded, name: new-version}

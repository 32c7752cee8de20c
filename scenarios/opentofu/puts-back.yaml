description: >-
  Someone sets an ignored password and another item's size by hand, and then the code changes. The preview shows and
  deploys the size that is put back. The password stays, so the last drift check finds nothing.
example: opentofu-shelf
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/more.tf
    text: |
      resource "shelf_item" "key" {
        name     = "key"
        size     = 1
        password = "CANARY-credentials-placeholder"
        lifecycle { ignore_changes = [password] }
      }
  - deploy: arranged
  - outside: [shelf, set, key, '{"password": "CANARY-credentials-by-hand"}']
  - outside: [shelf, set, db, '{"size": 500}']
  - {preview: recorded, name: code-unchanged}
  - {edit: shop/more.tf, old: = 1, new: = 2}
  - preview: recorded
  - deploy: recorded
  - drift: recorded

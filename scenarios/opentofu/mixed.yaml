description: One plan creates, updates, replaces and deletes, and is deployed.
example: opentofu-shelf
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/more.tf
    text: |
      resource "shelf_item" "old" { name = "old" }
  - deploy: arranged
  - write: shop/more.tf
    text: |
      resource "shelf_item" "cache" { name = "cache" }
  - {edit: shop/main.tf, old: north, new: south}
  - deploy: recorded

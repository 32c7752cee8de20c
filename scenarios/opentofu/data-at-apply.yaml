description: >-
  A data source can be read only during the deploy. It is no change, and the object that uses it turns out to need
  none.
example: opentofu-shelf
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/more.tf
    text: |
      data "shelf_item" "db" { name = shelf_item.db.name }
      resource "terraform_data" "size" { input = data.shelf_item.db.size }
  - deploy: arranged
  - {edit: shop/main.tf, old: credentials-password, new: credentials-rotated}
  - deploy: recorded

description: An object is taken out of the code, and deleted.
example: opentofu-basic
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/more.tf
    text: |
      resource "terraform_data" "old" {}
  - deploy: arranged
  - remove: shop/more.tf
  - deploy: recorded

description: An object leaves the state and is not deleted.
example: opentofu-basic
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/more.tf
    text: |
      resource "terraform_data" "old" {}
  - deploy: arranged
  - write: shop/more.tf
    text: |
      removed {
        from = terraform_data.old
        lifecycle { destroy = false }
      }
  - preview: recorded

description: A replace fails after it created the new item, so the old one stays. The next plan holds the address twice.
example: opentofu-shelf
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/more.tf
    text: |
      resource "shelf_item" "cache" {
        name = "cache"
        zone = "north"
        lifecycle { create_before_destroy = true }
        provisioner "local-exec" { command = "true" }
      }
  - deploy: arranged
  - {edit: shop/more.tf, old: north, new: south}
  - {edit: shop/more.tf, old: '"true"', new: '"false"'}
  - {deploy: arranged, may_fail: true}
  - {edit: shop/more.tf, old: '"false"', new: '"true"'}
  # The messages about the two items can't be told apart, and would interleave in any order.
  - {preview: recorded, environment: {TF_CLI_ARGS_plan: -parallelism=1}}

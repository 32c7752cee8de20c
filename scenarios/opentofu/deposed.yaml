description: A replace creates the new item and fails to delete the old one. The next plan holds the address twice.
example: opentofu-shelf
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/more.tf
    text: |
      resource "shelf_item" "cache" {
        name = "cache-1"
        size = 1
        lifecycle { create_before_destroy = true }
      }
  - deploy: arranged
  - outside: [shelf, jam, cache-1]
  - {edit: shop/more.tf, old: cache-1, new: cache-2}
  - {deploy: arranged, may_fail: true}
  - outside: [shelf, set, cache-1, '{"size": 1}']
  - {edit: shop/more.tf, old: size = 1, new: size = 2}
  - preview: recorded

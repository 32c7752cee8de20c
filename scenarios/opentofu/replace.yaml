description: >-
  The zone of two items changes: one is deleted first, the other created first. A third object is replaced by a path
  above the changed one.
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
      }
      resource "terraform_data" "job" { triggers_replace = ["first", "same"] }
  - deploy: arranged
  - {edit: shop/main.tf, old: north, new: south}
  - {edit: shop/more.tf, old: north, new: south}
  - {edit: shop/more.tf, old: first, new: second}
  - preview: recorded

description: An update triggers an action, which the plan lists apart from the changes of objects.
example: opentofu-shelf
repository: octo-org/shop
values: true
showInternals: true
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/more.tf
    text: |
      action "shelf_ring" "bell" {
        config { text = "CANARY-bell-text" }
      }
      resource "shelf_item" "door" {
        name = "door"
        size = 1
        lifecycle {
          action_trigger {
            events  = [after_update]
            actions = [action.shelf_ring.bell]
          }
        }
      }
  - deploy: arranged
  - {edit: shop/more.tf, old: size = 1, new: size = 2}
  - deploy: recorded

description: >-
  An update triggers two actions twice each, and gets a value that only an action marks as secret. The plan does not
  state what actions do, so the approval covers what their code reads.
example: opentofu-shelf
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      resource "terraform_data" "for_action" { input = "read by an action" }
      action "shelf_ring" "twice" {
        config { text = terraform_data.for_action.output }
      }
      action "shelf_ring" "marked" {
        config { text = sensitive(lower("ONLY-IN-THE-ACTION")) }
      }
      resource "shelf_item" "door" {
        name   = "door"
        region = "north"
        lifecycle {
          action_trigger {
            events  = [after_update]
            actions = [action.shelf_ring.twice, action.shelf_ring.marked]
          }
          action_trigger {
            events  = [after_update]
            actions = [action.shelf_ring.marked, action.shelf_ring.twice]
          }
        }
      }
  - deploy: arranged
  - {edit: shop/main.tf, old: north, new: only-in-the-action}
  - preview: recorded
  - deploy: recorded

description: >-
  An action makes the approval cover all inputs, although no object has an unknown argument, and it keeps the row from
  going out by rule. Its secret is marked nowhere else.
example: opentofu-shelf
repository: octo-org/shop
values: true
showInternals: true
stacks: [{path: shop, tool: <tool>, options: {localState: true}, autoDeploy: [{op: update}]}]
steps:
  - {write: shop/bell.txt, text: CANARY-secret-bell}
  - write: shop/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      resource "terraform_data" "db" {
        lifecycle {
          action_trigger {
            events  = [after_create]
            actions = [action.shelf_ring.marked, action.shelf_ring.computed]
          }
        }
      }
      action "shelf_ring" "marked" {
        config { text = sensitive(file("bell.txt")) }
      }
      action "shelf_ring" "computed" {
        config { text = fileexists(lower("ABSENT")) ? "a" : "b" }
      }
  - {preview: recorded, environment: {SLUICEWAY_SEAL_KEY: the-key-of-a-stack-without-a-state}}

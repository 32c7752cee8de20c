description: >-
  Only the plan with a refresh succeeds. It replaces an object because of a change by hand under ignore_changes, so the
  row lists that drift, and only a repair deploys it.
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
      resource "shelf_item" "db" {
        name   = "db"
        region = "north"
        lifecycle { ignore_changes = [region] }
      }
      resource "terraform_data" "reader" { triggers_replace = shelf_item.db.region }
  - deploy: arranged
  - outside: [shelf, set, db, '{"region": "south"}']
  - write: shop/more.tf
    text: |
      resource "terraform_data" "guard" { input = { south = 1 }[shelf_item.db.region] }
  - drift: recorded

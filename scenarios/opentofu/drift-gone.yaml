description: >-
  A real provider: the time of a time_rotating is over, so it is gone at the next refresh.
example: opentofu-basic
repository: octo-org/shop
values: true
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/main.tf
    text: |
      terraform {
        required_providers {
          time = { source = "example.test/acme/time" }
        }
      }
      resource "time_rotating" "key" {
        rfc3339          = "2020-01-01T00:00:00Z"
        rotation_rfc3339 = "2020-01-02T00:00:00Z"
      }
  - deploy: arranged
  - drift: recorded

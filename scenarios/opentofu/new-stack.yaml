description: Nothing is deployed yet, and a module has keys with dots, blanks and quotes.
example: opentofu-basic
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/more.tf
    text: |
      module "net" {
        source   = "../net"
        for_each = toset(["eu.1"])
      }
  - write: net/main.tf
    text: |
      resource "terraform_data" "vpc" {
        for_each = { "a.b/c \"q\"" = 1 }
      }
  - preview: recorded

description: The provider makes two items and refuses the third, in words that quote its password.
example: opentofu-shelf
repository: octo-org/shop
showInternals: true
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/more.tf
    text: |
      resource "shelf_item" "mail" {
        name       = "refused"
        password   = "CANARY-mail-password"
        depends_on = [shelf_item.app]
      }
  - deploy: recorded
  - {preview: recorded, name: after}

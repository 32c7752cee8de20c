description: A key of a secret map changes. The provider copies the map to tags_all, and the copy is not marked.
example: opentofu-shelf
repository: octo-org/shop
showInternals: true
values: true
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/more.tf
    text: |
      variable "settings" {
        sensitive = true
        default   = { CANARY-credentials-old-key = "CANARY-credentials-value" }
      }
      resource "shelf_item" "vault" {
        name = "vault"
        tags = var.settings
      }
  - deploy: arranged
  - {edit: shop/more.tf, old: old-key, new: new-key}
  - preview: recorded

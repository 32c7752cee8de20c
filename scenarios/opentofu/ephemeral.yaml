description: >-
  An ephemeral variable is not in the plan, so the deploy gets the var file again. An ephemeral resource is no change.
example: opentofu-shelf
repository: octo-org/shop
showInternals: true
stacks: [{path: shop, tool: <tool>, options: {localState: true, varFiles: [login.tfvars]}}]
steps:
  - write: shop/login.tfvars
    text: |
      login = "CANARY-credentials-login"
  - write: shop/more.tf
    text: |
      variable "login" {
        type      = string
        ephemeral = true
      }
      ephemeral "shelf_token" "session" {}
      resource "shelf_item" "client" {
        name      = "client"
        secret_wo = "${var.login}:${ephemeral.shelf_token.session.value}"
      }
  - deploy: recorded
  - {preview: recorded, name: after}

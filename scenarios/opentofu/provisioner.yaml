description: A provisioner runs a command that prints a secret and a workflow command. Neither is relayed.
example: opentofu-basic
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/more.tf
    text: |
      resource "terraform_data" "setup" {
        provisioner "local-exec" { command = "echo CANARY-credentials-printed; echo ::set-env name=X::y" }
      }
  - deploy: recorded

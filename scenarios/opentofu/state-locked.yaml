description: Someone else's apply holds the lock. A preview does not need it. A deploy waits a minute and fails.
example: opentofu-basic
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - deploy: arranged
  - write: shop/more.tf
    text: |
      resource "terraform_data" "slow" {
        provisioner "local-exec" { command = "echo working; exec sleep 600" }
      }
  - outside: [<tool>, -chdir=shop, apply, -auto-approve, -no-color]
    running: '(local-exec): working'
  - {write: shop/new.tf, text: 'resource "terraform_data" "new" {}'}
  - preview: recorded
  - deploy: recorded

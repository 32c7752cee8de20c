description: The state is what the code says. An output that stays is no change.
example: opentofu-basic
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/more.tf
    text: |
      output "note" { value = "CANARY-output-note" }
  - deploy: arranged
  - preview: recorded

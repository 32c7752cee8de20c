description: A plan fails, and a provider quotes a secret of the state. Only then are the state and the schema read.
example: opentofu-shelf
repository: octo-org/shop
showInternals: true
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - deploy: arranged
  - write: shop/more.tf
    text: |
      data "shelf_item" "other" { name = shelf_item.app.access.token }
  - preview: recorded

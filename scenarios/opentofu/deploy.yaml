description: A new stack is deployed, and is in sync afterwards.
example: opentofu-basic
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - deploy: recorded
  - {preview: recorded, name: after}

description: One value of an object changes.
example: opentofu-basic
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - deploy: arranged
  - {edit: shop/main.tf, old: CANARY-settings-greeting, new: CANARY-settings-welcome}
  - preview: recorded

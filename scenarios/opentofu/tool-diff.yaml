description: The tool's own plan, for a person. It hides what is marked.
example: opentofu-basic
repository: octo-org/shop
showInternals: true
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - deploy: arranged
  - {edit: shop/main.tf, old: CANARY-settings-greeting, new: CANARY-settings-welcome}
  - diff: recorded

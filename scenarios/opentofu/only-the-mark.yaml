description: A value stays and becomes secret. That is an update, and is gone after a deploy.
example: opentofu-basic
repository: octo-org/shop
showInternals: true
values: true
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - deploy: arranged
  - {edit: shop/main.tf, old: '"CANARY-settings-greeting"', new: 'sensitive("CANARY-settings-greeting")'}
  - deploy: recorded
  - {preview: recorded, name: after}

description: The same change, previewed twice, has the same hash. Another value has another.
example: opentofu-basic
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - deploy: arranged
  - {edit: shop/main.tf, old: CANARY-settings-greeting, new: CANARY-settings-welcome}
  - preview: recorded
  - {preview: recorded, name: again}
  - {edit: shop/main.tf, old: welcome, new: farewell}
  - {preview: recorded, name: other-value}

description: A password changes. The row names its path alone.
example: opentofu-shelf
repository: octo-org/shop
showInternals: true
values: true
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - deploy: arranged
  - {edit: shop/main.tf, old: credentials-password, new: credentials-rotated}
  - preview: recorded

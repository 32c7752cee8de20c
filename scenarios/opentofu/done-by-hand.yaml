description: Someone has made the code's change by hand already. The stack is in sync, and a deploy updates the state.
example: opentofu-shelf
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - deploy: arranged
  - outside: [shelf, set, db, '{"size": 20}']
  - {edit: shop/main.tf, old: = 10, new: = 20}
  - preview: recorded
  - deploy: recorded
  - {preview: recorded, name: afterwards}

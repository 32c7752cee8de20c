description: >-
  The code changes an item's size, and someone changes its password and its size by hand. Both are drift.
example: opentofu-shelf
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - deploy: arranged
  - outside: [shelf, set, db, '{"size": 99, "password": "CANARY-credentials-by-hand"}']
  - {edit: shop/main.tf, old: = 10, new: = 20}
  - drift: recorded

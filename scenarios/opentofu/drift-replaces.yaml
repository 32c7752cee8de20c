description: >-
  The code changes the size of a database that someone has moved to another zone. Moving it back replaces it, so the
  preview has no hash, and only the drift check's can be deployed.
example: opentofu-shelf
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - deploy: arranged
  - outside: [shelf, set, db, '{"zone": "south"}']
  - {edit: shop/main.tf, old: = 10, new: = 20}
  - preview: recorded
  - drift: recorded
  - {deploy: recorded, repair_drift: true}
  - {drift: recorded, name: repaired}

description: >-
  First a computed value moves on and an ignored field is changed: neither is drift. Then one item is changed by hand
  and one deleted, which only the drift check sees.
example: opentofu-shelf
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/more.tf
    text: |
      resource "shelf_item" "quiet" {
        name = "quiet"
        size = 1
        lifecycle { ignore_changes = [size] }
      }
  - deploy: arranged
  - outside: [shelf, set, quiet, '{"size": 2}']
  - outside: [shelf, set, db, '{"revision": 7}']
  - {drift: recorded, name: no-drift}
  - outside: [shelf, set, db, '{"size": 99, "password": "CANARY-credentials-by-hand"}']
  - outside: [shelf, remove, app]
  - drift: recorded

description: Two items that were made by hand are imported, and one of them changes as well. Their ids are values.
example: opentofu-shelf
repository: octo-org/shop
values: true
showInternals: true
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - deploy: arranged
  - outside: [shelf, set, CANARY-bucket, '{}']
  - outside: [shelf, set, queue, '{"size": 1}']
  - write: shop/more.tf
    text: |
      import {
        to = shelf_item.bucket
        id = "item-CANARY-bucket"
      }
      resource "shelf_item" "bucket" { name = "CANARY-bucket" }
      import {
        to = shelf_item.queue
        id = "item-queue"
      }
      resource "shelf_item" "queue" {
        name = "queue"
        size = 5
      }
  - preview: recorded
  - outside: [shelf, remove, queue]
  - {preview: recorded, name: missing}

description: >-
  Items are changed by hand in many ways, of which only some are drift. In the second stack an ignored value has
  drifted, and another object is replaced because it reads that value.
example: opentofu-shelf
repository: octo-org/shop
showInternals: true
values: true
stacks:
  - {path: shop, name: items, tool: <tool>, options: {localState: true, workspace: items}}
  - {path: shop, name: inputs, tool: <tool>, options: {localState: true, workspace: inputs}}
steps:
  - write: shop/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      module "items" {
        source = "../items"
        count  = terraform.workspace == "items" ? 1 : 0
      }
      module "inputs" {
        source = "../inputs"
        count  = terraform.workspace == "inputs" ? 1 : 0
      }
  - write: items/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      resource "shelf_item" "tags" {
        name = "tags"
        tags = { changed = "1", removed = "1", same = "1", json = "{\"a\": 1, \"b\": 2}" }
      }
      resource "shelf_item" "secret_tags" {
        name = "secret-tags"
        tags = sensitive({ CANARY-credentials-key = "CANARY-credentials-value" })
      }
      resource "shelf_item" "zero" { name = "zero" }
      resource "shelf_item" "gone" { name = "gone" }
      resource "shelf_item" "ignored" {
        name = "ignored"
        size = 1
        lifecycle { ignore_changes = [size] }
      }
  - write: inputs/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      resource "shelf_item" "source" {
        name = "source"
        zone = "north"
        size = 1
        tags = { respelled = "{\"a\": 1, \"b\": 2}", list = " [1, 2]", other = "{\"a\": 1}", broken = "{a", number = "1" }
        lifecycle { ignore_changes = all }
      }
      resource "shelf_item" "unread" {
        name = "unread"
        zone = "north"
        lifecycle { ignore_changes = all }
      }
      resource "terraform_data" "reader" {
        triggers_replace = shelf_item.source.zone
        input            = [shelf_item.source.tags, shelf_item.source.labels, shelf_item.source.region]
      }
  - deploy: arranged
  - outside: [shelf, set, tags, '{"tags": {"changed": "2", "added": "1", "same": "1", "json": "{\"b\":2,\"a\":1}"}}']
  - outside: [shelf, set, secret-tags, '{"tags": {"CANARY-credentials-by-hand": "CANARY-credentials-other"}}']
  - outside: [shelf, set, zero, '{"size": 0, "labels": []}']
  - outside: [shelf, remove, gone]
  - outside: [shelf, set, ignored, '{"size": 2}']
  - outside:
      - shelf
      - set
      - source
      - >-
        {"zone": "south", "size": 2, "labels": [], "region": "", "tags": {"respelled": "{\"b\":2,\"a\":1}",
        "list": "[1,2]", "other": "{\"a\": 2}", "broken": "{b", "number": "1 ", "zero": "0", "added": "x"}}
  - outside: [shelf, set, unread, '{"zone": "south"}']
  - {drift: recorded, environment: {SLUICEWAY_SEAL_KEY: one-key-for-the-take-and-its-replay}}
  - {edit: items/main.tf, old: '{ name = "zero" }', new: '{ name = "zero-2" }'}
  - {preview: recorded, name: with-a-change, stack: 'shop:items'}
  - {edit: items/main.tf, old: zero-2, new: zero}
  - deploy: recorded
    name: repair # with the hash of the drift check, it needs only the refreshing plan
    stack: 'shop:items'
    repair_drift: true
    hash: 3bba48ef79f18d93
    environment: {SLUICEWAY_SEAL_KEY: one-key-for-the-take-and-its-replay}
  - outside: [shelf, jam, unread]
  - {drift: recorded, name: unreadable, stack: 'shop:inputs'}

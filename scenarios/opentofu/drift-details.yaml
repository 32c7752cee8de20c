description: >-
  Differences that a refresh finds, at and around what the code writes or reads. Items that are called "drift" are
  listed, and the others are not. An output of a value that keeps changing makes the approval cover all inputs.
example: opentofu-shelf
repository: octo-org/shop
values: true
showValues: ['*', '*.*', '*[*]', '*[*].*']
showInternals: true
stacks:
  - {path: shop, tool: <tool>, options: {localState: true}}
  - {path: inputs, tool: <tool>, options: {localState: true}}
steps:
  - write: shop/providers.tf
    text: &providers |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
  - write: shop/main.tf
    text: |
      variable "next" { default = 0 }
      # The code removes the whole map in which a key has drifted.
      resource "shelf_item" "drift_below_write" {
        name = "below"
        tags = [{ a = "1" }, null][var.next]
      }
      # The map was removed by hand, and the code sets only other keys.
      resource "shelf_item" "removed_in_both" {
        name = "above"
        tags = [{ a = "1" }, { b = "2" }][var.next]
      }
      resource "shelf_item" "drift_from_empty_map" {
        name = "empty"
        tags = {}
      }
      resource "shelf_item" "drift_in_invalid_json" {
        name = "invalid"
        tags = { policy = "{a" }
      }
      # The provider has only reformatted these values, and the code changes them anyway.
      resource "shelf_item" "reformatted" {
        name = "reformatted"
        tags = { list = " [1,${var.next}]", object = "{\"a\":1,\"b\":${var.next}}" }
      }
      resource "shelf_item" "null_becomes_empty" {
        name   = "emptied"
        size   = [null, 1][var.next]
        region = [null, "north"][var.next]
        labels = [null, ["a"]][var.next]
        tags   = [null, { a = "1" }][var.next]
      }
      resource "shelf_item" "drift_in_number_as_text" {
        name = "number"
        tags = { size = ["1.0", "2"][var.next] }
      }

  # One reader is replaced because of a value that its source ignores. The other sources are not its cause.
  - {write: inputs/providers.tf, text: *providers}
  - write: inputs/main.tf
    text: |
      resource "shelf_item" "source" {
        for_each = toset(["drift_read", "unread_attribute", "only_reformatted"])
        name     = each.key
        size     = 1
        tags     = { policy = "{\"a\":1}" }
        lifecycle { ignore_changes = [size, tags] }
      }
      resource "shelf_item" "unread_object" {
        name = "unread"
        tags = { a = "1" }
        lifecycle { ignore_changes = [tags] }
      }
      resource "terraform_data" "reader" {
        triggers_replace = [for source in shelf_item.source : jsondecode(source.tags.policy)]
      }
      resource "shelf_item" "revised" { name = "revised" }
      output "revision" { value = shelf_item.revised.revision }
      output "sizes" { value = length(terraform_data.reader.triggers_replace[0]) }
  - deploy: arranged
  - {write: shop/next.auto.tfvars, text: next = 1}
  - outside: [shelf, set, below, '{"tags": {"a": "2"}}']
  - outside: [shelf, set, above, '{"tags": null}']
  - outside: [shelf, set, empty, '{"tags": null}']
  - outside: [shelf, set, invalid, '{"tags": {"policy": "{ a"}}']
  - outside: [shelf, set, reformatted, '{"tags": {"list": "[1, 0]", "object": "{\"b\": 0, \"a\": 1}"}}']
  - outside: [shelf, set, emptied, '{"size": 0, "region": "", "labels": [], "tags": {}}']
  - outside: [shelf, set, number, '{"tags": {"size": "1.00"}}']
  - outside: [shelf, set, revised, '{"revision": 7}']
  - outside: [shelf, set, drift_read, '{"tags": {"policy": "{\"a\":2,\"b\":3}"}}']
  - outside: [shelf, set, unread_attribute, '{"size": 2}']
  - outside: [shelf, set, only_reformatted, '{"tags": {"policy": "{ \"a\": 1 }"}}']
  - outside: [shelf, set, unread, '{"tags": {"a": "2"}}']
  - drift: recorded

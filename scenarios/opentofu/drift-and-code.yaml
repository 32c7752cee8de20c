description: >-
  Items are changed by hand and in the code at once. Only those that are called "drift" have a value that the deploy
  writes over. The others were only spelled in another way, or the code has adopted the change.
example: opentofu-shelf
repository: octo-org/shop
showInternals: true
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
showValues: ['*', 'any.*', 'input.*', 'tags.*', 'tags_all.*']
steps:
  - write: shop/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "next" { default = 0 }
      resource "terraform_data" "new" { count = var.next }
      resource "shelf_item" "drift_removed_zero" {
        name = "removed-zero"
        size = 0
      }
      resource "shelf_item" "drift_removed_value" {
        name = "removed-value"
        size = [1, 2][var.next]
      }
      resource "shelf_item" "respelled_zero" {
        name = "respelled-zero"
        size = [null, 5][var.next]
      }
      resource "shelf_item" "respelled_empty" {
        name   = "respelled-empty"
        region = ["", "north"][var.next]
      }
      resource "shelf_item" "respelled_json" {
        name = "respelled-json"
        tags = { policy = ["{\"a\": 1}", "{\"a\": 2}"][var.next] }
      }
      resource "shelf_item" "respelled_before_unknown" {
        name = "respelled-unknown"
        size = one([for new in terraform_data.new : length(new.id)])
      }
      resource "shelf_item" "drift_below_new_mark" {
        name = "new-mark"
        tags = [{ key = "old" }, sensitive({ key = "new" })][var.next]
      }
      resource "shelf_item" "drift_in_secret_map" {
        name = "secret-map"
        tags = sensitive({ CANARY-credentials-key = "CANARY-credentials-${var.next}" })
      }
      resource "shelf_item" "drift_below_unknown" {
        name = "below-unknown"
        tags = var.next == 0 ? { key = "a" } : { (terraform_data.new[0].id) = "a" }
      }
      resource "shelf_item" "drift_above_written" {
        name     = "above-written"
        password = "CANARY-credentials-as-key"
        tags     = [{ other = "a" }, { other = "b", CANARY-credentials-as-key = "a" }][var.next]
      }
      resource "shelf_item" "adopted_and_marked" {
        name = "adopted"
        size = [1, sensitive(2)][var.next]
      }
      resource "shelf_item" "other_attribute" {
        name   = "other-attribute"
        size   = [1, 2][var.next]
        region = "north"
        lifecycle { ignore_changes = [region] }
      }
      resource "shelf_item" "drift_in_order" {
        name = "in-order"
        tags = { n2 = "a", n10 = "a", n1 = "a", n3 = "a" }
      }
      resource "shelf_item" "deleted" {
        count = 1 - var.next
        name  = "deleted"
      }
      resource "shelf_item" "before_move" {
        name = "moved"
        size = [1, 2][var.next]
      }
      output "size" { value = var.next }
  - deploy: arranged
  - {write: shop/next.auto.tfvars, text: next = 1}
  - edit: shop/main.tf
    old: 'resource "shelf_item" "before_move" {'
    new: |-
      moved {
        from = shelf_item.before_move
        to   = shelf_item.moved
      }
      resource "shelf_item" "moved" {
  - outside: [shelf, set, removed-zero, '{"size": null}']
  - outside: [shelf, set, removed-value, '{"size": null}']
  - outside: [shelf, set, respelled-zero, '{"size": 0}']
  - outside: [shelf, set, respelled-empty, '{"region": null}']
  - outside: [shelf, set, respelled-json, '{"tags": {"policy": "{\"a\":1}"}}']
  - outside: [shelf, set, respelled-unknown, '{"size": 0}']
  - outside: [shelf, set, new-mark, '{"tags": {"key": "by hand"}}']
  - outside: [shelf, set, secret-map, '{"tags": {"CANARY-credentials-key": "CANARY-credentials-by-hand"}}']
  - outside: [shelf, set, below-unknown, '{"tags": {"key": "by hand"}}']
  - outside: [shelf, set, above-written, '{"tags": {"other": "a", "CANARY-credentials-as-key": "a"}}']
  - outside: [shelf, set, adopted, '{"size": 2}']
  - outside: [shelf, set, other-attribute, '{"region": "south"}']
  - outside: [shelf, set, in-order, '{"tags": {}}']
  - outside: [shelf, set, deleted, '{"size": 2}']
  - drift: recorded
  - preview: recorded

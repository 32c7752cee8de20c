description: >-
  One plan with many shapes of change, and with secrets that are copied without their mark. The row has all values that may be
  shown.
example: opentofu-shelf
repository: octo-org/shop
showValues: ['*', 'any.*', 'any..*', 'any.*[*]', 'input[*]', 'step[*].*']
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "next" { default = false }
      variable "word" {
        sensitive = true
        default   = "kiwi"
      }
      variable "unused" {
        sensitive = true
        default   = "CANARY-credentials-default"
      }
      module "part" {
        source   = "../part"
        for_each = toset(["a.b"])
        next     = var.next
      }
      resource "shelf_item" "shapes" {
        name = "shapes"
        any = [
          {
            to_map = "text", to_text = { a = 1 }, to_list = { a = 1 }, emptied = [1], filled = {}, removed = 1
            other_empty = {}, same_empty = [], shorter = [1, 2], map_removed = { a = 1 }, to_null = 1
          },
          {
            to_map = { a = 1 }, to_text = "text", to_list = [1], emptied = [], filled = { a = 1 }, added = 1
            other_empty = [], same_empty = [], shorter = [1], empty_added = {}, map_added = { a = 1 }, to_null = null
          },
        ][var.next ? 1 : 0]
      }
      resource "shelf_item" "marks" {
        name = "marks"
        any = [
          { unmarked = sensitive("was-a-secret"), stays = sensitive("stays-a-secret"), null = null },
          { unmarked = "was-a-secret", stays = sensitive("stays-a-secret"), null = sensitive(null) },
        ][var.next ? 1 : 0]
      }
      resource "shelf_item" "mark_and_value" {
        name = "mark-and-value"
        size = var.next ? 2 : 1
        zone = [sensitive("zone-secret"), "zone-secret"][var.next ? 1 : 0]
      }

      # Short words: "prod" is marked by the provider only, "pear" is copied to tags_all, "kiwi" is a variable's.
      resource "shelf_item" "words" {
        name     = "words"
        password = lower("PROD")
        tags     = { fruit = sensitive(lower("PEAR")) }
        any      = { tiny = sensitive("ab"), own = var.next ? "my-prod" : "", copy = var.next ? "ab" : "", near = var.next ? "abc" : "" }
      }
      resource "shelf_item" "own_key" {
        name = "own-key"
        any  = { secret = sensitive("xy"), map = { xy = var.next }, longer = { axy = var.next } }
      }
      resource "shelf_item" "blocks" {
        name = "blocks"
        rule {
          port = 8443
          key  = lower(var.next ? "RULE-KEY-NEW" : "RULE-KEY-OLD")
        }
        step {
          note = var.next ? "new" : "old"
          key  = "CANARY-credentials-step"
        }
      }
      resource "shelf_item" "copies" {
        name = "copies"
        any = merge(
          { for name, value in {
            shown_word_inside = "my-prod", hidden_word = "prod", hidden_copied_word = "a-pear", hidden_variable = "a-kiwi"
            hidden_default    = "x CANARY-credentials-default", hidden_given = "x CANARY-credentials-given"
            hidden_old        = "rule-key-old", hidden_output = "output-secret", hidden_in_module = "module-secret"
            hidden_base64     = base64encode("rule-key-new"), hidden_four = "x-ab12", shown_three = "a1c"
            shown_attribute   = "port", shown_unset_attribute = "note", hidden_map_key = "map-key"
          } : name => var.next ? value : "" },
          {
            key_is_word    = { prod = var.next }
            key_has_long   = { x-8-chars_ = var.next }
            key_has_short  = { x-7-chars = var.next }
            key_and_public = { rule-key-old = var.next, public = var.next }
          }
        )
      }
      resource "terraform_data" "lengths" {
        input = sensitive({ map-key = ["ab12", "a1c", "8-chars_", "7-chars"] })
      }
      output "secret" {
        value     = lower("OUTPUT-SECRET")
        sensitive = true
      }
      output "changed" { value = var.next ? { a = [1, null] } : null }
      output "becomes_unknown" { value = terraform_data.by_index.id }

      resource "terraform_data" "by_index" { triggers_replace = { list = ["same", var.next], same = 1 } }
      resource "terraform_data" "by_secret" { triggers_replace = sensitive({ inner = var.next }) }
      resource "terraform_data" "by_trigger" {
        lifecycle { replace_triggered_by = [terraform_data.by_index] }
      }
      resource "terraform_data" "tainted" {
        provisioner "local-exec" { command = "false" }
        lifecycle { create_before_destroy = true }
      }
      resource "terraform_data" "keyed" { for_each = toset(var.next ? [] : ["a deposed b"]) }
      resource "terraform_data" "marked" {
        count = var.next ? 1 : 0
        input = { list = [1, sensitive(2)], unset = null, later = [1, terraform_data.by_index.id] }
      }
  - write: part/main.tf
    text: |
      variable "next" {}
      resource "terraform_data" "inner" { input = sensitive(lower("MODULE-SECRET")) }
      resource "terraform_data" "numbered" { input = [for index in range(11) : var.next && contains([2, 10], index)] }
  - {deploy: arranged, may_fail: true}
  - {write: shop/next.auto.tfvars, text: "next = true\nunused = \"CANARY-credentials-given\"\n"}
  - preview: recorded

description: >-
  Each secret is marked in only one place of the plan, and the last item has unmarked copies. The row shows those that
  are called "shown", and none that is called "hidden".
example: opentofu-shelf
repository: octo-org/shop
showInternals: true
values: true
showValues: ['*', 'any.*', 'input.*', 'tags.*', 'tags_all.*']
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: part/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      resource "shelf_item" "blocks" {
        name = "blocks"
        rule {
          port = 1
          note = "in-marked-set"
          key  = lower("RULE-KEY")
        }
      }
      data "terraform_remote_state" "marked" {
        backend  = "local"
        config   = { path = "network.json" }
        defaults = { secret = sensitive(lower("DATA-SECRET")), word = sensitive(lower("PLUM")) }
      }
  - {write: shop/network.json, text: '{"version": 4, "serial": 1, "lineage": "network", "resources": [], "outputs": {}}'}
  - write: shop/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "next" { default = 0 }
      variable "map" {
        sensitive = true
        default   = { note = "fig", variable-key = ["variable-item"] }
      }
      variable "word" {
        sensitive = true
        default   = "lemon"
      }
      variable "plain" { default = "plain-variable" }
      module "part" { source = "../part" }
      resource "shelf_item" "drifts" {
        name     = "drifts"
        password = lower("BEFORE-DRIFT")
        lifecycle { ignore_changes = [password] }
      }
      resource "shelf_item" "list" {
        name = "list"
        any = {
          list  = sensitive([{ (lower("LIST-KEY")) = "a", (lower("UNSET-KEY")) = null, inner = { (lower("INNER-KEY")) = null } }, [{ (lower("DEEP-UNSET")) = null }]])
          map   = sensitive({ (lower("NULL-KEY")) = null })
          index = ["public-item", sensitive(lower("SECOND-ITEM"))]
        }
      }
      resource "shelf_item" "created" {
        count    = var.next
        name     = "created"
        password = lower("ONLY-AFTER")
        tags     = sensitive({ (lower("LIME")) = "a" })
      }
      resource "shelf_item" "same_word_elsewhere" {
        name     = "same-word"
        password = lower("DATE")
        tags     = { other = lower("DATE") }
      }
      resource "shelf_item" "same_key_at_other_depth" {
        name     = "same-key"
        password = var.word
        tags     = { melon = "a" }
        any      = { deep = sensitive({ (lower("MELON")) = "b" }) }
      }
      resource "shelf_item" "own_words" {
        name = "own-words"
        any = {
          secrets = [for word in ["ABC", "ABCD", "SEVENXX"] : sensitive(lower(word))]
          shown_three  = ["", "x-abc"][var.next]
          hidden_four  = ["", "x-abcd"][var.next]
          hidden_seven = ["", "x-sevenxx"][var.next]
          shown_flag   = [false, true][var.next]
          shown_number = [1, 2][var.next]
          hidden_old   = ["abc", "public"][var.next]
        }
      }
      resource "terraform_data" "only_marks" {
        input = { a = [1, sensitive(1)][var.next], b = [sensitive(2), 2][var.next] }
      }
      resource "shelf_item" "mark_below_secret_key" {
        name = "secret-key"
        any  = { map = { rule-key = [1, sensitive(1)][var.next], only-after = var.next } }
      }
      output "old" {
        value     = lower(["OLD-OUTPUT", "NEW-OUTPUT"][var.next])
        sensitive = true
      }
      resource "shelf_item" "copies" {
        name = "copies"
        any = { for name, value in {
          hidden_data           = "x data-secret", hidden_data_word = "plum", hidden_in_set = "in-marked-set"
          hidden_before_drift   = "before-drift", hidden_after_drift = "after-drift", hidden_only_after = "only-after"
          hidden_variable_key   = "variable-key", hidden_variable_item = "variable-item", hidden_variable_note = "a-note"
          hidden_list_key       = "list-key", hidden_inner_key = "inner-key", hidden_null_key = "null-key"
          hidden_second_item    = "second-item", hidden_old_output = "old-output", hidden_new_output = "new-output"
          hidden_copied_key     = "a-lime", hidden_marked_variable = "a-lemon", shown_key_not_copied = "a-melon"
          shown_plain_variable  = var.plain, shown_short = "fig", shown_public_item = "public-item"
          shown_unset_key       = "unset-key", shown_deep_unset = "deep-unset", shown_attribute = "port"
          shown_word_not_copied = "a-date", shown_word_of_others = "x-abcd"
        } : name => ["", value][var.next] }
      }
  - deploy: arranged
  - outside: [shelf, set, drifts, '{"password": "after-drift"}']
  - {write: shop/next.auto.tfvars, text: next = 1}
  - preview: recorded

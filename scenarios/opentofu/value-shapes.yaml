description: >-
  How lists, sets and values of changing type become lines, and which unknown or marked values are shown. Each key is a
  case with its value before and after, and its name says what it is for.
example: opentofu-shelf
repository: octo-org/shop
values: true
showValues: ['*', '*.*', '*.*.*', '*[*]', '*[*].*', '*.*[*]', '*.*[*].*', '*.*[*].*[*]', '*.*[*].*.*']
showInternals: true
stacks:
  - {path: shop, tool: <tool>, options: {localState: true}}
  - {path: clock, tool: <tool>, options: {localState: true}}
steps:
  - write: shop/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "next" { default = 0 }
      resource "terraform_data" "source" { triggers_replace = var.next }
      locals {
        unknown = terraform_data.source.id

        # The first item of each set moves to its end. What the tools sort by differs from case to case.
        sort_keys = {
          booleans  = [false, true, true]
          digits    = [10, 8, 9]
          nulls     = ["a", "z", null]
          non_ascii = ["a", "z", "é"]
          lists     = [["a"], ["a", "b"], ["b"]]
          objects   = [{ k = 10 }, { k = 8 }, { k = 9 }]
        }
        sets = {
          for name, keys in local.sort_keys : "set_by_${name}" => [
            [{ a = keys[0], b = "x", c = 1, d = 1 }, { a = keys[1], b = "w", c = 2, d = 2 }],
            [{ a = keys[1], b = "w", c = 2, d = 2 }, { a = keys[2], b = "x", c = 1, d = 1 }],
          ]
        }
        lists = {
          numbers_sorted           = [[9, 10], [10, 11]]
          numbers_sorted_as_text   = [[10, 9], [9, 90]]
          numbers_twice            = [[1, 1, 2], [1, 2, 3]]
          strings_sorted           = [["a", "a b"], ["a b", "c"]]
          strings_twice            = [["a", "a"], ["a", "b"]]
          only_old_is_sorted       = [["a", "b"], ["b", "a0"]]
          only_new_is_sorted       = [["c", "a"], ["a", "b"]]
          mixed_scalars            = [[1, "a"], ["a", true]]
          mixed_items              = [["a", { b = 1 }], [{ b = 1 }, { c = 2 }]]
          one_stays_in_place       = [[{ a = 1 }], [{ b = 2 }]]
          one_scalar               = [["a"], ["b"]]
          one_becomes_two          = [[{ a = 1 }], [{ b = 2 }, { c = 3 }]]
          two_become_one           = [[{ a = 1 }, { b = 2 }], [{ c = 3 }]]
          none_becomes_one         = [[], [{ a = 1, b = null, c = "", d = [], e = {} }]]
          blocks_twice             = [[{ a = 1 }, { a = 1 }, { a = 2 }], [{ a = 1 }, { a = 2 }, { a = 3 }]]
          blocks_were_sorted       = [[{ a = 1 }, { a = 2 }], [{ a = 2 }, { a = 1 }]]
          blocks_become_sorted     = [[{ a = 2 }, { a = 1 }], [{ a = 1 }, { a = 2 }]]
          as_brief_in_place        = [["c", "b"], ["b", "a"]]
          briefer_if_shifted       = [["d", "c", "b"], ["c", "b", "a"]]
          shifted_and_changed      = [[{ a = 3, b = 3 }, { a = 2, b = 2 }, { a = 1, b = 1 }], [{ a = 2, b = 2 }, { a = 1, b = 0 }, { a = 0, b = 9 }]]
          changes_in_place         = [[{ a = 2, b = 2, c = 2 }, { a = 1, b = 1, c = 1 }], [{ a = 2, b = 5, c = null }, { a = 1, b = 1, c = 6 }]]
          moves_and_changes        = [[{ a = 2, b = 2, c = [1, 2], d = 1, e = 1 }], [{ z = 1 }, { a = 2, b = 2, c = [2, 3], d = 4, e = 1, f = 5 }]]
          moves_onto_equal_value   = [[{ a = 1, b = 1, c = 1 }, { a = 2, b = 2, c = 3 }], [{ z = 1, c = 1 }, { a = 1, b = 1, c = 3 }, { a = 2, b = 2, c = 4 }]]
          reordered_and_added      = [["c", "b", "a", "d"], ["a", "d", "c", "b", "e"]]
          set_rewrites_empty       = [[{ a = 1, b = null, c = null, d = null, e = "" }, { a = 2, b = null }], [{ a = 1, b = "", c = [], d = {}, e = null }, { a = 3, b = "" }]]
          set_only_rewrites_empty  = [[{ a = 1, b = null }, { a = 2, b = null }], [{ a = 1, b = "" }, { a = 2, b = "" }]]
          set_fills_and_empties    = [[{ a = 1, b = "", c = 1 }, { a = 2, b = "x", c = 2 }], [{ a = 1, b = "y", c = 1 }, { a = 2, b = "", c = 2 }]]
          set_gets_unknown         = [[{ a = 1, b = null, c = 1 }, { a = 2, c = 2 }], [{ a = 1, b = local.unknown, c = 1 }, { a = 2, c = 3 }]]
          list_rewrites_empty      = [[{ a = 2, b = null }, { a = 1 }], [{ a = 2, b = "" }, { a = 0 }]]
          alike_without_empty      = [[{ a = 2, b = null, c = null, d = null }, { a = 1 }], [{ z = 1 }, { a = 2, b = "", c = "", d = "" }, { a = 1 }]]
          eleven_items             = [range(11), concat([0, 1, 20], range(3, 10), [21])]
          item_becomes_unknown     = [["b", "a"], [local.unknown, "a"]]
        }
        types = {
          list_to_map     = [["a"], { a = "b" }]
          map_to_list     = [{ a = "b" }, ["a"]]
          list_to_string  = [["a"], "a"]
          string_to_map   = ["a", { a = "b" }]
          null_to_list    = [null, ["a"]]
          null_to_empty   = [null, []]
          null_to_nulls   = [null, { a = null }]
          empty_to_map    = [[], { a = "b" }]
          number_to_text  = [77, "77"]
          true_to_text    = [true, "true"]
          value_to_null   = ["a", null]
          null_to_unknown = [null, local.unknown]
          renamed         = [{ name = "DB_PASSWORD", value = "guessed-a" }, { name = "DB_USER", value = "guessed-b" }]
          name_and_key    = [{ name = "API_TOKEN", key = "plain", value = "guessed-c" }, { name = "API_TOKEN", key = "plain", value = "guessed-d" }]
          name_is_no_text = [{ name = true, key = "API_TOKEN", value = "guessed-e" }, { name = true, key = "API_TOKEN", value = "guessed-f" }]
          beside_a_name   = [{ name = "API_TOKEN", size = 1 }, { name = "API_TOKEN", size = 2 }]
        }
      }
      resource "terraform_data" "shapes" {
        for_each = toset(["sets", "lists", "types"])
        input    = { for name, sides in { sets = local.sets, lists = local.lists, types = local.types }[each.key] : name => sides[var.next] }
      }

      variable "keys" {
        sensitive = true
        default   = ["CANARY-secret-first", "CANARY-secret-second"]
      }
      locals {
        first  = nonsensitive(var.keys[0])
        second = nonsensitive(var.keys[1])
        marked = {
          null_to_unknown     = [null, sensitive(local.unknown)]
          flag_gets_mark      = [true, sensitive(true)]
          flag_loses_mark     = [sensitive(false), false]
          marked_key_stays    = [{ (local.first) = 1, size = 1 }, { (local.first) = 1, size = 2 }]
          marked_key_in_list  = [[{ (local.first) = 1 }, { a = 1 }], [{ z = 1 }, { (local.first) = 1 }, { a = 1 }]]
          marked_key_emptied  = [[{ (local.first) = 1, size = 1 }], [{ (local.first) = null, size = 2 }]]
          marked_item_stays   = [[sensitive({ on = true }), "b", "a"], [sensitive({ on = true }), "a"]]
        }
      }
      resource "terraform_data" "marked" {
        input = { for name, sides in local.marked : name => sides[var.next] }
      }
      # One value changes below a secret key, and only the mark below the other.
      resource "terraform_data" "not_only_marks" {
        input = { (local.first) = [true, sensitive(true)][var.next], (local.second) = var.next }
      }
      # A secret may equal the name of an attribute, which the schema makes public.
      resource "shelf_item" "secret_is_a_name" {
        name     = "named"
        password = "zone"
        zone     = ["north", "south"][var.next]
      }

      # A short word is a secret everywhere only if it is copied to the same path. Apple and peach are not.
      resource "terraform_data" "copies" {
        count            = var.next
        input            = sensitive({ melon = true, sour = "lemon", left = { sweet = "apple" } })
        triggers_replace = { melon = false, sour = "lemon", right = { sweet = "apple" } }
      }
      resource "terraform_data" "key_is_no_value" {
        count            = var.next
        input            = sensitive({ peach = true })
        triggers_replace = "peach"
      }
      resource "terraform_data" "marked_blocks" {
        count = var.next
        input = sensitive([{ inner = [{ unset_in_inner_block = null }] }])
      }

      resource "terraform_data" "created" {
        for_each = toset([for name in ["unset_secret_key", "unknown_secret_key"] : name if var.next == 1])
        input    = { (local.first) = each.key == "unset_secret_key" ? "" : local.unknown, size = 1 }
      }
      # These arguments read no object, and are unknown nevertheless.
      resource "terraform_data" "by_timestamp" {
        count = var.next
        input = timestamp()
      }
      resource "terraform_data" "by_uuid" {
        count = var.next
        input = uuid()
      }
      resource "terraform_data" "by_bcrypt" {
        count = var.next
        input = sensitive(bcrypt("a"))
      }
      resource "shelf_item" "unknown_blocks" {
        count = var.next
        name  = "unknown-blocks"
        dynamic "step" {
          for_each = split("-", local.unknown)
          content { note = step.value }
        }
      }
  - write: shop/generated.tf.json
    text: |
      {"resource": {"shelf_item": {"json": {
        "count": "${var.next}", "name": "json", "dynamic": {"step": {"for_each": [1], "content": {"port": "${step.value}"}}}}}}}
  # The provider fills in an argument that is null. Only a provider's function could make this one unknown.
  - write: clock/main.tf
    text: |
      terraform {
        required_providers {
          time = { source = "example.test/acme/time" }
        }
      }
      variable "unset" { default = null }
      resource "time_static" "passed_null" {
        rfc3339  = var.unset
        triggers = { a = "b" }
      }
      resource "time_static" "by_function" {
        rfc3339 = provider::time::rfc3339_parse("2020-01-01T00:00:00Z").year > 0 ? null : ""
      }
  - {deploy: arranged, stack: shop}
  - {write: shop/next.auto.tfvars, text: next = 1}
  - preview: recorded

description: >-
  More ways in which an unstated argument or a command reads an object. The hash changes if another attribute of an
  object counts.
example: opentofu-shelf
repository: octo-org/shop
showInternals: true
stacks: [{path: shop, tool: <tool>}]
steps:
  - write: shop/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
        # The location of the state counts as it is written, with all that it refers to.
        backend "local" {
          path          = "${lower(var.state)}${local.suffix}"
          workspace_dir = local.suffix == "" ? "${path.module}/none" : var.state
        }
      }
      variable "state" { default = "SHOP" }
      locals { suffix = ".tfstate" }

      # Each has one reader, so that the hash shows whether that reader counts.
      resource "terraform_data" "read" {
        for_each = toset(["key"])
        input    = "by key"
      }
      resource "terraform_data" "old_splat" {
        count = 2
        input = count.index
      }
      resource "terraform_data" "old_index" {
        count = 1
        input = [1, 2]
      }
      resource "terraform_data" "splat_of_map" {
        for_each = toset(["key"])
        input    = "of a map"
      }
      resource "terraform_data" "single_splat" { input = 1 }
      resource "terraform_data" "in_lines" { input = 2 }
      resource "terraform_data" "with_prefix" { input = 3 }
      resource "terraform_data" "computed_attribute" { input = 5 }
      resource "terraform_data" "for_chosen_output" { input = 6 }
      resource "terraform_data" "for_other_output" { input = 7 }
      resource "terraform_data" "for_any_output" { input = 8 }
      resource "terraform_data" "for_count" { input = 1 }
      resource "terraform_data" "for_each" { input = ["key"] }
      resource "terraform_data" "for_write_only_name" { input = 9 }
      resource "terraform_data" "for_description" { input = 11 }
      resource "terraform_data" "for_null" { input = 12 }
      resource "terraform_data" "for_quoted_null" { input = 13 }
      resource "terraform_data" "for_updated_provisioner" { input = 14 }
      resource "terraform_data" "for_known_block" { input = 15 }
      resource "terraform_data" "for_set_block" { input = 16 }
      resource "terraform_data" "for_json_dynamic" { input = 17 }
      resource "terraform_data" "for_meta_arguments" { input = 18 }
      resource "terraform_data" "for_replaced" { input = 19 }

      # Outputs of items that are changed by hand. Those of "revision" follow the provider.
      resource "shelf_item" "watched" {
        for_each = toset(["whole", "same", "gone"])
        name     = each.key
      }
      resource "shelf_item" "whole" { name = "read-whole" }
  - write: shop/changes.tf
    text: |
      resource "terraform_data" "updated" { input = 1 }
      resource "terraform_data" "replaced" { triggers_replace = 1 }
      resource "terraform_data" "swept" { count = 1 }
      resource "terraform_data" "swept_not" {}
      module "swept" { source = "../swept" }
      module "sweeps" { source = "../sweeps" }
      output "removed" { value = 1 }
  - {write: swept/main.tf, text: 'resource "terraform_data" "inner" {}'}
  - {write: sweeps/main.tf, text: 'resource "terraform_data" "inner" {}'}
  - deploy: arranged
  - outside: [shelf, set, read-whole, '{"revision": 7}']
  - outside: [shelf, set, same, '{"revision": 7}']
  - outside: [shelf, remove, gone]
  - remove: swept
  - write: sweeps/main.tf
    text: |
      removed {
        from = terraform_data.inner
        lifecycle { destroy = true }
        provisioner "local-exec" {
          when    = destroy
          command = "true"
        }
      }
  - write: part/main.tf
    text: |
      variable "chosen" { default = "module-default" }
      variable "other" { default = null }
      variable "file" { default = "module-default" }
      variable "typed" {
        type    = object({ name = optional(string, "type-default") })
        default = {}
      }
      output "typed" { value = var.typed.name }
      output "chosen" { value = var.chosen }
      output "other" { value = var.other }
      output "file" {
        value       = var.file
        description = "description"
        precondition {
          condition     = var.file != "precondition"
          error_message = "Not that one."
        }
      }
      output "paths" { value = [for path in toset(["module"]) : "${path}-path.txt"] }
      resource "terraform_data" "script" {
        provisioner "local-exec" { command = "cat ${path.root}/from-root.txt ${path.cwd}/from-cwd.txt" }
      }
  - write: shop/network.json
    text: |
      {"version": 4, "serial": 1, "lineage": "network", "resources": [], "outputs": {
        "host": {"value": "db.internal", "type": "string"},
        "port": {"value": 5432, "type": "number"},
        "map": {"value": {"from-key.txt": true, "other": false}, "type": ["map", "bool"]}}}
  - write: shop/changes.tf
    text: |
      resource "terraform_data" "new" {}
      data "terraform_remote_state" "network" {
        backend = "local"
        config  = { path = "network.json" }
      }
      module "counted" {
        source = "../part"
        count  = terraform_data.for_count.output
        chosen = terraform_data.for_chosen_output.output
        other  = terraform_data.for_other_output.output
      }
      module "keyed" {
        source   = "../part"
        for_each = toset(terraform_data.for_each.output)
        other    = terraform_data.for_any_output.output
      }
      module "single" {
        source = "../part"
        file   = "argument"
      }
      resource "terraform_data" "unknown" {
        input = [
          terraform_data.new.id,
          terraform_data.read[lower("KEY")].output,
          terraform_data.old_splat.*.output,
          terraform_data.old_index.0.output.1,
          terraform_data.splat_of_map[*]["key"].triggers_replace,
          terraform_data.single_splat[*].output,
          "${terraform_data.in_lines
          .output}",
          resource.terraform_data.with_prefix.output,
          data.terraform_remote_state.network.outputs["\u0070ort"],
          terraform_data.computed_attribute[lower("INPUT")],
          module.counted[*].chosen,
          module.keyed["key"][lower("OTHER")],
          try(data.terraform_remote_state.network.outputs.host.deeper, ""),
          data.terraform_remote_state.network.outputs.map,
        ]
      }
      resource "terraform_data" "write_only_name" { input = { password_wo = terraform_data.for_write_only_name.output } }
      resource "shelf_item" "set_block" {
        name = "set-block"
        size = terraform_data.for_set_block.output
        rule { note = terraform_data.new.id }
      }
      resource "terraform_data" "replaced" {
        triggers_replace = 2
        provisioner "local-exec" { command = "echo ${terraform_data.for_replaced.output}" }
      }

      # The plan states these, or the deploy does not run them.
      resource "terraform_data" "null" {
        input            = terraform_data.for_null.output
        triggers_replace = null
      }
      resource "terraform_data" "quoted_null" {
        input            = terraform_data.for_quoted_null.output
        triggers_replace = "null"
      }
      resource "terraform_data" "updated" {
        input = 2
        provisioner "local-exec" { command = "echo ${terraform_data.for_updated_provisioner.output}" }
      }
      resource "shelf_item" "known_block" {
        name = "known-block"
        size = terraform_data.for_known_block.output
        step { port = 1 }
        step { note = "set in another block only" }
        dynamic "rule" {
          for_each = []
          content { port = 1 }
        }
      }

      # Only the deletes that these blocks name run a provisioner.
      removed {
        from = terraform_data.swept
        lifecycle { destroy = true }
        provisioner "local-exec" {
          when    = destroy
          command = "true"
        }
      }
      removed {
        from = terraform_data.swept_not
        lifecycle { destroy = true }
      }
      module "sweeps" { source = "../sweeps" }

      output "whole_with_revision" { value = [for item in [shelf_item.whole] : item.revision] }
      output "same_name" { value = shelf_item.watched["same"].name }
      output "revision" { value = shelf_item.watched["same"].revision }
      output "described" {
        value      = 1
        depends_on = [terraform_data.for_description]
      }
  - write: shop/generated.tf.json
    text: |
      {"resource": {
        "shelf_item": {"json_dynamic": {
          "name": "json-dynamic",
          "size": "${terraform_data.for_json_dynamic.output}",
          "dynamic": {"step": {"for_each": [1], "content": {"note": "${terraform_data.new.id}"}}}}},
        "terraform_data": {"meta_arguments": {
          "//": "A comment.",
          "count": 1,
          "depends_on": ["terraform_data.new"],
          "lifecycle": {"create_before_destroy": true},
          "input": "${terraform_data.for_meta_arguments.output}"}}},
       "locals": {"json_escape": "$${json} %%{escape}", "json_object": {"a": {"b": [1, "c"]}, "d": []}}}
  - {preview: recorded, environment: {SLUICEWAY_SEAL_KEY: one-key-for-the-take-and-its-replay}}

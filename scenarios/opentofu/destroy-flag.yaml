description: >-
  lifecycle { destroy = false } is added and removed, which no plan shows. OpenTofu 1.11 has no such flag, and rejects
  the code.
example: opentofu-shelf
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: part/main.tf
    text: |
      resource "terraform_data" "inner" {
        for_each = toset(["a.b", "say \"$${é}\""])
        lifecycle { create_before_destroy = false }
      }
  - write: shop/more.tf
    text: |
      module "part" { source = "../part" }
      resource "terraform_data" "kept" {}
  - deploy: arranged

  # The flag alone makes the stack pending. Its deploy reads no object, so the change by hand stays.
  - outside: [shelf, set, db, '{"size": 77}']
  - {edit: part/main.tf, old: create_before_destroy, new: destroy}
  - {write: shop/kept_override.tf.json, text: '{"resource": {"terraform_data": {"kept": {"lifecycle": {"destroy": false}}}}}'}
  - {preview: recorded, name: added}
  - {deploy: recorded, name: written}
  - {drift: recorded, name: still-drifted}

  # The state has the flag, so the object is forgotten. The other flags go along with that change.
  - remove: shop/kept_override.tf.json
  - {edit: shop/more.tf, old: 'resource "terraform_data" "kept" {}', new: ''}
  - {edit: part/main.tf, old: destroy, new: create_before_destroy}
  - {preview: recorded, name: removed}

  - {edit: part/main.tf, old: create_before_destroy, new: destroy}
  - {write: sluiceway.yaml, text: 'stacks: [{path: shop, tool: opentofu, options: {localState: true}, destroy: true}]'}
  - {deploy: recorded, name: destroyed}

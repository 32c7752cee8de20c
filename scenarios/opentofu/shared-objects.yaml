description: >-
  Which objects of a living stack's state stop a destroy. The states are written by hand, and only read. The living
  stacks are asked in the order of their names, and no object that is called "kept" is found in any of them.
example: opentofu-basic
repository: octo-org/shop
steps:
  - write: sluiceway.yaml
    text: |
      targets: {east: {}, west: {}}
      stacks:
        - {path: shop, targets: [east], tool: opentofu, destroy: [east]}
        - {path: a-other-account, tool: opentofu}
        - {path: b-other-env-file, tool: opentofu, envFile: job.env}
        - {path: c-other-target, targets: [west], tool: opentofu}
        - {path: d-living, targets: [east], tool: opentofu}
  - {write: job.env, text: '# empty'}
  - write: shop/terraform.tfstate
    text: |
      {"version": 4, "serial": 1, "lineage": "old", "resources": [
        {"mode": "managed", "type": "role", "name": "account", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"arn": "arn:aws:iam::111:role/old"}}]},
        {"mode": "managed", "type": "queue", "name": "same_attributes", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "q", "size": 1}}]},
        {"module": "module.store", "mode": "managed", "type": "bucket", "name": "same_arn", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "a", "arn": "arn:aws:s3:::b"}}]},
        {"mode": "managed", "type": "disk", "name": "same_link", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "b", "self_link": "disks/b"}}]},
        {"mode": "managed", "type": "queue", "name": "kept_same_id", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "c", "size": 1}}]},
        {"mode": "managed", "type": "queue", "name": "kept_without_id", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"size": 1}}]},
        {"mode": "managed", "type": "local_file", "name": "relative", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "d"}}]},
        {"mode": "managed", "type": "local_sensitive_file", "name": "relative", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "e"}}]},
        {"mode": "managed", "type": "queue", "name": "kept_only_read", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "f"}}]},
        {"mode": "managed", "type": "queue", "name": "kept_other_type", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "g"}}]}]}
  - {write: a-other-account/main.tf, text: '# empty'}
  - write: a-other-account/terraform.tfstate
    text: |
      {"version": 4, "serial": 1, "lineage": "a", "resources": [
        {"mode": "managed", "type": "role", "name": "other", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"arn": "arn:aws:iam::222:role/old"}}]},
        {"mode": "managed", "type": "queue", "name": "same_attributes", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "q", "size": 1}}]}]}
  - {write: b-other-env-file/main.tf, text: '# empty'}
  - write: b-other-env-file/terraform.tfstate
    text: |
      {"version": 4, "serial": 1, "lineage": "b", "resources": [
        {"mode": "managed", "type": "role", "name": "other", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"arn": "arn:aws:iam::111:role/new"}}]},
        {"mode": "managed", "type": "queue", "name": "same_attributes", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "q", "size": 1}}]}]}
  - {write: c-other-target/main.tf, text: '# Its state is not read.'}
  - {write: d-living/main.tf, text: '# empty'}
  - write: d-living/terraform.tfstate
    text: |
      {"version": 4, "serial": 1, "lineage": "living", "resources": [
        {"mode": "managed", "type": "role", "name": "other", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"arn": "arn:aws:iam::111:role/new"}}]},
        {"mode": "managed", "type": "policy", "name": "no_account", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"arn": "arn:aws:iam::aws:policy/a"}}]},
        {"mode": "managed", "type": "queue", "name": "same_attributes", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "q", "size": 1}}]},
        {"mode": "managed", "type": "bucket", "name": "a", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "other", "arn": "arn:aws:s3:::b"}}]},
        {"mode": "managed", "type": "disk", "name": "a", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "other", "self_link": "disks/b"}}]},
        {"mode": "managed", "type": "queue", "name": "a", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "c", "size": 2}}]},
        {"mode": "managed", "type": "queue", "name": "b", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"size": 1}}]},
        {"mode": "managed", "type": "local_file", "name": "a", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "d"}}]},
        {"mode": "managed", "type": "local_sensitive_file", "name": "a", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "e"}}]},
        {"mode": "data", "type": "queue", "name": "a", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "f"}}]},
        {"mode": "managed", "type": "topic", "name": "a", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "g"}}]}]}
  - {deploy: recorded, name: other-lineage, stack: 'shop:east'}

  # In a copy of the state, the id is enough, even that of a file. Manifests have no state.
  - {write: copy/main.tf, text: '# empty'}
  - write: copy/terraform.tfstate
    text: |
      {"version": 4, "serial": 1, "lineage": "old", "resources": [
        {"mode": "managed", "type": "queue", "name": "a", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "same", "size": 2}}]},
        {"mode": "managed", "type": "local_file", "name": "a", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "d"}}]}]}
  - {write: app/settings.yaml, text: '{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}'}
  - write: sluiceway.yaml
    text: |
      targets: {west: {}}
      stacks:
        - {path: shop, tool: opentofu, destroy: true}
        - {path: app, tool: kubectl, options: {namespace: shop}}
        - {path: copy, targets: [west], tool: opentofu}
  - {preview: recorded, name: same-lineage, stack: shop}

  # The living stack's backend takes an output that does not exist.
  - write: copy/main.tf
    text: |
      variable "file" {}
      terraform {
        backend "local" { path = var.file }
      }
  - {write: names/main.tf, text: 'output "file" { value = "a.tfstate" }'}
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: shop, tool: opentofu, destroy: true}
        - {path: copy, tool: opentofu, set: {file: {stack: names, output: file}}}
        - {path: names, tool: opentofu}
  - {deploy: recorded, name: unreadable, stack: shop}

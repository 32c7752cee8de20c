format: 2
scenario: shared-objects
description: Which objects of a living stack's state stop a destroy. The states are written by hand, and only read. The living stacks are asked in the order of their names, and no object that is called "kept" is found in any of them.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:ac3334fe2742a70bfef428bc9ec1545946791f29f8e7b55c000a2f4ec2692d8b
scenario_digest: sha256:66a207bc84757f8a80aff1eea9c70d1c
steps:
- deploy: other-lineage
  files:
    a-other-account/main.tf: |-
      # empty
    a-other-account/terraform.tfstate: |
      {"version": 4, "serial": 1, "lineage": "a", "resources": [
        {"mode": "managed", "type": "role", "name": "other", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"arn": "arn:aws:iam::222:role/old"}}]},
        {"mode": "managed", "type": "queue", "name": "same_attributes", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "q", "size": 1}}]}]}
    b-other-env-file/main.tf: |-
      # empty
    b-other-env-file/terraform.tfstate: |
      {"version": 4, "serial": 1, "lineage": "b", "resources": [
        {"mode": "managed", "type": "role", "name": "other", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"arn": "arn:aws:iam::111:role/new"}}]},
        {"mode": "managed", "type": "queue", "name": "same_attributes", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "q", "size": 1}}]}]}
    c-other-target/main.tf: |-
      # Its state is not read.
    d-living/main.tf: |-
      # empty
    d-living/terraform.tfstate: |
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
    job.env: |-
      # empty
    shop/main.tf: |
      resource "terraform_data" "settings" {
        input = { greeting = "CANARY-settings-greeting", pages = 2 }
      }

      resource "terraform_data" "login" {
        input = sensitive("CANARY-credentials-token")
      }
    shop/terraform.tfstate: |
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
    sluiceway.yaml: |
      targets: {east: {}, west: {}}
      stacks:
        - {path: shop, targets: [east], tool: opentofu, destroy: [east]}
        - {path: a-other-account, tool: opentofu}
        - {path: b-other-env-file, tool: opentofu, envFile: job.env}
        - {path: c-other-target, targets: [west], tool: opentofu}
        - {path: d-living, targets: [east], tool: opentofu}
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: &version |
      {
        "terraform_version": "1.12.6",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |2

      Initializing the backend...

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu

      OpenTofu has been successfully initialized!
  - run: tofu state pull
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &state |+
      {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"old","outputs":{},"resources":[{"mode":"managed","type":"disk","name":"same_link","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"b","self_link":"disks/b"},"sensitive_attributes":[]}]},{"mode":"managed","type":"local_file","name":"relative","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"d"},"sensitive_attributes":[]}]},{"mode":"managed","type":"local_sensitive_file","name":"relative","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"e"},"sensitive_attributes":[]}]},{"mode":"managed","type":"queue","name":"kept_only_read","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"f"},"sensitive_attributes":[]}]},{"mode":"managed","type":"queue","name":"kept_other_type","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"g"},"sensitive_attributes":[]}]},{"mode":"managed","type":"queue","name":"kept_same_id","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"c","size":1},"sensitive_attributes":[]}]},{"mode":"managed","type":"queue","name":"kept_without_id","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"size":1},"sensitive_attributes":[]}]},{"mode":"managed","type":"queue","name":"same_attributes","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"q","size":1},"sensitive_attributes":[]}]},{"mode":"managed","type":"role","name":"account","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"arn":"arn:aws:iam::111:role/old"},"sensitive_attributes":[]}]},{"module":"module.store","mode":"managed","type":"bucket","name":"same_arn","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"a","arn":"arn:aws:s3:::b"},"sensitive_attributes":[]}]}],"check_results":null}

  - run: tofu init -input=false -no-color
    in: <root>/a-other-account
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu state pull
    in: <root>/a-other-account
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |+
      {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"a","outputs":{},"resources":[{"mode":"managed","type":"queue","name":"same_attributes","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"q","size":1},"sensitive_attributes":[]}]},{"mode":"managed","type":"role","name":"other","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"arn":"arn:aws:iam::222:role/old"},"sensitive_attributes":[]}]}],"check_results":null}

  - run: tofu init -input=false -no-color
    in: <root>/b-other-env-file
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu state pull
    in: <root>/b-other-env-file
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |+
      {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"b","outputs":{},"resources":[{"mode":"managed","type":"queue","name":"same_attributes","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"q","size":1},"sensitive_attributes":[]}]},{"mode":"managed","type":"role","name":"other","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"arn":"arn:aws:iam::111:role/new"},"sensitive_attributes":[]}]}],"check_results":null}

  - run: tofu init -input=false -no-color
    in: <root>/d-living
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu state pull
    in: <root>/d-living
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |+
      {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"living","outputs":{},"resources":[{"mode":"data","type":"queue","name":"a","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"f"},"sensitive_attributes":[]}]},{"mode":"managed","type":"bucket","name":"a","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"other","arn":"arn:aws:s3:::b"},"sensitive_attributes":[]}]},{"mode":"managed","type":"disk","name":"a","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"other","self_link":"disks/b"},"sensitive_attributes":[]}]},{"mode":"managed","type":"local_file","name":"a","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"d"},"sensitive_attributes":[]}]},{"mode":"managed","type":"local_sensitive_file","name":"a","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"e"},"sensitive_attributes":[]}]},{"mode":"managed","type":"policy","name":"no_account","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"arn":"arn:aws:iam::aws:policy/a"},"sensitive_attributes":[]}]},{"mode":"managed","type":"queue","name":"a","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"c","size":2},"sensitive_attributes":[]}]},{"mode":"managed","type":"queue","name":"b","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"size":1},"sensitive_attributes":[]}]},{"mode":"managed","type":"queue","name":"same_attributes","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"q","size":1},"sensitive_attributes":[]}]},{"mode":"managed","type":"role","name":"other","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"arn":"arn:aws:iam::111:role/new"},"sensitive_attributes":[]}]},{"mode":"managed","type":"topic","name":"a","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"g"},"sensitive_attributes":[]}]}],"check_results":null}

- preview: same-lineage
  files:
    app/settings.yaml: |-
      {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}
    copy/main.tf: |-
      # empty
    copy/terraform.tfstate: |
      {"version": 4, "serial": 1, "lineage": "old", "resources": [
        {"mode": "managed", "type": "queue", "name": "a", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "same", "size": 2}}]},
        {"mode": "managed", "type": "local_file", "name": "a", "provider": "provider[\"terraform.io/builtin/terraform\"]", "instances": [{"attributes": {"id": "d"}}]}]}
    sluiceway.yaml: |
      targets: {west: {}}
      stacks:
        - {path: shop, tool: opentofu, destroy: true}
        - {path: app, tool: kubectl, options: {namespace: shop}}
        - {path: copy, targets: [west], tool: opentofu}
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu state pull
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *state
  - run: tofu init -input=false -no-color
    in: <root>/copy
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu state pull
    in: <root>/copy
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |+
      {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"old","outputs":{},"resources":[{"mode":"managed","type":"local_file","name":"a","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"d"},"sensitive_attributes":[]}]},{"mode":"managed","type":"queue","name":"a","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"same","size":2},"sensitive_attributes":[]}]}],"check_results":null}

- deploy: unreadable
  files:
    copy/main.tf: |
      variable "file" {}
      terraform {
        backend "local" { path = var.file }
      }
    names/main.tf: |-
      output "file" { value = "a.tfstate" }
    sluiceway.yaml: |
      stacks:
        - {path: shop, tool: opentofu, destroy: true}
        - {path: copy, tool: opentofu, set: {file: {stack: names, output: file}}}
        - {path: names, tool: opentofu}
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu state pull
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *state
  - run: tofu init -input=false -no-color
    in: <root>/names
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...

      Initializing provider plugins...

      OpenTofu has been successfully initialized!
  - run: tofu state pull
    in: <root>/names
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}

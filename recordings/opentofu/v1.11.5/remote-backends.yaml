format: 2
scenario: remote-backends
description: Which settings of remote backends tell two states apart, and which ones a partial backend lacks. Stacks with the same letter share a state. The job gives init two flags that exclude each other, so that it ends before it opens a backend.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.11.5}
digest: sha256:1d87a2991fc87dab742f260d3a1040cc121dbc82a1f73de7bd648e1491db229f
scenario_digest: sha256:d6d581aacbd75220ab151b5196532a2b
steps:
- preview: preview
  files:
    azurerm/main.tf: |
      terraform {
        backend "azurerm" {}
      }
    choice/first/main.tf: |
      variable "key" {}
      terraform {
        backend "consul" { path = var.key == "a" ? "first" : "second" }
      }
    choice/second/main.tf: |
      variable "key" {}
      terraform {
        backend "consul" { path = var.key == "a" ? "first" : "second" }
      }
    cloud-json/main.tf.json: |-
      {"terraform": {"cloud": {"organization": "acme", "workspaces": {"name": "b"}}}}
    cloud-partial/main.tf: |
      terraform {
        cloud {}
      }
    cloud-project/main.tf: |
      terraform {
        cloud {
          organization = "acme"
          workspaces {
            tags    = ["a"]
            project = "other"
          }
        }
      }
    cloud-tags/main.tf: |
      terraform {
        cloud {
          organization = "acme"
          workspaces { tags = ["b"] }
        }
      }
    cloud/main.tf: |
      terraform {
        cloud {
          organization = "acme"
          workspaces { tags = ["a"] }
        }
      }
    deepest/main.tf: |
      terraform {
        backend "s3" {
          bucket = "states"
          key    = local.r1
        }
      }
      locals {
        r1 = local.r2
        r2 = "${local.r3}"
        r3 = local.r4
        r4 = local.r5
        r5 = local.r6
        r6 = local.r7
        r7 = local.r8
        r8 = "a"
      }
    http/main.tf: |
      terraform {
        backend "http" {}
      }
    json/backend_override.tf.json: |-
      {"terraform": {"backend": {"s3": {"bucket": "states", "key": "${var.key}"}}}}
    json/main.tf.json: |
      {"terraform": {"backend": {"s3": {"bucket": "states", "key": "${var.key}"}}}, "variable": {"key": {"default": "other"}}}
    json/other.tf: |
      # A later block wins, so this one does not count.
      terraform {
        backend "s3" { key = "other" }
      }
    oci/main.tf: |
      terraform {
        backend "oci" {}
      }
    path/first/main.tf: |
      terraform {
        backend "gcs" { bucket = "states-${path.module}" }
      }
    path/second/main.tf: |
      terraform {
        backend "gcs" { bucket = "states-${path.module}" }
      }
    s3/main.tf: |
      terraform {
        backend "s3" {}
      }
    sluiceway.yaml: |
      stacks:
      - path: s3
        name: a-first
        tool: opentofu
        options:
          backendConfig:
            bucket: states
            key: a
            region: north
      - path: s3
        name: a-second
        tool: opentofu
        options:
          backendConfig:
            bucket: states
            key: a
            region: south
      - path: deepest
        name: a-eight-references
        tool: opentofu
      - path: json
        name: a-from-the-job
        tool: opentofu
      - path: too-deep
        name: own-nine-references
        tool: opentofu
      - path: s3
        name: partial
        tool: opentofu
      - path: azurerm
        name: partial
        tool: opentofu
      - path: oci
        name: partial
        tool: opentofu
      - path: cloud-partial
        name: partial
        tool: opentofu
      - path: cloud
        name: own-default
        tool: opentofu
      - path: cloud-tags
        name: own-default
        tool: opentofu
      - path: cloud-project
        name: own-default
        tool: opentofu
      - path: cloud
        name: b-first
        tool: opentofu
        options:
          workspace: b
      - path: cloud-tags
        name: b-second
        tool: opentofu
        options:
          workspace: b
      - path: cloud-json
        name: own-name
        tool: opentofu
        options:
          workspace: b
      - path: http
        name: c-first
        tool: opentofu
      - path: http
        name: c-second
        tool: opentofu
      - path: unset
        name: own-first
        tool: opentofu
      - path: unset
        name: own-second
        tool: opentofu
      - path: path/first
        name: own
        tool: opentofu
      - path: path/second
        name: own
        tool: opentofu
      - path: choice/first
        name: d
        tool: opentofu
      - path: choice/second
        name: d
        tool: opentofu
    too-deep/main.tf: |
      terraform {
        backend "s3" {
          bucket = "states"
          key    = local.r1
        }
      }
      locals {
        r1 = local.r2
        r2 = "${local.r3}"
        r3 = local.r4
        r4 = local.r5
        r5 = local.r6
        r6 = local.r7
        r7 = local.r8
        r8 = local.r9
        r9 = "a"
      }
    unset/main.tf: |
      variable "prefix" {}
      terraform {
        backend "gcs" { bucket = "states-${var.prefix}" }
      }
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: &version |
      {
        "terraform_version": "1.11.5",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color
    in: <root>/azurerm
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stderr: &init |
      The -migrate-state and -reconfigure options are mutually-exclusive
  - run: tofu init -input=false -no-color
    in: <root>/cloud-json
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: b}
    exit: 1
    stderr: *init
  - run: tofu init -input=false -no-color
    in: <root>/cloud-partial
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stderr: *init
  - run: tofu init -input=false -no-color
    in: <root>/cloud-project
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stderr: *init
  - run: tofu init -input=false -no-color
    in: <root>/cloud-tags
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stderr: *init
  - run: tofu init -input=false -no-color
    in: <root>/cloud
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stderr: *init
  - run: tofu init -input=false -no-color
    in: <root>/oci
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stderr: *init
  - run: tofu init -input=false -no-color
    in: <root>/path/first
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stderr: *init
  - run: tofu init -input=false -no-color
    in: <root>/path/second
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stderr: *init
  - run: tofu init -input=false -no-color
    in: <root>/s3
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stderr: *init
  - run: tofu init -input=false -no-color
    in: <root>/too-deep
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stderr: *init
  - run: tofu init -input=false -no-color
    in: <root>/unset
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stderr: *init
  - run: tofu init -input=false -no-color
    in: <root>/unset
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stderr: *init
- preview: setting-from-the-job
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/s3
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stderr: *init
- preview: missing-file
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/s3
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stderr: *init

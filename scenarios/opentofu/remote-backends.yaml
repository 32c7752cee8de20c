description: >-
  Which settings of remote backends tell two states apart, and which ones a partial backend lacks. Stacks with the same
  letter share a state. The job gives init two flags that exclude each other, so that it ends before it opens a backend.
example: opentofu-basic
repository: octo-org/shop
stacks:
  # The region does not count. The second name comes from a variable, and the third through nine references.
  - {path: s3, name: a-first, tool: <tool>, options: {backendConfig: {bucket: states, key: a, region: north}}}
  - {path: s3, name: a-second, tool: <tool>, options: {backendConfig: {bucket: states, key: a, region: south}}}
  - {path: deepest, name: a-eight-references, tool: <tool>}
  - {path: json, name: a-from-the-job, tool: <tool>}
  - {path: too-deep, name: own-nine-references, tool: <tool>}
  - {path: s3, name: partial, tool: <tool>}
  - {path: azurerm, name: partial, tool: <tool>}
  - {path: oci, name: partial, tool: <tool>}
  - {path: cloud-partial, name: partial, tool: <tool>}
  # Tags and the project select the default workspace only.
  - {path: cloud, name: own-default, tool: <tool>}
  - {path: cloud-tags, name: own-default, tool: <tool>}
  - {path: cloud-project, name: own-default, tool: <tool>}
  - {path: cloud, name: b-first, tool: <tool>, options: {workspace: b}}
  - {path: cloud-tags, name: b-second, tool: <tool>, options: {workspace: b}}
  - {path: cloud-json, name: own-name, tool: <tool>, options: {workspace: b}}
  # The job gives the address.
  - {path: http, name: c-first, tool: <tool>}
  - {path: http, name: c-second, tool: <tool>}
  # The same text means something else in each stack.
  - {path: unset, name: own-first, tool: <tool>}
  - {path: unset, name: own-second, tool: <tool>}
  - {path: path/first, name: own, tool: <tool>}
  - {path: path/second, name: own, tool: <tool>}
  # An expression that is not evaluated means the same everywhere, unless it has a function or a path.
  - {path: choice/first, name: d, tool: <tool>}
  - {path: choice/second, name: d, tool: <tool>}
steps:
  - remove: shop
  - {write: s3/main.tf, text: "terraform {\n  backend \"s3\" {}\n}\n"}
  - {write: azurerm/main.tf, text: "terraform {\n  backend \"azurerm\" {}\n}\n"}
  - {write: oci/main.tf, text: "terraform {\n  backend \"oci\" {}\n}\n"}
  - {write: http/main.tf, text: "terraform {\n  backend \"http\" {}\n}\n"}
  - {write: cloud-partial/main.tf, text: "terraform {\n  cloud {}\n}\n"}
  - write: deepest/main.tf
    text: |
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
  - write: too-deep/main.tf
    text: |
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
  - write: json/main.tf.json
    text: |
      {"terraform": {"backend": {"s3": {"bucket": "states", "key": "${var.key}"}}}, "variable": {"key": {"default": "other"}}}
  - write: json/other.tf
    text: |
      # A later block wins, so this one does not count.
      terraform {
        backend "s3" { key = "other" }
      }
  - {write: json/backend_override.tf.json, text: '{"terraform": {"backend": {"s3": {"bucket": "states", "key": "${var.key}"}}}}'}
  - write: cloud/main.tf
    text: |
      terraform {
        cloud {
          organization = "acme"
          workspaces { tags = ["a"] }
        }
      }
  - write: cloud-tags/main.tf
    text: |
      terraform {
        cloud {
          organization = "acme"
          workspaces { tags = ["b"] }
        }
      }
  - write: cloud-project/main.tf
    text: |
      terraform {
        cloud {
          organization = "acme"
          workspaces {
            tags    = ["a"]
            project = "other"
          }
        }
      }
  - {write: cloud-json/main.tf.json, text: '{"terraform": {"cloud": {"organization": "acme", "workspaces": {"name": "b"}}}}'}
  - write: unset/main.tf
    text: |
      variable "prefix" {}
      terraform {
        backend "gcs" { bucket = "states-${var.prefix}" }
      }
  - write: path/first/main.tf
    text: &path |
      terraform {
        backend "gcs" { bucket = "states-${path.module}" }
      }
  - {write: path/second/main.tf, text: *path}
  - write: choice/first/main.tf
    text: &choice |
      variable "key" {}
      terraform {
        backend "consul" { path = var.key == "a" ? "first" : "second" }
      }
  - {write: choice/second/main.tf, text: *choice}
  - preview: recorded
    environment:
      TF_CLI_ARGS_init: -migrate-state -reconfigure
      TF_HTTP_ADDRESS: no-address
      TF_VAR_key: a

  # The job completes a backend, or may do so with a file that is not there.
  - preview: recorded
    name: setting-from-the-job
    stack: s3:partial
    environment: {TF_CLI_ARGS_init: -migrate-state -reconfigure -backend-config bucket=a=b -backend-config= -var key=a}
  - preview: recorded
    name: missing-file
    stack: s3:partial
    environment: {TF_CLI_ARGS_init: -migrate-state -reconfigure -backend-config=absent.tfbackend}

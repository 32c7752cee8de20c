description: >-
  Outputs are read from a state whose backend takes values of `set`, and from workspaces in an object store, which a
  read must not create. A stack can't be destroyed while it lacks a variable.
example: opentofu-basic
repository: octo-org/shop
services: [objects]
showInternals: true
stacks:
  - {path: names, tool: <tool>, options: {localState: true}}
  - path: remote
    name: deployed
    tool: <tool>
    options: {workspace: deployed}
    set: &backend
      bucket: objects
      folder: {env: FOLDER}
      file: {stack: names, output: file}
      unrelated: {env: UNRELATED}
  - {path: remote, name: new, tool: <tool>, options: {workspace: new}, set: *backend}
  - path: remote
    name: nameless
    tool: <tool>
    options: {workspace: nameless}
    set: {bucket: objects, folder: other, file: {stack: names, output: later}}
  - {path: reader, tool: <tool>, options: {localState: true}, set: {host: {stack: 'remote:deployed', output: host}}}
  - path: waiter
    tool: <tool>
    options: {localState: true}
    set: {new: {stack: 'remote:new', output: host}, nameless: {stack: 'remote:nameless', output: host}}
  - {path: retired, tool: <tool>, options: {localState: true}, destroy: true, set: {host: {stack: gone, output: host}}}
  - {path: gone, tool: <tool>, options: {localState: true}, destroy: true}
steps:
  - remove: shop
  - {write: names/main.tf, text: 'output "file" { value = "shop.tfstate" }'}
  - write: remote/main.tf
    text: |
      variable "bucket" {}
      variable "folder" {}
      variable "file" {}
      variable "unrelated" { default = "" }
      terraform {
        backend "s3" {
          endpoints                   = { s3 = "http://objects.test:9000" }
          bucket                      = var.bucket
          key                         = "${var.folder}/${var.file}"
          region                      = "us-east-1"
          use_path_style              = true
          skip_credentials_validation = true
          skip_metadata_api_check     = true
          skip_requesting_account_id  = true
          skip_s3_checksum            = true
        }
      }
      output "host" { value = "db.${terraform.workspace}" }
  - write: reader/main.tf
    text: |
      variable "host" {}
      output "url" { value = "https://${var.host}" }
  - {write: waiter/main.tf, text: "variable \"new\" {}\nvariable \"nameless\" {}\n"}
  - {write: retired/main.tf, text: "variable \"host\" { default = \"\" }\nresource \"terraform_data\" \"db\" {}\n"}
  - {write: gone/main.tf, text: 'output "host" { value = "db" }'}
  - outside: [<tool>, -chdir=retired, apply, -auto-approve]
  - {deploy: arranged, stack: names}
  - {edit: names/main.tf, old: '}', new: "}\noutput \"later\" { value = \"later.tfstate\" }"}
  - {deploy: arranged, stack: 'remote:deployed', environment: {FOLDER: prod, UNRELATED: a}}
  - {preview: recorded, stack: reader, environment: &job {FOLDER: prod, SLUICEWAY_SEAL_KEY: one-key-for-the-take-and-its-replay}}
  - {preview: recorded, name: variable-unset, stack: reader}
  - {preview: recorded, name: no-workspace, stack: waiter, environment: *job}
  - {preview: recorded, name: retired, stack: retired}

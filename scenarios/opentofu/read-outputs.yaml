description: >-
  Which outputs of a state are secret, when a source counts as deployed, and which values of `set` it takes to read one.
  Reading a local workspace leaves no directory behind. The states are written by hand.
example: opentofu-basic
repository: octo-org/shop
showInternals: true
keep: ['<root>/*/terraform.tfstate.d/*/']
showInputs: true
stacks:
  - {path: marks, tool: <tool>}
  - {path: only-objects, tool: <tool>}
  - {path: no-workspace, tool: <tool>, options: {workspace: new}}
  - {path: other-workspace, tool: <tool>, options: {workspace: new}}
  - {path: computed-source, tool: <tool>, set: {module: inner, unrelated: {env: UNSET}, file: {stack: marks, output: in_state}}}
  - {path: broken, tool: <tool>}
  - {path: after-broken, tool: <tool>, set: {file: {stack: broken, output: file}}}
  - {path: reader, name: in-code, tool: <tool>, set: {a: {stack: marks, output: in_code}}}
  - {path: reader, name: in-state, tool: <tool>, options: {workspace: b}, set: {a: {stack: marks, output: in_state}}}
  - path: reader
    name: waits
    tool: <tool>
    options: {workspace: c}
    set:
      a: {stack: only-objects, output: later}
      b: {stack: no-workspace, output: later}
      c: {stack: other-workspace, output: later}
      d: {stack: computed-source, output: later}
  - {path: reader, name: after-broken, tool: <tool>, options: {workspace: d}, set: {a: {stack: after-broken, output: later}}}
  - {path: retired, tool: <tool>, destroy: true, set: {a: {stack: gone, output: later}}}
  - {path: gone, tool: <tool>, destroy: true}
steps:
  - remove: shop
  - write: marks/main.tf
    text: |
      output "in_code" {
        value     = "CANARY-credentials-in-code"
        sensitive = true
      }
      output "in_state" { value = "CANARY-credentials-in-state" }
  - write: marks/terraform.tfstate
    text: |
      {"version": 4, "serial": 1, "lineage": "marks", "resources": [], "outputs": {
        "in_code": {"value": "CANARY-credentials-in-code", "type": "string"},
        "in_state": {"value": "CANARY-credentials-in-state", "type": "string", "sensitive": true}}}
  - {write: only-objects/main.tf, text: &later 'output "later" { value = "a" }'}
  - write: only-objects/terraform.tfstate
    text: |
      {"version": 4, "serial": 1, "lineage": "objects", "resources": [
        {"mode": "managed", "type": "terraform_data", "name": "db", "provider": "provider[\"terraform.io/builtin/terraform\"]",
         "instances": [{"attributes": {"id": "db"}}]}]}
  - {write: no-workspace/main.tf, text: *later}
  - {write: other-workspace/main.tf, text: *later}
  - {write: other-workspace/terraform.tfstate.d/old/notes.txt, text: stays}
  - write: computed-source/main.tf
    text: |
      variable "module" {}
      variable "unrelated" {}
      variable "file" { sensitive = true }
      module "inner" {
        source = "./${var.module}"
        file   = var.file
      }
      output "later" { value = "a" }
  - {write: computed-source/inner/main.tf, text: 'variable "file" {}'}
  - {write: broken/main.tf, text: "output \"file\" { value = \"a\" }\nno code\n"}
  - write: after-broken/main.tf
    text: |
      variable "file" {}
      terraform {
        backend "local" { path = var.file }
      }
      output "later" { value = "a" }
  - write: reader/main.tf
    text: |
      variable "a" {}
      variable "b" { default = "" }
      variable "c" { default = "" }
      variable "d" { default = "" }
  - {write: gone/main.tf, text: *later}
  - {write: retired/main.tf, text: 'variable "a" {}'}
  - write: retired/terraform.tfstate
    text: '{"version": 4, "serial": 1, "lineage": "retired", "resources": [], "outputs": {"a": {"value": "a", "type": "string"}}}'
  - {preview: recorded, name: in-code, stack: 'reader:in-code'}
  - {preview: recorded, name: in-state, stack: 'reader:in-state'}
  - {preview: recorded, name: waits, stack: 'reader:waits'}
  - {preview: recorded, name: after-broken, stack: 'reader:after-broken'}
  - {preview: recorded, name: only-outputs-are-left, stack: retired}

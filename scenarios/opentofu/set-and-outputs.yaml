description: >-
  A stack takes literals, a variable of the environment and the outputs of another stack. It waits for them, and its
  hash covers them. Text arrives as it is, and an ephemeral variable reaches the apply.
example: opentofu-basic
repository: octo-org/shop
showInternals: true
values: true
showInputs: true
stacks:
  - {path: net, tool: <tool>, options: {localState: true, workspace: prod}}
  - path: app
    tool: <tool>
    options: {localState: true, varFiles: [app.tfvars]}
    set:
      text: "${not} %{a} \"template\"\n{{ x }}"
      sizes: {value: {small: 1, large: [2.5, true]}}
      tag: {env: IMAGE_TAG}
      host: {stack: net, output: host}
      password: {stack: net, output: password}
      login: {env: LOGIN, secret: true}
  - path: careless
    tool: <tool>
    set: {password: {stack: net, output: password}}
steps:
  - write: net/main.tf
    text: |
      output "host" { value = { name = "db.internal", port = 5432 } }
      output "nothing" { value = null }
      output "password" {
        value     = "CANARY-secret-output"
        sensitive = true
      }
  - write: app/main.tf
    text: |
      variable "text" {}
      variable "sizes" {}
      variable "tag" {}
      variable "host" {}
      variable "password" { sensitive = true }
      variable "login" {
        ephemeral = true
        validation {
          condition     = endswith(var.login, "login")
          error_message = "It did not arrive."
        }
      }
      resource "terraform_data" "app" {
        input = { text = var.text, sizes = var.sizes, tag = var.tag, host = var.host, url = "db://${var.password}" }
      }
  - {write: app/app.tfvars, text: 'tag = "overridden"'}
  - {write: careless/main.tf, text: 'variable "password" {}'}
  - preview: recorded
    name: waits
    stack: app
    environment: &job {IMAGE_TAG: '1e10', LOGIN: CANARY-secret-login, SLUICEWAY_SEAL_KEY: one-key-for-the-take-and-its-replay}
  - {deploy: arranged, stack: net}
  - {preview: recorded, name: careless, stack: careless}
  - {deploy: recorded, stack: app, environment: *job}
  - {edit: net/main.tf, old: '5432', new: '6432'}
  - {preview: recorded, name: changing, environment: *job}

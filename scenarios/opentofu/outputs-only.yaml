description: >-
  No object changes, but outputs do: one is new, one gone, one has another value, and one becomes secret.
example: opentofu-basic
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/more.tf
    text: |
      output "gone" { value = 1 }
      output "url" { value = "CANARY-output-first" }
      output "token" { value = "CANARY-output-token" }
  - deploy: arranged
  - write: shop/more.tf
    text: |
      output "new" { value = 1 }
      output "url" { value = "CANARY-output-second" }
      output "token" {
        value     = "CANARY-output-token"
        sensitive = true
      }
  - deploy: recorded
  - {preview: recorded, name: after}

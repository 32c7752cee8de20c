description: After a good plan, a precondition fails. The tool still writes half a plan, which must not be shown.
example: opentofu-basic
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/more.tf
    text: |
      variable "mode" { default = "CANARY-mode-good" }
      resource "terraform_data" "guarded" {
        lifecycle {
          precondition {
            condition     = endswith(var.mode, "good")
            error_message = "The mode is wrong."
          }
        }
      }
  - preview: recorded
  - {edit: shop/more.tf, old: mode-good, new: mode-bad}
  - {preview: recorded, name: failed}

description: >-
  A file feeds an argument that is known only after the apply, a removed block has a provisioner, and an output goes.
  The same row has another hash after the file changed, and the same after a comment.
example: opentofu-basic
repository: octo-org/shop
values: true
showInternals: true
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/more.tf
    text: |
      resource "terraform_data" "old" {}
      output "gone" { value = 1 }
  - deploy: arranged
  - {write: shop/role.txt, text: CANARY-reader}
  - write: shop/more.tf
    text: |
      resource "terraform_data" "first" {}
      resource "terraform_data" "late" {
        input = "${terraform_data.first.id}:${file("role.txt")}"
      }
      removed {
        from = terraform_data.old
        lifecycle { destroy = true }
        provisioner "local-exec" {
          when    = destroy
          command = "true"
        }
      }
  - preview: recorded
  - {edit: shop/role.txt, old: reader, new: admin}
  - {preview: recorded, name: other-file}
  - {edit: shop/more.tf, old: 'removed {', new: 'removed { # no longer needed'}
  - {preview: recorded, name: comment}

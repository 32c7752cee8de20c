description: State and plan are encrypted with a passphrase from a var file. Then the passphrase is wrong.
example: opentofu-basic
repository: octo-org/shop
showInternals: true
stacks: [{path: shop, tool: <tool>, options: {localState: true, varFiles: [key.tfvars]}}]
steps:
  - write: shop/key.tfvars
    text: |
      passphrase = "CANARY-credentials-right"
  - write: shop/more.tf
    text: |
      variable "passphrase" {
        type      = string
        sensitive = true
      }
      terraform {
        encryption {
          key_provider "pbkdf2" "key" {
            passphrase = var.passphrase
            iterations = 200000
          }
          method "aes_gcm" "aes" { keys = key_provider.pbkdf2.key }
          state { method = method.aes_gcm.aes }
          plan { method = method.aes_gcm.aes }
        }
      }
  - deploy: recorded
  - {edit: shop/key.tfvars, old: right, new: wrong}
  - {preview: recorded, name: wrong-key}

description: Two objects get new addresses, and one of them changes as well.
example: opentofu-basic
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - deploy: arranged
  - {edit: shop/main.tf, old: '"settings"', new: '"options"'}
  - {edit: shop/main.tf, old: '"login"', new: '"account"'}
  - {edit: shop/main.tf, old: CANARY-settings-greeting, new: CANARY-settings-welcome}
  - write: shop/more.tf
    text: |
      moved {
        from = terraform_data.settings
        to   = terraform_data.options
      }
      moved {
        from = terraform_data.login
        to   = terraform_data.account
      }
  - preview: recorded

description: The provider refuses the second item and quotes its secret. The first item stays.
example: pulumi-basic
repository: octo-org/shop
showInternals: true
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - edit: shop/Pulumi.yaml
    old: 'text: CANARY-app-banner'
    new: "text: refused\n      token: ${password}"
  - deploy: recorded

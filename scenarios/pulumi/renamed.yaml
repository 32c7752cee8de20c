description: An item gets a new name without an alias, so that one is made and one deleted.
example: pulumi-basic
repository: octo-org/shop
values: true
showInternals: true
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - edit: shop/Pulumi.yaml
    old: "  app:\n"
    new: "  web:\n"
  - preview: recorded

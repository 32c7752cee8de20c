description: The check looks into another account, where every item is gone.
example: pulumi-basic
repository: octo-org/shop
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - drift: recorded
    environment: {SHELF_DIR: elsewhere}

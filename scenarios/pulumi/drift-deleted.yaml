description: Someone deletes an item.
example: pulumi-basic
repository: octo-org/shop
showInternals: true
values: true
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - outside: [shelf, remove, app-1]
  - drift: recorded

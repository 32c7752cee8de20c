description: A replacement could not delete the old item. The program is unchanged, and the next deploy deletes it.
example: pulumi-basic
repository: octo-org/shop
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - edit: shop/Pulumi.yaml
    old: 'shelf: north'
    new: 'shelf: south'
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
    environment: {SHELF_KEEPS: 'true'}
    may_fail: true
  - preview: recorded
  - deploy: recorded
  - {preview: recorded, name: after}

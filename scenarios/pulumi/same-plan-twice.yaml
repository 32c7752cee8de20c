description: Two previews of one change have the same hash, and another value has another.
example: pulumi-basic
repository: octo-org/shop
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - edit: shop/Pulumi.yaml
    old: 'CANARY-app-banner'
    new: 'CANARY-app-new-banner'
  - preview: recorded
  - preview: recorded
  - edit: shop/Pulumi.yaml
    old: 'new-banner'
    new: 'third-banner'
  - {preview: recorded, name: other-value}

description: One item drifts while the code changes the other.
example: pulumi-basic
repository: octo-org/shop
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - outside: [shelf, set, db-1, '{"text": "CANARY-by-hand"}']
  - edit: shop/Pulumi.yaml
    old: 'CANARY-app-banner'
    new: 'CANARY-app-new-banner'
  - {deploy: recorded, repair_drift: true}

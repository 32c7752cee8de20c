description: The provider reads a secret back without its mark.
example: pulumi-basic
repository: octo-org/shop
showInternals: true
values: true
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - edit: shop/Pulumi.yaml
    old: 'CANARY-app-banner'
    new: '${password}'
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - outside: [shelf, set, app-1, '{"text": "CANARY-credentials-by-hand"}']
  - {deploy: recorded, repair_drift: true}

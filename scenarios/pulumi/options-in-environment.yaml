description: The job has PULUMI_OPTION_TARGET, with which Pulumi itself would see no change.
example: pulumi-basic
repository: octo-org/shop
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - edit: shop/Pulumi.yaml
    old: 'CANARY-app-banner'
    new: 'CANARY-app-new-banner'
  - preview: recorded
    environment: {PULUMI_OPTION_TARGET: 'urn:pulumi:dev::shop::shelf:index:Item::db'}

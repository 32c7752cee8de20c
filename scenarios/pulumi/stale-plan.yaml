description: Someone else deploys the same change between the fresh preview and the deploy.
example: pulumi-basic
repository: octo-org/shop
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - edit: shop/Pulumi.yaml
    old: 'CANARY-app-banner'
    new: 'CANARY-app-new-banner'
  - deploy: recorded
    meanwhile:
      - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]

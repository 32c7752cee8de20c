description: Someone else's deploy holds the lock. A preview needs none, and the deploy meets it.
example: pulumi-basic
repository: octo-org/shop
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - edit: shop/Pulumi.yaml
    old: 'CANARY-app-banner'
    new: 'slow'
  - outside: [pulumi, up, --json, --yes, --skip-preview, --stack=dev, --cwd=shop]
    running: the shelf is busy
  - edit: shop/Pulumi.yaml
    old: 'slow'
    new: 'CANARY-app-new-banner'
  - deploy: recorded

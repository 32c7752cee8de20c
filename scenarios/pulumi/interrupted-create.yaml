description: A deploy was killed in the middle of a create. The next one waits until that is settled.
example: pulumi-basic
repository: octo-org/shop
showInternals: true
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - edit: shop/Pulumi.yaml
    old: 'CANARY-app-banner'
    new: 'slow'
  - outside: [pulumi, up, --json, --yes, --skip-preview, --stack=dev, --cwd=shop]
    running: the shelf is busy
    killed: true
  - outside: [pulumi, cancel, --yes, --stack=dev, --cwd=shop]
  - edit: shop/Pulumi.yaml
    old: 'slow'
    new: 'CANARY-app-banner'
  - deploy: recorded
  - outside: [pulumi, refresh, --clear-pending-creates, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - {preview: recorded, name: settled}

description: Someone changes an item, and adds a label to it.
example: pulumi-basic
repository: octo-org/shop
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - outside: [shelf, set, app-1, '{"text": "CANARY-by-hand", "labels": {"tier": "web", "owner": "CANARY-by-hand"}}']
  - drift: recorded

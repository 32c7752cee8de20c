description: A changed item and a deleted one are repaired.
example: pulumi-basic
repository: octo-org/shop
showInternals: true
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - outside: [shelf, set, app-1, '{"text": "CANARY-by-hand"}']
  - outside: [shelf, remove, db-1]
  - {deploy: recorded, repair_drift: true}
  - {drift: recorded, name: after}

description: Someone moves the database. The check calls it an update, and the repair replaces it.
example: pulumi-basic
repository: octo-org/shop
showInternals: true
values: true
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - outside: [shelf, set, db-1, '{"shelf": "south"}']
  - drift: recorded
  - {deploy: recorded, repair_drift: true}

description: helm says which version it is. No cluster is reached.
example: helm-basic
repository: octo-org/shop
showInternals: true
steps:
  - check_version: recorded

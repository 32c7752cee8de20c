description: kubectl says which version it is. No cluster is reached.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
steps:
  - check_version: recorded

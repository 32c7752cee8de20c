description: The tool says its version.
example: pulumi-basic
repository: octo-org/shop
showInternals: true
steps:
  - check_version: recorded

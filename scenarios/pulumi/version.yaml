description: The tool says its version.
example: pulumi-basic
repository: octo-org/shop
steps:
  - check_version: recorded

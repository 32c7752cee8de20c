description: The backend has no stack for the stack file.
example: pulumi-basic
repository: octo-org/shop
steps:
  - preview: recorded

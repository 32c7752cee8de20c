description: A new stack is deployed, and is in sync afterwards.
example: pulumi-basic
repository: octo-org/shop
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - deploy: recorded
  - {preview: recorded, name: after}

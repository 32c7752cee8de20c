description: A component and its item are rows, and the item's type is the last of its chain.
example: pulumi-python
repository: octo-org/shop
values: true
showInternals: true
steps:
  - outside: [pulumi, stack, init, dev, --cwd=team]
  - preview: recorded

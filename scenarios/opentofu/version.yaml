description: The tool says its version.
example: opentofu-basic
repository: octo-org/shop
showInternals: true
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - check_version: recorded

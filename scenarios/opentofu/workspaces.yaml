description: Two stacks are workspaces of one directory. One is deployed, and the other still holds nothing.
example: opentofu-basic
repository: octo-org/shop
showInternals: true
stacks:
  - {path: shop, name: prod, tool: <tool>, options: {localState: true, workspace: prod}}
  - {path: shop, name: staging, tool: <tool>, options: {localState: true, workspace: staging}}
steps:
  - {deploy: recorded, stack: 'shop:prod'}
  - preview: recorded

description: Without prune an object that someone deleted can't be told from a new one, and the row says so.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - path: app
    tool: kubectl
    options: {namespace: shop}
steps:
  - deploy: arranged
  - outside: [kubectl, delete, service, web, --namespace=shop]
  - drift: recorded

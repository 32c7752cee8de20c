stacks:
- path: app
  tool: kubectl
  options:
    namespace: shop
    prune: true

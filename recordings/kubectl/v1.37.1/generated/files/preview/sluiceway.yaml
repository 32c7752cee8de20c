stacks:
- path: tools
  tool: kubectl
  options:
    namespace: shop
    prune: true

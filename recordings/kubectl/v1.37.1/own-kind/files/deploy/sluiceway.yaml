stacks:
- path: platform
  tool: kubectl
  options:
    namespace: shop

stacks:
- path: extra/install.yaml
  tool: kubectl
  options:
    namespace: shop
    prune: true
    allowEmpty: true

stacks:
  - path: shop
    tool: opentofu # or terraform
    drift: {enabled: true}
    options: {localState: true}

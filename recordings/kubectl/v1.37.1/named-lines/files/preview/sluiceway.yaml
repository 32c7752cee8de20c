dashboard:
  showValues:
    - spec..containers[*].image
    - spec.replicas
    - spec..resources.requests.*
stacks:
  - path: app
    tool: kubectl
    options: {namespace: shop, prune: true}

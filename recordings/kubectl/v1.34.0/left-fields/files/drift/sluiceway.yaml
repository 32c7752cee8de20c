stacks:
- path: app
  tool: kubectl
  options:
    namespace: shop
    prune: true
    ignoreDifferences:
    - kind: Deployment
      paths:
      - spec.replicas
    - kind: StatefulSet
      paths:
      - spec.replicas

stacks:
- path: charts/web
  tool: helm
  options:
    release: web
    namespace: shop
    chart: ./
    valuesFiles:
    - values-shop.yaml
    ignoreDifferences:
    - kind: Deployment
      paths:
      - spec.replicas
    - kind: StatefulSet
      paths:
      - spec.replicas

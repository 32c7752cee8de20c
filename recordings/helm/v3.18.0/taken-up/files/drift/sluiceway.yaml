stacks:
- path: charts/web
  tool: helm
  options:
    release: web
    namespace: shop
    chart: ./
    valuesFiles:
    - values-shop.yaml

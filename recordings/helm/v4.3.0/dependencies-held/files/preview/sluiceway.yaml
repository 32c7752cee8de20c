stacks:
- path: charts/worker
  tool: helm
  options:
    release: worker
    namespace: shop
    chart: ./

description: A local chart depends on one from a chart repository, which was packaged with a dependency of its own.
example: helm-basic
repository: octo-org/shop
showInternals: true
services: [charts]
stacks:
  - path: charts/worker
    tool: helm
    options: {release: worker, namespace: shop, chart: ./}
steps:
  - publish: charts/queue
    to: charts
  - edit: charts/worker/Chart.yaml
    old: file://../queue
    new: https://charts.test:8080
  - preview: recorded

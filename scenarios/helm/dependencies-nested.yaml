description: >-
  A chart depends on a local one that depends on another. The lower one is packaged first, so that the diff holds the
  objects of the lowest.
example: helm-basic
repository: octo-org/shop
showInputs: true
showInternals: true
stacks:
  - path: charts/worker
    tool: helm
    options: {release: worker, namespace: shop, chart: ./}
steps:
  - preview: recorded
  - deploy: recorded
  - preview: recorded
    name: after

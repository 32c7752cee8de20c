description: >-
  A value is changed again after the row was seen. The row reads the same and has another hash; a comment changes neither.
example: helm-basic
repository: octo-org/shop
showInternals: true
values: true
stacks:
  - path: charts/web
    tool: helm
    options: {release: web, namespace: shop, chart: ./, valuesFiles: [values-shop.yaml]}
steps:
  - deploy: arranged
  - edit: charts/web/values.yaml
    old: "tag: 1.29.1"
    new: "tag: 1.29.2"
  - preview: recorded
  - edit: charts/web/templates/deployment.yaml
    old: "kind: Deployment"
    new: "kind: Deployment # of the shop"
  - preview: recorded
    name: commented
  - edit: charts/web/values.yaml
    old: "tag: 1.29.2"
    new: "tag: 1.29.3"
  - preview: recorded
    name: changed

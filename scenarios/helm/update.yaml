description: A value and the image of a deployed release are changed in the code.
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
  - edit: charts/web/values-shop.yaml
    old: "logLevel: info"
    new: "logLevel: debug"
  - preview: recorded

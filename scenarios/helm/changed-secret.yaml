description: The value of one key of a Secret is changed in the code.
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
  - edit: charts/web/values-shop.yaml
    old: "token: CANARY-credentials-token"
    new: "token: CANARY-credentials-rotated"
  - preview: recorded

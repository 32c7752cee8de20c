description: The diff plugin's own diff, for a person, of a changed Secret and a changed ConfigMap.
example: helm-basic
repository: octo-org/shop
showInternals: true
stacks:
  - path: charts/web
    tool: helm
    options: {release: web, namespace: shop, chart: ./, valuesFiles: [values-shop.yaml]}
steps:
  - deploy: arranged
  - edit: charts/web/values-shop.yaml
    old: "token: CANARY-credentials-token"
    new: "token: CANARY-credentials-rotated"
  - edit: charts/web/values-shop.yaml
    old: "logLevel: info"
    new: "logLevel: debug"
  - diff: recorded

description: >-
  A quota refuses one of the objects of a new release. helm takes away what it made, and the release is new still.
example: helm-basic
repository: octo-org/shop
showInternals: true
stacks:
  - path: charts/web
    tool: helm
    options: {release: web, namespace: shop, chart: ./, valuesFiles: [values-shop.yaml]}
steps:
  - outside: [kubectl, create, quota, cap, --namespace=shop, --hard=count/services=0]
  - deploy: recorded
  - preview: recorded
    name: after

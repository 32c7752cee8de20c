description: The namespace of a new release is not there. The preview needs none, and the deploy makes it.
example: helm-basic
repository: octo-org/shop
showInputs: true
namespaces: []
stacks:
  - path: charts/web
    tool: helm
    options: {release: web, namespace: shop, chart: ./, valuesFiles: [values-shop.yaml], createNamespace: true}
steps:
  - preview: recorded
  - deploy: recorded
  - preview: recorded
    name: after

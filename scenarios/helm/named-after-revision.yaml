description: An object is named after the revision. Each deploy deletes one and creates the next, and the row names both.
example: helm-basic
repository: octo-org/shop
stacks:
  - path: charts/web
    tool: helm
    options: {release: web, namespace: shop, chart: ./, valuesFiles: [values-shop.yaml]}
steps:
  - write: charts/web/templates/run.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: run-{{ .Release.Revision }}
  - deploy: arranged
  - deploy: recorded
  - preview: recorded
    name: after

description: A template draws a value anew each time that it is rendered. The row says so, and the chart is deployed.
example: helm-basic
repository: octo-org/shop
showInternals: true
stacks:
  - path: charts/web
    tool: helm
    options: {release: web, namespace: shop, chart: ./, valuesFiles: [values-shop.yaml]}
steps:
  - deploy: arranged
  - write: charts/web/templates/run.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: {{ .Release.Name }}-run
      data:
        uid: {{ uuidv4 }}
  - preview: recorded
  - deploy: recorded

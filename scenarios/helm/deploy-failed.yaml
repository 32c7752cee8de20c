description: >-
  The API server refuses one change: a Deployment's selector can't be changed. helm rolls the release back, and the
  change is still to be made.
example: helm-basic
repository: octo-org/shop
showInternals: true
stacks:
  - path: charts/web
    tool: helm
    options: {release: web, namespace: shop, chart: ./, valuesFiles: [values-shop.yaml]}
steps:
  - deploy: arranged
  - edit: charts/web/templates/deployment.yaml
    old: '{{- include "web.labels" . | nindent 6 }}'
    new: |-
      {{- include "web.labels" . | nindent 6 }}
            tier: front
  - edit: charts/web/templates/deployment.yaml
    old: '{{- include "web.labels" . | nindent 8 }}'
    new: |-
      {{- include "web.labels" . | nindent 8 }}
              tier: front
  - edit: charts/web/values-shop.yaml
    old: "logLevel: info"
    new: "logLevel: debug"
  - deploy: recorded
  - preview: recorded
    name: after

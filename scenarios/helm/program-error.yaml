description: A template that asks for a value that is not there, then one whose text is no YAML. Nothing can be shown.
example: helm-basic
repository: octo-org/shop
showInternals: true
stacks:
  - path: charts/web
    tool: helm
    options: {release: web, namespace: shop, chart: ./, valuesFiles: [values-shop.yaml]}
steps:
  - write: charts/web/templates/team.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: {{ .Release.Name }}-team
      data:
        team: {{ .Values.team.name | quote }}
  - preview: recorded
    name: not-rendered
  - write: charts/web/templates/team.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: {{ .Release.Name }}-team
      data:
        team: "CANARY-team
  - preview: recorded
    name: not-yaml

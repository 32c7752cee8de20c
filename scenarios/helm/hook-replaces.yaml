description: >-
  A hook is made anew by every deploy, also by one that only repairs drift. Once somebody has put an object of their own
  in its place, no deploy starts.
example: helm-basic
repository: octo-org/shop
showInternals: true
values: true
stacks:
  - path: charts/web
    tool: helm
    options: {release: web, namespace: shop, chart: ./, valuesFiles: [values-shop.yaml]}
steps:
  - write: charts/web/templates/seed.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: {{ .Release.Name }}-seed
        annotations:
          helm.sh/hook: pre-install,pre-upgrade
      data:
        text: CANARY-seed
  - deploy: arranged
  - outside: [kubectl, delete, service, web, --namespace=shop]
  - deploy: recorded
    repair_drift: true
  - edit: charts/web/values.yaml
    old: "tag: 1.29.1"
    new: "tag: 1.29.2"
  - preview: recorded
  - outside: [kubectl, delete, configmap, web-seed, --namespace=shop]
  - outside: [kubectl, create, configmap, web-seed, --namespace=shop, --from-literal=text=CANARY-by-hand]
  - preview: recorded
    name: by-hand

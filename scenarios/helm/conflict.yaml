description: >-
  Someone took a field over with kubectl, and a deploy is not asked to repair drift. Helm 4 would fail on the conflict,
  and is not started; Helm 3 sets the field.
example: helm-basic
repository: octo-org/shop
stacks:
  - path: charts/web
    tool: helm
    options: {release: web, namespace: shop, chart: ./, valuesFiles: [values-shop.yaml]}
steps:
  - deploy: arranged
  - outside:
      - kubectl
      - patch
      - configmap
      - web-settings
      - --namespace=shop
      - --type=merge
      - '--patch={"data":{"log-level":"CANARY-by-hand"}}'
  - edit: charts/web/values.yaml
    old: "tag: 1.29.1"
    new: "tag: 1.29.2"
  - preview: recorded
  - deploy: recorded
  - drift: recorded
    name: after

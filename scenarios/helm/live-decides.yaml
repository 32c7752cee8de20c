description: >-
  The chart drops the replicas of a Deployment that someone scaled, drops an object that someone annotated to be kept,
  and adds one that was handed over with another value.
example: helm-basic
repository: octo-org/shop
stacks:
  - path: charts/web
    tool: helm
    options: {release: web, namespace: shop, chart: ./, valuesFiles: [values-shop.yaml]}
steps:
  - write: charts/web/templates/more.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: prices}
      data: {vat: CANARY-of-the-chart}
  - deploy: arranged
  - outside: [kubectl, scale, deployment/web, --namespace=shop, --replicas=3]
  - outside: [kubectl, annotate, configmap/prices, --namespace=shop, helm.sh/resource-policy=keep]
  - outside: [kubectl, create, configmap, rates, --namespace=shop, --from-literal=vat=CANARY-by-hand]
  - outside: [kubectl, label, configmap/rates, --namespace=shop, app.kubernetes.io/managed-by=Helm]
  - outside:
      [kubectl, annotate, configmap/rates, --namespace=shop, meta.helm.sh/release-name=web, meta.helm.sh/release-namespace=shop]
  - edit: charts/web/templates/more.yaml
    old: prices
    new: rates
  - edit: charts/web/templates/deployment.yaml
    old: "  replicas: "
    new: "  # "
  - preview: recorded
  - deploy: recorded

description: >-
  An object was handed over to a release whose first deploy fails. helm's uninstall would delete it, so the deploy runs
  without, and lists what stays.
example: helm-basic
repository: octo-org/shop
values: true
showInternals: true
stacks:
  - path: charts/web
    tool: helm
    options: {release: web, namespace: shop, chart: ./, valuesFiles: [values-shop.yaml]}
steps:
  - outside: [kubectl, create, configmap, web-settings, --namespace=shop, --from-literal=mine=CANARY-by-hand]
  - outside: [kubectl, label, configmap, web-settings, --namespace=shop, app.kubernetes.io/managed-by=Helm]
  - outside:
      - kubectl
      - annotate
      - configmap
      - web-settings
      - --namespace=shop
      - meta.helm.sh/release-name=web
      - meta.helm.sh/release-namespace=shop
  - outside: [kubectl, create, quota, cap, --namespace=shop, --hard=count/services=0]
  - deploy: recorded
  - preview: recorded
    name: after

description: >-
  Two objects of a new release are there already and are not of this release. The reason hands both over. The deploy
  fails, and leaves them as they are.
example: helm-basic
repository: octo-org/shop
stacks:
  - path: charts/web
    tool: helm
    options: {release: web, namespace: shop, chart: ./, valuesFiles: [values-shop.yaml]}
steps:
  - outside: [kubectl, create, configmap, web-settings, --namespace=shop, --from-literal=log-level=CANARY-by-hand]
  - outside: [kubectl, create, secret, generic, web-credentials, --namespace=shop]
  - preview: recorded
  - deploy: recorded

description: >-
  A path that was changed by hand is changed in the code too, so it is the code's. Another path of the same object
  drifted.
example: helm-basic
repository: octo-org/shop
showInternals: true
values: true
stacks:
  - path: charts/web
    tool: helm
    options: {release: web, namespace: shop, chart: ./, valuesFiles: [values-shop.yaml]}
steps:
  - deploy: arranged
  - outside: [kubectl, scale, deployment, web, --namespace=shop, --replicas=5]
  - outside: [kubectl, set, image, deployment/web, --namespace=shop, web=docker.io/library/nginx:1.28.0]
  - edit: charts/web/values-shop.yaml
    old: "replicas: 2"
    new: "replicas: 3"
  - drift: recorded

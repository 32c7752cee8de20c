description: Someone scales a Deployment whose replicas the stack leaves to others. A deploy keeps them.
example: helm-basic
repository: octo-org/shop
stacks:
  - path: charts/web
    tool: helm
    options:
      release: web
      namespace: shop
      chart: ./
      valuesFiles: [values-shop.yaml]
      ignoreDifferences:
        - {kind: Deployment, paths: [spec.replicas]}
        - {kind: StatefulSet, paths: [spec.replicas]}
steps:
  - deploy: arranged
  - outside: [kubectl, scale, deployment, web, --namespace=shop, --replicas=5]
  - edit: charts/web/values.yaml
    old: 'tag: 1.29.1'
    new: 'tag: 1.29.2'
  - deploy: recorded
  - preview: recorded
    name: after

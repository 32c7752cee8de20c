description: Someone scales a Deployment whose replicas the stack leaves to others. A deploy keeps them.
example: kubernetes-basic
repository: octo-org/shop
values: true
showInternals: true
stacks:
  - path: app
    tool: kubectl
    options:
      namespace: shop
      prune: true
      ignoreDifferences:
        - {kind: Deployment, paths: [spec.replicas]}
        - {kind: StatefulSet, paths: [spec.replicas]}
steps:
  - deploy: arranged
  - outside: [kubectl, scale, deployment, web, --namespace=shop, --replicas=5]
  - edit: app/web.yaml
    old: nginx:1.29.1
    new: nginx:1.29.2
  - deploy: recorded
  - drift: recorded

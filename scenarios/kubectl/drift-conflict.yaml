description: Someone scales the Deployment of a stack without forceConflicts. The check names who, and has a hash.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - path: app
    tool: kubectl
    options: {namespace: shop, prune: true}
steps:
  - deploy: arranged
  - outside: [kubectl, scale, deployment, web, --namespace=shop, --replicas=5]
  - drift: recorded
  - deploy: recorded
    repair_drift: true

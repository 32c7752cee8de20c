description: Someone scales the Deployment while its image changes in the code. Only the first is drift.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
values: true
stacks:
  - path: app
    tool: kubectl
    options: {namespace: shop, forceConflicts: true, prune: true}
steps:
  - deploy: arranged
  - outside: [kubectl, scale, deployment, web, --namespace=shop, --replicas=5]
  - edit: app/web.yaml
    old: nginx:1.29.1
    new: nginx:1.29.2
  - drift: recorded

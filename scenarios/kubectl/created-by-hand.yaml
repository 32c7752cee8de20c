description: >-
  Someone created the objects by hand and scaled the Deployment. The first preview shows a takeover, which is no drift,
  and a plain deploy does it.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - path: app
    tool: kubectl
    options: {namespace: shop}
steps:
  - outside: [kubectl, create, --namespace=shop, -f, app]
  - outside: [kubectl, scale, deployment, web, --namespace=shop, --replicas=5]
  - drift: recorded
  - deploy: recorded

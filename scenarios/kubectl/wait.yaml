description: A stack that waits rolls out another image, and prunes after that. In sync, it looks whether the pods run.
example: kubernetes-basic
repository: octo-org/shop
pods: ready
stacks:
  - path: app
    tool: kubectl
    options: {namespace: shop, prune: true, wait: true}
steps:
  - deploy: arranged
  - deploy: recorded
    name: in-sync
  - edit: app/web.yaml
    old: nginx:1.29.1
    new: nginx:1.29.2
  - remove: app/service.json
  - deploy: recorded

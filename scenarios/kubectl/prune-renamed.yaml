description: The repository was renamed. Nothing is pruned until formerRepositories has the old name.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - path: app
    tool: kubectl
    options: {namespace: shop}
steps:
  - deploy: arranged
  # The inventory that a deploy as octo-org/old-shop has left.
  - write: former.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: sluiceway-202e75aabdf63329
        labels: {app.kubernetes.io/managed-by: sluiceway}
        annotations: {sluiceway.dev/stack: app}
      data:
        objects: |
          {"apiVersion":"apps/v1","kind":"Deployment","name":"web"}
          {"apiVersion":"v1","kind":"Service","name":"web"}
  - outside: [kubectl, apply, --server-side, --namespace=shop, -f, former.yaml]
  - remove: app/service.json
  - edit: sluiceway.yaml
    old: "namespace: shop"
    new: |-
      namespace: shop
          prune: true
  - preview: recorded
    name: unsaid
  - edit: sluiceway.yaml
    old: "stacks:"
    new: |-
      formerRepositories: [octo-org/old-shop]
      stacks:
  - deploy: recorded

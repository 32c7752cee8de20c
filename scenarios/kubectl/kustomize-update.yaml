description: A deployed kustomization gets another image tag.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
stacks:
  - path: tools
    tool: kubectl
    options: {namespace: shop}
steps:
  - deploy: arranged
  - edit: tools/kustomization.yaml
    old: "newTag: 1.37.0"
    new: "newTag: 1.38.0"
  - preview: recorded

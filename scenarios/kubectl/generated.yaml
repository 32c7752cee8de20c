description: >-
  A generated ConfigMap gets a successor. It stays while the stack is in sync, and goes with the next change.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - path: tools
    tool: kubectl
    options: {namespace: shop, prune: true}
steps:
  - edit: tools/kustomization.yaml
    old: "resources:"
    new: "configMapGenerator: [{name: conf, literals: [level=one]}]\nresources:"
  - deploy: arranged
  - edit: tools/kustomization.yaml
    old: level=one
    new: level=two
  - deploy: recorded
  - preview: recorded
  - edit: tools/kustomization.yaml
    old: level=two
    new: level=three
  - preview: recorded
    name: later

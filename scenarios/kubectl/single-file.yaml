description: >-
  A stack is one file, and the kustomization beside it is not read. Then the file goes, and its directory with it: with
  allowEmpty, what the stack had is deleted.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - path: extra/install.yaml
    tool: kubectl
    options: {namespace: shop, prune: true, allowEmpty: true}
steps:
  - write: extra/install.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: alone}
      data: {colour: green}
  - write: extra/kustomization.yaml
    text: |
      namePrefix: never-
      resources: [install.yaml]
  - deploy: recorded
  - remove: extra/kustomization.yaml
  - remove: extra/install.yaml
  - deploy: recorded
    name: gone

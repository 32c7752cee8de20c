description: A kustomization names a patch target that its resources do not hold.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
stacks:
  - path: tools
    tool: kubectl
    options: {namespace: shop}
steps:
  - edit: tools/kustomization.yaml
    old: |
      namePrefix: shop-
    new: |
      namePrefix: shop-
      replacements:
        - source: {kind: ConfigMap, name: absent, fieldPath: data.tag}
          targets:
            - select: {kind: Deployment}
              fieldPaths: [metadata.annotations.tag]
  - preview: recorded

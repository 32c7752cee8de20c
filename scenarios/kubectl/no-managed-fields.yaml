description: >-
  An object was applied client-side, got a key by hand, and has no managed fields. The row shows that the key goes.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - path: app
    tool: kubectl
    options: {namespace: shop}
steps:
  - outside: [kubectl, apply, --namespace=shop, -f, app/settings.yaml]
  - outside:
      - kubectl
      - patch
      - configmap/settings
      - --namespace=shop
      - --type=merge
      - '--patch={"data":{"mine":"x"},"metadata":{"managedFields":[{}]}}'
  - preview: recorded

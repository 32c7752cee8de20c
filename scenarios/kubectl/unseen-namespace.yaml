description: A Namespace and what goes into it in one new stack, which goes out in two applies.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - path: platform
    tool: kubectl
steps:
  - write: platform/all.yaml
    text: |
      apiVersion: v1
      kind: Namespace
      metadata:
        name: extra
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings
        namespace: extra
      data:
        value: CANARY-unseen
  - preview: recorded
  - deploy: recorded

description: A quota lets the dry run of each object pass, and refuses the second one of the deploy. Half is deployed.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
stacks:
  - path: app
    tool: kubectl
    options: {namespace: shop}
steps:
  - deploy: arranged
  - outside: [kubectl, create, quota, cap, --namespace=shop, --hard=count/configmaps=3]
  - write: app/more.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: first
      data:
        value: CANARY-first
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: second
      data:
        value: CANARY-second
  - deploy: recorded
  - preview: recorded
    name: after

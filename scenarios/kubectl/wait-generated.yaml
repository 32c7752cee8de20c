description: >-
  With the wait, a generated ConfigMap goes in the deploy that brings its successor. What is scaled to 0 and a claim
  that nothing uses are not waited for.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - path: tools
    tool: kubectl
    options: {namespace: shop, prune: true, wait: true}
steps:
  - edit: tools/deployment.yaml
    old: "replicas: 1"
    new: "replicas: 0"
  - edit: tools/deployment.yaml
    old: "          env:"
    new: "          envFrom: [{configMapRef: {name: conf}}]\n          env:"
  - write: tools/claim.yaml
    text: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec: {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
  - edit: tools/kustomization.yaml
    old: "resources:"
    new: "configMapGenerator: [{name: conf, literals: [level=one]}]\nresources:\n  - claim.yaml"
  - deploy: arranged
  - edit: tools/kustomization.yaml
    old: level=one
    new: level=two
  - deploy: recorded

description: A destroy deletes an owner together with its dependent, and keeps the namespace of its inventory.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - {path: main.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
steps:
  - write: main.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {a: b}}}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: owner}
        spec:
          replicas: 0
          paused: true
          selector: {matchLabels: {app: a}}
          template: {metadata: {labels: {app: a}}, spec: {containers: [{name: a, image: a}]}}
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: adopted, labels: {app: a}}
        spec:
          replicas: 0
          selector: {matchLabels: {app: a}}
          template: {metadata: {labels: {app: a}}, spec: {containers: [{name: a, image: a}]}}
  - deploy: arranged
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: main.yaml, tool: kubectl, options: {namespace: shop, prune: true}, destroy: true}
  - preview: recorded

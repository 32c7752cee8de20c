description: >-
  With concurrency the set is asked about in parts, side by side, and its many roles are read as a list. The row is the
  same: also of one that was applied client-side and loses a label with its first server-side apply.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
stacks:
  - path: many
    tool: kubectl
    options: {namespace: shop, concurrency: 8}
steps:
  - write: many/all.yaml
    text: |
      {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: a, labels: {old: label}}, rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
      ---
      {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: b}, rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
      ---
      {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: c}, rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
  - outside: [kubectl, apply, --namespace=shop, -f, many]
  - outside: [kubectl, create, role, somebody-elses, --namespace=shop, --verb=get, --resource=pods]
  - write: many/all.yaml
    text: |
      {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: a}, rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
      ---
      {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: b}, rules: [{apiGroups: [""], resources: [pods], verbs: [list]}]}
      ---
      {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: c}, rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
      ---
      {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: d}, rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
      ---
      {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: e}, rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
      ---
      {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: f}, rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: alone}}
  - preview: recorded
  - deploy: recorded
  - preview: recorded
    name: after

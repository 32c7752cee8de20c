description: >-
  An account that can't read the cluster's key seals a row with the user's key alone, and an account that can read it
  deploys that approval. Objects of other kinds that are named like the key are no key.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
showInputs: true
stacks:
  - {path: main.yaml, tool: kubectl, options: {namespace: shop}}
steps:
  - write: setup.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: configmaps.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: ConfigMap, plural: configmaps}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: no-key}
      rules:
        - {apiGroups: [''], resources: [serviceaccounts], verbs: [get, create, patch]}
        - {apiGroups: [example.com], resources: [configmaps], verbs: [get, create, patch]}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: no-key}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: no-key}
      subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: no-key}]
  - outside: [kubectl, apply, --server-side, --namespace=shop, -f, setup.yaml]
  - write: main.yaml
    text: |
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: kube-root-ca.crt, labels: {version: old}}
      ---
      apiVersion: example.com/v1
      kind: ConfigMap
      metadata: {name: kube-root-ca.crt}
  - outside: [kubectl, apply, --server-side, --namespace=shop, -f, main.yaml]
  - {edit: main.yaml, old: old, new: new}
  - preview: recorded
    user: no-key
    environment: {SLUICEWAY_SEAL_KEY: CANARY-credentials-0123456789abcdefghij}
  - deploy: recorded
    hash: "c89c025776e523a1"  # of the preview
    environment: {SLUICEWAY_SEAL_KEY: CANARY-credentials-0123456789abcdefghij}

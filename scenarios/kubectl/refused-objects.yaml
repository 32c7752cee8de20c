description: >-
  The cluster or kubectl refuses the second object of each stack, and the reason names its line. Of the last two
  stacks a policy refuses the inventory, and the garbage collector deletes a new object.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
stacks:
  - {path: stale-version.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: managed-fields.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: label-is-number.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: slash-in-name.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: space-in-name.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: other-namespace.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: unlabelled.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: orphan.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
steps:
  - write: deployed.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: exported}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: leaving}, data: {a: b}}
      # The inventory of orphan.yaml.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-111f448ec7223f14
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: orphan.yaml}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"leaving"}
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: team-label}
        spec:
          matchConstraints:
            objectSelector: {matchLabels: {app.kubernetes.io/managed-by: sluiceway}}
            resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
          validations: [{expression: has(object.metadata.labels.team), message: it needs a team}]
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: {name: team-label}
        spec: {policyName: team-label, validationActions: [Deny]}
  - outside: [kubectl, apply, --server-side, --namespace=shop, -f, deployed.yaml]
  - write: stale-version.yaml
    text: |
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: fine}, data: {a: b}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: exported, resourceVersion: '1'}, data: {a: b}}
  - write: managed-fields.yaml
    text: |
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: fine}, data: {a: b}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a, managedFields: [{manager: a, operation: Update}]}, data: {a: b}}
  - write: label-is-number.yaml
    text: |
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: fine}, data: {a: b}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a, labels: {version: 1}}, data: {a: b}}
  - write: slash-in-name.yaml
    text: |
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: fine}, data: {a: b}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a/b}, data: {a: b}}
  - write: space-in-name.yaml
    text: |
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: fine}, data: {a: b}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: 'a b'}, data: {a: b}}
  - write: other-namespace.yaml
    text: |
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: fine}, data: {a: b}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: other}, data: {a: b}}
  - write: unlabelled.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: fine}, data: {a: b}}
  - write: orphan.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: fine}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: orphan, ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: gone, uid: none}]}, data: {a: b}}
  - deploy: recorded

description: >-
  Someone changes what a deploy is about to delete, after its preview. Each time nothing is deleted, until the last
  deploy, in which a policy refuses one of the deletes.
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
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
  - write: deployed.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: made-anew}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: applied-again}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: taken-over}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: deleted-meanwhile}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: undeletable, labels: {undeletable: 'true'}, finalizers: [example.com/hold]}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: terminating, finalizers: [example.com/hold]}, data: {a: b}}
      # The inventory of main.yaml.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-4a08726220629690
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: main.yaml}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"applied-again"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"deleted-meanwhile"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"made-anew"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"taken-over"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"terminating"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"undeletable"}
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: undeletable}
        spec:
          matchConstraints:
            objectSelector: {matchLabels: {undeletable: 'true'}}
            resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [DELETE], resources: [configmaps]}]
          validations: [{expression: 'false', message: it must stay}]
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: {name: undeletable}
        spec: {policyName: undeletable, validationActions: [Deny]}
  - outside: [kubectl, apply, --server-side, --namespace=shop, -f, deployed.yaml]
  - write: anew.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: made-anew}, data: {a: b}}
  - write: again.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: applied-again}, data: {a: b, c: d}}
  - write: other.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      # The inventory of other.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-f8898753d6abb828
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: other}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"taken-over"}
  - deploy: recorded
    name: made-anew
    meanwhile:
      - outside: [kubectl, replace, --force, -f, anew.yaml, --namespace=shop]
  - deploy: recorded
    name: applied-again
    meanwhile:
      - outside: [kubectl, apply, --server-side, -f, again.yaml, --namespace=shop]
  - deploy: recorded
    name: taken-over
    meanwhile:
      - outside: [kubectl, apply, --server-side, -f, other.yaml, --namespace=shop]
  - deploy: recorded
    name: refused
    meanwhile:
      - outside: [kubectl, delete, configmap, deleted-meanwhile, terminating, --wait=false, --namespace=shop]

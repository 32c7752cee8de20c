description: >-
  Something goes wrong during a destroy, and each step is named after its case. The user ann may delete only the
  ConfigMap named allowed.
example: kubernetes-basic
repository: octo-org/shop
showInputs: true
steps:
  - write: sluiceway.yaml
    text: |
      formerRepositories: [octo-org/old-shop]
      stacks:
        - {path: only-former, tool: kubectl, destroy: true, options: &prune {namespace: shop, prune: true}}
        - {path: inventory-denied, tool: kubectl, destroy: true, options: *prune}
        - {path: delete-denied, tool: kubectl, destroy: true, options: *prune}
        - {path: read-denied, tool: kubectl, destroy: true, options: *prune}
        - {path: gone-meanwhile, tool: kubectl, destroy: true, options: *prune}
        - {path: deployed-meanwhile, tool: kubectl, destroy: true, options: *prune}
        - {path: taken-over, tool: kubectl, destroy: true, options: *prune}
        - {path: containers, tool: kubectl, destroy: true, options: *prune, protect: [Secret]}
        - {path: no-prune, tool: kubectl, destroy: true}
        - {path: also-in-living, tool: kubectl, destroy: true, options: *prune}
        - {path: living.yaml, tool: kubectl, options: {namespace: shop}}
  - {write: living.yaml, text: "{apiVersion: v1, kind: ConfigMap, metadata: {name: living}, data: {a: b}}\n"}
  - write: setup.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept, annotations: {sluiceway.dev/prune: disabled}}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-8810cd3cec72a177  # the inventory of only-former in octo-org/old-shop
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'only-former'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept"}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: allowed}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-be42a2076e1302d3  # the inventory of inventory-denied
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'inventory-denied'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"allowed"}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: delete-denied}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-29596f194cfaacf2  # the inventory of delete-denied
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'delete-denied'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"delete-denied"}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: read-denied}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-20d906f907bd0a26  # the inventory of read-denied
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'read-denied'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"read-denied"}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: gone-meanwhile}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-afab76c3e09b7ef0  # the inventory of gone-meanwhile
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'gone-meanwhile'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"gone-meanwhile"}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: deployed-meanwhile}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-2fca963925419e06  # the inventory of deployed-meanwhile
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'deployed-meanwhile'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"deployed-meanwhile"}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: taken-over}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-c27e26d46d75704a  # the inventory of taken-over
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'taken-over'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"taken-over"}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: living}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-bd8a99403fd3ed2a  # the inventory of also-in-living
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'also-in-living'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"living"}
      # The living stack has nothing of this kind.
      - {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: gears.example.com}, spec: {group: example.com, scope: Namespaced, names: {kind: Gear, plural: gears}, versions: [{name: v0, served: false, storage: false, schema: &any {openAPIV3Schema: {type: object}}}, {name: v1, served: true, storage: true, schema: *any}]}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-91e0f564de4f456d  # the inventory of containers
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'containers'}
        data:
          objects: |
            {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","name":"gears.example.com"}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: ann}, rules: [{apiGroups: [''], resources: [configmaps], verbs: [get, list]}, {apiGroups: [''], resources: [configmaps], resourceNames: [allowed], verbs: [delete]}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: ann}, roleRef: {kind: Role, name: ann}, subjects: [{kind: User, name: ann}]}
  - write: other.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-2232e7413f48453b  # the inventory of other
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'other'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"taken-over"}
  - outside: [kubectl, apply, --server-side, --validate=false, -nshop, -f, setup.yaml]
  - remove: setup.yaml
  - {deploy: recorded, name: only-former, stack: only-former}
  - {deploy: recorded, name: no-prune, stack: no-prune}
  - {deploy: recorded, name: also-in-living, stack: also-in-living}
  - {preview: recorded, name: kind-unused, stack: containers}
  - {deploy: recorded, name: inventory-denied, stack: inventory-denied, user: ann}
  - {deploy: recorded, name: delete-denied, stack: delete-denied, user: ann}
  - deploy: recorded
    name: read-denied
    stack: read-denied
    user: ann
    meanwhile: [{outside: [kubectl, delete, rolebinding/ann, -nshop], after: kubectl delete}]
  - deploy: recorded
    name: gone-meanwhile
    stack: gone-meanwhile
    meanwhile: [{outside: [kubectl, delete, configmap/gone-meanwhile, -nshop], after: kube-root-ca.crt}]
  - deploy: recorded
    name: deployed-meanwhile
    stack: deployed-meanwhile
    meanwhile:
      - {outside: [kubectl, patch, configmap/sluiceway-2fca963925419e06, -nshop, '-p={"data": {"objects": ""}}'], after: kube-root-ca.crt}
  - deploy: recorded
    name: taken-over
    stack: taken-over
    meanwhile: [{outside: [kubectl, apply, --server-side, --validate=false, -nshop, -f, other.yaml]}]

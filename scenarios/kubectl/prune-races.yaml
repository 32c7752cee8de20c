description: >-
  Something happens between two commands of a deploy that prunes: the inventory changes, the account loses its
  permissions, or another stack takes an object over in the moment of its deletion. Each step is named after its case.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
showInputs: true
stacks:
  - {path: main.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: held.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
steps:
  - write: main.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
  - write: held.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
  - write: accounts.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: deployer}, rules: [{apiGroups: [''], resources: [configmaps], verbs: ['*']}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: ann}, roleRef: {kind: Role, name: deployer}, subjects: [{kind: User, name: ann}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: bob}, roleRef: {kind: Role, name: deployer}, subjects: [{kind: User, name: bob}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: cat}, roleRef: {kind: Role, name: deployer}, subjects: [{kind: User, name: cat}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: dan}, roleRef: {kind: Role, name: deployer}, subjects: [{kind: User, name: dan}]}
      # eve may not delete c, and fay may not list.
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: eve}, rules: [{apiGroups: [''], resources: [configmaps], verbs: [get, list, patch]}, {apiGroups: [''], resources: [configmaps], resourceNames: [a, b], verbs: [delete]}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: fay}, rules: [{apiGroups: [''], resources: [configmaps], verbs: [get, patch, delete]}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: eve}, roleRef: {kind: Role, name: eve}, subjects: [{kind: User, name: eve}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: fay}, roleRef: {kind: Role, name: fay}, subjects: [{kind: User, name: fay}]}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: with-finalizer, finalizers: [example.com/hold]}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: without-finalizer}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-e6fe3c04c903d85a  # the inventory of held.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'held.yaml'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"with-finalizer"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"without-finalizer"}
  # Applying this file restores the start.
  - write: start.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: b}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: c}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-4a08726220629690  # the inventory of main.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'main.yaml'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"a"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"b"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"c"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-2232e7413f48453b  # the inventory of other
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'other'}
        data:
          objects: ''
  - write: unreadable.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: sluiceway-4a08726220629690}, data: {objects: edited}}
  - write: other-takes-a-and-b.yaml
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
            {"apiVersion":"v1","kind":"ConfigMap","name":"a"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"b"}
  - write: other-takes-a.yaml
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
            {"apiVersion":"v1","kind":"ConfigMap","name":"a"}
  - write: newer-deploy.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-4a08726220629690  # the inventory of main.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'main.yaml'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"b"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
  - outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, accounts.yaml, -f, start.yaml]
  # Before the delete: nothing is deleted.
  - deploy: recorded
    name: inventory-rewritten
    stack: main.yaml
    meanwhile:
      - {outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, start.yaml], after: kubectl apply}
  - deploy: recorded
    name: denied-before-delete
    stack: main.yaml
    user: ann
    meanwhile:
      - {outside: [kubectl, delete, rolebinding/ann, -nshop], after: kubectl apply}
  - deploy: recorded
    name: inventory-unreadable
    stack: main.yaml
    meanwhile:
      - {outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, unreadable.yaml], after: kubectl apply}
  - outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, start.yaml]
  - deploy: recorded
    name: inventory-deleted
    stack: main.yaml
    meanwhile:
      - {outside: [kubectl, delete, configmap/sluiceway-4a08726220629690, -nshop], after: kubectl apply}
  - outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, start.yaml]
  # At the delete and after it.
  - deploy: recorded
    name: denied-at-delete
    stack: held.yaml
    user: bob
    meanwhile:
      - {outside: [kubectl, delete, rolebinding/bob, -nshop], before: kubectl delete}
  - deploy: recorded
    name: may-not-list
    stack: main.yaml
    user: fay
  - outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, start.yaml]
  - deploy: recorded
    name: denied-after-delete
    stack: main.yaml
    user: cat
    meanwhile:
      - {outside: [kubectl, delete, rolebinding/cat, -nshop], after: kubectl delete}
  - outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, start.yaml]
  # Another stack lists a, and a newer deploy of this one b. Someone makes c again.
  - deploy: recorded
    name: taken-over
    stack: main.yaml
    meanwhile:
      - {outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, other-takes-a.yaml, -f, newer-deploy.yaml], before: kubectl delete}
      - {outside: [kubectl, create, configmap, c, -nshop], after: kubectl delete}
  - outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, start.yaml]
  - deploy: recorded
    name: taken-over-and-made-again
    stack: main.yaml
    meanwhile:
      - {outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, other-takes-a.yaml], before: kubectl delete}
      - {outside: [kubectl, create, configmap, a, -nshop], after: get configmaps}
  - outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, start.yaml]
  - deploy: recorded
    name: taken-over-and-denied
    stack: main.yaml
    user: dan
    meanwhile:
      - {outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, other-takes-a.yaml], before: kubectl delete}
      - {outside: [kubectl, delete, rolebinding/dan, -nshop], after: get configmaps}
  - outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, start.yaml]
  # Of three, a is lost to the other stack, b is made again, and c can't be deleted.
  - deploy: recorded
    name: taken-over-and-refused
    stack: main.yaml
    user: eve
    meanwhile:
      - {outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, other-takes-a-and-b.yaml], before: kubectl delete}
      - {outside: [kubectl, create, configmap, b, -nshop], after: get configmaps}
  - outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, start.yaml]
  - deploy: recorded
    name: inventory-unreadable-after-delete
    stack: main.yaml
    meanwhile:
      - {outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, unreadable.yaml], after: kubectl delete}
  - outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, start.yaml]
  - deploy: recorded
    name: handed-to-a-release
    stack: main.yaml
    meanwhile:
      - outside: [kubectl, annotate, configmap/a, -nshop, meta.helm.sh/release-name=shelf, meta.helm.sh/release-namespace=shop]

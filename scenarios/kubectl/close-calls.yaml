description: >-
  Cases in which one condition decides whether an object is deleted or a value is shown. Each step, object and key of a
  Gear is named after its case.
example: kubernetes-basic
repository: octo-org/shop
values: true
showInternals: true
steps:
  - write: sluiceway.yaml
    text: |
      formerRepositories: [octo-org/old-shop]
      stacks:
        - {path: one.yaml, name: renamed, tool: kubectl, options: &prune {namespace: shop, prune: true}}
        - {path: one.yaml, name: reasons, tool: kubectl, options: *prune}
        - {path: new.yaml, tool: kubectl, options: *prune}
        - {path: made-again, tool: kubectl, destroy: true, options: *prune}
        - {path: sides.yaml, tool: kubectl, options: {namespace: shop}}
  - write: one.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
  - write: new.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: new}, data: {a: b}}
  - write: setup.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: again}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: nameless-manager}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: due-2222222222}, data: {a: b}}
      # Only the start of its suffix could be a hash of kustomize.
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: not-generated-2222222222ab}, data: {a: b}}
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: gears.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Gear, plural: gears}
          versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
      # The former inventory is kept, and so is the namespace that it lives in.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-d0005f1618c86606  # the inventory of one.yaml:renamed in octo-org/old-shop
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'one.yaml:renamed', sluiceway.dev/prune: disabled}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
            {"apiVersion":"v1","kind":"Namespace","name":"shop"}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-5a7787341102fdf2  # the inventory of one.yaml:reasons
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'one.yaml:reasons'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"nameless-manager"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"not-generated-2222222222ab"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-971e4f55159700a4  # the inventory of new.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'new.yaml'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"due-2222222222"}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-57a94bba2676f5af  # the inventory of made-again
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'made-again'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"again"}
  # Another stack creates the deleted object again, and then the inventory turns out to have changed.
  - write: meanwhile.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: again}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-2232e7413f48453b  # the inventory of other
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'other'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"again"}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-57a94bba2676f5af  # the inventory of made-again
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'made-again', changed: meanwhile}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"again"}
  - write: sides.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: no-new-reference}
        spec:
          map-moves-first: [a, {b: c}]
          names-lost: [{name: a}, {name: b}]
          names-gained: [{name: a}, {name: b}, c]
          reference-outside-env: {secretRef: a, env: [{name: A, value: old}]}
          removed-beside-imported-secret: {envFrom: [secretRef: a], env: [{name: A, value: old-password}, {name: B}]}
          copy-of-another-object: {kubectl.kubernetes.io/last-applied-configuration: CANARY-old-copy}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: new-reference}
        spec:
          arguments-added: {a: b}
          list-added: {args: [a]}
          map-added: {args: [a]}
  - outside: [kubectl, apply, --server-side, --validate=false, -nshop, -f, setup.yaml]
  - outside: [kubectl, wait, --for=condition=Established, crd/gears.example.com]
  - outside: [kubectl, apply, --server-side, --validate=false, -nshop, -f, sides.yaml]
  - outside:
      - kubectl
      - patch
      - configmap/nameless-manager
      - -nshop
      - --type=merge
      - '-p={"metadata": {"managedFields": [{"operation": "Update", "apiVersion": "v1", "fieldsType": "FieldsV1", "fieldsV1": {"f:data": {}}}]}}'
  - remove: setup.yaml
  - write: sides.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: no-new-reference}
        spec:
          map-moves-first: [{b: c}, a, d]
          names-lost: [{name: b}, {name: a}, c]
          names-gained: [{name: b}, {name: a}]
          reference-outside-env: {secretRef: b, env: [{name: A, value: $(B)}]}
          removed-beside-imported-secret: {envFrom: [secretRef: a], env: [{name: B}]}
          copy-of-another-object: {kubectl.kubernetes.io/last-applied-configuration: CANARY-new-copy}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: new-reference}
        spec:
          arguments-added: {a: b, args: [c, d], secretRef: e}
          list-added: {args: [a, [b]]}
          map-added: {args: [a, {b: c}]}
  - {preview: recorded, name: renamed, stack: 'one.yaml:renamed'}
  - {preview: recorded, name: reasons, stack: 'one.yaml:reasons'}
  - {preview: recorded, name: sides, stack: sides.yaml}
  - {deploy: recorded, name: due-without-wait, stack: new.yaml}
  - deploy: recorded
    name: made-again
    stack: made-again
    meanwhile: [{outside: [kubectl, apply, --server-side, --validate=false, -nshop, -f, meanwhile.yaml], after: kubectl delete}]

description: >-
  Rare cases of pruning, each named by its stack or object. The user ann may not list anything, read roles, or delete
  more than one ConfigMap.
example: kubernetes-basic
repository: octo-org/shop
showInputs: true
stacks:
  - {path: reasons.yaml, tool: kubectl, options: {namespace: shop, prune: true, inventoryLabels: {team: shop, area: north}}}
  - {path: generated.yaml, tool: kubectl, options: {namespace: shop, prune: true, wait: true}}
  - {path: one.yaml, name: empty-inventory, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: one.yaml, name: only-a-mark, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: one.yaml, name: unreadable, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: one.yaml, name: old-version, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: one.yaml, name: held, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: one.yaml, name: made-again, tool: kubectl, options: {namespace: shop, prune: true, wait: true}}
  - {path: only-former.yaml, tool: kubectl, options: {prune: true}}
  - {path: new-id.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: tools, tool: kubectl, options: {namespace: shop}}
steps:
  - edit: sluiceway.yaml
    old: "stacks:"
    new: "formerRepositories: [octo-org/old-shop]\nstacks:"
  - write: setup/script.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-updated-by-a-script}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: not-applied}, data: {a: b}}
  - write: setup/deployed.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-applied-by-helm}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-odd-release}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: old-pods-read-it}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: hex-0a1b2c3d}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: conf-2222222222}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-updated-by-a-script}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-handed-over, annotations: {meta.helm.sh/release-name: web, meta.helm.sh/release-namespace: shop}}, data: {a: b}}
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: web}
        spec:
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec: {containers: [{name: main, image: 'web:1', envFrom: [configMapRef: {name: old-pods-read-it}]}]}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-74390ff45b9d53f4  # the inventory of reasons.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'reasons.yaml'}
        data:
          objects: |
            {"apiVersion":"apps/v1","kind":"StatefulSet","name":"web"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"conf-2222222222"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-applied-by-helm"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-odd-release"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-updated-by-a-script"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"hex-0a1b2c3d"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-handed-over"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"old-pods-read-it"}
            {"apiVersion":"v1","kind":"Pod","namespace":"default","name":"kept-terminating"}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: needed-2222222222}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: unneeded-2222222222}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-d6739e15d08c6a03  # the inventory of generated.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'generated.yaml'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"needed-2222222222"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"unneeded-2222222222"}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-deea52c2d03c7d1f  # the inventory of one.yaml:empty-inventory
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'one.yaml:empty-inventory'}
        data:
          objects: ''
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-c934545ad038cc46  # the inventory of one.yaml:only-a-mark
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'one.yaml:only-a-mark', sluiceway.dev/leaving: 0123456789abcdef}
        data: {objects: "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: sluiceway-aa58eaa6f4e6f46e}}  # the inventory of one.yaml:unreadable
      - apiVersion: v1
        kind: ConfigMap
        metadata: {name: sluiceway-0d81eae081bfa86e}  # the inventory of one.yaml:old-version
        data: {objects: '{"apiVersion":"rbac.authorization.k8s.io/v1beta1","kind":"Role","name":"gone"}'}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: held, finalizers: [example.com/hold]}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: undeletable}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: again}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: again-2222222222}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-530ae10eeed6d7be  # the inventory of one.yaml:held
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'one.yaml:held'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"held"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"undeletable"}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-30a0399014e1d1d3  # the inventory of one.yaml:made-again
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'one.yaml:made-again'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"again"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"again-2222222222"}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-6e99fa8a836caaae  # the inventory of old-id
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'old-id'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"not-applied"}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: ann}, rules: [{apiGroups: [''], resources: [configmaps], verbs: [get, create, patch]}, {apiGroups: [''], resources: [configmaps], resourceNames: [held], verbs: [delete]}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: ann}, roleRef: {kind: Role, name: ann}, subjects: [{kind: User, name: ann}]}
  - write: setup/helm.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-applied-by-helm}, data: {a: b}}
  - write: setup/person.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-handed-over, annotations: {meta.helm.sh/release-name: web, meta.helm.sh/release-namespace: shop}}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-odd-release, annotations: {meta.helm.sh/release-name: 'web,x', meta.helm.sh/release-namespace: shop}}}
  - write: setup/default.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: namespace-written}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-2fb116a40d5359d6  # the inventory of only-former.yaml in octo-org/old-shop
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'only-former.yaml'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"namespace-written"}
      - {apiVersion: v1, kind: Pod, metadata: {name: kept-terminating}, spec: {nodeName: absent, automountServiceAccountToken: false, terminationGracePeriodSeconds: 86400, containers: [{name: main, image: 'web:1'}]}}
  - write: reasons.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: web}
        spec:
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec: {containers: [{name: main, image: 'web:1'}]}
      # These don't end in a hash, so they are no successors.
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: hex-9f8e7d6c-x}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: conf-9999999999-x}, data: {a: b}}
  - write: generated.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
  - write: one.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
  - write: only-former.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: namespace-written, namespace: default}, data: {a: b}}
  - write: new-id.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: not-applied}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: needed-2222222222}, data: {a: b}}
  - write: again.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: again}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: again-2222222222}, data: {a: b}}
  - outside: [kubectl, create, -nshop, --field-manager=script, --validate=false, -f, setup/script.yaml]
  - outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, setup/deployed.yaml]
  - outside: [kubectl, apply, --server-side, -nshop, --field-manager=helm, --validate=false, -f, setup/helm.yaml]
  - outside: [kubectl, apply, --server-side, -nshop, --field-manager=person, --validate=false, -f, setup/person.yaml]
  - outside: [kubectl, patch, cm/goes-updated-by-a-script, -nshop, --field-manager=script, '-p={"data": {"c": "new"}}']
  - outside: [kubectl, apply, --server-side, --validate=false, -f, setup/default.yaml]
  - outside: [kubectl, delete, pod/kept-terminating, --wait=false]
  - remove: setup
  - {preview: recorded, name: reasons, stack: reasons.yaml}
  - {preview: recorded, name: as-ann, user: ann, parallel: true}
  - {preview: recorded, name: only-former, stack: only-former.yaml}
  - {preview: recorded, name: new-id, stack: new-id.yaml}
  - {deploy: recorded, name: held, stack: 'one.yaml:held', user: ann}
  - deploy: recorded
    name: made-again
    stack: one.yaml:made-again
    parallel: true
    wait: false
    meanwhile:
      - {outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, again.yaml], after: kubectl delete}

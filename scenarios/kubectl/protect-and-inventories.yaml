description: >-
  What protect finds along with a delete, a replace, a change of scale or a destroy, also if some kinds can't be listed.
  ConfigMaps that only look like inventories, and a destroy during which the inventory changes.
example: kubernetes-basic
repository: octo-org/shop
namespaces: [shop, retired]
showInternals: true
stacks:
  - {path: data.yaml, tool: kubectl, options: {prune: true, replace: [Job]}, protect: [ReplicaSet, PersistentVolumeClaim]}
  - {path: owner.yaml, tool: kubectl, options: {namespace: shop, prune: true, replace: [Job]}, protect: [Secret]}
  - {path: retired.yaml, tool: kubectl, options: {namespace: retired, prune: true}}
steps:
  - write: data.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Namespace, metadata: {name: leaving, labels: {a: b}}}
      - {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: gears.example.com}, spec: {group: example.com, scope: Namespaced, names: {kind: Gear, plural: gears}, versions: [{name: v1, served: false, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}
      - {apiVersion: batch/v1, kind: Job, metadata: {name: complete, namespace: shop}, spec: {completions: 0, template: {spec: {restartPolicy: Never, containers: [{name: a, image: old}]}}}}
      - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: keeps-claims, namespace: shop}, spec: {replicas: 1, selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: a, image: a}]}}}}
      - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: grows, namespace: shop}, spec: {replicas: 1, persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}, selector: {matchLabels: {app: b}}, template: {metadata: {labels: {app: b}}, spec: {containers: [{name: a, image: a}]}}}}
      - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: starts, namespace: shop}, spec: {replicas: 0, persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}, selector: {matchLabels: {app: c}}, template: {metadata: {labels: {app: c}}, spec: {containers: [{name: a, image: a}]}}}}
  - write: owner.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: dropped}, data: {a: b}}
      - {apiVersion: batch/v1, kind: Job, metadata: {name: same}, spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}
      - {apiVersion: batch/v1, kind: Job, metadata: {name: same-too}, spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}
  - {write: retired.yaml, text: "{apiVersion: v1, kind: ConfigMap, metadata: {name: comes-back}, data: {a: b}}\n"}
  - deploy: arranged
  - write: by-hand.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: apps/v1, kind: Deployment, metadata: {name: owner, namespace: leaving}, spec: {replicas: 0, paused: true, selector: {matchLabels: {app: a}}, template: &a {metadata: {labels: {app: a}}, spec: &pod {containers: [{name: a, image: a}]}}}}
      - {apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: adopted, namespace: leaving, labels: {app: a}}, spec: {replicas: 0, selector: {matchLabels: {app: a}}, template: *a}}
      - {apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: alone, namespace: leaving}, spec: {replicas: 0, selector: {matchLabels: {app: b}}, template: {metadata: {labels: {app: b}}, spec: *pod}}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: no-inventory, namespace: shop, labels: {app.kubernetes.io/managed-by: sluiceway}}, data: {objects: other}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: no-secrets, namespace: shop}, rules: [{apiGroups: [""], resources: [configmaps, services, persistentvolumeclaims], verbs: ["*"]}, {apiGroups: [apps, batch], resources: ["*"], verbs: ["*"]}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: no-secrets, namespace: shop}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: no-secrets}, subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: limited}]}
  - outside: [kubectl, create, -f, by-hand.yaml]
  - remove: by-hand.yaml
  - write: data.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: batch/v1, kind: Job, metadata: {name: complete, namespace: shop}, spec: {completions: 0, template: {spec: {restartPolicy: Never, containers: [{name: a, image: new}]}}}}
      - {apiVersion: batch/v1, kind: Job, metadata: {name: new, namespace: shop}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}
      - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: keeps-claims, namespace: shop}, spec: {replicas: 0, selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: a, image: a}]}}}}
      - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: grows, namespace: shop}, spec: {replicas: 2, persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}, selector: {matchLabels: {app: b}}, template: {metadata: {labels: {app: b}}, spec: {containers: [{name: a, image: a}]}}}}
      - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: starts, namespace: shop}, spec: {replicas: 1, persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}, selector: {matchLabels: {app: c}}, template: {metadata: {labels: {app: c}}, spec: {containers: [{name: a, image: a}]}}}}
  - {edit: owner.yaml, old: "- {apiVersion: v1, kind: ConfigMap, metadata: {name: dropped}, data: {a: b}}\n", new: ""}
  - {preview: recorded, stack: data.yaml}
  - {preview: recorded, name: secrets-unreadable, stack: owner.yaml, user: limited}
  # Another repository's inventory that can't be read may list anything.
  - outside: [kubectl, create, configmap, sluiceway-0123456789abcdef, --namespace=shop, --from-literal=objects=edited]
  - outside: [kubectl, label, configmap, sluiceway-0123456789abcdef, --namespace=shop, app.kubernetes.io/managed-by=sluiceway]
  - {preview: recorded, name: foreign-inventory, stack: owner.yaml}
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: retired.yaml, tool: kubectl, options: {namespace: retired, prune: true}, protect: [Secret], destroy: true}
  - deploy: recorded
    name: inventory-changes
    meanwhile:
      - outside: [kubectl, annotate, configmap, --selector=app.kubernetes.io/managed-by=sluiceway, --namespace=retired, a=b]
      - outside: [kubectl, create, configmap, comes-back, --namespace=retired]
        after: kubectl delete

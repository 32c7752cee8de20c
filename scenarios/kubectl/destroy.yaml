description: >-
  Stacks are destroyed under prune's rules, and a finalizer holds one up. A destroy is refused without an inventory,
  and while a living stack has the same objects or can't be read.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
showInputs: true
stacks:
  - {path: main.yaml, tool: kubectl, options: {prune: true, fieldManager: main}, deployTimeout: 1}
  - {path: old-name.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: namespace.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: kind.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: no-prune.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: living.yaml, tool: kubectl}
steps:
  - write: main.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes, namespace: shop}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-late, namespace: shop, finalizers: [example.com/hold]}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-late-too, namespace: shop, finalizers: [example.com/hold]}, data: {a: b}}
      # The last owner of a kept object is kept, and so are its kind and its namespace.
      - {apiVersion: v1, kind: Namespace, metadata: {name: kept-home, labels: {a: b}}}
      - {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: gears.example.com}, spec: {group: example.com, scope: Namespaced, names: {kind: Gear, plural: gears}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: kept, namespace: kept-home, annotations: {sluiceway.dev/prune: disabled}}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: goes-first, namespace: shop, labels: {a: b}}}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: kept-owner, namespace: shop}
        spec:
          replicas: 0
          paused: true
          selector: {matchLabels: {app: kept}}
          template: {metadata: {labels: {app: kept}}, spec: {containers: [{name: a, image: a}]}}
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: kept-adopted, namespace: shop, labels: {app: kept}, annotations: {sluiceway.dev/prune: disabled}}
        spec:
          replicas: 0
          selector: {matchLabels: {app: kept}}
          template: {metadata: {labels: {app: kept}}, spec: {containers: [{name: a, image: a}]}}
      # An owner goes if its kept dependent is being deleted anyway.
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: goes-owner-of-terminating, namespace: shop}
        spec:
          replicas: 0
          paused: true
          selector: {matchLabels: {app: terminating}}
          template: {metadata: {labels: {app: terminating}}, spec: {containers: [{name: a, image: a}]}}
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: kept-terminating, namespace: shop, labels: {app: terminating}, annotations: {sluiceway.dev/prune: disabled}, finalizers: [example.com/hold]}
        spec:
          replicas: 0
          selector: {matchLabels: {app: terminating}}
          template: {metadata: {labels: {app: terminating}}, spec: {containers: [{name: a, image: a}]}}
      # Only a Namespace is protected by these names.
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: default, namespace: shop}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kube-goes, namespace: shop}, data: {a: b}}
  - write: old-name.yaml
    text: "{apiVersion: v1, kind: ConfigMap, metadata: {name: renamed}, data: {a: b}}\n"
  - write: namespace.yaml
    text: "{apiVersion: v1, kind: Namespace, metadata: {name: lived-in, labels: {a: b}}}\n"
  - write: kind.yaml
    text: |
      {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: cogs.example.com}, spec: {group: example.com, scope: Namespaced, names: {kind: Cog, plural: cogs}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}
  - write: no-prune.yaml
    text: "# Nothing.\n"
  - write: living.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: renamed, namespace: shop}, data: {a: b}}
      - {apiVersion: example.com/v1, kind: Cog, metadata: {name: a, namespace: lived-in}}
  - {deploy: arranged, stack: main.yaml}
  - {deploy: arranged, stack: old-name.yaml}
  - {deploy: arranged, stack: namespace.yaml}
  - {deploy: arranged, stack: kind.yaml}
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: main.yaml, tool: kubectl, options: {prune: true, fieldManager: main}, deployTimeout: 1, destroy: true}
        - {path: old-name.yaml, tool: kubectl, options: {namespace: shop, prune: true}, destroy: true}
        - {path: namespace.yaml, tool: kubectl, options: {namespace: shop, prune: true}, destroy: true}
        - {path: kind.yaml, tool: kubectl, options: {namespace: shop, prune: true}, destroy: true}
        - {path: no-prune.yaml, tool: kubectl, options: {namespace: shop}, destroy: true}
        - {path: living.yaml, tool: kubectl}
  - remove: main.yaml
  - outside: [kubectl, delete, replicaset, kept-terminating, --namespace=shop, --wait=false]
  - {preview: recorded, name: renamed, stack: old-name.yaml}
  - {preview: recorded, name: namespace-in-use, stack: namespace.yaml}
  - {preview: recorded, name: kind-in-use, stack: kind.yaml}
  - {preview: recorded, name: no-prune, stack: no-prune.yaml}
  - {deploy: recorded, name: blocked, stack: main.yaml}
  - outside: [kubectl, patch, configmap, goes-late-too, --namespace=shop, --type=merge, -p, '{"metadata": {"finalizers": null}}']
  - deploy: recorded
    name: continued
    stack: main.yaml
    meanwhile:
      - outside: [kubectl, patch, configmap, goes-late, --namespace=shop, --type=merge, -p, '{"metadata": {"finalizers": null}}']
  - {preview: recorded, name: nothing-left, stack: main.yaml}
  - write: living.yaml
    text: "[\n"
  - {preview: recorded, name: living-unreadable, stack: old-name.yaml}
  # The inventory of a stack that is destroyed too can't be read.
  - write: living.yaml
    text: "# Nothing.\n"
  - outside: [kubectl, patch, configmap, sluiceway-ef5255061d6f0087, --namespace=shop, --type=merge, -p, '{"data": {"objects": "edited"}}']
  - {preview: recorded, name: inventory-unreadable, stack: old-name.yaml}

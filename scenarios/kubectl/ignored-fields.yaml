description: >-
  The manifests change fields that are left to others, and fields beside them. Only the latter are on the row.
example: kubernetes-basic
repository: octo-org/shop
values: true
showInternals: true
showInputs: true
stacks:
  - {path: main.yaml, tool: kubectl, options: {namespace: shop}}
steps:
  - write: kinds.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: gears.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Gear, plural: gears}
          versions:
            - name: v1
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
  - outside: [kubectl, apply, --server-side, -f, kinds.yaml]
  - write: main.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web, annotations: {note: one, sluiceway.dev/prune: enabled}}
        spec:
          replicas: 0
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec:
              containers:
                - {name: web, image: 'web:1', env: [{name: KEPT, value: one}, {name: DROPPED, value: one}]}
                - {name: proxy, image: 'proxy:1'}
      - {apiVersion: v1, kind: Secret, metadata: {name: keys}, stringData: {rotated: CANARY-credentials-1, seeded: CANARY-credentials-2, plain: CANARY-credentials-3}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: lists}, spec: {hooks: [{name: a, bundle: one, path: /a}, {name: b, bundle: two}], tags: [a, b], slots: [a, b], parts: [{name: left, size: 1}, {name: right, size: 1}]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: maps}, spec: {limits: {cpu: 1}, owner: {id: 1, team: a}}}
  - outside: [kubectl, apply, --server-side, --namespace=shop, -f, main.yaml]
  - write: sluiceway.yaml
    text: |
      stacks:
        - path: main.yaml
          tool: kubectl
          options:
            namespace: shop
            ignoreDifferences:
              - kind: Deployment
                group: apps
                name: w*
                namespace: shop
                paths: [spec.replicas, metadata.annotations, "containers[web].image", "containers[web].env[KEPT]", "containers[web].env[NEW]"]
              - {kind: Secret, paths: [data.rotated, stringData.seeded]}
              - {kind: Gear, name: lists, paths: ["spec.hooks[*].bundle", "spec.tags[*]", "spec.slots[1]", "spec.parts[left].size"]}
              - {kind: Gear, name: maps, paths: [spec.limits, spec.owner.id]}
              # These match no object.
              - {kind: Deployment, group: "", paths: [spec]}
              - {kind: Deployment, namespace: other, paths: [spec]}
              - {kind: Deployment, name: "we?", paths: [spec]}
              # These paths match nothing, and each gets its own advice. The last two may match later.
              - kind: Deployment
                paths:
                  - spec.replica
                  - replicas
                  - spec.image
                  - nothing.here
                  - spec.replicas.count
                  - spec.template.spec.containers.image
                  - containers[missing].image
                  - spec.selector[0]
                  - spec.paused
                  - status.later
              - {kind: Secret, paths: [type.below, immutable, spec]}
  - write: main.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web, annotations: {note: two, sluiceway.dev/prune: disabled}}
        spec:
          replicas: 3
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec:
              containers:
                - {name: proxy, image: 'proxy:2'}
                - {name: web, image: 'web:2', env: [{name: NEW, value: two}, {name: ADDED, value: two}]}
      - {apiVersion: v1, kind: Secret, metadata: {name: keys}, stringData: {rotated: CANARY-credentials-4, seeded: CANARY-credentials-5, plain: CANARY-credentials-6}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: lists}, spec: {hooks: [{name: b, bundle: none}, {name: a, path: /new}, {name: c, bundle: three}], tags: [c], slots: [c], parts: [{name: right, size: 2}, {name: left, size: 2}]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: maps}, spec: {limits: {memory: 2}}}
  - preview: recorded

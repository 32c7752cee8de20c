description: >-
  A kubectl stack stands beside Helm stacks, which keep what they render and lose what it takes over. Other stacks have
  inventories under earlier names.
example: kubernetes-basic
repository: octo-org/shop
showInputs: true
stacks:
  - {path: main.yaml, tool: kubectl, options: {prune: true}}
  - {path: takeover.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: renamed.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: former-unreadable.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: new-id.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: other-manager.yaml, tool: kubectl, options: {namespace: shop, prune: true, fieldManager: shop}}
  - {path: context.yaml, tool: kubectl}
  - {path: chart, tool: helm, options: {release: web, namespace: shop, chart: ./}}
  - {path: chart, name: tenant, tool: helm, options: {release: tenant, namespace: old, chart: ./}}
steps:
  - edit: sluiceway.yaml
    old: "stacks:"
    new: "formerRepositories: [octo-org/first, octo-org/shop, octo-org/second, octo-org/never-deployed]\nstacks:"
  - write: chart/Chart.yaml
    text: |
      {apiVersion: v2, name: web, version: 1.0.0}
  - write: chart/templates/all.yaml
    text: |
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: moved-to-chart}, data: {a: b}}
  - write: setup/kubectl.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Namespace, metadata: {name: old, labels: {a: b}}}
      # Only the one in the namespace of the chart, or of the context, has moved there.
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: moved-to-chart, namespace: shop}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-unless-chart-is-broken, namespace: shop}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: moved-to-chart}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: moved-to-context}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: moved-to-context, namespace: shop}, data: {a: b}}
      # Annotations that name no release, and one that ann may not look for.
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-odd-release, annotations: {meta.helm.sh/release-name: 'web,x', meta.helm.sh/release-namespace: shop}}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-half-a-release, annotations: {meta.helm.sh/release-name: web}}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-unless-release-is-denied, annotations: {meta.helm.sh/release-name: web, meta.helm.sh/release-namespace: shop}}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-terminating, finalizers: [example.com/hold, example.com/other]}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-4a08726220629690  # the inventory of main.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'main.yaml'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-half-a-release"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-odd-release"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-unless-release-is-denied"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-made-again-by-others"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-terminating"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"moved-to-chart"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"moved-to-context"}
            {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"goes-unless-chart-is-broken"}
            {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"moved-to-chart"}
            {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"moved-to-context"}
            {"apiVersion":"v1","kind":"Namespace","name":"old"}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: ann}, rules: [{apiGroups: [''], resources: [configmaps, namespaces], verbs: ['*']}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: ann}, roleRef: {kind: ClusterRole, name: ann}, subjects: [{kind: User, name: ann}]}
  - write: setup/shop.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: of-first}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: of-second}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: of-own}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-52433aaf0f816baf  # the inventory of renamed.yaml in octo-org/first
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'renamed.yaml'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"of-first"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-aee1a9147a5a5349  # the inventory of renamed.yaml in octo-org/second
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'renamed.yaml'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"of-first"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"of-second"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-da006795057bf99f  # the inventory of renamed.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'renamed.yaml'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"of-own"}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: sluiceway-f71a60fdd622782b}, data: {objects: edited}}  # of former-unreadable.yaml in octo-org/first
      # The inventory of one earlier id lists only what is still there, and that of a declared stack is none of this one.
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: carried-over}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: carried-over-too}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: shared}, data: {a: b}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: carried-over, labels: {a: b}}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-6e99fa8a836caaae  # the inventory of old-id
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'old-id'}
        data:
          objects: |
            {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"ClusterRole","name":"carried-over"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"carried-over"}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-cd22989d1cd9ba11  # the inventory of older-id
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'older-id'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"carried-over-too"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"left-behind"}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-a46d14536bf5a11b  # the inventory of unrelated
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'unrelated'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"elsewhere"}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-e893ccbb0ac76fff  # the inventory of takeover.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'takeover.yaml'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"shared"}
  - write: setup/helm.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: of-a-stack, annotations: {meta.helm.sh/release-name: web, meta.helm.sh/release-namespace: shop}}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: of-a-stack-and-kept, annotations: {meta.helm.sh/release-name: tenant, meta.helm.sh/release-namespace: old, helm.sh/resource-policy: keep}}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: of-no-stack, annotations: {meta.helm.sh/release-name: loose, meta.helm.sh/release-namespace: shop}}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: of-no-stack-too, annotations: {meta.helm.sh/release-name: loose, meta.helm.sh/release-namespace: shop}}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: of-an-odd-release, annotations: {meta.helm.sh/release-name: 'a b', meta.helm.sh/release-namespace: shop}}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: not-taken-over, annotations: {meta.helm.sh/release-name: other, meta.helm.sh/release-namespace: shop}}, data: {a: b}}
  - write: setup/later.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: not-taken-over}, data: {a: b}}
  - write: main.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: new}, data: {a: b}}
  - write: context.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: moved-to-context}, data: {a: b}}
  - write: takeover.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: of-a-stack}, data: {a: c}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: of-no-stack}, data: {a: c}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: not-taken-over}, data: {a: c}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: of-a-stack-and-kept}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: of-no-stack-too}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: of-an-odd-release}, data: {a: b}}
  - write: renamed.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
  - write: former-unreadable.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
  - write: new-id.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: carried-over}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: carried-over-too}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: shared}, data: {a: b}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: carried-over, labels: {a: b}}}
  - write: other-manager.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: carried-over}, data: {a: b}}
  - outside: [helm, lint, chart]
  - outside: [kubectl, apply, --server-side, --validate=false, -f, setup/kubectl.yaml]
  - outside: [kubectl, create, -nshop, --field-manager=helm, --validate=false, -f, setup/helm.yaml]
  - outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, setup/shop.yaml, -f, setup/later.yaml]
  - outside: [kubectl, create, configmap, kept-made-again-by-others, --from-literal=a=b]
  - outside: [kubectl, delete, configmap/kept-terminating, --wait=false]
  - remove: setup
  - {preview: recorded, name: charts, stack: main.yaml}
  - {preview: recorded, name: takeover, stack: takeover.yaml}
  - {preview: recorded, name: former-unreadable, stack: former-unreadable.yaml}
  - {preview: recorded, name: new-id, stack: new-id.yaml}
  - {preview: recorded, name: other-manager, stack: other-manager.yaml}
  - {deploy: recorded, name: renamed-twice, stack: renamed.yaml}
  - edit: chart/templates/all.yaml
    old: "a: b"
    new: "a: {{ broken }}"
  - {preview: recorded, name: broken-chart, stack: main.yaml, user: ann}

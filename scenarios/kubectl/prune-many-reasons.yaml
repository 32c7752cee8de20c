description: >-
  Many objects leave the manifests at once. The name of each says whether it goes or is kept, and why.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - {path: main.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: platform.yaml, tool: kubectl, options: {prune: true}}
  - {path: extra.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: empty.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: tenant.yaml, tool: kubectl, options: {namespace: retired}}
  - {path: remote.yaml, tool: kubectl, options: {namespace: shop, context: elsewhere}}
steps:
  - edit: sluiceway.yaml
    old: "stacks:"
    new: "formerRepositories: [octo-org/old-shop]\nstacks:"
  - write: former-manager.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-same-as-former-manager}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-changed-after-former-manager}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-never-applied}, data: {a: b}}
  - outside: [kubectl, apply, --server-side, --namespace=shop, --field-manager=former, -f, former-manager.yaml]
  - write: cluster.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Namespace, metadata: {name: retired, labels: {team: shop}}}
      - {apiVersion: v1, kind: Namespace, metadata: {name: lived-in, labels: {team: shop}}}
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
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: cogs.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Cog, plural: cogs}
          versions:
            - name: v1
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-with-finalizer, namespace: retired, finalizers: [example.com/hold]}, data: {a: b}}
      # The inventory of platform.yaml.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-9d23854f0df27483
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: platform.yaml}
        data:
          objects: |
            {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","name":"cogs.example.com"}
            {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","name":"gears.example.com"}
            {"apiVersion":"example.com/v1","kind":"Spring","namespace":"shop","name":"gone-with-kind"}
            {"apiVersion":"example.com/v1","kind":"Spring","namespace":"shop","name":"gone-with-kind-too"}
            {"apiVersion":"example.com/v1beta1","kind":"Gear","namespace":"shop","name":"goes-at-newer-version"}
            {"apiVersion":"example.org/v1","kind":"Lever","namespace":"shop","name":"gone-with-group"}
            {"apiVersion":"v1","kind":"ConfigMap","namespace":"retired","name":"goes-with-finalizer"}
            {"apiVersion":"v1","kind":"Namespace","name":"default"}
            {"apiVersion":"v1","kind":"Namespace","name":"kube-public"}
            {"apiVersion":"v1","kind":"Namespace","name":"lived-in"}
            {"apiVersion":"v1","kind":"Namespace","name":"retired"}
  - outside: [kubectl, apply, --server-side, -f, cluster.yaml]
  # What earlier deploys left.
  - write: deployed.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays-namespace-written}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-prune-enabled, annotations: {sluiceway.dev/prune: enabled}}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-prune-disabled, annotations: {sluiceway.dev/prune: disabled}}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-terminating, finalizers: [example.com/hold]}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-without-fields}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-applied-too}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-applied-with-more}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-applied-in-part}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-applied-by-helm}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-same-as-former-manager}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-changed-after-former-manager}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-moved}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-stated-elsewhere}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-left-both}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-by-retired-stack}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-by-nameless-repo}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-by-renamed-repo}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-by-other-repo}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-by-former-name}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-by-unknown-stack}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-in-broken-inventory}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-perhaps-in-any-namespace}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-same-name-in-other-namespace}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-same-name-in-other-cluster}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-handed-to-release}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-in-release, annotations: {meta.helm.sh/release-name: shelf, meta.helm.sh/release-namespace: shop}}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-in-list-of-release, annotations: {meta.helm.sh/release-name: shelf, meta.helm.sh/release-namespace: shop}}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-left-release, annotations: {meta.helm.sh/release-name: shelf, meta.helm.sh/release-namespace: shop}}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-release-gone, annotations: {meta.helm.sh/release-name: uninstalled, meta.helm.sh/release-namespace: shop}}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-release-unreadable, annotations: {meta.helm.sh/release-name: damaged, meta.helm.sh/release-namespace: shop}}, data: {a: b}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: goes-at-newer-version}, spec: {teeth: 8}}
      # The Deployment adopts the ReplicaSet, which stays in the manifests.
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: adopted, labels: {app: adopted}}
        spec:
          replicas: 0
          selector: {matchLabels: {app: adopted}}
          template:
            metadata: {labels: {app: adopted}}
            spec:
              containers: [{name: main, image: busybox}]
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: adopted}
        spec:
          replicas: 0
          selector: {matchLabels: {app: adopted}}
          template:
            metadata: {labels: {app: adopted}}
            spec:
              containers: [{name: main, image: busybox}]
      # A stored release with kept-in-release, and kept-in-list-of-release in a List.
      - apiVersion: v1
        kind: Secret
        metadata: {name: sh.helm.release.v1.shelf.v1, labels: {owner: helm, name: shelf, status: deployed}}
        stringData:
          release: H4sIAAAAAAACA3XNsQoCMQyA4VcJnS+Da1ZXXV2MQ+BSCXdNy7W4lL77iYKg4AP8399DEreotQWCgIjsUuyiW7XsBI8D+2I+ExyzR7ufpbAnbTJLE4LukpRg0dLQHDddVaoO9hf0Dk9WG7s1TZXg2r/1CX70Cf7q6xPCHD+XcWMPYwft/9Q1wQAAAA==
      # One that can't be unpacked.
      - apiVersion: v1
        kind: Secret
        metadata: {name: sh.helm.release.v1.damaged.v1, labels: {owner: helm, name: damaged, status: deployed}}
        stringData:
          release: bm90IGd6aXA=
      # The inventory of main.yaml, which someone made list itself.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-4a08726220629690
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: main.yaml}
        data:
          objects: |
            {"apiVersion":"apps/v1","kind":"Deployment","name":"adopted"}
            {"apiVersion":"apps/v1","kind":"ReplicaSet","name":"adopted"}
            {"apiVersion":"example.com/v1","kind":"Gear","name":"already-gone"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"already-gone"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-applied-by-helm"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-applied-in-part"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-changed-after-former-manager"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-in-broken-inventory"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-left-release"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-prune-enabled"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-release-gone"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-same-as-former-manager"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-same-name-in-other-cluster"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-same-name-in-other-namespace"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-applied-too"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-applied-with-more"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-former-name"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-nameless-repo"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-other-repo"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-renamed-repo"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-retired-stack"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-unknown-stack"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-handed-to-release"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-in-list-of-release"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-in-release"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-left-both"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-moved"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-never-applied"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-perhaps-in-any-namespace"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-prune-disabled"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-release-unreadable"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-stated-elsewhere"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-terminating"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-without-fields"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"sluiceway-4a08726220629690"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"stays-namespace-written"}
            {"apiVersion":"v1","kind":"Namespace","name":"shop"}
      # The inventory of extra.yaml.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-92f5a658b8348b6b
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: extra.yaml}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-left-both"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-moved"}
      # Of a stack that is no longer declared.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-71d6f47d442d1574
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: retired}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-retired-stack"}
      # Of a deploy without a repository name.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-f2aa35b2b7badf75
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: extra.yaml}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-nameless-repo"}
      # Of another repository, with a stack of the same id.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-2d5404feec130ccc
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: extra.yaml}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-renamed-repo"}
      # Of another repository and stack.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-509058a7a9e0e210
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: billing}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-other-repo"}
      # Of this repository's former name.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-e88f3060ee728680
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: extra.yaml}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-former-name"}
      # Without the name of its stack.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-3b0dff4c80ed0388
          labels: {app.kubernetes.io/managed-by: sluiceway}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-unknown-stack"}
      # One that can't be read.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-fcadc71017d27ab1
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: broken}
        data:
          objects: |
            goes-in-broken-inventory
  - outside: [kubectl, apply, --server-side, --namespace=shop, -f, deployed.yaml]
  - write: later-manager.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-applied-too}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-applied-with-more}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-applied-in-part}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-handed-to-release, annotations: {meta.helm.sh/release-name: shelf, meta.helm.sh/release-namespace: shop}}}
  - outside: [kubectl, apply, --server-side, --namespace=shop, --field-manager=later, -f, later-manager.yaml]
  - write: by-helm.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-applied-by-helm, annotations: {meta.helm.sh/release-name: shelf, meta.helm.sh/release-namespace: shop}}, data: {a: b}}
  - outside: [kubectl, apply, --server-side, --namespace=shop, --field-manager=helm, -f, by-helm.yaml]
  - outside: [kubectl, delete, configmap, kept-terminating, --namespace=shop, --wait=false]
  # The manifests as they are now.
  - write: main.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays-namespace-written, namespace: shop}, data: {a: b}}
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: adopted, labels: {app: adopted}}
        spec:
          replicas: 0
          selector: {matchLabels: {app: adopted}}
          template:
            metadata: {labels: {app: adopted}}
            spec:
              containers: [{name: main, image: busybox}]
  - write: platform.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: first, namespace: lived-in}, data: {a: b}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: second, namespace: lived-in}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-perhaps-in-any-namespace}, data: {a: b}}
  - write: extra.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-moved}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-stated-elsewhere}, data: {a: b}}
  - write: empty.yaml
    text: |
      # Nothing yet.
  - write: tenant.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-same-name-in-other-namespace}, data: {a: b}}
  - write: remote.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-same-name-in-other-cluster}, data: {a: b}}
  - preview: recorded
    name: cluster-scoped
    stack: platform.yaml
  - deploy: recorded
    stack: main.yaml

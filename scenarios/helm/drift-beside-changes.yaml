description: >-
  Objects were changed by hand, by a former deployer or by an earlier helm, and the chart changes some of them too. Each
  is named after its case. The drift check tells the code's changes from the others, also where the plugin can't.
example: helm-cases
repository: octo-org/shop
stacks:
  - path: cases
    tool: helm
    options:
      release: cases
      namespace: shop
      chart: ./
      ignoreDifferences:
        - {kind: ConfigMap, name: "*ignor*", paths: [data.ignored]}
steps:
  - write: definitions.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
        - apiVersion: apiextensions.k8s.io/v1
          kind: CustomResourceDefinition
          metadata: {name: widgets.example.com}
          spec:
            group: example.com
            scope: Namespaced
            names: {kind: Widget, plural: widgets}
            versions:
              - {name: v1, served: true, storage: true, schema: &any {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
              - {name: v1beta1, served: true, storage: false, schema: *any}
        - apiVersion: apiextensions.k8s.io/v1
          kind: CustomResourceDefinition
          metadata:
            name: gadgets.example.com
            labels: &helm {app.kubernetes.io/managed-by: Helm}
            annotations: &cases {meta.helm.sh/release-name: cases, meta.helm.sh/release-namespace: shop}
          spec:
            group: example.com
            scope: Cluster
            names: {kind: Gadget, plural: gadgets}
            versions: [{name: v1, served: true, storage: true, schema: *any}]
        # Helm kept these when an earlier release dropped them.
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-with-ignored-key, labels: *helm, annotations: *cases}, data: {a: one, stale: one, shared: one, ignored: one}}
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: kept-with-replicas, labels: *helm, annotations: *cases}
          spec:
            replicas: 0
            revisionHistoryLimit: 10
            selector: {matchLabels: {app: web}}
            template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1"}]}}
  - outside: [kubectl, apply, --server-side, --field-manager=helm, --namespace=shop, -f, definitions.yaml]
  - remove: definitions.yaml
  - write: cases/objects.yaml
    text: |
      shared:
        - &workload
          replicas: 0
          selector: {matchLabels: {app: web}}
          template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1"}]}}
      cases:
        # The code is as it was.
        - {kind: Service, name: selector-gains-a-key, spec: {clusterIP: None, selector: {app: web}}}
        - {kind: Service, name: becomes-node-port, spec: {type: ClusterIP, ports: [{port: 80}]}}
        - kind: Service
          name: two-ports-of-one-number
          spec: {clusterIP: None, ports: [{name: tcp, port: 53, targetPort: 53}, {name: udp, port: 53, protocol: UDP, targetPort: 53}]}
        - {kind: Deployment, name: becomes-recreate, spec: {<<: *workload, strategy: {type: RollingUpdate}}}
        - {name: null-map-is-filled, data: null}
        - {name: null-beside-a-changed-key, data: {a: null, b: one}, metadata: {labels: {x: null}}}
        - {name: only-a-null, data: {a: null}, metadata: {labels: {tier: web}}}
        - {name: overwritten-by-former-deployer, data: {a: one}}
        - {name: states-the-label-of-helm, metadata: {labels: {app.kubernetes.io/managed-by: Other}}}
        - {name: without-managed-fields, data: {a: one, b: null}}
        - {name: ignored-and-changed, data: {a: one, ignored: one}}
        - {name: plain-and-hook, data: {a: one}}
        - {name: plain-and-hook, hook: pre-delete, data: {a: one}}
        - {kind: Secret, name: empty-value-is-filled, stringData: {a: ""}}
        - {kind: Secret, name: without-data, metadata: {labels: {tier: web}}}
        - {kind: Widget, name: field-removed, spec: {a: one, b: one}}
        - {kind: Widget, name: set-by-a-failed-revision, spec: {a: one, b: null}}
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, name: "of:the-cluster", metadata: {labels: {tier: web}}}
        - apiVersion: apiextensions.k8s.io/v1
          kind: CustomResourceDefinition
          name: gadgets.example.com
          metadata: {labels: {tier: web}}
          spec:
            group: example.com
            scope: Cluster
            names: {kind: Gadget, plural: gadgets}
            versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
        # The code changes these.
        - {only: install, name: shared-with-former-deployer, data: {a: one}}
        - {only: upgrade, name: shared-with-former-deployer, data: {a: two, added: two}}
        - {only: install, name: drops-a-removed-key, data: {a: one, b: one}}
        - {only: upgrade, name: drops-a-removed-key, data: {a: one}}
        - {only: install, name: nulls-its-own-key, data: {a: one}}
        - {only: upgrade, name: nulls-its-own-key, data: {a: null}}
        - {only: install, name: drops-a-map-with-ignored-key, data: {a: one}}
        - {only: upgrade, name: drops-a-map-with-ignored-key}
        - {only: install, name: gains-a-map-with-ignored-key}
        - {only: upgrade, name: gains-a-map-with-ignored-key, data: {a: one}}
        - {only: install, name: changes-only-the-ignored-key, data: {a: one, ignored: one}}
        - {only: upgrade, name: changes-only-the-ignored-key, data: {a: one, ignored: three}, metadata: {annotations: {}}}
        - {only: install, name: changes-beside-the-ignored-key, data: {a: one, b: one, ignored: one}}
        - {only: upgrade, name: changes-beside-the-ignored-key, data: {a: three, b: one, ignored: three}}
        - {only: install, name: odd-keys, data: {"404": one, "007": one, a.b: one, "500": one, c.d: one}}
        - {only: upgrade, name: odd-keys, data: {"404": three, "007": three, a.b: three, "500": one, c.d: one}}
        - {only: install, kind: Widget, name: odd-keys, spec: {a.b: {c: one}, a: {b: {c: one}}, "": {c: one}, "0": {c: one}, "x[1]": {c: one}, list: [{c: one}, {c: one}]}}
        - {only: upgrade, kind: Widget, name: odd-keys, spec: {a.b: {c: two}, a: {b: {c: one}}, "": {c: two}, "0": {c: two}, "x[1]": {c: two}, list: [{c: one}, {c: two}]}}
        - {only: install, kind: Widget, name: list-of-lists, spec: {rows: [[one]]}}
        - {only: upgrade, kind: Widget, name: list-of-lists, spec: {rows: [[two]]}}
        - {only: install, kind: Widget, name: nulls-a-shared-map, spec: {stated: {a: one}, env: [{name: A}]}}
        - {only: upgrade, kind: Widget, name: nulls-a-shared-map, spec: {stated: null, unstated: null, env: [{name: A}, {name: A}]}}
        - {only: install, kind: Widget, apiVersion: example.com/v1beta1, name: moves-to-another-version, spec: {a: one}}
        - {only: upgrade, kind: Widget, name: moves-to-another-version, spec: {a: one}}
        - {only: install, apiVersion: example.com/v1, kind: Gadget, name: without-a-namespace, spec: {a: one, b: one}}
        - {only: upgrade, apiVersion: example.com/v1, kind: Gadget, name: without-a-namespace, spec: {a: three, b: one}}
        - {only: install, apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, name: gains-a-namespace}
        - {only: upgrade, apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, name: gains-a-namespace, metadata: {namespace: default}}
        - {only: install, kind: Secret, name: changes-its-data, stringData: {a: CANARY-credentials-a}, metadata: {labels: {tier: web}}}
        - {only: upgrade, kind: Secret, name: changes-its-data, stringData: {a: CANARY-credentials-b}, metadata: {labels: {tier: web}}}
        - {only: install, kind: Secret, name: changes-its-label, stringData: {a: CANARY-credentials-a}, metadata: {labels: {tier: web}}}
        - {only: upgrade, kind: Secret, name: changes-its-label, stringData: {a: CANARY-credentials-a}, metadata: {labels: {tier: shop}}}
        - {only: install, kind: Secret, name: nulls-shared-data, data: {a: b25l}}
        - {only: upgrade, kind: Secret, name: nulls-shared-data, data: null}
        - {only: install, kind: Deployment, name: drops-scaled-replicas, spec: *workload}
        - {only: upgrade, kind: Deployment, name: drops-scaled-replicas, spec: &unscaled {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1"}]}}}}
        - {only: install, kind: Deployment, name: loses-and-gains-variables, spec: {<<: *workload, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1", env: [{name: A}, {name: B}, {name: C}]}]}}}}
        - {only: upgrade, kind: Deployment, name: loses-and-gains-variables, spec: {<<: *workload, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1", env: [{name: D}, {name: A}, {name: B}, {name: C}]}]}}}}
        - {only: install, apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, name: two-ports-of-one-number, spec: {podSelector: {}, ingress: [{ports: [{port: 53}]}]}}
        - {only: upgrade, apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, name: two-ports-of-one-number, spec: {podSelector: {}, ingress: [{ports: [{port: 53}, {port: 53, protocol: UDP}]}]}}
        - {only: install, name: old-name, metadata: {annotations: {helm-diff/base-name: renamed}}}
        - {only: upgrade, name: new-name, metadata: {annotations: {helm-diff/base-name: renamed}}}
        - {only: install, name: becomes-a-hook, data: {a: one}}
        - {only: upgrade, name: becomes-a-hook, hook: post-upgrade, data: {a: one}}
        - {only: install, name: annotated-becomes-a-hook, metadata: {annotations: {a: one}}}
        - {only: upgrade, name: annotated-becomes-a-hook, hook: pre-upgrade, metadata: {annotations: {a: one}}}
        - {only: install, name: was-a-hook, hook: pre-install, deletePolicy: hook-succeeded}
        - {only: upgrade, name: was-a-hook}
        - {only: install, name: dropped}
        - {only: upgrade, name: added}
        # The release takes these over.
        - {only: upgrade, name: kept-with-ignored-key, data: {a: one}}
        - {only: upgrade, kind: Deployment, name: kept-with-replicas, spec: *unscaled}
        - {only: upgrade, name: patched-by-helm, data: {a: two}}
        - {only: upgrade, name: of-former-deployer, data: {a: one}}
  - outside: [helm, install, cases, ./cases, --namespace=shop]
  - write: by-hand.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
        - apiVersion: v1
          kind: ConfigMap
          metadata:
            name: drops-a-removed-key
            labels: &helm {app.kubernetes.io/managed-by: Helm}
            annotations: &cases {meta.helm.sh/release-name: cases, meta.helm.sh/release-namespace: shop}
          data: {a: one, theirs: one}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: without-managed-fields, labels: *helm, annotations: *cases, managedFields: [{}]}, data: {a: two, b: two}}
        - {apiVersion: example.com/v1, kind: Widget, metadata: {name: field-removed, labels: *helm, annotations: *cases}, spec: {a: one}}
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: becomes-recreate, labels: *helm, annotations: *cases}
          spec:
            replicas: 0
            strategy: {type: Recreate}
            selector: {matchLabels: {app: web}}
            template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1"}]}}
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: loses-and-gains-variables, labels: *helm, annotations: *cases}
          spec:
            replicas: 0
            selector: {matchLabels: {app: web}}
            template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1", env: [{name: B}]}]}}
  - outside: [kubectl, replace, --field-manager=editor, --namespace=shop, -f, by-hand.yaml]
  - write: by-hand.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
        - {apiVersion: v1, kind: Service, metadata: {name: selector-gains-a-key}, spec: {selector: {app: web, tier: web}}}
        - {apiVersion: v1, kind: Service, metadata: {name: becomes-node-port}, spec: {type: NodePort}}
        - {apiVersion: v1, kind: Service, metadata: {name: two-ports-of-one-number}, spec: {ports: [{port: 53, protocol: UDP, targetPort: 5353}]}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: null-map-is-filled}, data: {theirs: one}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: null-beside-a-changed-key}, data: {b: two}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: only-a-null, labels: {tier: other}}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: ignored-and-changed}, data: {a: two, ignored: two}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: plain-and-hook}, data: {a: two}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: nulls-its-own-key}, data: {theirs: one}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: drops-a-map-with-ignored-key}, data: {ignored: two, theirs: one}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: gains-a-map-with-ignored-key}, data: {ignored: two}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: changes-only-the-ignored-key}, data: {a: two}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: changes-beside-the-ignored-key}, data: {a: two, b: two, ignored: two}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: odd-keys}, data: {"404": two, a.b: two, "500": two, c.d: two}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: becomes-a-hook}, data: {a: two}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-with-ignored-key}, data: {shared: one}}
        - {apiVersion: v1, kind: Secret, metadata: {name: empty-value-is-filled}, data: {a: b25l}}
        - {apiVersion: v1, kind: Secret, metadata: {name: without-data, labels: {tier: other}}}
        - {apiVersion: v1, kind: Secret, metadata: {name: changes-its-data, labels: {tier: other}}}
        - {apiVersion: v1, kind: Secret, metadata: {name: changes-its-label}, data: {a: b25l}}
        - {apiVersion: v1, kind: Secret, metadata: {name: nulls-shared-data}, data: {theirs: b25l}}
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: drops-scaled-replicas}, spec: {replicas: 0}}
        - {apiVersion: example.com/v1, kind: Widget, metadata: {name: odd-keys}, spec: {a: {b: {c: three}}}}
        - {apiVersion: example.com/v1, kind: Widget, metadata: {name: nulls-a-shared-map}, spec: {stated: {theirs: one}, unstated: {theirs: one}}}
        - {apiVersion: example.com/v1, kind: Widget, metadata: {name: moves-to-another-version}, spec: {a: two}}
        - {apiVersion: example.com/v1, kind: Gadget, metadata: {name: without-a-namespace}, spec: {a: two, b: two}}
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: "of:the-cluster", labels: {tier: other}}}
        - {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: gadgets.example.com, labels: {tier: other}}}
  - outside: [kubectl, apply, --server-side, --force-conflicts, --validate=false, --field-manager=colleague, --namespace=shop, -f, by-hand.yaml]
  - write: by-hand.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: overwritten-by-former-deployer}, data: {a: two}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: shared-with-former-deployer}, data: {a: one, added: one}}
        - apiVersion: v1
          kind: ConfigMap
          metadata:
            name: of-former-deployer
            labels: {app.kubernetes.io/managed-by: Helm}
            annotations: {meta.helm.sh/release-name: cases, meta.helm.sh/release-namespace: shop}
          data: {a: one}
  - outside: [kubectl, apply, --server-side, --force-conflicts, --namespace=shop, -f, by-hand.yaml]
  - write: by-hand.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: patched-by-helm
        labels: {app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: cases, meta.helm.sh/release-namespace: shop}
      data: {a: one}
  - outside: [kubectl, create, --field-manager=helm, --namespace=shop, -f, by-hand.yaml]
  - outside: [kubectl, patch, widget/set-by-a-failed-revision, --field-manager=helm, --namespace=shop, --type=merge, '--patch={"spec": {"a": "two", "b": "two"}}']
  - remove: by-hand.yaml
  - drift: recorded

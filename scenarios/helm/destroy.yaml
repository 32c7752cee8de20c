description: >-
  Releases are destroyed. Each is named after what its row has to show, or after the reason for which it is refused.
example: helm-cases
repository: octo-org/shop
showInputs: true
values: true
showInternals: true
namespaces: [shop, other]
stacks:
  - {path: gone, name: whole, tool: helm, destroy: true, protect: [Widget], options: {release: whole, namespace: shop, chart: ./, valuesFiles: [gone.yaml], createNamespace: true}}
  - {path: cases, name: finalizer, tool: helm, destroy: true, options: {release: finalizer, namespace: shop, chart: ./}}
  - {path: cases, name: failing-hook, tool: helm, destroy: true, options: {release: failing-hook, namespace: shop, chart: ./}}
  - {path: cases, name: contents, tool: helm, destroy: true, protect: [Secret], options: {release: contents, namespace: shop, chart: ./}}
  - {path: cases, name: failed-upgrade, tool: helm, destroy: true, options: {release: failed-upgrade, namespace: shop, chart: ./}}
  - {path: cases, name: other-release, tool: helm, destroy: true, options: {release: other-release, namespace: shop, chart: ./}}
  - {path: cases, name: unmarked, tool: helm, destroy: true, options: {release: unmarked, namespace: shop, chart: ./}}
  - {path: cases, name: kept-by-hand, tool: helm, destroy: true, options: {release: kept-by-hand, namespace: shop, chart: ./}}
  - {path: cases, name: unserved, tool: helm, destroy: true, options: {release: unserved, namespace: shop, chart: ./}}
  - {path: cases, name: shared, tool: helm, destroy: true, options: {release: shared, namespace: shop, chart: ./}}
  - {path: cases, name: living, tool: helm, options: {release: living, namespace: other, chart: ./}}
steps:
  - write: live.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
        - apiVersion: v1
          kind: PersistentVolume
          metadata: {name: cache}
          spec: {storageClassName: standard, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /srv/cache}, claimRef: {namespace: shop, name: data-cache-0}}
        - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-3, namespace: shop}, spec: &claim {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
        - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-copy, namespace: shop}, spec: *claim}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: unmarked, namespace: shop}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: of-whole, namespace: shop, labels: &helm {app.kubernetes.io/managed-by: Helm}, annotations: {meta.helm.sh/release-name: whole, meta.helm.sh/release-namespace: shop}}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-by-hand, namespace: shop, labels: *helm, annotations: {meta.helm.sh/release-name: kept-by-hand, meta.helm.sh/release-namespace: shop, helm.sh/resource-policy: keep}}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: in-both, namespace: shop, labels: *helm, annotations: &failed {meta.helm.sh/release-name: failed-upgrade, meta.helm.sh/release-namespace: shop}}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: only-deployed, namespace: shop, labels: *helm, annotations: *failed}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: moved, namespace: shop, labels: *helm, annotations: &shared {meta.helm.sh/release-name: shared, meta.helm.sh/release-namespace: shop}}}
  - outside: [kubectl, create, -f, live.yaml]
  - outside: [kubectl, label, namespace, other, app.kubernetes.io/managed-by=Helm]
  - outside: [kubectl, annotate, namespace, other, meta.helm.sh/release-name=shared, meta.helm.sh/release-namespace=shop]
  - remove: live.yaml
  - write: cases/revisions.yaml
    text: |
      failed-upgrade:
        1: {objects: [{name: in-both}, {name: only-deployed}, {name: of-whole}]}
        2: {status: failed, objects: [{name: in-both}, {name: never-created}]}
      other-release: {1: {objects: [{name: of-whole}]}}
      unmarked: {1: {objects: [{name: unmarked}]}}
      kept-by-hand: {1: {objects: [{name: kept-by-hand}]}}
      unserved: {1: {objects: [{apiVersion: policy/v1beta1, kind: PodDisruptionBudget, name: old}]}}
      shared: {1: {objects: [{name: moved}, {kind: Namespace, name: other}]}}
  - outside: [helm, install, history, ./cases, --namespace=shop]
  - remove: cases/revisions.yaml
  - write: cases/crds/gadgets.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: gadgets.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Gadget, plural: gadgets}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
  - write: cases/objects.yaml
    text: |
      whole:
        - {name: plain}
        - {kind: Secret, name: password, stringData: {password: CANARY-secret-password}}
        - {name: kept, metadata: {annotations: {helm.sh/resource-policy: keep}}}
        - {name: installed, hook: post-install}
        - {name: farewell, hook: pre-delete, data: {text: goodbye}}
        - {name: replaced, hook: "post-install,post-delete"}
        - kind: StatefulSet
          name: cache
          spec:
            persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}
            volumeClaimTemplates: &claims [{metadata: {name: data}, spec: {storageClassName: standard, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
            selector: {matchLabels: {app: cache}}
            template: {metadata: {labels: {app: cache}}, spec: &pod {containers: [{name: web, image: "web:1"}]}}
        - kind: StatefulSet
          name: db
          spec: {replicas: 0, volumeClaimTemplates: *claims, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: *pod}}
      finalizer: [{name: free}, {name: blocked, metadata: {finalizers: [example.com/hold]}}]
      failing-hook: [{name: untouched}, {name: invalid, hook: pre-delete, data: {"not a key": value}}]
      contents:
        - {kind: Namespace, name: contents}
        - {kind: Secret, name: kept-in-vain, metadata: {namespace: contents, annotations: {helm.sh/resource-policy: keep}}}
      living: [{name: moved, metadata: {namespace: shop}}]
  - outside: [helm, install, whole, ./cases, --namespace=shop]
  - remove: cases/crds
  - outside: [helm, install, finalizer, ./cases, --namespace=shop]
  - outside: [helm, install, failing-hook, ./cases, --namespace=shop]
  - outside: [helm, install, contents, ./cases, --namespace=shop]
  - preview: recorded
  - {deploy: recorded, name: whole, stack: "gone:whole"}
  - {preview: recorded, name: nothing-left, stack: "gone:whole"}
  - {deploy: recorded, name: failing-hook, stack: "cases:failing-hook"}
  - {deploy: recorded, name: blocked, stack: "cases:finalizer", wait: false}
  - deploy: recorded
    name: goes-on
    stack: "cases:finalizer"
    meanwhile:
      - outside: [kubectl, patch, configmap, blocked, --namespace=shop, --type=merge, '--patch={"metadata": {"finalizers": null}}']
        between_looks: true
  - deploy: recorded
    name: moved
    stack: "cases:failed-upgrade"
    meanwhile:
      - outside: [kubectl, delete, configmap, in-both, --namespace=shop]
        after: CRDObjects
  - {write: cases/objects.yaml, text: '{{ fail "broken" }}'}
  - {preview: recorded, name: unreadable-neighbour, stack: "cases:contents"}

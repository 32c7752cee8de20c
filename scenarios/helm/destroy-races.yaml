description: >-
  Destroys during which the release changes or the account loses a permission, and objects that only look as if they went
  along. Each release and object is named after its case.
example: helm-cases
repository: octo-org/shop
showInternals: true
showInputs: true
stacks:
  - {path: cases, name: lookalikes, tool: helm, destroy: true, deployTimeout: 10, protect: [Secret], options: {release: lookalikes, namespace: shop, chart: ./, wait: false}}
  - {path: cases, name: one-owner, tool: helm, destroy: true, options: {release: one-owner, namespace: shop, chart: ./}}
  - {path: cases, name: next-revision-damaged, tool: helm, destroy: true, options: {release: next-revision-damaged, namespace: shop, chart: ./}}
  - {path: cases, name: empty, tool: helm, destroy: true, options: {release: empty, namespace: shop, chart: ./}}
  - {path: cases, name: locks-itself-out, tool: helm, destroy: true, options: {release: locks-itself-out, namespace: shop, chart: ./}}
  - {path: cases, name: living, tool: helm, options: {release: living, namespace: shop, chart: ./}}
steps:
  - write: cases/objects.yaml
    text: |
      {{- define "owner" }}ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: {{ . }}, uid: "{{ lookup "v1" "ConfigMap" "shop" . | dig "metadata" "uid" "" }}"}]{{ end }}
      {{- define "claim" }}{storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}{{ end }}
      {{- define "role" }}apiVersion: rbac.authorization.k8s.io/v1, kind: Role, name: {{ . }}{{ end }}
      {{- define "binding" }}apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, name: {{ . }}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ . }} }, subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: operator}]{{ end }}
      {{- $keep := "annotations: {helm.sh/resource-policy: keep}" }}
      others:
        - {name: foreign-owner}
        - {kind: PersistentVolumeClaim, name: data-kept-0, spec: {{ template "claim" }} }
        - {kind: PersistentVolumeClaim, name: data-kept-1, metadata: {finalizers: [example.com/hold]}, spec: {{ template "claim" }} }
        - apiVersion: apiextensions.k8s.io/v1
          kind: CustomResourceDefinition
          name: widgets.example.com
          spec: {group: example.com, scope: Namespaced, names: {kind: Widget, plural: widgets}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}
        - { {{ template "role" "writer" }}, rules: [{apiGroups: ["", rbac.authorization.k8s.io], resources: [secrets, rolebindings], verbs: ["*"]}, {apiGroups: [""], resources: [configmaps], verbs: [delete]}]}
        - { {{ template "binding" "writer" }} }
        - { {{ template "role" "reader" }}, rules: [{apiGroups: [""], resources: [configmaps], resourceNames: [unverified], verbs: [get]}]}
        # The account may read only the key in the namespace default.
        - { {{ template "role" "key" }}, metadata: {namespace: default}, rules: [{apiGroups: [""], resources: [configmaps], verbs: [get]}]}
        - { {{ template "binding" "key" }}, metadata: {namespace: default}}
      lookalikes:
        - {name: shop}
        - {name: loses-its-label}
        - {name: kept-with-foreign-owner, metadata: { {{ $keep }}, {{ template "owner" "foreign-owner" }} } }
        - {kind: Widget, name: kept, spec: {names: {kind: ConfigMap}, volumeClaimTemplates: [{metadata: {name: data}}]}}
        - kind: StatefulSet
          name: kept
          metadata: { {{ $keep }} }
          spec: {replicas: 0, persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}, volumeClaimTemplates: [{metadata: {name: data}, spec: {{ template "claim" }} }], selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: web, image: web}]}}}
        - {name: hook-removes-its-object, hook: "post-install,pre-delete", deletePolicy: before-hook-creation}
        - {name: kept-but-for-its-hook, metadata: { {{ $keep }} } }
        - {name: kept-but-for-its-hook, hook: pre-delete, deletePolicy: "before-hook-creation,hook-succeeded"}
        - {kind: ServiceAccount, name: hook-of-rollbacks, hook: pre-rollback}
      one-owner:
        - {name: only-owner}
        - {only: upgrade, name: kept-child, metadata: { {{ $keep }}, {{ template "owner" "only-owner" }} } }
      locks-itself-out: [{name: unverified}, { {{ template "binding" "reader" }} }]
      living: [{name: in-the-same-namespace}]
  - write: cases/revisions.yaml
    text: |
      next-revision-damaged: {1: {}, 2: {status: failed, damaged: true}}
      empty: {1: {}}
  - outside: [helm, install, history, ./cases, --namespace=shop]
  - remove: cases/revisions.yaml
  - outside: [helm, install, others, ./cases, --namespace=shop]
  - outside: [helm, install, lookalikes, ./cases, --namespace=shop]
  - outside: [helm, install, one-owner, ./cases, --namespace=shop]
  - outside: [helm, upgrade, one-owner, ./cases, --namespace=shop]
  - outside: [helm, install, locks-itself-out, ./cases, --namespace=shop]
  - outside: [kubectl, delete, pvc/data-kept-1, --namespace=shop, --wait=false]
  - {write: cases/objects.yaml, text: "living: [{name: in-the-same-namespace}]"}
  - {preview: recorded, name: one-owner, stack: "cases:one-owner", environment: {SLUICEWAY_SEAL_KEY: CANARY-credentials-0123456789abcdefghij, HELM_CONTEXT: other}}
  - {preview: recorded, name: next-revision-damaged, stack: "cases:next-revision-damaged"}
  # Helm 4 skips an object that has lost its label, which fails even a deploy that does not wait.
  - deploy: recorded
    name: lookalikes
    stack: "cases:lookalikes"
    meanwhile:
      - outside: [kubectl, label, configmap/loses-its-label, --namespace=shop, app.kubernetes.io/managed-by-]
  - {deploy: recorded, name: locks-itself-out, stack: "cases:locks-itself-out", user: operator}
  - deploy: recorded
    name: uninstalled-meanwhile
    stack: "cases:empty"
    meanwhile:
      - {outside: [helm, uninstall, empty, --namespace=shop, --keep-history], after: CRDObjects}
  - outside: [helm, install, empty, ./cases, --namespace=shop, --replace]
  - deploy: recorded
    name: installed-again-meanwhile
    stack: "cases:empty"
    meanwhile:
      - {outside: [helm, install, empty, ./cases, --namespace=shop, --replace], after: helm uninstall}
  - deploy: recorded
    name: forgotten-meanwhile
    stack: "cases:empty"
    meanwhile:
      - {outside: [helm, uninstall, empty, --namespace=shop], after: helm uninstall}

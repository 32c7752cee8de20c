description: What stays after a destroy, and what changes while it runs. Each release is a case, and its name says which.
example: helm-cases
repository: octo-org/shop
showInputs: true
namespaces: [shop, other]
showInternals: true
stacks:
  - {path: cases, name: taken-over, tool: helm, destroy: true, options: {release: taken-over, namespace: shop, chart: ./}}
  - {path: cases, name: claims, tool: helm, destroy: true, options: {release: claims, namespace: shop, chart: ./}}
  - {path: cases, name: own-namespace, tool: helm, destroy: true, options: {release: own-namespace, namespace: other, chart: ./, createNamespace: true}}
  - {path: cases, name: uninstalled, tool: helm, destroy: true, protect: [Secret], options: {release: uninstalled, namespace: shop, chart: ./}}
  - {path: cases, name: absent, tool: helm, destroy: true, protect: [Secret], options: {release: absent, namespace: shop, chart: ./}}
  - {path: cases, name: edited-meanwhile, tool: helm, destroy: true, options: {release: edited-meanwhile, namespace: shop, chart: ./}}
steps:
  - write: cases/revisions.yaml
    text: |
      uninstalled: {1: {status: uninstalled, objects: [{name: created-again}, {name: farewell, hook: pre-delete}]}}
  - outside: [helm, install, history, ./cases, --namespace=shop]
  - remove: cases/revisions.yaml
  - write: cases/objects.yaml
    text: |
      {{- define "claim" }}{storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}{{ end }}
      {{- define "claims" }}volumeClaimTemplates: [{metadata: {name: data}, spec: {{ template "claim" }} }]{{ end }}
      {{- define "pods" }}replicas: 0, selector: {matchLabels: {app: {{ . }} }}, template: {metadata: {labels: {app: {{ . }} }}, spec: {containers: [{name: web, image: "web:1"}]}}{{ end }}
      taken-over: [{name: taken-over, data: {key: old}}]
      claims:
        - {kind: StatefulSet, name: stateless, spec: { {{ template "pods" "stateless" }} }}
        - {kind: StatefulSet, name: db, spec: { {{ template "claims" }}, {{ template "pods" "db" }} }}
        - {kind: PersistentVolumeClaim, name: data-db-0, spec: {{ template "claim" }} }
        - {kind: PersistentVolumeClaim, name: data-db-1, metadata: {annotations: {helm.sh/resource-policy: keep}}, spec: {{ template "claim" }} }
        - {kind: StatefulSet, name: deleted-by-hand, spec: { {{ template "claims" }}, {{ template "pods" "deleted-by-hand" }} }}
      own-namespace: [{kind: Namespace, name: other}, {name: installed, hook: post-install}]
      edited-meanwhile: [{name: unmarked}, {name: comes-back}]
      others:
        - {name: created-again}
        - {kind: PersistentVolumeClaim, name: data-deleted-by-hand-0, spec: {{ template "claim" }} }
  - outside: [kubectl, label, namespace, other, app.kubernetes.io/managed-by=Helm]
  - outside: [kubectl, annotate, namespace, other, meta.helm.sh/release-name=own-namespace, meta.helm.sh/release-namespace=other]
  - outside: [helm, install, own-namespace, ./cases, --namespace=other]
  - outside: [helm, install, taken-over, ./cases, --namespace=shop]
  - outside: [helm, install, claims, ./cases, --namespace=shop]
  - outside: [helm, install, edited-meanwhile, ./cases, --namespace=shop]
  - outside: [helm, install, others, ./cases, --namespace=shop]
  - {write: live.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: taken-over, namespace: shop}\ndata: {key: new}\n"}
  - outside: [kubectl, apply, --server-side, --force-conflicts, --field-manager=operator, -f, live.yaml]
  - remove: live.yaml
  - outside: [kubectl, delete, statefulset, deleted-by-hand, --namespace=shop]
  - preview: recorded
  - {deploy: recorded, name: uninstalled, stack: "cases:uninstalled"}
  - {deploy: recorded, name: absent, stack: "cases:absent"}
  # Helm 4 skips an object that has lost its label. Helm 3 deletes it.
  - deploy: recorded
    name: edited-meanwhile
    stack: "cases:edited-meanwhile"
    meanwhile:
      - outside: [kubectl, label, configmap, unmarked, --namespace=shop, app.kubernetes.io/managed-by-]
      - outside: [kubectl, create, configmap, comes-back, --namespace=shop]
        after: helm uninstall

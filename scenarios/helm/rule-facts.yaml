description: >-
  What protect and autoDeploy need to know: what a change takes along, what runs code, and what was changed by hand.
example: helm-cases
repository: octo-org/shop
showInputs: true
showInternals: true
stacks:
  - {path: cases, name: takes-along, tool: helm, protect: [PersistentVolumeClaim], options: {release: takes-along, namespace: shop, chart: ./}}
  - {path: cases, name: scaled-by-hand, tool: helm, protect: [PersistentVolumeClaim], options: {release: scaled-by-hand, namespace: shop, chart: ./}}
  - {path: cases, name: by-hand, tool: helm, autoDeploy: [{op: update}], options: {release: by-hand, namespace: shop, chart: ./}}
  - {path: cases, name: qualifies, tool: helm, autoDeploy: [{op: update}], options: {release: qualifies, namespace: shop, chart: ./}}
  - {path: cases, name: first, tool: helm, autoDeploy: [{op: create, type: ConfigMap}], options: {release: first, namespace: shop, chart: ./}}
  - {path: cases, name: last-owner, tool: helm, options: {release: last-owner, namespace: shop, chart: ./}}
steps:
  - write: cases/objects.yaml
    text: |
      {{- define "claims" }}volumeClaimTemplates: [{metadata: {name: data}, spec: {{ template "claim" }} }]{{ end }}
      {{- define "claim" }}{storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}{{ end }}
      {{- /* Without its service account a workload gets no pods. In default, the recorder does not wait for them. */}}
      {{- define "pods" }}selector: {matchLabels: {app: {{ . }} }}, template: {metadata: {labels: {app: {{ . }} }}, spec: {serviceAccountName: none, containers: [{name: web, image: "web:1"}]}}{{ end }}
      {{- $owner := lookup "v1" "ConfigMap" "shop" "owner" }}
      {{- $last := lookup "v1" "ConfigMap" "shop" "last-owner" }}
      {{- $release := lookup "v1" "ConfigMap" "shop" "qualifies" }}
      {{- $value := ternary "new" "old" .Release.IsUpgrade }}
      takes-along:
        - {kind: Namespace, name: dropped, only: install}
        - {name: owner, only: install}
        - {kind: PersistentVolumeClaim, name: hook, hook: "pre-install,pre-upgrade", spec: {{ template "claim" }} }
        - apiVersion: apiextensions.k8s.io/v1
          kind: CustomResourceDefinition
          name: widgets.example.com
          only: install
          spec:
            group: example.com
            scope: Namespaced
            names: {kind: Widget, plural: widgets}
            versions:
              - {name: v0, served: false, storage: false, schema: {openAPIV3Schema: {type: object}}}
              - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
        - {kind: StatefulSet, name: dropped, metadata: {namespace: default}, only: install, spec: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}, {{ template "claims" }}, {{ template "pods" "dropped" }} }}
        - {kind: StatefulSet, name: retains, metadata: {namespace: default}, only: install, spec: { {{ template "claims" }}, {{ template "pods" "retains" }} }}
        - {kind: StatefulSet, name: scaled, metadata: {namespace: default}, spec: { {{ if .Release.IsInstall }}replicas: 3, {{ end }}ordinals: {start: 5}, persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}, {{ template "claims" }}, {{ template "pods" "scaled" }} }}
      scaled-by-hand:
        - {kind: StatefulSet, name: manual, metadata: {namespace: default}, spec: {replicas: 1, persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}, {{ template "claims" }}, {{ template "pods" "manual" }} }}
      by-hand:
        - {name: untouched, data: {key: {{ $value }} }}
        - {name: reverted, data: {key: same}}
        - {name: anticipated, data: {key: {{ $value }} }}
        - {name: edited-and-dropped, data: {other: same{{ if .Release.IsInstall }}, key: old{{ end }} }}
        - {name: deleted}
        - {kind: Job, name: expired, spec: {suspend: true, ttlSecondsAfterFinished: 60, template: {spec: {restartPolicy: Never, containers: [{name: work, image: "work:1"}]}}}}
        - {kind: ServiceAccount, name: hook, hook: pre-upgrade, deletePolicy: hook-succeeded}
        - {kind: Secret, name: other-event, hook: pre-rollback}
      qualifies: [{name: qualifies, data: {key: {{ $value }} }}]
      first: [{name: first}]
      last-owner:
        - {name: last-owner, only: install}
        - {name: dependent, only: upgrade, metadata: {ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: last-owner, uid: "{{ dig "metadata" "uid" "" $last }}"}]}}
      others:
        {{- $reference := printf "{apiVersion: v1, kind: ConfigMap, name: owner, uid: %q}" (dig "metadata" "uid" "" $owner) }}
        - {kind: Secret, name: owned, metadata: {ownerReferences: [{{ $reference }}]}}
        - {kind: Secret, name: co-owned, metadata: {ownerReferences: [{{ $reference }}, {apiVersion: v1, kind: ConfigMap, name: qualifies, uid: "{{ dig "metadata" "uid" "" $release }}"}]}}
        - {kind: Widget, name: widget}
        - {kind: PersistentVolumeClaim, name: kept-volume, metadata: {namespace: dropped}, spec: {volumeName: kept, storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
        - {kind: PersistentVolumeClaim, name: unknown-volume, metadata: {namespace: dropped}, spec: {volumeName: unknown, storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
        - {kind: PersistentVolume, name: kept, spec: {storageClassName: unbound, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /srv/kept}}}
        {{- range list "dropped-7" "scaled-6" "scaled-7" "scaled-8" "manual-1" }}
        - {kind: PersistentVolumeClaim, name: data-{{ . }}, metadata: {namespace: default}, spec: {{ template "claim" }} }
        {{- end }}
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, name: reader, rules: [{apiGroups: ["", apps, apiextensions.k8s.io], resources: ["*"], verbs: [get]}, {apiGroups: [""], resources: [secrets], verbs: [list]}]}
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, name: reader, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: reader}, subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: reader}]}
  - outside: [helm, install, takes-along, ./cases, --namespace=shop]
  - outside: [helm, install, scaled-by-hand, ./cases, --namespace=shop]
  - outside: [helm, install, by-hand, ./cases, --namespace=shop]
  - outside: [helm, install, qualifies, ./cases, --namespace=shop]
  - outside: [helm, install, last-owner, ./cases, --namespace=shop]
  - outside: [helm, install, others, ./cases, --namespace=shop]
  - outside: [kubectl, patch, configmap, reverted, anticipated, edited-and-dropped, --namespace=shop, '--patch={"data": {"key": "new"}}']
  - outside: [kubectl, delete, configmap/deleted, job/expired, --namespace=shop]
  - outside: [kubectl, scale, statefulset/manual, --replicas=2, --namespace=default]
  - preview: recorded
  - {drift: recorded, stack: "cases:scaled-by-hand"}
  - {preview: recorded, name: unreadable, stack: "cases:takes-along", user: reader}

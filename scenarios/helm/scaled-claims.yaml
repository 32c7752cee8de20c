description: >-
  After a failed install, a chart scales StatefulSets down. Each is named after why it loses a claim or keeps it, which
  a rule must know. The release `live` creates the objects as hooks.
example: helm-cases
repository: octo-org/shop
values: true
showInputs: true
stacks:
  - path: cases
    tool: helm
    protect: [PersistentVolumeClaim]
    options: {release: scaled, namespace: shop, chart: ./, ignoreDifferences: [{kind: StatefulSet, name: ignores-replicas, paths: [spec.replicas]}]}
steps:
  # Without its service account a workload gets no pods. In default, the recorder does not wait for them.
  - write: cases/templates/_sets.tpl
    text: |
      {{- define "claim" }}{storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}{{ end }}
      {{- define "set" }}kind: StatefulSet, name: {{ first . }}, metadata: {namespace: default, labels: {app.kubernetes.io/managed-by: Helm}, annotations: {meta.helm.sh/release-name: scaled, meta.helm.sh/release-namespace: shop}}, spec: { {{ last . }}, volumeClaimTemplates: [{metadata: {name: data}, spec: {{ template "claim" }} }], selector: {matchLabels: {a: {{ first . }} }}, template: {metadata: {labels: {a: {{ first . }} }}, spec: {serviceAccountName: none, containers: [{name: web, image: web}]}}}{{ end }}
  - write: cases/objects.yaml
    text: |
      {{- $delete := "persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}" }}
      live:
        {{- range list "ignores-replicas" "drops-its-policy" "policy-by-hand" "taken-over" }}
        - {hook: pre-install, kind: PersistentVolumeClaim, name: data-{{ . }}-1, metadata: {namespace: default}, spec: {{ template "claim" }} }
        - {hook: pre-install, {{ template "set" (list . (print "replicas: 2, " $delete)) }} }
        {{- end }}
        - {kind: Job, name: changed, spec: &job {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: work, image: work}]}}}}
      scaled:
        - { {{ template "set" (list "ignores-replicas" (print "replicas: 1, " $delete)) }} }
        - { {{ template "set" (list "drops-its-policy" "replicas: 1") }} }
        - { {{ template "set" (list "policy-by-hand" "replicas: 1") }} }
        - { {{ template "set" (list "taken-over" (print "replicas: 1, " $delete)) }} }
        - {kind: Job, name: changed, metadata: {labels: {a: b}}, spec: *job}
  - write: cases/revisions.yaml
    text: |
      scaled:
        1:
          status: failed
          method: csa
          objects:
            - {kind: StatefulSet, name: ignores-replicas, metadata: &default {namespace: default}, spec: {replicas: 2}}
            - {kind: StatefulSet, name: drops-its-policy, metadata: *default, spec: {replicas: 2, persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}}}
            - {kind: StatefulSet, name: policy-by-hand, metadata: *default, spec: {replicas: 2}}
            - {kind: Job, name: changed}
  - outside: [helm, install, history, ./cases, --namespace=shop]
  - outside: [helm, install, live, ./cases, --namespace=shop]
  - outside: [kubectl, annotate, --overwrite, job/changed, --namespace=shop, meta.helm.sh/release-name=scaled]
  - remove: cases/revisions.yaml
  - remove: cases/templates/history.yaml
  - preview: recorded

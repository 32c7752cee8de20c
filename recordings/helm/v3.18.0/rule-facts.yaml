format: 2
scenario: rule-facts
description: 'What protect and autoDeploy need to know: what a change takes along, what runs code, and what was changed by hand.'
repository: octo-org/shop
cluster: local
versions: {helm: v3.18.0, helm-diff: v3.15.11, server: v1.34.4}
digest: sha256:67218d595f815748ad8bac17589285237a3c8265b849b03bd09fde17fe8f5e6d
scenario_digest: sha256:cb7896f3fd279b172d3a4ecfa6888256
steps:
- preview: preview
  files:
    cases/Chart.yaml: |
      {apiVersion: v2, name: cases, version: 1.0.0}
    cases/objects.yaml: |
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
    cases/templates/_object.tpl: |
      {{- define "object" }}
      {{- $metadata := set (.metadata | default dict) "name" .name }}
      {{- range $key, $annotation := dict "hook" "helm.sh/hook" "deletePolicy" "helm.sh/hook-delete-policy" }}
      {{- with get $ $key }}{{ $_ := set $metadata "annotations" (set ($metadata.annotations | default dict) $annotation .) }}{{ end }}
      {{- end }}
      {{- $kind := .kind | default "ConfigMap" }}
      {{- $versions := dict "DaemonSet" "apps/v1" "Deployment" "apps/v1" "StatefulSet" "apps/v1" "Job" "batch/v1" "Widget" "example.com/v1" }}
      {{- $object := set (omit . "name" "hook" "deletePolicy" "only") "metadata" $metadata }}
      {{- toYaml (set (set $object "kind" $kind) "apiVersion" (.apiVersion | default (get $versions $kind) | default "v1")) }}
      {{- end }}
    cases/templates/history.yaml: |
      {{- if eq .Release.Name "history" }}
      {{- range $release, $revisions := .Files.Get "revisions.yaml" | fromYaml }}
      {{- range $number, $revision := $revisions }}
      {{- $manifest := .manifest | default "" }}
      {{- $hooks := list }}
      {{- range .objects }}
      {{- if .hook }}
      {{- $hooks = append $hooks (dict "name" .name "events" (splitList "," .hook) "manifest" (include "object" .)) }}
      {{- else }}
      {{- $manifest = print $manifest "---\n" (include "object" .) "\n" }}
      {{- end }}
      {{- end }}
      {{- $status := .status | default "deployed" }}
      {{- $stored := dict "name" $release "namespace" $.Release.Namespace "version" (atoi $number) "manifest" $manifest "hooks" $hooks
        "info" (dict "status" $status "last_deployed" "2020-01-01T00:00:00Z") "config" .values "apply_method" (.method | default "ssa")
        "chart" (dict "metadata" (dict "apiVersion" "v2" "name" "cases" "version" "1.0.0")) }}
      ---
      apiVersion: v1
      kind: Secret
      type: helm.sh/release.v1
      metadata:
        name: sh.helm.release.v1.{{ $release }}.v{{ $number }}
        labels: {owner: helm, name: {{ $release }}, status: {{ $status }}, version: "{{ $number }}"}
      data:
        release: {{ ternary "damaged" (toJson $stored) (hasKey . "damaged") | b64enc | b64enc }}
      {{- end }}
      {{- end }}
      {{- end }}
    cases/templates/objects.yaml: |
      {{- $releases := tpl (.Files.Get "objects.yaml") . | fromYaml }}
      {{- with $releases.Error }}{{ fail . }}{{ end }}
      {{- range get $releases .Release.Name | default list }}
      {{- if ne (get . "only") (ternary "install" "upgrade" $.Release.IsUpgrade) }}
      ---
      {{ include "object" . }}
      {{- end }}
      {{- end }}
    sluiceway.yaml: |
      stacks:
      - path: cases
        name: takes-along
        tool: helm
        protect:
        - PersistentVolumeClaim
        options:
          release: takes-along
          namespace: shop
          chart: ./
      - path: cases
        name: scaled-by-hand
        tool: helm
        protect:
        - PersistentVolumeClaim
        options:
          release: scaled-by-hand
          namespace: shop
          chart: ./
      - path: cases
        name: by-hand
        tool: helm
        autoDeploy:
        - op: update
        options:
          release: by-hand
          namespace: shop
          chart: ./
      - path: cases
        name: qualifies
        tool: helm
        autoDeploy:
        - op: update
        options:
          release: qualifies
          namespace: shop
          chart: ./
      - path: cases
        name: first
        tool: helm
        autoDeploy:
        - op: create
          type: ConfigMap
        options:
          release: first
          namespace: shop
          chart: ./
      - path: cases
        name: last-owner
        tool: helm
        options:
          release: last-owner
          namespace: shop
          chart: ./
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: &version |-
      v3.18.0
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &version-2 |
      v3.18.0
  - run: "helm get all by-hand --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      deployed 1 {  }
      ---
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        key: old
      kind: ConfigMap
      metadata:
        name: untouched
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        key: same
      kind: ConfigMap
      metadata:
        name: reverted
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        key: old
      kind: ConfigMap
      metadata:
        name: anticipated
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        key: old
        other: same
      kind: ConfigMap
      metadata:
        name: edited-and-dropped
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: deleted
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: expired
      spec:
        suspend: true
        template:
          spec:
            containers:
            - image: work:1
              name: work
            restartPolicy: Never
        ttlSecondsAfterFinished: 60

      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
          helm.sh/hook-delete-policy: hook-succeeded
        name: hook
      ---
      apiVersion: v1
      kind: Secret
      metadata:
        annotations:
          helm.sh/hook: pre-rollback
        name: other-event
  - run: helm install sluiceway-live <tmp>/jobs --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-11>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: jobs/templates/status.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: status, annotations: {helm.sh/hook: test}}
      data:
        found: |
          list {}
      MANIFEST:

  - run: helm template by-hand ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        key: new
      kind: ConfigMap
      metadata:
        name: untouched
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        key: same
      kind: ConfigMap
      metadata:
        name: reverted
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        key: new
      kind: ConfigMap
      metadata:
        name: anticipated
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        other: same
      kind: ConfigMap
      metadata:
        name: edited-and-dropped
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: deleted
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: expired
      spec:
        suspend: true
        template:
          spec:
            containers:
            - image: work:1
              name: work
            restartPolicy: Never
        ttlSecondsAfterFinished: 60
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
          helm.sh/hook-delete-policy: hook-succeeded
        name: hook
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata:
        annotations:
          helm.sh/hook: pre-rollback
        name: other-event
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-11>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ConfigMap","shop","untouched"],"object":{"apiVersion":"v1","data":{"key":"old"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"by-hand","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:key":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"untouched","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","reverted"],"object":{"apiVersion":"v1","data":{"key":"new"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"by-hand","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:key":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-8>"}],"name":"reverted","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","ConfigMap","shop","anticipated"],"object":{"apiVersion":"v1","data":{"key":"new"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"by-hand","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:key":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-8>"}],"name":"anticipated","namespace":"shop","uid":"<uid-3>"}}}
          {"name":["v1","ConfigMap","shop","edited-and-dropped"],"object":{"apiVersion":"v1","data":{"key":"new","other":"same"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"by-hand","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:other":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:key":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-8>"}],"name":"edited-and-dropped","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","ConfigMap","shop","deleted"],"object":{}}
          {"name":["batch/v1","Job","shop","expired"],"object":{}}
          {"name":["v1","ServiceAccount","shop","hook"],"object":{}}
          {"name":["v1","Secret","shop","other-event"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.by-hand.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.by-hand.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-4>","labels":{"modifiedAt":"<time-step-4>","name":"by-hand","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-4>"}],"name":"sh.helm.release.v1.by-hand.v1","namespace":"shop","uid":"<uid-6>"},"type":"helm.sh/release.v1"}}
      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all first --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: release: not found
  - run: helm template first ./ --namespace=shop --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-2 |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: first
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-11>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ConfigMap","shop","first"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-7>"}}}
      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all last-owner --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: last-owner

  - run: helm template last-owner ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-3 |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: dependent
        ownerReferences:
        - apiVersion: v1
          kind: ConfigMap
          name: last-owner
          uid: <uid-8>
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-11>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ConfigMap","shop","dependent"],"object":{}}
          {"name":["v1","ConfigMap","shop","last-owner"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"last-owner","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-6>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-6>"}],"name":"last-owner","namespace":"shop","uid":"<uid-8>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.last-owner.v2"],"object":{}}
      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all qualifies --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        key: old
      kind: ConfigMap
      metadata:
        name: qualifies

  - run: helm template qualifies ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-4 |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        key: new
      kind: ConfigMap
      metadata:
        name: qualifies
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-11>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ConfigMap","shop","qualifies"],"object":{"apiVersion":"v1","data":{"key":"old"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"qualifies","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:key":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"qualifies","namespace":"shop","uid":"<uid-9>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.qualifies.v2"],"object":{}}
      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all scaled-by-hand --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &get |+
      deployed 1 {  }
      ---
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: manual
        namespace: default
      spec:
        persistentVolumeClaimRetentionPolicy:
          whenScaled: Delete
        replicas: 1
        selector:
          matchLabels:
            app: manual
        template:
          metadata:
            labels:
              app: manual
          spec:
            containers:
            - image: web:1
              name: web
            serviceAccountName: none
        volumeClaimTemplates:
        - metadata:
            name: data
          spec:
            accessModes:
            - ReadWriteOnce
            resources:
              requests:
                storage: 1Gi
            storageClassName: none

  - run: helm template scaled-by-hand ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-5 |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: manual
        namespace: default
      spec:
        persistentVolumeClaimRetentionPolicy:
          whenScaled: Delete
        replicas: 1
        selector:
          matchLabels:
            app: manual
        template:
          metadata:
            labels:
              app: manual
          spec:
            containers:
            - image: web:1
              name: web
            serviceAccountName: none
        volumeClaimTemplates:
        - metadata:
            name: data
          spec:
            accessModes:
            - ReadWriteOnce
            resources:
              requests:
                storage: 1Gi
            storageClassName: none
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all takes-along --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &get-2 |
      deployed 1 {  }
      ---
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Namespace
      metadata:
        name: dropped
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: owner
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        name: widgets.example.com
      spec:
        group: example.com
        names:
          kind: Widget
          plural: widgets
        scope: Namespaced
        versions:
        - name: v0
          schema:
            openAPIV3Schema:
              type: object
          served: false
          storage: false
        - name: v1
          schema:
            openAPIV3Schema:
              type: object
          served: true
          storage: true
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: dropped
        namespace: default
      spec:
        persistentVolumeClaimRetentionPolicy:
          whenDeleted: Delete
        selector:
          matchLabels:
            app: dropped
        template:
          metadata:
            labels:
              app: dropped
          spec:
            containers:
            - image: web:1
              name: web
            serviceAccountName: none
        volumeClaimTemplates:
        - metadata:
            name: data
          spec:
            accessModes:
            - ReadWriteOnce
            resources:
              requests:
                storage: 1Gi
            storageClassName: none
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: retains
        namespace: default
      spec:
        selector:
          matchLabels:
            app: retains
        template:
          metadata:
            labels:
              app: retains
          spec:
            containers:
            - image: web:1
              name: web
            serviceAccountName: none
        volumeClaimTemplates:
        - metadata:
            name: data
          spec:
            accessModes:
            - ReadWriteOnce
            resources:
              requests:
                storage: 1Gi
            storageClassName: none
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: scaled
        namespace: default
      spec:
        ordinals:
          start: 5
        persistentVolumeClaimRetentionPolicy:
          whenScaled: Delete
        replicas: 3
        selector:
          matchLabels:
            app: scaled
        template:
          metadata:
            labels:
              app: scaled
          spec:
            containers:
            - image: web:1
              name: web
            serviceAccountName: none
        volumeClaimTemplates:
        - metadata:
            name: data
          spec:
            accessModes:
            - ReadWriteOnce
            resources:
              requests:
                storage: 1Gi
            storageClassName: none

      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        annotations:
          helm.sh/hook: pre-install,pre-upgrade
        name: hook
      spec:
        accessModes:
        - ReadWriteOnce
        resources:
          requests:
            storage: 1Gi
        storageClassName: none
  - run: helm template takes-along ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-6 |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: scaled
        namespace: default
      spec:
        ordinals:
          start: 5
        persistentVolumeClaimRetentionPolicy:
          whenScaled: Delete
        selector:
          matchLabels:
            app: scaled
        template:
          metadata:
            labels:
              app: scaled
          spec:
            containers:
            - image: web:1
              name: web
            serviceAccountName: none
        volumeClaimTemplates:
        - metadata:
            name: data
          spec:
            accessModes:
            - ReadWriteOnce
            resources:
              requests:
                storage: 1Gi
            storageClassName: none
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        annotations:
          helm.sh/hook: pre-install,pre-upgrade
        name: hook
      spec:
        accessModes:
        - ReadWriteOnce
        resources:
          requests:
            storage: 1Gi
        storageClassName: none
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-11>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["apps/v1","StatefulSet","default","scaled"],"object":{"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{"meta.helm.sh/release-name":"takes-along","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:ordinals":{".":{},"f:start":{}},"f:persistentVolumeClaimRetentionPolicy":{".":{},"f:whenDeleted":{},"f:whenScaled":{}},"f:podManagementPolicy":{},"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{".":{},"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:serviceAccount":{},"f:serviceAccountName":{},"f:terminationGracePeriodSeconds":{}}},"f:updateStrategy":{"f:rollingUpdate":{".":{},"f:partition":{}},"f:type":{}},"f:volumeClaimTemplates":{}}},"manager":"helm","operation":"Update","time":"<time-step-2>"}],"name":"scaled","namespace":"default","uid":"<uid-10>"},"spec":{"ordinals":{"start":5},"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Retain","whenScaled":"Delete"},"podManagementPolicy":"OrderedReady","replicas":3,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"scaled"}},"serviceName":"","template":{"metadata":{"labels":{"app":"scaled"}},"spec":{"containers":[{"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}},"updateStrategy":{"rollingUpdate":{"partition":0},"type":"RollingUpdate"},"volumeClaimTemplates":[{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"storageClassName":"none","volumeMode":"Filesystem"},"status":{"phase":"Pending"}}]}}}
          {"name":["v1","PersistentVolumeClaim","shop","hook"],"object":{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-2>","finalizers":["kubernetes.io/pvc-protection"],"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}},"f:spec":{"f:accessModes":{},"f:resources":{"f:requests":{".":{},"f:storage":{}}},"f:storageClassName":{},"f:volumeMode":{}}},"manager":"helm","operation":"Update","time":"<time-step-2>"}],"name":"hook","namespace":"shop","uid":"<uid-11>"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"storageClassName":"none","volumeMode":"Filesystem"}}}
          {"name":["v1","Namespace","","dropped"],"object":{"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{"meta.helm.sh/release-name":"takes-along","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm","kubernetes.io/metadata.name":"dropped"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{},"f:kubernetes.io/metadata.name":{}}}},"manager":"helm","operation":"Update","time":"<time-step-2>"}],"name":"dropped","uid":"<uid-12>"},"spec":{"finalizers":["kubernetes"]}}}
          {"name":["v1","ConfigMap","shop","owner"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"takes-along","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-2>"}],"name":"owner","namespace":"shop","uid":"<uid-13>"}}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","widgets.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"annotations":{"meta.helm.sh/release-name":"takes-along","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:conversion":{".":{},"f:strategy":{}},"f:group":{},"f:names":{"f:kind":{},"f:listKind":{},"f:plural":{},"f:singular":{}},"f:scope":{},"f:versions":{}}},"manager":"helm","operation":"Update","time":"<time-step-2>"}],"name":"widgets.example.com","uid":"<uid-14>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Widget","listKind":"WidgetList","plural":"widgets","singular":"widget"},"scope":"Namespaced","versions":[{"name":"v0","schema":{"openAPIV3Schema":{"type":"object"}},"served":false,"storage":false},{"name":"v1","schema":{"openAPIV3Schema":{"type":"object"}},"served":true,"storage":true}]}}}
          {"name":["apps/v1","StatefulSet","default","dropped"],"object":{"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{"meta.helm.sh/release-name":"takes-along","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:persistentVolumeClaimRetentionPolicy":{".":{},"f:whenDeleted":{},"f:whenScaled":{}},"f:podManagementPolicy":{},"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{".":{},"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:serviceAccount":{},"f:serviceAccountName":{},"f:terminationGracePeriodSeconds":{}}},"f:updateStrategy":{"f:rollingUpdate":{".":{},"f:partition":{}},"f:type":{}},"f:volumeClaimTemplates":{}}},"manager":"helm","operation":"Update","time":"<time-step-2>"}],"name":"dropped","namespace":"default","uid":"<uid-15>"},"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Delete","whenScaled":"Retain"},"podManagementPolicy":"OrderedReady","replicas":1,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"dropped"}},"serviceName":"","template":{"metadata":{"labels":{"app":"dropped"}},"spec":{"containers":[{"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}},"updateStrategy":{"rollingUpdate":{"partition":0},"type":"RollingUpdate"},"volumeClaimTemplates":[{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"storageClassName":"none","volumeMode":"Filesystem"},"status":{"phase":"Pending"}}]}}}
          {"name":["apps/v1","StatefulSet","default","retains"],"object":{"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{"meta.helm.sh/release-name":"takes-along","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:persistentVolumeClaimRetentionPolicy":{".":{},"f:whenDeleted":{},"f:whenScaled":{}},"f:podManagementPolicy":{},"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{".":{},"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:serviceAccount":{},"f:serviceAccountName":{},"f:terminationGracePeriodSeconds":{}}},"f:updateStrategy":{"f:rollingUpdate":{".":{},"f:partition":{}},"f:type":{}},"f:volumeClaimTemplates":{}}},"manager":"helm","operation":"Update","time":"<time-step-2>"}],"name":"retains","namespace":"default","uid":"<uid-16>"},"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Retain","whenScaled":"Retain"},"podManagementPolicy":"OrderedReady","replicas":1,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"retains"}},"serviceName":"","template":{"metadata":{"labels":{"app":"retains"}},"spec":{"containers":[{"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}},"updateStrategy":{"rollingUpdate":{"partition":0},"type":"RollingUpdate"},"volumeClaimTemplates":[{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"storageClassName":"none","volumeMode":"Filesystem"},"status":{"phase":"Pending"}}]}}}
          {"name":["v1","PersistentVolumeClaim","default","data-dropped-0"],"object":{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"creationTimestamp":"<time-step-2>","finalizers":["kubernetes.io/pvc-protection"],"labels":{"app":"dropped"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:labels":{".":{},"f:app":{}},"f:ownerReferences":{".":{},"k:{\"uid\":\"<uid-15>\"}":{}}},"f:spec":{"f:accessModes":{},"f:resources":{"f:requests":{".":{},"f:storage":{}}},"f:storageClassName":{},"f:volumeMode":{}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-2>"}],"name":"data-dropped-0","namespace":"default","ownerReferences":[{"apiVersion":"apps/v1","blockOwnerDeletion":true,"controller":true,"kind":"StatefulSet","name":"dropped","uid":"<uid-15>"}],"uid":"<uid-17>"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"storageClassName":"none","volumeMode":"Filesystem"}}}
          {"name":["v1","PersistentVolumeClaim","default","data-scaled-6"],"object":{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"annotations":{"meta.helm.sh/release-name":"others","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","finalizers":["kubernetes.io/pvc-protection"],"labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:accessModes":{},"f:resources":{"f:requests":{".":{},"f:storage":{}}},"f:storageClassName":{},"f:volumeMode":{}}},"manager":"helm","operation":"Update","time":"<time-step-7>"}],"name":"data-scaled-6","namespace":"default","uid":"<uid-18>"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"storageClassName":"none","volumeMode":"Filesystem"}}}
          {"name":["v1","PersistentVolumeClaim","default","data-scaled-7"],"object":{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"annotations":{"meta.helm.sh/release-name":"others","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","finalizers":["kubernetes.io/pvc-protection"],"labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:accessModes":{},"f:resources":{"f:requests":{".":{},"f:storage":{}}},"f:storageClassName":{},"f:volumeMode":{}}},"manager":"helm","operation":"Update","time":"<time-step-7>"}],"name":"data-scaled-7","namespace":"default","uid":"<uid-19>"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"storageClassName":"none","volumeMode":"Filesystem"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.takes-along.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.takes-along.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-2>","labels":{"modifiedAt":"<time-step-2>","name":"takes-along","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-2>"}],"name":"sh.helm.release.v1.takes-along.v1","namespace":"shop","uid":"<uid-20>"},"type":"helm.sh/release.v1"}}
      MANIFEST:

  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template by-hand ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template first ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-2
  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template last-owner ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-3
  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template qualifies ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-4
  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template scaled-by-hand ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-5
  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-11>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: listings/templates/listings.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: listing, annotations: {helm.sh/hook: test}}
      data:
        found: |
          listed
          item 0 {"metadata":{"name":"hook","namespace":"shop","uid":"<uid-11>"},"spec":{}}
          item 1 {"metadata":{"name":"co-owned","namespace":"shop","ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"owner","uid":"<uid-13>"},{"apiVersion":"v1","kind":"ConfigMap","name":"qualifies","uid":"<uid-9>"}],"uid":"<uid-21>"}}
          item 1 {"metadata":{"name":"owned","namespace":"shop","ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"owner","uid":"<uid-13>"}],"uid":"<uid-22>"}}
          item 1 {"metadata":{"name":"sh.helm.release.v1.by-hand.v1","namespace":"shop","uid":"<uid-6>"}}
          item 1 {"metadata":{"name":"sh.helm.release.v1.last-owner.v1","namespace":"shop","uid":"<uid-23>"}}
          item 1 {"metadata":{"name":"sh.helm.release.v1.others.v1","namespace":"shop","uid":"<uid-24>"}}
          item 1 {"metadata":{"name":"sh.helm.release.v1.qualifies.v1","namespace":"shop","uid":"<uid-25>"}}
          item 1 {"metadata":{"name":"sh.helm.release.v1.scaled-by-hand.v1","namespace":"shop","uid":"<uid-26>"}}
          item 1 {"metadata":{"name":"sh.helm.release.v1.takes-along.v1","namespace":"shop","uid":"<uid-20>"}}
          item 2 {"metadata":{"name":"anticipated","namespace":"shop","uid":"<uid-3>"}}
          item 2 {"metadata":{"name":"edited-and-dropped","namespace":"shop","uid":"<uid-4>"}}
          item 2 {"metadata":{"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-5>"}}
          item 2 {"metadata":{"name":"last-owner","namespace":"shop","uid":"<uid-8>"}}
          item 2 {"metadata":{"name":"owner","namespace":"shop","uid":"<uid-13>"}}
          item 2 {"metadata":{"name":"qualifies","namespace":"shop","uid":"<uid-9>"}}
          item 2 {"metadata":{"name":"reverted","namespace":"shop","uid":"<uid-2>"}}
          item 2 {"metadata":{"name":"untouched","namespace":"shop","uid":"<uid-1>"}}
      MANIFEST:

  - run: helm install sluiceway-live <tmp>/served-kinds --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-11>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: served-kinds/templates/kinds.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: listing, annotations: {helm.sh/hook: test}}
      data:
        found: |
          kinds admissionregistration.k8s.io/v1 admissionregistration.k8s.io/v1/MutatingWebhookConfiguration admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration apiextensions.k8s.io/v1 apiextensions.k8s.io/v1/CustomResourceDefinition apiregistration.k8s.io/v1 apiregistration.k8s.io/v1/APIService apps/v1 apps/v1/ControllerRevision apps/v1/DaemonSet apps/v1/Deployment apps/v1/ReplicaSet apps/v1/Scale apps/v1/StatefulSet authentication.k8s.io/v1 authentication.k8s.io/v1/SelfSubjectReview authentication.k8s.io/v1/TokenReview authorization.k8s.io/v1 authorization.k8s.io/v1/LocalSubjectAccessReview authorization.k8s.io/v1/SelfSubjectAccessReview authorization.k8s.io/v1/SelfSubjectRulesReview authorization.k8s.io/v1/SubjectAccessReview autoscaling/v1 autoscaling/v1/HorizontalPodAutoscaler autoscaling/v2 autoscaling/v2/HorizontalPodAutoscaler batch/v1 batch/v1/CronJob batch/v1/Job certificates.k8s.io/v1 certificates.k8s.io/v1/CertificateSigningRequest coordination.k8s.io/v1 coordination.k8s.io/v1/Lease discovery.k8s.io/v1 discovery.k8s.io/v1/EndpointSlice events.k8s.io/v1 events.k8s.io/v1/Event example.com/v1 example.com/v1/Widget flowcontrol.apiserver.k8s.io/v1 flowcontrol.apiserver.k8s.io/v1/FlowSchema flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration networking.k8s.io/v1 networking.k8s.io/v1/IPAddress networking.k8s.io/v1/Ingress networking.k8s.io/v1/IngressClass networking.k8s.io/v1/NetworkPolicy networking.k8s.io/v1/ServiceCIDR node.k8s.io/v1 node.k8s.io/v1/RuntimeClass policy/v1 policy/v1/PodDisruptionBudget rbac.authorization.k8s.io/v1 rbac.authorization.k8s.io/v1/ClusterRole rbac.authorization.k8s.io/v1/ClusterRoleBinding rbac.authorization.k8s.io/v1/Role rbac.authorization.k8s.io/v1/RoleBinding resource.k8s.io/v1 resource.k8s.io/v1/DeviceClass resource.k8s.io/v1/ResourceClaim resource.k8s.io/v1/ResourceClaimTemplate resource.k8s.io/v1/ResourceSlice scheduling.k8s.io/v1 scheduling.k8s.io/v1/PriorityClass storage.k8s.io/v1 storage.k8s.io/v1/CSIDriver storage.k8s.io/v1/CSINode storage.k8s.io/v1/CSIStorageCapacity storage.k8s.io/v1/StorageClass storage.k8s.io/v1/VolumeAttachment storage.k8s.io/v1/VolumeAttributesClass v1 v1/Binding v1/ComponentStatus v1/ConfigMap v1/Endpoints v1/Event v1/Eviction v1/LimitRange v1/Namespace v1/Node v1/NodeProxyOptions v1/PersistentVolume v1/PersistentVolumeClaim v1/Pod v1/PodAttachOptions v1/PodExecOptions v1/PodPortForwardOptions v1/PodProxyOptions v1/PodTemplate v1/ReplicationController v1/ResourceQuota v1/Scale v1/Secret v1/Service v1/ServiceAccount v1/ServiceProxyOptions v1/TokenRequest
      MANIFEST:

  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-11>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: listings/templates/listings.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: listing, annotations: {helm.sh/hook: test}}
      data:
        found: |
          listed
          item 17 {"metadata":{"name":"kube-root-ca.crt","namespace":"dropped","uid":"<uid-27>"}}
          item 19 {"metadata":{"name":"kept-volume","namespace":"dropped","uid":"<uid-28>"},"spec":{"volumeName":"kept"}}
          item 19 {"metadata":{"name":"unknown-volume","namespace":"dropped","uid":"<uid-29>"},"spec":{"volumeName":"unknown"}}
          item 26 {"metadata":{"name":"default","namespace":"dropped","uid":"<uid-30>"}}
      MANIFEST:

  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-11>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: listings/templates/listings.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: listing, annotations: {helm.sh/hook: test}}
      data:
        found: |
          listed
          item 0 {"metadata":{"name":"kept","uid":"<uid-31>"},"spec":{"persistentVolumeReclaimPolicy":"Retain"}}
      MANIFEST:

  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-11>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: listings/templates/listings.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: listing, annotations: {helm.sh/hook: test}}
      data:
        found: |
          listed
          item 0 {"metadata":{"name":"widget","namespace":"shop","uid":"<uid-32>"}}
      MANIFEST:

  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-11>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: listings/templates/listings.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: listing, annotations: {helm.sh/hook: test}}
      data:
        found: |
          listed
          item 0 {"metadata":{"name":"data-dropped-0","namespace":"default","ownerReferences":[{"apiVersion":"apps/v1","blockOwnerDeletion":true,"controller":true,"kind":"StatefulSet","name":"dropped","uid":"<uid-15>"}],"uid":"<uid-17>"},"spec":{}}
          item 0 {"metadata":{"name":"data-dropped-7","namespace":"default","uid":"<uid-33>"},"spec":{}}
          item 0 {"metadata":{"name":"data-manual-0","namespace":"default","uid":"<uid-34>"},"spec":{}}
          item 0 {"metadata":{"name":"data-manual-1","namespace":"default","uid":"<uid-35>"},"spec":{}}
          item 0 {"metadata":{"name":"data-retains-0","namespace":"default","uid":"<uid-36>"},"spec":{}}
          item 0 {"metadata":{"name":"data-scaled-5","namespace":"default","uid":"<uid-37>"},"spec":{}}
          item 0 {"metadata":{"name":"data-scaled-6","namespace":"default","uid":"<uid-18>"},"spec":{}}
          item 0 {"metadata":{"name":"data-scaled-7","namespace":"default","uid":"<uid-19>"},"spec":{}}
          item 0 {"metadata":{"name":"data-scaled-8","namespace":"default","uid":"<uid-38>"},"spec":{}}
      MANIFEST:

  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-11>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: listings/templates/listings.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: listing, annotations: {helm.sh/hook: test}}
      data:
        found: |
          listed
          item 1 {"metadata":{"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-7>"}}
          item 2 {"metadata":{"name":"kubernetes","namespace":"default","uid":"<uid-39>"}}
          item 3 {"metadata":{"name":"dropped","namespace":"default","uid":"<uid-15>"}}
          item 3 {"metadata":{"name":"manual","namespace":"default","uid":"<uid-40>"}}
          item 3 {"metadata":{"name":"retains","namespace":"default","uid":"<uid-16>"}}
          item 3 {"metadata":{"name":"scaled","namespace":"default","uid":"<uid-10>"}}
      MANIFEST:

- drift: drift
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all scaled-by-hand --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: helm template scaled-by-hand ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-5
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-12>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["apps/v1","StatefulSet","default","manual"],"object":{"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{"meta.helm.sh/release-name":"scaled-by-hand","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:replicas":{}}},"manager":"kubectl","operation":"Update","subresource":"scale"},{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:persistentVolumeClaimRetentionPolicy":{".":{},"f:whenDeleted":{},"f:whenScaled":{}},"f:podManagementPolicy":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{".":{},"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:serviceAccount":{},"f:serviceAccountName":{},"f:terminationGracePeriodSeconds":{}}},"f:updateStrategy":{"f:rollingUpdate":{".":{},"f:partition":{}},"f:type":{}},"f:volumeClaimTemplates":{}}},"manager":"helm","operation":"Update","time":"<time-step-3>"}],"name":"manual","namespace":"default","uid":"<uid-40>"},"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Retain","whenScaled":"Delete"},"podManagementPolicy":"OrderedReady","replicas":2,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"manual"}},"serviceName":"","template":{"metadata":{"labels":{"app":"manual"}},"spec":{"containers":[{"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}},"updateStrategy":{"rollingUpdate":{"partition":0},"type":"RollingUpdate"},"volumeClaimTemplates":[{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"storageClassName":"none","volumeMode":"Filesystem"},"status":{"phase":"Pending"}}]}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.scaled-by-hand.v2"],"object":{}}
      MANIFEST:

  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-12>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: listings/templates/listings.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: listing, annotations: {helm.sh/hook: test}}
      data:
        found: |
          listed
          item 0 {"metadata":{"name":"data-dropped-0","namespace":"default","ownerReferences":[{"apiVersion":"apps/v1","blockOwnerDeletion":true,"controller":true,"kind":"StatefulSet","name":"dropped","uid":"<uid-15>"}],"uid":"<uid-17>"},"spec":{}}
          item 0 {"metadata":{"name":"data-dropped-7","namespace":"default","uid":"<uid-33>"},"spec":{}}
          item 0 {"metadata":{"name":"data-manual-0","namespace":"default","uid":"<uid-34>"},"spec":{}}
          item 0 {"metadata":{"name":"data-manual-1","namespace":"default","uid":"<uid-35>"},"spec":{}}
          item 0 {"metadata":{"name":"data-retains-0","namespace":"default","uid":"<uid-36>"},"spec":{}}
          item 0 {"metadata":{"name":"data-scaled-5","namespace":"default","uid":"<uid-37>"},"spec":{}}
          item 0 {"metadata":{"name":"data-scaled-6","namespace":"default","uid":"<uid-18>"},"spec":{}}
          item 0 {"metadata":{"name":"data-scaled-7","namespace":"default","uid":"<uid-19>"},"spec":{}}
          item 0 {"metadata":{"name":"data-scaled-8","namespace":"default","uid":"<uid-38>"},"spec":{}}
      MANIFEST:

  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-12>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: listings/templates/listings.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: listing, annotations: {helm.sh/hook: test}}
      data:
        found: |
          listed
          item 1 {"metadata":{"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-7>"}}
          item 2 {"metadata":{"name":"kubernetes","namespace":"default","uid":"<uid-39>"}}
          item 3 {"metadata":{"name":"dropped","namespace":"default","uid":"<uid-15>"}}
          item 3 {"metadata":{"name":"manual","namespace":"default","uid":"<uid-40>"}}
          item 3 {"metadata":{"name":"retains","namespace":"default","uid":"<uid-16>"}}
          item 3 {"metadata":{"name":"scaled","namespace":"default","uid":"<uid-10>"}}
      MANIFEST:

  - run: helm diff version
    stdout: |
      3.15.11
  - run: helm diff upgrade scaled-by-hand ./ --namespace=shop --install --reset-values --dry-run=server --output=structured --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      []
  - run: helm diff upgrade scaled-by-hand ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=structured --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [
        {
          "apiVersion": "apps/v1",
          "kind": "StatefulSet",
          "namespace": "default",
          "name": "manual",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec",
              "field": "replicas",
              "change": "replace",
              "oldValue": 2,
              "newValue": 1
            }
          ]
        }
      ]
  - run: helm diff upgrade scaled-by-hand ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=diff --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      default, manual, StatefulSet (apps) has changed:
        apiVersion: apps/v1
        kind: StatefulSet
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: manual
          namespace: default
        spec:
          persistentVolumeClaimRetentionPolicy:
            whenDeleted: Retain
            whenScaled: Delete
          podManagementPolicy: OrderedReady
      -   replicas: 2
      +   replicas: 1
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              app: manual
          serviceName: ""
          template:
            metadata:
              labels:
                app: manual
            spec:
              containers:
              - image: web:1
                imagePullPolicy: IfNotPresent
                name: web
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              serviceAccount: none
              serviceAccountName: none
              terminationGracePeriodSeconds: 30
          updateStrategy:
            rollingUpdate:
              partition: 0
            type: RollingUpdate
          volumeClaimTemplates:
          - apiVersion: v1
            kind: PersistentVolumeClaim
            metadata:
              name: data
            spec:
              accessModes:
              - ReadWriteOnce
              resources:
                requests:
                  storage: 1Gi
              storageClassName: none
              volumeMode: Filesystem
            status:
              phase: Pending
- preview: unreadable
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all takes-along --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get-2
  - run: helm template takes-along ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-6
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-13>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["apps/v1","StatefulSet","default","scaled"],"object":{"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{"meta.helm.sh/release-name":"takes-along","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:ordinals":{".":{},"f:start":{}},"f:persistentVolumeClaimRetentionPolicy":{".":{},"f:whenDeleted":{},"f:whenScaled":{}},"f:podManagementPolicy":{},"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{".":{},"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:serviceAccount":{},"f:serviceAccountName":{},"f:terminationGracePeriodSeconds":{}}},"f:updateStrategy":{"f:rollingUpdate":{".":{},"f:partition":{}},"f:type":{}},"f:volumeClaimTemplates":{}}},"manager":"helm","operation":"Update","time":"<time-step-2>"}],"name":"scaled","namespace":"default","uid":"<uid-10>"},"spec":{"ordinals":{"start":5},"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Retain","whenScaled":"Delete"},"podManagementPolicy":"OrderedReady","replicas":3,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"scaled"}},"serviceName":"","template":{"metadata":{"labels":{"app":"scaled"}},"spec":{"containers":[{"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}},"updateStrategy":{"rollingUpdate":{"partition":0},"type":"RollingUpdate"},"volumeClaimTemplates":[{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"storageClassName":"none","volumeMode":"Filesystem"},"status":{"phase":"Pending"}}]}}}
          {"name":["v1","PersistentVolumeClaim","shop","hook"],"object":{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-2>","finalizers":["kubernetes.io/pvc-protection"],"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}},"f:spec":{"f:accessModes":{},"f:resources":{"f:requests":{".":{},"f:storage":{}}},"f:storageClassName":{},"f:volumeMode":{}}},"manager":"helm","operation":"Update","time":"<time-step-2>"}],"name":"hook","namespace":"shop","uid":"<uid-11>"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"storageClassName":"none","volumeMode":"Filesystem"}}}
          {"name":["v1","Namespace","","dropped"],"object":{"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{"meta.helm.sh/release-name":"takes-along","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm","kubernetes.io/metadata.name":"dropped"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{},"f:kubernetes.io/metadata.name":{}}}},"manager":"helm","operation":"Update","time":"<time-step-2>"}],"name":"dropped","uid":"<uid-12>"},"spec":{"finalizers":["kubernetes"]}}}
          {"name":["v1","ConfigMap","shop","owner"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"takes-along","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-2>"}],"name":"owner","namespace":"shop","uid":"<uid-13>"}}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","widgets.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"annotations":{"meta.helm.sh/release-name":"takes-along","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:conversion":{".":{},"f:strategy":{}},"f:group":{},"f:names":{"f:kind":{},"f:listKind":{},"f:plural":{},"f:singular":{}},"f:scope":{},"f:versions":{}}},"manager":"helm","operation":"Update","time":"<time-step-2>"}],"name":"widgets.example.com","uid":"<uid-14>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Widget","listKind":"WidgetList","plural":"widgets","singular":"widget"},"scope":"Namespaced","versions":[{"name":"v0","schema":{"openAPIV3Schema":{"type":"object"}},"served":false,"storage":false},{"name":"v1","schema":{"openAPIV3Schema":{"type":"object"}},"served":true,"storage":true}]}}}
          {"name":["apps/v1","StatefulSet","default","dropped"],"object":{"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{"meta.helm.sh/release-name":"takes-along","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:persistentVolumeClaimRetentionPolicy":{".":{},"f:whenDeleted":{},"f:whenScaled":{}},"f:podManagementPolicy":{},"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{".":{},"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:serviceAccount":{},"f:serviceAccountName":{},"f:terminationGracePeriodSeconds":{}}},"f:updateStrategy":{"f:rollingUpdate":{".":{},"f:partition":{}},"f:type":{}},"f:volumeClaimTemplates":{}}},"manager":"helm","operation":"Update","time":"<time-step-2>"}],"name":"dropped","namespace":"default","uid":"<uid-15>"},"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Delete","whenScaled":"Retain"},"podManagementPolicy":"OrderedReady","replicas":1,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"dropped"}},"serviceName":"","template":{"metadata":{"labels":{"app":"dropped"}},"spec":{"containers":[{"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}},"updateStrategy":{"rollingUpdate":{"partition":0},"type":"RollingUpdate"},"volumeClaimTemplates":[{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"storageClassName":"none","volumeMode":"Filesystem"},"status":{"phase":"Pending"}}]}}}
          {"name":["apps/v1","StatefulSet","default","retains"],"object":{"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{"meta.helm.sh/release-name":"takes-along","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:persistentVolumeClaimRetentionPolicy":{".":{},"f:whenDeleted":{},"f:whenScaled":{}},"f:podManagementPolicy":{},"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{".":{},"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:serviceAccount":{},"f:serviceAccountName":{},"f:terminationGracePeriodSeconds":{}}},"f:updateStrategy":{"f:rollingUpdate":{".":{},"f:partition":{}},"f:type":{}},"f:volumeClaimTemplates":{}}},"manager":"helm","operation":"Update","time":"<time-step-2>"}],"name":"retains","namespace":"default","uid":"<uid-16>"},"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Retain","whenScaled":"Retain"},"podManagementPolicy":"OrderedReady","replicas":1,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"retains"}},"serviceName":"","template":{"metadata":{"labels":{"app":"retains"}},"spec":{"containers":[{"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}},"updateStrategy":{"rollingUpdate":{"partition":0},"type":"RollingUpdate"},"volumeClaimTemplates":[{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"storageClassName":"none","volumeMode":"Filesystem"},"status":{"phase":"Pending"}}]}}}
          {"name":["v1","PersistentVolumeClaim","default","data-dropped-0"],"object":{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"creationTimestamp":"<time-step-2>","finalizers":["kubernetes.io/pvc-protection"],"labels":{"app":"dropped"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:labels":{".":{},"f:app":{}},"f:ownerReferences":{".":{},"k:{\"uid\":\"<uid-15>\"}":{}}},"f:spec":{"f:accessModes":{},"f:resources":{"f:requests":{".":{},"f:storage":{}}},"f:storageClassName":{},"f:volumeMode":{}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-2>"}],"name":"data-dropped-0","namespace":"default","ownerReferences":[{"apiVersion":"apps/v1","blockOwnerDeletion":true,"controller":true,"kind":"StatefulSet","name":"dropped","uid":"<uid-15>"}],"uid":"<uid-17>"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"storageClassName":"none","volumeMode":"Filesystem"}}}
          {"name":["v1","PersistentVolumeClaim","default","data-scaled-6"],"object":{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"annotations":{"meta.helm.sh/release-name":"others","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","finalizers":["kubernetes.io/pvc-protection"],"labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:accessModes":{},"f:resources":{"f:requests":{".":{},"f:storage":{}}},"f:storageClassName":{},"f:volumeMode":{}}},"manager":"helm","operation":"Update","time":"<time-step-7>"}],"name":"data-scaled-6","namespace":"default","uid":"<uid-18>"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"storageClassName":"none","volumeMode":"Filesystem"}}}
          {"name":["v1","PersistentVolumeClaim","default","data-scaled-7"],"object":{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"annotations":{"meta.helm.sh/release-name":"others","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","finalizers":["kubernetes.io/pvc-protection"],"labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:accessModes":{},"f:resources":{"f:requests":{".":{},"f:storage":{}}},"f:storageClassName":{},"f:volumeMode":{}}},"manager":"helm","operation":"Update","time":"<time-step-7>"}],"name":"data-scaled-7","namespace":"default","uid":"<uid-19>"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"storageClassName":"none","volumeMode":"Filesystem"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.takes-along.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.takes-along.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-2>","labels":{"modifiedAt":"<time-step-2>","name":"takes-along","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-2>"}],"name":"sh.helm.release.v1.takes-along.v1","namespace":"shop","uid":"<uid-20>"},"type":"helm.sh/release.v1"}}
      MANIFEST:

  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template by-hand ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template first ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-2
  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template last-owner ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-3
  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template qualifies ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-4
  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template scaled-by-hand ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-5
  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: listings/templates/listings.yaml:20:4: executing "listings/templates/listings.yaml" at <include "list" (set $all "number" 0)>: error calling include: template: listings/templates/listings.yaml:4:11: executing "list" at <lookup (index $listing 0) (index $listing 1) (index $listing 2) "">: error calling lookup: persistentvolumeclaims is forbidden: User "reader" cannot list resource "persistentvolumeclaims" in API group "" in the namespace "shop"
  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: listings/templates/listings.yaml:21:4: executing "listings/templates/listings.yaml" at <include "list" (set $all "number" 1)>: error calling include: template: listings/templates/listings.yaml:4:11: executing "list" at <lookup (index $listing 0) (index $listing 1) (index $listing 2) "">: error calling lookup: configmaps is forbidden: User "reader" cannot list resource "configmaps" in API group "" in the namespace "shop"
  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: listings/templates/listings.yaml:21:4: executing "listings/templates/listings.yaml" at <include "list" (set $all "number" 1)>: error calling include: template: listings/templates/listings.yaml:4:11: executing "list" at <lookup (index $listing 0) (index $listing 1) (index $listing 2) "">: error calling lookup: services is forbidden: User "reader" cannot list resource "services" in API group "" in the namespace "shop"
  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: listings/templates/listings.yaml:21:4: executing "listings/templates/listings.yaml" at <include "list" (set $all "number" 1)>: error calling include: template: listings/templates/listings.yaml:4:11: executing "list" at <lookup (index $listing 0) (index $listing 1) (index $listing 2) "">: error calling lookup: statefulsets.apps is forbidden: User "reader" cannot list resource "statefulsets" in API group "apps" in the namespace "shop"
  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: listings/templates/listings.yaml:21:4: executing "listings/templates/listings.yaml" at <include "list" (set $all "number" 1)>: error calling include: template: listings/templates/listings.yaml:4:11: executing "list" at <lookup (index $listing 0) (index $listing 1) (index $listing 2) "">: error calling lookup: deployments.apps is forbidden: User "reader" cannot list resource "deployments" in API group "apps" in the namespace "shop"
  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-13>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: listings/templates/listings.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: listing, annotations: {helm.sh/hook: test}}
      data:
        found: |
          listed
          item 0 {"metadata":{"name":"co-owned","namespace":"shop","ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"owner","uid":"<uid-13>"},{"apiVersion":"v1","kind":"ConfigMap","name":"qualifies","uid":"<uid-9>"}],"uid":"<uid-21>"}}
          item 0 {"metadata":{"name":"owned","namespace":"shop","ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"owner","uid":"<uid-13>"}],"uid":"<uid-22>"}}
          item 0 {"metadata":{"name":"sh.helm.release.v1.by-hand.v1","namespace":"shop","uid":"<uid-6>"}}
          item 0 {"metadata":{"name":"sh.helm.release.v1.last-owner.v1","namespace":"shop","uid":"<uid-23>"}}
          item 0 {"metadata":{"name":"sh.helm.release.v1.others.v1","namespace":"shop","uid":"<uid-24>"}}
          item 0 {"metadata":{"name":"sh.helm.release.v1.qualifies.v1","namespace":"shop","uid":"<uid-25>"}}
          item 0 {"metadata":{"name":"sh.helm.release.v1.scaled-by-hand.v1","namespace":"shop","uid":"<uid-26>"}}
          item 0 {"metadata":{"name":"sh.helm.release.v1.takes-along.v1","namespace":"shop","uid":"<uid-20>"}}
      MANIFEST:

  - run: helm install sluiceway-live <tmp>/served-kinds --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-13>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: served-kinds/templates/kinds.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: listing, annotations: {helm.sh/hook: test}}
      data:
        found: |
          kinds admissionregistration.k8s.io/v1 admissionregistration.k8s.io/v1/MutatingWebhookConfiguration admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration apiextensions.k8s.io/v1 apiextensions.k8s.io/v1/CustomResourceDefinition apiregistration.k8s.io/v1 apiregistration.k8s.io/v1/APIService apps/v1 apps/v1/ControllerRevision apps/v1/DaemonSet apps/v1/Deployment apps/v1/ReplicaSet apps/v1/Scale apps/v1/StatefulSet authentication.k8s.io/v1 authentication.k8s.io/v1/SelfSubjectReview authentication.k8s.io/v1/TokenReview authorization.k8s.io/v1 authorization.k8s.io/v1/LocalSubjectAccessReview authorization.k8s.io/v1/SelfSubjectAccessReview authorization.k8s.io/v1/SelfSubjectRulesReview authorization.k8s.io/v1/SubjectAccessReview autoscaling/v1 autoscaling/v1/HorizontalPodAutoscaler autoscaling/v2 autoscaling/v2/HorizontalPodAutoscaler batch/v1 batch/v1/CronJob batch/v1/Job certificates.k8s.io/v1 certificates.k8s.io/v1/CertificateSigningRequest coordination.k8s.io/v1 coordination.k8s.io/v1/Lease discovery.k8s.io/v1 discovery.k8s.io/v1/EndpointSlice events.k8s.io/v1 events.k8s.io/v1/Event example.com/v1 example.com/v1/Widget flowcontrol.apiserver.k8s.io/v1 flowcontrol.apiserver.k8s.io/v1/FlowSchema flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration networking.k8s.io/v1 networking.k8s.io/v1/IPAddress networking.k8s.io/v1/Ingress networking.k8s.io/v1/IngressClass networking.k8s.io/v1/NetworkPolicy networking.k8s.io/v1/ServiceCIDR node.k8s.io/v1 node.k8s.io/v1/RuntimeClass policy/v1 policy/v1/PodDisruptionBudget rbac.authorization.k8s.io/v1 rbac.authorization.k8s.io/v1/ClusterRole rbac.authorization.k8s.io/v1/ClusterRoleBinding rbac.authorization.k8s.io/v1/Role rbac.authorization.k8s.io/v1/RoleBinding resource.k8s.io/v1 resource.k8s.io/v1/DeviceClass resource.k8s.io/v1/ResourceClaim resource.k8s.io/v1/ResourceClaimTemplate resource.k8s.io/v1/ResourceSlice scheduling.k8s.io/v1 scheduling.k8s.io/v1/PriorityClass storage.k8s.io/v1 storage.k8s.io/v1/CSIDriver storage.k8s.io/v1/CSINode storage.k8s.io/v1/CSIStorageCapacity storage.k8s.io/v1/StorageClass storage.k8s.io/v1/VolumeAttachment storage.k8s.io/v1/VolumeAttributesClass v1 v1/Binding v1/ComponentStatus v1/ConfigMap v1/Endpoints v1/Event v1/Eviction v1/LimitRange v1/Namespace v1/Node v1/NodeProxyOptions v1/PersistentVolume v1/PersistentVolumeClaim v1/Pod v1/PodAttachOptions v1/PodExecOptions v1/PodPortForwardOptions v1/PodProxyOptions v1/PodTemplate v1/ReplicationController v1/ResourceQuota v1/Scale v1/Secret v1/Service v1/ServiceAccount v1/ServiceProxyOptions v1/TokenRequest
      MANIFEST:

  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: listings/templates/listings.yaml:20:4: executing "listings/templates/listings.yaml" at <include "list" (set $all "number" 0)>: error calling include: template: listings/templates/listings.yaml:4:11: executing "list" at <lookup (index $listing 0) (index $listing 1) (index $listing 2) "">: error calling lookup: daemonsets.apps is forbidden: User "reader" cannot list resource "daemonsets" in API group "apps" in the namespace "dropped"
  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: listings/templates/listings.yaml:20:4: executing "listings/templates/listings.yaml" at <include "list" (set $all "number" 0)>: error calling include: template: listings/templates/listings.yaml:4:11: executing "list" at <lookup (index $listing 0) (index $listing 1) (index $listing 2) "">: error calling lookup: deployments.apps is forbidden: User "reader" cannot list resource "deployments" in API group "apps" in the namespace "dropped"
  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: listings/templates/listings.yaml:20:4: executing "listings/templates/listings.yaml" at <include "list" (set $all "number" 0)>: error calling include: template: listings/templates/listings.yaml:4:11: executing "list" at <lookup (index $listing 0) (index $listing 1) (index $listing 2) "">: error calling lookup: replicasets.apps is forbidden: User "reader" cannot list resource "replicasets" in API group "apps" in the namespace "dropped"
  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: listings/templates/listings.yaml:20:4: executing "listings/templates/listings.yaml" at <include "list" (set $all "number" 0)>: error calling include: template: listings/templates/listings.yaml:4:11: executing "list" at <lookup (index $listing 0) (index $listing 1) (index $listing 2) "">: error calling lookup: statefulsets.apps is forbidden: User "reader" cannot list resource "statefulsets" in API group "apps" in the namespace "dropped"
  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: listings/templates/listings.yaml:20:4: executing "listings/templates/listings.yaml" at <include "list" (set $all "number" 0)>: error calling include: template: listings/templates/listings.yaml:4:11: executing "list" at <lookup (index $listing 0) (index $listing 1) (index $listing 2) "">: error calling lookup: horizontalpodautoscalers.autoscaling is forbidden: User "reader" cannot list resource "horizontalpodautoscalers" in API group "autoscaling" in the namespace "dropped"
  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: listings/templates/listings.yaml:20:4: executing "listings/templates/listings.yaml" at <include "list" (set $all "number" 0)>: error calling include: template: listings/templates/listings.yaml:4:11: executing "list" at <lookup (index $listing 0) (index $listing 1) (index $listing 2) "">: error calling lookup: cronjobs.batch is forbidden: User "reader" cannot list resource "cronjobs" in API group "batch" in the namespace "dropped"
  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: listings/templates/listings.yaml:20:4: executing "listings/templates/listings.yaml" at <include "list" (set $all "number" 0)>: error calling include: template: listings/templates/listings.yaml:4:11: executing "list" at <lookup (index $listing 0) (index $listing 1) (index $listing 2) "">: error calling lookup: jobs.batch is forbidden: User "reader" cannot list resource "jobs" in API group "batch" in the namespace "dropped"
  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: listings/templates/listings.yaml:20:4: executing "listings/templates/listings.yaml" at <include "list" (set $all "number" 0)>: error calling include: template: listings/templates/listings.yaml:4:11: executing "list" at <lookup (index $listing 0) (index $listing 1) (index $listing 2) "">: error calling lookup: leases.coordination.k8s.io is forbidden: User "reader" cannot list resource "leases" in API group "coordination.k8s.io" in the namespace "dropped"
  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: listings/templates/listings.yaml:20:4: executing "listings/templates/listings.yaml" at <include "list" (set $all "number" 0)>: error calling include: template: listings/templates/listings.yaml:4:11: executing "list" at <lookup (index $listing 0) (index $listing 1) (index $listing 2) "">: error calling lookup: widgets.example.com is forbidden: User "reader" cannot list resource "widgets" in API group "example.com" at the cluster scope
  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: listings/templates/listings.yaml:20:4: executing "listings/templates/listings.yaml" at <include "list" (set $all "number" 0)>: error calling include: template: listings/templates/listings.yaml:4:11: executing "list" at <lookup (index $listing 0) (index $listing 1) (index $listing 2) "">: error calling lookup: persistentvolumeclaims is forbidden: User "reader" cannot list resource "persistentvolumeclaims" in API group "" in the namespace "default"
  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: listings/templates/listings.yaml:21:4: executing "listings/templates/listings.yaml" at <include "list" (set $all "number" 1)>: error calling include: template: listings/templates/listings.yaml:4:11: executing "list" at <lookup (index $listing 0) (index $listing 1) (index $listing 2) "">: error calling lookup: configmaps is forbidden: User "reader" cannot list resource "configmaps" in API group "" in the namespace "default"
  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: listings/templates/listings.yaml:21:4: executing "listings/templates/listings.yaml" at <include "list" (set $all "number" 1)>: error calling include: template: listings/templates/listings.yaml:4:11: executing "list" at <lookup (index $listing 0) (index $listing 1) (index $listing 2) "">: error calling lookup: services is forbidden: User "reader" cannot list resource "services" in API group "" in the namespace "default"
  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: listings/templates/listings.yaml:21:4: executing "listings/templates/listings.yaml" at <include "list" (set $all "number" 1)>: error calling include: template: listings/templates/listings.yaml:4:11: executing "list" at <lookup (index $listing 0) (index $listing 1) (index $listing 2) "">: error calling lookup: statefulsets.apps is forbidden: User "reader" cannot list resource "statefulsets" in API group "apps" in the namespace "default"
  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: listings/templates/listings.yaml:21:4: executing "listings/templates/listings.yaml" at <include "list" (set $all "number" 1)>: error calling include: template: listings/templates/listings.yaml:4:11: executing "list" at <lookup (index $listing 0) (index $listing 1) (index $listing 2) "">: error calling lookup: deployments.apps is forbidden: User "reader" cannot list resource "deployments" in API group "apps" in the namespace "default"
  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-13>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: listings/templates/listings.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: listing, annotations: {helm.sh/hook: test}}
      data:
        found: |
          listed
      MANIFEST:


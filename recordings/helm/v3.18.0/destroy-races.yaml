format: 2
scenario: destroy-races
description: Destroys during which the release changes or the account loses a permission, and objects that only look as if they went along. Each release and object is named after its case.
repository: octo-org/shop
cluster: local
versions: {helm: v3.18.0, helm-diff: v3.15.11, server: v1.34.4}
digest: sha256:5ebfc26c3e9a05e6e0f407a51b0bb8b74c10d3e427c3f7f510ec7241bf53489c
scenario_digest: sha256:1693d740a93f7269eb553b90026bf710
steps:
- preview: one-owner
  files:
    cases/Chart.yaml: |
      {apiVersion: v2, name: cases, version: 1.0.0}
    cases/objects.yaml: |-
      living: [{name: in-the-same-namespace}]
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
        name: lookalikes
        tool: helm
        destroy: true
        deployTimeout: 10
        protect:
        - Secret
        options:
          release: lookalikes
          namespace: shop
          chart: ./
          wait: false
      - path: cases
        name: one-owner
        tool: helm
        destroy: true
        options:
          release: one-owner
          namespace: shop
          chart: ./
      - path: cases
        name: next-revision-damaged
        tool: helm
        destroy: true
        options:
          release: next-revision-damaged
          namespace: shop
          chart: ./
      - path: cases
        name: empty
        tool: helm
        destroy: true
        options:
          release: empty
          namespace: shop
          chart: ./
      - path: cases
        name: locks-itself-out
        tool: helm
        destroy: true
        options:
          release: locks-itself-out
          namespace: shop
          chart: ./
      - path: cases
        name: living
        tool: helm
        options:
          release: living
          namespace: shop
          chart: ./
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: &version |-
      v3.18.0
  - run: "helm get all one-owner --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 2 {  }
      ---
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: only-owner
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/resource-policy: keep
        name: kept-child
        ownerReferences:
        - apiVersion: v1
          kind: ConfigMap
          name: only-owner
          uid: <uid-1>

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
          {"name":["v1","ConfigMap","shop","only-owner"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"one-owner","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-7>"}],"name":"only-owner","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","kept-child"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/resource-policy":"keep","meta.helm.sh/release-name":"one-owner","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-8>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/resource-policy":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}},"f:ownerReferences":{".":{},"k:{\"uid\":\"<uid-1>\"}":{}}}},"manager":"helm","operation":"Update","time":"<time-step-8>"}],"name":"kept-child","namespace":"shop","ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"only-owner","uid":"<uid-1>"}],"uid":"<uid-2>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.one-owner.v2"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-8>","labels":{"modifiedAt":"<time-step-7>","name":"one-owner","owner":"helm","status":"deployed","version":"2"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-8>"}],"name":"sh.helm.release.v1.one-owner.v2","namespace":"shop","uid":"<uid-3>"},"type":"helm.sh/release.v1"}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.one-owner.v3"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-5>"}}}
      MANIFEST:

  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &version-2 |
      v3.18.0
  - run: helm template living ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: in-the-same-namespace
  - run: "helm get all one-owner --namespace=shop '--template={{with .Release.Chart}}{{if .Metadata.Dependencies}}# has subcharts{{end}}{{range .CRDObjects}}\n---\n{{printf \"%s\" .File.Data}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &get "\n"
- preview: next-revision-damaged
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: "helm get all next-revision-damaged --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &get-2 |+
      deployed 1 {  }
      ---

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
          {"name":["v1","Secret","shop","sh.helm.release.v1.next-revision-damaged.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"history","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm","name":"next-revision-damaged","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"helm","operation":"Update","time":"<time-step-3>"}],"name":"sh.helm.release.v1.next-revision-damaged.v1","namespace":"shop","uid":"<uid-6>"},"type":"helm.sh/release.v1"}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.next-revision-damaged.v2"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"history","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm","name":"next-revision-damaged","owner":"helm","status":"failed","version":"2"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"helm","operation":"Update","time":"<time-step-3>"}],"name":"sh.helm.release.v1.next-revision-damaged.v2","namespace":"shop","uid":"<uid-7>"},"type":"helm.sh/release.v1"}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-5>"}}}
      MANIFEST:

- deploy: lookalikes
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: "helm get all lookalikes --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &get-3 |
      deployed 1 {  }
      ---
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: shop
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: loses-its-label
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/resource-policy: keep
        name: kept-with-foreign-owner
        ownerReferences:
        - apiVersion: v1
          kind: ConfigMap
          name: foreign-owner
          uid: <uid-8>
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/resource-policy: keep
        name: kept-but-for-its-hook
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        annotations:
          helm.sh/resource-policy: keep
        name: kept
      spec:
        persistentVolumeClaimRetentionPolicy:
          whenDeleted: Delete
        replicas: 0
        selector:
          matchLabels:
            a: b
        template:
          metadata:
            labels:
              a: b
          spec:
            containers:
            - image: web
              name: web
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
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: kept
      spec:
        names:
          kind: ConfigMap
        volumeClaimTemplates:
        - metadata:
            name: data

      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        annotations:
          helm.sh/hook: pre-rollback
        name: hook-of-rollbacks
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-install,pre-delete
          helm.sh/hook-delete-policy: before-hook-creation
        name: hook-removes-its-object
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-delete
          helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
        name: kept-but-for-its-hook
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &install |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-14>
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
          {"name":["v1","ConfigMap","shop","shop"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"lookalikes","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-6>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-6>"}],"name":"shop","namespace":"shop","uid":"<uid-9>"}}}
          {"name":["v1","ConfigMap","shop","loses-its-label"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"lookalikes","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-6>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-6>"}],"name":"loses-its-label","namespace":"shop","uid":"<uid-10>"}}}
          {"name":["v1","ConfigMap","shop","kept-with-foreign-owner"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/resource-policy":"keep","meta.helm.sh/release-name":"lookalikes","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-6>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/resource-policy":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}},"f:ownerReferences":{".":{},"k:{\"uid\":\"<uid-8>\"}":{}}}},"manager":"helm","operation":"Update","time":"<time-step-6>"}],"name":"kept-with-foreign-owner","namespace":"shop","ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"foreign-owner","uid":"<uid-8>"}],"uid":"<uid-11>"}}}
          {"name":["v1","ConfigMap","shop","kept-but-for-its-hook"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/resource-policy":"keep","meta.helm.sh/release-name":"lookalikes","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-6>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/resource-policy":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-6>"}],"name":"kept-but-for-its-hook","namespace":"shop","uid":"<uid-12>"}}}
          {"name":["apps/v1","StatefulSet","shop","kept"],"object":{"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{"helm.sh/resource-policy":"keep","meta.helm.sh/release-name":"lookalikes","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-6>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/resource-policy":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:persistentVolumeClaimRetentionPolicy":{".":{},"f:whenDeleted":{},"f:whenScaled":{}},"f:podManagementPolicy":{},"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{".":{},"f:a":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:terminationGracePeriodSeconds":{}}},"f:updateStrategy":{"f:rollingUpdate":{".":{},"f:partition":{}},"f:type":{}},"f:volumeClaimTemplates":{}}},"manager":"helm","operation":"Update","time":"<time-step-6>"}],"name":"kept","namespace":"shop","uid":"<uid-13>"},"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Delete","whenScaled":"Retain"},"podManagementPolicy":"OrderedReady","replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"a":"b"}},"serviceName":"","template":{"metadata":{"labels":{"a":"b"}},"spec":{"containers":[{"image":"web","imagePullPolicy":"Always","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}},"updateStrategy":{"rollingUpdate":{"partition":0},"type":"RollingUpdate"},"volumeClaimTemplates":[{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"storageClassName":"none","volumeMode":"Filesystem"},"status":{"phase":"Pending"}}]}}}
          {"name":["example.com/v1","Widget","shop","kept"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"lookalikes","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-6>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{".":{},"f:names":{".":{},"f:kind":{}},"f:volumeClaimTemplates":{}}},"manager":"helm","operation":"Update","time":"<time-step-6>"}],"name":"kept","namespace":"shop","uid":"<uid-14>"},"spec":{"names":{"kind":"ConfigMap"},"volumeClaimTemplates":[{"metadata":{"name":"data"}}]}}}
          {"name":["v1","ServiceAccount","shop","hook-of-rollbacks"],"object":{}}
          {"name":["v1","ConfigMap","shop","hook-removes-its-object"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"post-install,pre-delete","helm.sh/hook-delete-policy":"before-hook-creation"},"creationTimestamp":"<time-step-6>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{},"f:helm.sh/hook-delete-policy":{}}}},"manager":"helm","operation":"Update","time":"<time-step-6>"}],"name":"hook-removes-its-object","namespace":"shop","uid":"<uid-15>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.lookalikes.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-6>","labels":{"modifiedAt":"<time-step-6>","name":"lookalikes","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-6>"}],"name":"sh.helm.release.v1.lookalikes.v1","namespace":"shop","uid":"<uid-16>"},"type":"helm.sh/release.v1"}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.lookalikes.v2"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-5>"}}}
      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &install-2 |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-14>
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
          item 0 {"metadata":{"name":"data-kept-0","namespace":"shop","uid":"<uid-17>"},"spec":{}}
          item 0 {"metadata":{"deletionTimestamp":"<time-step-10>","name":"data-kept-1","namespace":"shop","uid":"<uid-18>"},"spec":{}}
      MANIFEST:

  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template living ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: "helm get all lookalikes --namespace=shop '--template={{with .Release.Chart}}{{if .Metadata.Dependencies}}# has subcharts{{end}}{{range .CRDObjects}}\n---\n{{printf \"%s\" .File.Data}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-14>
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
          item 0 {"metadata":{"name":"data-kept-0","namespace":"shop","uid":"<uid-17>"},"spec":{}}
          item 0 {"metadata":{"deletionTimestamp":"<time-step-10>","name":"data-kept-1","namespace":"shop","uid":"<uid-18>"},"spec":{}}
          item 1 {"metadata":{"name":"sh.helm.release.v1.empty.v1","namespace":"shop","uid":"<uid-19>"}}
          item 1 {"metadata":{"name":"sh.helm.release.v1.history.v1","namespace":"shop","uid":"<uid-20>"}}
          item 1 {"metadata":{"name":"sh.helm.release.v1.locks-itself-out.v1","namespace":"shop","uid":"<uid-21>"}}
          item 1 {"metadata":{"name":"sh.helm.release.v1.lookalikes.v1","namespace":"shop","uid":"<uid-16>"}}
          item 1 {"metadata":{"name":"sh.helm.release.v1.next-revision-damaged.v1","namespace":"shop","uid":"<uid-6>"}}
          item 1 {"metadata":{"name":"sh.helm.release.v1.next-revision-damaged.v2","namespace":"shop","uid":"<uid-7>"}}
          item 1 {"metadata":{"name":"sh.helm.release.v1.one-owner.v1","namespace":"shop","uid":"<uid-22>"}}
          item 1 {"metadata":{"name":"sh.helm.release.v1.one-owner.v2","namespace":"shop","uid":"<uid-3>"}}
          item 1 {"metadata":{"name":"sh.helm.release.v1.others.v1","namespace":"shop","uid":"<uid-23>"}}
          item 2 {"metadata":{"name":"foreign-owner","namespace":"shop","uid":"<uid-8>"}}
          item 2 {"metadata":{"name":"hook-removes-its-object","namespace":"shop","uid":"<uid-15>"}}
          item 2 {"metadata":{"name":"kept-but-for-its-hook","namespace":"shop","uid":"<uid-12>"}}
          item 2 {"metadata":{"name":"kept-child","namespace":"shop","ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"only-owner","uid":"<uid-1>"}],"uid":"<uid-2>"}}
          item 2 {"metadata":{"name":"kept-with-foreign-owner","namespace":"shop","ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"foreign-owner","uid":"<uid-8>"}],"uid":"<uid-11>"}}
          item 2 {"metadata":{"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}
          item 2 {"metadata":{"name":"loses-its-label","namespace":"shop","uid":"<uid-10>"}}
          item 2 {"metadata":{"name":"only-owner","namespace":"shop","uid":"<uid-1>"}}
          item 2 {"metadata":{"name":"shop","namespace":"shop","uid":"<uid-9>"}}
          item 2 {"metadata":{"name":"unverified","namespace":"shop","uid":"<uid-24>"}}
          item 4 {"metadata":{"name":"kept","namespace":"shop","uid":"<uid-13>"}}
      MANIFEST:

  - run: "helm get all lookalikes --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get-3
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *install
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *install-2
  - run: helm uninstall lookalikes --namespace=shop --keep-history --timeout=570s
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      These resources were kept due to the resource policy:
      [StatefulSet] kept
      [ConfigMap] kept-with-foreign-owner
      [ConfigMap] kept-but-for-its-hook

      release "lookalikes" uninstalled
  - run: helm install sluiceway-live <tmp>/deleted --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-14>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: deleted/templates/status.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: status, annotations: {helm.sh/hook: test}}
      data:
        found: |
          list {}
          list {}
          list {}
          list {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"annotations":{"meta.helm.sh/release-name":"others","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","deletionGracePeriodSeconds":0,"deletionTimestamp":"<time-step-10>","finalizers":["example.com/hold"],"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"data-kept-1","namespace":"shop","uid":"<uid-18>"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"storageClassName":"none","volumeMode":"Filesystem"},"status":{"phase":"Pending"}}
      MANIFEST:

- deploy: locks-itself-out
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: "helm get all locks-itself-out --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &get-4 |+
      deployed 1 {  }
      ---
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: unverified
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: reader
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: Role
        name: reader
      subjects:
      - apiGroup: rbac.authorization.k8s.io
        kind: User
        name: operator

  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &install-3 |
      Error: INSTALLATION FAILED: template: live/templates/live.yaml:33:7: executing "live/templates/live.yaml" at <include "one" (set $all "number" 4)>: error calling include: template: live/templates/live.yaml:5:13: executing "one" at <lookup (index $name 0) (index $name 1) (index $name 2) (index $name 3)>: error calling lookup: configmaps "kube-root-ca.crt" is forbidden: User "operator" cannot get resource "configmaps" in API group "" in the namespace "shop"
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &install-4 |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-15>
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
          {"name":["v1","ConfigMap","shop","unverified"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"locks-itself-out","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-9>"}],"name":"unverified","namespace":"shop","uid":"<uid-24>"}}}
          {"name":["rbac.authorization.k8s.io/v1","RoleBinding","shop","reader"],"object":{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"RoleBinding","metadata":{"annotations":{"meta.helm.sh/release-name":"locks-itself-out","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"rbac.authorization.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:roleRef":{},"f:subjects":{}},"manager":"helm","operation":"Update","time":"<time-step-9>"}],"name":"reader","namespace":"shop","uid":"<uid-25>"},"roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"Role","name":"reader"},"subjects":[{"apiGroup":"rbac.authorization.k8s.io","kind":"User","name":"operator"}]}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.locks-itself-out.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-9>","labels":{"modifiedAt":"<time-step-9>","name":"locks-itself-out","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-9>"}],"name":"sh.helm.release.v1.locks-itself-out.v1","namespace":"shop","uid":"<uid-21>"},"type":"helm.sh/release.v1"}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.locks-itself-out.v2"],"object":{}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-5>"}}}
      MANIFEST:

  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template living ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: "helm get all locks-itself-out --namespace=shop '--template={{with .Release.Chart}}{{if .Metadata.Dependencies}}# has subcharts{{end}}{{range .CRDObjects}}\n---\n{{printf \"%s\" .File.Data}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: "helm get all locks-itself-out --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get-4
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *install-3
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *install-4
  - run: helm uninstall locks-itself-out --namespace=shop --keep-history
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      release "locks-itself-out" uninstalled
  - run: helm install sluiceway-live <tmp>/deleted --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: deleted/templates/status.yaml:9:13: executing "deleted/templates/status.yaml" at <lookup (index . 0) (index . 1) (index . 2) (index . 3)>: error calling lookup: configmaps "unverified" is forbidden: User "operator" cannot get resource "configmaps" in API group "" in the namespace "shop"
- deploy: uninstalled-meanwhile
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: "helm get all empty --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get-2
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-16>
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
          {"name":["v1","Secret","shop","sh.helm.release.v1.empty.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"history","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm","name":"empty","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"helm","operation":"Update","time":"<time-step-3>"}],"name":"sh.helm.release.v1.empty.v1","namespace":"shop","uid":"<uid-19>"},"type":"helm.sh/release.v1"}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.empty.v2"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-5>"}}}
      MANIFEST:

  - run: "helm get all empty --namespace=shop '--template={{with .Release.Chart}}{{if .Metadata.Dependencies}}# has subcharts{{end}}{{range .CRDObjects}}\n---\n{{printf \"%s\" .File.Data}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: "helm get all empty --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      uninstalled 1 {  }
      ---

  - run: helm history empty --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"2020-01-01T00:00:00Z","status":"uninstalled","chart":"cases-1.0.0","app_version":"","description":"Uninstallation complete"}]
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-16>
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
          {"name":["v1","Secret","shop","sh.helm.release.v1.empty.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm","modifiedAt":"<time-step-16>","name":"empty","owner":"helm","status":"uninstalled","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{},"f:metadata":{"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{},"f:name":{},"f:owner":{},"f:version":{}}},"f:type":{}},"manager":"helm","operation":"Update","time":"<time-step-3>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:release":{}},"f:metadata":{"f:labels":{"f:modifiedAt":{},"f:status":{}}}},"manager":"Helm","operation":"Update","time":"<time-step-16>"}],"name":"sh.helm.release.v1.empty.v1","namespace":"shop","uid":"<uid-19>"},"type":"helm.sh/release.v1"}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.empty.v2"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-5>"}}}
      MANIFEST:

- deploy: installed-again-meanwhile
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: "helm get all empty --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &get-5 |+
      deployed 2 {  }
      ---

  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &install-5 |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-18>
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
          {"name":["v1","Secret","shop","sh.helm.release.v1.empty.v2"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-17>","labels":{"modifiedAt":"<time-step-17>","name":"empty","owner":"helm","status":"deployed","version":"2"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-17>"}],"name":"sh.helm.release.v1.empty.v2","namespace":"shop","uid":"<uid-26>"},"type":"helm.sh/release.v1"}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.empty.v3"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-5>"}}}
      MANIFEST:

  - run: "helm get all empty --namespace=shop '--template={{with .Release.Chart}}{{if .Metadata.Dependencies}}# has subcharts{{end}}{{range .CRDObjects}}\n---\n{{printf \"%s\" .File.Data}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: "helm get all empty --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get-5
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *install-5
  - run: helm uninstall empty --namespace=shop --keep-history
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &uninstall |
      release "empty" uninstalled
  - run: helm history empty --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"2020-01-01T00:00:00Z","status":"superseded","chart":"cases-1.0.0","app_version":"","description":"superseded by new release"},{"revision":2,"updated":"<time-step-17>","status":"superseded","chart":"cases-1.0.0","app_version":"","description":"superseded by new release"},{"revision":3,"updated":"<time-step-18>","status":"deployed","chart":"cases-1.0.0","app_version":"","description":"Install complete"}]
- deploy: forgotten-meanwhile
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: "helm get all empty --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &get-6 |+
      deployed 3 {  }
      ---

  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &install-6 |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-19>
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
          {"name":["v1","Secret","shop","sh.helm.release.v1.empty.v3"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-18>","labels":{"modifiedAt":"<time-step-18>","name":"empty","owner":"helm","status":"deployed","version":"3"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-18>"}],"name":"sh.helm.release.v1.empty.v3","namespace":"shop","uid":"<uid-27>"},"type":"helm.sh/release.v1"}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.empty.v4"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-5>"}}}
      MANIFEST:

  - run: "helm get all empty --namespace=shop '--template={{with .Release.Chart}}{{if .Metadata.Dependencies}}# has subcharts{{end}}{{range .CRDObjects}}\n---\n{{printf \"%s\" .File.Data}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: "helm get all empty --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get-6
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *install-6
  - run: helm uninstall empty --namespace=shop --keep-history
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *uninstall
  - run: helm history empty --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: release: not found

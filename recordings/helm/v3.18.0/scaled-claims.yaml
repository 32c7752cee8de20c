format: 2
scenario: scaled-claims
description: After a failed install, a chart scales StatefulSets down. Each is named after why it loses a claim or keeps it, which a rule must know. The release `live` creates the objects as hooks.
repository: octo-org/shop
cluster: local
versions: {helm: v3.18.0, helm-diff: v3.15.11, server: v1.34.4}
digest: sha256:e159742c3c687dcb73232a0534605d6f94b0f1e9bf674c4767e1d547a1844186
scenario_digest: sha256:04b223585d56054abcdaa47c3c2eff2d
steps:
- preview: preview
  files:
    cases/Chart.yaml: |
      {apiVersion: v2, name: cases, version: 1.0.0}
    cases/objects.yaml: |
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
    cases/templates/_sets.tpl: |
      {{- define "claim" }}{storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}{{ end }}
      {{- define "set" }}kind: StatefulSet, name: {{ first . }}, metadata: {namespace: default, labels: {app.kubernetes.io/managed-by: Helm}, annotations: {meta.helm.sh/release-name: scaled, meta.helm.sh/release-namespace: shop}}, spec: { {{ last . }}, volumeClaimTemplates: [{metadata: {name: data}, spec: {{ template "claim" }} }], selector: {matchLabels: {a: {{ first . }} }}, template: {metadata: {labels: {a: {{ first . }} }}, spec: {serviceAccountName: none, containers: [{name: web, image: web}]}}}{{ end }}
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
        tool: helm
        protect:
        - PersistentVolumeClaim
        options:
          release: scaled
          namespace: shop
          chart: ./
          ignoreDifferences:
          - kind: StatefulSet
            name: ignores-replicas
            paths:
            - spec.replicas
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: |-
      v3.18.0
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      v3.18.0
  - run: "helm get all scaled --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      failed 1 {  }
      ---
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: ignores-replicas
        namespace: default
      spec:
        replicas: 2
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: drops-its-policy
        namespace: default
      spec:
        persistentVolumeClaimRetentionPolicy:
          whenScaled: Delete
        replicas: 2
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: policy-by-hand
        namespace: default
      spec:
        replicas: 2
      ---
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: changed

  - run: helm history scaled --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"2020-01-01T00:00:00Z","status":"failed","chart":"cases-1.0.0","app_version":"","description":""}]
  - run: helm install sluiceway-live <tmp>/jobs --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-9>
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
          list {"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"scaled","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"changed","namespace":"shop","uid":"<uid-1>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-1>"}},"suspend":true,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-1>","batch.kubernetes.io/job-name":"changed","controller-uid":"<uid-1>","job-name":"changed"}},"spec":{"containers":[{"image":"work","imagePullPolicy":"Always","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job suspended","reason":"JobSuspended","status":"True","type":"Suspended"}],"ready":0,"terminating":0,"uncountedTerminatedPods":{}}}
      MANIFEST:

  - run: helm template scaled ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        annotations:
          meta.helm.sh/release-name: scaled
          meta.helm.sh/release-namespace: shop
        labels:
          app.kubernetes.io/managed-by: Helm
        name: ignores-replicas
        namespace: default
      spec:
        persistentVolumeClaimRetentionPolicy:
          whenScaled: Delete
        replicas: 1
        selector:
          matchLabels:
            a: ignores-replicas
        template:
          metadata:
            labels:
              a: ignores-replicas
          spec:
            containers:
            - image: web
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
        annotations:
          meta.helm.sh/release-name: scaled
          meta.helm.sh/release-namespace: shop
        labels:
          app.kubernetes.io/managed-by: Helm
        name: drops-its-policy
        namespace: default
      spec:
        replicas: 1
        selector:
          matchLabels:
            a: drops-its-policy
        template:
          metadata:
            labels:
              a: drops-its-policy
          spec:
            containers:
            - image: web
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
        annotations:
          meta.helm.sh/release-name: scaled
          meta.helm.sh/release-namespace: shop
        labels:
          app.kubernetes.io/managed-by: Helm
        name: policy-by-hand
        namespace: default
      spec:
        replicas: 1
        selector:
          matchLabels:
            a: policy-by-hand
        template:
          metadata:
            labels:
              a: policy-by-hand
          spec:
            containers:
            - image: web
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
        annotations:
          meta.helm.sh/release-name: scaled
          meta.helm.sh/release-namespace: shop
        labels:
          app.kubernetes.io/managed-by: Helm
        name: taken-over
        namespace: default
      spec:
        persistentVolumeClaimRetentionPolicy:
          whenScaled: Delete
        replicas: 1
        selector:
          matchLabels:
            a: taken-over
        template:
          metadata:
            labels:
              a: taken-over
          spec:
            containers:
            - image: web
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
      apiVersion: batch/v1
      kind: Job
      metadata:
        labels:
          a: b
        name: changed
      spec:
        suspend: true
        template:
          spec:
            containers:
            - image: work
              name: work
            restartPolicy: Never
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-9>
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
          {"name":["apps/v1","StatefulSet","default","ignores-replicas"],"object":{"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{"helm.sh/hook":"pre-install","meta.helm.sh/release-name":"scaled","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:persistentVolumeClaimRetentionPolicy":{".":{},"f:whenDeleted":{},"f:whenScaled":{}},"f:podManagementPolicy":{},"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{".":{},"f:a":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:serviceAccount":{},"f:serviceAccountName":{},"f:terminationGracePeriodSeconds":{}}},"f:updateStrategy":{"f:rollingUpdate":{".":{},"f:partition":{}},"f:type":{}},"f:volumeClaimTemplates":{}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"ignores-replicas","namespace":"default","uid":"<uid-2>"},"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Retain","whenScaled":"Delete"},"podManagementPolicy":"OrderedReady","replicas":2,"revisionHistoryLimit":10,"selector":{"matchLabels":{"a":"ignores-replicas"}},"serviceName":"","template":{"metadata":{"labels":{"a":"ignores-replicas"}},"spec":{"containers":[{"image":"web","imagePullPolicy":"Always","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}},"updateStrategy":{"rollingUpdate":{"partition":0},"type":"RollingUpdate"},"volumeClaimTemplates":[{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"storageClassName":"none","volumeMode":"Filesystem"},"status":{"phase":"Pending"}}]}}}
          {"name":["apps/v1","StatefulSet","default","drops-its-policy"],"object":{"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{"helm.sh/hook":"pre-install","meta.helm.sh/release-name":"scaled","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:persistentVolumeClaimRetentionPolicy":{".":{},"f:whenDeleted":{},"f:whenScaled":{}},"f:podManagementPolicy":{},"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{".":{},"f:a":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:serviceAccount":{},"f:serviceAccountName":{},"f:terminationGracePeriodSeconds":{}}},"f:updateStrategy":{"f:rollingUpdate":{".":{},"f:partition":{}},"f:type":{}},"f:volumeClaimTemplates":{}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"drops-its-policy","namespace":"default","uid":"<uid-3>"},"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Retain","whenScaled":"Delete"},"podManagementPolicy":"OrderedReady","replicas":2,"revisionHistoryLimit":10,"selector":{"matchLabels":{"a":"drops-its-policy"}},"serviceName":"","template":{"metadata":{"labels":{"a":"drops-its-policy"}},"spec":{"containers":[{"image":"web","imagePullPolicy":"Always","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}},"updateStrategy":{"rollingUpdate":{"partition":0},"type":"RollingUpdate"},"volumeClaimTemplates":[{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"storageClassName":"none","volumeMode":"Filesystem"},"status":{"phase":"Pending"}}]}}}
          {"name":["apps/v1","StatefulSet","default","policy-by-hand"],"object":{"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{"helm.sh/hook":"pre-install","meta.helm.sh/release-name":"scaled","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:persistentVolumeClaimRetentionPolicy":{".":{},"f:whenDeleted":{},"f:whenScaled":{}},"f:podManagementPolicy":{},"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{".":{},"f:a":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:serviceAccount":{},"f:serviceAccountName":{},"f:terminationGracePeriodSeconds":{}}},"f:updateStrategy":{"f:rollingUpdate":{".":{},"f:partition":{}},"f:type":{}},"f:volumeClaimTemplates":{}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"policy-by-hand","namespace":"default","uid":"<uid-4>"},"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Retain","whenScaled":"Delete"},"podManagementPolicy":"OrderedReady","replicas":2,"revisionHistoryLimit":10,"selector":{"matchLabels":{"a":"policy-by-hand"}},"serviceName":"","template":{"metadata":{"labels":{"a":"policy-by-hand"}},"spec":{"containers":[{"image":"web","imagePullPolicy":"Always","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}},"updateStrategy":{"rollingUpdate":{"partition":0},"type":"RollingUpdate"},"volumeClaimTemplates":[{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"storageClassName":"none","volumeMode":"Filesystem"},"status":{"phase":"Pending"}}]}}}
          {"name":["apps/v1","StatefulSet","default","taken-over"],"object":{"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{"helm.sh/hook":"pre-install","meta.helm.sh/release-name":"scaled","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:persistentVolumeClaimRetentionPolicy":{".":{},"f:whenDeleted":{},"f:whenScaled":{}},"f:podManagementPolicy":{},"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{".":{},"f:a":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:serviceAccount":{},"f:serviceAccountName":{},"f:terminationGracePeriodSeconds":{}}},"f:updateStrategy":{"f:rollingUpdate":{".":{},"f:partition":{}},"f:type":{}},"f:volumeClaimTemplates":{}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"taken-over","namespace":"default","uid":"<uid-5>"},"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Retain","whenScaled":"Delete"},"podManagementPolicy":"OrderedReady","replicas":2,"revisionHistoryLimit":10,"selector":{"matchLabels":{"a":"taken-over"}},"serviceName":"","template":{"metadata":{"labels":{"a":"taken-over"}},"spec":{"containers":[{"image":"web","imagePullPolicy":"Always","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}},"updateStrategy":{"rollingUpdate":{"partition":0},"type":"RollingUpdate"},"volumeClaimTemplates":[{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"storageClassName":"none","volumeMode":"Filesystem"},"status":{"phase":"Pending"}}]}}}
          {"name":["batch/v1","Job","shop","changed"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"scaled","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:backoffLimit":{},"f:completionMode":{},"f:completions":{},"f:manualSelector":{},"f:parallelism":{},"f:podReplacementPolicy":{},"f:suspend":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:terminationGracePeriodSeconds":{}}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"},{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{}}}},"manager":"kubectl-annotate","operation":"Update","time":"<time-step-6>"}],"name":"changed","namespace":"shop","uid":"<uid-1>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-1>"}},"suspend":true,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-1>","batch.kubernetes.io/job-name":"changed","controller-uid":"<uid-1>","job-name":"changed"}},"spec":{"containers":[{"image":"work","imagePullPolicy":"Always","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["v1","PersistentVolumeClaim","default","data-drops-its-policy-0"],"object":{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"creationTimestamp":"<time-step-5>","finalizers":["kubernetes.io/pvc-protection"],"labels":{"a":"drops-its-policy"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:labels":{".":{},"f:a":{}}},"f:spec":{"f:accessModes":{},"f:resources":{"f:requests":{".":{},"f:storage":{}}},"f:storageClassName":{},"f:volumeMode":{}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-5>"}],"name":"data-drops-its-policy-0","namespace":"default","uid":"<uid-6>"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"storageClassName":"none","volumeMode":"Filesystem"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.scaled.v2"],"object":{}}
      MANIFEST:

  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-9>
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
          item 0 {"metadata":{"name":"data-drops-its-policy-0","namespace":"default","uid":"<uid-6>"},"spec":{}}
          item 0 {"metadata":{"name":"data-drops-its-policy-1","namespace":"default","uid":"<uid-8>"},"spec":{}}
          item 0 {"metadata":{"name":"data-ignores-replicas-0","namespace":"default","uid":"<uid-9>"},"spec":{}}
          item 0 {"metadata":{"name":"data-ignores-replicas-1","namespace":"default","uid":"<uid-10>"},"spec":{}}
          item 0 {"metadata":{"name":"data-policy-by-hand-0","namespace":"default","uid":"<uid-11>"},"spec":{}}
          item 0 {"metadata":{"name":"data-policy-by-hand-1","namespace":"default","uid":"<uid-12>"},"spec":{}}
          item 0 {"metadata":{"name":"data-taken-over-0","namespace":"default","uid":"<uid-13>"},"spec":{}}
          item 0 {"metadata":{"name":"data-taken-over-1","namespace":"default","uid":"<uid-14>"},"spec":{}}
      MANIFEST:

  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-9>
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
          item 1 {"metadata":{"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-15>"}}
          item 2 {"metadata":{"name":"kubernetes","namespace":"default","uid":"<uid-16>"}}
          item 3 {"metadata":{"name":"drops-its-policy","namespace":"default","uid":"<uid-3>"}}
          item 3 {"metadata":{"name":"ignores-replicas","namespace":"default","uid":"<uid-2>"}}
          item 3 {"metadata":{"name":"policy-by-hand","namespace":"default","uid":"<uid-4>"}}
          item 3 {"metadata":{"name":"taken-over","namespace":"default","uid":"<uid-5>"}}
      MANIFEST:


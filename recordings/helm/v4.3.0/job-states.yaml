format: 2
scenario: job-states
description: Releases have Jobs that run, have failed or are dropped, and custom objects. Each is named after what it waits for. A Job's service account is missing, so it has no pod and stays as it is.
repository: octo-org/shop
cluster: local
versions: {helm: v4.3.0, helm-diff: v3.15.11, server: v1.37.2}
digest: sha256:2d85906fbb5814b3237089f9246965ca8ea80a4efc6ba3c9eda012fbb52b5054
scenario_digest: sha256:66bd6e5479228a47cb89105365b0b80a
steps:
- preview: preview
  files:
    cases/Chart.yaml: |
      {apiVersion: v2, name: cases, version: 1.0.0}
    cases/objects.yaml: |
      shared:
        - &running {template: {spec: {restartPolicy: Never, serviceAccountName: none, containers: [{name: work, image: "work:1"}]}}}
        - &failing {<<: *running, activeDeadlineSeconds: 1}
        - &web {replicas: 0, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1"}]}}}
      no-wait:
        - {kind: Job, name: failed, spec: *failing}
        - {kind: Job, name: runs-beside, spec: *running}
        - {only: install, kind: Job, name: failed-and-dropped, spec: *failing}
        - {only: install, kind: Job, name: failed-and-becomes-a-test, spec: *failing}
        - {only: upgrade, kind: Job, name: failed-and-becomes-a-test, hook: test, spec: *failing}
      for-jobs:
        - {kind: Job, name: runs, spec: *running}
      by-default:
        - {kind: Job, name: still-runs, spec: *running}
        - {only: upgrade, kind: Job, name: new, spec: {<<: *running, ttlSecondsAfterFinished: 60}}
        - {kind: Widget, name: unchanged}
        - {only: install, kind: Widget, name: changed, spec: {a: one}}
        - {only: upgrade, kind: Widget, name: changed, spec: {a: two}}
        - {kind: Deployment, name: web, spec: *web}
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
        name: no-wait
        tool: helm
        options:
          release: no-wait
          namespace: shop
          chart: ./
          wait: false
      - path: cases
        name: for-jobs
        tool: helm
        options:
          release: for-jobs
          namespace: shop
          chart: ./
          waitForJobs: true
      - path: cases
        name: by-default
        tool: helm
        deployTimeout: 20
        options:
          release: by-default
          namespace: shop
          chart: ./
          timeout: 10
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: &version |-
      v4.3.0
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &version-2 |
      v4.3.0
  - run: "helm get all by-default --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &get |+
      deployed 1 {  }
      ---
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 0
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
            - image: web:1
              name: web

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: still-runs
      spec:
        template:
          spec:
            containers:
            - image: work:1
              name: work
            restartPolicy: Never
            serviceAccountName: none

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: unchanged

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: changed
      spec:
        a: one


  - run: helm install sluiceway-live <tmp>/jobs --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-9>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: jobs/templates/status.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: status, annotations: {helm.sh/hook: test}}
      data:
        found: |
          list {"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"still-runs","namespace":"shop","uid":"<uid-1>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-1>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-1>","batch.kubernetes.io/job-name":"still-runs","controller-uid":"<uid-1>","job-name":"still-runs"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"ready":0,"startTime":"<time-step-7>","terminating":0,"uncountedTerminatedPods":{}}}

      MANIFEST:

  - run: helm template by-default ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 0
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
            - image: web:1
              name: web

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: still-runs
      spec:
        template:
          spec:
            containers:
            - image: work:1
              name: work
            restartPolicy: Never
            serviceAccountName: none

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: new
      spec:
        template:
          spec:
            containers:
            - image: work:1
              name: work
            restartPolicy: Never
            serviceAccountName: none
        ttlSecondsAfterFinished: 60

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: unchanged

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: changed
      spec:
        a: two
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-9>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["apps/v1","Deployment","shop","web"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"1","meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-7>"}],"name":"web","namespace":"shop","uid":"<uid-2>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["batch/v1","Job","shop","still-runs"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:name":{}}},"f:restartPolicy":{},"f:serviceAccountName":{}}}}},"manager":"helm","operation":"Apply","time":"<time-step-7>"}],"name":"still-runs","namespace":"shop","uid":"<uid-1>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-1>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-1>","batch.kubernetes.io/job-name":"still-runs","controller-uid":"<uid-1>","job-name":"still-runs"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}}}}
          {"name":["batch/v1","Job","shop","new"],"object":{}}
          {"name":["example.com/v1","Widget","shop","unchanged"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-7>"}],"name":"unchanged","namespace":"shop","uid":"<uid-3>"}}}
          {"name":["example.com/v1","Widget","shop","changed"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{".":{},"f:a":{}}},"manager":"helm","operation":"Apply","time":"<time-step-7>"}],"name":"changed","namespace":"shop","uid":"<uid-4>"},"spec":{"a":"one"}}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","widgets.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:conversion":{".":{},"f:strategy":{}},"f:group":{},"f:names":{"f:kind":{},"f:listKind":{},"f:plural":{},"f:singular":{}},"f:scope":{},"f:versions":{}}},"manager":"kubectl-create","operation":"Update","time":"<time-step-2>"}],"name":"widgets.example.com","uid":"<uid-5>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Widget","listKind":"WidgetList","plural":"widgets","singular":"widget"},"scope":"Namespaced","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}},"served":true,"storage":true}]}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.by-default.v2"],"object":{}}

      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all for-jobs --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &get-2 |+
      deployed 1 {  }
      ---
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: runs
      spec:
        template:
          spec:
            containers:
            - image: work:1
              name: work
            restartPolicy: Never
            serviceAccountName: none


  - run: helm install sluiceway-live <tmp>/jobs --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-9>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: jobs/templates/status.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: status, annotations: {helm.sh/hook: test}}
      data:
        found: |
          list {"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"for-jobs","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-6>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"runs","namespace":"shop","uid":"<uid-7>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-7>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-7>","batch.kubernetes.io/job-name":"runs","controller-uid":"<uid-7>","job-name":"runs"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"ready":0,"startTime":"<time-step-6>","terminating":0,"uncountedTerminatedPods":{}}}

      MANIFEST:

  - run: helm template for-jobs ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-2 |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: runs
      spec:
        template:
          spec:
            containers:
            - image: work:1
              name: work
            restartPolicy: Never
            serviceAccountName: none
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all no-wait --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &get-3 |+
      deployed 1 {  }
      ---
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: failed
      spec:
        activeDeadlineSeconds: 1
        template:
          spec:
            containers:
            - image: work:1
              name: work
            restartPolicy: Never
            serviceAccountName: none

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: runs-beside
      spec:
        template:
          spec:
            containers:
            - image: work:1
              name: work
            restartPolicy: Never
            serviceAccountName: none

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: failed-and-dropped
      spec:
        activeDeadlineSeconds: 1
        template:
          spec:
            containers:
            - image: work:1
              name: work
            restartPolicy: Never
            serviceAccountName: none

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: failed-and-becomes-a-test
      spec:
        activeDeadlineSeconds: 1
        template:
          spec:
            containers:
            - image: work:1
              name: work
            restartPolicy: Never
            serviceAccountName: none


  - run: helm install sluiceway-live <tmp>/jobs --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-9>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: jobs/templates/status.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: status, annotations: {helm.sh/hook: test}}
      data:
        found: |
          list {"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"failed","namespace":"shop","uid":"<uid-8>"},"spec":{"activeDeadlineSeconds":1,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-8>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-8>","batch.kubernetes.io/job-name":"failed","controller-uid":"<uid-8>","job-name":"failed"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-5>","terminating":0,"uncountedTerminatedPods":{}}}
          list {"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"failed-and-becomes-a-test","namespace":"shop","uid":"<uid-9>"},"spec":{"activeDeadlineSeconds":1,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-9>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-9>","batch.kubernetes.io/job-name":"failed-and-becomes-a-test","controller-uid":"<uid-9>","job-name":"failed-and-becomes-a-test"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-5>","terminating":0,"uncountedTerminatedPods":{}}}
          list {"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"failed-and-dropped","namespace":"shop","uid":"<uid-10>"},"spec":{"activeDeadlineSeconds":1,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-10>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-10>","batch.kubernetes.io/job-name":"failed-and-dropped","controller-uid":"<uid-10>","job-name":"failed-and-dropped"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-5>","terminating":0,"uncountedTerminatedPods":{}}}
          list {"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"runs-beside","namespace":"shop","uid":"<uid-11>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-11>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-11>","batch.kubernetes.io/job-name":"runs-beside","controller-uid":"<uid-11>","job-name":"runs-beside"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"ready":0,"startTime":"<time-step-5>","terminating":0,"uncountedTerminatedPods":{}}}

      MANIFEST:

  - run: helm template no-wait ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: failed
      spec:
        activeDeadlineSeconds: 1
        template:
          spec:
            containers:
            - image: work:1
              name: work
            restartPolicy: Never
            serviceAccountName: none

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: runs-beside
      spec:
        template:
          spec:
            containers:
            - image: work:1
              name: work
            restartPolicy: Never
            serviceAccountName: none
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        annotations:
          helm.sh/hook: test
        name: failed-and-becomes-a-test
      spec:
        activeDeadlineSeconds: 1
        template:
          spec:
            containers:
            - image: work:1
              name: work
            restartPolicy: Never
            serviceAccountName: none

  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-9>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["batch/v1","Job","shop","failed"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:activeDeadlineSeconds":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:name":{}}},"f:restartPolicy":{},"f:serviceAccountName":{}}}}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"failed","namespace":"shop","uid":"<uid-8>"},"spec":{"activeDeadlineSeconds":1,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-8>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-8>","batch.kubernetes.io/job-name":"failed","controller-uid":"<uid-8>","job-name":"failed"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-5>","terminating":0,"uncountedTerminatedPods":{}}}}
          {"name":["batch/v1","Job","shop","runs-beside"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:name":{}}},"f:restartPolicy":{},"f:serviceAccountName":{}}}}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"runs-beside","namespace":"shop","uid":"<uid-11>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-11>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-11>","batch.kubernetes.io/job-name":"runs-beside","controller-uid":"<uid-11>","job-name":"runs-beside"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}}}}
          {"name":["batch/v1","Job","shop","failed-and-dropped"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:activeDeadlineSeconds":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:name":{}}},"f:restartPolicy":{},"f:serviceAccountName":{}}}}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"failed-and-dropped","namespace":"shop","uid":"<uid-10>"},"spec":{"activeDeadlineSeconds":1,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-10>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-10>","batch.kubernetes.io/job-name":"failed-and-dropped","controller-uid":"<uid-10>","job-name":"failed-and-dropped"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-5>","terminating":0,"uncountedTerminatedPods":{}}}}
          {"name":["batch/v1","Job","shop","failed-and-becomes-a-test"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:activeDeadlineSeconds":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:name":{}}},"f:restartPolicy":{},"f:serviceAccountName":{}}}}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"failed-and-becomes-a-test","namespace":"shop","uid":"<uid-9>"},"spec":{"activeDeadlineSeconds":1,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-9>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-9>","batch.kubernetes.io/job-name":"failed-and-becomes-a-test","controller-uid":"<uid-9>","job-name":"failed-and-becomes-a-test"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-5>","terminating":0,"uncountedTerminatedPods":{}}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.no-wait.v2"],"object":{}}

      MANIFEST:

  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template by-default ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template for-jobs ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-2
- deploy: deploy
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all by-default --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: helm install sluiceway-live <tmp>/jobs --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-10>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: jobs/templates/status.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: status, annotations: {helm.sh/hook: test}}
      data:
        found: |
          list {"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"still-runs","namespace":"shop","uid":"<uid-1>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-1>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-1>","batch.kubernetes.io/job-name":"still-runs","controller-uid":"<uid-1>","job-name":"still-runs"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"ready":0,"startTime":"<time-step-7>","terminating":0,"uncountedTerminatedPods":{}}}

      MANIFEST:

  - run: helm template by-default ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-10>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["apps/v1","Deployment","shop","web"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"1","meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-7>"}],"name":"web","namespace":"shop","uid":"<uid-2>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["batch/v1","Job","shop","still-runs"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:name":{}}},"f:restartPolicy":{},"f:serviceAccountName":{}}}}},"manager":"helm","operation":"Apply","time":"<time-step-7>"}],"name":"still-runs","namespace":"shop","uid":"<uid-1>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-1>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-1>","batch.kubernetes.io/job-name":"still-runs","controller-uid":"<uid-1>","job-name":"still-runs"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}}}}
          {"name":["batch/v1","Job","shop","new"],"object":{}}
          {"name":["example.com/v1","Widget","shop","unchanged"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-7>"}],"name":"unchanged","namespace":"shop","uid":"<uid-3>"}}}
          {"name":["example.com/v1","Widget","shop","changed"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{".":{},"f:a":{}}},"manager":"helm","operation":"Apply","time":"<time-step-7>"}],"name":"changed","namespace":"shop","uid":"<uid-4>"},"spec":{"a":"one"}}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","widgets.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:conversion":{".":{},"f:strategy":{}},"f:group":{},"f:names":{"f:kind":{},"f:listKind":{},"f:plural":{},"f:singular":{}},"f:scope":{},"f:versions":{}}},"manager":"kubectl-create","operation":"Update","time":"<time-step-2>"}],"name":"widgets.example.com","uid":"<uid-5>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Widget","listKind":"WidgetList","plural":"widgets","singular":"widget"},"scope":"Namespaced","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}},"served":true,"storage":true}]}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.by-default.v2"],"object":{}}

      MANIFEST:

  - run: helm template by-default ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm history by-default --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"<time-step-7>","status":"deployed","chart":"cases-1.0.0","app_version":"","description":"Install complete"}]
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-10>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["apps/v1","Deployment","shop","web"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"1","meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-7>"}],"name":"web","namespace":"shop","uid":"<uid-2>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["batch/v1","Job","shop","still-runs"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:name":{}}},"f:restartPolicy":{},"f:serviceAccountName":{}}}}},"manager":"helm","operation":"Apply","time":"<time-step-7>"}],"name":"still-runs","namespace":"shop","uid":"<uid-1>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-1>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-1>","batch.kubernetes.io/job-name":"still-runs","controller-uid":"<uid-1>","job-name":"still-runs"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}}}}
          {"name":["batch/v1","Job","shop","new"],"object":{}}
          {"name":["example.com/v1","Widget","shop","unchanged"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-7>"}],"name":"unchanged","namespace":"shop","uid":"<uid-3>"}}}
          {"name":["example.com/v1","Widget","shop","changed"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{".":{},"f:a":{}}},"manager":"helm","operation":"Apply","time":"<time-step-7>"}],"name":"changed","namespace":"shop","uid":"<uid-4>"},"spec":{"a":"one"}}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","widgets.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:conversion":{".":{},"f:strategy":{}},"f:group":{},"f:names":{"f:kind":{},"f:listKind":{},"f:plural":{},"f:singular":{}},"f:scope":{},"f:versions":{}}},"manager":"kubectl-create","operation":"Update","time":"<time-step-2>"}],"name":"widgets.example.com","uid":"<uid-5>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Widget","listKind":"WidgetList","plural":"widgets","singular":"widget"},"scope":"Namespaced","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}},"served":true,"storage":true}]}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-6>"}}}

      MANIFEST:

  - run: helm version '--template={{.Version}}'
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm install sluiceway-live <tmp>/status --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-10>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: status/templates/status.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: status, annotations: {helm.sh/hook: test}}
      data:
        found: |
          list {"items":[{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"changed","namespace":"shop","uid":"<uid-4>"},"spec":{"a":"one"}},{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"unchanged","namespace":"shop","uid":"<uid-3>"}}]}

      MANIFEST:

  - run: helm upgrade by-default ./ --namespace=shop --install --reset-values --rollback-on-failure --hide-notes --skip-crds --timeout=600s
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      Release "by-default" has been upgraded. Happy Helming!
      NAME: by-default
      LAST DEPLOYED: <time-step-10>
      NAMESPACE: shop
      STATUS: deployed
      REVISION: 2
      DESCRIPTION: Upgrade complete
      TEST SUITE: None
  - run: helm history by-default --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"<time-step-7>","status":"superseded","chart":"cases-1.0.0","app_version":"","description":"Install complete"},{"revision":2,"updated":"<time-step-10>","status":"deployed","chart":"cases-1.0.0","app_version":"","description":"Upgrade complete"}]
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-10>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["apps/v1","Deployment","shop","web"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"1","meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-7>"}],"name":"web","namespace":"shop","uid":"<uid-2>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["batch/v1","Job","shop","still-runs"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:name":{}}},"f:restartPolicy":{},"f:serviceAccountName":{}}}}},"manager":"helm","operation":"Apply","time":"<time-step-7>"}],"name":"still-runs","namespace":"shop","uid":"<uid-1>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-1>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-1>","batch.kubernetes.io/job-name":"still-runs","controller-uid":"<uid-1>","job-name":"still-runs"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}}}}
          {"name":["batch/v1","Job","shop","new"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-10>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:name":{}}},"f:restartPolicy":{},"f:serviceAccountName":{}}},"f:ttlSecondsAfterFinished":{}}},"manager":"helm","operation":"Apply","time":"<time-step-10>"}],"name":"new","namespace":"shop","uid":"<uid-12>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-12>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-12>","batch.kubernetes.io/job-name":"new","controller-uid":"<uid-12>","job-name":"new"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}},"ttlSecondsAfterFinished":60}}}
          {"name":["example.com/v1","Widget","shop","unchanged"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-7>"}],"name":"unchanged","namespace":"shop","uid":"<uid-3>"}}}
          {"name":["example.com/v1","Widget","shop","changed"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{".":{},"f:a":{}}},"manager":"helm","operation":"Apply","time":"<time-step-10>"}],"name":"changed","namespace":"shop","uid":"<uid-4>"},"spec":{"a":"two"}}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","widgets.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:conversion":{".":{},"f:strategy":{}},"f:group":{},"f:names":{"f:kind":{},"f:listKind":{},"f:plural":{},"f:singular":{}},"f:scope":{},"f:versions":{}}},"manager":"kubectl-create","operation":"Update","time":"<time-step-2>"}],"name":"widgets.example.com","uid":"<uid-5>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Widget","listKind":"WidgetList","plural":"widgets","singular":"widget"},"scope":"Namespaced","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}},"served":true,"storage":true}]}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-6>"}}}

      MANIFEST:

  - run: helm install sluiceway-live <tmp>/status --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-10>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: status/templates/status.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: status, annotations: {helm.sh/hook: test}}
      data:
        found: |
          list {"items":[{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"creationTimestamp":"<time-step-2>","generation":1,"name":"widgets.example.com","uid":"<uid-5>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Widget","listKind":"WidgetList","plural":"widgets","singular":"widget"},"scope":"Namespaced","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}},"served":true,"storage":true}]},"status":{"acceptedNames":{"kind":"Widget","listKind":"WidgetList","plural":"widgets","singular":"widget"},"conditions":[{"lastTransitionTime":"<time-step-2>","message":"no conflicts found","reason":"NoConflicts","status":"True","type":"NamesAccepted"},{"lastTransitionTime":"<time-step-2>","message":"the initial names have been accepted","reason":"InitialNamesAccepted","status":"True","type":"Established"}],"storedVersions":["v1"]}}]}

      MANIFEST:

  - run: helm install sluiceway-live <tmp>/status --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-10>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: status/templates/status.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: status, annotations: {helm.sh/hook: test}}
      data:
        found: |
          list {"items":[{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"failed","namespace":"shop","uid":"<uid-8>"},"spec":{"activeDeadlineSeconds":1,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-8>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-8>","batch.kubernetes.io/job-name":"failed","controller-uid":"<uid-8>","job-name":"failed"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-5>","terminating":0,"uncountedTerminatedPods":{}}},{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"failed-and-becomes-a-test","namespace":"shop","uid":"<uid-9>"},"spec":{"activeDeadlineSeconds":1,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-9>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-9>","batch.kubernetes.io/job-name":"failed-and-becomes-a-test","controller-uid":"<uid-9>","job-name":"failed-and-becomes-a-test"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-5>","terminating":0,"uncountedTerminatedPods":{}}},{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"failed-and-dropped","namespace":"shop","uid":"<uid-10>"},"spec":{"activeDeadlineSeconds":1,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-10>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-10>","batch.kubernetes.io/job-name":"failed-and-dropped","controller-uid":"<uid-10>","job-name":"failed-and-dropped"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-5>","terminating":0,"uncountedTerminatedPods":{}}},{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-10>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"new","namespace":"shop","uid":"<uid-12>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-12>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-12>","batch.kubernetes.io/job-name":"new","controller-uid":"<uid-12>","job-name":"new"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}},"ttlSecondsAfterFinished":60},"status":{"ready":0,"startTime":"<time-step-10>","terminating":0,"uncountedTerminatedPods":{}}},{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"for-jobs","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-6>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"runs","namespace":"shop","uid":"<uid-7>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-7>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-7>","batch.kubernetes.io/job-name":"runs","controller-uid":"<uid-7>","job-name":"runs"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"ready":0,"startTime":"<time-step-6>","terminating":0,"uncountedTerminatedPods":{}}},{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"runs-beside","namespace":"shop","uid":"<uid-11>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-11>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-11>","batch.kubernetes.io/job-name":"runs-beside","controller-uid":"<uid-11>","job-name":"runs-beside"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"ready":0,"startTime":"<time-step-5>","terminating":0,"uncountedTerminatedPods":{}}},{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"still-runs","namespace":"shop","uid":"<uid-1>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-1>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-1>","batch.kubernetes.io/job-name":"still-runs","controller-uid":"<uid-1>","job-name":"still-runs"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"ready":0,"startTime":"<time-step-7>","terminating":0,"uncountedTerminatedPods":{}}}]}
          list {"items":[{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","generation":2,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"changed","namespace":"shop","uid":"<uid-4>"},"spec":{"a":"two"}},{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"unchanged","namespace":"shop","uid":"<uid-3>"}}]}

      MANIFEST:

- deploy: flag-no-wait
  files:
    cases/objects.yaml: |
      no-wait:
        - {kind: Deployment, name: waited-for, spec: {replicas: 0, selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: web, image: "web:1"}]}}}}
      for-jobs:
        - {name: settings}
        - {kind: Job, name: runs, spec: {template: {spec: {restartPolicy: Never, serviceAccountName: none, containers: [{name: work, image: "work:1"}]}}}}
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all for-jobs --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get-2
  - run: helm install sluiceway-live <tmp>/jobs --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-12>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: jobs/templates/status.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: status, annotations: {helm.sh/hook: test}}
      data:
        found: |
          list {"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"for-jobs","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-6>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"runs","namespace":"shop","uid":"<uid-7>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-7>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-7>","batch.kubernetes.io/job-name":"runs","controller-uid":"<uid-7>","job-name":"runs"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"ready":0,"startTime":"<time-step-6>","terminating":0,"uncountedTerminatedPods":{}}}

      MANIFEST:

  - run: helm template for-jobs ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-3 |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: runs
      spec:
        template:
          spec:
            containers:
            - image: work:1
              name: work
            restartPolicy: Never
            serviceAccountName: none
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-12>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ConfigMap","shop","settings"],"object":{}}
          {"name":["batch/v1","Job","shop","runs"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"for-jobs","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-6>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:name":{}}},"f:restartPolicy":{},"f:serviceAccountName":{}}}}},"manager":"helm","operation":"Apply","time":"<time-step-6>"}],"name":"runs","namespace":"shop","uid":"<uid-7>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-7>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-7>","batch.kubernetes.io/job-name":"runs","controller-uid":"<uid-7>","job-name":"runs"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.for-jobs.v2"],"object":{}}

      MANIFEST:

  - run: helm template for-jobs ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-3
  - run: helm history for-jobs --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"<time-step-6>","status":"deployed","chart":"cases-1.0.0","app_version":"","description":"Install complete"}]
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-12>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ConfigMap","shop","settings"],"object":{}}
          {"name":["batch/v1","Job","shop","runs"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"for-jobs","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-6>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:name":{}}},"f:restartPolicy":{},"f:serviceAccountName":{}}}}},"manager":"helm","operation":"Apply","time":"<time-step-6>"}],"name":"runs","namespace":"shop","uid":"<uid-7>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-7>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-7>","batch.kubernetes.io/job-name":"runs","controller-uid":"<uid-7>","job-name":"runs"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-6>"}}}

      MANIFEST:

  - run: helm version '--template={{.Version}}'
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm upgrade for-jobs ./ --namespace=shop --install --reset-values --hide-notes --skip-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      Release "for-jobs" has been upgraded. Happy Helming!
      NAME: for-jobs
      LAST DEPLOYED: <time-step-12>
      NAMESPACE: shop
      STATUS: deployed
      REVISION: 2
      DESCRIPTION: Upgrade complete
      TEST SUITE: None
  - run: helm history for-jobs --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"<time-step-6>","status":"superseded","chart":"cases-1.0.0","app_version":"","description":"Install complete"},{"revision":2,"updated":"<time-step-12>","status":"deployed","chart":"cases-1.0.0","app_version":"","description":"Upgrade complete"}]
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-12>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ConfigMap","shop","settings"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"for-jobs","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-12>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-12>"}],"name":"settings","namespace":"shop","uid":"<uid-13>"}}}
          {"name":["batch/v1","Job","shop","runs"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"for-jobs","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-6>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:name":{}}},"f:restartPolicy":{},"f:serviceAccountName":{}}}}},"manager":"helm","operation":"Apply","time":"<time-step-6>"}],"name":"runs","namespace":"shop","uid":"<uid-7>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-7>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-7>","batch.kubernetes.io/job-name":"runs","controller-uid":"<uid-7>","job-name":"runs"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-6>"}}}

      MANIFEST:

- deploy: flag-wait
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all no-wait --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get-3
  - run: helm install sluiceway-live <tmp>/jobs --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-13>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: jobs/templates/status.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: status, annotations: {helm.sh/hook: test}}
      data:
        found: |
          list {"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"failed","namespace":"shop","uid":"<uid-8>"},"spec":{"activeDeadlineSeconds":1,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-8>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-8>","batch.kubernetes.io/job-name":"failed","controller-uid":"<uid-8>","job-name":"failed"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-5>","terminating":0,"uncountedTerminatedPods":{}}}
          list {"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"failed-and-becomes-a-test","namespace":"shop","uid":"<uid-9>"},"spec":{"activeDeadlineSeconds":1,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-9>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-9>","batch.kubernetes.io/job-name":"failed-and-becomes-a-test","controller-uid":"<uid-9>","job-name":"failed-and-becomes-a-test"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-5>","terminating":0,"uncountedTerminatedPods":{}}}
          list {"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"failed-and-dropped","namespace":"shop","uid":"<uid-10>"},"spec":{"activeDeadlineSeconds":1,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-10>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-10>","batch.kubernetes.io/job-name":"failed-and-dropped","controller-uid":"<uid-10>","job-name":"failed-and-dropped"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-5>","terminating":0,"uncountedTerminatedPods":{}}}
          list {"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"runs-beside","namespace":"shop","uid":"<uid-11>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-11>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-11>","batch.kubernetes.io/job-name":"runs-beside","controller-uid":"<uid-11>","job-name":"runs-beside"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"ready":0,"startTime":"<time-step-5>","terminating":0,"uncountedTerminatedPods":{}}}

      MANIFEST:

  - run: helm template no-wait ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-4 |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: waited-for
      spec:
        replicas: 0
        selector:
          matchLabels:
            app: a
        template:
          metadata:
            labels:
              app: a
          spec:
            containers:
            - image: web:1
              name: web
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-13>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["apps/v1","Deployment","shop","waited-for"],"object":{}}
          {"name":["batch/v1","Job","shop","failed"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:activeDeadlineSeconds":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:name":{}}},"f:restartPolicy":{},"f:serviceAccountName":{}}}}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"failed","namespace":"shop","uid":"<uid-8>"},"spec":{"activeDeadlineSeconds":1,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-8>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-8>","batch.kubernetes.io/job-name":"failed","controller-uid":"<uid-8>","job-name":"failed"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-5>","terminating":0,"uncountedTerminatedPods":{}}}}
          {"name":["batch/v1","Job","shop","runs-beside"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:name":{}}},"f:restartPolicy":{},"f:serviceAccountName":{}}}}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"runs-beside","namespace":"shop","uid":"<uid-11>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-11>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-11>","batch.kubernetes.io/job-name":"runs-beside","controller-uid":"<uid-11>","job-name":"runs-beside"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}}}}
          {"name":["batch/v1","Job","shop","failed-and-dropped"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:activeDeadlineSeconds":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:name":{}}},"f:restartPolicy":{},"f:serviceAccountName":{}}}}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"failed-and-dropped","namespace":"shop","uid":"<uid-10>"},"spec":{"activeDeadlineSeconds":1,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-10>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-10>","batch.kubernetes.io/job-name":"failed-and-dropped","controller-uid":"<uid-10>","job-name":"failed-and-dropped"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-5>","terminating":0,"uncountedTerminatedPods":{}}}}
          {"name":["batch/v1","Job","shop","failed-and-becomes-a-test"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:activeDeadlineSeconds":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:name":{}}},"f:restartPolicy":{},"f:serviceAccountName":{}}}}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"failed-and-becomes-a-test","namespace":"shop","uid":"<uid-9>"},"spec":{"activeDeadlineSeconds":1,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-9>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-9>","batch.kubernetes.io/job-name":"failed-and-becomes-a-test","controller-uid":"<uid-9>","job-name":"failed-and-becomes-a-test"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-5>","terminating":0,"uncountedTerminatedPods":{}}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.no-wait.v2"],"object":{}}

      MANIFEST:

  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template by-default ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: "\n"
  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template for-jobs ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-3
  - run: helm template no-wait ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-4
  - run: helm history no-wait --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"<time-step-5>","status":"deployed","chart":"cases-1.0.0","app_version":"","description":"Install complete"}]
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-13>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["apps/v1","Deployment","shop","waited-for"],"object":{}}
          {"name":["batch/v1","Job","shop","failed"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:activeDeadlineSeconds":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:name":{}}},"f:restartPolicy":{},"f:serviceAccountName":{}}}}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"failed","namespace":"shop","uid":"<uid-8>"},"spec":{"activeDeadlineSeconds":1,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-8>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-8>","batch.kubernetes.io/job-name":"failed","controller-uid":"<uid-8>","job-name":"failed"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-5>","terminating":0,"uncountedTerminatedPods":{}}}}
          {"name":["batch/v1","Job","shop","runs-beside"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:name":{}}},"f:restartPolicy":{},"f:serviceAccountName":{}}}}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"runs-beside","namespace":"shop","uid":"<uid-11>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-11>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-11>","batch.kubernetes.io/job-name":"runs-beside","controller-uid":"<uid-11>","job-name":"runs-beside"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}}}}
          {"name":["batch/v1","Job","shop","failed-and-dropped"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:activeDeadlineSeconds":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:name":{}}},"f:restartPolicy":{},"f:serviceAccountName":{}}}}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"failed-and-dropped","namespace":"shop","uid":"<uid-10>"},"spec":{"activeDeadlineSeconds":1,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-10>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-10>","batch.kubernetes.io/job-name":"failed-and-dropped","controller-uid":"<uid-10>","job-name":"failed-and-dropped"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-5>","terminating":0,"uncountedTerminatedPods":{}}}}
          {"name":["batch/v1","Job","shop","failed-and-becomes-a-test"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:activeDeadlineSeconds":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:name":{}}},"f:restartPolicy":{},"f:serviceAccountName":{}}}}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"failed-and-becomes-a-test","namespace":"shop","uid":"<uid-9>"},"spec":{"activeDeadlineSeconds":1,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-9>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-9>","batch.kubernetes.io/job-name":"failed-and-becomes-a-test","controller-uid":"<uid-9>","job-name":"failed-and-becomes-a-test"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-5>","lastTransitionTime":"<time-step-5>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-5>","terminating":0,"uncountedTerminatedPods":{}}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-6>"}}}

      MANIFEST:

  - run: helm version '--template={{.Version}}'
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm upgrade no-wait ./ --namespace=shop --install --reset-values --wait --hide-notes --skip-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      Release "no-wait" has been upgraded. Happy Helming!
      NAME: no-wait
      LAST DEPLOYED: <time-step-13>
      NAMESPACE: shop
      STATUS: deployed
      REVISION: 2
      DESCRIPTION: Upgrade complete
      TEST SUITE: None
  - run: helm history no-wait --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"<time-step-5>","status":"superseded","chart":"cases-1.0.0","app_version":"","description":"Install complete"},{"revision":2,"updated":"<time-step-13>","status":"deployed","chart":"cases-1.0.0","app_version":"","description":"Upgrade complete"}]
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-13>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["apps/v1","Deployment","shop","waited-for"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"1","meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-13>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-13>"}],"name":"waited-for","namespace":"shop","uid":"<uid-14>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"a"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"a"}},"spec":{"containers":[{"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["batch/v1","Job","shop","failed"],"object":{}}
          {"name":["batch/v1","Job","shop","runs-beside"],"object":{}}
          {"name":["batch/v1","Job","shop","failed-and-dropped"],"object":{}}
          {"name":["batch/v1","Job","shop","failed-and-becomes-a-test"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-6>"}}}

      MANIFEST:

  - run: helm install sluiceway-live <tmp>/status --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-13>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: status/templates/status.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: status, annotations: {helm.sh/hook: test}}
      data:
        found: |
          list {"items":[{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"1","meta.helm.sh/release-name":"no-wait","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-13>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"waited-for","namespace":"shop","uid":"<uid-14>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"a"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"a"}},"spec":{"containers":[{"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastTransitionTime":"<time-step-13>","lastUpdateTime":"<time-step-13>","message":"Deployment has minimum availability.","reason":"MinimumReplicasAvailable","status":"True","type":"Available"},{"lastTransitionTime":"<time-step-13>","lastUpdateTime":"<time-step-13>","message":"ReplicaSet \"waited-for-65568f9884\" has successfully progressed.","reason":"NewReplicaSetAvailable","status":"True","type":"Progressing"}],"observedGeneration":1,"terminatingReplicas":0}},{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"1","meta.helm.sh/release-name":"by-default","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"web","namespace":"shop","uid":"<uid-2>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastTransitionTime":"<time-step-7>","lastUpdateTime":"<time-step-7>","message":"Deployment has minimum availability.","reason":"MinimumReplicasAvailable","status":"True","type":"Available"},{"lastTransitionTime":"<time-step-7>","lastUpdateTime":"<time-step-7>","message":"ReplicaSet \"web-57d9664db9\" has successfully progressed.","reason":"NewReplicaSetAvailable","status":"True","type":"Progressing"}],"observedGeneration":1,"terminatingReplicas":0}}]}

      MANIFEST:


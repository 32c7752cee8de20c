format: 2
scenario: hook-owners
description: 'Hooks meet objects of their names: plain ones of the release, those of earlier runs, and those of others. Each is named after its case. A client-side release fails on what is left over, and a server-side one applies the hook over it.'
repository: octo-org/shop
cluster: local
versions: {helm: v3.18.0, helm-diff: v3.15.11, server: v1.34.4}
digest: sha256:f9ff361a1c62b6aa2f20c30306676078870e3aaa9b346e35c0458ebd7d66a778
scenario_digest: sha256:478b0980b21d049ba4b0ecfa698dae47
steps:
- preview: preview
  files:
    cases/Chart.yaml: |
      {apiVersion: v2, name: cases, version: 1.0.0}
    cases/objects.yaml: |
      replaced:
        - {name: plain-and-before}
        - {name: plain-and-before, hook: pre-upgrade}
        - {name: plain-and-removed-before}
        - {name: plain-and-removed-before, hook: pre-upgrade, deletePolicy: "before-hook-creation,hook-succeeded"}
        - {name: plain-and-removed-after}
        - {name: plain-and-removed-after, hook: post-upgrade, deletePolicy: "before-hook-creation,hook-succeeded"}
        - {name: was-plain-and-comes-after, hook: post-upgrade, deletePolicy: hook-failed}
        - {name: labelled-with-release, hook: pre-upgrade, metadata: {labels: {release: replaced}}}
        - {name: label-is-no-release, hook: pre-upgrade, metadata: {labels: {release: stable}}}
        - {name: also-of-rollback, hook: "pre-upgrade,pre-rollback"}
        - {name: gains-a-plain-object}
        - {name: gains-a-plain-object, hook: pre-rollback, data: {a: two}}
        - {name: "no%name", hook: pre-delete}
        - {name: "..", hook: pre-delete}
        - {kind: Job, name: expired, hook: pre-upgrade, spec: {ttlSecondsAfterFinished: 60}}
        - {kind: Job, name: expired-at-once, hook: pre-upgrade, spec: {ttlSecondsAfterFinished: 0}}
        - {kind: Job, name: expired-and-never-cleared, hook: pre-upgrade, deletePolicy: hook-failed, spec: {ttlSecondsAfterFinished: 60}}
        - {kind: Job, name: expired-and-removed, hook: pre-upgrade, deletePolicy: "before-hook-creation,hook-succeeded", spec: {ttlSecondsAfterFinished: 60}}
        - {kind: Job, name: deleted-by-hand, hook: pre-upgrade, spec: {}}
        - {kind: Job, name: will-expire, hook: pre-upgrade, spec: {ttlSecondsAfterFinished: 60}}
      left-over:
        - {name: plain}
        - {name: same, hook: pre-upgrade, deletePolicy: hook-failed, data: {a: one}}
        - {name: lacks-a-key, hook: pre-upgrade, deletePolicy: hook-failed, data: {a: one}}
        - {name: plain-and-cleared-before}
        - {name: plain-and-cleared-before, hook: pre-upgrade, deletePolicy: hook-succeeded}
        - {name: plain-and-comes-after}
        - {name: plain-and-comes-after, hook: post-upgrade, deletePolicy: hook-failed}
        - {name: was-plain-and-kept, hook: pre-upgrade, deletePolicy: hook-failed, metadata: {annotations: {helm.sh/resource-policy: keep}}}
        - {name: handed-over, hook: pre-upgrade, deletePolicy: hook-failed}
      failed-job: [{kind: Job, name: failed, hook: pre-upgrade, deletePolicy: hook-failed}]
      # The reason names only the objects that have the same cause as the first.
      two-causes:
        - {kind: Job, name: failed, hook: pre-upgrade, deletePolicy: hook-failed}
        - {name: contested, hook: pre-upgrade, deletePolicy: hook-failed, data: {a: one}}
      client-side:
        - {name: patched, data: {a: one}}
        - {name: made-twice, hook: "pre-upgrade,post-upgrade", deletePolicy: hook-failed}
        - {name: only-after, hook: post-upgrade, deletePolicy: hook-failed}
        - {name: cleared-between, hook: "pre-upgrade,post-upgrade", deletePolicy: hook-succeeded}
      not-ours:
        - {name: never-ran, hook: pre-upgrade}
        - {name: ran-at-install, hook: pre-upgrade}
        - {name: newer, hook: pre-upgrade}
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, name: labelled-in-no-namespace, hook: pre-upgrade, metadata: {labels: {release: not-ours}}}
        - {name: not-made-as-a-hook, hook: pre-upgrade, metadata: {labels: {release: not-ours}}}
      of-another-release: [{name: plain, hook: pre-upgrade}]
      first-install:
        - {name: labelled, hook: pre-install, metadata: {labels: {release: first-install}}}
        - {name: never-ran, hook: pre-install}
      # An uninstall after a failure would delete the object of this hook. Only an upgrade would run the Job again.
      with-delete-hook:
        - {name: never-ran, hook: pre-delete}
        - {name: same, hook: pre-upgrade}
        - {kind: Job, name: seed, hook: pre-install, deletePolicy: hook-failed}
        - {kind: PersistentVolumeClaim, name: data, hook: pre-install}
        - {kind: PersistentVolume, name: volume, hook: "pre-install,pre-upgrade"}
      old-revisions:
        - {name: of-revision-two, hook: pre-upgrade}
        - {name: of-revision-three, hook: pre-upgrade}
        - {name: of-revision-eleven, hook: pre-upgrade}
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
        name: replaced
        tool: helm
        options:
          release: replaced
          namespace: shop
          chart: ./
      - path: cases
        name: left-over
        tool: helm
        options:
          release: left-over
          namespace: shop
          chart: ./
      - path: cases
        name: failed-job
        tool: helm
        options:
          release: failed-job
          namespace: shop
          chart: ./
      - path: cases
        name: two-causes
        tool: helm
        options:
          release: two-causes
          namespace: shop
          chart: ./
      - path: cases
        name: client-side
        tool: helm
        options:
          release: client-side
          namespace: shop
          chart: ./
      - path: cases
        name: not-ours
        tool: helm
        options:
          release: not-ours
          namespace: shop
          chart: ./
      - path: cases
        name: of-another-release
        tool: helm
        options:
          release: of-another-release
          namespace: shop
          chart: ./
      - path: cases
        name: first-install
        tool: helm
        options:
          release: first-install
          namespace: shop
          chart: ./
      - path: cases
        name: with-delete-hook
        tool: helm
        options:
          release: with-delete-hook
          namespace: shop
          chart: ./
      - path: cases
        name: old-revisions
        tool: helm
        options:
          release: old-revisions
          namespace: shop
          chart: ./
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: |-
      v3.18.0
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &version |
      v3.18.0
  - run: "helm get all client-side --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        name: patched

  - run: helm template client-side ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        name: patched
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade,post-upgrade
          helm.sh/hook-delete-policy: hook-failed
        name: made-twice
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-upgrade
          helm.sh/hook-delete-policy: hook-failed
        name: only-after
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade,post-upgrade
          helm.sh/hook-delete-policy: hook-succeeded
        name: cleared-between
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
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
          {"name":["v1","ConfigMap","shop","patched"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-5>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"patched","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","made-twice"],"object":{}}
          {"name":["v1","ConfigMap","shop","only-after"],"object":{}}
          {"name":["v1","ConfigMap","shop","cleared-between"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.client-side.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.client-side.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"history","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm","name":"client-side","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"helm","operation":"Update","time":"<time-step-7>"}],"name":"sh.helm.release.v1.client-side.v1","namespace":"shop","uid":"<uid-3>"},"type":"helm.sh/release.v1"}}
      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all failed-job --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      deployed 2 {  }
      ---

      ---
      apiVersion: batch/v1
      kind: Job
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: failed
  - run: helm template failed-job ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |2

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
          helm.sh/hook-delete-policy: hook-failed
        name: failed
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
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
          {"name":["batch/v1","Job","shop","failed"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade","helm.sh/hook-delete-policy":"hook-failed"},"creationTimestamp":"<time-step-2>","labels":{"batch.kubernetes.io/controller-uid":"<uid-4>","batch.kubernetes.io/job-name":"failed","controller-uid":"<uid-4>","job-name":"failed"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{},"f:helm.sh/hook-delete-policy":{}}},"f:spec":{"f:activeDeadlineSeconds":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:name":{}}},"f:restartPolicy":{},"f:serviceAccountName":{}}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"failed","namespace":"shop","uid":"<uid-4>"},"spec":{"activeDeadlineSeconds":1,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-4>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-4>","batch.kubernetes.io/job-name":"failed","controller-uid":"<uid-4>","job-name":"failed"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-2>","lastTransitionTime":"<time-step-2>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-2>","lastTransitionTime":"<time-step-2>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-2>","terminating":0,"uncountedTerminatedPods":{}}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.failed-job.v3"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.failed-job.v2"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"history","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm","name":"failed-job","owner":"helm","status":"deployed","version":"2"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"helm","operation":"Update","time":"<time-step-7>"}],"name":"sh.helm.release.v1.failed-job.v2","namespace":"shop","uid":"<uid-5>"},"type":"helm.sh/release.v1"}}
      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all first-install --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &get |
      Error: release: not found
  - run: helm template first-install ./ --namespace=shop --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |2

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        labels:
          release: first-install
        name: labelled
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: never-ran
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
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
          {"name":["v1","ConfigMap","shop","labelled"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade"},"creationTimestamp":"<time-step-2>","labels":{"release":"first-install"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}},"f:labels":{"f:release":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"labelled","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","ConfigMap","shop","never-ran"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"never-ran","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-8>"}}}
      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all left-over --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      deployed 2 {  }
      ---
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: plain
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: plain-and-cleared-before
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: plain-and-comes-after
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: was-plain-and-kept

      ---
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
          helm.sh/hook-delete-policy: hook-failed
        name: same
      ---
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
          helm.sh/hook-delete-policy: hook-failed
        name: lacks-a-key
  - run: helm template left-over ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: plain
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: plain-and-cleared-before
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: plain-and-comes-after
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
          helm.sh/hook-delete-policy: hook-failed
        name: same
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
          helm.sh/hook-delete-policy: hook-failed
        name: lacks-a-key
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
          helm.sh/hook-delete-policy: hook-succeeded
        name: plain-and-cleared-before
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-upgrade
          helm.sh/hook-delete-policy: hook-failed
        name: plain-and-comes-after
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
          helm.sh/hook-delete-policy: hook-failed
          helm.sh/resource-policy: keep
        name: was-plain-and-kept
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
          helm.sh/hook-delete-policy: hook-failed
        name: handed-over
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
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
          {"name":["v1","ConfigMap","shop","plain"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"left-over","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"plain","namespace":"shop","uid":"<uid-9>"}}}
          {"name":["v1","ConfigMap","shop","plain-and-cleared-before"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"left-over","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"plain-and-cleared-before","namespace":"shop","uid":"<uid-10>"}}}
          {"name":["v1","ConfigMap","shop","plain-and-comes-after"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"left-over","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"plain-and-comes-after","namespace":"shop","uid":"<uid-11>"}}}
          {"name":["v1","ConfigMap","shop","same"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade","helm.sh/hook-delete-policy":"hook-failed"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}},"f:metadata":{"f:annotations":{"f:helm.sh/hook":{},"f:helm.sh/hook-delete-policy":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"same","namespace":"shop","uid":"<uid-12>"}}}
          {"name":["v1","ConfigMap","shop","lacks-a-key"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade","helm.sh/hook-delete-policy":"hook-failed"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{},"f:helm.sh/hook-delete-policy":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"lacks-a-key","namespace":"shop","uid":"<uid-13>"}}}
          {"name":["v1","ConfigMap","shop","was-plain-and-kept"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"left-over","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"was-plain-and-kept","namespace":"shop","uid":"<uid-14>"}}}
          {"name":["v1","ConfigMap","shop","handed-over"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"left-over","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-4>"}],"name":"handed-over","namespace":"shop","uid":"<uid-15>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.left-over.v3"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.left-over.v2"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"history","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm","name":"left-over","owner":"helm","status":"deployed","version":"2"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"helm","operation":"Update","time":"<time-step-7>"}],"name":"sh.helm.release.v1.left-over.v2","namespace":"shop","uid":"<uid-16>"},"type":"helm.sh/release.v1"}}
      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all not-ours --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      deployed 1 {  }
      ---

      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: never-ran
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: ran-at-install
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: newer
  - run: helm template not-ours ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |2

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: never-ran
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: ran-at-install
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: newer
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        labels:
          release: not-ours
        name: not-made-as-a-hook
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        labels:
          release: not-ours
        name: labelled-in-no-namespace
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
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
          {"name":["v1","ConfigMap","shop","never-ran"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"never-ran","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","ConfigMap","shop","ran-at-install"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"ran-at-install","namespace":"shop","uid":"<uid-17>"}}}
          {"name":["v1","ConfigMap","shop","newer"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade"},"creationTimestamp":"<time-step-9>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-9>"}],"name":"newer","namespace":"shop","uid":"<uid-18>"}}}
          {"name":["v1","ConfigMap","shop","not-made-as-a-hook"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-2>","labels":{"release":"not-ours"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:labels":{"f:release":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"not-made-as-a-hook","namespace":"shop","uid":"<uid-19>"}}}
          {"name":["rbac.authorization.k8s.io/v1","ClusterRole","","labelled-in-no-namespace"],"object":{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"ClusterRole","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade"},"creationTimestamp":"<time-step-2>","labels":{"release":"not-ours"},"managedFields":[{"apiVersion":"rbac.authorization.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}},"f:labels":{"f:release":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"labelled-in-no-namespace","uid":"<uid-20>"},"rules":null}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.not-ours.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.not-ours.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"history","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm","name":"not-ours","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"helm","operation":"Update","time":"<time-step-7>"}],"name":"sh.helm.release.v1.not-ours.v1","namespace":"shop","uid":"<uid-21>"},"type":"helm.sh/release.v1"}}
      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all of-another-release --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---

  - run: helm template of-another-release ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |2

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: plain
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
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
          {"name":["v1","ConfigMap","shop","plain"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"left-over","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"plain","namespace":"shop","uid":"<uid-9>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.of-another-release.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.of-another-release.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"history","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm","name":"of-another-release","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"helm","operation":"Update","time":"<time-step-7>"}],"name":"sh.helm.release.v1.of-another-release.v1","namespace":"shop","uid":"<uid-22>"},"type":"helm.sh/release.v1"}}
      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all old-revisions --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 12 {  }
      ---

  - run: helm template old-revisions ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |2

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: of-revision-two
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: of-revision-three
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: of-revision-eleven
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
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
          {"name":["v1","ConfigMap","shop","of-revision-two"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"of-revision-two","namespace":"shop","uid":"<uid-23>"}}}
          {"name":["v1","ConfigMap","shop","of-revision-three"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"of-revision-three","namespace":"shop","uid":"<uid-24>"}}}
          {"name":["v1","ConfigMap","shop","of-revision-eleven"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"of-revision-eleven","namespace":"shop","uid":"<uid-25>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.old-revisions.v13"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.old-revisions.v12"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"history","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm","name":"old-revisions","owner":"helm","status":"deployed","version":"12"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"helm","operation":"Update","time":"<time-step-7>"}],"name":"sh.helm.release.v1.old-revisions.v12","namespace":"shop","uid":"<uid-26>"},"type":"helm.sh/release.v1"}}
      MANIFEST:

  - run: "helm get all old-revisions --namespace=shop --revision=11 '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      superseded 11 {  }
      ---

      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: of-revision-eleven
  - run: "helm get all old-revisions --namespace=shop --revision=10 '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: "helm get all old-revisions --namespace=shop --revision=9 '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: "helm get all old-revisions --namespace=shop --revision=8 '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: "helm get all old-revisions --namespace=shop --revision=7 '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: "helm get all old-revisions --namespace=shop --revision=6 '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: "helm get all old-revisions --namespace=shop --revision=5 '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: "helm get all old-revisions --namespace=shop --revision=4 '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: "helm get all old-revisions --namespace=shop --revision=3 '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      superseded 3 {  }
      ---

      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: of-revision-three
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all replaced --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      deployed 2 {  }
      ---
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: plain-and-before
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: plain-and-removed-before
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: plain-and-removed-after
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: was-plain-and-comes-after

      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        labels:
          release: stable
        name: label-is-no-release
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade,pre-rollback
        name: also-of-rollback
      ---
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-rollback
        name: gains-a-plain-object
      ---
      apiVersion: batch/v1
      kind: Job
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: expired
      spec:
        ttlSecondsAfterFinished: 60
      ---
      apiVersion: batch/v1
      kind: Job
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: expired-at-once
      spec:
        ttlSecondsAfterFinished: 0
      ---
      apiVersion: batch/v1
      kind: Job
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
          helm.sh/hook-delete-policy: hook-failed
        name: expired-and-never-cleared
      spec:
        ttlSecondsAfterFinished: 60
      ---
      apiVersion: batch/v1
      kind: Job
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
          helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
        name: expired-and-removed
      spec:
        ttlSecondsAfterFinished: 60
      ---
      apiVersion: batch/v1
      kind: Job
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: deleted-by-hand
      spec: {}
  - run: helm template replaced ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: plain-and-before
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: plain-and-removed-before
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: plain-and-removed-after
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: gains-a-plain-object
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: plain-and-before
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
          helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
        name: plain-and-removed-before
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-upgrade
          helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
        name: plain-and-removed-after
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-upgrade
          helm.sh/hook-delete-policy: hook-failed
        name: was-plain-and-comes-after
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        labels:
          release: replaced
        name: labelled-with-release
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        labels:
          release: stable
        name: label-is-no-release
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade,pre-rollback
        name: also-of-rollback
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: two
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-rollback
        name: gains-a-plain-object
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-delete
        name: no%name
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-delete
        name: ..
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: expired
      spec:
        ttlSecondsAfterFinished: 60
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: expired-at-once
      spec:
        ttlSecondsAfterFinished: 0
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
          helm.sh/hook-delete-policy: hook-failed
        name: expired-and-never-cleared
      spec:
        ttlSecondsAfterFinished: 60
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
          helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
        name: expired-and-removed
      spec:
        ttlSecondsAfterFinished: 60
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: deleted-by-hand
      spec: {}
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: will-expire
      spec:
        ttlSecondsAfterFinished: 60
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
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
          {"name":["v1","ConfigMap","shop","plain-and-before"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"replaced","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"plain-and-before","namespace":"shop","uid":"<uid-27>"}}}
          {"name":["v1","ConfigMap","shop","plain-and-removed-before"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"replaced","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"plain-and-removed-before","namespace":"shop","uid":"<uid-28>"}}}
          {"name":["v1","ConfigMap","shop","plain-and-removed-after"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"replaced","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"plain-and-removed-after","namespace":"shop","uid":"<uid-29>"}}}
          {"name":["v1","ConfigMap","shop","gains-a-plain-object"],"object":{}}
          {"name":["v1","ConfigMap","shop","was-plain-and-comes-after"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"replaced","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"was-plain-and-comes-after","namespace":"shop","uid":"<uid-30>"}}}
          {"name":["v1","ConfigMap","shop","labelled-with-release"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade"},"creationTimestamp":"<time-step-2>","labels":{"release":"replaced"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}},"f:labels":{"f:release":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"labelled-with-release","namespace":"shop","uid":"<uid-31>"}}}
          {"name":["v1","ConfigMap","shop","label-is-no-release"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade"},"creationTimestamp":"<time-step-2>","labels":{"release":"stable"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}},"f:labels":{"f:release":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"label-is-no-release","namespace":"shop","uid":"<uid-32>"}}}
          {"name":["v1","ConfigMap","shop","also-of-rollback"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"also-of-rollback","namespace":"shop","uid":"<uid-33>"}}}
          {"name":["batch/v1","Job","shop","expired"],"object":{}}
          {"name":["batch/v1","Job","shop","expired-at-once"],"object":{}}
          {"name":["batch/v1","Job","shop","expired-and-never-cleared"],"object":{}}
          {"name":["batch/v1","Job","shop","expired-and-removed"],"object":{}}
          {"name":["batch/v1","Job","shop","deleted-by-hand"],"object":{}}
          {"name":["batch/v1","Job","shop","will-expire"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.replaced.v3"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.replaced.v2"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"history","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm","name":"replaced","owner":"helm","status":"deployed","version":"2"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"helm","operation":"Update","time":"<time-step-7>"}],"name":"sh.helm.release.v1.replaced.v2","namespace":"shop","uid":"<uid-34>"},"type":"helm.sh/release.v1"}}
      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all two-causes --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      deployed 2 {  }
      ---

      ---
      apiVersion: batch/v1
      kind: Job
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: failed
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: contested
  - run: helm template two-causes ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |2

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
          helm.sh/hook-delete-policy: hook-failed
        name: contested
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
          helm.sh/hook-delete-policy: hook-failed
        name: failed
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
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
          {"name":["v1","ConfigMap","shop","contested"],"object":{"apiVersion":"v1","data":{"a":"two"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade","helm.sh/hook-delete-policy":"hook-failed"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{},"f:helm.sh/hook-delete-policy":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-4>"}],"name":"contested","namespace":"shop","uid":"<uid-35>"}}}
          {"name":["batch/v1","Job","shop","failed"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade","helm.sh/hook-delete-policy":"hook-failed"},"creationTimestamp":"<time-step-2>","labels":{"batch.kubernetes.io/controller-uid":"<uid-4>","batch.kubernetes.io/job-name":"failed","controller-uid":"<uid-4>","job-name":"failed"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{},"f:helm.sh/hook-delete-policy":{}}},"f:spec":{"f:activeDeadlineSeconds":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:name":{}}},"f:restartPolicy":{},"f:serviceAccountName":{}}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"failed","namespace":"shop","uid":"<uid-4>"},"spec":{"activeDeadlineSeconds":1,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-4>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-4>","batch.kubernetes.io/job-name":"failed","controller-uid":"<uid-4>","job-name":"failed"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-2>","lastTransitionTime":"<time-step-2>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-2>","lastTransitionTime":"<time-step-2>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-2>","terminating":0,"uncountedTerminatedPods":{}}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.two-causes.v3"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.two-causes.v2"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"history","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm","name":"two-causes","owner":"helm","status":"deployed","version":"2"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"helm","operation":"Update","time":"<time-step-7>"}],"name":"sh.helm.release.v1.two-causes.v2","namespace":"shop","uid":"<uid-36>"},"type":"helm.sh/release.v1"}}
      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all with-delete-hook --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template with-delete-hook ./ --namespace=shop --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |2

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-delete
        name: never-ran
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: same
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: PersistentVolume
      metadata:
        annotations:
          helm.sh/hook: pre-install,pre-upgrade
        name: volume
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: data
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        annotations:
          helm.sh/hook: pre-install
          helm.sh/hook-delete-policy: hook-failed
        name: seed
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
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
          {"name":["v1","ConfigMap","shop","never-ran"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"never-ran","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","ConfigMap","shop","same"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade","helm.sh/hook-delete-policy":"hook-failed"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}},"f:metadata":{"f:annotations":{"f:helm.sh/hook":{},"f:helm.sh/hook-delete-policy":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"same","namespace":"shop","uid":"<uid-12>"}}}
          {"name":["v1","PersistentVolume","","volume"],"object":{}}
          {"name":["v1","PersistentVolumeClaim","shop","data"],"object":{}}
          {"name":["batch/v1","Job","shop","seed"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-8>"}}}
      MANIFEST:


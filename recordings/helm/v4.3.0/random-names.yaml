format: 2
scenario: random-names
description: A chart has random names and values where the release or the cluster already has some, and is deployed. Each object is named after its case.
repository: octo-org/shop
cluster: local
versions: {helm: v4.3.0, helm-diff: v3.15.11, server: v1.37.2}
digest: sha256:49e433c6a400b9dad04a0c8853079ef8a4f7c17d2e24fb9d2b5daa48df9abfa8
scenario_digest: sha256:b32fd185b984e917ed4f7dba48ee97fa
steps:
- preview: preview
  files:
    cases/Chart.yaml: |
      {apiVersion: v2, name: cases, version: 1.0.0}
    cases/objects.yaml: |
      {{- $uid := uuidv4 }}
      random:
        - {name: annotated, metadata: {annotations: {uid: "{{ $uid }}"}}}
        - {name: plain-and-hook, data: {uid: stored}}
        - {name: plain-and-hook, hook: pre-upgrade, data: {uid: "{{ $uid }}"}}
        - {name: after-install, hook: "pre-install,post-install", data: {uid: "{{ $uid }}"}}
        - {name: had-a-map, hook: pre-install, data: {uid: "{{ $uid }}"}}
        - {name: had-a-list, hook: pre-install, data: {uid: "{{ $uid }}"}}
        - {name: "same-prefix-7-{{ $uid }}", hook: post-install, data: {uid: "{{ $uid }}"}}
        - {name: "new-prefix-7-{{ $uid }}", hook: pre-rollback, data: {uid: "{{ $uid }}"}}
        - {name: new-fixed-name, hook: post-rollback, data: {uid: "{{ $uid }}"}}
        - {name: hook-ignores, hook: pre-upgrade, data: {uid: "{{ $uid }}"}}
        - {name: new-ignores, data: {uid: "{{ $uid }}"}}
        - {kind: Secret, name: taken-over, stringData: {uid: "{{ $uid }}"}}
        - {name: "test-7-{{ $uid }}", hook: test}
        - kind: Job
          name: "job-7-{{ $uid }}"
          spec: {template: {spec: {restartPolicy: Never, serviceAccountName: none, containers: [{name: work, image: work, args: ["{{ $uid }}"]}]}}}
    cases/revisions.yaml: |
      random:
        1:
          objects:
            - {name: annotated, metadata: {annotations: {uid: stored}}}
            - {name: plain-and-hook, data: {uid: stored}}
            - {name: after-install, hook: "pre-install,post-install", data: {uid: stored}}
            - {name: had-a-map, hook: pre-install, data: {uid: {a: stored}}}
            - {name: had-a-list, hook: pre-install, data: {uid: [stored]}}
            - {name: same-prefix-7-stored, hook: post-install, data: {uid: stored}}
            - {name: other-prefix, hook: pre-rollback, data: {uid: stored}}
            - {name: old-fixed-name, hook: post-rollback, data: {uid: stored}}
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
    live.yaml: |
      apiVersion: v1
      kind: List
      items:
        - {apiVersion: v1, kind: Secret, metadata: {name: taken-over, labels: {app.kubernetes.io/managed-by: Helm}, annotations: &ours {meta.helm.sh/release-name: random, meta.helm.sh/release-namespace: shop}}, stringData: {uid: CANARY-secret-in-use}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: hook-ignores, annotations: *ours}, data: {uid: in-use}}
    sluiceway.yaml: |
      stacks:
      - path: cases
        tool: helm
        options:
          release: random
          namespace: shop
          chart: ./
          ignoreDifferences:
          - kind: ConfigMap
            name: '*-ignores'
            paths:
            - data.uid
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: &version |-
      v4.3.0
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &version-2 |
      v4.3.0
  - run: "helm get all random --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &get |
      deployed 1 {  }
      ---
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          uid: stored
        name: annotated
      ---
      apiVersion: v1
      data:
        uid: stored
      kind: ConfigMap
      metadata:
        name: plain-and-hook

      ---
      apiVersion: v1
      data:
        uid: stored
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install,post-install
        name: after-install
      ---
      apiVersion: v1
      data:
        uid:
          a: stored
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: had-a-map
      ---
      apiVersion: v1
      data:
        uid:
        - stored
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: had-a-list
      ---
      apiVersion: v1
      data:
        uid: stored
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-install
        name: same-prefix-7-stored
      ---
      apiVersion: v1
      data:
        uid: stored
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-rollback
        name: other-prefix
      ---
      apiVersion: v1
      data:
        uid: stored
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-rollback
        name: old-fixed-name
  - run: helm template random ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata:
        name: taken-over
      stringData:
        uid: <uid-1>

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          uid: <uid-1>
        name: annotated

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: stored
      kind: ConfigMap
      metadata:
        name: plain-and-hook

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-1>
      kind: ConfigMap
      metadata:
        name: new-ignores

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: job-7-<uid-1>
      spec:
        template:
          spec:
            containers:
            - args:
              - <uid-1>
              image: work
              name: work
            restartPolicy: Never
            serviceAccountName: none
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-1>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: plain-and-hook

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-1>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install,post-install
        name: after-install

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-1>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: had-a-map

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-1>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: had-a-list

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-1>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-install
        name: same-prefix-7-<uid-1>

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-1>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-rollback
        name: new-prefix-7-<uid-1>

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-1>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-rollback
        name: new-fixed-name

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-1>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: hook-ignores

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: test
        name: test-7-<uid-1>

  - run: helm template random ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server --skip-schema-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata:
        name: taken-over
      stringData:
        uid: <uid-2>

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          uid: <uid-2>
        name: annotated

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: stored
      kind: ConfigMap
      metadata:
        name: plain-and-hook

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-2>
      kind: ConfigMap
      metadata:
        name: new-ignores

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: job-7-<uid-2>
      spec:
        template:
          spec:
            containers:
            - args:
              - <uid-2>
              image: work
              name: work
            restartPolicy: Never
            serviceAccountName: none
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-2>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: plain-and-hook

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-2>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install,post-install
        name: after-install

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-2>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: had-a-map

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-2>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: had-a-list

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-2>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-install
        name: same-prefix-7-<uid-2>

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-2>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-rollback
        name: new-prefix-7-<uid-2>

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-2>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-rollback
        name: new-fixed-name

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-2>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: hook-ignores

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: test
        name: test-7-<uid-2>

  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-6>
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
          {"name":["v1","Secret","shop","taken-over"],"object":{"apiVersion":"v1","data":{"uid":"Q0FOQVJZLXNlY3JldC1pbi11c2U="},"kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"random","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:uid":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:type":{}},"manager":"kubectl-create","operation":"Update","time":"<time-step-2>"}],"name":"taken-over","namespace":"shop","uid":"<uid-3>"},"type":"Opaque"}}
          {"name":["v1","ConfigMap","shop","annotated"],"object":{}}
          {"name":["v1","ConfigMap","shop","plain-and-hook"],"object":{}}
          {"name":["v1","ConfigMap","shop","new-ignores"],"object":{}}
          {"name":["batch/v1","Job","shop","job-7-<uid-1>"],"object":{}}
          {"name":["v1","ConfigMap","shop","after-install"],"object":{}}
          {"name":["v1","ConfigMap","shop","had-a-map"],"object":{}}
          {"name":["v1","ConfigMap","shop","had-a-list"],"object":{}}
          {"name":["v1","ConfigMap","shop","same-prefix-7-<uid-1>"],"object":{}}
          {"name":["v1","ConfigMap","shop","new-prefix-7-<uid-1>"],"object":{}}
          {"name":["v1","ConfigMap","shop","new-fixed-name"],"object":{}}
          {"name":["v1","ConfigMap","shop","hook-ignores"],"object":{"apiVersion":"v1","data":{"uid":"in-use"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"random","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:uid":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}}}},"manager":"kubectl-create","operation":"Update","time":"<time-step-2>"}],"name":"hook-ignores","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","ConfigMap","shop","same-prefix-7-stored"],"object":{}}
          {"name":["v1","ConfigMap","shop","other-prefix"],"object":{}}
          {"name":["v1","ConfigMap","shop","old-fixed-name"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.random.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.random.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"history","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm","name":"random","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:release":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"helm","operation":"Apply","time":"<time-step-4>"}],"name":"sh.helm.release.v1.random.v1","namespace":"shop","uid":"<uid-6>"},"type":"helm.sh/release.v1"}}

      MANIFEST:

- deploy: deploy
  files:
    cases/objects.yaml: |
      {{- $uid := uuidv4 }}
      random:
        - {name: annotated, metadata: {annotations: {uid: "{{ $uid }}"}}}
        - {name: plain-and-hook, data: {uid: stored}}
        - {name: plain-and-hook, hook: pre-upgrade, data: {uid: "{{ $uid }}"}}
        - {name: after-install, hook: "pre-install,post-install", data: {uid: "{{ $uid }}"}}
        - {name: had-a-map, hook: pre-install, data: {uid: "{{ $uid }}"}}
        - {name: had-a-list, hook: pre-install, data: {uid: "{{ $uid }}"}}
        - {name: "same-prefix-7-{{ $uid }}", hook: post-install, data: {uid: "{{ $uid }}"}}
        - {name: "new-prefix-7-{{ $uid }}", hook: pre-rollback, data: {uid: "{{ $uid }}"}}
        - {name: new-fixed-name, hook: post-rollback, data: {uid: "{{ $uid }}"}}
        - {name: hook-ignores, hook: pre-upgrade, data: {uid: "{{ $uid }}"}}
        - {name: new-ignores, data: {uid: "{{ $uid }}"}}
        
        - {name: "test-7-{{ $uid }}", hook: test}
        - kind: Job
          name: "job-7-{{ $uid }}"
          spec: {template: {spec: {restartPolicy: Never, serviceAccountName: none, containers: [{name: work, image: work, args: ["{{ $uid }}"]}]}}}
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all random --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: helm template random ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          uid: <uid-7>
        name: annotated

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: stored
      kind: ConfigMap
      metadata:
        name: plain-and-hook

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-7>
      kind: ConfigMap
      metadata:
        name: new-ignores

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: job-7-<uid-7>
      spec:
        template:
          spec:
            containers:
            - args:
              - <uid-7>
              image: work
              name: work
            restartPolicy: Never
            serviceAccountName: none
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-7>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: plain-and-hook

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-7>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install,post-install
        name: after-install

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-7>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: had-a-map

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-7>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: had-a-list

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-7>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-install
        name: same-prefix-7-<uid-7>

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-7>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-rollback
        name: new-prefix-7-<uid-7>

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-7>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-rollback
        name: new-fixed-name

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-7>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: hook-ignores

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: test
        name: test-7-<uid-7>

  - run: helm template random ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server --skip-schema-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          uid: <uid-8>
        name: annotated

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: stored
      kind: ConfigMap
      metadata:
        name: plain-and-hook

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-8>
      kind: ConfigMap
      metadata:
        name: new-ignores

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: job-7-<uid-8>
      spec:
        template:
          spec:
            containers:
            - args:
              - <uid-8>
              image: work
              name: work
            restartPolicy: Never
            serviceAccountName: none
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-8>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: plain-and-hook

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-8>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install,post-install
        name: after-install

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-8>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: had-a-map

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-8>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: had-a-list

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-8>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-install
        name: same-prefix-7-<uid-8>

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-8>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-rollback
        name: new-prefix-7-<uid-8>

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-8>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-rollback
        name: new-fixed-name

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-8>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: hook-ignores

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: test
        name: test-7-<uid-8>

  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-8>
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
          {"name":["v1","ConfigMap","shop","annotated"],"object":{}}
          {"name":["v1","ConfigMap","shop","plain-and-hook"],"object":{}}
          {"name":["v1","ConfigMap","shop","new-ignores"],"object":{}}
          {"name":["batch/v1","Job","shop","job-7-<uid-7>"],"object":{}}
          {"name":["v1","ConfigMap","shop","after-install"],"object":{}}
          {"name":["v1","ConfigMap","shop","had-a-map"],"object":{}}
          {"name":["v1","ConfigMap","shop","had-a-list"],"object":{}}
          {"name":["v1","ConfigMap","shop","same-prefix-7-<uid-7>"],"object":{}}
          {"name":["v1","ConfigMap","shop","new-prefix-7-<uid-7>"],"object":{}}
          {"name":["v1","ConfigMap","shop","new-fixed-name"],"object":{}}
          {"name":["v1","ConfigMap","shop","hook-ignores"],"object":{"apiVersion":"v1","data":{"uid":"in-use"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"random","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:uid":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}}}},"manager":"kubectl-create","operation":"Update","time":"<time-step-2>"}],"name":"hook-ignores","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","ConfigMap","shop","same-prefix-7-stored"],"object":{}}
          {"name":["v1","ConfigMap","shop","other-prefix"],"object":{}}
          {"name":["v1","ConfigMap","shop","old-fixed-name"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.random.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.random.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"history","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm","name":"random","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:release":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"helm","operation":"Apply","time":"<time-step-4>"}],"name":"sh.helm.release.v1.random.v1","namespace":"shop","uid":"<uid-6>"},"type":"helm.sh/release.v1"}}

      MANIFEST:

  - run: helm template random ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          uid: <uid-9>
        name: annotated

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: stored
      kind: ConfigMap
      metadata:
        name: plain-and-hook

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-9>
      kind: ConfigMap
      metadata:
        name: new-ignores

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: job-7-<uid-9>
      spec:
        template:
          spec:
            containers:
            - args:
              - <uid-9>
              image: work
              name: work
            restartPolicy: Never
            serviceAccountName: none
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-9>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: plain-and-hook

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-9>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install,post-install
        name: after-install

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-9>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: had-a-map

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-9>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: had-a-list

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-9>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-install
        name: same-prefix-7-<uid-9>

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-9>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-rollback
        name: new-prefix-7-<uid-9>

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-9>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-rollback
        name: new-fixed-name

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-9>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: hook-ignores

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: test
        name: test-7-<uid-9>

  - run: helm history random --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"2020-01-01T00:00:00Z","status":"deployed","chart":"cases-1.0.0","app_version":"","description":""}]
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-8>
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
          {"name":["v1","ConfigMap","shop","annotated"],"object":{}}
          {"name":["v1","ConfigMap","shop","plain-and-hook"],"object":{}}
          {"name":["v1","ConfigMap","shop","new-ignores"],"object":{}}
          {"name":["batch/v1","Job","shop","job-7-<uid-7>"],"object":{}}
          {"name":["v1","ConfigMap","shop","after-install"],"object":{}}
          {"name":["v1","ConfigMap","shop","had-a-map"],"object":{}}
          {"name":["v1","ConfigMap","shop","had-a-list"],"object":{}}
          {"name":["v1","ConfigMap","shop","same-prefix-7-<uid-7>"],"object":{}}
          {"name":["v1","ConfigMap","shop","new-prefix-7-<uid-7>"],"object":{}}
          {"name":["v1","ConfigMap","shop","new-fixed-name"],"object":{}}
          {"name":["v1","ConfigMap","shop","hook-ignores"],"object":{"apiVersion":"v1","data":{"uid":"in-use"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"random","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:uid":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}}}},"manager":"kubectl-create","operation":"Update","time":"<time-step-2>"}],"name":"hook-ignores","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","ConfigMap","shop","same-prefix-7-stored"],"object":{}}
          {"name":["v1","ConfigMap","shop","other-prefix"],"object":{}}
          {"name":["v1","ConfigMap","shop","old-fixed-name"],"object":{}}
          {"name":["batch/v1","Job","shop","job-*"],"object":{}}
          {"name":["v1","ConfigMap","shop","same-prefix-*"],"object":{}}
          {"name":["v1","ConfigMap","shop","new-prefix-*"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.random.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"history","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm","name":"random","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:release":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"helm","operation":"Apply","time":"<time-step-4>"}],"name":"sh.helm.release.v1.random.v1","namespace":"shop","uid":"<uid-6>"},"type":"helm.sh/release.v1"}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-5>"}}}

      MANIFEST:

  - run: helm version '--template={{.Version}}'
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm get metadata random --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      {"name":"random","chart":"cases","version":"1.0.0","appVersion":"","labels":{"app.kubernetes.io/managed-by":"Helm","name":"random","owner":"helm","status":"deployed","version":"1"},"namespace":"shop","revision":1,"status":"deployed","deployedAt":"2020-01-01T00:00:00Z","applyMethod":"ssa"}
  - run: helm upgrade random ./ --namespace=shop --install --reset-values --rollback-on-failure --hide-notes --skip-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      Release "random" has been upgraded. Happy Helming!
      NAME: random
      LAST DEPLOYED: <time-step-8>
      NAMESPACE: shop
      STATUS: deployed
      REVISION: 2
      DESCRIPTION: Upgrade complete
  - run: helm history random --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"2020-01-01T00:00:00Z","status":"superseded","chart":"cases-1.0.0","app_version":"","description":""},{"revision":2,"updated":"<time-step-8>","status":"deployed","chart":"cases-1.0.0","app_version":"","description":"Upgrade complete"}]
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-8>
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
          {"name":["v1","ConfigMap","shop","annotated"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"random","meta.helm.sh/release-namespace":"shop","uid":"<uid-10>"},"creationTimestamp":"<time-step-8>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{},"f:uid":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-8>"}],"name":"annotated","namespace":"shop","uid":"<uid-11>"}}}
          {"name":["v1","ConfigMap","shop","plain-and-hook"],"object":{"apiVersion":"v1","data":{"uid":"stored"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"random","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-8>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:uid":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-8>"}],"name":"plain-and-hook","namespace":"shop","uid":"<uid-12>"}}}
          {"name":["v1","ConfigMap","shop","new-ignores"],"object":{"apiVersion":"v1","data":{"uid":"<uid-10>"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"random","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-8>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:uid":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-8>"}],"name":"new-ignores","namespace":"shop","uid":"<uid-13>"}}}
          {"name":["batch/v1","Job","shop","job-7-<uid-7>"],"object":{}}
          {"name":["v1","ConfigMap","shop","after-install"],"object":{}}
          {"name":["v1","ConfigMap","shop","had-a-map"],"object":{}}
          {"name":["v1","ConfigMap","shop","had-a-list"],"object":{}}
          {"name":["v1","ConfigMap","shop","same-prefix-7-<uid-7>"],"object":{}}
          {"name":["v1","ConfigMap","shop","new-prefix-7-<uid-7>"],"object":{}}
          {"name":["v1","ConfigMap","shop","new-fixed-name"],"object":{}}
          {"name":["v1","ConfigMap","shop","hook-ignores"],"object":{"apiVersion":"v1","data":{"uid":"<uid-10>"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade"},"creationTimestamp":"<time-step-8>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:uid":{}},"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-8>"}],"name":"hook-ignores","namespace":"shop","uid":"<uid-14>"}}}
          {"name":["v1","ConfigMap","shop","same-prefix-7-stored"],"object":{}}
          {"name":["v1","ConfigMap","shop","other-prefix"],"object":{}}
          {"name":["v1","ConfigMap","shop","old-fixed-name"],"object":{}}
          {"name":["batch/v1","Job","shop","job-*"],"object":{}}
          {"name":["v1","ConfigMap","shop","same-prefix-*"],"object":{}}
          {"name":["v1","ConfigMap","shop","new-prefix-*"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.random.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm","modifiedAt":"<time-step-8>","name":"random","owner":"helm","status":"superseded","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:labels":{"f:app.kubernetes.io/managed-by":{},"f:name":{},"f:owner":{},"f:version":{}}},"f:type":{}},"manager":"helm","operation":"Apply","time":"<time-step-4>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:release":{}},"f:metadata":{"f:labels":{"f:modifiedAt":{},"f:status":{}}}},"manager":"Helm","operation":"Update","time":"<time-step-8>"}],"name":"sh.helm.release.v1.random.v1","namespace":"shop","uid":"<uid-6>"},"type":"helm.sh/release.v1"}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-5>"}}}

      MANIFEST:


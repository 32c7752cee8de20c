format: 2
scenario: deletes-and-rollbacks
description: What an upgrade deletes, or its rollback would take away, depends on who wrote to the objects. Each release and object is named after its case.
repository: octo-org/shop
cluster: local
versions: {helm: v4.3.0, helm-diff: v3.15.11, server: v1.37.2}
digest: sha256:3d14d27ffbb14584dcbb6770dbfca6805208f29e2a1edb28e556c166656d201f
scenario_digest: sha256:c7c081d83681c65d891f3a94935e9f66
steps:
- preview: preview
  files:
    cases/Chart.yaml: |
      {apiVersion: v2, name: cases, version: 1.0.0}
    cases/objects.yaml: |
      applied-with-ignored-fields:
        - {name: states-the-ignored-key, data: {a: two, ignored: two}, metadata: {annotations: {}}}
        - {name: applied-gains-a-map, data: {a: one}}
        - {name: still-holds-the-ignored-key}
        - {name: gone}
        - {name: hook, hook: pre-install, data: {ignored: two}}
      patched-with-ignored-fields:
        - {name: patched-gains-a-map, data: {a: one}}
        - {name: patched-keeps-its-map, data: {a: two}}
      patched-with-shared-maps:
        - {name: gains-a-shared-map, data: {a: one}}
        - {name: gains-a-map-of-its-own, data: {a: one}}
        - {name: drops-the-annotations}
        - {name: nulls-a-map-it-never-had, data: null}
        - {name: partly-done-by-hand, data: {a: two}}
        - {kind: Secret, name: moves-to-string-data, stringData: {a: one}}
        - {kind: Secret, name: drops-string-data}
        - {apiVersion: apps/v1, kind: ReplicaSet, name: drops-its-one-replica, spec: {}}
      has-only-a-test: [{name: named-like-a-test, hook: test}]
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
        name: applied-with-ignored-fields
        tool: helm
        options:
          release: applied-with-ignored-fields
          namespace: shop
          chart: ./
          ignoreDifferences:
          - kind: ConfigMap
            paths:
            - data.ignored
      - path: cases
        name: patched-with-ignored-fields
        tool: helm
        options:
          release: patched-with-ignored-fields
          namespace: shop
          chart: ./
          ignoreDifferences:
          - kind: ConfigMap
            paths:
            - data.ignored
      - path: cases
        name: patched-with-shared-maps
        tool: helm
        options:
          release: patched-with-shared-maps
          namespace: shop
          chart: ./
      - path: cases
        name: drops-objects
        tool: helm
        options:
          release: drops-objects
          namespace: shop
          chart: ./
      - path: cases
        name: drops-its-namespace
        tool: helm
        options:
          release: drops-its-namespace
          namespace: shop
          chart: ./
      - path: cases
        name: has-only-a-test
        tool: helm
        options:
          release: has-only-a-test
          namespace: shop
          chart: ./
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: |-
      v4.3.0
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &version |
      v4.3.0
  - run: "helm get all applied-with-ignored-fields --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      deployed 1 {  }
      ---
      ---
      apiVersion: v1
      data:
        a: one
        ignored: one
      kind: ConfigMap
      metadata:
        name: states-the-ignored-key
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: applied-gains-a-map
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: still-holds-the-ignored-key
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: gone

      ---
      apiVersion: v1
      data:
        ignored: one
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: hook
  - run: helm template applied-with-ignored-fields ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template |+
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: two
        ignored: two
      kind: ConfigMap
      metadata:
        annotations: {}
        name: states-the-ignored-key

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        name: applied-gains-a-map

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: still-holds-the-ignored-key

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: gone
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        ignored: two
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: hook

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
          {"name":["v1","ConfigMap","shop","states-the-ignored-key"],"object":{"apiVersion":"v1","data":{"a":"one","ignored":"one"},"kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{},"f:ignored":{}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"}],"name":"states-the-ignored-key","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","applied-gains-a-map"],"object":{"apiVersion":"v1","data":{"ignored":"two"},"kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-4>","labels":{"a":"one"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:labels":{"f:a":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:ignored":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"}],"name":"applied-gains-a-map","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","ConfigMap","shop","still-holds-the-ignored-key"],"object":{"apiVersion":"v1","data":{"ignored":"one"},"kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:ignored":{}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"}],"name":"still-holds-the-ignored-key","namespace":"shop","uid":"<uid-3>"}}}
          {"name":["v1","ConfigMap","shop","gone"],"object":{}}
          {"name":["v1","ConfigMap","shop","hook"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.applied-with-ignored-fields.v2"],"object":{}}

      MANIFEST:

  - run: "helm get all drops-its-namespace --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      apiVersion: v1
      kind: Namespace
      metadata:
        name: shop

  - run: helm template drops-its-namespace ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-2 "\n"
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
          {"name":["v1","Namespace","","shop"],"object":{"apiVersion":"v1","kind":"Namespace","metadata":{"creationTimestamp":"<time-step-0>","labels":{"kubernetes.io/metadata.name":"shop"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:labels":{".":{},"f:kubernetes.io/metadata.name":{}}}},"manager":"unknown","operation":"Update","time":"<time-step-0>"}],"name":"shop","uid":"<uid-5>"},"spec":{"finalizers":["kubernetes"]}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.drops-its-namespace.v2"],"object":{}}

      MANIFEST:

  - run: "helm get all drops-objects --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      failed 1 {  }
      ---
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: made-by-the-failed-revision
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: plain-and-hook
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: named-like-a-test
      ---
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        name: patched-by-hand
      ---
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        name: never-marked
      ---
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        name: handed-over
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: has-no-claim-yet
      spec:
        persistentVolumeClaimRetentionPolicy:
          whenDeleted: Delete
        volumeClaimTemplates:
        - metadata:
            name: data

      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: plain-and-hook
  - run: helm history drops-objects --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"2020-01-01T00:00:00Z","status":"failed","chart":"cases-1.0.0","app_version":"","description":""}]
  - run: helm template drops-objects ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-2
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
          {"name":["v1","ConfigMap","shop","made-by-the-failed-revision"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[],"name":"made-by-the-failed-revision","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","ConfigMap","shop","plain-and-hook"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[],"name":"plain-and-hook","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","ConfigMap","shop","named-like-a-test"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[],"name":"named-like-a-test","namespace":"shop","uid":"<uid-8>"}}}
          {"name":["v1","ConfigMap","shop","patched-by-hand"],"object":{"apiVersion":"v1","data":{"a":"two"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"drops-objects","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}}}},"manager":"helm","operation":"Update","time":"<time-step-2>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-7>"}],"name":"patched-by-hand","namespace":"shop","uid":"<uid-9>"}}}
          {"name":["v1","ConfigMap","shop","never-marked"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-6>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"}],"name":"never-marked","namespace":"shop","uid":"<uid-10>"}}}
          {"name":["v1","ConfigMap","shop","handed-over"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"drops-objects","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-6>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"}],"name":"handed-over","namespace":"shop","uid":"<uid-11>"}}}
          {"name":["apps/v1","StatefulSet","shop","has-no-claim-yet"],"object":{}}
          {"name":["v1","PersistentVolumeClaim","shop","data-has-no-claim-yet-0"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.drops-objects.v2"],"object":{}}

      MANIFEST:

  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm template applied-with-ignored-fields ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm template drops-its-namespace ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-2
  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm template has-only-a-test ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-3 |2+

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: test
        name: named-like-a-test

  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm template patched-with-ignored-fields ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-4 |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        name: patched-gains-a-map

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: two
      kind: ConfigMap
      metadata:
        name: patched-keeps-its-map
  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm template patched-with-shared-maps ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-5 |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata:
        name: moves-to-string-data
      stringData:
        a: one

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata:
        name: drops-string-data

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        name: gains-a-shared-map

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        name: gains-a-map-of-its-own

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: drops-the-annotations

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data: null
      kind: ConfigMap
      metadata:
        name: nulls-a-map-it-never-had

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: two
      kind: ConfigMap
      metadata:
        name: partly-done-by-hand

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata:
        name: drops-its-one-replica
      spec: {}
  - run: "helm get all has-only-a-test --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: release: not found
  - run: helm template has-only-a-test ./ --namespace=shop --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-3
  - run: "helm get all patched-with-ignored-fields --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: patched-gains-a-map
      ---
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        name: patched-keeps-its-map

  - run: helm template patched-with-ignored-fields ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-4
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
          {"name":["v1","ConfigMap","shop","patched-gains-a-map"],"object":{"apiVersion":"v1","data":{"ignored":"two"},"kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:ignored":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"}],"name":"patched-gains-a-map","namespace":"shop","uid":"<uid-12>"}}}
          {"name":["v1","ConfigMap","shop","patched-keeps-its-map"],"object":{"apiVersion":"v1","data":{"a":"one","ignored":"two"},"kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:ignored":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}}},"manager":"helm","operation":"Update","time":"<time-step-2>"}],"name":"patched-keeps-its-map","namespace":"shop","uid":"<uid-13>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.patched-with-ignored-fields.v2"],"object":{}}

      MANIFEST:

  - run: "helm get all patched-with-shared-maps --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: gains-a-shared-map
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: gains-a-map-of-its-own
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          a: one
        name: drops-the-annotations
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: nulls-a-map-it-never-had
      ---
      apiVersion: v1
      data:
        a: one
        b: one
      kind: ConfigMap
      metadata:
        name: partly-done-by-hand
      ---
      apiVersion: v1
      data:
        a: b25l
      kind: Secret
      metadata:
        name: moves-to-string-data
      ---
      apiVersion: v1
      kind: Secret
      metadata:
        name: drops-string-data
      stringData:
        a: one
      ---
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata:
        name: drops-its-one-replica
      spec:
        replicas: 1

  - run: helm template patched-with-shared-maps ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-5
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
          {"name":["v1","Secret","shop","moves-to-string-data"],"object":{"apiVersion":"v1","data":{"a":"b25l","theirs":"b25l"},"kind":"Secret","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:theirs":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:type":{}},"manager":"helm","operation":"Update","time":"<time-step-2>"}],"name":"moves-to-string-data","namespace":"shop","uid":"<uid-14>"},"type":"Opaque"}}
          {"name":["v1","Secret","shop","drops-string-data"],"object":{"apiVersion":"v1","data":{"a":"b25l","theirs":"b25l"},"kind":"Secret","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:theirs":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:type":{}},"manager":"helm","operation":"Update","time":"<time-step-2>"}],"name":"drops-string-data","namespace":"shop","uid":"<uid-15>"},"type":"Opaque"}}
          {"name":["v1","ConfigMap","shop","gains-a-shared-map"],"object":{"apiVersion":"v1","data":{"theirs":"one"},"kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:theirs":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"}],"name":"gains-a-shared-map","namespace":"shop","uid":"<uid-16>"}}}
          {"name":["v1","ConfigMap","shop","gains-a-map-of-its-own"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[],"name":"gains-a-map-of-its-own","namespace":"shop","uid":"<uid-17>"}}}
          {"name":["v1","ConfigMap","shop","drops-the-annotations"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"a":"one","theirs":"one"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:theirs":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:a":{}}}},"manager":"helm","operation":"Update","time":"<time-step-2>"}],"name":"drops-the-annotations","namespace":"shop","uid":"<uid-18>"}}}
          {"name":["v1","ConfigMap","shop","nulls-a-map-it-never-had"],"object":{"apiVersion":"v1","data":{"theirs":"one"},"kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:theirs":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"}],"name":"nulls-a-map-it-never-had","namespace":"shop","uid":"<uid-19>"}}}
          {"name":["v1","ConfigMap","shop","partly-done-by-hand"],"object":{"apiVersion":"v1","data":{"a":"two","b":"one"},"kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:b":{}}},"manager":"helm","operation":"Update","time":"<time-step-2>"}],"name":"partly-done-by-hand","namespace":"shop","uid":"<uid-20>"}}}
          {"name":["apps/v1","ReplicaSet","shop","drops-its-one-replica"],"object":{"apiVersion":"apps/v1","kind":"ReplicaSet","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{".":{},"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:terminationGracePeriodSeconds":{}}}}},"manager":"helm","operation":"Update","time":"<time-step-2>"}],"name":"drops-its-one-replica","namespace":"shop","uid":"<uid-21>"},"spec":{"replicas":1,"selector":{"matchLabels":{"app":"web"}},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"image":"nginx:1.29.1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.patched-with-shared-maps.v2"],"object":{}}

      MANIFEST:

  - run: helm get metadata patched-with-shared-maps --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      {"name":"patched-with-shared-maps","chart":"cases","version":"1.0.0","appVersion":"","labels":{"app.kubernetes.io/managed-by":"Helm","name":"patched-with-shared-maps","owner":"helm","status":"deployed","version":"1"},"namespace":"shop","revision":1,"status":"deployed","deployedAt":"2020-01-01T00:00:00Z","applyMethod":"csa"}

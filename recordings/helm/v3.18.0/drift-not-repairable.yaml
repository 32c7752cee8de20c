format: 2
scenario: drift-not-repairable
description: Drift that no deploy repairs, or that makes the cluster refuse the three-way diff. Each release is named after its case. The check reports what the live objects show, and what a person has to do.
repository: octo-org/shop
cluster: local
versions: {helm: v3.18.0, helm-diff: v3.15.11, server: v1.34.4}
digest: sha256:8d02e011ccb178434be42cdcde876162b6a13a2703b073acf8a8c7d6d6efe61b
scenario_digest: sha256:21a9c572bd37989f616335d510c7618c
steps:
- drift: drift
  files:
    cases/Chart.yaml: |
      {apiVersion: v2, name: cases, version: 1.0.0}
    cases/objects.yaml: |
      replaced-fields:
        - kind: Deployment
          name: value-from-a-secret
          spec: &web
            replicas: 0
            selector: {matchLabels: {app: web}}
            template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1", env: [{name: A, value: one}]}]}}
        - {kind: Deployment, name: ignores-the-stand-in, spec: *web}
        - {kind: Service, name: other-port-number, spec: {clusterIP: None, ports: [{name: http, port: 80}]}}
        - {name: changed, data: {a: one}}
        - {name: deleted}
      made-immutable: [{name: frozen, data: {a: one}}]
      # The cluster refuses the code's own change of another object with the same name.
      refused-beside-drift:
        - {name: changed-beside, immutable: true, data: {a: two}}
        - {kind: Service, name: changed-beside, spec: {clusterIP: None, selector: {app: web}}}
      foreign-hook: [{name: gone}, {name: made-by-hand, hook: pre-upgrade}]
      of-another-release: [{name: given-away}]
      # The usual command would not do for an object outside the release's namespace.
      custom-object: [{kind: Widget, name: resized, metadata: {namespace: default}, spec: {size: small}}]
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
        name: replaced-fields
        tool: helm
        options:
          release: replaced-fields
          namespace: shop
          chart: ./
          ignoreDifferences:
          - kind: Deployment
            name: ignores-the-stand-in
            paths:
            - spec.template.spec.containers[*].env[*].valueFrom
      - path: cases
        name: made-immutable
        tool: helm
        options:
          release: made-immutable
          namespace: shop
          chart: ./
      - path: cases
        name: refused-beside-drift
        tool: helm
        options:
          release: refused-beside-drift
          namespace: shop
          chart: ./
      - path: cases
        name: foreign-hook
        tool: helm
        options:
          release: foreign-hook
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
        name: custom-object
        tool: helm
        options:
          release: custom-object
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
  - run: "helm get all custom-object --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: resized
        namespace: default
      spec:
        size: small

  - run: helm template custom-object ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: resized
        namespace: default
      spec:
        size: small
  - run: helm diff version
    stdout: &diff |
      3.15.11
  - run: helm diff upgrade custom-object ./ --namespace=shop --install --reset-values --dry-run=server --output=structured --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &diff-2 |
      []
  - run: helm diff upgrade custom-object ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=structured --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *diff-2
  - run: helm diff upgrade custom-object ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=diff --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-10>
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
          {"name":["example.com/v1","Widget","default","resized"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:size":{}}},"manager":"colleague","operation":"Update","time":"<time-step-4>"}],"name":"resized","uid":"<uid-1>"},"spec":{"size":"large"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.custom-object.v2"],"object":{}}
      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all foreign-hook --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      deployed 1 {  }
      ---
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: gone

      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: made-by-hand
  - run: helm template foreign-hook ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: gone
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: made-by-hand
  - run: helm diff version
    stdout: *diff
  - run: helm diff upgrade foreign-hook ./ --namespace=shop --install --reset-values --dry-run=server --output=structured --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *diff-2
  - run: helm diff upgrade foreign-hook ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=structured --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "gone",
          "changeType": "ADD",
          "resourceStatus": {
            "oldExists": false,
            "newExists": true
          }
        }
      ]
  - run: helm diff upgrade foreign-hook ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=diff --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      shop, gone, ConfigMap (v1) has been added:
      - 
      + apiVersion: v1
      + kind: ConfigMap
      + metadata:
      +   name: gone
      +   namespace: shop
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-10>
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
          {"name":["v1","ConfigMap","shop","gone"],"object":{}}
          {"name":["v1","ConfigMap","shop","made-by-hand"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[],"name":"made-by-hand","namespace":"shop","uid":"<uid-3>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.foreign-hook.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.foreign-hook.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"history","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm","name":"foreign-hook","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"helm","operation":"Update","time":"<time-step-7>"}],"name":"sh.helm.release.v1.foreign-hook.v1","namespace":"shop","uid":"<uid-4>"},"type":"helm.sh/release.v1"}}
      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all made-immutable --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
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
        name: frozen

  - run: helm template made-immutable ./ --namespace=shop --is-upgrade --validate --dry-run=server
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
        name: frozen
  - run: helm diff version
    stdout: *diff
  - run: helm diff upgrade made-immutable ./ --namespace=shop --install --reset-values --dry-run=server --output=structured --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *diff-2
  - run: helm diff upgrade made-immutable ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=structured --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &diff-3 |
      Error: unable to generate manifests: cannot patch "frozen" with kind ConfigMap: ConfigMap "frozen" is invalid: data: Forbidden: field is immutable when `immutable` is set
      Error: plugin "diff" exited with error
  - run: helm diff upgrade made-immutable ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=diff --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *diff-3
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-10>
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
          {"name":["v1","ConfigMap","shop","frozen"],"object":{"apiVersion":"v1","data":{"a":"two"},"immutable":true,"kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:immutable":{}},"manager":"colleague","operation":"Update","time":"<time-step-2>"}],"name":"frozen","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.made-immutable.v2"],"object":{}}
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
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: given-away

  - run: helm template of-another-release ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: given-away
  - run: helm diff version
    stdout: *diff
  - run: helm diff upgrade of-another-release ./ --namespace=shop --install --reset-values --dry-run=server --output=structured --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *diff-2
  - run: helm diff upgrade of-another-release ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=structured --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *diff-2
  - run: helm diff upgrade of-another-release ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=diff --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-10>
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
          {"name":["v1","ConfigMap","shop","given-away"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"other","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}}}},"manager":"colleague","operation":"Update","time":"<time-step-2>"}],"name":"given-away","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.of-another-release.v2"],"object":{}}
      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all refused-beside-drift --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      apiVersion: v1
      data:
        a: one
      immutable: true
      kind: ConfigMap
      metadata:
        name: changed-beside
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: changed-beside
      spec:
        clusterIP: None
        selector:
          app: web

  - run: helm template refused-beside-drift ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: two
      immutable: true
      kind: ConfigMap
      metadata:
        name: changed-beside
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Service
      metadata:
        name: changed-beside
      spec:
        clusterIP: None
        selector:
          app: web
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-10>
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
          {"name":["v1","ConfigMap","shop","changed-beside"],"object":{"apiVersion":"v1","data":{"a":"one"},"immutable":true,"kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:immutable":{}},"manager":"colleague","operation":"Update","time":"<time-step-2>"}],"name":"changed-beside","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","Service","shop","changed-beside"],"object":{"apiVersion":"v1","kind":"Service","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:clusterIP":{},"f:internalTrafficPolicy":{},"f:selector":{},"f:sessionAffinity":{},"f:type":{}}},"manager":"colleague","operation":"Update","time":"<time-step-2>"}],"name":"changed-beside","namespace":"shop","uid":"<uid-8>"},"spec":{"clusterIP":"None","clusterIPs":["None"],"internalTrafficPolicy":"Cluster","ipFamilies":["IPv4"],"ipFamilyPolicy":"SingleStack","selector":{"app":"other"},"sessionAffinity":"None","type":"ClusterIP"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.refused-beside-drift.v2"],"object":{}}
      MANIFEST:

  - run: helm diff version
    stdout: *diff
  - run: helm diff upgrade refused-beside-drift ./ --namespace=shop --install --reset-values --dry-run=server --output=structured --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "changed-beside",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "replace",
              "oldValue": "one",
              "newValue": "two"
            }
          ]
        }
      ]
  - run: helm diff upgrade refused-beside-drift ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=structured --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &diff-4 |
      Error: unable to generate manifests: cannot patch "changed-beside" with kind ConfigMap: ConfigMap "changed-beside" is invalid: data: Forbidden: field is immutable when `immutable` is set
      Error: plugin "diff" exited with error
  - run: helm diff upgrade refused-beside-drift ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=diff --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *diff-4
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all replaced-fields --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: value-from-a-secret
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
            - env:
              - name: A
                value: one
              image: web:1
              name: web
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: ignores-the-stand-in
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
            - env:
              - name: A
                value: one
              image: web:1
              name: web
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: other-port-number
      spec:
        clusterIP: None
        ports:
        - name: http
          port: 80
      ---
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        name: changed
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: deleted

  - run: helm template replaced-fields ./ --namespace=shop --is-upgrade --validate --dry-run=server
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
        name: changed
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: deleted
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Service
      metadata:
        name: other-port-number
      spec:
        clusterIP: None
        ports:
        - name: http
          port: 80
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: value-from-a-secret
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
            - env:
              - name: A
                value: one
              image: web:1
              name: web
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: ignores-the-stand-in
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
            - env:
              - name: A
                value: one
              image: web:1
              name: web
  - run: helm diff version
    stdout: *diff
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-10>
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
          {"name":["v1","ConfigMap","shop","changed"],"object":{"apiVersion":"v1","data":{"a":"two"},"kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}}},"manager":"colleague","operation":"Update","time":"<time-step-2>"}],"name":"changed","namespace":"shop","uid":"<uid-9>"}}}
          {"name":["v1","ConfigMap","shop","deleted"],"object":{}}
          {"name":["v1","Service","shop","other-port-number"],"object":{"apiVersion":"v1","kind":"Service","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:clusterIP":{},"f:internalTrafficPolicy":{},"f:ports":{".":{},"k:{\"port\":6060,\"protocol\":\"TCP\"}":{".":{},"f:name":{},"f:port":{},"f:protocol":{},"f:targetPort":{}},"k:{\"port\":8080,\"protocol\":\"TCP\"}":{".":{},"f:name":{},"f:port":{},"f:protocol":{},"f:targetPort":{}}},"f:sessionAffinity":{},"f:type":{}}},"manager":"colleague","operation":"Update","time":"<time-step-2>"}],"name":"other-port-number","namespace":"shop","uid":"<uid-10>"},"spec":{"clusterIP":"None","clusterIPs":["None"],"internalTrafficPolicy":"Cluster","ipFamilies":["IPv4","IPv6"],"ipFamilyPolicy":"RequireDualStack","ports":[{"name":"http","port":8080,"protocol":"TCP","targetPort":8080},{"name":"debug","port":6060,"protocol":"TCP","targetPort":6060}],"sessionAffinity":"None","type":"ClusterIP"}}}
          {"name":["apps/v1","Deployment","shop","value-from-a-secret"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"1"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:progressDeadlineSeconds":{},"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:strategy":{"f:rollingUpdate":{".":{},"f:maxSurge":{},"f:maxUnavailable":{}},"f:type":{}},"f:template":{"f:metadata":{"f:labels":{".":{},"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:env":{".":{},"k:{\"name\":\"A\"}":{".":{},"f:name":{},"f:valueFrom":{".":{},"f:secretKeyRef":{}}}},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:terminationGracePeriodSeconds":{}}}}},"manager":"colleague","operation":"Update","time":"<time-step-2>"}],"name":"value-from-a-secret","namespace":"shop","uid":"<uid-11>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"env":[{"name":"A","valueFrom":{"secretKeyRef":{"key":"a","name":"a"}}}],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["apps/v1","Deployment","shop","ignores-the-stand-in"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"1"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:progressDeadlineSeconds":{},"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:strategy":{"f:rollingUpdate":{".":{},"f:maxSurge":{},"f:maxUnavailable":{}},"f:type":{}},"f:template":{"f:metadata":{"f:labels":{".":{},"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:env":{".":{},"k:{\"name\":\"A\"}":{".":{},"f:name":{},"f:valueFrom":{".":{},"f:secretKeyRef":{}}}},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:terminationGracePeriodSeconds":{}}}}},"manager":"colleague","operation":"Update","time":"<time-step-2>"}],"name":"ignores-the-stand-in","namespace":"shop","uid":"<uid-12>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"env":[{"name":"A","valueFrom":{"secretKeyRef":{"key":"a","name":"a"}}}],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.replaced-fields.v2"],"object":{}}
      MANIFEST:

  - run: helm diff upgrade replaced-fields ./ --namespace=shop --install --reset-values --dry-run=server --output=structured --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *diff-2
  - run: helm diff upgrade replaced-fields ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=structured --no-color --post-renderer=/bin/sh --post-renderer-args=<tmp>/plugins/sluiceway-leave/run.sh
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &diff-5 |
      Error: unable to generate manifests: cannot patch "other-port-number" with kind Service: Service "other-port-number" is invalid: spec.ports[1].name: Duplicate value: "http"
      Error: plugin "diff" exited with error
  - run: helm diff upgrade replaced-fields ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=diff --no-color --post-renderer=/bin/sh --post-renderer-args=<tmp>/plugins/sluiceway-leave/run.sh
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *diff-5

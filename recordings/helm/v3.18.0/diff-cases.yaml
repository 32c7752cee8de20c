format: 2
scenario: diff-cases
description: The diff plugin's own diff masks what Secrets hold, also where another object repeats it. Other stacks can't be rendered, or the plugin fails on them. At last the plugin is missing, and installed without its program.
repository: octo-org/shop
cluster: local
versions: {helm: v3.18.0, helm-diff: v3.15.11, server: v1.34.4}
digest: sha256:b913428a42b5afc9507e805b5f991df2859790cd7f8c652b351676d42a4e7a01
scenario_digest: sha256:299b252b001a7b3a3a16d407f7af7962
steps:
- diff: diff
  files:
    cases/Chart.yaml: |
      {apiVersion: v2, name: cases, version: 1.0.0}
    cases/encrypted.yaml: |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
    cases/given.yaml: |-
      {a: dropped-name, b: added-name, c: ConfigMap, d: CANARY-credentials-given}
    cases/objects.yaml: |
      masked:
        - {kind: Secret, name: credentials, stringData: {token: CANARY-credentials-rendered}}
        - {name: repeats, data: {a: CANARY-credentials-rendered, d: "{{ .Values.d }}"}}
        - {name: added-name}
      uninstalled: [{name: settings}]
      unmarked: [{name: unmarked}]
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
    failing/Chart.yaml: |-
      {apiVersion: v2, name: failing, version: 1.0.0}
    failing/templates/fail.yaml: |-
      {{ fail "broken" }}
    newer-kubernetes/Chart.yaml: |-
      {apiVersion: v2, name: newer-kubernetes, version: 1.0.0, kubeVersion: '>=1.34.0-0'}
    newer-kubernetes/templates/settings.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
    sluiceway.yaml: |
      stacks:
      - path: cases
        name: masked
        tool: helm
        options:
          release: masked
          namespace: shop
          chart: ./
          valuesFiles:
          - given.yaml
          ignoreDifferences:
          - kind: ConfigMap
            paths:
            - data.b
      - path: cases
        name: uninstalled
        tool: helm
        options:
          release: uninstalled
          namespace: shop
          chart: ./
      - path: cases
        name: unmarked
        tool: helm
        options:
          release: unmarked
          namespace: shop
          chart: ./
      - path: cases
        name: encrypted
        tool: helm
        options:
          release: encrypted
          namespace: shop
          chart: ./
          valuesFiles:
          - encrypted.yaml
      - path: failing
        tool: helm
        options:
          release: failing
          namespace: shop
          chart: ./
      - path: newer-kubernetes
        tool: helm
        options:
          release: newer-kubernetes
          namespace: shop
          chart: ./
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: &version |-
      v3.18.0
  - run: helm diff version
    stdout: &diff |
      3.15.11
  - run: helm diff version
    stdout: *diff
  - run: helm template masked ./ --namespace=shop --dry-run=server --values=given.yaml
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata:
        name: credentials
      stringData:
        token: CANARY-credentials-rendered
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: CANARY-credentials-rendered
        d: CANARY-credentials-given
      kind: ConfigMap
      metadata:
        name: repeats
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: added-name
  - run: "helm get all masked --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      apiVersion: v1
      kind: Secret
      metadata:
        name: credentials
      stringData:
        token: CANARY-credentials-stored
      ---
      apiVersion: v1
      data:
        a: CANARY-credentials-stored
      kind: ConfigMap
      metadata:
        name: repeats
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: dropped-name

  - run: helm diff upgrade masked ./ --namespace=shop --install --reset-values --dry-run=server --output=diff --normalize-manifests --no-color --values=given.yaml
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      shop, credentials, Secret (v1) has changed:
        apiVersion: v1
        kind: Secret
        metadata:
          name: credentials
        data:
      -   token: '-------- # (25 bytes)'
      +   token: '++++++++ # (27 bytes)'

      shop, repeats, ConfigMap (v1) has changed:
        apiVersion: v1
        data:
      -   a: CANARY-credentials-stored
      +   a: CANARY-credentials-rendered
      +   d: CANARY-credentials-given
        kind: ConfigMap
        metadata:
          name: repeats

      shop, dropped-name, ConfigMap (v1) has been removed:
      - apiVersion: v1
      - kind: ConfigMap
      - metadata:
      -   name: dropped-name

      shop, added-name, ConfigMap (v1) has been added:
      + apiVersion: v1
      + kind: ConfigMap
      + metadata:
      +   name: added-name

  - run: helm diff version
    stdout: *diff
  - run: helm template uninstalled ./ --namespace=shop --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings
  - run: "helm get all uninstalled --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &get |+
      uninstalled 1 {  }
      ---

  - run: helm diff upgrade uninstalled ./ --namespace=shop --install --reset-values --dry-run=server --output=diff --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      shop, settings, ConfigMap (v1) has been added:
      - 
      + # Source: cases/templates/objects.yaml
      + apiVersion: v1
      + kind: ConfigMap
      + metadata:
      +   name: settings
  - run: helm diff version
    stdout: *diff
  - run: helm template unmarked ./ --namespace=shop --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: unmarked
  - run: "helm get all unmarked --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &get-2 |
      Error: release: not found
  - run: helm diff upgrade unmarked ./ --namespace=shop --install --reset-values --dry-run=server --output=diff --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: Failed to render chart: exit status 1: Error: Unable to continue with install: ConfigMap "unmarked" in namespace "shop" exists and cannot be imported into the current release: invalid ownership metadata; label validation error: missing key "app.kubernetes.io/managed-by": must be set to "Helm"; annotation validation error: missing key "meta.helm.sh/release-name": must be set to "unmarked"; annotation validation error: missing key "meta.helm.sh/release-namespace": must be set to "shop"

      Error: plugin "diff" exited with error
  - run: helm diff version
    stdout: *diff
  - run: helm template failing ./ --namespace=shop --dry-run=server
    in: <root>/failing
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: execution error at (failing/templates/fail.yaml:1:3): broken

      Use --debug flag to render out invalid YAML
  - run: "helm get all failing --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/failing
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get-2
  - run: helm diff version
    stdout: *diff
  - run: helm template newer-kubernetes ./ --namespace=shop --dry-run=server
    in: <root>/newer-kubernetes
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: chart requires kubeVersion: >=1.34.0-0 which is incompatible with Kubernetes v1.20.0

      Use --debug flag to render out invalid YAML
  - run: "helm get all newer-kubernetes --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/newer-kubernetes
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get-2
  - run: helm version '--template={{.Version}}'
    in: <root>/newer-kubernetes
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm template newer-kubernetes ./ --namespace=shop --validate --dry-run=server
    in: <root>/newer-kubernetes
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: newer-kubernetes/templates/settings.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
  - run: helm diff upgrade newer-kubernetes ./ --namespace=shop --install --reset-values --dry-run=server --output=diff --no-color
    in: <root>/newer-kubernetes
    env: {TMPDIR: <tmp>}
    stdout: |
      shop, settings, ConfigMap (v1) has been added:
      - 
      + # Source: newer-kubernetes/templates/settings.yaml
      + apiVersion: v1
      + kind: ConfigMap
      + metadata: {name: settings}
- diff: plugin-missing
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm diff version
    exit: 1
    stderr: |
      Error: unknown command "diff" for "helm"
      Run 'helm --help' for usage.
  - run: helm version '--template={{.Version}}'
    stdout: *version
- drift: plugin-without-its-program
  files:
    plugins/diff/plugin.yaml: |
      {name: diff, version: 3.15.11, command: $HELM_PLUGIN_DIR/bin/diff}
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      v3.18.0
  - run: "helm get all uninstalled --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: helm history uninstalled --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"2020-01-01T00:00:00Z","status":"uninstalled","chart":"cases-1.0.0","app_version":"","description":""}]
  - run: helm template uninstalled ./ --namespace=shop --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template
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
          {"name":["v1","ConfigMap","shop","settings"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.uninstalled.v2"],"object":{}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-2>"}}}
      MANIFEST:

  - run: helm diff version
    exit: 1
    stderr: |
      Error: fork/exec plugins/diff/bin/diff: no such file or directory
  - run: helm version '--template={{.Version}}'
    stdout: *version

format: 2
scenario: deploy-races
description: Deploys that others disturb without changing what was approved, or that meet random names, leftovers of hooks and kinds that the account can't read. Each release and object is named after its case.
repository: octo-org/shop
cluster: local
versions: {helm: v3.18.0, helm-diff: v3.15.11, server: v1.34.4}
digest: sha256:c3a4969e8c6169a2b2c9d3b8ada6d8976c46398ae1bb6bde1676ba60bdde8d08
scenario_digest: sha256:c8a51a644f0c1c8ed11c1f4f8a4cf599
steps:
- deploy: disturbed
  files:
    again.yaml: |
      apiVersion: v1
      kind: List
      items:
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: recreated-before}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: dropped-hook}}
    cases/Chart.yaml: |
      {apiVersion: v2, name: cases, version: 1.0.0}
    cases/objects.yaml: |
      {{- define "job" }}template: {spec: {restartPolicy: Never, serviceAccountName: none, containers: [{name: work, image: work}]}}{{ end }}
      setup:
        - apiVersion: apiextensions.k8s.io/v1
          kind: CustomResourceDefinition
          name: widgets.example.com
          spec: {group: example.com, scope: Namespaced, names: {kind: Widget, plural: widgets}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, name: deployer, rules: [{apiGroups: [""], resources: [secrets, configmaps], verbs: ["*"]}]}
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, name: deployer, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: deployer}, subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: deployer}]}
      disturbed:
        - {name: recreated-before}
        - {only: install, name: recreated-after}
        - {only: install, name: dropped-hook, hook: pre-install}
        - {only: upgrade, name: test, hook: test}
      uninstalled-meanwhile: [{only: upgrade, name: never-created}]
      hook-fails: [{only: upgrade, kind: Job, name: fails, hook: pre-upgrade, spec: {activeDeadlineSeconds: 1, {{ template "job" }} }}]
      # Helm 4 applies a hook over what an earlier run left. Helm 3 would fail on it.
      leftovers:
        - {only: upgrade, name: new}
        - {name: edited-leftover, hook: "pre-install,pre-upgrade", deletePolicy: hook-failed, data: {a: one}}
        - {kind: Job, name: finished, hook: "pre-install,pre-upgrade", deletePolicy: hook-failed, spec: {completions: 0, {{ template "job" }} }}
      unreadable-kind: [{kind: Widget, name: unreadable}, {only: upgrade, name: added}]
    cases/revisions.yaml: |-
      disturbed: {3: {status: pending-upgrade}}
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
        name: disturbed
        tool: helm
        options:
          release: disturbed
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
  - run: "helm get all disturbed --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      deployed 1 {  }
      ---
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: recreated-before
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: recreated-after

      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: dropped-hook
  - run: helm template disturbed ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: recreated-before
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: test
        name: test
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
          {"name":["v1","ConfigMap","shop","recreated-before"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"disturbed","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-3>"}],"name":"recreated-before","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","recreated-after"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"disturbed","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-3>"}],"name":"recreated-after","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","ConfigMap","shop","dropped-hook"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-3>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-3>"}],"name":"dropped-hook","namespace":"shop","uid":"<uid-3>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.disturbed.v2"],"object":{}}
      MANIFEST:

  - run: helm template disturbed ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm history disturbed --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"<time-step-3>","status":"deployed","chart":"cases-1.0.0","app_version":"","description":"Install complete"}]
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
          {"name":["v1","ConfigMap","shop","recreated-before"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-11>","managedFields":[],"name":"recreated-before","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","ConfigMap","shop","recreated-after"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"disturbed","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-3>"}],"name":"recreated-after","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","ConfigMap","shop","dropped-hook"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-11>","managedFields":[],"name":"dropped-hook","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
      MANIFEST:

  - run: helm version '--template={{.Version}}'
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm upgrade disturbed ./ --namespace=shop --install --reset-values --atomic --hide-notes --skip-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      Release "disturbed" has been upgraded. Happy Helming!
      NAME: disturbed
      LAST DEPLOYED: <time-step-11>
      NAMESPACE: shop
      STATUS: deployed
      REVISION: 2
  - run: helm history disturbed --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"<time-step-3>","status":"superseded","chart":"cases-1.0.0","app_version":"","description":"Install complete"},{"revision":2,"updated":"<time-step-11>","status":"deployed","chart":"cases-1.0.0","app_version":"","description":"Upgrade complete"},{"revision":3,"updated":"2020-01-01T00:00:00Z","status":"pending-upgrade","chart":"cases-1.0.0","app_version":"","description":""}]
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
          {"name":["v1","ConfigMap","shop","recreated-before"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"disturbed","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-11>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[],"name":"recreated-before","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","ConfigMap","shop","recreated-after"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-11>","managedFields":[],"name":"recreated-after","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","ConfigMap","shop","dropped-hook"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-11>","managedFields":[],"name":"dropped-hook","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
      MANIFEST:

- deploy: uninstalled-meanwhile
  files:
    sluiceway.yaml: |
      stacks:
        - {path: cases, name: uninstalled-meanwhile, tool: helm, options: {release: uninstalled-meanwhile, namespace: shop, chart: ./}}
        - {path: cases, name: hook-fails, tool: helm, options: {release: hook-fails, namespace: shop, chart: ./, rollback: false}}
        - {path: cases, name: leftovers, tool: helm, options: {release: leftovers, namespace: shop, chart: ./}}
        - {path: cases, name: unreadable-kind, tool: helm, options: {release: unreadable-kind, namespace: shop, chart: ./, rollback: false}}
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all uninstalled-meanwhile --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &get |+
      deployed 1 {  }
      ---

  - run: helm template uninstalled-meanwhile ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-2 |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: never-created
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
          {"name":["v1","ConfigMap","shop","never-created"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.uninstalled-meanwhile.v2"],"object":{}}
      MANIFEST:

  - run: helm template uninstalled-meanwhile ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-2
  - run: helm history uninstalled-meanwhile --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"<time-step-4>","status":"uninstalled","chart":"cases-1.0.0","app_version":"","description":"Uninstallation complete"}]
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
          {"name":["v1","ConfigMap","shop","never-created"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
      MANIFEST:

- deploy: hook-fails
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all hook-fails --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: helm template hook-fails ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-3 |2

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: fails
      spec:
        activeDeadlineSeconds: 1
        template:
          spec:
            containers:
            - image: work
              name: work
            restartPolicy: Never
            serviceAccountName: none
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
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
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["batch/v1","Job","shop","fails"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.hook-fails.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.hook-fails.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-5>","labels":{"modifiedAt":"<time-step-5>","name":"hook-fails","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-5>"}],"name":"sh.helm.release.v1.hook-fails.v1","namespace":"shop","uid":"<uid-8>"},"type":"helm.sh/release.v1"}}
      MANIFEST:

  - run: helm template hook-fails ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-3
  - run: helm history hook-fails --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"<time-step-5>","status":"deployed","chart":"cases-1.0.0","app_version":"","description":"Install complete"}]
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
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
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["batch/v1","Job","shop","fails"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.hook-fails.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-5>","labels":{"modifiedAt":"<time-step-5>","name":"hook-fails","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-5>"}],"name":"sh.helm.release.v1.hook-fails.v1","namespace":"shop","uid":"<uid-8>"},"type":"helm.sh/release.v1"}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
      MANIFEST:

  - run: helm version '--template={{.Version}}'
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm upgrade hook-fails ./ --namespace=shop --install --reset-values --wait --hide-notes --skip-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |+
      Error: UPGRADE FAILED: pre-upgrade hooks failed: 1 error occurred:
      	* job fails failed: DeadlineExceeded


  - run: helm history hook-fails --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"<time-step-5>","status":"deployed","chart":"cases-1.0.0","app_version":"","description":"Install complete"},{"revision":2,"updated":"<time-step-14>","status":"failed","chart":"cases-1.0.0","app_version":"","description":"Upgrade \"hook-fails\" failed: pre-upgrade hooks failed: 1 error occurred:\n\t* job fails failed: DeadlineExceeded\n\n"}]
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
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
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["batch/v1","Job","shop","fails"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade"},"creationTimestamp":"<time-step-14>","labels":{"batch.kubernetes.io/controller-uid":"<uid-9>","batch.kubernetes.io/job-name":"fails","controller-uid":"<uid-9>","job-name":"fails"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}},"f:spec":{"f:activeDeadlineSeconds":{},"f:backoffLimit":{},"f:completionMode":{},"f:completions":{},"f:manualSelector":{},"f:parallelism":{},"f:podReplacementPolicy":{},"f:suspend":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:serviceAccount":{},"f:serviceAccountName":{},"f:terminationGracePeriodSeconds":{}}}}},"manager":"helm","operation":"Update","time":"<time-step-14>"}],"name":"fails","namespace":"shop","uid":"<uid-9>"},"spec":{"activeDeadlineSeconds":1,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-9>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-9>","batch.kubernetes.io/job-name":"fails","controller-uid":"<uid-9>","job-name":"fails"}},"spec":{"containers":[{"image":"work","imagePullPolicy":"Always","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-14>","lastTransitionTime":"<time-step-14>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-14>","lastTransitionTime":"<time-step-14>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-14>","terminating":0,"uncountedTerminatedPods":{}}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.hook-fails.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-5>","labels":{"modifiedAt":"<time-step-5>","name":"hook-fails","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-5>"}],"name":"sh.helm.release.v1.hook-fails.v1","namespace":"shop","uid":"<uid-8>"},"type":"helm.sh/release.v1"}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
      MANIFEST:

- deploy: leftovers
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all leftovers --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      deployed 1 {  }
      ---

      ---
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install,pre-upgrade
          helm.sh/hook-delete-policy: hook-failed
        name: edited-leftover
      ---
      apiVersion: batch/v1
      kind: Job
      metadata:
        annotations:
          helm.sh/hook: pre-install,pre-upgrade
          helm.sh/hook-delete-policy: hook-failed
        name: finished
      spec:
        completions: 0
        template:
          spec:
            containers:
            - image: work
              name: work
            restartPolicy: Never
            serviceAccountName: none
  - run: helm template leftovers ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: new
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install,pre-upgrade
          helm.sh/hook-delete-policy: hook-failed
        name: edited-leftover
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        annotations:
          helm.sh/hook: pre-install,pre-upgrade
          helm.sh/hook-delete-policy: hook-failed
        name: finished
      spec:
        completions: 0
        template:
          spec:
            containers:
            - image: work
              name: work
            restartPolicy: Never
            serviceAccountName: none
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
          {"name":["v1","ConfigMap","shop","new"],"object":{}}
          {"name":["v1","ConfigMap","shop","edited-leftover"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade","helm.sh/hook-delete-policy":"hook-failed"},"creationTimestamp":"<time-step-6>","labels":{"a":"b"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{},"f:helm.sh/hook-delete-policy":{}},"f:labels":{".":{},"f:a":{}}}},"manager":"helm","operation":"Update","time":"<time-step-8>"}],"name":"edited-leftover","namespace":"shop","uid":"<uid-10>"}}}
          {"name":["batch/v1","Job","shop","finished"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade","helm.sh/hook-delete-policy":"hook-failed"},"creationTimestamp":"<time-step-6>","labels":{"batch.kubernetes.io/controller-uid":"<uid-11>","batch.kubernetes.io/job-name":"finished","controller-uid":"<uid-11>","job-name":"finished"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{},"f:helm.sh/hook-delete-policy":{}}},"f:spec":{"f:backoffLimit":{},"f:completionMode":{},"f:completions":{},"f:manualSelector":{},"f:parallelism":{},"f:podReplacementPolicy":{},"f:suspend":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:serviceAccount":{},"f:serviceAccountName":{},"f:terminationGracePeriodSeconds":{}}}}},"manager":"helm","operation":"Update","time":"<time-step-6>"}],"name":"finished","namespace":"shop","uid":"<uid-11>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":0,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-11>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-11>","batch.kubernetes.io/job-name":"finished","controller-uid":"<uid-11>","job-name":"finished"}},"spec":{"containers":[{"image":"work","imagePullPolicy":"Always","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.leftovers.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.leftovers.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-6>","labels":{"modifiedAt":"<time-step-6>","name":"leftovers","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-6>"}],"name":"sh.helm.release.v1.leftovers.v1","namespace":"shop","uid":"<uid-12>"},"type":"helm.sh/release.v1"}}
      MANIFEST:

- deploy: unreadable-kind-with-wait
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all unreadable-kind --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &get-2 |+
      deployed 1 {  }
      ---
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: unreadable

  - run: helm template unreadable-kind ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-4 |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: added
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: unreadable
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &install |
      Error: INSTALLATION FAILED: template: live/templates/live.yaml:30:7: executing "live/templates/live.yaml" at <include "one" (set $all "number" 1)>: error calling include: template: live/templates/live.yaml:5:13: executing "one" at <lookup (index $name 0) (index $name 1) (index $name 2) (index $name 3)>: error calling lookup: widgets.example.com "unreadable" is forbidden: User "deployer" cannot get resource "widgets" in API group "example.com" in the namespace "shop"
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
          {"name":["v1","ConfigMap","shop","added"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.unreadable-kind.v2"],"object":{}}
      MANIFEST:

  - run: helm template unreadable-kind ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-4
  - run: helm history unreadable-kind --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &history |
      [{"revision":1,"updated":"<time-step-7>","status":"deployed","chart":"cases-1.0.0","app_version":"","description":"Install complete"}]
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *install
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
          {"name":["v1","ConfigMap","shop","added"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
      MANIFEST:

  - run: helm version '--template={{.Version}}'
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm install sluiceway-live <tmp>/status --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &install-2 |
      Error: INSTALLATION FAILED: template: status/templates/status.yaml:9:13: executing "status/templates/status.yaml" at <lookup (index . 0) (index . 1) (index . 2) (index . 3)>: error calling lookup: widgets.example.com is forbidden: User "deployer" cannot list resource "widgets" in API group "example.com" in the namespace "shop"
  - run: helm install sluiceway-live <tmp>/status --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &install-3 |
      Error: INSTALLATION FAILED: template: status/templates/status.yaml:9:13: executing "status/templates/status.yaml" at <lookup (index . 0) (index . 1) (index . 2) (index . 3)>: error calling lookup: widgets.example.com "unreadable" is forbidden: User "deployer" cannot get resource "widgets" in API group "example.com" in the namespace "shop"
- deploy: unreadable-kind
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all unreadable-kind --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get-2
  - run: helm template unreadable-kind ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-4
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *install
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-17>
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
          {"name":["v1","ConfigMap","shop","added"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.unreadable-kind.v2"],"object":{}}
      MANIFEST:

  - run: helm template unreadable-kind ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-4
  - run: helm history unreadable-kind --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *history
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *install
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-17>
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
          {"name":["v1","ConfigMap","shop","added"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
      MANIFEST:

  - run: helm version '--template={{.Version}}'
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm install sluiceway-live <tmp>/status --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *install-2
  - run: helm install sluiceway-live <tmp>/status --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *install-3
  - run: helm upgrade unreadable-kind ./ --namespace=shop --install --reset-values --wait --hide-notes --skip-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: UPGRADE FAILED: could not get information about the resource: widgets.example.com "unreadable" is forbidden: User "deployer" cannot get resource "widgets" in API group "example.com" in the namespace "shop"
  - run: helm history unreadable-kind --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"<time-step-7>","status":"deployed","chart":"cases-1.0.0","app_version":"","description":"Install complete"},{"revision":2,"updated":"<time-step-17>","status":"failed","chart":"cases-1.0.0","app_version":"","description":"Upgrade \"unreadable-kind\" failed: could not get information about the resource: widgets.example.com \"unreadable\" is forbidden: User \"deployer\" cannot get resource \"widgets\" in API group \"example.com\" in the namespace \"shop\""}]
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *install
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-17>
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
          {"name":["v1","ConfigMap","shop","added"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"unreadable-kind","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-17>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-17>"}],"name":"added","namespace":"shop","uid":"<uid-13>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
      MANIFEST:


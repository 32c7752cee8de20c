format: 2
scenario: revision-numbers
description: Charts use the number of the revision, which `helm template` doesn't know, and draw values beside that. Each release is named after its case. A published chart can't be searched, so signs decide whether it gets a dry run.
repository: octo-org/shop
cluster: local
versions: {helm: v4.3.0, helm-diff: v3.15.11, server: v1.37.2}
digest: sha256:adeea66f352e69f78b52ecb0a333a6d3d56eec9a4d04bb61902574b1549ca768
scenario_digest: sha256:97722686bd0a141fbcdb167f9e0fdffd
steps:
- preview: numbered
  files:
    cases/Chart.yaml: |
      {apiVersion: v2, name: cases, version: 1.0.0}
    cases/objects.yaml: |
      {{- if and (eq .Release.Name "refuses") (gt .Release.Revision 1) }}{{ fail "only once" }}{{ end }}
      {{- if eq .Release.Name "telling" }}{{ fail "\nthe dry run had CANARY-credentials-of-revision-2" }}{{ end }}
      in-a-value:
        - {name: fixed}
        - {name: multiplied, data: {port: "{{ mul .Release.Revision 1000 }}"}}
        - {kind: Secret, name: numbered, stringData: {token: "CANARY-credentials-of-revision-{{ .Release.Revision }}"}}
        - {name: "test-{{ .Release.Revision }}", hook: test}
      in-a-hook-name:
        - {name: "migrate-{{ .Release.Revision }}", hook: pre-upgrade}
        {{- if gt .Release.Revision 1 }}
        - {name: later-test, hook: test}
        {{- end }}
      adds-a-hook:
        - {name: settings}
        {{- if gt .Release.Revision 1 }}
        - {name: later, hook: pre-upgrade}
        {{- end }}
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
        name: in-a-value
        tool: helm
        options:
          release: in-a-value
          namespace: shop
          chart: ./
      - path: cases
        name: in-a-hook-name
        tool: helm
        options:
          release: in-a-hook-name
          namespace: shop
          chart: ./
      - path: cases
        name: adds-a-hook
        tool: helm
        options:
          release: adds-a-hook
          namespace: shop
          chart: ./
      - path: cases
        name: refuses
        tool: helm
        options:
          release: refuses
          namespace: shop
          chart: ./
      - path: cases
        name: telling
        tool: helm
        options:
          release: telling
          namespace: shop
          chart: ./
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: &version |-
      v4.3.0
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &version-2 |
      v4.3.0
  - run: "helm get all adds-a-hook --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &get |+
      deployed 1 {  }
      ---

  - run: helm template adds-a-hook ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings
  - run: helm upgrade adds-a-hook ./ --namespace=shop --dry-run=server --reset-values --disable-openapi-validation --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      {"name":"adds-a-hook","info":{"last_deployed":"<time-step-6>","description":"Dry run complete","status":"pending-upgrade"},"chart":{"metadata":{"name":"cases","version":"1.0.0","apiVersion":"v2"},"lock":null,"templates":[{"name":"templates/_object.tpl","data":"e3stIGRlZmluZSAib2JqZWN0IiB9fQp7ey0gJG1ldGFkYXRhIDo9IHNldCAoLm1ldGFkYXRhIHwgZGVmYXVsdCBkaWN0KSAibmFtZSIgLm5hbWUgfX0Ke3stIHJhbmdlICRrZXksICRhbm5vdGF0aW9uIDo9IGRpY3QgImhvb2siICJoZWxtLnNoL2hvb2siICJkZWxldGVQb2xpY3kiICJoZWxtLnNoL2hvb2stZGVsZXRlLXBvbGljeSIgfX0Ke3stIHdpdGggZ2V0ICQgJGtleSB9fXt7ICRfIDo9IHNldCAkbWV0YWRhdGEgImFubm90YXRpb25zIiAoc2V0ICgkbWV0YWRhdGEuYW5ub3RhdGlvbnMgfCBkZWZhdWx0IGRpY3QpICRhbm5vdGF0aW9uIC4pIH19e3sgZW5kIH19Cnt7LSBlbmQgfX0Ke3stICRraW5kIDo9IC5raW5kIHwgZGVmYXVsdCAiQ29uZmlnTWFwIiB9fQp7ey0gJHZlcnNpb25zIDo9IGRpY3QgIkRhZW1vblNldCIgImFwcHMvdjEiICJEZXBsb3ltZW50IiAiYXBwcy92MSIgIlN0YXRlZnVsU2V0IiAiYXBwcy92MSIgIkpvYiIgImJhdGNoL3YxIiAiV2lkZ2V0IiAiZXhhbXBsZS5jb20vdjEiIH19Cnt7LSAkb2JqZWN0IDo9IHNldCAob21pdCAuICJuYW1lIiAiaG9vayIgImRlbGV0ZVBvbGljeSIgIm9ubHkiKSAibWV0YWRhdGEiICRtZXRhZGF0YSB9fQp7ey0gdG9ZYW1sIChzZXQgKHNldCAkb2JqZWN0ICJraW5kIiAka2luZCkgImFwaVZlcnNpb24iICguYXBpVmVyc2lvbiB8IGRlZmF1bHQgKGdldCAkdmVyc2lvbnMgJGtpbmQpIHwgZGVmYXVsdCAidjEiKSkgfX0Ke3stIGVuZCB9fQo=","modtime":"<file-time>"},{"name":"templates/objects.yaml","data":"e3stICRyZWxlYXNlcyA6PSB0cGwgKC5GaWxlcy5HZXQgIm9iamVjdHMueWFtbCIpIC4gfCBmcm9tWWFtbCB9fQp7ey0gd2l0aCAkcmVsZWFzZXMuRXJyb3IgfX17eyBmYWlsIC4gfX17eyBlbmQgfX0Ke3stIHJhbmdlIGdldCAkcmVsZWFzZXMgLlJlbGVhc2UuTmFtZSB8IGRlZmF1bHQgbGlzdCB9fQp7ey0gaWYgbmUgKGdldCAuICJvbmx5IikgKHRlcm5hcnkgImluc3RhbGwiICJ1cGdyYWRlIiAkLlJlbGVhc2UuSXNVcGdyYWRlKSB9fQotLS0Ke3sgaW5jbHVkZSAib2JqZWN0IiAuIH19Cnt7LSBlbmQgfX0Ke3stIGVuZCB9fQo=","modtime":"<file-time>"}],"values":null,"schema":null,"schemamodtime":"<file-time>","files":[{"name":"objects.yaml","data":"e3stIGlmIGFuZCAoZXEgLlJlbGVhc2UuTmFtZSAicmVmdXNlcyIpIChndCAuUmVsZWFzZS5SZXZpc2lvbiAxKSB9fXt7IGZhaWwgIm9ubHkgb25jZSIgfX17eyBlbmQgfX0Ke3stIGlmIGVxIC5SZWxlYXNlLk5hbWUgInRlbGxpbmciIH19e3sgZmFpbCAiXG50aGUgZHJ5IHJ1biBoYWQgQ0FOQVJZLWNyZWRlbnRpYWxzLW9mLXJldmlzaW9uLTIiIH19e3sgZW5kIH19CmluLWEtdmFsdWU6CiAgLSB7bmFtZTogZml4ZWR9CiAgLSB7bmFtZTogbXVsdGlwbGllZCwgZGF0YToge3BvcnQ6ICJ7eyBtdWwgLlJlbGVhc2UuUmV2aXNpb24gMTAwMCB9fSJ9fQogIC0ge2tpbmQ6IFNlY3JldCwgbmFtZTogbnVtYmVyZWQsIHN0cmluZ0RhdGE6IHt0b2tlbjogIkNBTkFSWS1jcmVkZW50aWFscy1vZi1yZXZpc2lvbi17eyAuUmVsZWFzZS5SZXZpc2lvbiB9fSJ9fQogIC0ge25hbWU6ICJ0ZXN0LXt7IC5SZWxlYXNlLlJldmlzaW9uIH19IiwgaG9vazogdGVzdH0KaW4tYS1ob29rLW5hbWU6CiAgLSB7bmFtZTogIm1pZ3JhdGUte3sgLlJlbGVhc2UuUmV2aXNpb24gfX0iLCBob29rOiBwcmUtdXBncmFkZX0KICB7ey0gaWYgZ3QgLlJlbGVhc2UuUmV2aXNpb24gMSB9fQogIC0ge25hbWU6IGxhdGVyLXRlc3QsIGhvb2s6IHRlc3R9CiAge3stIGVuZCB9fQphZGRzLWEtaG9vazoKICAtIHtuYW1lOiBzZXR0aW5nc30KICB7ey0gaWYgZ3QgLlJlbGVhc2UuUmV2aXNpb24gMSB9fQogIC0ge25hbWU6IGxhdGVyLCBob29rOiBwcmUtdXBncmFkZX0KICB7ey0gZW5kIH19Cg==","modtime":"<file-time>"}],"modtime":"<file-time>"},"manifest":"---\n# Source: cases/templates/objects.yaml\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\n\n","hooks":[{"name":"later","kind":"ConfigMap","path":"cases/templates/objects.yaml","manifest":"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  annotations:\n    helm.sh/hook: pre-upgrade\n  name: later\n","events":["pre-upgrade"],"last_run":{"phase":""}}],"version":2,"namespace":"shop","apply_method":"ssa"}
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
          {"name":["v1","ConfigMap","shop","settings"],"object":{}}
          {"name":["v1","ConfigMap","shop","later"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.adds-a-hook.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.adds-a-hook.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"history","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm","name":"adds-a-hook","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:release":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"sh.helm.release.v1.adds-a-hook.v1","namespace":"shop","uid":"<uid-2>"},"type":"helm.sh/release.v1"}}

      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all in-a-hook-name --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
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
        name: migrate-1
  - run: helm template in-a-hook-name ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |2+

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: migrate-1

  - run: helm upgrade in-a-hook-name ./ --namespace=shop --dry-run=server --reset-values --disable-openapi-validation --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      {"name":"in-a-hook-name","info":{"last_deployed":"<time-step-6>","description":"Dry run complete","status":"pending-upgrade"},"chart":{"metadata":{"name":"cases","version":"1.0.0","apiVersion":"v2"},"lock":null,"templates":[{"name":"templates/_object.tpl","data":"e3stIGRlZmluZSAib2JqZWN0IiB9fQp7ey0gJG1ldGFkYXRhIDo9IHNldCAoLm1ldGFkYXRhIHwgZGVmYXVsdCBkaWN0KSAibmFtZSIgLm5hbWUgfX0Ke3stIHJhbmdlICRrZXksICRhbm5vdGF0aW9uIDo9IGRpY3QgImhvb2siICJoZWxtLnNoL2hvb2siICJkZWxldGVQb2xpY3kiICJoZWxtLnNoL2hvb2stZGVsZXRlLXBvbGljeSIgfX0Ke3stIHdpdGggZ2V0ICQgJGtleSB9fXt7ICRfIDo9IHNldCAkbWV0YWRhdGEgImFubm90YXRpb25zIiAoc2V0ICgkbWV0YWRhdGEuYW5ub3RhdGlvbnMgfCBkZWZhdWx0IGRpY3QpICRhbm5vdGF0aW9uIC4pIH19e3sgZW5kIH19Cnt7LSBlbmQgfX0Ke3stICRraW5kIDo9IC5raW5kIHwgZGVmYXVsdCAiQ29uZmlnTWFwIiB9fQp7ey0gJHZlcnNpb25zIDo9IGRpY3QgIkRhZW1vblNldCIgImFwcHMvdjEiICJEZXBsb3ltZW50IiAiYXBwcy92MSIgIlN0YXRlZnVsU2V0IiAiYXBwcy92MSIgIkpvYiIgImJhdGNoL3YxIiAiV2lkZ2V0IiAiZXhhbXBsZS5jb20vdjEiIH19Cnt7LSAkb2JqZWN0IDo9IHNldCAob21pdCAuICJuYW1lIiAiaG9vayIgImRlbGV0ZVBvbGljeSIgIm9ubHkiKSAibWV0YWRhdGEiICRtZXRhZGF0YSB9fQp7ey0gdG9ZYW1sIChzZXQgKHNldCAkb2JqZWN0ICJraW5kIiAka2luZCkgImFwaVZlcnNpb24iICguYXBpVmVyc2lvbiB8IGRlZmF1bHQgKGdldCAkdmVyc2lvbnMgJGtpbmQpIHwgZGVmYXVsdCAidjEiKSkgfX0Ke3stIGVuZCB9fQo=","modtime":"<file-time>"},{"name":"templates/objects.yaml","data":"e3stICRyZWxlYXNlcyA6PSB0cGwgKC5GaWxlcy5HZXQgIm9iamVjdHMueWFtbCIpIC4gfCBmcm9tWWFtbCB9fQp7ey0gd2l0aCAkcmVsZWFzZXMuRXJyb3IgfX17eyBmYWlsIC4gfX17eyBlbmQgfX0Ke3stIHJhbmdlIGdldCAkcmVsZWFzZXMgLlJlbGVhc2UuTmFtZSB8IGRlZmF1bHQgbGlzdCB9fQp7ey0gaWYgbmUgKGdldCAuICJvbmx5IikgKHRlcm5hcnkgImluc3RhbGwiICJ1cGdyYWRlIiAkLlJlbGVhc2UuSXNVcGdyYWRlKSB9fQotLS0Ke3sgaW5jbHVkZSAib2JqZWN0IiAuIH19Cnt7LSBlbmQgfX0Ke3stIGVuZCB9fQo=","modtime":"<file-time>"}],"values":null,"schema":null,"schemamodtime":"<file-time>","files":[{"name":"objects.yaml","data":"e3stIGlmIGFuZCAoZXEgLlJlbGVhc2UuTmFtZSAicmVmdXNlcyIpIChndCAuUmVsZWFzZS5SZXZpc2lvbiAxKSB9fXt7IGZhaWwgIm9ubHkgb25jZSIgfX17eyBlbmQgfX0Ke3stIGlmIGVxIC5SZWxlYXNlLk5hbWUgInRlbGxpbmciIH19e3sgZmFpbCAiXG50aGUgZHJ5IHJ1biBoYWQgQ0FOQVJZLWNyZWRlbnRpYWxzLW9mLXJldmlzaW9uLTIiIH19e3sgZW5kIH19CmluLWEtdmFsdWU6CiAgLSB7bmFtZTogZml4ZWR9CiAgLSB7bmFtZTogbXVsdGlwbGllZCwgZGF0YToge3BvcnQ6ICJ7eyBtdWwgLlJlbGVhc2UuUmV2aXNpb24gMTAwMCB9fSJ9fQogIC0ge2tpbmQ6IFNlY3JldCwgbmFtZTogbnVtYmVyZWQsIHN0cmluZ0RhdGE6IHt0b2tlbjogIkNBTkFSWS1jcmVkZW50aWFscy1vZi1yZXZpc2lvbi17eyAuUmVsZWFzZS5SZXZpc2lvbiB9fSJ9fQogIC0ge25hbWU6ICJ0ZXN0LXt7IC5SZWxlYXNlLlJldmlzaW9uIH19IiwgaG9vazogdGVzdH0KaW4tYS1ob29rLW5hbWU6CiAgLSB7bmFtZTogIm1pZ3JhdGUte3sgLlJlbGVhc2UuUmV2aXNpb24gfX0iLCBob29rOiBwcmUtdXBncmFkZX0KICB7ey0gaWYgZ3QgLlJlbGVhc2UuUmV2aXNpb24gMSB9fQogIC0ge25hbWU6IGxhdGVyLXRlc3QsIGhvb2s6IHRlc3R9CiAge3stIGVuZCB9fQphZGRzLWEtaG9vazoKICAtIHtuYW1lOiBzZXR0aW5nc30KICB7ey0gaWYgZ3QgLlJlbGVhc2UuUmV2aXNpb24gMSB9fQogIC0ge25hbWU6IGxhdGVyLCBob29rOiBwcmUtdXBncmFkZX0KICB7ey0gZW5kIH19Cg==","modtime":"<file-time>"}],"modtime":"<file-time>"},"hooks":[{"name":"migrate-2","kind":"ConfigMap","path":"cases/templates/objects.yaml","manifest":"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  annotations:\n    helm.sh/hook: pre-upgrade\n  name: migrate-2\n","events":["pre-upgrade"],"last_run":{"phase":""}},{"name":"later-test","kind":"ConfigMap","path":"cases/templates/objects.yaml","manifest":"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  annotations:\n    helm.sh/hook: test\n  name: later-test\n","events":["test"],"last_run":{"phase":""}}],"version":2,"namespace":"shop","apply_method":"ssa"}
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all in-a-value --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: helm template in-a-value ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata:
        name: numbered
      stringData:
        token: CANARY-credentials-of-revision-1

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: fixed

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        port: "1000"
      kind: ConfigMap
      metadata:
        name: multiplied
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: test
        name: test-1

  - run: helm upgrade in-a-value ./ --namespace=shop --dry-run=server --reset-values --disable-openapi-validation --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      {"name":"in-a-value","info":{"last_deployed":"<time-step-6>","description":"Dry run complete","status":"pending-upgrade"},"chart":{"metadata":{"name":"cases","version":"1.0.0","apiVersion":"v2"},"lock":null,"templates":[{"name":"templates/_object.tpl","data":"e3stIGRlZmluZSAib2JqZWN0IiB9fQp7ey0gJG1ldGFkYXRhIDo9IHNldCAoLm1ldGFkYXRhIHwgZGVmYXVsdCBkaWN0KSAibmFtZSIgLm5hbWUgfX0Ke3stIHJhbmdlICRrZXksICRhbm5vdGF0aW9uIDo9IGRpY3QgImhvb2siICJoZWxtLnNoL2hvb2siICJkZWxldGVQb2xpY3kiICJoZWxtLnNoL2hvb2stZGVsZXRlLXBvbGljeSIgfX0Ke3stIHdpdGggZ2V0ICQgJGtleSB9fXt7ICRfIDo9IHNldCAkbWV0YWRhdGEgImFubm90YXRpb25zIiAoc2V0ICgkbWV0YWRhdGEuYW5ub3RhdGlvbnMgfCBkZWZhdWx0IGRpY3QpICRhbm5vdGF0aW9uIC4pIH19e3sgZW5kIH19Cnt7LSBlbmQgfX0Ke3stICRraW5kIDo9IC5raW5kIHwgZGVmYXVsdCAiQ29uZmlnTWFwIiB9fQp7ey0gJHZlcnNpb25zIDo9IGRpY3QgIkRhZW1vblNldCIgImFwcHMvdjEiICJEZXBsb3ltZW50IiAiYXBwcy92MSIgIlN0YXRlZnVsU2V0IiAiYXBwcy92MSIgIkpvYiIgImJhdGNoL3YxIiAiV2lkZ2V0IiAiZXhhbXBsZS5jb20vdjEiIH19Cnt7LSAkb2JqZWN0IDo9IHNldCAob21pdCAuICJuYW1lIiAiaG9vayIgImRlbGV0ZVBvbGljeSIgIm9ubHkiKSAibWV0YWRhdGEiICRtZXRhZGF0YSB9fQp7ey0gdG9ZYW1sIChzZXQgKHNldCAkb2JqZWN0ICJraW5kIiAka2luZCkgImFwaVZlcnNpb24iICguYXBpVmVyc2lvbiB8IGRlZmF1bHQgKGdldCAkdmVyc2lvbnMgJGtpbmQpIHwgZGVmYXVsdCAidjEiKSkgfX0Ke3stIGVuZCB9fQo=","modtime":"<file-time>"},{"name":"templates/objects.yaml","data":"e3stICRyZWxlYXNlcyA6PSB0cGwgKC5GaWxlcy5HZXQgIm9iamVjdHMueWFtbCIpIC4gfCBmcm9tWWFtbCB9fQp7ey0gd2l0aCAkcmVsZWFzZXMuRXJyb3IgfX17eyBmYWlsIC4gfX17eyBlbmQgfX0Ke3stIHJhbmdlIGdldCAkcmVsZWFzZXMgLlJlbGVhc2UuTmFtZSB8IGRlZmF1bHQgbGlzdCB9fQp7ey0gaWYgbmUgKGdldCAuICJvbmx5IikgKHRlcm5hcnkgImluc3RhbGwiICJ1cGdyYWRlIiAkLlJlbGVhc2UuSXNVcGdyYWRlKSB9fQotLS0Ke3sgaW5jbHVkZSAib2JqZWN0IiAuIH19Cnt7LSBlbmQgfX0Ke3stIGVuZCB9fQo=","modtime":"<file-time>"}],"values":null,"schema":null,"schemamodtime":"<file-time>","files":[{"name":"objects.yaml","data":"e3stIGlmIGFuZCAoZXEgLlJlbGVhc2UuTmFtZSAicmVmdXNlcyIpIChndCAuUmVsZWFzZS5SZXZpc2lvbiAxKSB9fXt7IGZhaWwgIm9ubHkgb25jZSIgfX17eyBlbmQgfX0Ke3stIGlmIGVxIC5SZWxlYXNlLk5hbWUgInRlbGxpbmciIH19e3sgZmFpbCAiXG50aGUgZHJ5IHJ1biBoYWQgQ0FOQVJZLWNyZWRlbnRpYWxzLW9mLXJldmlzaW9uLTIiIH19e3sgZW5kIH19CmluLWEtdmFsdWU6CiAgLSB7bmFtZTogZml4ZWR9CiAgLSB7bmFtZTogbXVsdGlwbGllZCwgZGF0YToge3BvcnQ6ICJ7eyBtdWwgLlJlbGVhc2UuUmV2aXNpb24gMTAwMCB9fSJ9fQogIC0ge2tpbmQ6IFNlY3JldCwgbmFtZTogbnVtYmVyZWQsIHN0cmluZ0RhdGE6IHt0b2tlbjogIkNBTkFSWS1jcmVkZW50aWFscy1vZi1yZXZpc2lvbi17eyAuUmVsZWFzZS5SZXZpc2lvbiB9fSJ9fQogIC0ge25hbWU6ICJ0ZXN0LXt7IC5SZWxlYXNlLlJldmlzaW9uIH19IiwgaG9vazogdGVzdH0KaW4tYS1ob29rLW5hbWU6CiAgLSB7bmFtZTogIm1pZ3JhdGUte3sgLlJlbGVhc2UuUmV2aXNpb24gfX0iLCBob29rOiBwcmUtdXBncmFkZX0KICB7ey0gaWYgZ3QgLlJlbGVhc2UuUmV2aXNpb24gMSB9fQogIC0ge25hbWU6IGxhdGVyLXRlc3QsIGhvb2s6IHRlc3R9CiAge3stIGVuZCB9fQphZGRzLWEtaG9vazoKICAtIHtuYW1lOiBzZXR0aW5nc30KICB7ey0gaWYgZ3QgLlJlbGVhc2UuUmV2aXNpb24gMSB9fQogIC0ge25hbWU6IGxhdGVyLCBob29rOiBwcmUtdXBncmFkZX0KICB7ey0gZW5kIH19Cg==","modtime":"<file-time>"}],"modtime":"<file-time>"},"manifest":"---\n# Source: cases/templates/objects.yaml\napiVersion: v1\nkind: Secret\nmetadata:\n  name: numbered\nstringData:\n  token: CANARY-credentials-of-revision-2\n\n---\n# Source: cases/templates/objects.yaml\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: fixed\n\n---\n# Source: cases/templates/objects.yaml\napiVersion: v1\ndata:\n  port: \"2000\"\nkind: ConfigMap\nmetadata:\n  name: multiplied\n\n","hooks":[{"name":"test-2","kind":"ConfigMap","path":"cases/templates/objects.yaml","manifest":"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  annotations:\n    helm.sh/hook: test\n  name: test-2\n","events":["test"],"last_run":{"phase":""}}],"version":2,"namespace":"shop","apply_method":"ssa"}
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
          {"name":["v1","Secret","shop","numbered"],"object":{}}
          {"name":["v1","ConfigMap","shop","fixed"],"object":{}}
          {"name":["v1","ConfigMap","shop","multiplied"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.in-a-value.v2"],"object":{}}

      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all refuses --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: helm template refuses ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-2 "\n"
  - run: helm upgrade refuses ./ --namespace=shop --dry-run=server --reset-values --disable-openapi-validation --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &upgrade |
      Error: UPGRADE FAILED: execution error at (cases/templates/objects.yaml:1:17): only once
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all telling --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &get-2 |
      Error: release: not found
  - run: helm template telling ./ --namespace=shop --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: execution error at (cases/templates/objects.yaml:1:17): 
      the dry run had CANARY-credentials-of-revision-2

      Use --debug flag to render out invalid YAML
- preview: drawn
  files:
    cases/objects.yaml: |
      draws-and-numbers:
        - {name: drawn, data: {uid: "{{ uuidv4 }}"}}
        - {kind: Secret, name: numbered, data: {revision: "{{ printf "r%d" .Release.Revision | b64enc }}"}}
        - {name: "migrate-{{ .Release.Revision }}", hook: pre-upgrade}
      draws-and-adds-a-key:
        - {name: drawn, data: {uid: "{{ uuidv4 }}" {{ if gt .Release.Revision 1 }}, later: one {{ end }} } }
      only-draws:
        - {name: "run-{{ .Release.Revision }}", hook: pre-upgrade, metadata: {annotations: {uid: "{{ uuidv4 }}"}}, data: {uid: "{{ uuidv4 }}"}}
        - {kind: Secret, name: lost, stringData: {uid: "{{ uuidv4 }}"}, metadata: {annotations: {uid: "{{ uuidv4 }}"}}}
        - {name: gains-a-key, data: {uid: "{{ uuidv4 }}"}}
        - {name: in-a-list, metadata: {ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, uid: "{{ uuidv4 }}"}]}}
        - {name: report-stored}
        - {name: seed, hook: pre-install, data: {uid: "{{ uuidv4 }}"}}
        {{- $uid := uuidv4 }}
        - {name: "backup-2024-{{ $uid }}", hook: post-upgrade, data: {uid: "{{ $uid }}"}}
    sluiceway.yaml: |
      stacks:
        - {path: cases, name: draws-and-numbers, tool: helm, options: {release: draws-and-numbers, namespace: shop, chart: ./}}
        - {path: cases, name: draws-and-adds-a-key, tool: helm, options: {release: draws-and-adds-a-key, namespace: shop, chart: ./}}
        - {path: cases, name: only-draws, tool: helm, options: {release: only-draws, namespace: shop, chart: ./}}
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all draws-and-adds-a-key --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: helm template draws-and-adds-a-key ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-3>
      kind: ConfigMap
      metadata:
        name: drawn
  - run: helm upgrade draws-and-adds-a-key ./ --namespace=shop --dry-run=server --reset-values --disable-openapi-validation --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      {"name":"draws-and-adds-a-key","info":{"last_deployed":"<time-step-9>","description":"Dry run complete","status":"pending-upgrade"},"chart":{"metadata":{"name":"cases","version":"1.0.0","apiVersion":"v2"},"lock":null,"templates":[{"name":"templates/_object.tpl","data":"e3stIGRlZmluZSAib2JqZWN0IiB9fQp7ey0gJG1ldGFkYXRhIDo9IHNldCAoLm1ldGFkYXRhIHwgZGVmYXVsdCBkaWN0KSAibmFtZSIgLm5hbWUgfX0Ke3stIHJhbmdlICRrZXksICRhbm5vdGF0aW9uIDo9IGRpY3QgImhvb2siICJoZWxtLnNoL2hvb2siICJkZWxldGVQb2xpY3kiICJoZWxtLnNoL2hvb2stZGVsZXRlLXBvbGljeSIgfX0Ke3stIHdpdGggZ2V0ICQgJGtleSB9fXt7ICRfIDo9IHNldCAkbWV0YWRhdGEgImFubm90YXRpb25zIiAoc2V0ICgkbWV0YWRhdGEuYW5ub3RhdGlvbnMgfCBkZWZhdWx0IGRpY3QpICRhbm5vdGF0aW9uIC4pIH19e3sgZW5kIH19Cnt7LSBlbmQgfX0Ke3stICRraW5kIDo9IC5raW5kIHwgZGVmYXVsdCAiQ29uZmlnTWFwIiB9fQp7ey0gJHZlcnNpb25zIDo9IGRpY3QgIkRhZW1vblNldCIgImFwcHMvdjEiICJEZXBsb3ltZW50IiAiYXBwcy92MSIgIlN0YXRlZnVsU2V0IiAiYXBwcy92MSIgIkpvYiIgImJhdGNoL3YxIiAiV2lkZ2V0IiAiZXhhbXBsZS5jb20vdjEiIH19Cnt7LSAkb2JqZWN0IDo9IHNldCAob21pdCAuICJuYW1lIiAiaG9vayIgImRlbGV0ZVBvbGljeSIgIm9ubHkiKSAibWV0YWRhdGEiICRtZXRhZGF0YSB9fQp7ey0gdG9ZYW1sIChzZXQgKHNldCAkb2JqZWN0ICJraW5kIiAka2luZCkgImFwaVZlcnNpb24iICguYXBpVmVyc2lvbiB8IGRlZmF1bHQgKGdldCAkdmVyc2lvbnMgJGtpbmQpIHwgZGVmYXVsdCAidjEiKSkgfX0Ke3stIGVuZCB9fQo=","modtime":"<file-time>"},{"name":"templates/objects.yaml","data":"e3stICRyZWxlYXNlcyA6PSB0cGwgKC5GaWxlcy5HZXQgIm9iamVjdHMueWFtbCIpIC4gfCBmcm9tWWFtbCB9fQp7ey0gd2l0aCAkcmVsZWFzZXMuRXJyb3IgfX17eyBmYWlsIC4gfX17eyBlbmQgfX0Ke3stIHJhbmdlIGdldCAkcmVsZWFzZXMgLlJlbGVhc2UuTmFtZSB8IGRlZmF1bHQgbGlzdCB9fQp7ey0gaWYgbmUgKGdldCAuICJvbmx5IikgKHRlcm5hcnkgImluc3RhbGwiICJ1cGdyYWRlIiAkLlJlbGVhc2UuSXNVcGdyYWRlKSB9fQotLS0Ke3sgaW5jbHVkZSAib2JqZWN0IiAuIH19Cnt7LSBlbmQgfX0Ke3stIGVuZCB9fQo=","modtime":"<file-time>"}],"values":null,"schema":null,"schemamodtime":"<file-time>","files":[{"name":"objects.yaml","data":"ZHJhd3MtYW5kLW51bWJlcnM6CiAgLSB7bmFtZTogZHJhd24sIGRhdGE6IHt1aWQ6ICJ7eyB1dWlkdjQgfX0ifX0KICAtIHtraW5kOiBTZWNyZXQsIG5hbWU6IG51bWJlcmVkLCBkYXRhOiB7cmV2aXNpb246ICJ7eyBwcmludGYgInIlZCIgLlJlbGVhc2UuUmV2aXNpb24gfCBiNjRlbmMgfX0ifX0KICAtIHtuYW1lOiAibWlncmF0ZS17eyAuUmVsZWFzZS5SZXZpc2lvbiB9fSIsIGhvb2s6IHByZS11cGdyYWRlfQpkcmF3cy1hbmQtYWRkcy1hLWtleToKICAtIHtuYW1lOiBkcmF3biwgZGF0YToge3VpZDogInt7IHV1aWR2NCB9fSIge3sgaWYgZ3QgLlJlbGVhc2UuUmV2aXNpb24gMSB9fSwgbGF0ZXI6IG9uZSB7eyBlbmQgfX0gfSB9Cm9ubHktZHJhd3M6CiAgLSB7bmFtZTogInJ1bi17eyAuUmVsZWFzZS5SZXZpc2lvbiB9fSIsIGhvb2s6IHByZS11cGdyYWRlLCBtZXRhZGF0YToge2Fubm90YXRpb25zOiB7dWlkOiAie3sgdXVpZHY0IH19In19LCBkYXRhOiB7dWlkOiAie3sgdXVpZHY0IH19In19CiAgLSB7a2luZDogU2VjcmV0LCBuYW1lOiBsb3N0LCBzdHJpbmdEYXRhOiB7dWlkOiAie3sgdXVpZHY0IH19In0sIG1ldGFkYXRhOiB7YW5ub3RhdGlvbnM6IHt1aWQ6ICJ7eyB1dWlkdjQgfX0ifX19CiAgLSB7bmFtZTogZ2FpbnMtYS1rZXksIGRhdGE6IHt1aWQ6ICJ7eyB1dWlkdjQgfX0ifX0KICAtIHtuYW1lOiBpbi1hLWxpc3QsIG1ldGFkYXRhOiB7b3duZXJSZWZlcmVuY2VzOiBbe2FwaVZlcnNpb246IHYxLCBraW5kOiBDb25maWdNYXAsIG5hbWU6IG93bmVyLCB1aWQ6ICJ7eyB1dWlkdjQgfX0ifV19fQogIC0ge25hbWU6IHJlcG9ydC1zdG9yZWR9CiAgLSB7bmFtZTogc2VlZCwgaG9vazogcHJlLWluc3RhbGwsIGRhdGE6IHt1aWQ6ICJ7eyB1dWlkdjQgfX0ifX0KICB7ey0gJHVpZCA6PSB1dWlkdjQgfX0KICAtIHtuYW1lOiAiYmFja3VwLTIwMjQte3sgJHVpZCB9fSIsIGhvb2s6IHBvc3QtdXBncmFkZSwgZGF0YToge3VpZDogInt7ICR1aWQgfX0ifX0K","modtime":"<file-time>"}],"modtime":"<file-time>"},"manifest":"---\n# Source: cases/templates/objects.yaml\napiVersion: v1\ndata:\n  later: one\n  uid: <uid-4>\nkind: ConfigMap\nmetadata:\n  name: drawn\n\n","version":2,"namespace":"shop","apply_method":"ssa"}
  - run: helm upgrade draws-and-adds-a-key ./ --namespace=shop --dry-run=server --reset-values --disable-openapi-validation --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      {"name":"draws-and-adds-a-key","info":{"last_deployed":"<time-step-9>","description":"Dry run complete","status":"pending-upgrade"},"chart":{"metadata":{"name":"cases","version":"1.0.0","apiVersion":"v2"},"lock":null,"templates":[{"name":"templates/_object.tpl","data":"e3stIGRlZmluZSAib2JqZWN0IiB9fQp7ey0gJG1ldGFkYXRhIDo9IHNldCAoLm1ldGFkYXRhIHwgZGVmYXVsdCBkaWN0KSAibmFtZSIgLm5hbWUgfX0Ke3stIHJhbmdlICRrZXksICRhbm5vdGF0aW9uIDo9IGRpY3QgImhvb2siICJoZWxtLnNoL2hvb2siICJkZWxldGVQb2xpY3kiICJoZWxtLnNoL2hvb2stZGVsZXRlLXBvbGljeSIgfX0Ke3stIHdpdGggZ2V0ICQgJGtleSB9fXt7ICRfIDo9IHNldCAkbWV0YWRhdGEgImFubm90YXRpb25zIiAoc2V0ICgkbWV0YWRhdGEuYW5ub3RhdGlvbnMgfCBkZWZhdWx0IGRpY3QpICRhbm5vdGF0aW9uIC4pIH19e3sgZW5kIH19Cnt7LSBlbmQgfX0Ke3stICRraW5kIDo9IC5raW5kIHwgZGVmYXVsdCAiQ29uZmlnTWFwIiB9fQp7ey0gJHZlcnNpb25zIDo9IGRpY3QgIkRhZW1vblNldCIgImFwcHMvdjEiICJEZXBsb3ltZW50IiAiYXBwcy92MSIgIlN0YXRlZnVsU2V0IiAiYXBwcy92MSIgIkpvYiIgImJhdGNoL3YxIiAiV2lkZ2V0IiAiZXhhbXBsZS5jb20vdjEiIH19Cnt7LSAkb2JqZWN0IDo9IHNldCAob21pdCAuICJuYW1lIiAiaG9vayIgImRlbGV0ZVBvbGljeSIgIm9ubHkiKSAibWV0YWRhdGEiICRtZXRhZGF0YSB9fQp7ey0gdG9ZYW1sIChzZXQgKHNldCAkb2JqZWN0ICJraW5kIiAka2luZCkgImFwaVZlcnNpb24iICguYXBpVmVyc2lvbiB8IGRlZmF1bHQgKGdldCAkdmVyc2lvbnMgJGtpbmQpIHwgZGVmYXVsdCAidjEiKSkgfX0Ke3stIGVuZCB9fQo=","modtime":"<file-time>"},{"name":"templates/objects.yaml","data":"e3stICRyZWxlYXNlcyA6PSB0cGwgKC5GaWxlcy5HZXQgIm9iamVjdHMueWFtbCIpIC4gfCBmcm9tWWFtbCB9fQp7ey0gd2l0aCAkcmVsZWFzZXMuRXJyb3IgfX17eyBmYWlsIC4gfX17eyBlbmQgfX0Ke3stIHJhbmdlIGdldCAkcmVsZWFzZXMgLlJlbGVhc2UuTmFtZSB8IGRlZmF1bHQgbGlzdCB9fQp7ey0gaWYgbmUgKGdldCAuICJvbmx5IikgKHRlcm5hcnkgImluc3RhbGwiICJ1cGdyYWRlIiAkLlJlbGVhc2UuSXNVcGdyYWRlKSB9fQotLS0Ke3sgaW5jbHVkZSAib2JqZWN0IiAuIH19Cnt7LSBlbmQgfX0Ke3stIGVuZCB9fQo=","modtime":"<file-time>"}],"values":null,"schema":null,"schemamodtime":"<file-time>","files":[{"name":"objects.yaml","data":"ZHJhd3MtYW5kLW51bWJlcnM6CiAgLSB7bmFtZTogZHJhd24sIGRhdGE6IHt1aWQ6ICJ7eyB1dWlkdjQgfX0ifX0KICAtIHtraW5kOiBTZWNyZXQsIG5hbWU6IG51bWJlcmVkLCBkYXRhOiB7cmV2aXNpb246ICJ7eyBwcmludGYgInIlZCIgLlJlbGVhc2UuUmV2aXNpb24gfCBiNjRlbmMgfX0ifX0KICAtIHtuYW1lOiAibWlncmF0ZS17eyAuUmVsZWFzZS5SZXZpc2lvbiB9fSIsIGhvb2s6IHByZS11cGdyYWRlfQpkcmF3cy1hbmQtYWRkcy1hLWtleToKICAtIHtuYW1lOiBkcmF3biwgZGF0YToge3VpZDogInt7IHV1aWR2NCB9fSIge3sgaWYgZ3QgLlJlbGVhc2UuUmV2aXNpb24gMSB9fSwgbGF0ZXI6IG9uZSB7eyBlbmQgfX0gfSB9Cm9ubHktZHJhd3M6CiAgLSB7bmFtZTogInJ1bi17eyAuUmVsZWFzZS5SZXZpc2lvbiB9fSIsIGhvb2s6IHByZS11cGdyYWRlLCBtZXRhZGF0YToge2Fubm90YXRpb25zOiB7dWlkOiAie3sgdXVpZHY0IH19In19LCBkYXRhOiB7dWlkOiAie3sgdXVpZHY0IH19In19CiAgLSB7a2luZDogU2VjcmV0LCBuYW1lOiBsb3N0LCBzdHJpbmdEYXRhOiB7dWlkOiAie3sgdXVpZHY0IH19In0sIG1ldGFkYXRhOiB7YW5ub3RhdGlvbnM6IHt1aWQ6ICJ7eyB1dWlkdjQgfX0ifX19CiAgLSB7bmFtZTogZ2FpbnMtYS1rZXksIGRhdGE6IHt1aWQ6ICJ7eyB1dWlkdjQgfX0ifX0KICAtIHtuYW1lOiBpbi1hLWxpc3QsIG1ldGFkYXRhOiB7b3duZXJSZWZlcmVuY2VzOiBbe2FwaVZlcnNpb246IHYxLCBraW5kOiBDb25maWdNYXAsIG5hbWU6IG93bmVyLCB1aWQ6ICJ7eyB1dWlkdjQgfX0ifV19fQogIC0ge25hbWU6IHJlcG9ydC1zdG9yZWR9CiAgLSB7bmFtZTogc2VlZCwgaG9vazogcHJlLWluc3RhbGwsIGRhdGE6IHt1aWQ6ICJ7eyB1dWlkdjQgfX0ifX0KICB7ey0gJHVpZCA6PSB1dWlkdjQgfX0KICAtIHtuYW1lOiAiYmFja3VwLTIwMjQte3sgJHVpZCB9fSIsIGhvb2s6IHBvc3QtdXBncmFkZSwgZGF0YToge3VpZDogInt7ICR1aWQgfX0ifX0K","modtime":"<file-time>"}],"modtime":"<file-time>"},"manifest":"---\n# Source: cases/templates/objects.yaml\napiVersion: v1\ndata:\n  later: one\n  uid: <uid-5>\nkind: ConfigMap\nmetadata:\n  name: drawn\n\n","version":2,"namespace":"shop","apply_method":"ssa"}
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
          {"name":["v1","ConfigMap","shop","drawn"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.draws-and-adds-a-key.v2"],"object":{}}

      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all draws-and-numbers --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: helm template draws-and-numbers ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        revision: cjE=
      kind: Secret
      metadata:
        name: numbered

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-6>
      kind: ConfigMap
      metadata:
        name: drawn
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: migrate-1

  - run: helm upgrade draws-and-numbers ./ --namespace=shop --dry-run=server --reset-values --disable-openapi-validation --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      {"name":"draws-and-numbers","info":{"last_deployed":"<time-step-9>","description":"Dry run complete","status":"pending-upgrade"},"chart":{"metadata":{"name":"cases","version":"1.0.0","apiVersion":"v2"},"lock":null,"templates":[{"name":"templates/_object.tpl","data":"e3stIGRlZmluZSAib2JqZWN0IiB9fQp7ey0gJG1ldGFkYXRhIDo9IHNldCAoLm1ldGFkYXRhIHwgZGVmYXVsdCBkaWN0KSAibmFtZSIgLm5hbWUgfX0Ke3stIHJhbmdlICRrZXksICRhbm5vdGF0aW9uIDo9IGRpY3QgImhvb2siICJoZWxtLnNoL2hvb2siICJkZWxldGVQb2xpY3kiICJoZWxtLnNoL2hvb2stZGVsZXRlLXBvbGljeSIgfX0Ke3stIHdpdGggZ2V0ICQgJGtleSB9fXt7ICRfIDo9IHNldCAkbWV0YWRhdGEgImFubm90YXRpb25zIiAoc2V0ICgkbWV0YWRhdGEuYW5ub3RhdGlvbnMgfCBkZWZhdWx0IGRpY3QpICRhbm5vdGF0aW9uIC4pIH19e3sgZW5kIH19Cnt7LSBlbmQgfX0Ke3stICRraW5kIDo9IC5raW5kIHwgZGVmYXVsdCAiQ29uZmlnTWFwIiB9fQp7ey0gJHZlcnNpb25zIDo9IGRpY3QgIkRhZW1vblNldCIgImFwcHMvdjEiICJEZXBsb3ltZW50IiAiYXBwcy92MSIgIlN0YXRlZnVsU2V0IiAiYXBwcy92MSIgIkpvYiIgImJhdGNoL3YxIiAiV2lkZ2V0IiAiZXhhbXBsZS5jb20vdjEiIH19Cnt7LSAkb2JqZWN0IDo9IHNldCAob21pdCAuICJuYW1lIiAiaG9vayIgImRlbGV0ZVBvbGljeSIgIm9ubHkiKSAibWV0YWRhdGEiICRtZXRhZGF0YSB9fQp7ey0gdG9ZYW1sIChzZXQgKHNldCAkb2JqZWN0ICJraW5kIiAka2luZCkgImFwaVZlcnNpb24iICguYXBpVmVyc2lvbiB8IGRlZmF1bHQgKGdldCAkdmVyc2lvbnMgJGtpbmQpIHwgZGVmYXVsdCAidjEiKSkgfX0Ke3stIGVuZCB9fQo=","modtime":"<file-time>"},{"name":"templates/objects.yaml","data":"e3stICRyZWxlYXNlcyA6PSB0cGwgKC5GaWxlcy5HZXQgIm9iamVjdHMueWFtbCIpIC4gfCBmcm9tWWFtbCB9fQp7ey0gd2l0aCAkcmVsZWFzZXMuRXJyb3IgfX17eyBmYWlsIC4gfX17eyBlbmQgfX0Ke3stIHJhbmdlIGdldCAkcmVsZWFzZXMgLlJlbGVhc2UuTmFtZSB8IGRlZmF1bHQgbGlzdCB9fQp7ey0gaWYgbmUgKGdldCAuICJvbmx5IikgKHRlcm5hcnkgImluc3RhbGwiICJ1cGdyYWRlIiAkLlJlbGVhc2UuSXNVcGdyYWRlKSB9fQotLS0Ke3sgaW5jbHVkZSAib2JqZWN0IiAuIH19Cnt7LSBlbmQgfX0Ke3stIGVuZCB9fQo=","modtime":"<file-time>"}],"values":null,"schema":null,"schemamodtime":"<file-time>","files":[{"name":"objects.yaml","data":"ZHJhd3MtYW5kLW51bWJlcnM6CiAgLSB7bmFtZTogZHJhd24sIGRhdGE6IHt1aWQ6ICJ7eyB1dWlkdjQgfX0ifX0KICAtIHtraW5kOiBTZWNyZXQsIG5hbWU6IG51bWJlcmVkLCBkYXRhOiB7cmV2aXNpb246ICJ7eyBwcmludGYgInIlZCIgLlJlbGVhc2UuUmV2aXNpb24gfCBiNjRlbmMgfX0ifX0KICAtIHtuYW1lOiAibWlncmF0ZS17eyAuUmVsZWFzZS5SZXZpc2lvbiB9fSIsIGhvb2s6IHByZS11cGdyYWRlfQpkcmF3cy1hbmQtYWRkcy1hLWtleToKICAtIHtuYW1lOiBkcmF3biwgZGF0YToge3VpZDogInt7IHV1aWR2NCB9fSIge3sgaWYgZ3QgLlJlbGVhc2UuUmV2aXNpb24gMSB9fSwgbGF0ZXI6IG9uZSB7eyBlbmQgfX0gfSB9Cm9ubHktZHJhd3M6CiAgLSB7bmFtZTogInJ1bi17eyAuUmVsZWFzZS5SZXZpc2lvbiB9fSIsIGhvb2s6IHByZS11cGdyYWRlLCBtZXRhZGF0YToge2Fubm90YXRpb25zOiB7dWlkOiAie3sgdXVpZHY0IH19In19LCBkYXRhOiB7dWlkOiAie3sgdXVpZHY0IH19In19CiAgLSB7a2luZDogU2VjcmV0LCBuYW1lOiBsb3N0LCBzdHJpbmdEYXRhOiB7dWlkOiAie3sgdXVpZHY0IH19In0sIG1ldGFkYXRhOiB7YW5ub3RhdGlvbnM6IHt1aWQ6ICJ7eyB1dWlkdjQgfX0ifX19CiAgLSB7bmFtZTogZ2FpbnMtYS1rZXksIGRhdGE6IHt1aWQ6ICJ7eyB1dWlkdjQgfX0ifX0KICAtIHtuYW1lOiBpbi1hLWxpc3QsIG1ldGFkYXRhOiB7b3duZXJSZWZlcmVuY2VzOiBbe2FwaVZlcnNpb246IHYxLCBraW5kOiBDb25maWdNYXAsIG5hbWU6IG93bmVyLCB1aWQ6ICJ7eyB1dWlkdjQgfX0ifV19fQogIC0ge25hbWU6IHJlcG9ydC1zdG9yZWR9CiAgLSB7bmFtZTogc2VlZCwgaG9vazogcHJlLWluc3RhbGwsIGRhdGE6IHt1aWQ6ICJ7eyB1dWlkdjQgfX0ifX0KICB7ey0gJHVpZCA6PSB1dWlkdjQgfX0KICAtIHtuYW1lOiAiYmFja3VwLTIwMjQte3sgJHVpZCB9fSIsIGhvb2s6IHBvc3QtdXBncmFkZSwgZGF0YToge3VpZDogInt7ICR1aWQgfX0ifX0K","modtime":"<file-time>"}],"modtime":"<file-time>"},"manifest":"---\n# Source: cases/templates/objects.yaml\napiVersion: v1\ndata:\n  revision: cjI=\nkind: Secret\nmetadata:\n  name: numbered\n\n---\n# Source: cases/templates/objects.yaml\napiVersion: v1\ndata:\n  uid: <uid-7>\nkind: ConfigMap\nmetadata:\n  name: drawn\n\n","hooks":[{"name":"migrate-2","kind":"ConfigMap","path":"cases/templates/objects.yaml","manifest":"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  annotations:\n    helm.sh/hook: pre-upgrade\n  name: migrate-2\n","events":["pre-upgrade"],"last_run":{"phase":""}}],"version":2,"namespace":"shop","apply_method":"ssa"}
  - run: helm upgrade draws-and-numbers ./ --namespace=shop --dry-run=server --reset-values --disable-openapi-validation --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      {"name":"draws-and-numbers","info":{"last_deployed":"<time-step-9>","description":"Dry run complete","status":"pending-upgrade"},"chart":{"metadata":{"name":"cases","version":"1.0.0","apiVersion":"v2"},"lock":null,"templates":[{"name":"templates/_object.tpl","data":"e3stIGRlZmluZSAib2JqZWN0IiB9fQp7ey0gJG1ldGFkYXRhIDo9IHNldCAoLm1ldGFkYXRhIHwgZGVmYXVsdCBkaWN0KSAibmFtZSIgLm5hbWUgfX0Ke3stIHJhbmdlICRrZXksICRhbm5vdGF0aW9uIDo9IGRpY3QgImhvb2siICJoZWxtLnNoL2hvb2siICJkZWxldGVQb2xpY3kiICJoZWxtLnNoL2hvb2stZGVsZXRlLXBvbGljeSIgfX0Ke3stIHdpdGggZ2V0ICQgJGtleSB9fXt7ICRfIDo9IHNldCAkbWV0YWRhdGEgImFubm90YXRpb25zIiAoc2V0ICgkbWV0YWRhdGEuYW5ub3RhdGlvbnMgfCBkZWZhdWx0IGRpY3QpICRhbm5vdGF0aW9uIC4pIH19e3sgZW5kIH19Cnt7LSBlbmQgfX0Ke3stICRraW5kIDo9IC5raW5kIHwgZGVmYXVsdCAiQ29uZmlnTWFwIiB9fQp7ey0gJHZlcnNpb25zIDo9IGRpY3QgIkRhZW1vblNldCIgImFwcHMvdjEiICJEZXBsb3ltZW50IiAiYXBwcy92MSIgIlN0YXRlZnVsU2V0IiAiYXBwcy92MSIgIkpvYiIgImJhdGNoL3YxIiAiV2lkZ2V0IiAiZXhhbXBsZS5jb20vdjEiIH19Cnt7LSAkb2JqZWN0IDo9IHNldCAob21pdCAuICJuYW1lIiAiaG9vayIgImRlbGV0ZVBvbGljeSIgIm9ubHkiKSAibWV0YWRhdGEiICRtZXRhZGF0YSB9fQp7ey0gdG9ZYW1sIChzZXQgKHNldCAkb2JqZWN0ICJraW5kIiAka2luZCkgImFwaVZlcnNpb24iICguYXBpVmVyc2lvbiB8IGRlZmF1bHQgKGdldCAkdmVyc2lvbnMgJGtpbmQpIHwgZGVmYXVsdCAidjEiKSkgfX0Ke3stIGVuZCB9fQo=","modtime":"<file-time>"},{"name":"templates/objects.yaml","data":"e3stICRyZWxlYXNlcyA6PSB0cGwgKC5GaWxlcy5HZXQgIm9iamVjdHMueWFtbCIpIC4gfCBmcm9tWWFtbCB9fQp7ey0gd2l0aCAkcmVsZWFzZXMuRXJyb3IgfX17eyBmYWlsIC4gfX17eyBlbmQgfX0Ke3stIHJhbmdlIGdldCAkcmVsZWFzZXMgLlJlbGVhc2UuTmFtZSB8IGRlZmF1bHQgbGlzdCB9fQp7ey0gaWYgbmUgKGdldCAuICJvbmx5IikgKHRlcm5hcnkgImluc3RhbGwiICJ1cGdyYWRlIiAkLlJlbGVhc2UuSXNVcGdyYWRlKSB9fQotLS0Ke3sgaW5jbHVkZSAib2JqZWN0IiAuIH19Cnt7LSBlbmQgfX0Ke3stIGVuZCB9fQo=","modtime":"<file-time>"}],"values":null,"schema":null,"schemamodtime":"<file-time>","files":[{"name":"objects.yaml","data":"ZHJhd3MtYW5kLW51bWJlcnM6CiAgLSB7bmFtZTogZHJhd24sIGRhdGE6IHt1aWQ6ICJ7eyB1dWlkdjQgfX0ifX0KICAtIHtraW5kOiBTZWNyZXQsIG5hbWU6IG51bWJlcmVkLCBkYXRhOiB7cmV2aXNpb246ICJ7eyBwcmludGYgInIlZCIgLlJlbGVhc2UuUmV2aXNpb24gfCBiNjRlbmMgfX0ifX0KICAtIHtuYW1lOiAibWlncmF0ZS17eyAuUmVsZWFzZS5SZXZpc2lvbiB9fSIsIGhvb2s6IHByZS11cGdyYWRlfQpkcmF3cy1hbmQtYWRkcy1hLWtleToKICAtIHtuYW1lOiBkcmF3biwgZGF0YToge3VpZDogInt7IHV1aWR2NCB9fSIge3sgaWYgZ3QgLlJlbGVhc2UuUmV2aXNpb24gMSB9fSwgbGF0ZXI6IG9uZSB7eyBlbmQgfX0gfSB9Cm9ubHktZHJhd3M6CiAgLSB7bmFtZTogInJ1bi17eyAuUmVsZWFzZS5SZXZpc2lvbiB9fSIsIGhvb2s6IHByZS11cGdyYWRlLCBtZXRhZGF0YToge2Fubm90YXRpb25zOiB7dWlkOiAie3sgdXVpZHY0IH19In19LCBkYXRhOiB7dWlkOiAie3sgdXVpZHY0IH19In19CiAgLSB7a2luZDogU2VjcmV0LCBuYW1lOiBsb3N0LCBzdHJpbmdEYXRhOiB7dWlkOiAie3sgdXVpZHY0IH19In0sIG1ldGFkYXRhOiB7YW5ub3RhdGlvbnM6IHt1aWQ6ICJ7eyB1dWlkdjQgfX0ifX19CiAgLSB7bmFtZTogZ2FpbnMtYS1rZXksIGRhdGE6IHt1aWQ6ICJ7eyB1dWlkdjQgfX0ifX0KICAtIHtuYW1lOiBpbi1hLWxpc3QsIG1ldGFkYXRhOiB7b3duZXJSZWZlcmVuY2VzOiBbe2FwaVZlcnNpb246IHYxLCBraW5kOiBDb25maWdNYXAsIG5hbWU6IG93bmVyLCB1aWQ6ICJ7eyB1dWlkdjQgfX0ifV19fQogIC0ge25hbWU6IHJlcG9ydC1zdG9yZWR9CiAgLSB7bmFtZTogc2VlZCwgaG9vazogcHJlLWluc3RhbGwsIGRhdGE6IHt1aWQ6ICJ7eyB1dWlkdjQgfX0ifX0KICB7ey0gJHVpZCA6PSB1dWlkdjQgfX0KICAtIHtuYW1lOiAiYmFja3VwLTIwMjQte3sgJHVpZCB9fSIsIGhvb2s6IHBvc3QtdXBncmFkZSwgZGF0YToge3VpZDogInt7ICR1aWQgfX0ifX0K","modtime":"<file-time>"}],"modtime":"<file-time>"},"manifest":"---\n# Source: cases/templates/objects.yaml\napiVersion: v1\ndata:\n  revision: cjI=\nkind: Secret\nmetadata:\n  name: numbered\n\n---\n# Source: cases/templates/objects.yaml\napiVersion: v1\ndata:\n  uid: <uid-8>\nkind: ConfigMap\nmetadata:\n  name: drawn\n\n","hooks":[{"name":"migrate-2","kind":"ConfigMap","path":"cases/templates/objects.yaml","manifest":"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  annotations:\n    helm.sh/hook: pre-upgrade\n  name: migrate-2\n","events":["pre-upgrade"],"last_run":{"phase":""}}],"version":2,"namespace":"shop","apply_method":"ssa"}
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
          {"name":["v1","Secret","shop","numbered"],"object":{}}
          {"name":["v1","ConfigMap","shop","drawn"],"object":{}}
          {"name":["v1","ConfigMap","shop","migrate-2"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.draws-and-numbers.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.draws-and-numbers.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"history","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm","name":"draws-and-numbers","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:release":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"sh.helm.release.v1.draws-and-numbers.v1","namespace":"shop","uid":"<uid-9>"},"type":"helm.sh/release.v1"}}

      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all only-draws --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      deployed 1 {  }
      ---
      ---
      apiVersion: v1
      kind: Secret
      metadata:
        name: lost
      stringData:
        uid: CANARY-credentials-lost
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: gains-a-key
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: report-stored

      ---
      apiVersion: v1
      data:
        uid: stored
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
          uid: stored
        name: run-1
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: seed
  - run: helm template only-draws ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata:
        annotations:
          uid: <uid-10>
        name: lost
      stringData:
        uid: <uid-11>

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-12>
      kind: ConfigMap
      metadata:
        name: gains-a-key

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: in-a-list
        ownerReferences:
        - apiVersion: v1
          kind: ConfigMap
          name: owner
          uid: <uid-13>

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: report-stored
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-14>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
          uid: <uid-15>
        name: run-1

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-16>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: seed

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        uid: <uid-17>
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-upgrade
        name: backup-2024-<uid-17>

  - run: helm upgrade only-draws ./ --namespace=shop --dry-run=server --reset-values --disable-openapi-validation --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      {"name":"only-draws","info":{"last_deployed":"<time-step-9>","description":"Dry run complete","status":"pending-upgrade"},"chart":{"metadata":{"name":"cases","version":"1.0.0","apiVersion":"v2"},"lock":null,"templates":[{"name":"templates/_object.tpl","data":"e3stIGRlZmluZSAib2JqZWN0IiB9fQp7ey0gJG1ldGFkYXRhIDo9IHNldCAoLm1ldGFkYXRhIHwgZGVmYXVsdCBkaWN0KSAibmFtZSIgLm5hbWUgfX0Ke3stIHJhbmdlICRrZXksICRhbm5vdGF0aW9uIDo9IGRpY3QgImhvb2siICJoZWxtLnNoL2hvb2siICJkZWxldGVQb2xpY3kiICJoZWxtLnNoL2hvb2stZGVsZXRlLXBvbGljeSIgfX0Ke3stIHdpdGggZ2V0ICQgJGtleSB9fXt7ICRfIDo9IHNldCAkbWV0YWRhdGEgImFubm90YXRpb25zIiAoc2V0ICgkbWV0YWRhdGEuYW5ub3RhdGlvbnMgfCBkZWZhdWx0IGRpY3QpICRhbm5vdGF0aW9uIC4pIH19e3sgZW5kIH19Cnt7LSBlbmQgfX0Ke3stICRraW5kIDo9IC5raW5kIHwgZGVmYXVsdCAiQ29uZmlnTWFwIiB9fQp7ey0gJHZlcnNpb25zIDo9IGRpY3QgIkRhZW1vblNldCIgImFwcHMvdjEiICJEZXBsb3ltZW50IiAiYXBwcy92MSIgIlN0YXRlZnVsU2V0IiAiYXBwcy92MSIgIkpvYiIgImJhdGNoL3YxIiAiV2lkZ2V0IiAiZXhhbXBsZS5jb20vdjEiIH19Cnt7LSAkb2JqZWN0IDo9IHNldCAob21pdCAuICJuYW1lIiAiaG9vayIgImRlbGV0ZVBvbGljeSIgIm9ubHkiKSAibWV0YWRhdGEiICRtZXRhZGF0YSB9fQp7ey0gdG9ZYW1sIChzZXQgKHNldCAkb2JqZWN0ICJraW5kIiAka2luZCkgImFwaVZlcnNpb24iICguYXBpVmVyc2lvbiB8IGRlZmF1bHQgKGdldCAkdmVyc2lvbnMgJGtpbmQpIHwgZGVmYXVsdCAidjEiKSkgfX0Ke3stIGVuZCB9fQo=","modtime":"<file-time>"},{"name":"templates/objects.yaml","data":"e3stICRyZWxlYXNlcyA6PSB0cGwgKC5GaWxlcy5HZXQgIm9iamVjdHMueWFtbCIpIC4gfCBmcm9tWWFtbCB9fQp7ey0gd2l0aCAkcmVsZWFzZXMuRXJyb3IgfX17eyBmYWlsIC4gfX17eyBlbmQgfX0Ke3stIHJhbmdlIGdldCAkcmVsZWFzZXMgLlJlbGVhc2UuTmFtZSB8IGRlZmF1bHQgbGlzdCB9fQp7ey0gaWYgbmUgKGdldCAuICJvbmx5IikgKHRlcm5hcnkgImluc3RhbGwiICJ1cGdyYWRlIiAkLlJlbGVhc2UuSXNVcGdyYWRlKSB9fQotLS0Ke3sgaW5jbHVkZSAib2JqZWN0IiAuIH19Cnt7LSBlbmQgfX0Ke3stIGVuZCB9fQo=","modtime":"<file-time>"}],"values":null,"schema":null,"schemamodtime":"<file-time>","files":[{"name":"objects.yaml","data":"ZHJhd3MtYW5kLW51bWJlcnM6CiAgLSB7bmFtZTogZHJhd24sIGRhdGE6IHt1aWQ6ICJ7eyB1dWlkdjQgfX0ifX0KICAtIHtraW5kOiBTZWNyZXQsIG5hbWU6IG51bWJlcmVkLCBkYXRhOiB7cmV2aXNpb246ICJ7eyBwcmludGYgInIlZCIgLlJlbGVhc2UuUmV2aXNpb24gfCBiNjRlbmMgfX0ifX0KICAtIHtuYW1lOiAibWlncmF0ZS17eyAuUmVsZWFzZS5SZXZpc2lvbiB9fSIsIGhvb2s6IHByZS11cGdyYWRlfQpkcmF3cy1hbmQtYWRkcy1hLWtleToKICAtIHtuYW1lOiBkcmF3biwgZGF0YToge3VpZDogInt7IHV1aWR2NCB9fSIge3sgaWYgZ3QgLlJlbGVhc2UuUmV2aXNpb24gMSB9fSwgbGF0ZXI6IG9uZSB7eyBlbmQgfX0gfSB9Cm9ubHktZHJhd3M6CiAgLSB7bmFtZTogInJ1bi17eyAuUmVsZWFzZS5SZXZpc2lvbiB9fSIsIGhvb2s6IHByZS11cGdyYWRlLCBtZXRhZGF0YToge2Fubm90YXRpb25zOiB7dWlkOiAie3sgdXVpZHY0IH19In19LCBkYXRhOiB7dWlkOiAie3sgdXVpZHY0IH19In19CiAgLSB7a2luZDogU2VjcmV0LCBuYW1lOiBsb3N0LCBzdHJpbmdEYXRhOiB7dWlkOiAie3sgdXVpZHY0IH19In0sIG1ldGFkYXRhOiB7YW5ub3RhdGlvbnM6IHt1aWQ6ICJ7eyB1dWlkdjQgfX0ifX19CiAgLSB7bmFtZTogZ2FpbnMtYS1rZXksIGRhdGE6IHt1aWQ6ICJ7eyB1dWlkdjQgfX0ifX0KICAtIHtuYW1lOiBpbi1hLWxpc3QsIG1ldGFkYXRhOiB7b3duZXJSZWZlcmVuY2VzOiBbe2FwaVZlcnNpb246IHYxLCBraW5kOiBDb25maWdNYXAsIG5hbWU6IG93bmVyLCB1aWQ6ICJ7eyB1dWlkdjQgfX0ifV19fQogIC0ge25hbWU6IHJlcG9ydC1zdG9yZWR9CiAgLSB7bmFtZTogc2VlZCwgaG9vazogcHJlLWluc3RhbGwsIGRhdGE6IHt1aWQ6ICJ7eyB1dWlkdjQgfX0ifX0KICB7ey0gJHVpZCA6PSB1dWlkdjQgfX0KICAtIHtuYW1lOiAiYmFja3VwLTIwMjQte3sgJHVpZCB9fSIsIGhvb2s6IHBvc3QtdXBncmFkZSwgZGF0YToge3VpZDogInt7ICR1aWQgfX0ifX0K","modtime":"<file-time>"}],"modtime":"<file-time>"},"manifest":"---\n# Source: cases/templates/objects.yaml\napiVersion: v1\nkind: Secret\nmetadata:\n  annotations:\n    uid: <uid-18>\n  name: lost\nstringData:\n  uid: <uid-19>\n\n---\n# Source: cases/templates/objects.yaml\napiVersion: v1\ndata:\n  uid: <uid-20>\nkind: ConfigMap\nmetadata:\n  name: gains-a-key\n\n---\n# Source: cases/templates/objects.yaml\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: in-a-list\n  ownerReferences:\n  - apiVersion: v1\n    kind: ConfigMap\n    name: owner\n    uid: <uid-21>\n\n---\n# Source: cases/templates/objects.yaml\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: report-stored\n\n","hooks":[{"name":"run-2","kind":"ConfigMap","path":"cases/templates/objects.yaml","manifest":"apiVersion: v1\ndata:\n  uid: <uid-22>\nkind: ConfigMap\nmetadata:\n  annotations:\n    helm.sh/hook: pre-upgrade\n    uid: <uid-23>\n  name: run-2\n","events":["pre-upgrade"],"last_run":{"phase":""}},{"name":"seed","kind":"ConfigMap","path":"cases/templates/objects.yaml","manifest":"apiVersion: v1\ndata:\n  uid: <uid-24>\nkind: ConfigMap\nmetadata:\n  annotations:\n    helm.sh/hook: pre-install\n  name: seed\n","events":["pre-install"],"last_run":{"phase":""}},{"name":"backup-2024-<uid-25>","kind":"ConfigMap","path":"cases/templates/objects.yaml","manifest":"apiVersion: v1\ndata:\n  uid: <uid-25>\nkind: ConfigMap\nmetadata:\n  annotations:\n    helm.sh/hook: post-upgrade\n  name: backup-2024-<uid-25>\n","events":["post-upgrade"],"last_run":{"phase":""}}],"version":2,"namespace":"shop","apply_method":"ssa"}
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
          {"name":["v1","Secret","shop","lost"],"object":{}}
          {"name":["v1","ConfigMap","shop","gains-a-key"],"object":{}}
          {"name":["v1","ConfigMap","shop","in-a-list"],"object":{}}
          {"name":["v1","ConfigMap","shop","report-stored"],"object":{}}
          {"name":["v1","ConfigMap","shop","run-2"],"object":{}}
          {"name":["v1","ConfigMap","shop","seed"],"object":{}}
          {"name":["v1","ConfigMap","shop","backup-*"],"object":{}}
          {"name":["v1","ConfigMap","shop","run-1"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.only-draws.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.only-draws.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"history","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm","name":"only-draws","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:release":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"sh.helm.release.v1.only-draws.v1","namespace":"shop","uid":"<uid-26>"},"type":"helm.sh/release.v1"}}

      MANIFEST:

- preview: published
  files:
    cases/objects.yaml: |
      {{- if and (eq .Release.Name "dry-run-fails") (gt .Release.Revision 1) }}{{ fail "only once" }}{{ end }}
      numbered-job: [{kind: Job, name: "migrate-{{ .Release.Revision }}", spec: {}}]
      first-upgrade: [{kind: Job, name: migrate, spec: {}}, {name: settings, data: {revision: "{{ .Release.Revision }}"}}]
      later-upgrade-1:
        - {kind: Job, name: later-upgrade-1, spec: {}}
        - {name: seed-1, hook: pre-install}
        - {name: settings-1}
      dry-run-fails: [{name: settings}]
    sluiceway.yaml: |
      stacks:
        - {path: ., name: numbered-job, tool: helm, options: {release: numbered-job, namespace: shop, chart: published/cases, version: 1.0.0}}
        - {path: ., name: first-upgrade, tool: helm, options: {release: first-upgrade, namespace: shop, chart: published/cases, version: 1.0.0}}
        - {path: ., name: later-upgrade-1, tool: helm, options: {release: later-upgrade-1, namespace: shop, chart: published/cases, version: v1.0.0}}
        - {path: ., name: dry-run-fails, tool: helm, options: {release: dry-run-fails, namespace: shop, chart: published/cases, version: 1.0.0}}
        - {path: ., name: other-build, tool: helm, options: {release: other-build, namespace: shop, chart: published/cases, version: 1.0.0+build}}
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all dry-run-fails --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: dropped

  - run: helm show chart published/cases --version=1.0.0
    env: {TMPDIR: <tmp>}
    stdout: &show |+
      apiVersion: v2
      name: cases
      version: 1.0.0

  - run: helm template dry-run-fails published/cases --namespace=shop --version=1.0.0 --is-upgrade --dry-run=server
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm upgrade dry-run-fails published/cases --namespace=shop --version=1.0.0 --dry-run=server --reset-values --disable-openapi-validation --output=json
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *upgrade
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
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
          {"name":["v1","ConfigMap","shop","settings"],"object":{}}
          {"name":["v1","ConfigMap","shop","dropped"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.dry-run-fails.v2"],"object":{}}

      MANIFEST:

  - run: helm template dry-run-fails published/cases --namespace=shop --version=1.0.0 --is-upgrade --disable-openapi-validation --dry-run=server --skip-schema-validation
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm version --short
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all first-upgrade --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: migrate
      spec: {}

  - run: helm show chart published/cases --version=1.0.0
    env: {TMPDIR: <tmp>}
    stdout: *show
  - run: helm install sluiceway-live <tmp>/jobs --namespace=shop --dry-run=server --disable-openapi-validation
    env: {TMPDIR: <tmp>}
    stdout: &install |+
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
          list {}

      MANIFEST:

  - run: helm template first-upgrade published/cases --namespace=shop --version=1.0.0 --is-upgrade --dry-run=server
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        revision: "1"
      kind: ConfigMap
      metadata:
        name: settings

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: migrate
      spec: {}
  - run: helm upgrade first-upgrade published/cases --namespace=shop --version=1.0.0 --dry-run=server --reset-values --disable-openapi-validation --output=json
    env: {TMPDIR: <tmp>}
    stdout: &upgrade-2 |
      {"name":"first-upgrade","info":{"last_deployed":"<time-step-13>","description":"Dry run complete","status":"pending-upgrade"},"chart":{"metadata":{"name":"cases","version":"1.0.0","apiVersion":"v2"},"lock":null,"templates":[{"name":"templates/_object.tpl","data":"e3stIGRlZmluZSAib2JqZWN0IiB9fQp7ey0gJG1ldGFkYXRhIDo9IHNldCAoLm1ldGFkYXRhIHwgZGVmYXVsdCBkaWN0KSAibmFtZSIgLm5hbWUgfX0Ke3stIHJhbmdlICRrZXksICRhbm5vdGF0aW9uIDo9IGRpY3QgImhvb2siICJoZWxtLnNoL2hvb2siICJkZWxldGVQb2xpY3kiICJoZWxtLnNoL2hvb2stZGVsZXRlLXBvbGljeSIgfX0Ke3stIHdpdGggZ2V0ICQgJGtleSB9fXt7ICRfIDo9IHNldCAkbWV0YWRhdGEgImFubm90YXRpb25zIiAoc2V0ICgkbWV0YWRhdGEuYW5ub3RhdGlvbnMgfCBkZWZhdWx0IGRpY3QpICRhbm5vdGF0aW9uIC4pIH19e3sgZW5kIH19Cnt7LSBlbmQgfX0Ke3stICRraW5kIDo9IC5raW5kIHwgZGVmYXVsdCAiQ29uZmlnTWFwIiB9fQp7ey0gJHZlcnNpb25zIDo9IGRpY3QgIkRhZW1vblNldCIgImFwcHMvdjEiICJEZXBsb3ltZW50IiAiYXBwcy92MSIgIlN0YXRlZnVsU2V0IiAiYXBwcy92MSIgIkpvYiIgImJhdGNoL3YxIiAiV2lkZ2V0IiAiZXhhbXBsZS5jb20vdjEiIH19Cnt7LSAkb2JqZWN0IDo9IHNldCAob21pdCAuICJuYW1lIiAiaG9vayIgImRlbGV0ZVBvbGljeSIgIm9ubHkiKSAibWV0YWRhdGEiICRtZXRhZGF0YSB9fQp7ey0gdG9ZYW1sIChzZXQgKHNldCAkb2JqZWN0ICJraW5kIiAka2luZCkgImFwaVZlcnNpb24iICguYXBpVmVyc2lvbiB8IGRlZmF1bHQgKGdldCAkdmVyc2lvbnMgJGtpbmQpIHwgZGVmYXVsdCAidjEiKSkgfX0Ke3stIGVuZCB9fQo=","modtime":"<file-time>"},{"name":"templates/objects.yaml","data":"e3stICRyZWxlYXNlcyA6PSB0cGwgKC5GaWxlcy5HZXQgIm9iamVjdHMueWFtbCIpIC4gfCBmcm9tWWFtbCB9fQp7ey0gd2l0aCAkcmVsZWFzZXMuRXJyb3IgfX17eyBmYWlsIC4gfX17eyBlbmQgfX0Ke3stIHJhbmdlIGdldCAkcmVsZWFzZXMgLlJlbGVhc2UuTmFtZSB8IGRlZmF1bHQgbGlzdCB9fQp7ey0gaWYgbmUgKGdldCAuICJvbmx5IikgKHRlcm5hcnkgImluc3RhbGwiICJ1cGdyYWRlIiAkLlJlbGVhc2UuSXNVcGdyYWRlKSB9fQotLS0Ke3sgaW5jbHVkZSAib2JqZWN0IiAuIH19Cnt7LSBlbmQgfX0Ke3stIGVuZCB9fQo=","modtime":"<file-time>"}],"values":null,"schema":null,"schemamodtime":"<file-time>","files":[{"name":"objects.yaml","data":"e3stIGlmIGFuZCAoZXEgLlJlbGVhc2UuTmFtZSAiZHJ5LXJ1bi1mYWlscyIpIChndCAuUmVsZWFzZS5SZXZpc2lvbiAxKSB9fXt7IGZhaWwgIm9ubHkgb25jZSIgfX17eyBlbmQgfX0KbnVtYmVyZWQtam9iOiBbe2tpbmQ6IEpvYiwgbmFtZTogIm1pZ3JhdGUte3sgLlJlbGVhc2UuUmV2aXNpb24gfX0iLCBzcGVjOiB7fX1dCmZpcnN0LXVwZ3JhZGU6IFt7a2luZDogSm9iLCBuYW1lOiBtaWdyYXRlLCBzcGVjOiB7fX0sIHtuYW1lOiBzZXR0aW5ncywgZGF0YToge3JldmlzaW9uOiAie3sgLlJlbGVhc2UuUmV2aXNpb24gfX0ifX1dCmxhdGVyLXVwZ3JhZGUtMToKICAtIHtraW5kOiBKb2IsIG5hbWU6IGxhdGVyLXVwZ3JhZGUtMSwgc3BlYzoge319CiAgLSB7bmFtZTogc2VlZC0xLCBob29rOiBwcmUtaW5zdGFsbH0KICAtIHtuYW1lOiBzZXR0aW5ncy0xfQpkcnktcnVuLWZhaWxzOiBbe25hbWU6IHNldHRpbmdzfV0K","modtime":"<file-time>"}],"modtime":"<file-time>"},"manifest":"---\n# Source: cases/templates/objects.yaml\napiVersion: v1\ndata:\n  revision: \"2\"\nkind: ConfigMap\nmetadata:\n  name: settings\n\n---\n# Source: cases/templates/objects.yaml\napiVersion: batch/v1\nkind: Job\nmetadata:\n  name: migrate\nspec: {}\n\n","version":2,"namespace":"shop","apply_method":"ssa"}
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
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
          {"name":["v1","ConfigMap","shop","settings"],"object":{}}
          {"name":["batch/v1","Job","shop","migrate"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.first-upgrade.v2"],"object":{}}

      MANIFEST:

  - run: helm upgrade first-upgrade published/cases --namespace=shop --version=1.0.0 --dry-run=server --reset-values --disable-openapi-validation --output=json
    env: {TMPDIR: <tmp>}
    stdout: *upgrade-2
  - run: helm version --short
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all later-upgrade-1 --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 2 {  }
      ---

  - run: helm show chart published/cases --version=v1.0.0
    env: {TMPDIR: <tmp>}
    stdout: *show
    stderr: &show-2 |
      level=WARN msg="unable to find exact version requested; falling back to closest available version" chart=cases requested=v1.0.0 selected=1.0.0
  - run: helm template later-upgrade-1 published/cases --namespace=shop --version=v1.0.0 --is-upgrade --dry-run=server
    env: {TMPDIR: <tmp>}
    stdout: &template-3 |+
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings-1

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: later-upgrade-1
      spec: {}
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: seed-1

    stderr: *show-2
  - run: helm template later-upgrade-1 published/cases --namespace=shop --version=v1.0.0 --is-upgrade --disable-openapi-validation --dry-run=server --skip-schema-validation
    env: {TMPDIR: <tmp>}
    stdout: *template-3
    stderr: *show-2
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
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
          {"name":["v1","ConfigMap","shop","settings-1"],"object":{}}
          {"name":["batch/v1","Job","shop","later-upgrade-1"],"object":{}}
          {"name":["v1","ConfigMap","shop","seed-1"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.later-upgrade-1.v3"],"object":{}}

      MANIFEST:

  - run: helm version --short
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all numbered-job --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 2 {  }
      ---
      ---
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: migrate-2
      spec: {}

  - run: helm show chart published/cases --version=1.0.0
    env: {TMPDIR: <tmp>}
    stdout: *show
  - run: helm install sluiceway-live <tmp>/jobs --namespace=shop --dry-run=server --disable-openapi-validation
    env: {TMPDIR: <tmp>}
    stdout: *install
  - run: helm template numbered-job published/cases --namespace=shop --version=1.0.0 --is-upgrade --dry-run=server
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: migrate-1
      spec: {}
  - run: helm upgrade numbered-job published/cases --namespace=shop --version=1.0.0 --dry-run=server --reset-values --disable-openapi-validation --output=json
    env: {TMPDIR: <tmp>}
    stdout: &upgrade-3 |
      {"name":"numbered-job","info":{"last_deployed":"<time-step-13>","description":"Dry run complete","status":"pending-upgrade"},"chart":{"metadata":{"name":"cases","version":"1.0.0","apiVersion":"v2"},"lock":null,"templates":[{"name":"templates/_object.tpl","data":"e3stIGRlZmluZSAib2JqZWN0IiB9fQp7ey0gJG1ldGFkYXRhIDo9IHNldCAoLm1ldGFkYXRhIHwgZGVmYXVsdCBkaWN0KSAibmFtZSIgLm5hbWUgfX0Ke3stIHJhbmdlICRrZXksICRhbm5vdGF0aW9uIDo9IGRpY3QgImhvb2siICJoZWxtLnNoL2hvb2siICJkZWxldGVQb2xpY3kiICJoZWxtLnNoL2hvb2stZGVsZXRlLXBvbGljeSIgfX0Ke3stIHdpdGggZ2V0ICQgJGtleSB9fXt7ICRfIDo9IHNldCAkbWV0YWRhdGEgImFubm90YXRpb25zIiAoc2V0ICgkbWV0YWRhdGEuYW5ub3RhdGlvbnMgfCBkZWZhdWx0IGRpY3QpICRhbm5vdGF0aW9uIC4pIH19e3sgZW5kIH19Cnt7LSBlbmQgfX0Ke3stICRraW5kIDo9IC5raW5kIHwgZGVmYXVsdCAiQ29uZmlnTWFwIiB9fQp7ey0gJHZlcnNpb25zIDo9IGRpY3QgIkRhZW1vblNldCIgImFwcHMvdjEiICJEZXBsb3ltZW50IiAiYXBwcy92MSIgIlN0YXRlZnVsU2V0IiAiYXBwcy92MSIgIkpvYiIgImJhdGNoL3YxIiAiV2lkZ2V0IiAiZXhhbXBsZS5jb20vdjEiIH19Cnt7LSAkb2JqZWN0IDo9IHNldCAob21pdCAuICJuYW1lIiAiaG9vayIgImRlbGV0ZVBvbGljeSIgIm9ubHkiKSAibWV0YWRhdGEiICRtZXRhZGF0YSB9fQp7ey0gdG9ZYW1sIChzZXQgKHNldCAkb2JqZWN0ICJraW5kIiAka2luZCkgImFwaVZlcnNpb24iICguYXBpVmVyc2lvbiB8IGRlZmF1bHQgKGdldCAkdmVyc2lvbnMgJGtpbmQpIHwgZGVmYXVsdCAidjEiKSkgfX0Ke3stIGVuZCB9fQo=","modtime":"<file-time>"},{"name":"templates/objects.yaml","data":"e3stICRyZWxlYXNlcyA6PSB0cGwgKC5GaWxlcy5HZXQgIm9iamVjdHMueWFtbCIpIC4gfCBmcm9tWWFtbCB9fQp7ey0gd2l0aCAkcmVsZWFzZXMuRXJyb3IgfX17eyBmYWlsIC4gfX17eyBlbmQgfX0Ke3stIHJhbmdlIGdldCAkcmVsZWFzZXMgLlJlbGVhc2UuTmFtZSB8IGRlZmF1bHQgbGlzdCB9fQp7ey0gaWYgbmUgKGdldCAuICJvbmx5IikgKHRlcm5hcnkgImluc3RhbGwiICJ1cGdyYWRlIiAkLlJlbGVhc2UuSXNVcGdyYWRlKSB9fQotLS0Ke3sgaW5jbHVkZSAib2JqZWN0IiAuIH19Cnt7LSBlbmQgfX0Ke3stIGVuZCB9fQo=","modtime":"<file-time>"}],"values":null,"schema":null,"schemamodtime":"<file-time>","files":[{"name":"objects.yaml","data":"e3stIGlmIGFuZCAoZXEgLlJlbGVhc2UuTmFtZSAiZHJ5LXJ1bi1mYWlscyIpIChndCAuUmVsZWFzZS5SZXZpc2lvbiAxKSB9fXt7IGZhaWwgIm9ubHkgb25jZSIgfX17eyBlbmQgfX0KbnVtYmVyZWQtam9iOiBbe2tpbmQ6IEpvYiwgbmFtZTogIm1pZ3JhdGUte3sgLlJlbGVhc2UuUmV2aXNpb24gfX0iLCBzcGVjOiB7fX1dCmZpcnN0LXVwZ3JhZGU6IFt7a2luZDogSm9iLCBuYW1lOiBtaWdyYXRlLCBzcGVjOiB7fX0sIHtuYW1lOiBzZXR0aW5ncywgZGF0YToge3JldmlzaW9uOiAie3sgLlJlbGVhc2UuUmV2aXNpb24gfX0ifX1dCmxhdGVyLXVwZ3JhZGUtMToKICAtIHtraW5kOiBKb2IsIG5hbWU6IGxhdGVyLXVwZ3JhZGUtMSwgc3BlYzoge319CiAgLSB7bmFtZTogc2VlZC0xLCBob29rOiBwcmUtaW5zdGFsbH0KICAtIHtuYW1lOiBzZXR0aW5ncy0xfQpkcnktcnVuLWZhaWxzOiBbe25hbWU6IHNldHRpbmdzfV0K","modtime":"<file-time>"}],"modtime":"<file-time>"},"manifest":"---\n# Source: cases/templates/objects.yaml\napiVersion: batch/v1\nkind: Job\nmetadata:\n  name: migrate-3\nspec: {}\n\n","version":3,"namespace":"shop","apply_method":"ssa"}
  - run: helm upgrade numbered-job published/cases --namespace=shop --version=1.0.0 --dry-run=server --reset-values --disable-openapi-validation --output=json
    env: {TMPDIR: <tmp>}
    stdout: *upgrade-3
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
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
          {"name":["batch/v1","Job","shop","migrate-3"],"object":{}}
          {"name":["batch/v1","Job","shop","migrate-2"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.numbered-job.v3"],"object":{}}

      MANIFEST:

  - run: helm version --short
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all other-build --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get-2
  - run: helm show chart published/cases --version=1.0.0+build
    env: {TMPDIR: <tmp>}
    stdout: *show
    stderr: &show-3 |
      level=WARN msg="unable to find exact version requested; falling back to closest available version" chart=cases requested=1.0.0+build selected=1.0.0
  - run: helm show crds published/cases --version=1.0.0+build
    env: {TMPDIR: <tmp>}
    stderr: *show-3
  - run: helm template other-build published/cases --namespace=shop --version=1.0.0+build --dry-run=server
    env: {TMPDIR: <tmp>}
    stdout: *template-2
    stderr: *show-3

format: 2
scenario: sops-lists
description: A values file that SOPS encrypted has a list with a comment, and values that are empty or not encrypted.
repository: octo-org/shop
cluster: local
versions: {helm: v3.18.0, helm-diff: v3.15.11, server: v1.34.4}
digest: sha256:c5f334c86a074c5cc0245d272d99db596a6bd1fe6613a2fbad4b45a9085f4c2b
scenario_digest: sha256:a9c5acffd52319ead69997ee833ddb9a
steps:
- preview: preview
  files:
    cases/Chart.yaml: |
      {apiVersion: v2, name: cases, version: 1.0.0}
    cases/objects.yaml: |
      lists:
        - name: settings
          data: {host: "{{ index .Values.hosts 0 }}", port: "{{ index .Values.hosts 1 }}", empty: "{{ .Values.empty }}", plain: "{{ first .Values.plain_unencrypted }}"}
    cases/secrets.yaml: |
      hosts:
          - ENC[AES256_GCM,data:K8P5Ndx45SrxpuybutVtwFduxwUYnanQjk4y0PO9QzaZkxVs/hk=,iv:oeTgc1OW0Id07TyzBCFgQ01WzzQ0EcgIesUSiIPT4z0=,tag:ApgVXQXMcdu23CDcdNLONw==,type:comment]
          - ENC[AES256_GCM,data:nMZiy7sMR1NtWjUT0A0h5Bfb,iv:XTXXWJcV/faZNJC92QrS77FfKk5gPwoDr/mKB2Lhgr4=,tag:vwcKxk4ff2lzN79o3/WB+Q==,type:str]
          - ENC[AES256_GCM,data:ggXYJQk=,iv:JWsm+CuVzzW3Ox3OV2AF1/j8Wn9gKP8op1Z/uNDR2qg=,tag:yhz0zwjSYrH0f0aKIuyOXg==,type:int]
      empty: ""
      nothing: null
      plain_unencrypted:
          - shown
      sops:
          age:
              - enc: |
                  -----BEGIN AGE ENCRYPTED FILE-----
                  YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBmTjZCOU9vaWdxVHArMkxZ
                  cjNrL2hpa3psTXVPRlIzcVA0MUlXaGhjZGlRCjBRRTdtMG9WZWFRRVYvanEvR2dD
                  UWFDSXBOQkt6VEJSbktIUmdWck5XdkUKLS0tIHY1OUxlem41bkEweU52M0JuWWps
                  Ui84NWVENWF1ZjBFZVJvSU9Kbmdrb2sKgK9vq6+L+J0o4GCl4dPzDZKP03TMj13y
                  Q0fc8El1SQVhVBizdBsWssvJuznw/kz6xCo5Q92NW7xW1vY/kxJh6w==
                  -----END AGE ENCRYPTED FILE-----
                recipient: age1s0lu6e2gzmp5yn6p9dqnlkns6pf356ntwsa7ez067jt0xnpzy90qgpdgq9
          lastmodified: "2026-12-26T16:48:46Z"
          mac: ENC[AES256_GCM,data:tN+hRvSABtW8qoge2r54HjI2zLzz5uF1x4R1y+B/VsDBEczuR3txnFavRdqq98L3fPBbvAY+XaNxTDFP70xDWZUDDJbrcJl0gtxbGjX+jit/jl3ucSSS1tpXQMs9sfTsrApkqeJcDmLpkQ53y0YE5Is115S7Erujm2OwEFuun+s=,iv:Rkb2fjIXqIOuSqAUE9Kk1gdvTnDmRur9uGF3YSVIVqw=,tag:NN21Dt38M0lF5rx9ZMGNHQ==,type:str]
          unencrypted_suffix: _unencrypted
          version: 3.13.1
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
        tool: helm
        options:
          release: lists
          namespace: shop
          chart: ./
          valuesFiles:
          - secrets.yaml
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: |-
      v3.18.0
  - run: sops decrypt --input-type=yaml --output-type=yaml ./cases/secrets.yaml
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: |
      hosts:
          # A comment is stored as one more item.
          - CANARY-secret-host
          - 40517
      empty: ""
      nothing: null
      plain_unencrypted:
          - shown
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      v3.18.0
  - run: "helm get all lists --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: release: not found
  - run: helm template lists ./ --namespace=shop --validate --dry-run=server --values=<tmp>/values-0.yaml
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        empty: ""
        host: CANARY-secret-host
        plain: shown
        port: "40517"
      kind: ConfigMap
      metadata:
        name: settings
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-3>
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
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-2>"}}}
      MANIFEST:


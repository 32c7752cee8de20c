format: 2
scenario: invalid-options
description: '`sluiceway check` reads options, keys of `set` and files. Each stack is named after its mistake, or after what is valid although it looks like one.'
repository: octo-org/shop
cluster: none
versions: {helm: v4.3.0, helm-diff: v3.15.11}
digest: sha256:f7e14217413ef7cbd343848dfd987c8fe542ab63e3330aac98ceac2c5c86ae64
scenario_digest: sha256:6717d882f6ce150fe704141754ee7449
steps:
- check: options
  files:
    cases/Chart.yaml: |
      {apiVersion: v2, name: cases, version: 1.0.0}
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
        - {path: cases, name: chart-empty, tool: helm, options: {release: a, namespace: shop, chart: ""}}
        - {path: cases, name: chart-number, tool: helm, options: {release: a, namespace: shop, chart: 1}}
        - {path: cases, name: chart-tab, tool: helm, options: {release: a, namespace: shop, chart: "./a\tb"}}
        - {path: cases, name: chart-backslash, tool: helm, options: {release: a, namespace: shop, chart: './a\b'}}
        - {path: cases, name: chart-padded, tool: helm, options: {release: a, namespace: shop, chart: "./ "}}
        - {path: cases, name: chart-absolute, tool: helm, options: {release: a, namespace: shop, chart: /charts/web}}
        - {path: cases, name: chart-http, tool: helm, options: {release: a, namespace: shop, chart: "http://charts.test/web"}}
        - {path: cases, name: chart-https, tool: helm, options: {release: a, namespace: shop, chart: "https://charts.test/web"}}
        - {path: cases, name: chart-tagged, tool: helm, options: {release: a, namespace: shop, chart: "oci://registry.test/web:1.0.0"}}
        - {path: cases, name: chart-tagged-inside, tool: helm, options: {release: a, namespace: shop, chart: "oci://registry.test/web:1/a"}}
        - {path: cases, name: chart-three-parts, tool: helm, options: {release: a, namespace: shop, chart: a/b/c}}
        - {path: cases, name: chart-only-a-name, tool: helm, options: {release: a, namespace: shop, chart: web}}
        - {path: cases, name: version-of-local, tool: helm, options: {release: a, namespace: shop, chart: ./, version: 1.0.0}}
        - {path: cases, name: version-missing, tool: helm, options: {release: a, namespace: shop, chart: stable/web}}
        - {path: cases, name: version-missing-in-repository, tool: helm, options: {release: a, namespace: shop, chart: web, repository: "https://charts.test"}}
        - {path: cases, name: version-range, tool: helm, options: {release: a, namespace: shop, chart: stable/web, version: 1.x}}
        - {path: cases, name: repository-of-local, tool: helm, options: {release: a, namespace: shop, chart: ./, repository: "https://charts.test"}}
        - {path: cases, name: repository-oci, tool: helm, options: {release: a, namespace: shop, chart: web, version: 1.0.0, repository: "oci://registry.test"}}
        - {path: cases, name: repository-login, tool: helm, options: {release: a, namespace: shop, chart: web, version: 1.0.0, repository: "https://user@charts.test"}}
        - {path: cases, name: repository-query, tool: helm, options: {release: a, namespace: shop, chart: web, version: 1.0.0, repository: "https://charts.test/?a"}}
        - {path: cases, name: jobs-without-wait, tool: helm, options: {release: a, namespace: shop, chart: ./, waitForJobs: true, wait: false}}
        - {path: cases, name: release-capital, tool: helm, options: {release: Web, namespace: shop, chart: ./}}
        - path: cases
          name: file-names
          tool: helm
          options:
            release: a
            namespace: shop
            chart: ./
            valuesFiles:
              - ""
              - 'a\b.yaml'
              - " - "
              - -a.yaml
              - /a.yaml
              - c:a.yaml
              - valid/a:b/c.yaml
              - a,b.yaml
              - 100%.yaml
              - values/
              - values/a/.
              - values/a/..
        - path: cases
          name: set-keys
          tool: helm
          options: {release: a, namespace: shop, chart: ./}
          set:
            "a b": 1
            "ports[0]": 1
            ports.0: 1
            same.path: 1
            'same["path"]': 1
            parent: 1
            parent.child: 1
            parent.child.grandchild: 1
            # The next key has 199 parts, and the last one 200.
            a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a: 1
            b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b: 1
  commands: []
- check: files
  files:
    files/binary.yaml: !!binary |
      H4sIAAAAAAAA/wEABv/5YmluYXJ5L2ZpbGUAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      ADAwMDA2NDQAMDAwMDAwMAAwMDAwMDAwADAwMDAwMDAwMDAwADAwMDAwMDAwMDAwADAxMDA2MQAg
      MAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAB1c3RhcgAwMAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAABaoTIAAGAAA=
    files/conflict.yaml: |
      a: 1
      <<<<<<< HEAD
      b: 1
      =======
      b: 2
      >>>>>>> other
    files/directory/Chart.yaml/file: ''
    files/list-as-key.yaml: |
      a: 1
      [b]: 2
    files/list/Chart.yaml: |
      # A comment.
        
      - an item
    files/merges-a-number.yaml: |
      a:
        <<: 1
    files/no-break-after-colon.yaml: |
      a: 1
    files/no-break-indent.yaml: |
      a:
        b: 1
    files/no-chart/values.yaml: |-
      {}
    files/odd-tag.yaml: |
      a: 1
      b: !!int text
    files/stable/web/Chart.yaml: |-
      {}
    files/template.yaml: |
      a: 1
      b: {{ .Values.b }}
    files/unclosed.yaml: |
      a: 1
      b: [2
    files/unknown-version.yaml: |
      %YAML 9.9
      ---
      a: 1
    files/valid-and-empty.yaml: |
      # Nothing.
    files/web/Chart.yaml: |-
      {}
    sluiceway.yaml: |
      stacks:
        - {path: files, name: chart-outside, tool: helm, options: {release: a, namespace: shop, chart: ../../elsewhere}}
        - {path: files, name: chart-missing, tool: helm, options: {release: b, namespace: shop, chart: ./missing}}
        - {path: files, name: chart-is-a-file, tool: helm, options: {release: c, namespace: shop, chart: ./unclosed.yaml}}
        - {path: files, name: chart-without-metadata, tool: helm, options: {release: d, namespace: shop, chart: ./no-chart}}
        - {path: files, name: metadata-is-a-list, tool: helm, options: {release: e, namespace: shop, chart: ./list}}
        - {path: files, name: metadata-is-a-directory, tool: helm, options: {release: f, namespace: shop, chart: ./directory}}
        - {path: files, name: remote-is-shadowed, tool: helm, options: {release: g, namespace: shop, chart: stable/web, version: 1.0.0}}
        - {path: files, name: valid-beside-its-name, tool: helm, options: {release: h, namespace: shop, chart: web, version: 1.0.0, repository: "https://charts.test"}}
        - {path: files/web, name: parent-is-no-chart, tool: helm, options: {release: i, namespace: shop, chart: ..}}
        - path: files
          name: values-files
          tool: helm
          options:
            release: j
            namespace: shop
            chart: ./web
            valuesFiles:
              - ../../outside.yaml
              - no-chart
              - unclosed.yaml/below.yaml
              - unclosed.yaml
              - conflict.yaml
              - odd-tag.yaml
              - list-as-key.yaml
              - merges-a-number.yaml
              - no-break-indent.yaml
              - no-break-after-colon.yaml
              - unknown-version.yaml
              - template.yaml
              - binary.yaml
              - valid-and-empty.yaml
              - valid-and-missing.yaml
  commands: []
- check: warnings
  files:
    cases/given.yaml: |-
      {overridden: {a: 1}, "quoted\"key": [1]}
    cases/values.yaml: |-
      {list: [1], overridden: [1], nested: {list: [1]}}
    encrypted/Chart.yaml: |-
      {apiVersion: v2, name: encrypted, version: 1.0.0, dependencies: [{name: part, repository: 'file://charts/part'}]}
    encrypted/charts/part/Chart.yaml: |-
      {apiVersion: v2, name: part, version: 1.0.0}
    encrypted/charts/part/values.yaml: |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
    encrypted/files/a/deep.yaml: |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
    encrypted/files/b.yaml: |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
    encrypted/files/c.yaml: |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
    encrypted/named1.yaml: |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
    encrypted/named[1].yaml: |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
    encrypted/templates/a/deep.yaml: |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
    encrypted/templates/allowed.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: allowed, annotations: {sluiceway.dev/allow-ciphertext: "true"}}
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
    encrypted/templates/b.yaml: |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
    encrypted/templates/reads.yaml: |-
      {{ .Files.Get "named[1].yaml" }}{{ .Files.Glob "files/**" }}
    files/binary.yaml: null
    files/conflict.yaml: null
    files/directory/Chart.yaml/file: null
    files/list-as-key.yaml: null
    files/list/Chart.yaml: null
    files/merges-a-number.yaml: null
    files/no-break-after-colon.yaml: null
    files/no-break-indent.yaml: null
    files/no-chart/values.yaml: null
    files/odd-tag.yaml: null
    files/stable/web/Chart.yaml: null
    files/template.yaml: null
    files/unclosed.yaml: null
    files/unknown-version.yaml: null
    files/valid-and-empty.yaml: null
    files/web/Chart.yaml: null
    remote/with-values/values.yaml: |-
      {}
    remote/without-values/README.md: |-
      Not a stack.
    sluiceway.yaml: |
      stacks:
        - {path: encrypted, tool: helm, options: {release: encrypted, namespace: shop, chart: ./}}
        - {path: encrypted, name: destroyed, tool: helm, destroy: true, options: {release: destroyed, namespace: shop, chart: ./, valuesFiles: [missing.yaml]}}
        - {path: remote/*, tool: helm, options: {release: "${dir}", namespace: shop, chart: stable/web, version: 1.0.0}}
        - {path: cases, name: missing-file, tool: helm, options: {release: a, namespace: shop, chart: ./, valuesFiles: [given.yaml, missing.yaml]}}
        - {path: cases, name: same-release, tool: helm, options: {release: a, namespace: shop, chart: ./}}
        - path: cases
          name: set-through-lists
          tool: helm
          options: {release: b, namespace: shop, chart: ./, valuesFiles: [given.yaml]}
          set: {list.a: 1, overridden.a: 1, nested.list.a: 1, '["quoted\"key"].a': 1}
        - {path: cases, name: only-timeout, tool: helm, options: {release: c, namespace: shop, chart: ./, timeout: 30}}
        - {path: cases, name: only-limit, tool: helm, deployTimeout: 1, options: {release: d, namespace: shop, chart: ./}}
        - {path: cases, name: just-fits, tool: helm, deployTimeout: 20, options: {release: e, namespace: shop, chart: ./, timeout: 10}}
        - {path: cases, name: long-limit, tool: helm, deployTimeout: 19, options: {release: f, namespace: shop, chart: ./, timeout: 10}}
        - {path: cases, name: middle-limit, tool: helm, deployTimeout: 6, options: {release: g, namespace: shop, chart: ./, timeout: 10}}
        - {path: cases, name: short-limit, tool: helm, deployTimeout: 1, options: {release: h, namespace: shop, chart: ./, timeout: 10}}
        - {path: cases, name: no-rollback, tool: helm, deployTimeout: 10, options: {release: i, namespace: shop, chart: ./, timeout: 10, rollback: false}}
  commands: []

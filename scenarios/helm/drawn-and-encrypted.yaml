description: >-
  Values that no approval can cover as they are: a chart draws them at random, or SOPS encrypted them.
example: helm-basic
repository: octo-org/shop
showInternals: true
values: true
stacks:
  - path: drawing
    tool: helm
    options:
      release: drawing
      namespace: shop
      chart: ./
      valuesFiles: [given.yaml]
      ignoreDifferences: [{kind: ConfigMap, name: drawn-and-ignored, paths: [data.uid]}]
  - {path: drawn-key, tool: helm, options: {release: drawn-key, namespace: shop, chart: ./}}
  - {path: encrypted-values, tool: helm, options: {release: encrypted-values, namespace: shop, chart: ./, valuesFiles: [given.yaml]}}
  - {path: encrypted-subchart, tool: helm, options: {release: encrypted-subchart, namespace: shop, chart: ./}}
  - {path: encrypted-file, tool: helm, options: {release: encrypted-file, namespace: shop, chart: ./}}
  - {path: encrypted-value, tool: helm, options: {release: encrypted-value, namespace: shop, chart: ./}}
steps:
  # The recorder has a stand-in for a random value only if a key `uid` holds it somewhere.
  # A chart that draws values is sealed with its inputs: its files, its subchart and what its values files say.
  - write: drawing/Chart.yaml
    text: "{apiVersion: v2, name: drawing, version: 1.0.0}"
  - write: drawing/values.yaml
    text: |
      user: admin
  - write: drawing/given.yaml
    text: |
      # A comment is no input.
      host: database
      ---
  - write: drawing/banner.txt
    text: |
      An input, since a template reads other files.
  - write: drawing/README.md
    text: |
      No input.
  - write: drawing/charts/part/Chart.yaml
    text: "{apiVersion: v2, name: part, version: 1.0.0}"
  - write: drawing/templates/objects.yaml
    text: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: banner}
      data: {text: {{ .Files.Get "banner.txt" | quote }} }
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drawn-anew}
      data: {uid: "{{ uuidv4 }}"}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drawn-and-ignored}
      data: {uid: "{{ uuidv4 }}"}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-of-install, annotations: {helm.sh/hook: pre-install, helm.sh/hook-delete-policy: hook-succeeded}}
      data: {uid: "{{ uuidv4 }}"}
      {{- if .Release.IsUpgrade }}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: drawn-first}
      stringData: {uid: "{{ uuidv4 }}", user: admin}
      {{- range list uuidv4 uuidv4 }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: "migrate-7-{{ . }}", annotations: {helm.sh/hook: pre-upgrade}}
      data: {uid: "{{ . }}"}
      {{- end }}
      {{- end }}
  - outside: [helm, install, drawing, ./drawing, --namespace=shop, --values=drawing/given.yaml]
  # A chart may not draw which fields there are.
  - write: drawn-key/Chart.yaml
    text: "{apiVersion: v2, name: drawn-key, version: 1.0.0}"
  - write: drawn-key/templates/object.yaml
    text: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      {{- $uid := uuidv4 }}
      data: {uid: "{{ $uid }}", "{{ $uid }}": one}
  # Encrypted files are refused by their name, wherever the release reads them.
  - write: encrypted-values/Chart.yaml
    text: "{apiVersion: v2, name: encrypted-values, version: 1.0.0}"
  - write: encrypted-values/given.yaml
    text: |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
  - write: encrypted-subchart/Chart.yaml
    text: "{apiVersion: v2, name: encrypted-subchart, version: 1.0.0}"
  - write: encrypted-subchart/charts/part/Chart.yaml
    text: "{apiVersion: v2, name: part, version: 1.0.0}"
  - write: encrypted-subchart/charts/part/values.yaml
    text: |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
  # Of this chart's files only the last is refused: the others are allowed, plain, or not read.
  - write: encrypted-file/Chart.yaml
    text: "{apiVersion: v2, name: encrypted-file, version: 1.0.0}"
  - write: encrypted-file/files/allowed.yaml
    text: |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
  - write: encrypted-file/files/for-an-operator.yaml
    text: |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
  - write: encrypted-file/files/not-read.yaml
    text: |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
  - write: encrypted-file/files/used/token.yaml
    text: |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
  - write: encrypted-file/files/plain.yaml
    text: |
      token: none
  - write: encrypted-file/templates/1-allowed.yaml
    text: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: allowed, annotations: {sluiceway.dev/allow-ciphertext: "true"}}
      data: {text: {{ .Files.Get "files/allowed.yaml" | quote }} }
  - write: encrypted-file/templates/2-operator.yaml
    text: |
      {{- if false }}
      ---
      apiVersion: example.com/v1
      kind: SopsSecret
      metadata: {name: mail}
      spec: {text: {{ .Files.Get "files/for-an-operator.yaml" | quote }} }
      {{- end }}
  - write: encrypted-file/templates/3-refused.yaml
    text: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: plain}
      data: {text: {{ "files/plain.yaml" | .Files.Get | quote }} }
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: refused}
      data: {{ (.Files.Glob "files/used/**").AsSecrets | nindent 2 }}
  # Ciphertext in a template is refused by its object, unless only a test has it.
  - write: encrypted-value/Chart.yaml
    text: "{apiVersion: v2, name: encrypted-value, version: 1.0.0}"
  - write: encrypted-value/templates/objects.yaml
    text: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: test, annotations: {helm.sh/hook: test}}
      data: {token: "ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]"}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: pasted, annotations: {helm.sh/hook: pre-install}}
      data: {token: "ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]"}
  - preview: recorded

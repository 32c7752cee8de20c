description: >-
  Charts are built, searched and refused for what their files contain. Each stack is named after its case.
example: helm-cases
repository: octo-org/shop
services: [charts]
showInputs: true
stacks:
  - {path: a-diamond, tool: helm, options: {release: diamond, namespace: shop, chart: ./}}
  - {path: wrong-version, tool: helm, options: {release: wrong-version, namespace: shop, chart: ./}}
  - {path: odd-name, tool: helm, options: {release: odd-name, namespace: shop, chart: ./}}
  - {path: odd-locked-name, tool: helm, options: {release: odd-locked-name, namespace: shop, chart: ./}}
  - {path: odd-package, tool: helm, options: {release: odd-package, namespace: shop, chart: ./}}
  - {path: out-of-range, tool: helm, options: {release: out-of-range, namespace: shop, chart: ./}}
  - {path: range-with-a-word, tool: helm, options: {release: range-with-a-word, namespace: shop, chart: ./}}
steps:
  - write: cases/revisions.yaml
    text: "{revision-in-values: {1: {}}, nested-package: {1: {objects: [{name: dropped-hook, hook: pre-install}]}}, numbered-hook: {2: {}}, numbered-object: {1: {}}}"
  - outside: [helm, install, history, ./cases, --namespace=shop]
  - remove: cases
  # The top chart sorts first, and must be built last.
  - {write: a-diamond/Chart.yaml, text: "{apiVersion: v2, name: diamond, version: 1.0.0, dependencies: [{name: middle, version: 1.0.0, repository: 'file://../middle'}, {name: base, version: 1.0.0, repository: 'file://../base'}]}"}
  - {write: middle/Chart.yaml, text: "{apiVersion: v2, name: middle, version: 1.0.0, dependencies: [{name: base, version: 1.0.0, repository: 'file://../base'}]}"}
  - {write: middle/Chart.lock, text: "dependencies: [{name: base, version: 0.1.0, repository: 'file://../base'}]"}
  - {write: base/Chart.yaml, text: "{apiVersion: v2, name: base, version: 1.0.0}"}
  - {write: wrong-version/Chart.yaml, text: "{apiVersion: v2, name: wrong-version, version: 1.0.0, dependencies: [{name: base, version: 2.0.0, repository: 'file://../base'}]}"}
  # A reason quotes no name with an invisible character.
  - {write: odd-name/Chart.yaml, text: '{apiVersion: v2, name: odd-name, version: 1.0.0, dependencies: [{name: "a\u200bb"}]}'}
  - {write: odd-locked-name/Chart.yaml, text: '{apiVersion: v2, name: odd-locked-name, version: 1.0.0, dependencies: [{name: "a\u200bb", repository: "https://charts.test:8080"}]}'}
  - {write: odd-locked-name/Chart.lock, text: &lock "dependencies: [{name: old, version: 1.0.0, repository: 'https://charts.test:8080'}]"}
  - {write: odd-package/Chart.yaml, text: "{apiVersion: v2, name: odd-package, version: 1.0.0}"}
  - {write: odd-package/Chart.lock, text: *lock}
  - {write: packing/old/Chart.yaml, text: "{apiVersion: v2, name: old, version: 1.0.0}"}
  - {pack: packing/old, to: "odd-package/charts/a\u200bb.tgz"}
  # The first two dependencies are there, and the reason names the last.
  - {write: out-of-range/Chart.yaml, text: "{apiVersion: v2, name: out-of-range, version: 1.0.0, dependencies: [{name: padded, version: '9 || >=1.0.0'}, {name: fraction, version: 1.5}, {name: last, version: '>2.0.0'}]}"}
  - {write: out-of-range/charts/padded/Chart.yaml, text: "{apiVersion: v2, name: padded, version: 1.0.0}"}
  - {write: out-of-range/charts/fraction/Chart.yaml, text: "{apiVersion: v2, name: fraction, version: 1.5.0}"}
  - {write: out-of-range/charts/last/Chart.yaml, text: "{apiVersion: v2, name: last, version: 1.0.0}"}
  - {write: range-with-a-word/Chart.yaml, text: "{apiVersion: v2, name: range-with-a-word, version: 1.0.0, dependencies: [{name: part, version: '1.0.0 newest'}]}"}
  - {write: range-with-a-word/charts/part/Chart.yaml, text: "{apiVersion: v2, name: part, version: 1.0.0}"}
  - prepare: recorded
  - remove: a-diamond
  - remove: wrong-version
  - remove: odd-name
  - remove: odd-locked-name
  - remove: odd-package
  - remove: out-of-range
  - remove: range-with-a-word
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: pinned, tool: helm, options: {release: pinned, namespace: shop, chart: ./}}
        - {path: quotes-json, tool: helm, options: {release: quotes-json, namespace: shop, chart: ./}}
        - {path: quotes-nothing, tool: helm, options: {release: quotes-nothing, namespace: shop, chart: ./}}
        - {path: revision-in-values, tool: helm, options: {release: revision-in-values, namespace: shop, chart: ./, valuesFiles: [given.yaml]}, set: {z: 1000000, b: 2500000.5}}
        - {path: nested-package, tool: helm, options: {release: nested-package, namespace: shop, chart: ./}}
        - {path: ., name: numbered-hook, tool: helm, options: {release: numbered-hook, namespace: shop, chart: remote, version: 1.0.0, repository: "https://charts.test:8080"}}
        - {path: ., name: numbered-object, tool: helm, options: {release: numbered-object, namespace: shop, chart: published/remote, version: 1.0.0}}
  # The copy has the locked versions: by position for the aliases, else by name. A directory wins over its package.
  - write: pinned/Chart.yaml
    text: |
      apiVersion: v2
      name: pinned
      version: 1.0.0
      dependencies:
        - {name: part, alias: first, version: 1.x, repository: 'https://charts.test:8080'}
        - {name: part, alias: second, version: ^1, repository: 'https://charts.test:8080/'}
        - {name: other, version: 1.x, repository: 'https://charts.test:8080'}
        - {name: unlocked, version: 1.x}
  - write: pinned/Chart.lock
    text: |
      dependencies:
        - {name: part, version: 1.0.0, repository: 'https://charts.test:8080'}
        - {name: part, version: 1.1.0, repository: 'https://charts.test:8080'}
        - {name: unlocked, version: 1.0.0}
        - {name: other, version: 1.0.0, repository: 'https://charts.test:8080'}
  - {write: packing/part/Chart.yaml, text: "{apiVersion: v2, name: part, version: 1.0.0}"}
  - {pack: packing/part, to: pinned/charts/a-part-1.0.0.tgz}
  - {write: pinned/charts/part-1.0.0/Chart.yaml, text: "{apiVersion: v2, name: part, version: 1.0.0}"}
  - {write: pinned/charts/part-1.1.0/Chart.yaml, text: "{apiVersion: v2, name: part, version: 1.1.0}"}
  - {write: pinned/charts/part-1.2.0/Chart.yaml, text: "{apiVersion: v2, name: part, version: 1.2.0}"}
  - {write: pinned/charts/other/Chart.yaml, text: "{apiVersion: v2, name: other, version: 1.0.0}"}
  - {write: pinned/charts/unlocked-1.0.0/Chart.yaml, text: "{apiVersion: v2, name: unlocked, version: 1.0.0}"}
  - {write: pinned/charts/unlocked-1.1.0/Chart.yaml, text: "{apiVersion: v2, name: unlocked, version: 1.1.0}"}
  # An encrypted file is the reason only if the error quotes it.
  - {write: quotes-json/Chart.yaml, text: "{apiVersion: v2, name: quotes-json, version: 1.0.0}"}
  - {write: quotes-json/token.yaml, text: &encrypted "token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]\nsops:\n  mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]\n"}
  - {write: quotes-json/templates/fail.yaml, text: '{{ fail (.Files.Get "token.yaml" | fromYaml | keys | sortAlpha | toJson) }}'}
  - {write: quotes-nothing/Chart.yaml, text: "{apiVersion: v2, name: quotes-nothing, version: 1.0.0}"}
  - {write: quotes-nothing/token.yaml, text: *encrypted}
  - {write: quotes-nothing/templates/fail.yaml, text: '{{ $_ := .Files.Get "token.yaml" }}{{ fail "broken" }}'}
  # Only a values file uses the revision. Two numbers of `set` get an exponent.
  - {write: revision-in-values/Chart.yaml, text: "{apiVersion: v2, name: revision-in-values, version: 1.0.0}"}
  - {write: revision-in-values/given.yaml, text: "port: '{{ mul .Release.Revision 1000 }}'"}
  - {write: revision-in-values/templates/empty.yaml, text: ""}
  - {write: revision-in-values/templates/a.yaml, text: "apiVersion: v1\r\nkind: ConfigMap\r\nmetadata: {name: port}\r\ndata: {port: '{{ tpl .Values.port . }}', numbers: '{{ .Values.z }} {{ .Values.b }}'}\r\n"}
  # A package in a package can't be searched, so the chart is rendered twice. Comments and notes use no revision.
  - {write: nested-package/Chart.yaml, text: "{apiVersion: v2, name: nested-package, version: 1.0.0}"}
  - {write: nested-package/templates/a.yaml, text: "# Not .Release.Revision\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings-1}\n"}
  - {write: packing/inner/Chart.yaml, text: "{apiVersion: v2, name: inner, version: 1.0.0}"}
  - {pack: packing/inner, to: packing/outer/charts/inner.tgz}
  - {write: packing/outer/Chart.yaml, text: "{apiVersion: v2, name: outer, version: 1.0.0}"}
  - {write: packing/outer/templates/NOTES.txt, text: "{{ .Release.Revision }}"}
  - {pack: packing/outer, to: nested-package/charts/outer.tgz}
  # A published chart whose version has a prefix. Its names are the only sign that it uses the revision.
  - {write: remote/Chart.yaml, text: "{apiVersion: v2, name: remote, version: v1.0.0}"}
  - write: remote/templates/a.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: run-{{ .Release.Revision }}
        annotations: { {{ if eq .Release.Name "numbered-hook" }}helm.sh/hook: pre-upgrade{{ end }} }
      data: {uid: "{{ uuidv4 }}"}
  - {publish: remote, to: charts}
  - preview: recorded
  - {write: quotes-nothing/values.yaml, text: *encrypted}
  - {diff: recorded, name: encrypted-values, stack: quotes-nothing}

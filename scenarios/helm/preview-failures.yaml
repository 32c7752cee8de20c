description: >-
  Each stack fails in another way, and is named after it: on objects that others have, on files that helm can't read, or
  with an error that is hard to tell from a chart's own words.
example: helm-cases
repository: octo-org/shop
showInternals: true
stacks:
  - {path: cases, name: of-another-release, tool: helm, options: {release: of-another-release, namespace: shop, chart: ./}}
  - {path: cases, name: of-another-namespace, tool: helm, options: {release: of-another-namespace, namespace: shop, chart: ./}}
  - {path: cases, name: unmarked-with-hooks, tool: helm, options: {release: unmarked-with-hooks, namespace: shop, chart: ./}}
  - {path: cases, name: unmarked-then-owned, tool: helm, options: {release: unmarked-then-owned, namespace: shop, chart: ./}}
  - {path: unknown-error, tool: helm, options: {release: unknown-error, namespace: shop, chart: ./}}
  - {path: two-errors, tool: helm, options: {release: two-errors, namespace: shop, chart: ./}}
  - {path: two-errors-and-a-warning, tool: helm, options: {release: two-errors-and-a-warning, namespace: shop, chart: ./}}
  - {path: rendered-twice, tool: helm, options: {release: rendered-twice, namespace: shop, chart: ./}}
  - {path: twice-in-an-odd-file, tool: helm, options: {release: twice-in-an-odd-file, namespace: shop, chart: ./}}
  - {path: unnamed-in-an-odd-file, tool: helm, options: {release: unnamed-in-an-odd-file, namespace: shop, chart: ./}}
  - {path: quotes-ciphertext, tool: helm, options: {release: quotes-ciphertext, namespace: shop, chart: ./}}
  - {path: values-are-a-list, tool: helm, options: {release: values-are-a-list, namespace: shop, chart: ./}}
  - {path: deploy/masked, tool: helm, options: {release: masked, namespace: shop, chart: ../../charts/directory}}
  - {path: later-document, tool: helm, options: {release: later-document, namespace: shop, chart: ., valuesFiles: [given.yaml]}}
steps:
  - write: live.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: unmarked}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: unmarked-hook}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: hook-of-upgrades}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: owned, labels: &helm {app.kubernetes.io/managed-by: Helm}, annotations: {meta.helm.sh/release-name: other, meta.helm.sh/release-namespace: shop}}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: owned-elsewhere, labels: *helm, annotations: {meta.helm.sh/release-name: of-another-namespace, meta.helm.sh/release-namespace: other}}}
  - outside: [kubectl, create, --namespace=shop, -f, live.yaml]
  - remove: live.yaml
  - write: cases/objects.yaml
    text: |
      of-another-release: [{name: owned}]
      of-another-namespace: [{name: owned-elsewhere}]
      unmarked-with-hooks:
        - {name: unmarked}
        - {name: unmarked-hook, hook: pre-install}
        - {name: owned, hook: pre-install}
        - {name: hook-of-upgrades, hook: pre-upgrade}
      unmarked-then-owned: [{name: unmarked}, {name: owned}]
  - {write: unknown-error/Chart.yaml, text: "{apiVersion: v2, name: unknown-error, version: 1.0.0}"}
  - {write: unknown-error/.helmignore, text: "**"}
  - {write: two-errors/Chart.yaml, text: "{apiVersion: v2, name: two-errors, version: 1.0.0}"}
  - {write: two-errors/templates/fail.yaml, text: '{{ fail "\nError: release: already exists" }}'}
  # Helm 3 prints the value in its warning, so a line before the error may be the user's.
  - {write: two-errors-and-a-warning/Chart.yaml, text: "{apiVersion: v2, name: two-errors-and-a-warning, version: 1.0.0, dependencies: [{name: part, version: 1.0.0}]}"}
  - {write: two-errors-and-a-warning/charts/part/Chart.yaml, text: "{apiVersion: v2, name: part, version: 1.0.0}"}
  - {write: two-errors-and-a-warning/charts/part/values.yaml, text: "table: {key: CANARY-credentials-in-a-warning}"}
  - {write: two-errors-and-a-warning/values.yaml, text: "part: {table: 1}\nquoted: CANARY-credentials-in-a-warning"}
  - {write: two-errors-and-a-warning/templates/fail.yaml, text: '{{ fail "\nError: release: already exists" }}'}
  - {write: rendered-twice/Chart.yaml, text: "{apiVersion: v2, name: rendered-twice, version: 1.0.0}"}
  - {write: rendered-twice/templates/first.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n"}
  - {write: rendered-twice/templates/second.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n"}
  # A reason names no file with unusual characters.
  - {write: twice-in-an-odd-file/Chart.yaml, text: "{apiVersion: v2, name: twice-in-an-odd-file, version: 1.0.0}"}
  - {write: twice-in-an-odd-file/templates/odd name.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n"}
  - {write: unnamed-in-an-odd-file/Chart.yaml, text: "{apiVersion: v2, name: unnamed-in-an-odd-file, version: 1.0.0}"}
  - {write: unnamed-in-an-odd-file/templates/odd name.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata: {generateName: report-}\n"}
  # The error quotes an encrypted file, so that is the reason. A SopsSecret is meant to be encrypted.
  - {write: quotes-ciphertext/Chart.yaml, text: "{apiVersion: v2, name: quotes-ciphertext, version: 1.0.0}"}
  - {write: quotes-ciphertext/token.yaml, text: "token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]\nsops:\n  mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]\n"}
  - {write: quotes-ciphertext/operator.yaml, text: "kind: SopsSecret\ntoken: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]\nsops:\n  mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]\n"}
  - {write: quotes-ciphertext/templates/below/fail.yaml, text: '{{ $_ := .Files.Get "operator.yaml" }}{{ fail (.Files.Get "token.yaml") }}'}
  - {write: values-are-a-list/Chart.yaml, text: "{apiVersion: v2, name: values-are-a-list, version: 1.0.0}"}
  - {write: values-are-a-list/values.yaml, text: "# A comment.\n\n- an item\n"}
  # The chart's path and its directory stay readable in the log, although the values hold them.
  - {write: charts/directory/Chart.yaml, text: "{apiVersion: v2, name: storefront, version: 1.0.0}"}
  - {write: charts/directory/values.yaml, text: "{a: ../../charts/directory, b: directory, c: CANARY-credentials-beside}"}
  - {write: charts/directory/templates/fail.yaml, text: '{{ fail (printf "\na %s\nb %s\nc %s" .Values.a .Values.b .Values.c) }}'}
  - {write: deploy/masked/notes.txt, text: A stack needs a directory.}
  # Only Helm 4 reads the second document.
  - {write: later-document/Chart.yaml, text: "{apiVersion: v2, name: later-document, version: 1.0.0}"}
  - {write: later-document/values.yaml, text: "# Nothing.\n"}
  - {write: later-document/given.yaml, text: "a: 1\nb: 2\n---\nc: 3\nd: *missing\n"}
  - preview: recorded
  - preview: recorded
    name: context-of-the-job
    stack: unknown-error
    environment: {HELM_KUBECONTEXT: nowhere}
  - preview: recorded
    name: without-helm
    stack: unknown-error
    environment: {PATH: no-programs}
  - check_version: recorded
    environment: {PATH: no-programs}

description: >-
  The diff plugin's own diff masks what Secrets hold, also where another object repeats it. Other stacks can't be
  rendered, or the plugin fails on them. At last the plugin is missing, and installed without its program.
example: helm-cases
repository: octo-org/shop
showInternals: true
stacks:
  - {path: cases, name: masked, tool: helm, options: {release: masked, namespace: shop, chart: ./, valuesFiles: [given.yaml], ignoreDifferences: [{kind: ConfigMap, paths: [data.b]}]}}
  - {path: cases, name: uninstalled, tool: helm, options: {release: uninstalled, namespace: shop, chart: ./}}
  - {path: cases, name: unmarked, tool: helm, options: {release: unmarked, namespace: shop, chart: ./}}
  - {path: cases, name: encrypted, tool: helm, options: {release: encrypted, namespace: shop, chart: ./, valuesFiles: [encrypted.yaml]}}
  - {path: failing, tool: helm, options: {release: failing, namespace: shop, chart: ./}}
  - {path: newer-kubernetes, tool: helm, options: {release: newer-kubernetes, namespace: shop, chart: ./}}
steps:
  - outside: [kubectl, create, configmap, unmarked, --namespace=shop]
  - write: cases/revisions.yaml
    text: |
      masked:
        1:
          objects:
            - {kind: Secret, name: credentials, stringData: {token: CANARY-credentials-stored}}
            - {name: repeats, data: {a: CANARY-credentials-stored}}
            - {name: dropped-name}
      uninstalled: {1: {status: uninstalled}}
  - outside: [helm, install, history, ./cases, --namespace=shop]
  - remove: cases/revisions.yaml
  # Names of objects stay readable, although the values hold them too.
  - {write: cases/given.yaml, text: "{a: dropped-name, b: added-name, c: ConfigMap, d: CANARY-credentials-given}"}
  - write: cases/objects.yaml
    text: |
      masked:
        - {kind: Secret, name: credentials, stringData: {token: CANARY-credentials-rendered}}
        - {name: repeats, data: {a: CANARY-credentials-rendered, d: "{{ .Values.d }}"}}
        - {name: added-name}
      uninstalled: [{name: settings}]
      unmarked: [{name: unmarked}]
  - {write: cases/encrypted.yaml, text: "token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]\nsops:\n  mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]\n"}
  - {write: failing/Chart.yaml, text: "{apiVersion: v2, name: failing, version: 1.0.0}"}
  - {write: failing/templates/fail.yaml, text: '{{ fail "broken" }}'}
  # Unless it is told to ask the cluster, Helm 3 takes an older version of its own.
  - {write: newer-kubernetes/Chart.yaml, text: "{apiVersion: v2, name: newer-kubernetes, version: 1.0.0, kubeVersion: '>=1.34.0-0'}"}
  - {write: newer-kubernetes/templates/settings.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n"}
  - diff: recorded
  - diff: recorded
    name: plugin-missing
    stack: failing
    environment: {HELM_PLUGINS: no-plugins}
  - write: plugins/diff/plugin.yaml
    text: |
      {name: diff, version: 3.15.11, command: $HELM_PLUGIN_DIR/bin/diff}
  - drift: recorded
    name: plugin-without-its-program
    stack: cases:uninstalled
    environment: {HELM_PLUGINS: plugins}

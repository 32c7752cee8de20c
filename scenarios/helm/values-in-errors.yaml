description: >-
  Charts fail with the values of a stack or of a Secret in their error, which the job log masks. Other stacks have a
  context, a name or a file that helm can't use. The job has variables that look as if they chose a context.
example: helm-basic
repository: octo-org/shop
showInternals: true
stacks:
  - {path: quoting, tool: helm, options: {release: quoting, namespace: shop, chart: ./, valuesFiles: [given.yaml]}}
  - {path: secrets, tool: helm, options: {release: secrets, namespace: shop, chart: ./}}
  - {path: telling, tool: helm, options: {release: telling, namespace: shop, chart: ./}}
  - {path: elsewhere, tool: helm, options: {release: elsewhere, namespace: shop, chart: ./, context: nowhere}}
  - {path: unnamed, tool: helm, options: {release: unnamed, namespace: shop, chart: ./}}
  - {path: unreadable, tool: helm, options: {release: unreadable, namespace: shop, chart: ./}}
  - {path: empty, tool: helm, options: {release: empty, namespace: shop, chart: ./}}
steps:
  # The chart fails with its values, each on a line. Short ones and the stack's own names stay readable.
  - write: quoting/Chart.yaml
    text: |
      apiVersion: v2
      name: storefront
      version: 1.0.0
      dependencies: [{name: part, version: 1.0.0, repository: 'file://../part'}]
  - write: part/Chart.yaml
    text: "{apiVersion: v2, name: part, version: 1.0.0}"
  - write: part/values.yaml
    text: |
      token: CANARY-credentials-of-a-dependency
  - write: quoting/values.yaml
    text: |
      default: CANARY-credentials-of-the-chart
  - write: quoting/given.yaml
    text: |
      three: abc
      four: wxyz
      fiveDigits: 54321
      sixDigits: 654321
      asFloat: 987654321
      fraction: 123.4567
      flag: true
      list: [{inside: CANARY-credentials-in-a-list}]
      release: quoting
      namespace: shop
      chart: storefront
      dependency: part
      ---
      later: CANARY-credentials-of-a-later-document
  - write: quoting/templates/fail.yaml
    text: |
      {{- $lines := list "" "later is CANARY-credentials-of-a-later-document" }}
      {{- range $key := list "three" "four" "fiveDigits" "sixDigits" "asFloat" "fraction" "flag" "default" }}
      {{- $lines = append $lines (printf "%s is %v" $key (get $.Values $key)) }}
      {{- end }}
      {{- range list .Values.release .Values.namespace .Values.chart .Values.dependency .Values.part.token }}
      {{- $lines = append $lines (printf "name is %s" .) }}
      {{- end }}
      {{- $lines = append $lines (printf "item is %s" (first .Values.list).inside) }}
      {{- fail (join "\n" $lines) }}
  # What a Secret held in the stored release, in the cluster and in the render is masked in later errors.
  - write: secrets/Chart.yaml
    text: "{apiVersion: v2, name: secrets, version: 1.0.0}"
  - write: secrets/templates/secret.yaml
    text: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: plain}
      data: {text: no-secret}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: credentials}
      stringData: {token: CANARY-credentials-stored}
  - outside: [helm, install, secrets, ./secrets, --namespace=shop]
  - outside: [kubectl, patch, secret, credentials, --namespace=shop, '--patch={"stringData": {"token": "CANARY-credentials-live"}}']
  - write: secrets/templates/secret.yaml
    text: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: plain, annotations: {about: Secret}}
      data: {text: no-secret}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: credentials}
      stringData: {token: CANARY-credentials-rendered}
  - write: telling/Chart.yaml
    text: "{apiVersion: v2, name: telling, version: 1.0.0}"
  - write: telling/templates/fail.yaml
    text: |
      {{- fail "\n1 no-secret\n2 CANARY-credentials-stored\n3 CANARY-credentials-live\n4 CANARY-credentials-rendered" }}
  # A context that the kubeconfig lacks.
  - write: elsewhere/Chart.yaml
    text: "{apiVersion: v2, name: elsewhere, version: 1.0.0}"
  # An object that leaves its name to the cluster.
  - write: unnamed/Chart.yaml
    text: "{apiVersion: v2, name: unnamed, version: 1.0.0}"
  - write: unnamed/templates/object.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {generateName: report-}
  # The chart's own values can't be read.
  - write: unreadable/Chart.yaml
    text: "{apiVersion: v2, name: unreadable, version: 1.0.0}"
  - write: unreadable/values.yaml
    text: |
      first: 1
      second: [CANARY-credentials-unclosed
  # A chart without objects.
  - write: empty/Chart.yaml
    text: "{apiVersion: v2, name: empty, version: 1.0.0}"
  - write: empty/templates/test.yaml
    text: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: probe, annotations: {helm.sh/hook: "test"}}
  - preview: recorded
    environment: {HELM_KUBECONTEXT: '', HELM_KUBE_CONTEXT: staging}

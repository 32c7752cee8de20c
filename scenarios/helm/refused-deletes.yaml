description: >-
  In each step the chart drops or adds something that is not this release's alone, and the step is named after it.
  The preview refuses, or warns, if helm would delete or take what someone else has.
example: helm-basic
repository: octo-org/shop
showInternals: true
stacks:
  - path: cases
    tool: helm
    options: {release: cases, namespace: shop, chart: ./}
  - path: neighbour
    tool: helm
    options: {release: neighbour, namespace: shop, chart: ./}
steps:
  - write: cases/Chart.yaml
    text: "{apiVersion: v2, name: cases, version: 1.0.0}"
  - write: neighbour/Chart.yaml
    text: "{apiVersion: v2, name: neighbour, version: 1.0.0}"
  - write: cases/values.yaml
    text: "case: none"
  - write: cases/templates/objects.yaml
    text: |
      {{- if ne .Values.case "drops-what-another-release-has" }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: of-another-release}
      {{- end }}
      {{- if ne .Values.case "drops-what-was-taken-over" }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: taken-over}
      data: {a: one}
      {{- end }}
      {{- if ne .Values.case "drops-a-namespace-in-use" }}
      ---
      apiVersion: v1
      kind: Namespace
      metadata: {name: in-use}
      {{- end }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: stays, namespace: in-use}
      {{- if ne .Values.case "drops-a-definition-in-use" }}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Widget, plural: widgets}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
      {{- end }}
      {{- if .Release.IsUpgrade }}
      ---
      apiVersion: example.com/v1
      kind: Widget
      metadata: {name: stays}
      {{- end }}
      {{- if ne .Values.case "drops-what-another-stack-has" }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: moved}
      {{- end }}
      {{- if ne .Values.case "drops-the-namespace-of-another-stack" }}
      ---
      apiVersion: v1
      kind: Namespace
      metadata: {name: lent}
      {{- end }}
      {{- if ne .Values.case "drops-what-may-have-moved" }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: may-have-moved}
      {{- end }}
      {{- if eq .Values.case "adds-what-is-not-marked" }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: unmarked}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: without-the-label}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: without-the-annotations}
      {{- end }}
      {{- if eq .Values.case "adds-what-another-release-has" }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: never-ours}
      {{- end }}
      {{- if eq .Values.case "changes-beside-what-another-release-has" }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: new}
      {{- end }}
  - write: neighbour/templates/objects.yaml
    text: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: moved}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: guest, namespace: lent}
  - outside: [helm, install, cases, ./cases, --namespace=shop]
  # The Widget can only follow its definition.
  - outside: [helm, upgrade, cases, ./cases, --namespace=shop]
  - write: by-hand.yaml
    text: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: taken-over}
      data: {a: two}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: unmarked}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: without-the-label, annotations: {meta.helm.sh/release-name: cases, meta.helm.sh/release-namespace: shop}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: without-the-annotations, labels: {app.kubernetes.io/managed-by: Helm}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: never-ours, annotations: {meta.helm.sh/release-name: other, meta.helm.sh/release-namespace: shop}}
  - outside: [kubectl, apply, --server-side, --force-conflicts, --field-manager=colleague, --namespace=shop, -f, by-hand.yaml]
  - write: cases/values.yaml
    text: "case: drops-what-was-taken-over"
  - preview: recorded
    name: drops-what-was-taken-over
    stack: cases
  # Helm 4 would name its field as a conflict in every later step.
  - outside: [kubectl, delete, configmap/taken-over, --namespace=shop]
  - write: cases/values.yaml
    text: "case: drops-a-namespace-in-use"
  - preview: recorded
    name: drops-a-namespace-in-use
    stack: cases
  - write: cases/values.yaml
    text: "case: drops-a-definition-in-use"
  - preview: recorded
    name: drops-a-definition-in-use
    stack: cases
  - write: cases/values.yaml
    text: "case: drops-what-another-stack-has"
  - preview: recorded
    name: drops-what-another-stack-has
    stack: cases
  - write: cases/values.yaml
    text: "case: drops-the-namespace-of-another-stack"
  - preview: recorded
    name: drops-the-namespace-of-another-stack
    stack: cases
  - write: cases/values.yaml
    text: "case: adds-what-is-not-marked"
  - preview: recorded
    name: adds-what-is-not-marked
    stack: cases
  - write: cases/values.yaml
    text: "case: adds-what-another-release-has"
  - preview: recorded
    name: adds-what-another-release-has
    stack: cases
  # From here on the other stack can't be rendered.
  - write: neighbour/templates/objects.yaml
    text: |
      {{ fail "broken" }}
  - write: cases/values.yaml
    text: "case: drops-what-may-have-moved"
  - preview: recorded
    name: drops-what-may-have-moved
    stack: cases
  - outside: [kubectl, annotate, --overwrite, --namespace=shop, configmap/of-another-release, meta.helm.sh/release-name=other]
  - write: cases/values.yaml
    text: "case: drops-what-another-release-has"
  - preview: recorded
    name: drops-what-another-release-has
    stack: cases
  - write: cases/values.yaml
    text: "case: changes-beside-what-another-release-has"
  - preview: recorded
    name: changes-beside-what-another-release-has
    stack: cases

description: >-
  Objects need definitions that come from a chart's crds, from its templates or from a dependency. Each chart and object
  is named after its case.
example: helm-cases
repository: octo-org/shop
showInputs: true
stacks:
  - {path: merged, tool: helm, options: {release: merged, namespace: shop, chart: ./}}
  - {path: too-early, tool: helm, options: {release: too-early, namespace: shop, chart: ./}}
  - {path: many-missing, tool: helm, options: {release: many-missing, namespace: shop, chart: ./}}
steps:
  - {write: cases/revisions.yaml, text: "many-missing: {1: {}}"}
  - write: cases/objects.yaml
    text: |
      history:
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, name: reader, rules: [{apiGroups: [""], resources: [secrets, configmaps], verbs: [get, list]}]}
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, name: reader, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}, subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: reader}]}
  - outside: [helm, install, history, ./cases, --namespace=shop]
  - remove: cases
  # The render that asks the cluster is merged with two that don't. Objects that only the new kind adds must not be taken
  # for the one with a random name.
  - {write: merged/Chart.yaml, text: "{apiVersion: v2, name: merged, version: 1.0.0}"}
  - write: merged/crds/springs.yaml
    text: &springs |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec: {group: example.com, scope: Namespaced, names: {kind: Spring, plural: springs}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}
  - write: merged/templates/a.yaml
    text: |
      {{- if .Capabilities.APIVersions.Has "example.com/v1/Spring" }}
      {apiVersion: v1, kind: ServiceAccount, metadata: {name: of-another-template}}
      {{- end }}
  - write: merged/templates/b.yaml
    text: |
      {{- $has := .Capabilities.APIVersions.Has "example.com/v1/Spring" }}
      {{- $live := not (empty (lookup "v1" "Namespace" "" "shop")) }}
      {{- $uid := uuidv4 }}
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: in-every-render}
      {{- if not $live }}
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: only-without-a-cluster}
      {{- end }}
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: "random-7-{{ $uid }}", annotations: {uid: "{{ $uid }}"}}
      {{- if $has }}
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: after-the-random-one}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: of-another-kind}
      {{- end }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: changes-a-type
        labels: { {{ if $live }}only-with-a-cluster: one{{ end }} }
      data: {{ ternary "{a: café}" "null" $has }}
      ---
      apiVersion: example.com/v1
      kind: Spring
      metadata: {name: hook-of-the-new-kind, annotations: {helm.sh/hook: pre-install}}
  # Only a hook runs late enough to use a definition from the templates.
  - {write: too-early/Chart.yaml, text: "{apiVersion: v2, name: too-early, version: 1.0.0}"}
  - {write: too-early/crds/springs.yaml, text: *springs}
  - write: too-early/templates/levers.yaml
    text: &levers |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec: {group: example.com, scope: Namespaced, names: {kind: Lever, plural: levers}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}
  - {write: too-early/templates/lever.yaml, text: "apiVersion: example.com/v1\nkind: Lever\nmetadata: {name: plain}\n"}
  # Thirteen definitions are missing, and the command names the files of twelve. Two are in a local dependency.
  - {write: many-missing/Chart.yaml, text: "{apiVersion: v2, name: many-missing, version: 1.0.0, dependencies: [{name: part, version: 1.0.0, repository: 'file://../part'}]}"}
  - write: many-missing/crds/nine.yaml
    text: |
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: a.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: b.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: c.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: d.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: e.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: f.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: g.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: h.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: i.example.com}
  - {write: many-missing/crds/levers.yaml, text: *levers}
  - {write: many-missing/crds/springs.yaml, text: *springs}
  - {write: many-missing/templates/levers.yaml, text: *levers}
  - write: many-missing/templates/hooks.yaml
    text: |
      apiVersion: example.com/v1
      kind: Lever
      metadata: {name: of-the-templates-kind, annotations: {helm.sh/hook: post-upgrade}}
      ---
      apiVersion: example.com/v1
      kind: Spring
      metadata: {name: not-run-by-an-upgrade, annotations: {helm.sh/hook: post-install}}
  - {write: part/Chart.yaml, text: "{apiVersion: v2, name: part, version: 1.0.0}"}
  - {write: part/crds/below/twelfth.yaml, text: "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: j.example.com}\n"}
  - {write: part/crds/thirteenth.yaml, text: "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: k.example.com}\n"}
  - preview: recorded
  - remove: many-missing/templates
  - remove: many-missing/crds/nine.yaml
  - {write: many-missing/Chart.yaml, text: "{apiVersion: v2, name: many-missing, version: 1.0.0}"}
  - {write: many-missing/templates/settings.yaml, text: "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}"}
  - {preview: recorded, name: unreadable-definitions, stack: many-missing, user: reader}

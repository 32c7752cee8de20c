description: >-
  Charts bring definitions in their crds, and each is named after its case. A first install renders as if they were
  there. An upgrade creates none, and gives the command that does.
example: helm-cases
repository: octo-org/shop
showInputs: true
showInternals: true
stacks:
  - {path: asks-for-kinds, tool: helm, options: {release: asks-for-kinds, namespace: shop, chart: ./}}
  - {path: insists, tool: helm, options: {release: insists, namespace: shop, chart: ./}}
  - {path: other-version, tool: helm, options: {release: other-version, namespace: shop, chart: ./}}
  - {path: render-fails, tool: helm, options: {release: render-fails, namespace: shop, chart: ./}}
  - {path: telling, tool: helm, options: {release: telling, namespace: shop, chart: ./}}
  - {path: unreadable, tool: helm, options: {release: unreadable, namespace: shop, chart: ./}}
  - {path: upgrade-with-hook, tool: helm, options: {release: upgrade-with-hook, namespace: shop, chart: ./}}
steps:
  - write: served.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Widget, plural: widgets}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
  - outside: [kubectl, create, -f, served.yaml]
  - remove: served.yaml
  - {write: cases/revisions.yaml, text: "upgrade-with-hook: {1: {}}"}
  - outside: [helm, install, history, ./cases, --namespace=shop]
  - remove: cases
  # One kind has no namespace, one is served already, and the templates have one too.
  - {write: asks-for-kinds/Chart.yaml, text: "{apiVersion: v2, name: asks-for-kinds, version: 1.0.0}"}
  - write: asks-for-kinds/crds/kinds.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: gadgets.example.com}
      spec:
        group: example.com
        scope: Cluster
        names: {kind: Gadget, plural: gadgets}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Widget, plural: widgets}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Lever, plural: levers}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: among-the-crds}
      stringData: {token: CANARY-credentials-among-the-crds}
  - write: asks-for-kinds/templates/objects.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Lever, plural: levers}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
      {{- $has := .Capabilities.APIVersions.Has "example.com/v1/Gadget" }}
      {{- $live := not (empty (lookup "v1" "Namespace" "" "shop")) }}
      ---
      apiVersion: example.com/v1
      kind: Gadget
      metadata: {name: without-a-namespace}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: asks-both
        finalizers: [example.com/{{ $has }}, example.com/live-{{ $live }}]
      data:
        has: "{{ $has }}"
        live: "{{ $live }}"
        {{ ternary "after" "before" $has }}: one
      {{- if not $has }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-before}
      {{- end }}
      {{- if not $live }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-without-a-cluster}
      {{- end }}
      {{- $uid := uuidv4 }}
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: "drawn-7-{{ $uid }}", annotations: {helm.sh/hook: pre-install, uid: "{{ $uid }}"}}
  - {write: insists/Chart.yaml, text: "{apiVersion: v2, name: insists, version: 1.0.0}"}
  - write: insists/crds/kinds.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Spring, plural: springs}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
  - write: insists/templates/objects.yaml
    text: |
      {{- if not (.Capabilities.APIVersions.Has "example.com/v1/Spring") }}{{ fail "no springs" }}{{ end }}
      apiVersion: example.com/v1
      kind: Spring
      metadata: {name: coil}
  - {write: other-version/Chart.yaml, text: "{apiVersion: v2, name: other-version, version: 1.0.0}"}
  - write: other-version/crds/kinds.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Spring, plural: springs}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
  - {write: other-version/templates/objects.yaml, text: "apiVersion: example.com/v2\nkind: Spring\nmetadata: {name: coil}\n"}
  - {write: render-fails/Chart.yaml, text: "{apiVersion: v2, name: render-fails, version: 1.0.0}"}
  - write: render-fails/crds/kinds.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Spring, plural: springs}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
  - {write: render-fails/templates/fail.yaml, text: '{{ fail "broken" }}'}
  - {write: telling/Chart.yaml, text: "{apiVersion: v2, name: telling, version: 1.0.0}"}
  - {write: telling/templates/fail.yaml, text: '{{ fail "\nanother chart had CANARY-credentials-among-the-crds" }}'}
  - {write: unreadable/Chart.yaml, text: "{apiVersion: v2, name: unreadable, version: 1.0.0}"}
  - {write: unreadable/crds/kinds.yaml, text: "apiVersion: [v1\n"}
  # The definition is in a package, so the command renders a copy of the chart, with its local dependency built.
  - {write: upgrade-with-hook/Chart.yaml, text: "{apiVersion: v2, name: upgrade-with-hook, version: 1.0.0, dependencies: [{name: part, version: 1.0.0, repository: 'file://../part'}, {name: packed, version: 1.0.0}]}"}
  - {write: part/Chart.yaml, text: "{apiVersion: v2, name: part, version: 1.0.0}"}
  - write: part/crds/kinds.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Lever, plural: levers}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
  - {write: packed/Chart.yaml, text: "{apiVersion: v2, name: packed, version: 1.0.0}"}
  - write: packed/crds/kinds.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Spring, plural: springs}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
  - {pack: packed, to: upgrade-with-hook/charts/packed.tgz}
  - {write: upgrade-with-hook/templates/hook.yaml, text: "apiVersion: example.com/v1\nkind: Spring\nmetadata: {name: coil, annotations: {helm.sh/hook: pre-upgrade}}\n"}
  - preview: recorded
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: invalid, tool: helm, options: {release: invalid, namespace: shop, chart: ./}}
        - {path: looks-up-its-kind, tool: helm, options: {release: looks-up-its-kind, namespace: shop, chart: ./}}
  - remove: asks-for-kinds
  - remove: insists
  - remove: other-version
  - remove: render-fails
  - remove: telling
  - remove: unreadable
  - remove: upgrade-with-hook
  - remove: part
  # The cluster refuses the definition of a chart that has nothing else.
  - {write: invalid/Chart.yaml, text: "{apiVersion: v2, name: invalid, version: 1.0.0}"}
  - write: invalid/crds/kinds.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec:
        group: example.com
        scope: Nowhere
        names: {kind: Spring, plural: springs}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
  # The preview can't foresee what the chart finds once its definition is made.
  - {write: looks-up-its-kind/Chart.yaml, text: "{apiVersion: v2, name: looks-up-its-kind, version: 1.0.0}"}
  - write: looks-up-its-kind/crds/kinds.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Lever, plural: levers}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
  - write: looks-up-its-kind/templates/objects.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data: {missing: "{{ empty (lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" "levers.example.com") }}"}
  - deploy: recorded

description: >-
  Custom objects that don't fit what the cluster serves: their kind or a field is newer, or unknown.
example: helm-basic
repository: octo-org/shop
showInputs: true
stacks:
  - {path: upgrading, tool: helm, options: {release: upgrading, namespace: shop, chart: ./}}
  - {path: needs-its-crds, tool: helm, options: {release: needs-its-crds, namespace: shop, chart: ./}}
  - {path: unknown-field, tool: helm, options: {release: unknown-field, namespace: shop, chart: ./}}
steps:
  - write: served.yaml
    text: |
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Widget, plural: widgets}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: string}}}}}}
  - outside: [kubectl, apply, -f, served.yaml]
  # An upgrade changes a definition in its templates and uses the new field. Its crds are not in the cluster.
  - write: upgrading/Chart.yaml
    text: "{apiVersion: v2, name: upgrading, version: 1.0.0}"
  - write: upgrading/templates/objects.yaml
    text: |
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: gadgets.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Gadget, plural: gadgets}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: string}}}}}}
  - outside: [helm, install, upgrading, ./upgrading, --namespace=shop]
  - write: upgrading/templates/objects.yaml
    text: |
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: gadgets.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Gadget, plural: gadgets}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: string}, colour: {type: string}}}}}}
      ---
      apiVersion: example.com/v1
      kind: Gadget
      metadata: {name: newer}
      spec: {colour: red}
      ---
      apiVersion: example.com/v1
      kind: Unserved
      metadata: {name: made-by-an-operator, annotations: {helm.sh/hook: post-upgrade}}
  - write: upgrading/crds/kinds.yaml
    text: |
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Lever, plural: levers}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: string}}}}}}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Widget, plural: widgets}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: string}, colour: {type: string}}}}}}
  # An upgrade uses a kind that only the crds of its subchart have.
  - write: needs-its-crds/Chart.yaml
    text: "{apiVersion: v2, name: needs-its-crds, version: 1.0.0}"
  - write: needs-its-crds/templates/objects.yaml
    text: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
  - outside: [helm, install, needs-its-crds, ./needs-its-crds, --namespace=shop]
  - write: needs-its-crds/charts/part/Chart.yaml
    text: "{apiVersion: v2, name: part, version: 1.0.0}"
  - write: needs-its-crds/charts/part/crds/kinds.yaml
    text: |
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Spring, plural: springs}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: string}}}}}}
  - write: needs-its-crds/templates/spring.yaml
    text: |
      ---
      apiVersion: example.com/v1
      kind: Spring
      metadata: {name: coil}
  # Helm 4 is refused a field that the kind lacks. With Helm 3 the cluster drops it.
  - write: unknown-field/Chart.yaml
    text: "{apiVersion: v2, name: unknown-field, version: 1.0.0}"
  - write: unknown-field/templates/objects.yaml
    text: |
      ---
      apiVersion: example.com/v1
      kind: Widget
      metadata: {name: misspelt}
      spec: {sise: small}
  - preview: recorded

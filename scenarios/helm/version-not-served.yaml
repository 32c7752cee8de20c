description: The cluster stops serving an API version. The chart is corrected, the stored release still has it.
example: helm-basic
repository: octo-org/shop
showInternals: true
stacks:
  - path: charts/web
    tool: helm
    options: {release: web, namespace: shop, chart: ./, valuesFiles: [values-shop.yaml]}
steps:
  - write: crd.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Widget, plural: widgets}
        versions:
          - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
          - {name: v1beta1, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}}
  - outside: [kubectl, apply, -f, crd.yaml]
  - outside: [kubectl, wait, --for=condition=established, --timeout=30s, crd/widgets.example.com]
  - write: charts/web/templates/widget.yaml
    text: |
      apiVersion: example.com/v1beta1
      kind: Widget
      metadata: {name: gear}
  - deploy: arranged
  - edit: crd.yaml
    old: "v1beta1, served: true"
    new: "v1beta1, served: false"
  - outside: [kubectl, apply, -f, crd.yaml]
  - outside: [kubectl, wait, --for=condition=established, --timeout=30s, crd/widgets.example.com]
  - edit: charts/web/templates/widget.yaml
    old: "v1beta1"
    new: "v1"
  - preview: recorded

description: >-
  A chart brings a kind in its crds, and an object of it where the cluster serves the kind. It installs at once. Its
  next version uses a field that only its own crds have.
example: helm-basic
repository: octo-org/shop
showInputs: true
stacks:
  - path: charts/web
    tool: helm
    options: {release: web, namespace: shop, chart: ./, valuesFiles: [values-shop.yaml]}
steps:
  - write: charts/web/crds/widget.yaml
    text: |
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
            schema:
              openAPIV3Schema:
                type: object
                properties:
                  spec: {type: object, properties: {size: {type: string}}}
  - write: charts/web/templates/widget.yaml
    text: |
      {{- if .Capabilities.APIVersions.Has "example.com/v1/Widget" }}
      apiVersion: example.com/v1
      kind: Widget
      metadata: {name: gear}
      spec: {size: CANARY-widget}
      {{- end }}
  - diff: recorded
  - deploy: recorded
  - edit: charts/web/crds/widget.yaml
    old: "size:"
    new: "colour:"
  - edit: charts/web/templates/widget.yaml
    old: "size:"
    new: "colour:"
  - preview: recorded

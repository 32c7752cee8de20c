description: >-
  A custom object whose kind is Secret too, and a whole number too big for JSON. The plugin's structured output is
  silent about changes of both, the row is not.
example: helm-basic
repository: octo-org/shop
showInternals: true
values: true
stacks:
  - path: charts/web
    tool: helm
    options: {release: web, namespace: shop, chart: ./, valuesFiles: [values-shop.yaml]}
steps:
  - write: crd.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        name: secrets.example.com
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Secret, plural: secrets, singular: secret}
        versions:
          - name: v1
            served: true
            storage: true
            schema:
              openAPIV3Schema:
                type: object
                properties:
                  spec: {type: object, x-kubernetes-preserve-unknown-fields: true}
  - outside: [kubectl, apply, -f, crd.yaml]
  - outside: [kubectl, wait, --for=condition=established, --timeout=30s, crd/secrets.example.com]
  - write: charts/web/templates/other.yaml
    text: |
      apiVersion: example.com/v1
      kind: Secret
      metadata:
        name: {{ .Release.Name }}-other
      spec:
        colour: CANARY-other-colour
        serial: 9007199254740993
  - deploy: arranged
  - edit: charts/web/templates/other.yaml
    old: "colour: CANARY-other-colour"
    new: "colour: CANARY-other-shade"
  - preview: recorded
    name: text
  - edit: charts/web/templates/other.yaml
    old: "colour: CANARY-other-shade"
    new: "colour: CANARY-other-colour"
  - edit: charts/web/templates/other.yaml
    old: "serial: 9007199254740993"
    new: "serial: 9007199254740992"
  - preview: recorded
    name: number

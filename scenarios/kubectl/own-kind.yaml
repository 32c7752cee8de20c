description: A set defines a kind and has an object of it. Then the definition gets a field, which the object uses.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - path: platform
    tool: kubectl
    options: {namespace: shop}
steps:
  - write: platform/gear.yaml
    text: |
      apiVersion: example.com/v1
      kind: Gear
      metadata: {name: first}
      spec: {colour: CANARY-colour}
  - write: platform/kind.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: gears.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Gear, plural: gears}
        versions:
          - name: v1
            served: true
            storage: true
            schema:
              openAPIV3Schema:
                type: object
                properties:
                  spec: {type: object, properties: {colour: {type: string}}}
  - deploy: recorded
  - edit: platform/kind.yaml
    old: "{colour:"
    new: "{size: {type: string}, colour:"
  - edit: platform/gear.yaml
    old: "colour: CANARY-colour"
    new: "size: CANARY-size"
  - deploy: recorded
    name: upgrade
  - preview: recorded
    name: after

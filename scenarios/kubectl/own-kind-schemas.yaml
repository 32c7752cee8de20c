description: >-
  Each stack brings the definition of its object's kind, so Sluiceway checks the object against the schema itself.
  Each field is named after its case, and the reasons list the wrong ones.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - {path: undeclared, tool: kubectl, options: {namespace: shop}}
  - {path: mistyped, tool: kubectl, options: {namespace: shop}}
  - {path: fitting, tool: kubectl, options: {namespace: shop}}
steps:
  - write: kind/definition.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: cogs.example.com}
      spec:
        group: example.com
        scope: Cluster
        names: {kind: Cog, plural: cogs}
        versions:
          - {name: v0, served: false, storage: false, schema: {openAPIV3Schema: {type: object}}}
          - name: v1
            served: true
            storage: true
            schema:
              openAPIV3Schema:
                type: object
                properties:
                  spec:
                    type: object
                    properties:
                      array: {type: array, items: {type: string}}
                      boolean: {type: boolean}
                      integer: {type: integer}
                      number: {type: number}
                      object: {type: object}
                      string: {type: string}
                      either: {x-kubernetes-int-or-string: true}
                      parts: {type: array, items: {type: object, nullable: true, properties: {size: {type: integer}}}}
                      sizes: {type: object, additionalProperties: {type: integer}}
                      anything: {type: object, additionalProperties: true}
                      preserved: {type: object, x-kubernetes-preserve-unknown-fields: true, properties: {closed: {type: object}}}
                      embedded: {type: object, x-kubernetes-embedded-resource: true, properties: {spec: {type: object}}}
  - {write: kind/kustomization.yaml, text: 'resources: [definition.yaml]'}
  - {write: undeclared/kustomization.yaml, text: 'resources: [../kind, object.yaml]'}
  - write: undeclared/object.yaml
    text: |
      apiVersion: example.com/v1
      kind: Cog
      metadata: {name: undeclared}
      sops: {noMetadata: true}
      spec:
        kind: not embedded
        parts: [{size: 1}, {inAnItem: 1}]
        preserved: {open: 1, closed: {belowPreserved: 1}}
        embedded: {apiVersion: v1, kind: Part, metadata: {name: a}, besideMetadata: 1}
        sizes: {any: 1}
        anything: {any: 1}
  - {write: mistyped/kustomization.yaml, text: 'resources: [../kind, object.yaml]'}
  - write: mistyped/object.yaml
    text: |
      apiVersion: example.com/v1
      kind: Cog
      metadata: {name: mistyped}
      spec: {array: a, boolean: 1, integer: true, number: a, object: [], string: 1.5, either: a, parts: [{size: a}], sizes: {any: a}}
  - {write: fitting/kustomization.yaml, text: 'resources: [../kind, object.yaml]'}
  - write: fitting/object.yaml
    text: |
      apiVersion: example.com/v1
      kind: Cog
      metadata: {name: fitting}
      spec: {array: [a], boolean: false, integer: 1, number: 1.5, object: {}, string: a, either: 1, parts: [null], nothing: null}
  - preview: recorded

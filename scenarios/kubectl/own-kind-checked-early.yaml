description: >-
  Each stack brings or changes the definition of its object's kind, so the cluster can't check the object yet.
  Sluiceway finds the mistakes itself, and predicts how lists are merged.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - {path: undeclared-field.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: wrong-type.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: sops-field.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: lost-in-storage.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: other-namespace.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: missing-namespace.yaml, tool: kubectl}
  - {path: new-default.yaml, tool: kubectl, options: {namespace: shop}}
steps:
  - write: kind.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apiextensions.k8s.io/v1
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
                    spec:
                      type: object
                      properties:
                        tags: {type: array, items: {type: string}, x-kubernetes-list-type: set}
                        parts:
                          type: array
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys: [name]
                          items: {type: object, required: [name], properties: {name: {type: string}, size: {type: number}}}
                        shared: {type: string}
                        released: {type: string}
  - outside: [kubectl, apply, --server-side, -f, kind.yaml]
  - write: deployed.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: first}, spec: {shared: a, released: a, tags: [a, b], parts: [{name: own, size: 1}, {name: dropped}]}}
  - outside: [kubectl, apply, --server-side, --namespace=shop, -f, deployed.yaml]
  - write: by-operator.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: first}, spec: {shared: a, tags: [z], parts: [{name: foreign, size: 2}]}}
  - outside: [kubectl, apply, --server-side, --namespace=shop, --field-manager=operator, -f, by-operator.yaml]
  - write: undeclared-field.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: cogs.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Cog, plural: cogs}
          versions:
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
                        size: {type: integer}
      - {apiVersion: example.com/v1, kind: Cog, metadata: {name: first}, spec: {sise: 1}}
  - write: wrong-type.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: cogs.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Cog, plural: cogs}
          versions:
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
                        size: {type: integer}
      - {apiVersion: example.com/v1, kind: Cog, metadata: {name: first}, spec: {size: large}}
  - write: sops-field.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: cogs.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Cog, plural: cogs}
          versions:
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
                        size: {type: integer}
      - {apiVersion: example.com/v1, kind: Cog, metadata: {name: first}, sops: {mac: none}}
  - write: lost-in-storage.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: cogs.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Cog, plural: cogs}
          versions:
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
                        size: {type: integer}
            - name: v2
              served: true
              storage: false
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    spec:
                      type: object
                      properties:
                        size: {type: integer}
                        colour: {type: string}
      - {apiVersion: example.com/v2, kind: Cog, metadata: {name: first}, spec: {colour: red}}
  - write: other-namespace.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: cogs.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Cog, plural: cogs}
          versions:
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
                        size: {type: integer}
      - {apiVersion: example.com/v1, kind: Cog, metadata: {name: first, namespace: other}, spec: {size: 1}}
  - write: missing-namespace.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: cogs.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Cog, plural: cogs}
          versions:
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
                        size: {type: integer}
      - {apiVersion: example.com/v1, kind: Cog, metadata: {name: first, namespace: missing}, spec: {size: 1}}
  - write: new-default.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apiextensions.k8s.io/v1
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
                    spec:
                      type: object
                      properties:
                        tags: {type: array, items: {type: string}, x-kubernetes-list-type: set}
                        parts:
                          type: array
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys: [name]
                          items: {type: object, required: [name], properties: {name: {type: string}, size: {type: number}}}
                        shared: {type: string}
                        released: {type: string}
                        speed: {type: integer, default: 3}
                        added: {type: string}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: first}, spec: {added: new, tags: [c, a], parts: [{name: new, size: 1.0}, {name: own, size: 0.50}]}}
  - preview: recorded

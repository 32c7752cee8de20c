description: >-
  Lists whose items are found by keys that a manifest leaves to a default, or by their whole value. Objects that were
  applied client-side lose what is no longer stated, and notes say who holds what of the others.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
values: true
stacks:
  - {path: main.yaml, tool: kubectl, options: {namespace: shop}}
steps:
  - write: kind.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: racks.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Rack, plural: racks}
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
                    x-kubernetes-preserve-unknown-fields: true
                    properties:
                      tags: {type: array, items: {type: string}, x-kubernetes-list-type: set}
                      weights: {type: array, items: {type: number}, x-kubernetes-list-type: set}
                      bays:
                        type: array
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [zone, slot]
                        items: {type: object, properties: {zone: {type: string, default: east}, slot: {type: integer, default: 1}, load: {type: integer}, note: {type: string}}}
  - outside: [kubectl, apply, --server-side, -f, kind.yaml]
  - write: by-the-stack.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - &rack
        apiVersion: example.com/v1
        kind: Rack
        metadata: {name: all-held}
        spec:
          bays: [{zone: west, slot: 2}, {zone: west, load: 1}, {slot: 3}]
          weights: [1.5, 2]
      - {<<: *rack, metadata: {name: colleague-adds-items}}
      - {<<: *rack, metadata: {name: still-held}, spec: {tags: [a, b], bays: [{zone: east, slot: 1, load: 1}, {zone: west, slot: 1}], map: {a: 1, b: 1}}}
      - {<<: *rack, metadata: {name: not-held-yet}, spec: {tags: [a], bays: [{zone: east, slot: 1}], strategy: {}}}
      - {<<: *rack, metadata: {name: colleague-changes-an-item}, spec: {bays: [{zone: east, slot: 1, load: 1}, {zone: west, slot: 1, load: 1}]}}
      - apiVersion: v1
        kind: Service
        metadata: {name: all-held}
        spec: {clusterIP: None, ports: [{name: udp, port: 53, protocol: UDP}, {name: tcp, port: 53}]}
  - write: by-colleague.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - &rack
        apiVersion: example.com/v1
        kind: Rack
        metadata: {name: colleague-adds-items}
        spec: {bays: [{zone: north}, {zone: west, slot: 1, note: a}], weights: [2.5]}
      - {<<: *rack, metadata: {name: still-held}, spec: {tags: [b], bays: [{zone: east, slot: 1, load: 1}, {zone: west, slot: 1}], map: {b: 1}}}
      - {<<: *rack, metadata: {name: not-held-yet}, spec: {tags: [b], bays: [{zone: east, slot: 1, load: 1}, {zone: west, slot: 1}], strategy: {a: 1}, map: {a: 1, b: [1]}, empty: {}, none: []}}
      - {<<: *rack, metadata: {name: colleague-changes-an-item}, spec: {bays: [{zone: west, slot: 1, load: 2}, {zone: east, slot: 1, load: 1}]}}
  - write: client-side.yaml
    text: |
      apiVersion: example.com/v1
      kind: Rack
      metadata: {name: client-side}
      spec:
        bays: [{zone: west, slot: 2, load: 1, note: dropped}, {zone: west, load: 2, note: kept}, {slot: 3, load: 3, note: dropped}, {zone: north, slot: 4}]
        tags: [dropped, kept]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: client-side}
      spec: {clusterIP: None, ports: [{name: tcp, port: 53, appProtocol: kept}, {name: udp, port: 53, protocol: UDP, appProtocol: dropped}, {name: dropped, port: 54, protocol: UDP}]}
  - outside: [kubectl, apply, --server-side, --namespace=shop, -f, by-the-stack.yaml]
  - outside: [kubectl, apply, --server-side, --force-conflicts, --field-manager=colleague, --namespace=shop, -f, by-colleague.yaml]
  - outside: [kubectl, apply, --namespace=shop, -f, client-side.yaml]
  - write: main.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - &rack
        apiVersion: example.com/v1
        kind: Rack
        metadata: {name: all-held}
        spec:
          bays: [{zone: west, slot: 2}, {zone: west, load: 1}, {slot: 3}]
          weights: [1.5, 2]
      - {<<: *rack, metadata: {name: colleague-adds-items}}
      - {<<: *rack, metadata: {name: still-held}, spec: {tags: [a], bays: [{zone: east, slot: 1}], map: {a: 1}}}
      - <<: *rack
        metadata: {name: not-held-yet, creationTimestamp: null}
        spec: {tags: [a, b], bays: [{zone: east, slot: 1, load: 1}, {zone: west, slot: 1}], strategy: {}, map: {a: 1, b: [1]}, empty: {}, none: []}
      - {<<: *rack, metadata: {name: colleague-changes-an-item}, spec: {bays: [{zone: east, slot: 1, load: 1}, {zone: west, load: 1}]}}
      - apiVersion: v1
        kind: Service
        metadata: {name: all-held}
        spec: {clusterIP: None, ports: [{name: udp, port: 53, protocol: UDP}, {name: tcp, port: 53}]}
      - <<: *rack
        metadata: {name: client-side}
        spec: {bays: [{zone: west, slot: 2, load: 1}, {zone: west, load: 2, note: kept}, {slot: 3, load: 3}], tags: [kept]}
      - apiVersion: v1
        kind: Service
        metadata: {name: client-side}
        spec: {clusterIP: None, ports: [{name: tcp, port: 53, appProtocol: kept}, {name: udp, port: 53, protocol: UDP}, {name: other, port: 54}]}
  - drift: recorded

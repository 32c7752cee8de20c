description: >-
  Rare forms of values in the cluster's messages, where the word `hide` must reach no log, and rare sides of --values.
  Each key of the Gears is named after its case, and `internals` locks what is next to a secret.
example: kubernetes-basic
repository: octo-org/shop
values: true
showInternals: true
stacks:
  - {path: sides.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: refused.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: warned.yaml, tool: kubectl, options: {namespace: shop}}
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
                  x-kubernetes-preserve-unknown-fields: true
                  properties:
                    refused:
                      type: boolean
                      x-kubernetes-validations: [{rule: 'false', message: 'go map[a:hide'}, {rule: '!self', message: 'hide]'}]
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: warn}
        spec:
          matchConstraints:
            objectSelector: {matchLabels: {policy: warn}}
            resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
          validations:
            - {expression: 'false', message: 'Invalid value: v1.Name("hide") stays'}
            - {expression: 'false', message: 'stray double quote ["hide", "hide] hide'}
            - {expression: 'false', message: 'escaped bracket ["hide"\] hide'}
            - {expression: 'false', message: 'Ignoring non-table value (hide'}
            - {expression: 'false', message: 'hide)'}
            - {expression: 'false', message: 'hide, because only a message of helm proves that the value has ended'}
      - {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: warn}, spec: {policyName: warn, validationActions: [Warn]}}
  - write: sides.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Secret, metadata: {name: gets-data, labels: {a: b}}}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: no-new-reference}
        spec:
          reordered-and-longer: [a, b]
          reordered-lists: [[a], [b]]
          gains-a-list: [[a]]
          shifted: [{name: GOES}, {name: LOSES_VALUE, value: old}, {name: CHANGES, value: old}]
          other-secret: {secretRef: old}
          reference-in-env-only: {env: [{name: A, valueFrom: {secretKeyRef: a}}, {name: REMOVED, value: old}]}
          reference-elsewhere: {secretRef: a, env: [{name: A, value: old}]}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: new-reference}, spec: {argument-added: {args: [a]}}}
  - outside: [kubectl, apply, --server-side, --validate=false, -f, kind.yaml]
  - outside: [kubectl, apply, --server-side, --validate=false, -nshop, -f, sides.yaml]
  - write: sides.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Secret, metadata: {name: gets-data, labels: {a: b}}, stringData: {a: CANARY-secret-added}}
      - apiVersion: v1
        kind: Secret
        metadata:
          name: exported
          namespace: shop
          creationTimestamp: null
          annotations: {shown: a, kubectl.kubernetes.io/last-applied-configuration: '{"a": "CANARY-unmarked-copy"}'}
        type: 'data: is shown'
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: no-new-reference}
        spec:
          reordered-and-longer: [b, a, c]
          reordered-lists: [[b], [a]]
          gains-a-list: [[a], [b]]
          shifted: [{name: LOSES_VALUE}, {name: CHANGES, value: new}]
          other-secret: {secretRef: new}
          reference-in-env-only: {env: [{name: A, valueFrom: {secretKeyRef: a}}]}
          reference-elsewhere: {secretRef: a, env: [{name: A, value: $(B)}]}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: new-reference}, spec: {argument-added: {args: [a, b], secretRef: a}}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: not-its-own-annotation}, spec: {kubectl.kubernetes.io/last-applied-configuration: shown}}
  - {write: refused.yaml, text: "{apiVersion: example.com/v1, kind: Gear, metadata: {name: refused}, refused: true}\n"}
  - {write: warned.yaml, text: "{apiVersion: v1, kind: ConfigMap, metadata: {name: warned, labels: {policy: warn}}}\n"}
  - preview: recorded

description: >-
  Each stack brings what its own objects need: a namespace, an account, a class, a role or a changed definition. Its
  name says which, or what is wrong. The user ann may bind only roles that exist.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
values: true
showInputs: true
stacks:
  - {path: pods.yaml, tool: kubectl, options: {namespace: fresh, prune: true}}
  - {path: bindings.yaml, tool: kubectl, options: {namespace: shop, allowEmpty: true}}
  - {path: unknown-field.yaml, tool: kubectl}
  - {path: other-namespace-missing.yaml, tool: kubectl}
  - {path: other-account-missing.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: invalid-later.yaml, tool: kubectl, options: {allowEmpty: true}}
  - {path: merged.yaml, tool: kubectl, options: {namespace: shop, allowEmpty: true, ignoreDifferences: [{kind: Gear, name: ignored, paths: [spec.a]}]}}
  - {path: old-type.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: stranded.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: new-version.yaml, tool: kubectl, options: {namespace: shop, allowEmpty: true, ignoreDifferences: [{kind: Pin, paths: [spec.a]}]}}
  - {path: same-schema.yaml, tool: kubectl, options: {namespace: shop}}
steps:
  - write: setup/kinds.yaml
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
                    status: {type: object, x-kubernetes-preserve-unknown-fields: true}
                    spec:
                      type: object
                      properties:
                        a: {type: string}
                        maybe: {type: string, nullable: true}
                        plain: {type: array, items: {type: string}}
                        whole: {type: object, x-kubernetes-map-type: atomic, additionalProperties: {type: string}}
                        byName: {type: object, additionalProperties: {type: object, properties: {size: {type: integer}}}}
                        parts: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [name], items: {type: object, required: [name], properties: {name: {type: string}}}}
                        gone: {type: string}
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
              subresources: {status: {}}
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    status: {type: object, x-kubernetes-preserve-unknown-fields: true}
                    spec:
                      type: object
                      properties:
                        size: {type: string}
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: pins.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Pin, plural: pins}
          versions:
            - name: v1beta1
              served: true
              storage: true
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    spec:
                      type: object
                      properties:
                        a: {type: string}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: ann}, rules: [{apiGroups: ['', rbac.authorization.k8s.io], resources: ['*'], verbs: [get, list, create, patch]}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: ann}, roleRef: {kind: ClusterRole, name: ann}, subjects: [{kind: User, name: ann}]}
  - write: setup/deployed.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: maps}, spec: {whole: {a: a, b: b}, byName: {first: {size: 1}}, a: a, gone: a}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: nulls}, spec: {a: a, maybe: a, byName: {first: {size: 1}}}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: lists, finalizers: [example.com/own]}, spec: {plain: [a, b], parts: [{name: first}, {name: second}]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: status}, spec: {a: a}, status: {phase: old}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: ignored}, spec: {a: a}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: taken}, spec: {a: a}}
      - {apiVersion: example.com/v1, kind: Cog, metadata: {name: first}, spec: {size: large}}
      - {apiVersion: example.com/v1beta1, kind: Pin, metadata: {name: first}, spec: {a: a}}
  - write: setup/operator.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: maps}, spec: {byName: {foreign: {size: 2}}, gone: a}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: lists, finalizers: [example.com/foreign]}, spec: {parts: [{name: first}, {name: foreign}, {name: second}]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: ignored}, spec: {a: operator}, status: {phase: running}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: taken}, spec: {a: operator}, status: {phase: running}}
  - write: setup/client-side.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: client-side}, spec: {a: a, maybe: a}}
  - write: pods.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Namespace, metadata: {name: fresh}}
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: runner, labels: {a: b}}}
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: default, labels: {a: b}}}
      - {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: urgent}, value: 1}
      - {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: sandbox}, handler: sandbox}
      - {apiVersion: v1, kind: Pod, metadata: {name: account}, spec: {serviceAccountName: runner, automountServiceAccountToken: false, containers: [{name: main, image: 'web:1'}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: older-spelling}, spec: {serviceAccount: runner, automountServiceAccountToken: false, containers: [{name: main, image: 'web:1'}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: classes}, spec: {priorityClassName: urgent, runtimeClassName: sandbox, automountServiceAccountToken: false, containers: [{name: main, image: 'web:1'}]}}
  - write: unknown-field.yaml
    text: |
      ---
      {apiVersion: v1, kind: Namespace, metadata: {name: fresh}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: fine, namespace: fresh}, data: {a: b}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: wrong, namespace: fresh}, date: {a: b}}
  - write: other-namespace-missing.yaml
    text: |
      ---
      {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: urgent}, value: 1}
      ---
      {apiVersion: v1, kind: Pod, metadata: {name: first, namespace: missing}, spec: {priorityClassName: urgent, automountServiceAccountToken: false, containers: [{name: main, image: 'web:1'}]}}
  - write: other-account-missing.yaml
    text: |
      ---
      {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: urgent}, value: 1}
      ---
      {apiVersion: v1, kind: Pod, metadata: {name: first}, spec: {serviceAccountName: missing, priorityClassName: urgent, automountServiceAccountToken: false, containers: [{name: main, image: 'web:1'}]}}
  - write: old-type.yaml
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
              subresources: {status: {}}
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    status: {type: object, x-kubernetes-preserve-unknown-fields: true}
                    spec:
                      type: object
                      properties:
                        size: {type: integer}
      - {apiVersion: example.com/v1, kind: Cog, metadata: {name: first}, spec: {size: 1}}
  - write: stranded.yaml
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
          conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v1], clientConfig: {service: {namespace: shop, name: absent}}}}
          names: {kind: Cog, plural: cogs}
          versions:
            - name: v2
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      - {apiVersion: example.com/v2, kind: Cog, metadata: {name: new}, spec: {size: large}}
      - {apiVersion: example.com/v2, kind: Cog, metadata: {name: first}, spec: {size: large}}
  - write: same-schema.yaml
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
              subresources: {status: {}}
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    status: {type: object, x-kubernetes-preserve-unknown-fields: true}
                    spec:
                      type: object
                      properties:
                        size: {type: string}
                        unused: {type: string}
      - {apiVersion: example.com/v1, kind: Cog, metadata: {name: first}, spec: {size: small}, status: {phase: not-applied}}
  - outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, setup/kinds.yaml]
  - outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, setup/deployed.yaml]
  - outside: [kubectl, apply, --server-side, -nshop, --force-conflicts, --field-manager=operator, --validate=false, -f, setup/operator.yaml]
  - outside: [kubectl, apply, -nshop, --validate=false, -f, setup/client-side.yaml]
  - remove: setup
  - preview: recorded
  # These stacks were empty so far.
  - write: bindings.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: reader}, rules: [{apiGroups: [''], resources: [pods], verbs: [get]}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: lister}, rules: [{apiGroups: [''], resources: [pods], verbs: [list]}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: viewer}, rules: [{apiGroups: [''], resources: [pods], verbs: [list]}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: reader}, roleRef: {kind: Role, name: reader}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: lister}, roleRef: {kind: ClusterRole, name: lister}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: viewer}, roleRef: {kind: ClusterRole, name: viewer}}
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: runner, labels: {a: b}}}
      - {apiVersion: v1, kind: Pod, metadata: {name: account}, spec: {serviceAccountName: runner, automountServiceAccountToken: false, containers: [{name: main, image: 'web:1'}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: default-account}, spec: {automountServiceAccountToken: false, containers: [{name: main, image: 'web:1'}]}}
  - write: new-version.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: pins.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Pin, plural: pins}
          versions:
            - name: v1beta1
              served: true
              storage: false
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    spec:
                      type: object
                      properties:
                        a: {type: string}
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
                        a: {type: string}
                        added: {type: string}
      - {apiVersion: example.com/v1, kind: Pin, metadata: {name: first}, spec: {a: new, added: new}}
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: levers.example.com, namespace: shop}
        spec:
          group: example.com
          scope: Cluster
          names: {kind: Lever, plural: levers}
          versions:
            - name: v1
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      - {apiVersion: example.com/v1, kind: Lever, metadata: {name: first, namespace: shop}}
  - write: merged.yaml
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
                    status: {type: object, x-kubernetes-preserve-unknown-fields: true}
                    spec:
                      type: object
                      properties:
                        a: {type: string}
                        maybe: {type: string, nullable: true}
                        plain: {type: array, items: {type: string}}
                        whole: {type: object, x-kubernetes-map-type: atomic, additionalProperties: {type: string}}
                        byName: {type: object, additionalProperties: {type: object, properties: {size: {type: integer, default: 7}}}}
                        parts: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [name], items: {type: object, required: [name], properties: {name: {type: string}}}}
                        added: {type: number}
                        speed: {type: integer, default: 3}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: maps}, spec: {whole: {a: new}, byName: {first: {size: 1}, second: {}}, added: 1.0}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: nulls}, spec: {maybe: null}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: lists, finalizers: [example.com/new, example.com/own]}, spec: {plain: [b], parts: [{name: second}, {name: new}, {name: first}]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: status}, spec: {a: a}, status: {phase: new}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: ignored}, spec: {a: a}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: taken}, spec: {a: a}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: client-side}, spec: {a: a}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: new}, spec: {added: 0.50}}
  - write: invalid-later.yaml
    text: |
      ---
      {apiVersion: v1, kind: Namespace, metadata: {name: later}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: first, namespace: later}, data: {'a b': c}}
  - {preview: recorded, name: may-not-bind, stack: bindings.yaml, user: ann}
  - {diff: recorded, stack: pods.yaml}
  - {deploy: recorded, name: new-version, stack: new-version.yaml}
  - deploy: recorded
    name: edited-between-stages
    stack: merged.yaml
    repair_drift: true
    meanwhile:
      - {outside: [kubectl, patch, gear/status, -nshop, --type=merge, '-p={"spec": {"a": "by-hand"}}'], after: apply --server-side --namespace}
  - {deploy: recorded, name: invalid-later, stack: invalid-later.yaml}

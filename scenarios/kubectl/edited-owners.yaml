description: >-
  Rare managed fields, most of them written by hand with `kubectl replace`. Each object is a case, and its name says
  which. The stack's field manager is shop.
example: kubernetes-basic
repository: octo-org/shop
showInputs: true
values: true
showInternals: true
stacks:
  - {path: owners.yaml, tool: kubectl, options: {namespace: shop, fieldManager: shop}}
  - path: ignores.yaml
    tool: kubectl
    options:
      namespace: shop
      ignoreDifferences:
        - {kind: PodTemplate, paths: ["template.spec.containers[web].env[IGNORED]", "template.spec.containers[second].workingDir", "template.spec.containers[w*].args", status]}
        - {kind: ConfigMap, paths: [data.ignored]}
  - {path: client-side.yaml, tool: kubectl, options: {namespace: shop, fieldManager: shop}}
  - {path: clashes.yaml, tool: kubectl, options: {namespace: shop}}
steps:
  - write: setup/edited.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: helm-before-the-stack
          managedFields:
            - &stack {manager: shop, operation: Apply, apiVersion: v1, time: '2020-01-02T00:00:00Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:own': {}}}}
            - &helm {manager: helm, operation: Update, apiVersion: v1, time: '2020-01-01T00:00:00Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:a': {}}}}
        data: &old {own: a, a: old}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: helm-in-the-same-second, managedFields: [*stack, {<<: *helm, time: '2020-01-02T00:00:00Z'}]}, data: *old}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: helm-without-time, managedFields: [*stack, {<<: *helm, time: null}]}, data: *old}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stack-without-time, managedFields: [{<<: *stack, time: null}, *helm]}, data: *old}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: client-side-before-the-stack, managedFields: [*stack, {<<: *helm, manager: kubectl-client-side-apply, fieldsV1: {'f:data': {'f:a': {}}, 'f:metadata': {'f:annotations': {'f:kubectl.kubernetes.io/last-applied-configuration': {}}}}}]}, data: *old}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: only-before-first-apply, managedFields: [{<<: *helm, manager: before-first-apply}]}, data: {a: old}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: declares-nothing, labels: {a: b}, managedFields: [{<<: *helm, manager: before-first-apply, fieldsV1: {'f:metadata': {'f:labels': {'f:a': {}}}}}]}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: creator-owns-only-the-map, managedFields: [{<<: *helm, fieldsV1: {'f:data': {}}}]}, data: {a: old}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: script-adds-to-empty-map, managedFields: [{<<: *helm, manager: script, fieldsV1: {'f:data': {'.': {}, 'f:a': {}}}}]}, data: {a: old}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: shared-with-another-stack, managedFields: [{<<: *stack, manager: kubectl}]}, data: {own: a}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: odd-release-namespace, annotations: {meta.helm.sh/release-name: web, meta.helm.sh/release-namespace: 'a b'}, managedFields: [{<<: *helm, fieldsV1: {'f:data': {'.': {}, 'f:a': {}}}}]}, data: {a: old}}
      - {apiVersion: v1, kind: Secret, metadata: {name: untracked, managedFields: [{}]}}
      - {apiVersion: v1, kind: Secret, metadata: {name: shares-only-a-label, labels: {a: b}, managedFields: [{<<: *helm, fieldsV1: {'f:metadata': {'f:labels': {'f:a': {}}}}}]}}
      # What helm applied is no default, even if it has the same value.
      - apiVersion: v1
        kind: Service
        metadata:
          name: applied-default
          managedFields: [{<<: *helm, operation: Apply, fieldsV1: {'f:spec': {'f:clusterIP': {}, 'f:sessionAffinity': {}}}}]
        spec: &headless {clusterIP: None, clusterIPs: [None], ipFamilies: [IPv4], ipFamilyPolicy: SingleStack, selector: {a: b}}
      - apiVersion: v1
        kind: Service
        metadata:
          name: owned-by-index
          managedFields:
            - {<<: *stack, fieldsV1: {'f:spec': {'f:clusterIP': {}}}}
            - {<<: *helm, manager: kubectl-edit, fieldsV1: {'f:spec': {'f:ports': {'i:0': {'f:name': {}}, 'i:1': {'f:name': {}}}}}}
        spec: {<<: *headless, ports: [{name: old, port: 80}]}
      - apiVersion: v1
        kind: LimitRange
        metadata: {name: item-changes, managedFields: [{<<: *stack, fieldsV1: {'f:spec': {'f:limits': {}}}}]}
        spec: {limits: [{type: Container, max: {ephemeral-storage: 2}}]}
  - write: setup/created.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: v1
        kind: PodTemplate
        metadata: {name: ignored-by-name}
        template: {spec: {containers: [{name: web, image: a, args: [a], workingDir: /named, env: [{name: NAMED}, {name: IGNORED}]}, {name: second, image: a, workingDir: /ignored}]}}
  - write: setup/applied.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: copies-ignored-field}, data: {a: b, ignored: old}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: labelled-by-hand, labels: {dropped: a, shared: a}}, data: {a: b}}
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: annotation-is-no-json}, automountServiceAccountToken: false}
      - {apiVersion: v1, kind: PodTemplate, metadata: {name: map-shared}, template: {spec: {containers: [{name: a, image: a, resources: {limits: {cpu: 1, memory: 1Gi}}, securityContext: {runAsUser: 1}}], securityContext: {runAsUser: 1}}}}
  - write: setup/clashes.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: v1
        kind: PodTemplate
        metadata: {name: clash, labels: {changed: old}}
        template:
          spec:
            nodeSelector: {a: b, removed: c}
            tolerations: [{key: a, operator: Exists, effect: NoSchedule}, {key: removed, operator: Exists}]
            containers:
              - name: a
                image: 'a:1'
                args: [old, removed]
                resources: {limits: {cpu: 1, memory: 1Gi, ephemeral-storage: 1Ki}}
                env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
  - outside: [kubectl, create, --validate=false, -nshop, -f, setup/edited.yaml, -f, setup/created.yaml]
  - outside: [kubectl, replace, --validate=false, -nshop, -f, setup/edited.yaml]
  - outside: [kubectl, apply, --validate=false, -nshop, -f, setup/applied.yaml]
  # An operator shares a label and a limit. If it applied them with kubectl, it would take over all other fields too.
  - outside:
      - kubectl
      - patch
      - configmap/labelled-by-hand
      - podtemplate/map-shared
      - -nshop
      - --type=json
      - >-
        -p=[{op: add, path: /metadata/managedFields/-, value: {manager: operator, operation: Apply, apiVersion: v1, fieldsType: FieldsV1,
        fieldsV1: {'f:metadata': {'f:labels': {'f:shared': {}}}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"a"}': {'f:resources': {'f:limits': {'f:memory': {}}}}}}}}}}]
  - outside: [kubectl, apply, --server-side, --validate=false, -nshop, -f, setup/clashes.yaml]
  - outside: [kubectl, patch, podtemplate/clash, -nshop, '-p={"metadata": {"labels": {"by-hand": "stays"}}, "template": {"spec": {"containers": [{"name": "a", "env": [{"name": "A", "value": "a", "valueFrom": null}]}]}}}']
  - outside: [kubectl, label, configmap/labelled-by-hand, -nshop, by-hand=stays]
  - outside: [kubectl, annotate, serviceaccount/annotation-is-no-json, -nshop, --overwrite, --field-manager=kubectl-client-side-apply, 'kubectl.kubernetes.io/last-applied-configuration={']
  - remove: setup
  - write: owners.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: helm-before-the-stack}, data: &new {own: a, a: new}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: helm-in-the-same-second}, data: *new}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: helm-without-time}, data: *new}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stack-without-time}, data: *new}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: client-side-before-the-stack}, data: *new}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: only-before-first-apply}, data: {a: new}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: declares-nothing}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: creator-owns-only-the-map}, data: {a: new}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: script-adds-to-empty-map}, data: {}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: shared-with-another-stack}, data: {own: a}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: odd-release-namespace}, data: {a: new}}
      - {apiVersion: v1, kind: Secret, metadata: {name: untracked}}
      - {apiVersion: v1, kind: Secret, metadata: {name: shares-only-a-label, labels: {a: b}}}
      - {apiVersion: v1, kind: Service, metadata: {name: applied-default}, spec: {clusterIP: None}}
      - {apiVersion: v1, kind: Service, metadata: {name: owned-by-index}, spec: {clusterIP: None, ports: [{name: new, port: 80}]}}
      - {apiVersion: v1, kind: LimitRange, metadata: {name: item-changes}, spec: {limits: [{type: Container, max: {ephemeral-storage: 3}}]}}
  - write: ignores.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: PodTemplate, metadata: {name: ignored-by-name}, template: {spec: {containers: [{name: web, image: a}, {name: second, image: a}]}}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: copies-ignored-field}, data: {a: b, ignored: new}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: new}, data: {ignored: is-set-once}}
  - write: client-side.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: labelled-by-hand}, data: {a: b}}
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: annotation-is-no-json}}
      - {apiVersion: v1, kind: PodTemplate, metadata: {name: map-shared}, template: {spec: {containers: [{name: a, image: a}]}}}
  # Beside the clash, the row shows what really differs, and not what is only written differently.
  - write: clashes.yaml
    text: |
      apiVersion: v1
      kind: PodTemplate
      metadata: {name: clash, labels: {changed: new, empty: ''}, annotations: null}
      template:
        spec:
          hostNetwork: false
          hostname: null
          nodeSelector: {a: b}
          tolerations: [{key: a, operator: Exists}]
          containers:
            - name: a
              image: 'a:1'
              imagePullPolicy: ''
              args: [new]
              command: ['']
              resources: {limits: {cpu: 1000m, memory: 2Gi, ephemeral-storage: 1024}}
              env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
  - drift: recorded
  - {deploy: recorded, stack: owners.yaml, repair_drift: true}

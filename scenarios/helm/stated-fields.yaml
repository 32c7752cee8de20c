description: >-
  A release takes over objects whose fields the chart spells otherwise, leaves empty, or really changes: only the last
  are on the row. Its crds differ from the cluster's in each way that counts, and in some that don't.
example: helm-basic
repository: octo-org/shop
showInternals: true
values: true
stacks:
  - {path: cases, tool: helm, options: {release: cases, namespace: shop, chart: ./}}
  - {path: newer-word, tool: helm, options: {release: newer-word, namespace: shop, chart: ./}}
steps:
  - write: served.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - &kind
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: gears.example.com}
        spec: &spec
          group: example.com
          scope: Namespaced
          names: {kind: Gear, plural: gears}
          versions: [&open {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
      - <<: *kind
        metadata: {name: rules.example.com}
        spec:
          <<: *spec
          names: {kind: Rule, plural: rules}
          versions:
            - <<: *open
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    same-but-described: {type: object, description: a, properties: {a: {type: string}}}
                    same-but-false: {type: string}
                    same-but-items-described: {type: array, items: {type: string}}
                    zero-minimum: {type: integer}
                    false-default: {type: boolean}
                    items: {type: array, items: {type: string}}
                    values: {type: object, additionalProperties: {type: string}}
                    dropped: {type: string}
      - <<: *kind
        metadata: {name: boxes.example.com}
        spec: {<<: *spec, names: {kind: Box, plural: boxes}, versions: [*open, {<<: *open, name: v0, storage: false}]}
      - <<: *kind
        metadata: {name: policies.example.com}
        spec:
          <<: *spec
          names: {kind: Policy, plural: policies}
          versions: [{<<: *open, schema: {openAPIV3Schema: {type: object, properties: {mode: &mode {type: string, enum: [old]}, kept: *mode, free: {type: string}, level: {type: integer, enum: [1]}}}}}]
  - outside: [kubectl, apply, --server-side, -f, served.yaml]
  - write: there.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: &marks
          name: workload
          labels: {app.kubernetes.io/managed-by: Helm, kept: a, emptied: '', nulled: a}
          annotations: {meta.helm.sh/release-name: cases, meta.helm.sh/release-namespace: shop}
          finalizers: [example.com/a, example.com/b]
        spec:
          replicas: 0
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web, target: '1000'}}
            spec:
              hostname: '1000'
              subdomain: a
              nodeSelector: {pool: a, extra: a}
              tolerations: [{key: a, operator: Exists}, {key: b, operator: Exists}]
              securityContext: {runAsUser: 1}
              volumes: [{name: cache, emptyDir: {sizeLimit: 1Gi}}]
              containers:
                - name: respelled
                  image: web:1
                  resources: {limits: {cpu: 1, memory: 1Gi, ephemeral-storage: 1k}, requests: {cpu: 500m, memory: 1Ki, ephemeral-storage: 1}}
                  ports: [{containerPort: 53, protocol: UDP, name: udp}, {containerPort: 53, name: tcp}]
                  env: [{name: A, value: a}, {name: B, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
                - name: changed
                  image: web:1
                  args: [a, b, c]
                  command: [a]
                  resources: {limits: {cpu: 1, memory: 1Ki}}
                  ports: [{containerPort: 80, name: http}]
                  env: [{name: THEIRS, value: a}, {name: A, value: a}]
      - {apiVersion: v1, kind: ResourceQuota, metadata: {<<: *marks, name: quota, finalizers: []}, spec: {hard: {count/gadgets.example.com: 1k, requests.storage: 1Ei}}}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {<<: *marks, name: custom, finalizers: []}
        spec:
          {whole: 1, fraction: 1.5, one: 1, limits: {cpu: 1}, replicas: 1, list: [{a: 1, b: 1}, {a: 2}], map-for-list: {a: 1}, list-for-map: [a],
           empty-map: {}, empty-list: [], filled: {a: 1}, was-null: null, word-for-map: a, holes: [null]}
  - outside: [kubectl, apply, --server-side, --field-manager=colleague, --namespace=shop, -f, there.yaml]
  - {write: cases/Chart.yaml, text: '{apiVersion: v2, name: cases, version: 1.0.0}'}
  - write: cases/templates/objects.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: workload
        creationTimestamp: null
        labels: {kept: a, emptied: null, nulled: null, added-empty: '', added-null: null}
        finalizers: [example.com/b, example.com/c]
      spec:
        replicas: 0
        minReadySeconds: 0
        paused: false
        revisionHistoryLimit: null
        strategy: {type: RollingUpdate}
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web, target: 1k}, annotations: {}}
          spec:
            hostname: 1k
            subdomain: ''
            dnsPolicy: ''
            hostNetwork: true
            priorityClassName: ''
            nodeSelector: {pool: a}
            tolerations: [{key: a, operator: Exists, effect: NoSchedule}]
            securityContext: {}
            imagePullSecrets: []
            hostAliases: [{ip: 192.0.2.1, hostnames: [a]}]
            dnsConfig: {searches: [a], options: []}
            volumes: [{name: cache, emptyDir: {sizeLimit: 1024Mi}}]
            containers:
              - name: changed
                image: web:2
                args: [a, c]
                command: [a, '', b]
                resources: {limits: {cpu: 1001m, memory: 1k}}
                ports: [{containerPort: 81, name: other}, {containerPort: 80, protocol: '', name: web}]
                env: [{name: NEW, value: a}, {name: A, value: b}]
              - name: respelled
                image: web:1
                imagePullPolicy: null
                resources: {limits: {cpu: 1000m, memory: 1024Mi, ephemeral-storage: '1e3'}, requests: {cpu: 0.5, memory: 1024, ephemeral-storage: 1000000000n}}
                ports: [{containerPort: 53, name: tcp}, {containerPort: 53, protocol: UDP, name: udp}]
                env: [{name: A, value: a}, {name: B, value: '', valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
      status: {replicas: 5}
      ---
      apiVersion: v1
      kind: ResourceQuota
      metadata: {name: quota}
      spec: {hard: {count/gadgets.example.com: 1000, requests.storage: 1024Pi}}
      ---
      apiVersion: example.com/v1
      kind: Gear
      metadata: {name: custom}
      spec:
        {whole: 1.0, fraction: 1.50, one: true, limits: {cpu: 1000m}, replicas: null, list: [{a: 1}], map-for-list: [a], list-for-map: {a: 1},
         empty-map: {}, empty-list: [], filled: {}, was-null: {a: 1}, word-for-map: {a: 1}, holes: [0],
         new-zero: 0, new-false: false, new-empty: '', new-null: null, new-map: {}, new-list: [], new-items: [{a: 1}, {a: 2}]}
  - write: cases/crds/kinds.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: rules.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Rule, plural: rules}
        versions:
          - name: v1
            served: true
            storage: true
            schema:
              openAPIV3Schema:
                type: object
                properties:
                  same-but-described: {type: object, description: b, default: null, properties: {a: {type: string, description: b}}}
                  same-but-false: {type: string, nullable: false, enum: []}
                  same-but-items-described: {type: array, items: {type: string, description: b}}
                  zero-minimum: {type: integer, minimum: 0}
                  false-default: {type: boolean, default: false}
                  items: {type: array, items: {type: integer}}
                  values: {type: object, additionalProperties: true}
                  added: {type: string}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: boxes.example.com}
      spec:
        group: example.com
        scope: Cluster
        names: {kind: Box, plural: boxes}
        versions:
          - {name: v1, served: true, storage: true, schema: &open {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
          - {name: v2, served: true, storage: false, schema: *open}
          - {name: v3, served: false, storage: false, schema: *open}
  # A word that only the chart's definition lists.
  - {write: newer-word/Chart.yaml, text: '{apiVersion: v2, name: newer-word, version: 1.0.0}'}
  - write: newer-word/crds/kind.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: policies.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Policy, plural: policies}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {mode: &mode {type: string, enum: [old, new]}, kept: {type: string}, free: *mode, level: {type: integer, enum: [1, 2]}}}}
  - write: newer-word/templates/object.yaml
    text: |
      {apiVersion: example.com/v1, kind: Policy, metadata: {name: a}, mode: new, kept: old, free: new, level: 2}
  - preview: recorded

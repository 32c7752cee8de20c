format: 2
scenario: ignored-fields-given
description: 'What kubectl is given of objects with ignored fields: a value that the stack holds is stated as it is live, and one that others hold is left out. Each object is named after its case. Values 1 are live, 2 the code''s, 3 an operator''s.'
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:04df09cf64db5230a2d71b0f3ac5d872c9b84878e4fb092ce8070647ef39d899
scenario_digest: sha256:bfb72b23734f6aaa8044ef2fe58a2fcb
steps:
- preview: preview
  files:
    app/credentials.yaml: |
      apiVersion: v1
      kind: Secret
      metadata:
        name: credentials
      type: Opaque
      data:
        # CANARY-credentials-password and CANARY-credentials-token
        password: Q0FOQVJZLWNyZWRlbnRpYWxzLXBhc3N3b3Jk
        token: Q0FOQVJZLWNyZWRlbnRpYWxzLXRva2Vu
    app/service.json: |
      {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {
          "name": "web",
          "labels": {"app.kubernetes.io/name": "web"},
          "annotations": {"example.com/note": "CANARY-service-note"}
        },
        "spec": {
          "selector": {"app.kubernetes.io/name": "web"},
          "ports": [{"name": "http", "port": 80, "targetPort": "http"}]
        }
      }
    app/settings.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings
      data:
        greeting: hello from CANARY-settings-greeting
        log-level: info
        page.html: |
          <h1>CANARY-settings-page</h1>
          <p>A value of several lines.</p>
    app/web.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        labels:
          app.kubernetes.io/name: web
      spec:
        replicas: 2
        selector:
          matchLabels:
            app.kubernetes.io/name: web
        template:
          metadata:
            labels:
              app.kubernetes.io/name: web
          spec:
            containers:
              - name: web
                image: docker.io/library/nginx:1.29.1
                ports:
                  - name: http
                    containerPort: 80
                env:
                  - name: GREETING
                    valueFrom:
                      configMapKeyRef:
                        name: settings
                        key: greeting
                  - name: BANNER
                    value: CANARY-web-banner
                  - name: PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: credentials
                        key: password
                resources:
                  requests:
                    cpu: 50m
                    memory: 64Mi
    by-operator.yaml: |
      apiVersion: v1
      kind: List
      items:
      - &gear {apiVersion: example.com/v1, kind: Gear, metadata: {name: map-taken}, spec: {limits: {cpu: 3}}}
      - {<<: *gear, metadata: {name: map-taken-and-emptied}}
      - {<<: *gear, metadata: {name: map-of-the-operator}}
      - {apiVersion: example.com/v1, kind: Rack, metadata: {name: keyed}, spec: {tags: [b], bays: [{zone: east, slot: 4, load: 3}, {zone: east, slot: 5, load: 3}]}}
      - {apiVersion: apps/v1, kind: Deployment, metadata: {name: scaled}, spec: {template: {spec: {containers: [{name: web, env: [{name: INJECTED, value: '3'}]}]}}}}
      - {apiVersion: v1, kind: Secret, metadata: {name: rotated}, data: {added: Mw==}}
    client-side.yaml: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: applied-client-side}, data: {ignored: '1', plain: '1'}}
    deployed.yaml: |
      apiVersion: v1
      kind: List
      items:
      - &gear {apiVersion: example.com/v1, kind: Gear, metadata: {name: map-held}, spec: {limits: {cpu: 1, memory: 1}}}
      - {<<: *gear, metadata: {name: map-taken}}
      - {<<: *gear, metadata: {name: map-taken-and-emptied}}
      - {<<: *gear, metadata: {name: map-of-the-operator}, spec: {size: 1}}
      - {<<: *gear, metadata: {name: map-dropped}}
      - {<<: *gear, metadata: {name: map-nulled}}
      - {<<: *gear, metadata: {name: map-becomes-a-word}}
      - {<<: *gear, metadata: {name: map-new}, spec: {size: 1}}
      - {<<: *gear, metadata: {name: map-new-and-empty}, spec: {size: 1}}
      - {<<: *gear, metadata: {name: map-without-managed-fields}}
      - {<<: *gear, metadata: {name: whole-new-and-empty}, spec: {size: 1}}
      - {<<: *gear, metadata: {name: whole-was-empty}, spec: {limits: {}}}
      - {<<: *gear, metadata: {name: whole-was-a-list}, spec: {limits: [1]}}
      - <<: *gear
        metadata: {name: field-by-key}
        spec:
          names: [{name: a, bundle: 1a}, {name: b, bundle: 1b}, {name: dropped, bundle: 1c}]
          mounts: [{mountPath: /a, bundle: 1a}, {mountPath: /b, bundle: 1b}]
          listeners: [{port: 1, bundle: 1a}, {port: 2, bundle: 1b}]
          second-key: [{name: a, port: 1, bundle: 1a}, {name: b, port: 2, bundle: 1b}]
          twins: [{name: a, bundle: 1a}, {name: a, bundle: 1b}]
          nameless: [{bundle: 1a}]
          loses-its-names: [{name: a, bundle: 1a}, {name: b, bundle: 1b}]
          dropped: [{name: a, bundle: 1a}]
      - {<<: *gear, metadata: {name: field-key-ignored}, spec: {renamed: [{name: a, bundle: 1a}], half: [{name: a, port: 1, bundle: 1a}]}}
      - <<: *gear
        metadata: {name: item-by-name}
        spec:
          changed: [{name: left, size: 1}, {name: right, size: 1}]
          dropped: [{name: first, size: 1}, {name: left, size: 1}, {name: right, size: 1}]
          added: [{name: right, size: 1}]
          list-dropped: [{name: left, size: 1}, {name: right, size: 1}]
          list-without-it-dropped: [{name: right, size: 1}]
          list-nulled: [{name: left, size: 1}]
      - <<: *gear
        metadata: {name: item-and-fields}
        spec:
          place-of-ignored-item: [{name: left, size: 1}]
          place-of-moved-item: [{name: right, size: 1}]
      - <<: *gear
        metadata: {name: indexes}
        spec: {padded: [1, 1], first: [1, 1], shortened: [1, 1, 1a, 1b], lengthened: [1], dropped: [1, 1, 1], starred: [1, 1], any: [1, 1], all: [[1]]}
      - <<: *gear
        metadata: {name: wildcards}
        spec: {parts: [{name: sidecar, size: 1}, {name: main, size: 1}], keys: {'a?': 1, ax: 1, '[b]': 1, b: 1, cx: 1}, '0': 1}
      - <<: *gear
        metadata: {name: deep}
        spec: {size: 1, other: 1, inner: {size: 1, tags: [1], parts: [{name: left, colour: 1, size: 1}, {name: right, colour: 1}]}}
      - <<: *gear
        metadata: {name: row-names}
        spec:
          ports: [{port: 80, a: 1}, {port: 80, protocol: UDP, a: 1}]
          pod: {ports: [{containerPort: 81, a: 1}, {containerPort: 81, protocol: UDP, a: 1}]}
          volumeMounts: [{name: x, mountPath: /a, a: 1}, {name: x, mountPath: /b, a: 1}]
          twins: [{name: x, a: 1}, {name: x, a: 1}]
          odd: [{name: a, a: 1}, {name: a b, a: 1}]
          ids: [{name: x, id: b, a: 1}]
          values: [{id: a, value: b, a: 1}, {id: b, a: 1}, {id: b, a: 1}]
      - apiVersion: example.com/v1
        kind: Rack
        metadata: {name: keyed}
        spec:
          tags: [a]
          bays: [{zone: east, slot: 1, load: 1}, {zone: far west, slot: 2, load: 1}, {zone: east, slot: 3, load: 1}, {zone: east, slot: 5, load: 1}, {zone: west, slot: 1, load: 1}]
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: scaled}
        spec:
          replicas: 1
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec:
              tolerations: [{key: spot, value: '1'}]
              volumes: [{name: a1, persistentVolumeClaim: {claimName: a}}]
              containers:
                - {name: web, image: 'web:1', env: [{name: DROPPED, value: '1'}, {name: PLAIN, value: '1'}], volumeDevices: [{name: a1, devicePath: /dev/a}]}
                - {name: proxy, image: 'proxy:1'}
      - apiVersion: batch/v1
        kind: CronJob
        metadata: {name: nightly}
        spec: {schedule: '@yearly', suspend: true, jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: web, image: 'web:1'}]}}}}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: annotations-that-steer
          annotations: {plain: '1', helm.sh/a: '1', meta.helm.sh/a: '1', postrenderer.helm.sh/a: '1', sluiceway.dev/a: '1'}
        data: {helm.sh: '1'}
      - &secret {apiVersion: v1, kind: Secret, metadata: {name: all-ignored}, stringData: {ignored: '1', seeded: '1'}}
      - {<<: *secret, metadata: {name: some-ignored}, stringData: {ignored: '1', plain: '1'}, data: {seeded: MQ==, other: MQ==}}
      - {<<: *secret, metadata: {name: none-ignored}, stringData: {plain: '1'}}
      - {<<: *secret, metadata: {name: rotated}}
    futile.yaml: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: batch/v1
        kind: CronJob
        metadata: {name: futile, labels: {app: web}}
        spec: {schedule: '@yearly', suspend: true, jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: web, image: 'web:1'}]}}}}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: futile}, data: {key: '1'}}
      - {apiVersion: v1, kind: Secret, metadata: {name: futile}, data: {key: MQ==}}
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: futile}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: futile}, spec: {statuss: 1, immutables: 1, inner: {size: 1}, none: null, mixed: [1, {}], varies: 1}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: futile-too}, spec: {statuss: 1, immutables: 1, none: 1, mixed: [1], varies: {}}}
    kinds.yaml: |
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
          versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
      - <<: *kind
        metadata: {name: racks.example.com}
        spec:
          <<: *spec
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
                      properties:
                        tags: {type: array, items: {type: string}, x-kubernetes-list-type: set}
                        bays:
                          type: array
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys: [zone, slot]
                          items: {type: object, required: [zone, slot], properties: {zone: {type: string}, slot: {type: integer}, load: {type: integer}}}
    main.yaml: |
      apiVersion: v1
      kind: List
      items:
      - &gear {apiVersion: example.com/v1, kind: Gear, metadata: {name: map-held}, spec: {limits: {cpu: 2, memory: 2}}}
      - {<<: *gear, metadata: {name: map-taken}}
      - {<<: *gear, metadata: {name: named-by-no-entry}}
      - {<<: *gear, metadata: {name: map-taken-and-emptied}, spec: {limits: {cpu: 2}}}
      - {<<: *gear, metadata: {name: map-of-the-operator}, spec: {size: 2, limits: {cpu: 2}}}
      - {<<: *gear, metadata: {name: map-dropped}, spec: {size: 2}}
      - {<<: *gear, metadata: {name: map-nulled}, spec: {limits: null}}
      - {<<: *gear, metadata: {name: map-becomes-a-word}, spec: {limits: none}}
      - {<<: *gear, metadata: {name: map-new}, spec: {size: 2, limits: {cpu: 2}}}
      - {<<: *gear, metadata: {name: map-new-and-empty}, spec: {size: 2, limits: {}}}
      - {<<: *gear, metadata: {name: map-without-managed-fields}}
      - {<<: *gear, metadata: {name: whole-new-and-empty}, spec: {size: 2, limits: {}}}
      - {<<: *gear, metadata: {name: whole-was-empty}}
      - {<<: *gear, metadata: {name: whole-was-a-list}}
      - <<: *gear
        metadata: {name: field-by-key}
        spec:
          names: [{name: b, bundle: 2}, {name: new, bundle: 2}, {name: a}]
          mounts: [{mountPath: /b, bundle: 2}, {mountPath: /a, bundle: 2}]
          listeners: [{port: 2, bundle: 2}, {port: 1, bundle: 2}]
          second-key: [{name: c, port: 2, bundle: 2}, {name: d, port: 3, bundle: 2}]
          twins: [{name: a, bundle: 2}, {name: b, bundle: 2}]
          nameless: [{bundle: 2}, {bundle: 2}]
          loses-its-names: [{name: b, bundle: 2}, {bundle: 2}]
          new: [{name: a, bundle: 2}]
      - {<<: *gear, metadata: {name: field-key-ignored}, spec: {renamed: [{name: b, bundle: 2}], half: [{name: b, port: 2, bundle: 2}]}}
      - <<: *gear
        metadata: {name: item-by-name}
        spec:
          changed: [{name: right, size: 2}, {name: left, size: 2}]
          dropped: [{name: first, size: 2}, {name: right, size: 2}]
          added: [{name: left, size: 2}, {name: right, size: 2}]
          list-added: [{name: left, size: 2}, {name: right, size: 2}]
          list-of-it-added: [{name: left, size: 2}]
          empty-list-added: []
          list-nulled: null
          null-added: null
          word-added: left
      - <<: *gear
        metadata: {name: item-and-fields}
        spec:
          place-of-ignored-item: [{name: other, size: 2}]
          place-of-moved-item: [{name: other, size: 2}, {name: right, size: 2}]
      - <<: *gear
        metadata: {name: indexes}
        spec: {padded: [2, 2], first: [2, 2], shortened: [2], lengthened: [2, 2, 2], starred: [2, 2], any: [2, 2, 2], all: [[2, 2], [2]]}
      - <<: *gear
        metadata: {name: wildcards}
        spec: {parts: [{name: main, size: 2}, {name: sidecar, size: 2}, {name: sideways, size: 2}], keys: {'a?': 2, ax: 2, '[b]': 2, b: 2, cx: 2}, '0': 2}
      - <<: *gear
        metadata: {name: deep}
        spec: {size: 2, other: 2, inner: {size: 2, tags: [2, 2], parts: [{name: right, colour: 2}, {name: left, colour: 2, size: 2}]}}
      - <<: *gear
        metadata: {name: row-names}
        spec:
          ports: [{port: 80, protocol: UDP, a: 2}, {port: 80, a: 2}]
          pod: {ports: [{containerPort: 81, protocol: UDP, a: 2}, {containerPort: 81, a: 2}]}
          volumeMounts: [{name: x, mountPath: /b, a: 2}, {name: x, mountPath: /a, a: 2}]
          twins: [{name: x, a: 2}, {name: x, a: 2}]
          odd: [{name: a b, a: 2}, {name: a, a: 2}]
          ids: [{name: x, id: b, a: 2}]
          values: [{id: a, value: b, a: 2}, {id: b, a: 2}, {id: b, a: 2}]
      - apiVersion: example.com/v1
        kind: Rack
        metadata: {name: keyed}
        spec:
          tags: [a]
          bays: [{zone: west, slot: 1, load: 2}, {zone: far west, slot: 2, load: 2}, {zone: east, slot: 1, load: 2}, {zone: east, slot: 5, load: 2}]
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: scaled}
        spec:
          replicas: 2
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec:
              tolerations: [{key: spot, value: '2'}]
              volumes: [{name: a1, persistentVolumeClaim: {claimName: a}}, {name: a2, persistentVolumeClaim: {claimName: b}}]
              containers:
                - {name: web, image: 'web:2', env: [{name: PLAIN, value: '2'}], volumeDevices: [{name: a2, devicePath: /dev/a}]}
                - {name: proxy, image: 'proxy:1', tty: true}
      - apiVersion: batch/v1
        kind: CronJob
        metadata: {name: nightly}
        spec: {schedule: '@yearly', suspend: true, jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: web, image: 'web:2'}]}}}}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: annotations-that-steer
          annotations: {plain: '2', helm.sh/a: '2', meta.helm.sh/a: '2', postrenderer.helm.sh/a: '2', sluiceway.dev/a: '2'}
        data: {helm.sh: '2'}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: applied-client-side}, data: {ignored: '2', plain: '2'}}
      - &secret {apiVersion: v1, kind: Secret, metadata: {name: all-ignored}, stringData: {ignored: '2', seeded: null}}
      - {<<: *secret, metadata: {name: some-ignored}, stringData: {ignored: '2', plain: '2'}, data: {seeded: Mg==, other: Mg==}}
      - {<<: *secret, metadata: {name: none-ignored}, stringData: {plain: '2'}}
      - {<<: *secret, metadata: {name: rotated}, stringData: {plain: '2'}}
    sluiceway.yaml: |
      stacks:
      - path: main.yaml
        tool: kubectl
        options:
          namespace: shop
          ignoreDifferences:
          - kind: Gear
            name: map-*
            paths:
            - spec.limits.cpu
          - kind: Gear
            name: whole-*
            paths:
            - spec.limits
          - kind: Gear
            name: field-*
            paths:
            - spec.*[*].bundle
          - kind: Gear
            name: field-key-ignored
            paths:
            - spec.renamed[*].name
            - spec.half[*].name
          - kind: Gear
            name: item-*
            paths:
            - spec.*[left]
          - kind: Gear
            name: item-and-fields
            paths:
            - spec.*[*].name
            - spec.*[right].size
          - kind: Gear
            name: indexes
            paths:
            - spec.padded[01]
            - spec.first[0]
            - spec.*[2]
            - spec.starred[1*]
            - spec.any.*
            - spec.all[*][*]
          - kind: Gear
            name: wildcards
            paths:
            - spec.parts[side*]
            - spec.keys["a?"]
            - spec.keys["[b]"]
            - spec.keys.c*
            - spec["0"]
            - 0.a
            - data.a.b
          - kind: Gear
            name: deep
            paths:
            - spec..size
            - spec..parts[left].colour
            - spec..tags[*]
          - kind: Gear
            name: row-names
            paths:
            - spec.ports[80/TCP].a
            - spec.pod.ports[81/UDP].a
            - spec.volumeMounts[/b].a
            - spec.twins[x#2].a
            - spec.odd[name="a b"].a
            - spec.values[b].a
            - spec.ids[b].a
          - kind: Rack
            paths:
            - spec.bays[1/east].load
            - spec.bays[slot=2,zone="far west"].load
            - spec.bays[3/east]
            - spec.bays[4/east]
            - spec.bays[5/east].load
            - spec.tags[1]
          - kind: Deployment
            paths:
            - spec.replicas
            - containers[web].env[INJECTED]
            - containers[web].env[DROPPED]
            - containers[web].volumeDevices[/dev/a].name
            - containers[proxy:1].image
            - spec.template.spec.tolerations[spot].value
          - kind: CronJob
            paths:
            - containers[web].image
          - kind: ConfigMap
            paths:
            - metadata.annotations
            - data.ignored
          - kind: Secret
            paths:
            - data.ignored
            - stringData.seeded
      - path: futile.yaml
        tool: kubectl
        options:
          namespace: shop
          ignoreDifferences:
          - kind: CronJob
            paths:
            - containers[web].imag
            - containers[none]..image
            - containers[*].image.tag
            - schedule
            - spec.template
            - manager
            - spec.schedul
          - kind: CronJob
            paths:
            - containers[none]
            - containers[3].image
            - containers[*].command
            - spec.sched*x
            - metadata.labels.ap
            - spec.jobTemplate.image
            - spec.scale
            - status
          - kind: ConfigMap
            paths:
            - spec
            - key
            - data[0]
          - kind: ConfigMap
            paths:
            - binaryData
            - immutable
            - data.keys
            - metadata.status
          - kind: Secret
            paths:
            - key
            - data["key"].below
          - kind: Secret
            paths:
            - stringData.key
            - immutable
          - kind: Gear
            paths:
            - size
            - spec.status
            - spec.immutable
          - kind: Gear
            paths:
            - spec.size
            - spec.none.below
            - spec.mixed[*].below
            - spec.varies.below
          - kind: ServiceAccount
            paths:
            - metadat.labels
          - kind: ServiceAccount
            paths:
            - secrets
            - name
    tools/deployment.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: clock
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: clock
        template:
          metadata:
            labels:
              app: clock
          spec:
            containers:
              - name: clock
                image: docker.io/library/busybox
                command: ["sh", "-c", "while true; do date; sleep 60; done"]
                env:
                  - name: BANNER
                    value: CANARY-clock-banner
                ports:
                  - name: http
                    containerPort: 8080
    tools/kustomization.yaml: |
      apiVersion: kustomize.config.k8s.io/v1beta1
      kind: Kustomization
      namePrefix: shop-
      labels:
        - pairs:
            app.kubernetes.io/part-of: shop
      images:
        - name: docker.io/library/busybox
          newTag: 1.37.0
      resources:
        - deployment.yaml
        - service.yaml
    tools/service.yaml: |
      apiVersion: v1
      kind: Service
      metadata:
        name: clock
      spec:
        selector:
          app: clock
        ports:
          - name: http
            port: 80
            targetPort: http
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: |
      {
        "clientVersion": {
          "major": "1",
          "minor": "34",
          "gitVersion": "v1.34.0",
          "gitCommit": "f28b4c9efbca5c5c0af716d9f2d5702667ee8a45",
          "gitTreeState": "clean",
          "buildDate": "2025-08-27T10:17:33Z",
          "goVersion": "go1.24.6",
          "compiler": "gc",
          "platform": "linux/amd64"
        },
        "kustomizeVersion": "v5.7.1"
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "batch/v1",
                  "kind": "CronJob",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "labels": {
                          "app": "web"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:app": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:jobTemplate": {
                                          "f:spec": {
                                              "f:template": {
                                                  "f:spec": {
                                                      "f:containers": {
                                                          "k:{\"name\":\"web\"}": {
                                                              ".": {},
                                                              "f:image": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:restartPolicy": {}
                                                  }
                                              }
                                          }
                                      },
                                      "f:schedule": {},
                                      "f:suspend": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "futile",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  },
                  "spec": {
                      "concurrencyPolicy": "Allow",
                      "failedJobsHistoryLimit": 1,
                      "jobTemplate": {
                          "metadata": {},
                          "spec": {
                              "template": {
                                  "metadata": {},
                                  "spec": {
                                      "containers": [
                                          {
                                              "image": "web:1",
                                              "imagePullPolicy": "IfNotPresent",
                                              "name": "web",
                                              "resources": {},
                                              "terminationMessagePath": "/dev/termination-log",
                                              "terminationMessagePolicy": "File"
                                          }
                                      ],
                                      "dnsPolicy": "ClusterFirst",
                                      "restartPolicy": "Never",
                                      "schedulerName": "default-scheduler",
                                      "securityContext": {},
                                      "terminationGracePeriodSeconds": 30
                                  }
                              }
                          }
                      },
                      "schedule": "@yearly",
                      "successfulJobsHistoryLimit": 3,
                      "suspend": true
                  },
                  "status": {}
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "key": "1"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:key": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "futile",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "key": "MQ=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:key": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "futile",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "kind": "ServiceAccount",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "name": "futile",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:immutables": {},
                                      "f:inner": {
                                          ".": {},
                                          "f:size": {}
                                      },
                                      "f:mixed": {},
                                      "f:none": {},
                                      "f:statuss": {},
                                      "f:varies": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "futile",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  },
                  "spec": {
                      "immutables": 1,
                      "inner": {
                          "size": 1
                      },
                      "mixed": [
                          1,
                          {}
                      ],
                      "none": null,
                      "statuss": 1,
                      "varies": 1
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:immutables": {},
                                      "f:mixed": {},
                                      "f:none": {},
                                      "f:statuss": {},
                                      "f:varies": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "futile-too",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-6>"
                  },
                  "spec": {
                      "immutables": 1,
                      "mixed": [
                          1
                      ],
                      "none": 1,
                      "statuss": 1,
                      "varies": {}
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "batch/v1",
                  "kind": "CronJob",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "labels": {
                          "app": "web"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:app": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:jobTemplate": {
                                          "f:spec": {
                                              "f:template": {
                                                  "f:spec": {
                                                      "f:containers": {
                                                          "k:{\"name\":\"web\"}": {
                                                              ".": {},
                                                              "f:image": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:restartPolicy": {}
                                                  }
                                              }
                                          }
                                      },
                                      "f:schedule": {},
                                      "f:suspend": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "futile",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  },
                  "spec": {
                      "concurrencyPolicy": "Allow",
                      "failedJobsHistoryLimit": 1,
                      "jobTemplate": {
                          "metadata": {},
                          "spec": {
                              "template": {
                                  "metadata": {},
                                  "spec": {
                                      "containers": [
                                          {
                                              "image": "web:1",
                                              "imagePullPolicy": "IfNotPresent",
                                              "name": "web",
                                              "resources": {},
                                              "terminationMessagePath": "/dev/termination-log",
                                              "terminationMessagePolicy": "File"
                                          }
                                      ],
                                      "dnsPolicy": "ClusterFirst",
                                      "restartPolicy": "Never",
                                      "schedulerName": "default-scheduler",
                                      "securityContext": {},
                                      "terminationGracePeriodSeconds": 30
                                  }
                              }
                          }
                      },
                      "schedule": "@yearly",
                      "successfulJobsHistoryLimit": 3,
                      "suspend": true
                  },
                  "status": {}
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "key": "1"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:key": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "futile",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "key": "MQ=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:key": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "futile",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "kind": "ServiceAccount",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "name": "futile",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:immutables": {},
                                      "f:inner": {
                                          ".": {},
                                          "f:size": {}
                                      },
                                      "f:mixed": {},
                                      "f:none": {},
                                      "f:statuss": {},
                                      "f:varies": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "futile",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  },
                  "spec": {
                      "immutables": 1,
                      "inner": {
                          "size": 1
                      },
                      "mixed": [
                          1,
                          {}
                      ],
                      "none": null,
                      "statuss": 1,
                      "varies": 1
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:immutables": {},
                                      "f:mixed": {},
                                      "f:none": {},
                                      "f:statuss": {},
                                      "f:varies": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "futile-too",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-6>"
                  },
                  "spec": {
                      "immutables": 1,
                      "mixed": [
                          1
                      ],
                      "none": 1,
                      "statuss": 1,
                      "varies": {}
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "ca.crt": "<certificate-1>"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubernetes.io/description": "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."
                      },
                      "creationTimestamp": "<time-step-0>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:ca.crt": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubernetes.io/description": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-0>"
                          }
                      ],
                      "name": "kube-root-ca.crt",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:limits": {
                                          ".": {},
                                          "f:cpu": {},
                                          "f:memory": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "map-held",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-8>"
                  },
                  "spec": {
                      "limits": {
                          "cpu": 1,
                          "memory": 1
                      }
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:limits": {
                                          ".": {},
                                          "f:memory": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:limits": {
                                          ".": {},
                                          "f:cpu": {}
                                      }
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "map-taken",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
                  },
                  "spec": {
                      "limits": {
                          "cpu": 3,
                          "memory": 1
                      }
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:limits": {
                                          ".": {},
                                          "f:memory": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:limits": {
                                          ".": {},
                                          "f:cpu": {}
                                      }
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "map-taken-and-emptied",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  },
                  "spec": {
                      "limits": {
                          "cpu": 3,
                          "memory": 1
                      }
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:size": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:limits": {
                                          ".": {},
                                          "f:cpu": {}
                                      }
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "map-of-the-operator",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  },
                  "spec": {
                      "limits": {
                          "cpu": 3
                      },
                      "size": 1
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:limits": {
                                          ".": {},
                                          "f:cpu": {},
                                          "f:memory": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "map-dropped",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
                  },
                  "spec": {
                      "limits": {
                          "cpu": 1,
                          "memory": 1
                      }
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:limits": {
                                          ".": {},
                                          "f:cpu": {},
                                          "f:memory": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "map-nulled",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-13>"
                  },
                  "spec": {
                      "limits": {
                          "cpu": 1,
                          "memory": 1
                      }
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:limits": {
                                          ".": {},
                                          "f:cpu": {},
                                          "f:memory": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "map-becomes-a-word",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-14>"
                  },
                  "spec": {
                      "limits": {
                          "cpu": 1,
                          "memory": 1
                      }
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:size": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "map-new",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-15>"
                  },
                  "spec": {
                      "size": 1
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:size": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "map-new-and-empty",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-16>"
                  },
                  "spec": {
                      "size": 1
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "name": "map-without-managed-fields",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-17>"
                  },
                  "spec": {
                      "limits": {
                          "cpu": 1,
                          "memory": 1
                      }
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:size": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "whole-new-and-empty",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-18>"
                  },
                  "spec": {
                      "size": 1
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:limits": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "whole-was-empty",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-19>"
                  },
                  "spec": {
                      "limits": {}
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:limits": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "whole-was-a-list",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-20>"
                  },
                  "spec": {
                      "limits": [
                          1
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:dropped": {},
                                      "f:listeners": {},
                                      "f:loses-its-names": {},
                                      "f:mounts": {},
                                      "f:nameless": {},
                                      "f:names": {},
                                      "f:second-key": {},
                                      "f:twins": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "field-by-key",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-21>"
                  },
                  "spec": {
                      "dropped": [
                          {
                              "bundle": "1a",
                              "name": "a"
                          }
                      ],
                      "listeners": [
                          {
                              "bundle": "1a",
                              "port": 1
                          },
                          {
                              "bundle": "1b",
                              "port": 2
                          }
                      ],
                      "loses-its-names": [
                          {
                              "bundle": "1a",
                              "name": "a"
                          },
                          {
                              "bundle": "1b",
                              "name": "b"
                          }
                      ],
                      "mounts": [
                          {
                              "bundle": "1a",
                              "mountPath": "/a"
                          },
                          {
                              "bundle": "1b",
                              "mountPath": "/b"
                          }
                      ],
                      "nameless": [
                          {
                              "bundle": "1a"
                          }
                      ],
                      "names": [
                          {
                              "bundle": "1a",
                              "name": "a"
                          },
                          {
                              "bundle": "1b",
                              "name": "b"
                          },
                          {
                              "bundle": "1c",
                              "name": "dropped"
                          }
                      ],
                      "second-key": [
                          {
                              "bundle": "1a",
                              "name": "a",
                              "port": 1
                          },
                          {
                              "bundle": "1b",
                              "name": "b",
                              "port": 2
                          }
                      ],
                      "twins": [
                          {
                              "bundle": "1a",
                              "name": "a"
                          },
                          {
                              "bundle": "1b",
                              "name": "a"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:half": {},
                                      "f:renamed": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "field-key-ignored",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-22>"
                  },
                  "spec": {
                      "half": [
                          {
                              "bundle": "1a",
                              "name": "a",
                              "port": 1
                          }
                      ],
                      "renamed": [
                          {
                              "bundle": "1a",
                              "name": "a"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:added": {},
                                      "f:changed": {},
                                      "f:dropped": {},
                                      "f:list-dropped": {},
                                      "f:list-nulled": {},
                                      "f:list-without-it-dropped": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "item-by-name",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-23>"
                  },
                  "spec": {
                      "added": [
                          {
                              "name": "right",
                              "size": 1
                          }
                      ],
                      "changed": [
                          {
                              "name": "left",
                              "size": 1
                          },
                          {
                              "name": "right",
                              "size": 1
                          }
                      ],
                      "dropped": [
                          {
                              "name": "first",
                              "size": 1
                          },
                          {
                              "name": "left",
                              "size": 1
                          },
                          {
                              "name": "right",
                              "size": 1
                          }
                      ],
                      "list-dropped": [
                          {
                              "name": "left",
                              "size": 1
                          },
                          {
                              "name": "right",
                              "size": 1
                          }
                      ],
                      "list-nulled": [
                          {
                              "name": "left",
                              "size": 1
                          }
                      ],
                      "list-without-it-dropped": [
                          {
                              "name": "right",
                              "size": 1
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:place-of-ignored-item": {},
                                      "f:place-of-moved-item": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "item-and-fields",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-24>"
                  },
                  "spec": {
                      "place-of-ignored-item": [
                          {
                              "name": "left",
                              "size": 1
                          }
                      ],
                      "place-of-moved-item": [
                          {
                              "name": "right",
                              "size": 1
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:all": {},
                                      "f:any": {},
                                      "f:dropped": {},
                                      "f:first": {},
                                      "f:lengthened": {},
                                      "f:padded": {},
                                      "f:shortened": {},
                                      "f:starred": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "indexes",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-25>",
                      "uid": "<uid-25>"
                  },
                  "spec": {
                      "all": [
                          [
                              1
                          ]
                      ],
                      "any": [
                          1,
                          1
                      ],
                      "dropped": [
                          1,
                          1,
                          1
                      ],
                      "first": [
                          1,
                          1
                      ],
                      "lengthened": [
                          1
                      ],
                      "padded": [
                          1,
                          1
                      ],
                      "shortened": [
                          1,
                          1,
                          "1a",
                          "1b"
                      ],
                      "starred": [
                          1,
                          1
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:0": {},
                                      "f:keys": {
                                          ".": {},
                                          "f:[b]": {},
                                          "f:a?": {},
                                          "f:ax": {},
                                          "f:b": {},
                                          "f:cx": {}
                                      },
                                      "f:parts": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "wildcards",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-26>",
                      "uid": "<uid-26>"
                  },
                  "spec": {
                      "0": 1,
                      "keys": {
                          "[b]": 1,
                          "a?": 1,
                          "ax": 1,
                          "b": 1,
                          "cx": 1
                      },
                      "parts": [
                          {
                              "name": "sidecar",
                              "size": 1
                          },
                          {
                              "name": "main",
                              "size": 1
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:inner": {
                                          ".": {},
                                          "f:parts": {},
                                          "f:size": {},
                                          "f:tags": {}
                                      },
                                      "f:other": {},
                                      "f:size": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "deep",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-27>",
                      "uid": "<uid-27>"
                  },
                  "spec": {
                      "inner": {
                          "parts": [
                              {
                                  "colour": 1,
                                  "name": "left",
                                  "size": 1
                              },
                              {
                                  "colour": 1,
                                  "name": "right"
                              }
                          ],
                          "size": 1,
                          "tags": [
                              1
                          ]
                      },
                      "other": 1,
                      "size": 1
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:ids": {},
                                      "f:odd": {},
                                      "f:pod": {
                                          ".": {},
                                          "f:ports": {}
                                      },
                                      "f:ports": {},
                                      "f:twins": {},
                                      "f:values": {},
                                      "f:volumeMounts": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "row-names",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-28>",
                      "uid": "<uid-28>"
                  },
                  "spec": {
                      "ids": [
                          {
                              "a": 1,
                              "id": "b",
                              "name": "x"
                          }
                      ],
                      "odd": [
                          {
                              "a": 1,
                              "name": "a"
                          },
                          {
                              "a": 1,
                              "name": "a b"
                          }
                      ],
                      "pod": {
                          "ports": [
                              {
                                  "a": 1,
                                  "containerPort": 81
                              },
                              {
                                  "a": 1,
                                  "containerPort": 81,
                                  "protocol": "UDP"
                              }
                          ]
                      },
                      "ports": [
                          {
                              "a": 1,
                              "port": 80
                          },
                          {
                              "a": 1,
                              "port": 80,
                              "protocol": "UDP"
                          }
                      ],
                      "twins": [
                          {
                              "a": 1,
                              "name": "x"
                          },
                          {
                              "a": 1,
                              "name": "x"
                          }
                      ],
                      "values": [
                          {
                              "a": 1,
                              "id": "a",
                              "value": "b"
                          },
                          {
                              "a": 1,
                              "id": "b"
                          },
                          {
                              "a": 1,
                              "id": "b"
                          }
                      ],
                      "volumeMounts": [
                          {
                              "a": 1,
                              "mountPath": "/a",
                              "name": "x"
                          },
                          {
                              "a": 1,
                              "mountPath": "/b",
                              "name": "x"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Rack",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:bays": {
                                          "k:{\"slot\":1,\"zone\":\"east\"}": {
                                              ".": {},
                                              "f:load": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          },
                                          "k:{\"slot\":1,\"zone\":\"west\"}": {
                                              ".": {},
                                              "f:load": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          },
                                          "k:{\"slot\":2,\"zone\":\"far west\"}": {
                                              ".": {},
                                              "f:load": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          },
                                          "k:{\"slot\":3,\"zone\":\"east\"}": {
                                              ".": {},
                                              "f:load": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          },
                                          "k:{\"slot\":5,\"zone\":\"east\"}": {
                                              ".": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          }
                                      },
                                      "f:tags": {
                                          "v:\"a\"": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:bays": {
                                          "k:{\"slot\":4,\"zone\":\"east\"}": {
                                              ".": {},
                                              "f:load": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          },
                                          "k:{\"slot\":5,\"zone\":\"east\"}": {
                                              ".": {},
                                              "f:load": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          }
                                      },
                                      "f:tags": {
                                          "v:\"b\"": {}
                                      }
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "keyed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-29>"
                  },
                  "spec": {
                      "bays": [
                          {
                              "load": 1,
                              "slot": 1,
                              "zone": "east"
                          },
                          {
                              "load": 1,
                              "slot": 2,
                              "zone": "far west"
                          },
                          {
                              "load": 1,
                              "slot": 3,
                              "zone": "east"
                          },
                          {
                              "load": 3,
                              "slot": 4,
                              "zone": "east"
                          },
                          {
                              "load": 3,
                              "slot": 5,
                              "zone": "east"
                          },
                          {
                              "load": 1,
                              "slot": 1,
                              "zone": "west"
                          }
                      ],
                      "tags": [
                          "a",
                          "b"
                      ]
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "generation": 3,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"DROPPED\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"PLAIN\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:volumeDevices": {
                                                          "k:{\"devicePath\":\"/dev/a\"}": {
                                                              ".": {},
                                                              "f:devicePath": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              },
                                              "f:tolerations": {},
                                              "f:volumes": {
                                                  "k:{\"name\":\"a1\"}": {
                                                      ".": {},
                                                      "f:name": {},
                                                      "f:persistentVolumeClaim": {
                                                          "f:claimName": {}
                                                      }
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:template": {
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"INJECTED\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "scaled",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-30>",
                      "uid": "<uid-30>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "env": [
                                          {
                                              "name": "DROPPED",
                                              "value": "1"
                                          },
                                          {
                                              "name": "PLAIN",
                                              "value": "1"
                                          },
                                          {
                                              "name": "INJECTED",
                                              "value": "3"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File",
                                      "volumeDevices": [
                                          {
                                              "devicePath": "/dev/a",
                                              "name": "a1"
                                          }
                                      ]
                                  },
                                  {
                                      "image": "proxy:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "key": "spot",
                                      "value": "1"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "name": "a1",
                                      "persistentVolumeClaim": {
                                          "claimName": "a"
                                      }
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-9>",
                              "lastUpdateTime": "<time-step-9>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-7>",
                              "lastUpdateTime": "<time-step-10>",
                              "message": "ReplicaSet \"scaled-54b894d567\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 3
                  }
              },
              {
                  "apiVersion": "batch/v1",
                  "kind": "CronJob",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:jobTemplate": {
                                          "f:spec": {
                                              "f:template": {
                                                  "f:spec": {
                                                      "f:containers": {
                                                          "k:{\"name\":\"web\"}": {
                                                              ".": {},
                                                              "f:image": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:restartPolicy": {}
                                                  }
                                              }
                                          }
                                      },
                                      "f:schedule": {},
                                      "f:suspend": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "nightly",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-31>",
                      "uid": "<uid-31>"
                  },
                  "spec": {
                      "concurrencyPolicy": "Allow",
                      "failedJobsHistoryLimit": 1,
                      "jobTemplate": {
                          "metadata": {},
                          "spec": {
                              "template": {
                                  "metadata": {},
                                  "spec": {
                                      "containers": [
                                          {
                                              "image": "web:1",
                                              "imagePullPolicy": "IfNotPresent",
                                              "name": "web",
                                              "resources": {},
                                              "terminationMessagePath": "/dev/termination-log",
                                              "terminationMessagePolicy": "File"
                                          }
                                      ],
                                      "dnsPolicy": "ClusterFirst",
                                      "restartPolicy": "Never",
                                      "schedulerName": "default-scheduler",
                                      "securityContext": {},
                                      "terminationGracePeriodSeconds": 30
                                  }
                              }
                          }
                      },
                      "schedule": "@yearly",
                      "successfulJobsHistoryLimit": 3,
                      "suspend": true
                  },
                  "status": {}
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "helm.sh": "1"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "helm.sh/a": "1",
                          "meta.helm.sh/a": "1",
                          "plain": "1",
                          "postrenderer.helm.sh/a": "1",
                          "sluiceway.dev/a": "1"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:helm.sh": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:helm.sh/a": {},
                                          "f:meta.helm.sh/a": {},
                                          "f:plain": {},
                                          "f:postrenderer.helm.sh/a": {},
                                          "f:sluiceway.dev/a": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "annotations-that-steer",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-32>",
                      "uid": "<uid-32>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "ignored": "1",
                      "plain": "1"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"data\":{\"ignored\":\"1\",\"plain\":\"1\"},\"kind\":\"ConfigMap\",\"metadata\":{\"annotations\":{},\"name\":\"applied-client-side\",\"namespace\":\"shop\"}}\n"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:ignored": {},
                                      "f:plain": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-8>"
                          }
                      ],
                      "name": "applied-client-side",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-33>",
                      "uid": "<uid-33>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "ignored": "MQ==",
                      "seeded": "MQ=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:ignored": {},
                                      "f:seeded": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "all-ignored",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-34>",
                      "uid": "<uid-34>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "ignored": "MQ==",
                      "other": "MQ==",
                      "plain": "MQ==",
                      "seeded": "MQ=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:other": {},
                                      "f:seeded": {}
                                  },
                                  "f:stringData": {
                                      "f:ignored": {},
                                      "f:plain": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "some-ignored",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-35>",
                      "uid": "<uid-35>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "plain": "MQ=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:plain": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "none-ignored",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-36>",
                      "uid": "<uid-36>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "added": "Mw==",
                      "ignored": "MQ==",
                      "seeded": "MQ=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:ignored": {},
                                      "f:seeded": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:added": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "rotated",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-37>",
                      "uid": "<uid-37>"
                  },
                  "type": "Opaque"
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: |
      W diff.go:723] Object (example.com/v1, Kind=Gear: map-without-managed-fields) keeps changing, diffing without lock
      Error from server (Conflict): Apply failed with 1 conflict: conflict with "before-first-apply" using example.com/v1: .spec.limits.memory
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:limits": {
                                          ".": {},
                                          "f:cpu": {},
                                          "f:memory": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "map-held",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-8>"
                  },
                  "spec": {
                      "limits": {
                          "cpu": 1,
                          "memory": 1
                      }
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:limits": {
                                          ".": {},
                                          "f:memory": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:limits": {
                                          ".": {},
                                          "f:cpu": {}
                                      }
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "map-taken",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
                  },
                  "spec": {
                      "limits": {
                          "cpu": 3,
                          "memory": 1
                      }
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:limits": {
                                          ".": {},
                                          "f:memory": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:limits": {
                                          ".": {},
                                          "f:cpu": {}
                                      }
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "map-taken-and-emptied",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  },
                  "spec": {
                      "limits": {
                          "cpu": 3,
                          "memory": 1
                      }
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:size": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:limits": {
                                          ".": {},
                                          "f:cpu": {}
                                      }
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "map-of-the-operator",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  },
                  "spec": {
                      "limits": {
                          "cpu": 3
                      },
                      "size": 1
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:limits": {
                                          ".": {},
                                          "f:cpu": {},
                                          "f:memory": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "map-dropped",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
                  },
                  "spec": {
                      "limits": {
                          "cpu": 1,
                          "memory": 1
                      }
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:limits": {
                                          ".": {},
                                          "f:cpu": {},
                                          "f:memory": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "map-nulled",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-13>"
                  },
                  "spec": {
                      "limits": {
                          "cpu": 1,
                          "memory": 1
                      }
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:limits": {
                                          ".": {},
                                          "f:cpu": {},
                                          "f:memory": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "map-becomes-a-word",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-14>"
                  },
                  "spec": {
                      "limits": {
                          "cpu": 1,
                          "memory": 1
                      }
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:size": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "map-new",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-15>"
                  },
                  "spec": {
                      "size": 1
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:size": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "map-new-and-empty",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-16>"
                  },
                  "spec": {
                      "size": 1
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "name": "map-without-managed-fields",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-17>"
                  },
                  "spec": {
                      "limits": {
                          "cpu": 1,
                          "memory": 1
                      }
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:size": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "whole-new-and-empty",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-18>"
                  },
                  "spec": {
                      "size": 1
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:limits": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "whole-was-empty",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-19>"
                  },
                  "spec": {
                      "limits": {}
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:limits": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "whole-was-a-list",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-20>"
                  },
                  "spec": {
                      "limits": [
                          1
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:dropped": {},
                                      "f:listeners": {},
                                      "f:loses-its-names": {},
                                      "f:mounts": {},
                                      "f:nameless": {},
                                      "f:names": {},
                                      "f:second-key": {},
                                      "f:twins": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "field-by-key",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-21>"
                  },
                  "spec": {
                      "dropped": [
                          {
                              "bundle": "1a",
                              "name": "a"
                          }
                      ],
                      "listeners": [
                          {
                              "bundle": "1a",
                              "port": 1
                          },
                          {
                              "bundle": "1b",
                              "port": 2
                          }
                      ],
                      "loses-its-names": [
                          {
                              "bundle": "1a",
                              "name": "a"
                          },
                          {
                              "bundle": "1b",
                              "name": "b"
                          }
                      ],
                      "mounts": [
                          {
                              "bundle": "1a",
                              "mountPath": "/a"
                          },
                          {
                              "bundle": "1b",
                              "mountPath": "/b"
                          }
                      ],
                      "nameless": [
                          {
                              "bundle": "1a"
                          }
                      ],
                      "names": [
                          {
                              "bundle": "1a",
                              "name": "a"
                          },
                          {
                              "bundle": "1b",
                              "name": "b"
                          },
                          {
                              "bundle": "1c",
                              "name": "dropped"
                          }
                      ],
                      "second-key": [
                          {
                              "bundle": "1a",
                              "name": "a",
                              "port": 1
                          },
                          {
                              "bundle": "1b",
                              "name": "b",
                              "port": 2
                          }
                      ],
                      "twins": [
                          {
                              "bundle": "1a",
                              "name": "a"
                          },
                          {
                              "bundle": "1b",
                              "name": "a"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:half": {},
                                      "f:renamed": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "field-key-ignored",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-22>"
                  },
                  "spec": {
                      "half": [
                          {
                              "bundle": "1a",
                              "name": "a",
                              "port": 1
                          }
                      ],
                      "renamed": [
                          {
                              "bundle": "1a",
                              "name": "a"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:added": {},
                                      "f:changed": {},
                                      "f:dropped": {},
                                      "f:list-dropped": {},
                                      "f:list-nulled": {},
                                      "f:list-without-it-dropped": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "item-by-name",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-23>"
                  },
                  "spec": {
                      "added": [
                          {
                              "name": "right",
                              "size": 1
                          }
                      ],
                      "changed": [
                          {
                              "name": "left",
                              "size": 1
                          },
                          {
                              "name": "right",
                              "size": 1
                          }
                      ],
                      "dropped": [
                          {
                              "name": "first",
                              "size": 1
                          },
                          {
                              "name": "left",
                              "size": 1
                          },
                          {
                              "name": "right",
                              "size": 1
                          }
                      ],
                      "list-dropped": [
                          {
                              "name": "left",
                              "size": 1
                          },
                          {
                              "name": "right",
                              "size": 1
                          }
                      ],
                      "list-nulled": [
                          {
                              "name": "left",
                              "size": 1
                          }
                      ],
                      "list-without-it-dropped": [
                          {
                              "name": "right",
                              "size": 1
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:place-of-ignored-item": {},
                                      "f:place-of-moved-item": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "item-and-fields",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-24>"
                  },
                  "spec": {
                      "place-of-ignored-item": [
                          {
                              "name": "left",
                              "size": 1
                          }
                      ],
                      "place-of-moved-item": [
                          {
                              "name": "right",
                              "size": 1
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:all": {},
                                      "f:any": {},
                                      "f:dropped": {},
                                      "f:first": {},
                                      "f:lengthened": {},
                                      "f:padded": {},
                                      "f:shortened": {},
                                      "f:starred": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "indexes",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-25>",
                      "uid": "<uid-25>"
                  },
                  "spec": {
                      "all": [
                          [
                              1
                          ]
                      ],
                      "any": [
                          1,
                          1
                      ],
                      "dropped": [
                          1,
                          1,
                          1
                      ],
                      "first": [
                          1,
                          1
                      ],
                      "lengthened": [
                          1
                      ],
                      "padded": [
                          1,
                          1
                      ],
                      "shortened": [
                          1,
                          1,
                          "1a",
                          "1b"
                      ],
                      "starred": [
                          1,
                          1
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:0": {},
                                      "f:keys": {
                                          ".": {},
                                          "f:[b]": {},
                                          "f:a?": {},
                                          "f:ax": {},
                                          "f:b": {},
                                          "f:cx": {}
                                      },
                                      "f:parts": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "wildcards",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-26>",
                      "uid": "<uid-26>"
                  },
                  "spec": {
                      "0": 1,
                      "keys": {
                          "[b]": 1,
                          "a?": 1,
                          "ax": 1,
                          "b": 1,
                          "cx": 1
                      },
                      "parts": [
                          {
                              "name": "sidecar",
                              "size": 1
                          },
                          {
                              "name": "main",
                              "size": 1
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:inner": {
                                          ".": {},
                                          "f:parts": {},
                                          "f:size": {},
                                          "f:tags": {}
                                      },
                                      "f:other": {},
                                      "f:size": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "deep",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-27>",
                      "uid": "<uid-27>"
                  },
                  "spec": {
                      "inner": {
                          "parts": [
                              {
                                  "colour": 1,
                                  "name": "left",
                                  "size": 1
                              },
                              {
                                  "colour": 1,
                                  "name": "right"
                              }
                          ],
                          "size": 1,
                          "tags": [
                              1
                          ]
                      },
                      "other": 1,
                      "size": 1
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:ids": {},
                                      "f:odd": {},
                                      "f:pod": {
                                          ".": {},
                                          "f:ports": {}
                                      },
                                      "f:ports": {},
                                      "f:twins": {},
                                      "f:values": {},
                                      "f:volumeMounts": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "row-names",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-28>",
                      "uid": "<uid-28>"
                  },
                  "spec": {
                      "ids": [
                          {
                              "a": 1,
                              "id": "b",
                              "name": "x"
                          }
                      ],
                      "odd": [
                          {
                              "a": 1,
                              "name": "a"
                          },
                          {
                              "a": 1,
                              "name": "a b"
                          }
                      ],
                      "pod": {
                          "ports": [
                              {
                                  "a": 1,
                                  "containerPort": 81
                              },
                              {
                                  "a": 1,
                                  "containerPort": 81,
                                  "protocol": "UDP"
                              }
                          ]
                      },
                      "ports": [
                          {
                              "a": 1,
                              "port": 80
                          },
                          {
                              "a": 1,
                              "port": 80,
                              "protocol": "UDP"
                          }
                      ],
                      "twins": [
                          {
                              "a": 1,
                              "name": "x"
                          },
                          {
                              "a": 1,
                              "name": "x"
                          }
                      ],
                      "values": [
                          {
                              "a": 1,
                              "id": "a",
                              "value": "b"
                          },
                          {
                              "a": 1,
                              "id": "b"
                          },
                          {
                              "a": 1,
                              "id": "b"
                          }
                      ],
                      "volumeMounts": [
                          {
                              "a": 1,
                              "mountPath": "/a",
                              "name": "x"
                          },
                          {
                              "a": 1,
                              "mountPath": "/b",
                              "name": "x"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Rack",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:bays": {
                                          "k:{\"slot\":1,\"zone\":\"east\"}": {
                                              ".": {},
                                              "f:load": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          },
                                          "k:{\"slot\":1,\"zone\":\"west\"}": {
                                              ".": {},
                                              "f:load": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          },
                                          "k:{\"slot\":2,\"zone\":\"far west\"}": {
                                              ".": {},
                                              "f:load": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          },
                                          "k:{\"slot\":3,\"zone\":\"east\"}": {
                                              ".": {},
                                              "f:load": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          },
                                          "k:{\"slot\":5,\"zone\":\"east\"}": {
                                              ".": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          }
                                      },
                                      "f:tags": {
                                          "v:\"a\"": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:bays": {
                                          "k:{\"slot\":4,\"zone\":\"east\"}": {
                                              ".": {},
                                              "f:load": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          },
                                          "k:{\"slot\":5,\"zone\":\"east\"}": {
                                              ".": {},
                                              "f:load": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          }
                                      },
                                      "f:tags": {
                                          "v:\"b\"": {}
                                      }
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "keyed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-29>"
                  },
                  "spec": {
                      "bays": [
                          {
                              "load": 1,
                              "slot": 1,
                              "zone": "east"
                          },
                          {
                              "load": 1,
                              "slot": 2,
                              "zone": "far west"
                          },
                          {
                              "load": 1,
                              "slot": 3,
                              "zone": "east"
                          },
                          {
                              "load": 3,
                              "slot": 4,
                              "zone": "east"
                          },
                          {
                              "load": 3,
                              "slot": 5,
                              "zone": "east"
                          },
                          {
                              "load": 1,
                              "slot": 1,
                              "zone": "west"
                          }
                      ],
                      "tags": [
                          "a",
                          "b"
                      ]
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "generation": 3,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"DROPPED\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"PLAIN\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:volumeDevices": {
                                                          "k:{\"devicePath\":\"/dev/a\"}": {
                                                              ".": {},
                                                              "f:devicePath": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              },
                                              "f:tolerations": {},
                                              "f:volumes": {
                                                  "k:{\"name\":\"a1\"}": {
                                                      ".": {},
                                                      "f:name": {},
                                                      "f:persistentVolumeClaim": {
                                                          "f:claimName": {}
                                                      }
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:template": {
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"INJECTED\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "scaled",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-30>",
                      "uid": "<uid-30>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "env": [
                                          {
                                              "name": "DROPPED",
                                              "value": "1"
                                          },
                                          {
                                              "name": "PLAIN",
                                              "value": "1"
                                          },
                                          {
                                              "name": "INJECTED",
                                              "value": "3"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File",
                                      "volumeDevices": [
                                          {
                                              "devicePath": "/dev/a",
                                              "name": "a1"
                                          }
                                      ]
                                  },
                                  {
                                      "image": "proxy:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "key": "spot",
                                      "value": "1"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "name": "a1",
                                      "persistentVolumeClaim": {
                                          "claimName": "a"
                                      }
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-9>",
                              "lastUpdateTime": "<time-step-9>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-7>",
                              "lastUpdateTime": "<time-step-10>",
                              "message": "ReplicaSet \"scaled-54b894d567\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 3
                  }
              },
              {
                  "apiVersion": "batch/v1",
                  "kind": "CronJob",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:jobTemplate": {
                                          "f:spec": {
                                              "f:template": {
                                                  "f:spec": {
                                                      "f:containers": {
                                                          "k:{\"name\":\"web\"}": {
                                                              ".": {},
                                                              "f:image": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:restartPolicy": {}
                                                  }
                                              }
                                          }
                                      },
                                      "f:schedule": {},
                                      "f:suspend": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "nightly",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-31>",
                      "uid": "<uid-31>"
                  },
                  "spec": {
                      "concurrencyPolicy": "Allow",
                      "failedJobsHistoryLimit": 1,
                      "jobTemplate": {
                          "metadata": {},
                          "spec": {
                              "template": {
                                  "metadata": {},
                                  "spec": {
                                      "containers": [
                                          {
                                              "image": "web:1",
                                              "imagePullPolicy": "IfNotPresent",
                                              "name": "web",
                                              "resources": {},
                                              "terminationMessagePath": "/dev/termination-log",
                                              "terminationMessagePolicy": "File"
                                          }
                                      ],
                                      "dnsPolicy": "ClusterFirst",
                                      "restartPolicy": "Never",
                                      "schedulerName": "default-scheduler",
                                      "securityContext": {},
                                      "terminationGracePeriodSeconds": 30
                                  }
                              }
                          }
                      },
                      "schedule": "@yearly",
                      "successfulJobsHistoryLimit": 3,
                      "suspend": true
                  },
                  "status": {}
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "helm.sh": "1"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "helm.sh/a": "1",
                          "meta.helm.sh/a": "1",
                          "plain": "1",
                          "postrenderer.helm.sh/a": "1",
                          "sluiceway.dev/a": "1"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:helm.sh": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:helm.sh/a": {},
                                          "f:meta.helm.sh/a": {},
                                          "f:plain": {},
                                          "f:postrenderer.helm.sh/a": {},
                                          "f:sluiceway.dev/a": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "annotations-that-steer",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-32>",
                      "uid": "<uid-32>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "ignored": "1",
                      "plain": "1"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"data\":{\"ignored\":\"1\",\"plain\":\"1\"},\"kind\":\"ConfigMap\",\"metadata\":{\"annotations\":{},\"name\":\"applied-client-side\",\"namespace\":\"shop\"}}\n"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:ignored": {},
                                      "f:plain": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-8>"
                          }
                      ],
                      "name": "applied-client-side",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-33>",
                      "uid": "<uid-33>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "ignored": "MQ==",
                      "seeded": "MQ=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:ignored": {},
                                      "f:seeded": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "all-ignored",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-34>",
                      "uid": "<uid-34>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "ignored": "MQ==",
                      "other": "MQ==",
                      "plain": "MQ==",
                      "seeded": "MQ=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:other": {},
                                      "f:seeded": {}
                                  },
                                  "f:stringData": {
                                      "f:ignored": {},
                                      "f:plain": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "some-ignored",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-35>",
                      "uid": "<uid-35>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "plain": "MQ=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:plain": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "none-ignored",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-36>",
                      "uid": "<uid-36>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "added": "Mw==",
                      "ignored": "MQ==",
                      "seeded": "MQ=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:ignored": {},
                                      "f:seeded": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:added": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "rotated",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-37>",
                      "uid": "<uid-37>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "ca.crt": "<certificate-1>"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubernetes.io/description": "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."
                      },
                      "creationTimestamp": "<time-step-0>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:ca.crt": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubernetes.io/description": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-0>"
                          }
                      ],
                      "name": "kube-root-ca.crt",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=shop --force-conflicts --show-managed-fields -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.scaled <tmp>/MERGED-2/apps.v1.Deployment.shop.scaled
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.scaled
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.scaled
      @@ -1,171 +1,181 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "2"
         creationTimestamp: "<time-step-7>"
      -  generation: 3
      +  generation: 4
         managedFields:
         - apiVersion: apps/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
      +        f:template:
      +          f:spec:
      +            f:containers:
      +              k:{"name":"web"}:
      +                .: {}
      +                f:env:
      +                  k:{"name":"INJECTED"}:
      +                    .: {}
      +                    f:name: {}
      +                    f:value: {}
      +                f:name: {}
      +    manager: operator
      +    operation: Apply
      +    time: "<time-step-10>"
      +  - apiVersion: apps/v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:spec:
               f:selector: {}
               f:template:
                 f:metadata:
                   f:labels:
                     f:app: {}
                 f:spec:
                   f:containers:
                     k:{"name":"proxy"}:
                       .: {}
                       f:image: {}
                       f:name: {}
      +                f:tty: {}
                     k:{"name":"web"}:
                       .: {}
                       f:env:
                         k:{"name":"DROPPED"}:
                           .: {}
                           f:name: {}
                           f:value: {}
                         k:{"name":"PLAIN"}:
                           .: {}
                           f:name: {}
                           f:value: {}
                       f:image: {}
                       f:name: {}
                       f:volumeDevices:
                         k:{"devicePath":"/dev/a"}:
                           .: {}
                           f:devicePath: {}
                           f:name: {}
                   f:tolerations: {}
                   f:volumes:
                     k:{"name":"a1"}:
                       .: {}
                       f:name: {}
                       f:persistentVolumeClaim:
                         f:claimName: {}
      -    manager: kubectl
      -    operation: Apply
      -    time: "<time-step-7>"
      -  - apiVersion: apps/v1
      -    fieldsType: FieldsV1
      -    fieldsV1:
      -      f:spec:
      -        f:template:
      -          f:spec:
      -            f:containers:
      -              k:{"name":"web"}:
      +              k:{"name":"a2"}:
                       .: {}
      -                f:env:
      -                  k:{"name":"INJECTED"}:
      -                    .: {}
      -                    f:name: {}
      -                    f:value: {}
                       f:name: {}
      -    manager: operator
      +                f:persistentVolumeClaim:
      +                  f:claimName: {}
      +    manager: kubectl
           operation: Apply
      -    time: "<time-step-10>"
      +    time: "<time-step-13>"
         - apiVersion: apps/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:metadata:
               f:annotations:
                 .: {}
                 f:deployment.kubernetes.io/revision: {}
             f:status:
               f:conditions:
                 .: {}
                 k:{"type":"Available"}:
                   .: {}
                   f:lastTransitionTime: {}
                   f:lastUpdateTime: {}
                   f:message: {}
                   f:reason: {}
                   f:status: {}
                   f:type: {}
                 k:{"type":"Progressing"}:
                   .: {}
                   f:lastTransitionTime: {}
                   f:lastUpdateTime: {}
                   f:message: {}
                   f:reason: {}
                   f:status: {}
                   f:type: {}
               f:observedGeneration: {}
           manager: kube-controller-manager
           operation: Update
           subresource: status
           time: "<time-step-10>"
         name: scaled
         namespace: shop
         resourceVersion: "<resource-version-30>"
         uid: <uid-30>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: web
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: web
           spec:
             containers:
             - env:
               - name: DROPPED
                 value: "1"
               - name: PLAIN
      -          value: "1"
      +          value: "2"
               - name: INJECTED
                 value: "3"
      -        image: web:1
      +        image: web:2
               imagePullPolicy: IfNotPresent
               name: web
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
               volumeDevices:
               - devicePath: /dev/a
                 name: a1
             - image: proxy:1
               imagePullPolicy: IfNotPresent
               name: proxy
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
      +        tty: true
             dnsPolicy: ClusterFirst
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
             tolerations:
             - key: spot
               value: "1"
             volumes:
             - name: a1
               persistentVolumeClaim:
                 claimName: a
      +      - name: a2
      +        persistentVolumeClaim:
      +          claimName: b
       status:
         conditions:
         - lastTransitionTime: "<time-step-9>"
           lastUpdateTime: "<time-step-9>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-7>"
           lastUpdateTime: "<time-step-10>"
           message: ReplicaSet "scaled-54b894d567" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 3
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.deep <tmp>/MERGED-2/example.com.v1.Gear.shop.deep
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.deep
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.deep
      @@ -1,38 +1,38 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 1
      +  generation: 2
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               .: {}
               f:inner:
                 .: {}
                 f:parts: {}
                 f:size: {}
                 f:tags: {}
               f:other: {}
               f:size: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-13>"
         name: deep
         namespace: shop
         resourceVersion: "<resource-version-27>"
         uid: <uid-27>
       spec:
         inner:
           parts:
      +    - colour: 2
      +      name: right
           - colour: 1
             name: left
             size: 1
      -    - colour: 1
      -      name: right
           size: 1
           tags:
           - 1
      -  other: 1
      +  other: 2
         size: 1
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.field-by-key <tmp>/MERGED-2/example.com.v1.Gear.shop.field-by-key
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.field-by-key
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.field-by-key
      @@ -1,66 +1,66 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 1
      +  generation: 2
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               .: {}
      -        f:dropped: {}
               f:listeners: {}
               f:loses-its-names: {}
               f:mounts: {}
               f:nameless: {}
               f:names: {}
      +        f:new: {}
               f:second-key: {}
               f:twins: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-13>"
         name: field-by-key
         namespace: shop
         resourceVersion: "<resource-version-21>"
         uid: <uid-21>
       spec:
      -  dropped:
      -  - bundle: 1a
      -    name: a
         listeners:
      -  - bundle: 1a
      -    port: 1
         - bundle: 1b
           port: 2
      +  - bundle: 1a
      +    port: 1
         loses-its-names:
         - bundle: 1a
      -    name: a
      -  - bundle: 1b
           name: b
      +  - bundle: 1b
         mounts:
      -  - bundle: 1a
      -    mountPath: /a
         - bundle: 1b
           mountPath: /b
      +  - bundle: 1a
      +    mountPath: /a
         nameless:
         - bundle: 1a
      +  - bundle: 2
         names:
      -  - bundle: 1a
      -    name: a
         - bundle: 1b
           name: b
      -  - bundle: 1c
      -    name: dropped
      -  second-key:
      +  - bundle: 2
      +    name: new
         - bundle: 1a
           name: a
      -    port: 1
      +  new:
      +  - bundle: 2
      +    name: a
      +  second-key:
         - bundle: 1b
      -    name: b
      +    name: c
           port: 2
      +  - bundle: 2
      +    name: d
      +    port: 3
         twins:
         - bundle: 1a
           name: a
         - bundle: 1b
      -    name: a
      +    name: b
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.field-key-ignored <tmp>/MERGED-2/example.com.v1.Gear.shop.field-key-ignored
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.field-key-ignored
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.field-key-ignored
      @@ -1,28 +1,28 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 1
      +  generation: 2
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               .: {}
               f:half: {}
               f:renamed: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-13>"
         name: field-key-ignored
         namespace: shop
         resourceVersion: "<resource-version-22>"
         uid: <uid-22>
       spec:
         half:
      -  - bundle: 1a
      -    name: a
      -    port: 1
      +  - bundle: 2
      +    name: b
      +    port: 2
         renamed:
         - bundle: 1a
           name: a
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.indexes <tmp>/MERGED-2/example.com.v1.Gear.shop.indexes
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.indexes
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.indexes
      @@ -1,52 +1,48 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 1
      +  generation: 2
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               .: {}
               f:all: {}
               f:any: {}
      -        f:dropped: {}
               f:first: {}
               f:lengthened: {}
               f:padded: {}
               f:shortened: {}
               f:starred: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-13>"
         name: indexes
         namespace: shop
         resourceVersion: "<resource-version-25>"
         uid: <uid-25>
       spec:
         all:
         - - 1
         any:
         - 1
         - 1
      -  dropped:
      -  - 1
      -  - 1
      -  - 1
      +  - 2
         first:
         - 1
      -  - 1
      +  - 2
         lengthened:
      -  - 1
      +  - 2
      +  - 2
      +  - 2
         padded:
      -  - 1
      +  - 2
         - 1
         shortened:
      -  - 1
      -  - 1
      +  - 2
         - 1a
      -  - 1b
         starred:
      -  - 1
      +  - 2
         - 1
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.item-and-fields <tmp>/MERGED-2/example.com.v1.Gear.shop.item-and-fields
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.item-and-fields
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.item-and-fields
      @@ -1,27 +1,31 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 1
      +  generation: 2
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               .: {}
               f:place-of-ignored-item: {}
               f:place-of-moved-item: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-13>"
         name: item-and-fields
         namespace: shop
         resourceVersion: "<resource-version-24>"
         uid: <uid-24>
       spec:
         place-of-ignored-item:
         - name: left
           size: 1
      +  - name: other
      +    size: 2
         place-of-moved-item:
      +  - name: other
      +    size: 2
         - name: right
           size: 1
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.item-by-name <tmp>/MERGED-2/example.com.v1.Gear.shop.item-by-name
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.item-by-name
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.item-by-name
      @@ -1,51 +1,55 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 1
      +  generation: 2
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               .: {}
               f:added: {}
               f:changed: {}
               f:dropped: {}
      +        f:empty-list-added: {}
      +        f:list-added: {}
               f:list-dropped: {}
               f:list-nulled: {}
      -        f:list-without-it-dropped: {}
      +        f:null-added: {}
      +        f:word-added: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-13>"
         name: item-by-name
         namespace: shop
         resourceVersion: "<resource-version-23>"
         uid: <uid-23>
       spec:
         added:
         - name: right
      -    size: 1
      +    size: 2
         changed:
      -  - name: left
      -    size: 1
         - name: right
      +    size: 2
      +  - name: left
           size: 1
         dropped:
         - name: first
      -    size: 1
      +    size: 2
         - name: left
           size: 1
         - name: right
      -    size: 1
      +    size: 2
      +  empty-list-added: []
      +  list-added:
      +  - name: right
      +    size: 2
         list-dropped:
         - name: left
           size: 1
      -  - name: right
      -    size: 1
         list-nulled:
         - name: left
           size: 1
      -  list-without-it-dropped:
      -  - name: right
      -    size: 1
      +  null-added: null
      +  word-added: left
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.map-becomes-a-word <tmp>/MERGED-2/example.com.v1.Gear.shop.map-becomes-a-word
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.map-becomes-a-word
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.map-becomes-a-word
      @@ -1,26 +1,21 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 1
      +  generation: 2
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               .: {}
      -        f:limits:
      -          .: {}
      -          f:cpu: {}
      -          f:memory: {}
      +        f:limits: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-13>"
         name: map-becomes-a-word
         namespace: shop
         resourceVersion: "<resource-version-14>"
         uid: <uid-14>
       spec:
      -  limits:
      -    cpu: 1
      -    memory: 1
      +  limits: none
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.map-dropped <tmp>/MERGED-2/example.com.v1.Gear.shop.map-dropped
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.map-dropped
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.map-dropped
      @@ -1,26 +1,26 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 1
      +  generation: 2
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               .: {}
               f:limits:
                 .: {}
                 f:cpu: {}
      -          f:memory: {}
      +        f:size: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-13>"
         name: map-dropped
         namespace: shop
         resourceVersion: "<resource-version-12>"
         uid: <uid-12>
       spec:
         limits:
           cpu: 1
      -    memory: 1
      +  size: 2
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.map-held <tmp>/MERGED-2/example.com.v1.Gear.shop.map-held
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.map-held
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.map-held
      @@ -1,26 +1,26 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 1
      +  generation: 2
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               .: {}
               f:limits:
                 .: {}
                 f:cpu: {}
                 f:memory: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-13>"
         name: map-held
         namespace: shop
         resourceVersion: "<resource-version-8>"
         uid: <uid-8>
       spec:
         limits:
           cpu: 1
      -    memory: 1
      +    memory: 2
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.map-new <tmp>/MERGED-2/example.com.v1.Gear.shop.map-new
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.map-new
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.map-new
      @@ -1,21 +1,21 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 1
      +  generation: 2
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               .: {}
               f:size: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-13>"
         name: map-new
         namespace: shop
         resourceVersion: "<resource-version-15>"
         uid: <uid-15>
       spec:
      -  size: 1
      +  size: 2
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.map-new-and-empty <tmp>/MERGED-2/example.com.v1.Gear.shop.map-new-and-empty
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.map-new-and-empty
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.map-new-and-empty
      @@ -1,21 +1,23 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 1
      +  generation: 2
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               .: {}
      +        f:limits: {}
               f:size: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-13>"
         name: map-new-and-empty
         namespace: shop
         resourceVersion: "<resource-version-16>"
         uid: <uid-16>
       spec:
      -  size: 1
      +  limits: {}
      +  size: 2
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.map-nulled <tmp>/MERGED-2/example.com.v1.Gear.shop.map-nulled
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.map-nulled
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.map-nulled
      @@ -1,26 +1,24 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 1
      +  generation: 2
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               .: {}
               f:limits:
                 .: {}
                 f:cpu: {}
      -          f:memory: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-13>"
         name: map-nulled
         namespace: shop
         resourceVersion: "<resource-version-13>"
         uid: <uid-13>
       spec:
         limits:
           cpu: 1
      -    memory: 1
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.map-of-the-operator <tmp>/MERGED-2/example.com.v1.Gear.shop.map-of-the-operator
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.map-of-the-operator
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.map-of-the-operator
      @@ -1,34 +1,34 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 2
      +  generation: 3
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               .: {}
      -        f:size: {}
      -    manager: kubectl
      +        f:limits:
      +          .: {}
      +          f:cpu: {}
      +    manager: operator
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-10>"
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               .: {}
      -        f:limits:
      -          .: {}
      -          f:cpu: {}
      -    manager: operator
      +        f:size: {}
      +    manager: kubectl
           operation: Apply
      -    time: "<time-step-10>"
      +    time: "<time-step-13>"
         name: map-of-the-operator
         namespace: shop
         resourceVersion: "<resource-version-11>"
         uid: <uid-11>
       spec:
         limits:
           cpu: 3
      -  size: 1
      +  size: 2
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.map-taken <tmp>/MERGED-2/example.com.v1.Gear.shop.map-taken
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.map-taken
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.map-taken
      @@ -1,36 +1,36 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 2
      +  generation: 3
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               .: {}
               f:limits:
                 .: {}
      -          f:memory: {}
      -    manager: kubectl
      +          f:cpu: {}
      +    manager: operator
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-10>"
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               .: {}
               f:limits:
                 .: {}
      -          f:cpu: {}
      -    manager: operator
      +          f:memory: {}
      +    manager: kubectl
           operation: Apply
      -    time: "<time-step-10>"
      +    time: "<time-step-13>"
         name: map-taken
         namespace: shop
         resourceVersion: "<resource-version-9>"
         uid: <uid-9>
       spec:
         limits:
           cpu: 3
      -    memory: 1
      +    memory: 2
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.map-taken-and-emptied <tmp>/MERGED-2/example.com.v1.Gear.shop.map-taken-and-emptied
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.map-taken-and-emptied
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.map-taken-and-emptied
      @@ -1,36 +1,33 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 2
      +  generation: 3
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               .: {}
               f:limits:
                 .: {}
      -          f:memory: {}
      -    manager: kubectl
      +          f:cpu: {}
      +    manager: operator
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-10>"
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               .: {}
      -        f:limits:
      -          .: {}
      -          f:cpu: {}
      -    manager: operator
      +        f:limits: {}
      +    manager: kubectl
           operation: Apply
      -    time: "<time-step-10>"
      +    time: "<time-step-13>"
         name: map-taken-and-emptied
         namespace: shop
         resourceVersion: "<resource-version-10>"
         uid: <uid-10>
       spec:
         limits:
           cpu: 3
      -    memory: 1
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.map-without-managed-fields <tmp>/MERGED-2/example.com.v1.Gear.shop.map-without-managed-fields
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.map-without-managed-fields
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.map-without-managed-fields
      @@ -1,13 +1,37 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 1
      +  generation: 2
      +  managedFields:
      +  - apiVersion: example.com/v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:spec:
      +        .: {}
      +        f:limits:
      +          .: {}
      +          f:cpu: {}
      +          f:memory: {}
      +    manager: kubectl
      +    operation: Apply
      +    time: "<time-step-13>"
      +  - apiVersion: example.com/v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:spec:
      +        .: {}
      +        f:limits:
      +          .: {}
      +          f:cpu: {}
      +    manager: before-first-apply
      +    operation: Update
      +    time: "<time-step-13>"
         name: map-without-managed-fields
         namespace: shop
         resourceVersion: "<resource-version-17>"
         uid: <uid-17>
       spec:
         limits:
           cpu: 1
      -    memory: 1
      +    memory: 2
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.named-by-no-entry <tmp>/MERGED-2/example.com.v1.Gear.shop.named-by-no-entry
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.named-by-no-entry
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.named-by-no-entry
      @@ -0,0 +1,25 @@
      +apiVersion: example.com/v1
      +kind: Gear
      +metadata:
      +  creationTimestamp: "<time-step-13>"
      +  generation: 1
      +  managedFields:
      +  - apiVersion: example.com/v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:spec:
      +        .: {}
      +        f:limits:
      +          .: {}
      +          f:cpu: {}
      +          f:memory: {}
      +    manager: kubectl
      +    operation: Apply
      +    time: "<time-step-13>"
      +  name: named-by-no-entry
      +  namespace: shop
      +  uid: <uid-38>
      +spec:
      +  limits:
      +    cpu: 2
      +    memory: 2
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.row-names <tmp>/MERGED-2/example.com.v1.Gear.shop.row-names
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.row-names
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.row-names
      @@ -1,70 +1,70 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 1
      +  generation: 2
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               .: {}
               f:ids: {}
               f:odd: {}
               f:pod:
                 .: {}
                 f:ports: {}
               f:ports: {}
               f:twins: {}
               f:values: {}
               f:volumeMounts: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-13>"
         name: row-names
         namespace: shop
         resourceVersion: "<resource-version-28>"
         uid: <uid-28>
       spec:
         ids:
         - a: 1
           id: b
           name: x
         odd:
         - a: 1
      -    name: a
      -  - a: 1
           name: a b
      +  - a: 2
      +    name: a
         pod:
           ports:
           - a: 1
             containerPort: 81
      -    - a: 1
      -      containerPort: 81
             protocol: UDP
      +    - a: 2
      +      containerPort: 81
         ports:
      -  - a: 1
      +  - a: 2
           port: 80
      +    protocol: UDP
         - a: 1
           port: 80
      -    protocol: UDP
         twins:
      -  - a: 1
      +  - a: 2
           name: x
         - a: 1
           name: x
         values:
      -  - a: 1
      +  - a: 2
           id: a
           value: b
         - a: 1
           id: b
      -  - a: 1
      +  - a: 2
           id: b
         volumeMounts:
         - a: 1
      -    mountPath: /a
      -    name: x
      -  - a: 1
           mountPath: /b
           name: x
      +  - a: 2
      +    mountPath: /a
      +    name: x
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.whole-new-and-empty <tmp>/MERGED-2/example.com.v1.Gear.shop.whole-new-and-empty
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.whole-new-and-empty
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.whole-new-and-empty
      @@ -1,21 +1,21 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 1
      +  generation: 2
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               .: {}
               f:size: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-13>"
         name: whole-new-and-empty
         namespace: shop
         resourceVersion: "<resource-version-18>"
         uid: <uid-18>
       spec:
      -  size: 1
      +  size: 2
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.wildcards <tmp>/MERGED-2/example.com.v1.Gear.shop.wildcards
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.wildcards
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.wildcards
      @@ -1,40 +1,40 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 1
      +  generation: 2
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               .: {}
               f:0: {}
               f:keys:
                 .: {}
                 f:[b]: {}
                 f:a?: {}
                 f:ax: {}
                 f:b: {}
                 f:cx: {}
               f:parts: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-13>"
         name: wildcards
         namespace: shop
         resourceVersion: "<resource-version-26>"
         uid: <uid-26>
       spec:
         "0": 1
         keys:
           '[b]': 1
           a?: 1
      -    ax: 1
      -    b: 1
      +    ax: 2
      +    b: 2
           cx: 1
         parts:
         - name: sidecar
           size: 1
         - name: main
      -    size: 1
      +    size: 2
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Rack.shop.keyed <tmp>/MERGED-2/example.com.v1.Rack.shop.keyed
      --- <tmp>/LIVE-1/example.com.v1.Rack.shop.keyed
      +++ <tmp>/MERGED-2/example.com.v1.Rack.shop.keyed
      @@ -1,87 +1,87 @@
       apiVersion: example.com/v1
       kind: Rack
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 2
      +  generation: 3
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:bays:
      -          k:{"slot":1,"zone":"east"}:
      +          k:{"slot":4,"zone":"east"}:
                   .: {}
                   f:load: {}
                   f:slot: {}
                   f:zone: {}
      -          k:{"slot":1,"zone":"west"}:
      +          k:{"slot":5,"zone":"east"}:
                   .: {}
                   f:load: {}
                   f:slot: {}
                   f:zone: {}
      -          k:{"slot":2,"zone":"far west"}:
      +        f:tags:
      +          v:"b": {}
      +    manager: operator
      +    operation: Apply
      +    time: "<time-step-10>"
      +  - apiVersion: example.com/v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:spec:
      +        f:bays:
      +          k:{"slot":1,"zone":"east"}:
                   .: {}
                   f:load: {}
                   f:slot: {}
                   f:zone: {}
      -          k:{"slot":3,"zone":"east"}:
      +          k:{"slot":1,"zone":"west"}:
                   .: {}
                   f:load: {}
                   f:slot: {}
                   f:zone: {}
      -          k:{"slot":5,"zone":"east"}:
      +          k:{"slot":2,"zone":"far west"}:
                   .: {}
      +            f:load: {}
                   f:slot: {}
                   f:zone: {}
      -        f:tags:
      -          v:"a": {}
      -    manager: kubectl
      -    operation: Apply
      -    time: "<time-step-7>"
      -  - apiVersion: example.com/v1
      -    fieldsType: FieldsV1
      -    fieldsV1:
      -      f:spec:
      -        f:bays:
      -          k:{"slot":4,"zone":"east"}:
      +          k:{"slot":3,"zone":"east"}:
                   .: {}
                   f:load: {}
                   f:slot: {}
                   f:zone: {}
                 k:{"slot":5,"zone":"east"}:
                   .: {}
      -            f:load: {}
                   f:slot: {}
                   f:zone: {}
               f:tags:
      -          v:"b": {}
      -    manager: operator
      +          v:"a": {}
      +    manager: kubectl
           operation: Apply
      -    time: "<time-step-10>"
      +    time: "<time-step-13>"
         name: keyed
         namespace: shop
         resourceVersion: "<resource-version-29>"
         uid: <uid-29>
       spec:
         bays:
      -  - load: 1
      -    slot: 1
      +  - load: 3
      +    slot: 4
           zone: east
      +  - load: 2
      +    slot: 1
      +    zone: west
         - load: 1
           slot: 2
           zone: far west
         - load: 1
           slot: 3
           zone: east
      -  - load: 3
      -    slot: 4
      +  - load: 1
      +    slot: 1
           zone: east
         - load: 3
           slot: 5
           zone: east
      -  - load: 1
      -    slot: 1
      -    zone: west
         tags:
         - a
         - b
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.annotations-that-steer <tmp>/MERGED-2/v1.ConfigMap.shop.annotations-that-steer
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.annotations-that-steer
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.annotations-that-steer
      @@ -1,32 +1,32 @@
       apiVersion: v1
       data:
      -  helm.sh: "1"
      +  helm.sh: "2"
       kind: ConfigMap
       metadata:
         annotations:
      -    helm.sh/a: "1"
      -    meta.helm.sh/a: "1"
      +    helm.sh/a: "2"
      +    meta.helm.sh/a: "2"
           plain: "1"
      -    postrenderer.helm.sh/a: "1"
      -    sluiceway.dev/a: "1"
      +    postrenderer.helm.sh/a: "2"
      +    sluiceway.dev/a: "2"
         creationTimestamp: "<time-step-7>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
               f:helm.sh: {}
             f:metadata:
               f:annotations:
                 f:helm.sh/a: {}
                 f:meta.helm.sh/a: {}
                 f:plain: {}
                 f:postrenderer.helm.sh/a: {}
                 f:sluiceway.dev/a: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-13>"
         name: annotations-that-steer
         namespace: shop
         resourceVersion: "<resource-version-32>"
         uid: <uid-32>
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.applied-client-side <tmp>/MERGED-2/v1.ConfigMap.shop.applied-client-side
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.applied-client-side
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.applied-client-side
      @@ -1,29 +1,39 @@
       apiVersion: v1
       data:
         ignored: "1"
      -  plain: "1"
      +  plain: "2"
       kind: ConfigMap
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","data":{"ignored":"1","plain":"1"},"kind":"ConfigMap","metadata":{"annotations":{},"name":"applied-client-side","namespace":"shop"}}
      +      {"apiVersion":"v1","data":{"ignored":"1","plain":"2"},"kind":"ConfigMap","metadata":{"annotations":{},"name":"applied-client-side","namespace":"shop"}}
         creationTimestamp: "<time-step-8>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
      -        .: {}
               f:ignored: {}
               f:plain: {}
             f:metadata:
      +        f:annotations: {}
      +    manager: kubectl
      +    operation: Apply
      +    time: "<time-step-13>"
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:data:
      +        .: {}
      +        f:ignored: {}
      +      f:metadata:
               f:annotations:
                 .: {}
                 f:kubectl.kubernetes.io/last-applied-configuration: {}
           manager: kubectl-client-side-apply
           operation: Update
           time: "<time-step-8>"
         name: applied-client-side
         namespace: shop
         resourceVersion: "<resource-version-33>"
         uid: <uid-33>
      diff -N -U1000000 <tmp>/LIVE-1/v1.Secret.shop.all-ignored <tmp>/MERGED-2/v1.Secret.shop.all-ignored
      --- <tmp>/LIVE-1/v1.Secret.shop.all-ignored
      +++ <tmp>/MERGED-2/v1.Secret.shop.all-ignored
      @@ -1,22 +1,22 @@
       apiVersion: v1
       data:
         ignored: '***'
         seeded: '***'
       kind: Secret
       metadata:
         creationTimestamp: "<time-step-7>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
      -      f:stringData:
      +      f:data:
               f:ignored: {}
               f:seeded: {}
           manager: kubectl
           operation: Apply
           time: "<time-step-7>"
         name: all-ignored
         namespace: shop
         resourceVersion: "<resource-version-34>"
         uid: <uid-34>
       type: Opaque
      diff -N -U1000000 <tmp>/LIVE-1/v1.Secret.shop.none-ignored <tmp>/MERGED-2/v1.Secret.shop.none-ignored
      --- <tmp>/LIVE-1/v1.Secret.shop.none-ignored
      +++ <tmp>/MERGED-2/v1.Secret.shop.none-ignored
      @@ -1,20 +1,20 @@
       apiVersion: v1
       data:
      -  plain: '*** (before)'
      +  plain: '*** (after)'
       kind: Secret
       metadata:
         creationTimestamp: "<time-step-7>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:stringData:
               f:plain: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-13>"
         name: none-ignored
         namespace: shop
         resourceVersion: "<resource-version-36>"
         uid: <uid-36>
       type: Opaque
      diff -N -U1000000 <tmp>/LIVE-1/v1.Secret.shop.rotated <tmp>/MERGED-2/v1.Secret.shop.rotated
      --- <tmp>/LIVE-1/v1.Secret.shop.rotated
      +++ <tmp>/MERGED-2/v1.Secret.shop.rotated
      @@ -1,31 +1,34 @@
       apiVersion: v1
       data:
         added: '***'
         ignored: '***'
      +  plain: '***'
         seeded: '***'
       kind: Secret
       metadata:
         creationTimestamp: "<time-step-7>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
      -      f:stringData:
      -        f:ignored: {}
      -        f:seeded: {}
      -    manager: kubectl
      +      f:data:
      +        f:added: {}
      +    manager: operator
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-10>"
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
      -        f:added: {}
      -    manager: operator
      +        f:ignored: {}
      +        f:seeded: {}
      +      f:stringData:
      +        f:plain: {}
      +    manager: kubectl
           operation: Apply
      -    time: "<time-step-10>"
      +    time: "<time-step-13>"
         name: rotated
         namespace: shop
         resourceVersion: "<resource-version-37>"
         uid: <uid-37>
       type: Opaque
      diff -N -U1000000 <tmp>/LIVE-1/v1.Secret.shop.some-ignored <tmp>/MERGED-2/v1.Secret.shop.some-ignored
      --- <tmp>/LIVE-1/v1.Secret.shop.some-ignored
      +++ <tmp>/MERGED-2/v1.Secret.shop.some-ignored
      @@ -1,27 +1,27 @@
       apiVersion: v1
       data:
         ignored: '***'
      -  other: '*** (before)'
      -  plain: '*** (before)'
      +  other: '*** (after)'
      +  plain: '*** (after)'
         seeded: '***'
       kind: Secret
       metadata:
         creationTimestamp: "<time-step-7>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
      +        f:ignored: {}
               f:other: {}
               f:seeded: {}
             f:stringData:
      -        f:ignored: {}
               f:plain: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-13>"
         name: some-ignored
         namespace: shop
         resourceVersion: "<resource-version-35>"
         uid: <uid-35>
       type: Opaque

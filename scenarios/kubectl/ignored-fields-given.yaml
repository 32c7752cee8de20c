description: >-
  What kubectl is given of objects with ignored fields: a value that the stack holds is stated as it is live, and one
  that others hold is left out. Each object is named after its case. Values 1 are live, 2 the code's, 3 an operator's.
example: kubernetes-basic
repository: octo-org/shop
showInputs: true
stacks:
  - path: main.yaml
    tool: kubectl
    options:
      namespace: shop
      ignoreDifferences:
        - {kind: Gear, name: 'map-*', paths: [spec.limits.cpu]}
        - {kind: Gear, name: 'whole-*', paths: [spec.limits]}
        - {kind: Gear, name: 'field-*', paths: ['spec.*[*].bundle']}
        - {kind: Gear, name: field-key-ignored, paths: ['spec.renamed[*].name', 'spec.half[*].name']}
        - {kind: Gear, name: 'item-*', paths: ['spec.*[left]']}
        - {kind: Gear, name: item-and-fields, paths: ['spec.*[*].name', 'spec.*[right].size']}
        - {kind: Gear, name: indexes, paths: ['spec.padded[01]', 'spec.first[0]', 'spec.*[2]', 'spec.starred[1*]', 'spec.any.*', 'spec.all[*][*]']}
        - {kind: Gear, name: wildcards, paths: ['spec.parts[side*]', 'spec.keys["a?"]', 'spec.keys["[b]"]', 'spec.keys.c*', 'spec["0"]', '0.a', data.a.b]}
        - {kind: Gear, name: deep, paths: [spec..size, 'spec..parts[left].colour', 'spec..tags[*]']}
        - {kind: Gear, name: row-names, paths: ['spec.ports[80/TCP].a', 'spec.pod.ports[81/UDP].a', 'spec.volumeMounts[/b].a', 'spec.twins[x#2].a', 'spec.odd[name="a b"].a', 'spec.values[b].a', 'spec.ids[b].a']}
        - {kind: Rack, paths: ['spec.bays[1/east].load', 'spec.bays[slot=2,zone="far west"].load', 'spec.bays[3/east]', 'spec.bays[4/east]', 'spec.bays[5/east].load', 'spec.tags[1]']}
        - {kind: Deployment, paths: [spec.replicas, 'containers[web].env[INJECTED]', 'containers[web].env[DROPPED]', 'containers[web].volumeDevices[/dev/a].name', 'containers[proxy:1].image', 'spec.template.spec.tolerations[spot].value']}
        - {kind: CronJob, paths: ['containers[web].image']}
        - {kind: ConfigMap, paths: [metadata.annotations, data.ignored]}
        - {kind: Secret, paths: [data.ignored, stringData.seeded]}
  - path: futile.yaml
    tool: kubectl
    options:
      namespace: shop
      # The first entry of each kind gets a note for each path. The second gets none: its paths match, or may later.
      ignoreDifferences:
        - {kind: CronJob, paths: ['containers[web].imag', 'containers[none]..image', 'containers[*].image.tag', schedule, spec.template, manager, spec.schedul]}
        - {kind: CronJob, paths: ['containers[none]', 'containers[3].image', 'containers[*].command', 'spec.sched*x', metadata.labels.ap, spec.jobTemplate.image, spec.scale, status]}
        - {kind: ConfigMap, paths: [spec, key, 'data[0]']}
        - {kind: ConfigMap, paths: [binaryData, immutable, data.keys, metadata.status]}
        - {kind: Secret, paths: [key, 'data["key"].below']}
        - {kind: Secret, paths: [stringData.key, immutable]}
        - {kind: Gear, paths: [size, spec.status, spec.immutable]}
        - {kind: Gear, paths: [spec.size, spec.none.below, 'spec.mixed[*].below', spec.varies.below]}
        - {kind: ServiceAccount, paths: [metadat.labels]}
        - {kind: ServiceAccount, paths: [secrets, name]}
steps:
  - write: kinds.yaml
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
  - outside: [kubectl, apply, --server-side, -f, kinds.yaml]
  - write: deployed.yaml
    text: |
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
  - write: client-side.yaml
    text: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: applied-client-side}, data: {ignored: '1', plain: '1'}}
  - write: by-operator.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - &gear {apiVersion: example.com/v1, kind: Gear, metadata: {name: map-taken}, spec: {limits: {cpu: 3}}}
      - {<<: *gear, metadata: {name: map-taken-and-emptied}}
      - {<<: *gear, metadata: {name: map-of-the-operator}}
      - {apiVersion: example.com/v1, kind: Rack, metadata: {name: keyed}, spec: {tags: [b], bays: [{zone: east, slot: 4, load: 3}, {zone: east, slot: 5, load: 3}]}}
      - {apiVersion: apps/v1, kind: Deployment, metadata: {name: scaled}, spec: {template: {spec: {containers: [{name: web, env: [{name: INJECTED, value: '3'}]}]}}}}
      - {apiVersion: v1, kind: Secret, metadata: {name: rotated}, data: {added: Mw==}}
  - write: futile.yaml
    text: |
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
  - outside: [kubectl, apply, --server-side, --namespace=shop, -f, deployed.yaml, -f, futile.yaml]
  - outside: [kubectl, apply, --namespace=shop, -f, client-side.yaml]
  - outside: [kubectl, scale, deployment/scaled, --namespace=shop, --replicas=0]
  - outside: [kubectl, apply, --server-side, --force-conflicts, --field-manager=operator, --validate=false, --namespace=shop, -f, by-operator.yaml]
  - outside: [kubectl, patch, gear/map-without-managed-fields, --namespace=shop, --type=merge, '--patch={"metadata": {"managedFields": [{}]}}']
  - write: main.yaml
    text: |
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
  - preview: recorded

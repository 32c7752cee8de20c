description: >-
  How a row names what changes: list items by their names, what is added or removed once, and values as showValues
  allows them, without secrets. Each object and key is named after its case.
example: kubernetes-basic
repository: octo-org/shop
showValues:
  - containers[web].image
  - containers[*].env[PLAIN].value
  - volumes[*].emptyDir.medium
  - spec..image
  - spec.scalars.*
  - spec.scalars[*]
  - spec.secrets.*
  - spec.secrets[*]
  - spec.secrets.*[*].size
  - spec.globs.part*
  - spec.globs["quoted"]
  - spec.globs["star*"]
  - spec.globs["dotted.*"]
  - spec.globs.with-dash
  - spec.globs.digits[1*]
  - spec.globs.named[left].size
  - spec.globs.shifted[0].size
  - spec.globs.mixed[0].inner[b].size
  - spec.globs.deep..size
  - spec.*..twice..size
  - spec.globs["no path
  - con*[web].workingDir
  - con*[*].imagePullPolicy
  - tolerations[spot].value
  - tolerations[0].key
  - metadata.annotations[*]
stacks:
  - {path: main.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: 'keys[4321].yaml', name: edited, tool: kubectl, options: {namespace: shop}}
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
                          items:
                            type: object
                            required: [zone, slot]
                            properties:
                              zone: {type: string}
                              slot: {type: integer}
                              name: {type: string}
                              load: {type: integer}
                              plugs:
                                type: array
                                x-kubernetes-list-type: map
                                x-kubernetes-list-map-keys: [protocol]
                                items: {type: object, required: [protocol], properties: {protocol: {type: string}, load: {type: integer}}}
  - outside: [kubectl, apply, --server-side, -f, kinds.yaml]
  - write: main.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - &gear
        apiVersion: example.com/v1
        kind: Gear
        metadata: {name: names}
        spec:
          moved: [{name: a}, {name: b}, {name: c}]
          replaced: [{name: a, size: 1}, {name: b, size: 1}]
          rewritten: [{name: a, p: 1, q: 1, r: 1, s: 1}]
          twins: [{name: a, size: 1}, {name: a, size: 2}, {name: b}]
          gets-a-twin: [{name: a, p: 1, q: 1, r: 1, s: 1}]
          odd: [{name: 1, size: 1}, {name: '2', size: 1}, {name: é b, size: 1}, {name: 'a]', size: 1}]
          one-nameless: [{name: a, size: 1}, {size: 1}]
          map-as-name: [{name: {a: b}, size: 1}]
          ports: [{port: 80, name: http, size: 1}, {port: 80, protocol: UDP, name: quic, size: 1}]
          pod:
            ports: [{containerPort: 80, size: 1}]
            volumeMounts: [{name: a, mountPath: /a, size: 1}]
            others: [{mountPath: /a, containerPort: 80, size: 1}]
          only-protocols: {ports: [{name: a, protocol: UDP, size: 1}]}
      - <<: *gear
        metadata: {name: subtrees}
        spec:
          removed-map: {a: 1, b: 1}
          removed-chain: {a: {b: 1}}
          removed-items: [{name: a, size: 1}, {name: b}]
          map-to-list: {a: 1}
          list-to-word: [a]
          word-to-map: a
          emptied: {a: 1, b: 1}
          inserted: [a, b, c]
          data: {a: 1}
        status: {phase: Old}
      - <<: *gear
        metadata: {name: values}
        spec:
          scalars: {bool: true, float: 1.5, longest: a, longer: a, lines: a, were-lines: "a\nb", to-null: a, to-map: a, removed: a, to-empty: a}
          globs:
            {partial: 1, other: 1, quoted: 1, starry: 1, star-y: 1, dotted.key: 1, with-dash: 1, digits: [1, 1],
             named: [{name: left, size: 1}, {name: 1a, size: 1}], shifted: [{name: a, size: 1}],
             mixed: [{name: a, inner: [{name: b, size: 1}, {name: c, size: 1}]}], deep: {size: 1, in: [{size: 1}], resize: 1}}
          tolerations: [{name: spot, value: 1}]
      - <<: *gear
        metadata: {name: images}
        spec:
          new-tag: {image: 'registry.example.com:5000/a-team-with-a-long-name/web:1'}
          new-name: {image: 'registry.example.com/a-team-with-a-long-name/web:1'}
          new-digest: {image: 'web@sha256:1111111111111111'}
          late-in-digest: {image: 'web@sha256:1111111111111111'}
          same-digest: {image: 'web:1@sha256:1111111111111111'}
          gets-a-digest: {image: 'web:1'}
          short-digest: {image: 'web:1@sha256:111111111111'}
          was-no-image: {image: not an image but a sentence of more than forty characters}
          was-a-number: {image: 1}
          becomes-no-image: {image: 'registry.example.com/a-team-with-a-long-name/web:1'}
          becomes-lines: {image: 'web:1'}
          removed: {image: 'registry.example.com/a-team-with-a-long-name/web@sha256:1111111111111111'}
          scalars: {like-an-image: 'registry.example.com/a-team-with-a-long-name/web:1'}
      - <<: *gear
        metadata: {name: open-secret}
        spec:
          secrets:
            {whole: a, was-secret: CANARY-credentials, in-the-cut: a, masked-into-another: a, flag: true, other-flag: false, emptied: a,
             items: [{name: CANARY-credentials, size: 1}, {name: open-secret, size: 1}, {name: plain, size: 1}, {name: CANARY-credentials in quotes, size: 1}], open-key: 1}
          image: 'web:1'
      - apiVersion: example.com/v1
        kind: Rack
        metadata: {name: merge-keys}
        spec:
          tags: [a, b]
          bays: [{zone: east, slot: 1, name: a, load: 1}, {zone: far west, slot: 1, name: b, plugs: [{protocol: UDP, load: 1}]}]
      - apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: counts-templates}
        spec:
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec:
              nodeSelector: {pool: none}
              tolerations: [{key: a, value: a}]
              volumes: [{name: cache, emptyDir: {}}]
              containers:
                - {name: web, image: 'web:1', env: [{name: PLAIN, value: a}, {name: HIDDEN, value: a}]}
      - apiVersion: v1
        kind: Secret
        metadata: {name: values, finalizers: [example.com/a], annotations: {note: a}}
        stringData: {a: CANARY-credentials, b: '(***)', c: 'true', d: 'false', e: open-secret, f: open-key}
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: cogs.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Cog, plural: cogs}
          versions:
            - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {kept: {type: object}, dropped: {type: string}}}}}
  - write: 'keys[4321].yaml'
    text: |
      apiVersion: v1
      kind: List
      items:
      - &gear
        apiVersion: example.com/v1
        kind: Gear
        metadata: {name: edited}
        spec:
          atomic: [{name: CANARY-mail, size: 1}, {name: b, size: 1}]
          moved: [a, b]
          shortened: [a, b, c]
          untouched: [a]
      - apiVersion: example.com/v1
        kind: Rack
        metadata: {name: edited}
        spec:
          tags: [a]
          bays: [{zone: dropped, slot: 1, name: a, load: 1}, {zone: CANARY-mail, slot: 1, load: 1}, {zone: east, slot: 1, load: 1}]
      # A note shows a secret name only if the address of its object does.
      - &rack {apiVersion: example.com/v1, kind: Rack, metadata: {name: open-secret}, spec: {bays: [{zone: east, slot: 1}]}}
      - {<<: *rack, metadata: {name: other-name}}
      - {apiVersion: v1, kind: Secret, metadata: {name: edited}, stringData: {a: CANARY-mail, c: open-secret, b: '4321', b: '4321'}}
  - write: client-side.yaml
    text: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: follows-the-manifest}, data: {a: one, b: one}}
  - write: by-operator.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: edited}, spec: {atomic: [{name: added}, {name: CANARY-mail, size: 3}], moved: [b, a], shortened: [b, c]}}
      - {apiVersion: example.com/v1, kind: Rack, metadata: {name: edited}, spec: {bays: [{zone: CANARY-mail, slot: 1, load: 3}, {zone: east, slot: 1, load: 3}]}}
      - &rack {apiVersion: example.com/v1, kind: Rack, metadata: {name: open-secret}, spec: {bays: [{zone: east, slot: 1, plugs: [{protocol: open-secret}]}]}}
      - {<<: *rack, metadata: {name: other-name}}
  - outside: [kubectl, apply, --server-side, --namespace=shop, -f, main.yaml, -f, 'keys[4321].yaml']
  - outside: [kubectl, apply, --namespace=shop, -f, client-side.yaml]
  - outside: [kubectl, apply, --server-side, --force-conflicts, --field-manager=colleague, --namespace=shop, -f, by-operator.yaml]
  - outside: [kubectl, patch, rack/edited, --namespace=shop, --type=json, '--patch=[{"op": "replace", "path": "/spec/bays/0/load", "value": 3}]']
  - {edit: 'keys[4321].yaml', old: '{zone: dropped, slot: 1, name: a, load: 1}, ', new: ''}
  - {edit: 'keys[4321].yaml', old: 'untouched: [a]', new: 'untouched: [b]'}
  - write: main.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - &gear
        apiVersion: example.com/v1
        kind: Gear
        metadata: {name: names}
        spec:
          moved: [{name: c}, {name: a}, {name: b}]
          replaced: [{name: d, size: 1}, {name: b, size: 1}, {name: c, size: 1}]
          rewritten: [{name: a, p: 2, q: 2, r: 2, s: 2}]
          twins: [{name: b}, {name: a, size: 2}]
          gets-a-twin: [{name: a, p: 2, q: 2, r: 2, s: 2}, {name: a, p: 1, q: 1, r: 1, s: 2}]
          odd: [{name: 1, size: 2}, {name: '2', size: 2}, {name: é b, size: 2}, {name: 'a]', size: 2}]
          one-nameless: [{name: a, size: 2}, {size: 1}]
          map-as-name: [{name: {a: b}, size: 2}]
          ports: [{port: 80, name: http, size: 2}, {port: 80, protocol: UDP, name: quic, size: 2}]
          pod:
            ports: [{containerPort: 80, size: 2}]
            volumeMounts: [{name: a, mountPath: /a, size: 2}]
            others: [{mountPath: /a, containerPort: 80, size: 2}]
          only-protocols: {ports: [{name: a, protocol: UDP, size: 2}]}
      - <<: *gear
        metadata: {name: subtrees}
        spec:
          added-map: {b: 1, a: [1, {c: 1}], d: {}}
          added-chain: {a: {b: [1]}}
          added-items: [{name: a, size: 1}, {name: b}]
          added-words: [a, b]
          added-empty: {}
          properties: {added: {type: a}}
          map-to-list: [a]
          list-to-word: a
          word-to-map: {a: 1, b: 1}
          emptied: {}
          inserted: [a, x, b, c]
          data: {a: 2}
        status: {phase: New}
      - <<: *gear
        metadata: {name: values}
        spec:
          scalars:
            {bool: false, float: 2.5, longest: '0123456789012345678901234567890123456789', longer: '01234567890123456789012345678901234567890',
             lines: "a\nb", were-lines: a, to-null: null, to-map: {a: 1}, added: a, added-null: null, to-empty: '', huge: 1.0e+100}
          globs:
            {partial: 2, other: 2, quoted: 2, starry: 2, star-y: 2, dotted.key: 2, with-dash: 2, digits: [2, 2],
             named: [{name: 1a, size: 2}, {name: left, size: 2}], shifted: [{name: b, size: 3}, {name: a, size: 2}],
             mixed: [{name: a, inner: [{name: b, size: 2}, {name: c, size: 2}]}], deep: {size: 2, in: [{size: 2}], resize: 2}}
          tolerations: [{name: spot, value: 2}]
      - <<: *gear
        metadata: {name: images}
        spec:
          new-tag: {image: 'registry.example.com:5000/a-team-with-a-long-name/web:2'}
          new-name: {image: 'registry.example.com/a-crew-with-a-long-name/web:1'}
          new-digest: {image: 'web@sha256:2222222222222222'}
          late-in-digest: {image: 'web@sha256:1111111111112222'}
          same-digest: {image: 'web:2@sha256:1111111111111111'}
          gets-a-digest: {image: 'web:1@sha256:1111111111111111'}
          short-digest: {image: 'web:2@sha256:111111111111'}
          was-no-image: {image: 'web:1'}
          was-a-number: {image: 'web:1'}
          becomes-no-image: {image: no image}
          becomes-lines: {image: "a\nb"}
          added: {image: 'registry.example.com/a-team-with-a-long-name/web@sha256:1111111111111111'}
          scalars: {like-an-image: 'registry.example.com/a-team-with-a-long-name/web:2'}
      - <<: *gear
        metadata: {name: open-secret}
        spec:
          secrets:
            {whole: CANARY-credentials, was-secret: a, across-the-cut: 'a long CANARY-credentials that is cut in two for the row', in-the-cut: 'a long value that has, where it is cut, CANARY-credentials and goes on for a while',
             masked-into-another: 'see (CANARY-credentials)', flag: false, other-flag: true, emptied: '',
             items: [{name: CANARY-credentials, size: 2}, {name: open-secret, size: 2}, {name: plain, size: 2}, {name: CANARY-credentials in quotes, size: 2}], open-key: 2}
          image: 'registry.example.com/a-CANARY-credentials-in-the-middle-of-a-long-name/web:1@sha256:1111111111111111'
      - apiVersion: example.com/v1
        kind: Rack
        metadata: {name: merge-keys}
        spec:
          tags: [b, c]
          bays: [{zone: east, slot: 2, name: a, load: 1}, {zone: far west, slot: 1, name: c, plugs: [{protocol: UDP, load: 2}]}]
      - apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: counts-templates}
        spec:
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec:
              nodeSelector: {pool: none}
              tolerations: [{key: b, value: a}]
              volumes: [{name: cache, emptyDir: {medium: Memory}}]
              containers:
                - {name: proxy, image: 'proxy:1'}
                - {name: web, image: 'web:2', workingDir: /a, imagePullPolicy: Never, env: [{name: HIDDEN, value: b}, {name: PLAIN, value: b}]}
      - apiVersion: v1
        kind: Secret
        metadata: {name: values, finalizers: [example.com/b], annotations: {note: b}, labels: {a: a, b: b}}
        stringData: {a: CANARY-credentials, b: '(***)', c: 'true', d: 'false', e: open-secret, f: open-key, g: new}
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: cogs.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Cog, plural: cogs}
          versions:
            - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {kept: {type: object, properties: {size: {type: string}}}}}}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: follows-the-manifest}, data: {a: two, b: two}}
  - preview: recorded
  - drift: recorded
    stack: 'keys[4321].yaml:edited'

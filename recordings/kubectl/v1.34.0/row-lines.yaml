format: 2
scenario: row-lines
description: 'How a row names what changes: list items by their names, what is added or removed once, and values as showValues allows them, without secrets. Each object and key is named after its case.'
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:89b2ce11e1704b38a2a895c1f2b8407807a49e55c813f71b1c20139dababbad6
scenario_digest: sha256:24fc1ccb154c06f7a0cb5f1dd2916f5c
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
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: edited}, spec: {atomic: [{name: added}, {name: CANARY-mail, size: 3}], moved: [b, a], shortened: [b, c]}}
      - {apiVersion: example.com/v1, kind: Rack, metadata: {name: edited}, spec: {bays: [{zone: CANARY-mail, slot: 1, load: 3}, {zone: east, slot: 1, load: 3}]}}
      - &rack {apiVersion: example.com/v1, kind: Rack, metadata: {name: open-secret}, spec: {bays: [{zone: east, slot: 1, plugs: [{protocol: open-secret}]}]}}
      - {<<: *rack, metadata: {name: other-name}}
    client-side.yaml: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: follows-the-manifest}, data: {a: one, b: one}}
    keys[4321].yaml: |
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
          untouched: [b]
      - apiVersion: example.com/v1
        kind: Rack
        metadata: {name: edited}
        spec:
          tags: [a]
          bays: [{zone: CANARY-mail, slot: 1, load: 1}, {zone: east, slot: 1, load: 1}]
      # A note shows a secret name only if the address of its object does.
      - &rack {apiVersion: example.com/v1, kind: Rack, metadata: {name: open-secret}, spec: {bays: [{zone: east, slot: 1}]}}
      - {<<: *rack, metadata: {name: other-name}}
      - {apiVersion: v1, kind: Secret, metadata: {name: edited}, stringData: {a: CANARY-mail, c: open-secret, b: '4321', b: '4321'}}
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
    main.yaml: |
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
    sluiceway.yaml: |
      stacks:
      - path: main.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: keys[4321].yaml
        name: edited
        tool: kubectl
        options:
          namespace: shop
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
    stdout: &version |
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
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff |
      W diff.go:723] Object (example.com/v1, Kind=Gear: edited) keeps changing, diffing without lock
      Error from server (Conflict): Apply failed with 3 conflicts: conflicts with "colleague":
      - .spec.atomic
      - .spec.moved
      - .spec.shortened
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "items": [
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
                                      "f:untouched": {}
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
                                      "f:atomic": {},
                                      "f:moved": {},
                                      "f:shortened": {}
                                  }
                              },
                              "manager": "colleague",
                              "operation": "Apply",
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "edited",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  },
                  "spec": {
                      "atomic": [
                          {
                              "name": "added"
                          },
                          {
                              "name": "CANARY-mail",
                              "size": 3
                          }
                      ],
                      "moved": [
                          "b",
                          "a"
                      ],
                      "shortened": [
                          "b",
                          "c"
                      ],
                      "untouched": [
                          "a"
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Rack",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 3,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:bays": {
                                          "k:{\"slot\":1,\"zone\":\"CANARY-mail\"}": {
                                              ".": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          },
                                          "k:{\"slot\":1,\"zone\":\"dropped\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          },
                                          "k:{\"slot\":1,\"zone\":\"east\"}": {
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
                                          "k:{\"slot\":1,\"zone\":\"CANARY-mail\"}": {
                                              ".": {},
                                              "f:load": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          },
                                          "k:{\"slot\":1,\"zone\":\"east\"}": {
                                              ".": {},
                                              "f:load": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "colleague",
                              "operation": "Apply",
                              "time": "<time-step-9>"
                          },
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:bays": {
                                          "k:{\"slot\":1,\"zone\":\"dropped\"}": {
                                              "f:load": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "edited",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "spec": {
                      "bays": [
                          {
                              "load": 3,
                              "name": "a",
                              "slot": 1,
                              "zone": "dropped"
                          },
                          {
                              "load": 3,
                              "slot": 1,
                              "zone": "CANARY-mail"
                          },
                          {
                              "load": 3,
                              "slot": 1,
                              "zone": "east"
                          }
                      ],
                      "tags": [
                          "a"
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
                                              "f:slot": {},
                                              "f:zone": {}
                                          }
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
                                          "k:{\"slot\":1,\"zone\":\"east\"}": {
                                              ".": {},
                                              "f:plugs": {
                                                  "k:{\"protocol\":\"open-secret\"}": {
                                                      ".": {},
                                                      "f:protocol": {}
                                                  }
                                              },
                                              "f:slot": {},
                                              "f:zone": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "colleague",
                              "operation": "Apply",
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "open-secret",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  },
                  "spec": {
                      "bays": [
                          {
                              "plugs": [
                                  {
                                      "protocol": "open-secret"
                                  }
                              ],
                              "slot": 1,
                              "zone": "east"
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
                                              "f:slot": {},
                                              "f:zone": {}
                                          }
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
                                          "k:{\"slot\":1,\"zone\":\"east\"}": {
                                              ".": {},
                                              "f:plugs": {
                                                  "k:{\"protocol\":\"open-secret\"}": {
                                                      ".": {},
                                                      "f:protocol": {}
                                                  }
                                              },
                                              "f:slot": {},
                                              "f:zone": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "colleague",
                              "operation": "Apply",
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "other-name",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  },
                  "spec": {
                      "bays": [
                          {
                              "plugs": [
                                  {
                                      "protocol": "open-secret"
                                  }
                              ],
                              "slot": 1,
                              "zone": "east"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Q0FOQVJZLW1haWw=",
                      "b": "NDMyMQ==",
                      "c": "b3Blbi1zZWNyZXQ="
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
                                      "f:a": {},
                                      "f:b": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "edited",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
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
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-6>"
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
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.edited <tmp>/MERGED-2/example.com.v1.Gear.shop.edited
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.edited
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.edited
      @@ -1,43 +1,44 @@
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
      -      f:spec:
      -        .: {}
      -        f:untouched: {}
      -    manager: kubectl
      +      f:spec: {}
      +    manager: colleague
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-9>"
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               .: {}
               f:atomic: {}
               f:moved: {}
               f:shortened: {}
      -    manager: colleague
      +        f:untouched: {}
      +    manager: kubectl
           operation: Apply
      -    time: "<time-step-9>"
      +    time: "<time-step-14>"
         name: edited
         namespace: shop
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
       spec:
         atomic:
      -  - name: added
         - name: CANARY-mail
      -    size: 3
      +    size: 1
      +  - name: b
      +    size: 1
         moved:
      -  - b
         - a
      +  - b
         shortened:
      +  - a
         - b
         - c
         untouched:
      -  - a
      +  - b
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Rack.shop.edited <tmp>/MERGED-2/example.com.v1.Rack.shop.edited
      --- <tmp>/LIVE-1/example.com.v1.Rack.shop.edited
      +++ <tmp>/MERGED-2/example.com.v1.Rack.shop.edited
      @@ -1,75 +1,56 @@
       apiVersion: example.com/v1
       kind: Rack
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 3
      +  generation: 4
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:bays:
                 k:{"slot":1,"zone":"CANARY-mail"}:
                   .: {}
                   f:slot: {}
                   f:zone: {}
      -          k:{"slot":1,"zone":"dropped"}:
      -            .: {}
      -            f:name: {}
      -            f:slot: {}
      -            f:zone: {}
                 k:{"slot":1,"zone":"east"}:
                   .: {}
                   f:slot: {}
                   f:zone: {}
      -        f:tags:
      -          v:"a": {}
      -    manager: kubectl
      +    manager: colleague
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-9>"
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:bays:
                 k:{"slot":1,"zone":"CANARY-mail"}:
                   .: {}
                   f:load: {}
                   f:slot: {}
                   f:zone: {}
                 k:{"slot":1,"zone":"east"}:
                   .: {}
                   f:load: {}
                   f:slot: {}
                   f:zone: {}
      -    manager: colleague
      +        f:tags:
      +          v:"a": {}
      +    manager: kubectl
           operation: Apply
      -    time: "<time-step-9>"
      -  - apiVersion: example.com/v1
      -    fieldsType: FieldsV1
      -    fieldsV1:
      -      f:spec:
      -        f:bays:
      -          k:{"slot":1,"zone":"dropped"}:
      -            f:load: {}
      -    manager: kubectl-patch
      -    operation: Update
      -    time: "<time-step-10>"
      +    time: "<time-step-14>"
         name: edited
         namespace: shop
         resourceVersion: "<resource-version-2>"
         uid: <uid-2>
       spec:
         bays:
      -  - load: 3
      -    name: a
      -    slot: 1
      -    zone: dropped
      -  - load: 3
      +  - load: 1
           slot: 1
           zone: CANARY-mail
      -  - load: 3
      +  - load: 1
           slot: 1
           zone: east
         tags:
         - a
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/apiextensions.k8s.io.v1.CustomResourceDefinition..cogs.example.com <tmp>/MERGED-4/apiextensions.k8s.io.v1.CustomResourceDefinition..cogs.example.com
      --- <tmp>/LIVE-3/apiextensions.k8s.io.v1.CustomResourceDefinition..cogs.example.com
      +++ <tmp>/MERGED-4/apiextensions.k8s.io.v1.CustomResourceDefinition..cogs.example.com
      @@ -1,49 +1,50 @@
       apiVersion: apiextensions.k8s.io/v1
       kind: CustomResourceDefinition
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 1
      +  generation: 2
         name: cogs.example.com
         resourceVersion: "<resource-version-7>"
         uid: <uid-7>
       spec:
         conversion:
           strategy: None
         group: example.com
         names:
           kind: Cog
           listKind: CogList
           plural: cogs
           singular: cog
         scope: Namespaced
         versions:
         - name: v1
           schema:
             openAPIV3Schema:
               properties:
      -          dropped:
      -            type: string
                 kept:
      +            properties:
      +              size:
      +                type: string
                   type: object
               type: object
           served: true
           storage: true
       status:
         acceptedNames:
           kind: Cog
           listKind: CogList
           plural: cogs
           singular: cog
         conditions:
         - lastTransitionTime: "<time-step-7>"
           message: no conflicts found
           reason: NoConflicts
           status: "True"
           type: NamesAccepted
         - lastTransitionTime: "<time-step-7>"
           message: the initial names have been accepted
           reason: InitialNamesAccepted
           status: "True"
           type: Established
         storedVersions:
         - v1
      diff -N -U1000000 <tmp>/LIVE-3/apps.v1.DaemonSet.shop.counts-templates <tmp>/MERGED-4/apps.v1.DaemonSet.shop.counts-templates
      --- <tmp>/LIVE-3/apps.v1.DaemonSet.shop.counts-templates
      +++ <tmp>/MERGED-4/apps.v1.DaemonSet.shop.counts-templates
      @@ -1,57 +1,65 @@
       apiVersion: apps/v1
       kind: DaemonSet
       metadata:
         annotations:
      -    deprecated.daemonset.template.generation: "1"
      +    deprecated.daemonset.template.generation: "2"
         creationTimestamp: "<time-step-7>"
      -  generation: 1
      +  generation: 2
         name: counts-templates
         namespace: shop
         resourceVersion: "<resource-version-8>"
         uid: <uid-8>
       spec:
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: web
         template:
           metadata:
             labels:
               app: web
           spec:
             containers:
      +      - image: proxy:1
      +        imagePullPolicy: IfNotPresent
      +        name: proxy
      +        resources: {}
      +        terminationMessagePath: /dev/termination-log
      +        terminationMessagePolicy: File
             - env:
      -        - name: PLAIN
      -          value: a
               - name: HIDDEN
      -          value: a
      -        image: web:1
      -        imagePullPolicy: IfNotPresent
      +          value: b
      +        - name: PLAIN
      +          value: b
      +        image: web:2
      +        imagePullPolicy: Never
               name: web
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
      +        workingDir: /a
             dnsPolicy: ClusterFirst
             nodeSelector:
               pool: none
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
             tolerations:
      -      - key: a
      +      - key: b
               value: a
             volumes:
      -      - emptyDir: {}
      +      - emptyDir:
      +          medium: Memory
               name: cache
         updateStrategy:
           rollingUpdate:
             maxSurge: 0
             maxUnavailable: 1
           type: RollingUpdate
       status:
         currentNumberScheduled: 0
         desiredNumberScheduled: 0
         numberMisscheduled: 0
         numberReady: 0
         observedGeneration: 1
      diff -N -U1000000 <tmp>/LIVE-3/example.com.v1.Gear.shop.images <tmp>/MERGED-4/example.com.v1.Gear.shop.images
      --- <tmp>/LIVE-3/example.com.v1.Gear.shop.images
      +++ <tmp>/MERGED-4/example.com.v1.Gear.shop.images
      @@ -1,36 +1,38 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 1
      +  generation: 2
         name: images
         namespace: shop
         resourceVersion: "<resource-version-9>"
         uid: <uid-9>
       spec:
      +  added:
      +    image: registry.example.com/a-team-with-a-long-name/web@sha256:1111111111111111
         becomes-lines:
      -    image: web:1
      +    image: |-
      +      a
      +      b
         becomes-no-image:
      -    image: registry.example.com/a-team-with-a-long-name/web:1
      +    image: no image
         gets-a-digest:
      -    image: web:1
      +    image: web:1@sha256:1111111111111111
         late-in-digest:
      -    image: web@sha256:1111111111111111
      +    image: web@sha256:1111111111112222
         new-digest:
      -    image: web@sha256:1111111111111111
      +    image: web@sha256:2222222222222222
         new-name:
      -    image: registry.example.com/a-team-with-a-long-name/web:1
      +    image: registry.example.com/a-crew-with-a-long-name/web:1
         new-tag:
      -    image: registry.example.com:5000/a-team-with-a-long-name/web:1
      -  removed:
      -    image: registry.example.com/a-team-with-a-long-name/web@sha256:1111111111111111
      +    image: registry.example.com:5000/a-team-with-a-long-name/web:2
         same-digest:
      -    image: web:1@sha256:1111111111111111
      +    image: web:2@sha256:1111111111111111
         scalars:
      -    like-an-image: registry.example.com/a-team-with-a-long-name/web:1
      +    like-an-image: registry.example.com/a-team-with-a-long-name/web:2
         short-digest:
      -    image: web:1@sha256:111111111111
      +    image: web:2@sha256:111111111111
         was-a-number:
      -    image: 1
      +    image: web:1
         was-no-image:
      -    image: not an image but a sentence of more than forty characters
      +    image: web:1
      diff -N -U1000000 <tmp>/LIVE-3/example.com.v1.Gear.shop.names <tmp>/MERGED-4/example.com.v1.Gear.shop.names
      --- <tmp>/LIVE-3/example.com.v1.Gear.shop.names
      +++ <tmp>/MERGED-4/example.com.v1.Gear.shop.names
      @@ -1,79 +1,84 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 1
      +  generation: 2
         name: names
         namespace: shop
         resourceVersion: "<resource-version-10>"
         uid: <uid-10>
       spec:
         gets-a-twin:
         - name: a
      +    p: 2
      +    q: 2
      +    r: 2
      +    s: 2
      +  - name: a
           p: 1
           q: 1
           r: 1
      -    s: 1
      +    s: 2
         map-as-name:
         - name:
             a: b
      -    size: 1
      +    size: 2
         moved:
      +  - name: c
         - name: a
         - name: b
      -  - name: c
         odd:
         - name: 1
      -    size: 1
      +    size: 2
         - name: "2"
      -    size: 1
      +    size: 2
         - name: é b
      -    size: 1
      +    size: 2
         - name: a]
      -    size: 1
      +    size: 2
         one-nameless:
         - name: a
      -    size: 1
      +    size: 2
         - size: 1
         only-protocols:
           ports:
           - name: a
             protocol: UDP
      -      size: 1
      +      size: 2
         pod:
           others:
           - containerPort: 80
             mountPath: /a
      -      size: 1
      +      size: 2
           ports:
           - containerPort: 80
      -      size: 1
      +      size: 2
           volumeMounts:
           - mountPath: /a
             name: a
      -      size: 1
      +      size: 2
         ports:
         - name: http
           port: 80
      -    size: 1
      +    size: 2
         - name: quic
           port: 80
           protocol: UDP
      -    size: 1
      +    size: 2
         replaced:
      -  - name: a
      +  - name: d
           size: 1
         - name: b
           size: 1
      +  - name: c
      +    size: 1
         rewritten:
         - name: a
      -    p: 1
      -    q: 1
      -    r: 1
      -    s: 1
      +    p: 2
      +    q: 2
      +    r: 2
      +    s: 2
         twins:
      -  - name: a
      -    size: 1
      +  - name: b
         - name: a
           size: 2
      -  - name: b
      diff -N -U1000000 <tmp>/LIVE-3/example.com.v1.Gear.shop.open-secret <tmp>/MERGED-4/example.com.v1.Gear.shop.open-secret
      --- <tmp>/LIVE-3/example.com.v1.Gear.shop.open-secret
      +++ <tmp>/MERGED-4/example.com.v1.Gear.shop.open-secret
      @@ -1,29 +1,31 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 1
      +  generation: 2
         name: open-secret
         namespace: shop
         resourceVersion: "<resource-version-11>"
         uid: <uid-11>
       spec:
      -  image: web:1
      +  image: registry.example.com/a-CANARY-credentials-in-the-middle-of-a-long-name/web:1@sha256:1111111111111111
         secrets:
      -    emptied: a
      -    flag: true
      -    in-the-cut: a
      +    across-the-cut: a long CANARY-credentials that is cut in two for the row
      +    emptied: ""
      +    flag: false
      +    in-the-cut: a long value that has, where it is cut, CANARY-credentials and goes
      +      on for a while
           items:
           - name: CANARY-credentials
      -      size: 1
      +      size: 2
           - name: open-secret
      -      size: 1
      +      size: 2
           - name: plain
      -      size: 1
      +      size: 2
           - name: CANARY-credentials in quotes
      -      size: 1
      -    masked-into-another: a
      -    open-key: 1
      -    other-flag: false
      -    was-secret: CANARY-credentials
      -    whole: a
      +      size: 2
      +    masked-into-another: see (CANARY-credentials)
      +    open-key: 2
      +    other-flag: true
      +    was-secret: a
      +    whole: CANARY-credentials
      diff -N -U1000000 <tmp>/LIVE-3/example.com.v1.Gear.shop.subtrees <tmp>/MERGED-4/example.com.v1.Gear.shop.subtrees
      --- <tmp>/LIVE-3/example.com.v1.Gear.shop.subtrees
      +++ <tmp>/MERGED-4/example.com.v1.Gear.shop.subtrees
      @@ -1,36 +1,47 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 1
      +  generation: 2
         name: subtrees
         namespace: shop
         resourceVersion: "<resource-version-12>"
         uid: <uid-12>
       spec:
      -  data:
      -    a: 1
      -  emptied:
      -    a: 1
      +  added-chain:
      +    a:
      +      b:
      +      - 1
      +  added-empty: {}
      +  added-items:
      +  - name: a
      +    size: 1
      +  - name: b
      +  added-map:
      +    a:
      +    - 1
      +    - c: 1
           b: 1
      +    d: {}
      +  added-words:
      +  - a
      +  - b
      +  data:
      +    a: 2
      +  emptied: null
         inserted:
         - a
      +  - x
         - b
         - c
      -  list-to-word:
      -  - a
      +  list-to-word: a
         map-to-list:
      -    a: 1
      -  removed-chain:
      -    a:
      -      b: 1
      -  removed-items:
      -  - name: a
      -    size: 1
      -  - name: b
      -  removed-map:
      +  - a
      +  properties:
      +    added:
      +      type: a
      +  word-to-map:
           a: 1
           b: 1
      -  word-to-map: a
       status:
      -  phase: Old
      +  phase: New
      diff -N -U1000000 <tmp>/LIVE-3/example.com.v1.Gear.shop.values <tmp>/MERGED-4/example.com.v1.Gear.shop.values
      --- <tmp>/LIVE-3/example.com.v1.Gear.shop.values
      +++ <tmp>/MERGED-4/example.com.v1.Gear.shop.values
      @@ -1,57 +1,62 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 1
      +  generation: 2
         name: values
         namespace: shop
         resourceVersion: "<resource-version-13>"
         uid: <uid-13>
       spec:
         globs:
           deep:
             in:
      -      - size: 1
      -      resize: 1
      -      size: 1
      +      - size: 2
      +      resize: 2
      +      size: 2
           digits:
      -    - 1
      -    - 1
      -    dotted.key: 1
      +    - 2
      +    - 2
      +    dotted.key: 2
           mixed:
           - inner:
             - name: b
      -        size: 1
      +        size: 2
             - name: c
      -        size: 1
      +        size: 2
             name: a
           named:
      -    - name: left
      -      size: 1
           - name: 1a
      -      size: 1
      -    other: 1
      -    partial: 1
      -    quoted: 1
      +      size: 2
      +    - name: left
      +      size: 2
      +    other: 2
      +    partial: 2
      +    quoted: 2
           shifted:
      +    - name: b
      +      size: 3
           - name: a
      -      size: 1
      -    star-y: 1
      -    starry: 1
      -    with-dash: 1
      +      size: 2
      +    star-y: 2
      +    starry: 2
      +    with-dash: 2
         scalars:
      -    bool: true
      -    float: 1.5
      -    lines: a
      -    longer: a
      -    longest: a
      -    removed: a
      -    to-empty: a
      -    to-map: a
      -    to-null: a
      -    were-lines: |-
      +    added: a
      +    added-null: null
      +    bool: false
      +    float: 2.5
      +    huge: 1e+100
      +    lines: |-
             a
             b
      +    longer: "01234567890123456789012345678901234567890"
      +    longest: "0123456789012345678901234567890123456789"
      +    to-empty: ""
      +    to-map:
      +      a: 1
      +    to-null: null
      +    were-lines: a
         tolerations:
         - name: spot
      -    value: 1
      +    value: 2
      diff -N -U1000000 <tmp>/LIVE-3/example.com.v1.Rack.shop.merge-keys <tmp>/MERGED-4/example.com.v1.Rack.shop.merge-keys
      --- <tmp>/LIVE-3/example.com.v1.Rack.shop.merge-keys
      +++ <tmp>/MERGED-4/example.com.v1.Rack.shop.merge-keys
      @@ -1,24 +1,24 @@
       apiVersion: example.com/v1
       kind: Rack
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 1
      +  generation: 2
         name: merge-keys
         namespace: shop
         resourceVersion: "<resource-version-14>"
         uid: <uid-14>
       spec:
         bays:
         - load: 1
           name: a
      -    slot: 1
      +    slot: 2
           zone: east
      -  - name: b
      +  - name: c
           plugs:
      -    - load: 1
      +    - load: 2
             protocol: UDP
           slot: 1
           zone: far west
         tags:
      -  - a
         - b
      +  - c
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.follows-the-manifest <tmp>/MERGED-4/v1.ConfigMap.shop.follows-the-manifest
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.follows-the-manifest
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.follows-the-manifest
      @@ -1,14 +1,14 @@
       apiVersion: v1
       data:
      -  a: one
      -  b: one
      +  a: two
      +  b: two
       kind: ConfigMap
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","data":{"a":"one","b":"one"},"kind":"ConfigMap","metadata":{"annotations":{},"name":"follows-the-manifest","namespace":"shop"}}
      +      {"apiVersion":"v1","data":{"a":"two","b":"two"},"kind":"ConfigMap","metadata":{"name":"follows-the-manifest","namespace":"shop"}}
         creationTimestamp: "<time-step-8>"
         name: follows-the-manifest
         namespace: shop
         resourceVersion: "<resource-version-15>"
         uid: <uid-15>
      diff -N -U1000000 <tmp>/LIVE-3/v1.Secret.shop.values <tmp>/MERGED-4/v1.Secret.shop.values
      --- <tmp>/LIVE-3/v1.Secret.shop.values
      +++ <tmp>/MERGED-4/v1.Secret.shop.values
      @@ -1,20 +1,24 @@
       apiVersion: v1
       data:
         a: '***'
         b: '***'
         c: '***'
         d: '***'
         e: '***'
         f: '***'
      +  g: '***'
       kind: Secret
       metadata:
         annotations:
      -    note: a
      +    note: b
         creationTimestamp: "<time-step-7>"
         finalizers:
      -  - example.com/a
      +  - example.com/b
      +  labels:
      +    a: a
      +    b: b
         name: values
         namespace: shop
         resourceVersion: "<resource-version-16>"
         uid: <uid-16>
       type: Opaque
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
                                      "f:gets-a-twin": {},
                                      "f:map-as-name": {},
                                      "f:moved": {},
                                      "f:odd": {},
                                      "f:one-nameless": {},
                                      "f:only-protocols": {
                                          ".": {},
                                          "f:ports": {}
                                      },
                                      "f:pod": {
                                          ".": {},
                                          "f:others": {},
                                          "f:ports": {},
                                          "f:volumeMounts": {}
                                      },
                                      "f:ports": {},
                                      "f:replaced": {},
                                      "f:rewritten": {},
                                      "f:twins": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "names",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  },
                  "spec": {
                      "gets-a-twin": [
                          {
                              "name": "a",
                              "p": 1,
                              "q": 1,
                              "r": 1,
                              "s": 1
                          }
                      ],
                      "map-as-name": [
                          {
                              "name": {
                                  "a": "b"
                              },
                              "size": 1
                          }
                      ],
                      "moved": [
                          {
                              "name": "a"
                          },
                          {
                              "name": "b"
                          },
                          {
                              "name": "c"
                          }
                      ],
                      "odd": [
                          {
                              "name": 1,
                              "size": 1
                          },
                          {
                              "name": "2",
                              "size": 1
                          },
                          {
                              "name": "é b",
                              "size": 1
                          },
                          {
                              "name": "a]",
                              "size": 1
                          }
                      ],
                      "one-nameless": [
                          {
                              "name": "a",
                              "size": 1
                          },
                          {
                              "size": 1
                          }
                      ],
                      "only-protocols": {
                          "ports": [
                              {
                                  "name": "a",
                                  "protocol": "UDP",
                                  "size": 1
                              }
                          ]
                      },
                      "pod": {
                          "others": [
                              {
                                  "containerPort": 80,
                                  "mountPath": "/a",
                                  "size": 1
                              }
                          ],
                          "ports": [
                              {
                                  "containerPort": 80,
                                  "size": 1
                              }
                          ],
                          "volumeMounts": [
                              {
                                  "mountPath": "/a",
                                  "name": "a",
                                  "size": 1
                              }
                          ]
                      },
                      "ports": [
                          {
                              "name": "http",
                              "port": 80,
                              "size": 1
                          },
                          {
                              "name": "quic",
                              "port": 80,
                              "protocol": "UDP",
                              "size": 1
                          }
                      ],
                      "replaced": [
                          {
                              "name": "a",
                              "size": 1
                          },
                          {
                              "name": "b",
                              "size": 1
                          }
                      ],
                      "rewritten": [
                          {
                              "name": "a",
                              "p": 1,
                              "q": 1,
                              "r": 1,
                              "s": 1
                          }
                      ],
                      "twins": [
                          {
                              "name": "a",
                              "size": 1
                          },
                          {
                              "name": "a",
                              "size": 2
                          },
                          {
                              "name": "b"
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
                                      "f:data": {
                                          ".": {},
                                          "f:a": {}
                                      },
                                      "f:emptied": {
                                          ".": {},
                                          "f:a": {},
                                          "f:b": {}
                                      },
                                      "f:inserted": {},
                                      "f:list-to-word": {},
                                      "f:map-to-list": {
                                          ".": {},
                                          "f:a": {}
                                      },
                                      "f:removed-chain": {
                                          ".": {},
                                          "f:a": {
                                              ".": {},
                                              "f:b": {}
                                          }
                                      },
                                      "f:removed-items": {},
                                      "f:removed-map": {
                                          ".": {},
                                          "f:a": {},
                                          "f:b": {}
                                      },
                                      "f:word-to-map": {}
                                  },
                                  "f:status": {
                                      ".": {},
                                      "f:phase": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "subtrees",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
                  },
                  "spec": {
                      "data": {
                          "a": 1
                      },
                      "emptied": {
                          "a": 1,
                          "b": 1
                      },
                      "inserted": [
                          "a",
                          "b",
                          "c"
                      ],
                      "list-to-word": [
                          "a"
                      ],
                      "map-to-list": {
                          "a": 1
                      },
                      "removed-chain": {
                          "a": {
                              "b": 1
                          }
                      },
                      "removed-items": [
                          {
                              "name": "a",
                              "size": 1
                          },
                          {
                              "name": "b"
                          }
                      ],
                      "removed-map": {
                          "a": 1,
                          "b": 1
                      },
                      "word-to-map": "a"
                  },
                  "status": {
                      "phase": "Old"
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
                                      "f:globs": {
                                          ".": {},
                                          "f:deep": {
                                              ".": {},
                                              "f:in": {},
                                              "f:resize": {},
                                              "f:size": {}
                                          },
                                          "f:digits": {},
                                          "f:dotted.key": {},
                                          "f:mixed": {},
                                          "f:named": {},
                                          "f:other": {},
                                          "f:partial": {},
                                          "f:quoted": {},
                                          "f:shifted": {},
                                          "f:star-y": {},
                                          "f:starry": {},
                                          "f:with-dash": {}
                                      },
                                      "f:scalars": {
                                          ".": {},
                                          "f:bool": {},
                                          "f:float": {},
                                          "f:lines": {},
                                          "f:longer": {},
                                          "f:longest": {},
                                          "f:removed": {},
                                          "f:to-empty": {},
                                          "f:to-map": {},
                                          "f:to-null": {},
                                          "f:were-lines": {}
                                      },
                                      "f:tolerations": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "values",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-13>"
                  },
                  "spec": {
                      "globs": {
                          "deep": {
                              "in": [
                                  {
                                      "size": 1
                                  }
                              ],
                              "resize": 1,
                              "size": 1
                          },
                          "digits": [
                              1,
                              1
                          ],
                          "dotted.key": 1,
                          "mixed": [
                              {
                                  "inner": [
                                      {
                                          "name": "b",
                                          "size": 1
                                      },
                                      {
                                          "name": "c",
                                          "size": 1
                                      }
                                  ],
                                  "name": "a"
                              }
                          ],
                          "named": [
                              {
                                  "name": "left",
                                  "size": 1
                              },
                              {
                                  "name": "1a",
                                  "size": 1
                              }
                          ],
                          "other": 1,
                          "partial": 1,
                          "quoted": 1,
                          "shifted": [
                              {
                                  "name": "a",
                                  "size": 1
                              }
                          ],
                          "star-y": 1,
                          "starry": 1,
                          "with-dash": 1
                      },
                      "scalars": {
                          "bool": true,
                          "float": 1.5,
                          "lines": "a",
                          "longer": "a",
                          "longest": "a",
                          "removed": "a",
                          "to-empty": "a",
                          "to-map": "a",
                          "to-null": "a",
                          "were-lines": "a\nb"
                      },
                      "tolerations": [
                          {
                              "name": "spot",
                              "value": 1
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
                                      "f:becomes-lines": {
                                          ".": {},
                                          "f:image": {}
                                      },
                                      "f:becomes-no-image": {
                                          ".": {},
                                          "f:image": {}
                                      },
                                      "f:gets-a-digest": {
                                          ".": {},
                                          "f:image": {}
                                      },
                                      "f:late-in-digest": {
                                          ".": {},
                                          "f:image": {}
                                      },
                                      "f:new-digest": {
                                          ".": {},
                                          "f:image": {}
                                      },
                                      "f:new-name": {
                                          ".": {},
                                          "f:image": {}
                                      },
                                      "f:new-tag": {
                                          ".": {},
                                          "f:image": {}
                                      },
                                      "f:removed": {
                                          ".": {},
                                          "f:image": {}
                                      },
                                      "f:same-digest": {
                                          ".": {},
                                          "f:image": {}
                                      },
                                      "f:scalars": {
                                          ".": {},
                                          "f:like-an-image": {}
                                      },
                                      "f:short-digest": {
                                          ".": {},
                                          "f:image": {}
                                      },
                                      "f:was-a-number": {
                                          ".": {},
                                          "f:image": {}
                                      },
                                      "f:was-no-image": {
                                          ".": {},
                                          "f:image": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "images",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
                  },
                  "spec": {
                      "becomes-lines": {
                          "image": "web:1"
                      },
                      "becomes-no-image": {
                          "image": "registry.example.com/a-team-with-a-long-name/web:1"
                      },
                      "gets-a-digest": {
                          "image": "web:1"
                      },
                      "late-in-digest": {
                          "image": "web@sha256:1111111111111111"
                      },
                      "new-digest": {
                          "image": "web@sha256:1111111111111111"
                      },
                      "new-name": {
                          "image": "registry.example.com/a-team-with-a-long-name/web:1"
                      },
                      "new-tag": {
                          "image": "registry.example.com:5000/a-team-with-a-long-name/web:1"
                      },
                      "removed": {
                          "image": "registry.example.com/a-team-with-a-long-name/web@sha256:1111111111111111"
                      },
                      "same-digest": {
                          "image": "web:1@sha256:1111111111111111"
                      },
                      "scalars": {
                          "like-an-image": "registry.example.com/a-team-with-a-long-name/web:1"
                      },
                      "short-digest": {
                          "image": "web:1@sha256:111111111111"
                      },
                      "was-a-number": {
                          "image": 1
                      },
                      "was-no-image": {
                          "image": "not an image but a sentence of more than forty characters"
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
                                      "f:image": {},
                                      "f:secrets": {
                                          ".": {},
                                          "f:emptied": {},
                                          "f:flag": {},
                                          "f:in-the-cut": {},
                                          "f:items": {},
                                          "f:masked-into-another": {},
                                          "f:open-key": {},
                                          "f:other-flag": {},
                                          "f:was-secret": {},
                                          "f:whole": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "open-secret",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  },
                  "spec": {
                      "image": "web:1",
                      "secrets": {
                          "emptied": "a",
                          "flag": true,
                          "in-the-cut": "a",
                          "items": [
                              {
                                  "name": "CANARY-credentials",
                                  "size": 1
                              },
                              {
                                  "name": "open-secret",
                                  "size": 1
                              },
                              {
                                  "name": "plain",
                                  "size": 1
                              },
                              {
                                  "name": "CANARY-credentials in quotes",
                                  "size": 1
                              }
                          ],
                          "masked-into-another": "a",
                          "open-key": 1,
                          "other-flag": false,
                          "was-secret": "CANARY-credentials",
                          "whole": "a"
                      }
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Rack",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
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
                                              "f:name": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          },
                                          "k:{\"slot\":1,\"zone\":\"far west\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:plugs": {
                                                  "k:{\"protocol\":\"UDP\"}": {
                                                      ".": {},
                                                      "f:load": {},
                                                      "f:protocol": {}
                                                  }
                                              },
                                              "f:slot": {},
                                              "f:zone": {}
                                          }
                                      },
                                      "f:tags": {
                                          "v:\"a\"": {},
                                          "v:\"b\"": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "merge-keys",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-14>"
                  },
                  "spec": {
                      "bays": [
                          {
                              "load": 1,
                              "name": "a",
                              "slot": 1,
                              "zone": "east"
                          },
                          {
                              "name": "b",
                              "plugs": [
                                  {
                                      "load": 1,
                                      "protocol": "UDP"
                                  }
                              ],
                              "slot": 1,
                              "zone": "far west"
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
                  "kind": "DaemonSet",
                  "metadata": {
                      "annotations": {
                          "deprecated.daemonset.template.generation": "1"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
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
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"HIDDEN\"}": {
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
                                                      "f:name": {}
                                                  }
                                              },
                                              "f:nodeSelector": {},
                                              "f:tolerations": {},
                                              "f:volumes": {
                                                  "k:{\"name\":\"cache\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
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
                                  "f:status": {
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "counts-templates",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-8>"
                  },
                  "spec": {
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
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
                                              "name": "PLAIN",
                                              "value": "a"
                                          },
                                          {
                                              "name": "HIDDEN",
                                              "value": "a"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "nodeSelector": {
                                  "pool": "none"
                              },
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "key": "a",
                                      "value": "a"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "emptyDir": {},
                                      "name": "cache"
                                  }
                              ]
                          }
                      },
                      "updateStrategy": {
                          "rollingUpdate": {
                              "maxSurge": 0,
                              "maxUnavailable": 1
                          },
                          "type": "RollingUpdate"
                      }
                  },
                  "status": {
                      "currentNumberScheduled": 0,
                      "desiredNumberScheduled": 0,
                      "numberMisscheduled": 0,
                      "numberReady": 0,
                      "observedGeneration": 1
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Q0FOQVJZLWNyZWRlbnRpYWxz",
                      "b": "KCoqKik=",
                      "c": "dHJ1ZQ==",
                      "d": "ZmFsc2U=",
                      "e": "b3Blbi1zZWNyZXQ=",
                      "f": "b3Blbi1rZXk="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "annotations": {
                          "note": "a"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "finalizers": [
                          "example.com/a"
                      ],
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:note": {}
                                      },
                                      "f:finalizers": {
                                          "v:\"example.com/a\"": {}
                                      }
                                  },
                                  "f:stringData": {
                                      "f:a": {},
                                      "f:b": {},
                                      "f:c": {},
                                      "f:d": {},
                                      "f:e": {},
                                      "f:f": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "values",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-16>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apiextensions.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:group": {},
                                      "f:names": {
                                          "f:kind": {},
                                          "f:plural": {}
                                      },
                                      "f:scope": {},
                                      "f:versions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "apiextensions.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:acceptedNames": {
                                          "f:kind": {},
                                          "f:listKind": {},
                                          "f:plural": {},
                                          "f:singular": {}
                                      },
                                      "f:conditions": {
                                          "k:{\"type\":\"Established\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"NamesAccepted\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kube-apiserver",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "cogs.example.com",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  },
                  "spec": {
                      "conversion": {
                          "strategy": "None"
                      },
                      "group": "example.com",
                      "names": {
                          "kind": "Cog",
                          "listKind": "CogList",
                          "plural": "cogs",
                          "singular": "cog"
                      },
                      "scope": "Namespaced",
                      "versions": [
                          {
                              "name": "v1",
                              "schema": {
                                  "openAPIV3Schema": {
                                      "properties": {
                                          "dropped": {
                                              "type": "string"
                                          },
                                          "kept": {
                                              "type": "object"
                                          }
                                      },
                                      "type": "object"
                                  }
                              },
                              "served": true,
                              "storage": true
                          }
                      ]
                  },
                  "status": {
                      "acceptedNames": {
                          "kind": "Cog",
                          "listKind": "CogList",
                          "plural": "cogs",
                          "singular": "cog"
                      },
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-7>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-7>",
                              "message": "the initial names have been accepted",
                              "reason": "InitialNamesAccepted",
                              "status": "True",
                              "type": "Established"
                          }
                      ],
                      "storedVersions": [
                          "v1"
                      ]
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "one",
                      "b": "one"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"data\":{\"a\":\"one\",\"b\":\"one\"},\"kind\":\"ConfigMap\",\"metadata\":{\"annotations\":{},\"name\":\"follows-the-manifest\",\"namespace\":\"shop\"}}\n"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {},
                                      "f:b": {}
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
                      "name": "follows-the-manifest",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-15>"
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
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-6>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- drift: drift
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: *diff
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl diff --server-side --namespace=shop --force-conflicts --show-managed-fields -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-5/example.com.v1.Gear.shop.edited <tmp>/MERGED-6/example.com.v1.Gear.shop.edited
      --- <tmp>/LIVE-5/example.com.v1.Gear.shop.edited
      +++ <tmp>/MERGED-6/example.com.v1.Gear.shop.edited
      @@ -1,43 +1,44 @@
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
      -      f:spec:
      -        .: {}
      -        f:untouched: {}
      -    manager: kubectl
      +      f:spec: {}
      +    manager: colleague
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-9>"
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               .: {}
               f:atomic: {}
               f:moved: {}
               f:shortened: {}
      -    manager: colleague
      +        f:untouched: {}
      +    manager: kubectl
           operation: Apply
      -    time: "<time-step-9>"
      +    time: "<time-step-15>"
         name: edited
         namespace: shop
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
       spec:
         atomic:
      -  - name: added
         - name: CANARY-mail
      -    size: 3
      +    size: 1
      +  - name: b
      +    size: 1
         moved:
      -  - b
         - a
      +  - b
         shortened:
      +  - a
         - b
         - c
         untouched:
      -  - a
      +  - b
      diff -N -U1000000 <tmp>/LIVE-5/example.com.v1.Rack.shop.edited <tmp>/MERGED-6/example.com.v1.Rack.shop.edited
      --- <tmp>/LIVE-5/example.com.v1.Rack.shop.edited
      +++ <tmp>/MERGED-6/example.com.v1.Rack.shop.edited
      @@ -1,75 +1,56 @@
       apiVersion: example.com/v1
       kind: Rack
       metadata:
         creationTimestamp: "<time-step-7>"
      -  generation: 3
      +  generation: 4
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:bays:
                 k:{"slot":1,"zone":"CANARY-mail"}:
                   .: {}
                   f:slot: {}
                   f:zone: {}
      -          k:{"slot":1,"zone":"dropped"}:
      -            .: {}
      -            f:name: {}
      -            f:slot: {}
      -            f:zone: {}
                 k:{"slot":1,"zone":"east"}:
                   .: {}
                   f:slot: {}
                   f:zone: {}
      -        f:tags:
      -          v:"a": {}
      -    manager: kubectl
      +    manager: colleague
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-9>"
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:bays:
                 k:{"slot":1,"zone":"CANARY-mail"}:
                   .: {}
                   f:load: {}
                   f:slot: {}
                   f:zone: {}
                 k:{"slot":1,"zone":"east"}:
                   .: {}
                   f:load: {}
                   f:slot: {}
                   f:zone: {}
      -    manager: colleague
      +        f:tags:
      +          v:"a": {}
      +    manager: kubectl
           operation: Apply
      -    time: "<time-step-9>"
      -  - apiVersion: example.com/v1
      -    fieldsType: FieldsV1
      -    fieldsV1:
      -      f:spec:
      -        f:bays:
      -          k:{"slot":1,"zone":"dropped"}:
      -            f:load: {}
      -    manager: kubectl-patch
      -    operation: Update
      -    time: "<time-step-10>"
      +    time: "<time-step-15>"
         name: edited
         namespace: shop
         resourceVersion: "<resource-version-2>"
         uid: <uid-2>
       spec:
         bays:
      -  - load: 3
      -    name: a
      -    slot: 1
      -    zone: dropped
      -  - load: 3
      +  - load: 1
           slot: 1
           zone: CANARY-mail
      -  - load: 3
      +  - load: 1
           slot: 1
           zone: east
         tags:
         - a

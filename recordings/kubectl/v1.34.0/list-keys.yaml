format: 2
scenario: list-keys
description: Lists whose items are found by keys that a manifest leaves to a default, or by their whole value. Objects that were applied client-side lose what is no longer stated, and notes say who holds what of the others.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:189f229c359bbea5eb1fb6df8f60b2c40a1b044c96c8f07426bd68ee5d9a29bb
scenario_digest: sha256:09dd13031c3930d7783203309e278933
steps:
- drift: drift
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
    by-colleague.yaml: |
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
    by-the-stack.yaml: |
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
    client-side.yaml: |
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
    kind.yaml: |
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
    main.yaml: |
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
    sluiceway.yaml: |
      stacks:
      - path: main.yaml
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
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: |
      W diff.go:723] Object (example.com/v1, Kind=Rack: colleague-changes-an-item) keeps changing, diffing without lock
      Error from server (Conflict): Apply failed with 1 conflict: conflict with "colleague": .spec.bays[slot=1,zone="west"].load
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Rack",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:bays": {
                                          "k:{\"slot\":1,\"zone\":\"west\"}": {
                                              ".": {},
                                              "f:load": {},
                                              "f:zone": {}
                                          },
                                          "k:{\"slot\":2,\"zone\":\"west\"}": {
                                              ".": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          },
                                          "k:{\"slot\":3,\"zone\":\"east\"}": {
                                              ".": {},
                                              "f:slot": {}
                                          }
                                      },
                                      "f:weights": {
                                          "v:1.5": {},
                                          "v:2": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "all-held",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  },
                  "spec": {
                      "bays": [
                          {
                              "slot": 2,
                              "zone": "west"
                          },
                          {
                              "load": 1,
                              "slot": 1,
                              "zone": "west"
                          },
                          {
                              "slot": 3,
                              "zone": "east"
                          }
                      ],
                      "weights": [
                          1.5,
                          2
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Rack",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:bays": {
                                          "k:{\"slot\":1,\"zone\":\"west\"}": {
                                              ".": {},
                                              "f:load": {},
                                              "f:zone": {}
                                          },
                                          "k:{\"slot\":2,\"zone\":\"west\"}": {
                                              ".": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          },
                                          "k:{\"slot\":3,\"zone\":\"east\"}": {
                                              ".": {},
                                              "f:slot": {}
                                          }
                                      },
                                      "f:weights": {
                                          "v:1.5": {},
                                          "v:2": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          },
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:bays": {
                                          "k:{\"slot\":1,\"zone\":\"north\"}": {
                                              ".": {},
                                              "f:zone": {}
                                          },
                                          "k:{\"slot\":1,\"zone\":\"west\"}": {
                                              ".": {},
                                              "f:note": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          }
                                      },
                                      "f:weights": {
                                          "v:2.5": {}
                                      }
                                  }
                              },
                              "manager": "colleague",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "colleague-adds-items",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "spec": {
                      "bays": [
                          {
                              "slot": 2,
                              "zone": "west"
                          },
                          {
                              "slot": 1,
                              "zone": "north"
                          },
                          {
                              "load": 1,
                              "note": "a",
                              "slot": 1,
                              "zone": "west"
                          },
                          {
                              "slot": 3,
                              "zone": "east"
                          }
                      ],
                      "weights": [
                          1.5,
                          2,
                          2.5
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Rack",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                                              "f:slot": {},
                                              "f:zone": {}
                                          },
                                          "k:{\"slot\":1,\"zone\":\"west\"}": {
                                              ".": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          }
                                      },
                                      "f:map": {
                                          ".": {},
                                          "f:b": {}
                                      },
                                      "f:tags": {
                                          "v:\"b\"": {}
                                      }
                                  }
                              },
                              "manager": "colleague",
                              "operation": "Apply"
                          },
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
                                              "f:slot": {},
                                              "f:zone": {}
                                          }
                                      },
                                      "f:map": {
                                          ".": {},
                                          "f:a": {},
                                          "f:b": {}
                                      },
                                      "f:tags": {
                                          "v:\"a\"": {},
                                          "v:\"b\"": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "still-held",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  },
                  "spec": {
                      "bays": [
                          {
                              "load": 1,
                              "slot": 1,
                              "zone": "east"
                          },
                          {
                              "slot": 1,
                              "zone": "west"
                          }
                      ],
                      "map": {
                          "a": 1,
                          "b": 1
                      },
                      "tags": [
                          "a",
                          "b"
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Rack",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                                      },
                                      "f:strategy": {},
                                      "f:tags": {
                                          "v:\"a\"": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          },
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
                                              "f:slot": {},
                                              "f:zone": {}
                                          }
                                      },
                                      "f:empty": {},
                                      "f:map": {
                                          ".": {},
                                          "f:a": {},
                                          "f:b": {}
                                      },
                                      "f:none": {},
                                      "f:strategy": {
                                          ".": {},
                                          "f:a": {}
                                      },
                                      "f:tags": {
                                          "v:\"b\"": {}
                                      }
                                  }
                              },
                              "manager": "colleague",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "not-held-yet",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  },
                  "spec": {
                      "bays": [
                          {
                              "load": 1,
                              "slot": 1,
                              "zone": "east"
                          },
                          {
                              "slot": 1,
                              "zone": "west"
                          }
                      ],
                      "empty": {},
                      "map": {
                          "a": 1,
                          "b": [
                              1
                          ]
                      },
                      "none": [],
                      "strategy": {
                          "a": 1
                      },
                      "tags": [
                          "a",
                          "b"
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Rack",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                                              "f:slot": {},
                                              "f:zone": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          },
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
                                          }
                                      }
                                  }
                              },
                              "manager": "colleague",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "colleague-changes-an-item",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  },
                  "spec": {
                      "bays": [
                          {
                              "load": 2,
                              "slot": 1,
                              "zone": "west"
                          },
                          {
                              "load": 1,
                              "slot": 1,
                              "zone": "east"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:clusterIP": {},
                                      "f:ports": {
                                          "k:{\"port\":53,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:port": {}
                                          },
                                          "k:{\"port\":53,\"protocol\":\"UDP\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:port": {},
                                              "f:protocol": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "all-held",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-6>"
                  },
                  "spec": {
                      "clusterIP": "None",
                      "clusterIPs": [
                          "None"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4",
                          "IPv6"
                      ],
                      "ipFamilyPolicy": "RequireDualStack",
                      "ports": [
                          {
                              "name": "udp",
                              "port": 53,
                              "protocol": "UDP",
                              "targetPort": 53
                          },
                          {
                              "name": "tcp",
                              "port": 53,
                              "protocol": "TCP",
                              "targetPort": 53
                          }
                      ],
                      "sessionAffinity": "None",
                      "type": "ClusterIP"
                  },
                  "status": {
                      "loadBalancer": {}
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Rack",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Rack\",\"metadata\":{\"annotations\":{},\"name\":\"client-side\",\"namespace\":\"shop\"},\"spec\":{\"bays\":[{\"load\":1,\"note\":\"dropped\",\"slot\":2,\"zone\":\"west\"},{\"load\":2,\"note\":\"kept\",\"zone\":\"west\"},{\"load\":3,\"note\":\"dropped\",\"slot\":3},{\"slot\":4,\"zone\":\"north\"}],\"tags\":[\"dropped\",\"kept\"]}}\n"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:spec": {
                                      ".": {},
                                      "f:bays": {
                                          ".": {},
                                          "k:{\"slot\":1,\"zone\":\"west\"}": {
                                              ".": {},
                                              "f:load": {},
                                              "f:note": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          },
                                          "k:{\"slot\":2,\"zone\":\"west\"}": {
                                              ".": {},
                                              "f:load": {},
                                              "f:note": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          },
                                          "k:{\"slot\":3,\"zone\":\"east\"}": {
                                              ".": {},
                                              "f:load": {},
                                              "f:note": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          },
                                          "k:{\"slot\":4,\"zone\":\"north\"}": {
                                              ".": {},
                                              "f:slot": {},
                                              "f:zone": {}
                                          }
                                      },
                                      "f:tags": {
                                          ".": {},
                                          "v:\"dropped\"": {},
                                          "v:\"kept\"": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-8>"
                          }
                      ],
                      "name": "client-side",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  },
                  "spec": {
                      "bays": [
                          {
                              "load": 1,
                              "note": "dropped",
                              "slot": 2,
                              "zone": "west"
                          },
                          {
                              "load": 2,
                              "note": "kept",
                              "slot": 1,
                              "zone": "west"
                          },
                          {
                              "load": 3,
                              "note": "dropped",
                              "slot": 3,
                              "zone": "east"
                          },
                          {
                              "slot": 4,
                              "zone": "north"
                          }
                      ],
                      "tags": [
                          "dropped",
                          "kept"
                      ]
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"metadata\":{\"annotations\":{},\"name\":\"client-side\",\"namespace\":\"shop\"},\"spec\":{\"clusterIP\":\"None\",\"ports\":[{\"appProtocol\":\"kept\",\"name\":\"tcp\",\"port\":53},{\"appProtocol\":\"dropped\",\"name\":\"udp\",\"port\":53,\"protocol\":\"UDP\"},{\"name\":\"dropped\",\"port\":54,\"protocol\":\"UDP\"}]}}\n"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:clusterIP": {},
                                      "f:internalTrafficPolicy": {},
                                      "f:ports": {
                                          ".": {},
                                          "k:{\"port\":53,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:appProtocol": {},
                                              "f:name": {},
                                              "f:port": {},
                                              "f:protocol": {},
                                              "f:targetPort": {}
                                          },
                                          "k:{\"port\":53,\"protocol\":\"UDP\"}": {
                                              ".": {},
                                              "f:appProtocol": {},
                                              "f:name": {},
                                              "f:port": {},
                                              "f:protocol": {},
                                              "f:targetPort": {}
                                          },
                                          "k:{\"port\":54,\"protocol\":\"UDP\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:port": {},
                                              "f:protocol": {},
                                              "f:targetPort": {}
                                          }
                                      },
                                      "f:sessionAffinity": {},
                                      "f:type": {}
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-8>"
                          }
                      ],
                      "name": "client-side",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-8>"
                  },
                  "spec": {
                      "clusterIP": "None",
                      "clusterIPs": [
                          "None"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4",
                          "IPv6"
                      ],
                      "ipFamilyPolicy": "RequireDualStack",
                      "ports": [
                          {
                              "appProtocol": "kept",
                              "name": "tcp",
                              "port": 53,
                              "protocol": "TCP",
                              "targetPort": 53
                          },
                          {
                              "appProtocol": "dropped",
                              "name": "udp",
                              "port": 53,
                              "protocol": "UDP",
                              "targetPort": 53
                          },
                          {
                              "name": "dropped",
                              "port": 54,
                              "protocol": "UDP",
                              "targetPort": 54
                          }
                      ],
                      "sessionAffinity": "None",
                      "type": "ClusterIP"
                  },
                  "status": {
                      "loadBalancer": {}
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
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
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
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Rack.shop.client-side <tmp>/MERGED-2/example.com.v1.Rack.shop.client-side
      --- <tmp>/LIVE-1/example.com.v1.Rack.shop.client-side
      +++ <tmp>/MERGED-2/example.com.v1.Rack.shop.client-side
      @@ -1,72 +1,95 @@
       apiVersion: example.com/v1
       kind: Rack
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"example.com/v1","kind":"Rack","metadata":{"annotations":{},"name":"client-side","namespace":"shop"},"spec":{"bays":[{"load":1,"note":"dropped","slot":2,"zone":"west"},{"load":2,"note":"kept","zone":"west"},{"load":3,"note":"dropped","slot":3},{"slot":4,"zone":"north"}],"tags":["dropped","kept"]}}
      +      {"apiVersion":"example.com/v1","kind":"Rack","metadata":{"name":"client-side","namespace":"shop"},"spec":{"bays":[{"load":1,"slot":2,"zone":"west"},{"load":2,"note":"kept","zone":"west"},{"load":3,"slot":3}],"tags":["kept"]}}
         creationTimestamp: "<time-step-8>"
         generation: 1
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
      +      f:spec:
      +        f:bays:
      +          k:{"slot":1,"zone":"west"}:
      +            .: {}
      +            f:load: {}
      +            f:note: {}
      +            f:zone: {}
      +          k:{"slot":2,"zone":"west"}:
      +            .: {}
      +            f:load: {}
      +            f:slot: {}
      +            f:zone: {}
      +          k:{"slot":3,"zone":"east"}:
      +            .: {}
      +            f:load: {}
      +            f:slot: {}
      +        f:tags:
      +          v:"kept": {}
      +    manager: kubectl
      +    operation: Apply
      +  - apiVersion: example.com/v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
             f:metadata:
               f:annotations:
                 .: {}
                 f:kubectl.kubernetes.io/last-applied-configuration: {}
             f:spec:
               .: {}
               f:bays:
                 .: {}
                 k:{"slot":1,"zone":"west"}:
                   .: {}
                   f:load: {}
                   f:note: {}
                   f:slot: {}
                   f:zone: {}
                 k:{"slot":2,"zone":"west"}:
                   .: {}
                   f:load: {}
                   f:note: {}
                   f:slot: {}
                   f:zone: {}
                 k:{"slot":3,"zone":"east"}:
                   .: {}
                   f:load: {}
                   f:note: {}
                   f:slot: {}
                   f:zone: {}
                 k:{"slot":4,"zone":"north"}:
                   .: {}
                   f:slot: {}
                   f:zone: {}
               f:tags:
                 .: {}
                 v:"dropped": {}
                 v:"kept": {}
           manager: kubectl-client-side-apply
           operation: Update
           time: "<time-step-8>"
         name: client-side
         namespace: shop
         resourceVersion: "<resource-version-7>"
         uid: <uid-7>
       spec:
         bays:
         - load: 1
           note: dropped
           slot: 2
           zone: west
         - load: 2
           note: kept
           slot: 1
           zone: west
         - load: 3
           note: dropped
           slot: 3
           zone: east
         - slot: 4
           zone: north
         tags:
         - dropped
         - kept
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Rack.shop.colleague-changes-an-item <tmp>/MERGED-2/example.com.v1.Rack.shop.colleague-changes-an-item
      --- <tmp>/LIVE-1/example.com.v1.Rack.shop.colleague-changes-an-item
      +++ <tmp>/MERGED-2/example.com.v1.Rack.shop.colleague-changes-an-item
      @@ -1,53 +1,52 @@
       apiVersion: example.com/v1
       kind: Rack
       metadata:
         creationTimestamp: "<time-step-6>"
      -  generation: 2
      +  generation: 3
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:bays:
                 k:{"slot":1,"zone":"east"}:
                   .: {}
                   f:load: {}
                   f:slot: {}
                   f:zone: {}
                 k:{"slot":1,"zone":"west"}:
                   .: {}
                   f:slot: {}
                   f:zone: {}
      -    manager: kubectl
      +    manager: colleague
           operation: Apply
      -    time: "<time-step-6>"
      +    time: "<time-step-7>"
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:bays:
                 k:{"slot":1,"zone":"east"}:
                   .: {}
                   f:load: {}
                   f:slot: {}
                   f:zone: {}
                 k:{"slot":1,"zone":"west"}:
                   .: {}
                   f:load: {}
      -            f:slot: {}
                   f:zone: {}
      -    manager: colleague
      +    manager: kubectl
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-10>"
         name: colleague-changes-an-item
         namespace: shop
         resourceVersion: "<resource-version-5>"
         uid: <uid-5>
       spec:
         bays:
      -  - load: 2
      -    slot: 1
      -    zone: west
         - load: 1
           slot: 1
           zone: east
      +  - load: 1
      +    slot: 1
      +    zone: west
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Rack.shop.not-held-yet <tmp>/MERGED-2/example.com.v1.Rack.shop.not-held-yet
      --- <tmp>/LIVE-1/example.com.v1.Rack.shop.not-held-yet
      +++ <tmp>/MERGED-2/example.com.v1.Rack.shop.not-held-yet
      @@ -1,71 +1,83 @@
       apiVersion: example.com/v1
       kind: Rack
       metadata:
         creationTimestamp: "<time-step-6>"
         generation: 2
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:bays:
                 k:{"slot":1,"zone":"east"}:
                   .: {}
      +            f:load: {}
                   f:slot: {}
                   f:zone: {}
      -        f:strategy: {}
      +          k:{"slot":1,"zone":"west"}:
      +            .: {}
      +            f:slot: {}
      +            f:zone: {}
      +        f:empty: {}
      +        f:map:
      +          .: {}
      +          f:a: {}
      +          f:b: {}
      +        f:none: {}
      +        f:strategy:
      +          .: {}
      +          f:a: {}
               f:tags:
      -          v:"a": {}
      -    manager: kubectl
      +          v:"b": {}
      +    manager: colleague
           operation: Apply
      -    time: "<time-step-6>"
      +    time: "<time-step-7>"
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:bays:
                 k:{"slot":1,"zone":"east"}:
                   .: {}
                   f:load: {}
                   f:slot: {}
                   f:zone: {}
                 k:{"slot":1,"zone":"west"}:
                   .: {}
                   f:slot: {}
                   f:zone: {}
               f:empty: {}
               f:map:
                 .: {}
                 f:a: {}
                 f:b: {}
               f:none: {}
      -        f:strategy:
      -          .: {}
      -          f:a: {}
      +        f:strategy: {}
               f:tags:
      +          v:"a": {}
                 v:"b": {}
      -    manager: colleague
      +    manager: kubectl
           operation: Apply
      -    time: "<time-step-7>"
      +    time: "<time-step-10>"
         name: not-held-yet
         namespace: shop
         resourceVersion: "<resource-version-4>"
         uid: <uid-4>
       spec:
         bays:
         - load: 1
           slot: 1
           zone: east
         - slot: 1
           zone: west
         empty: {}
         map:
           a: 1
           b:
           - 1
         none: []
         strategy:
           a: 1
         tags:
         - a
         - b
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Rack.shop.still-held <tmp>/MERGED-2/example.com.v1.Rack.shop.still-held
      --- <tmp>/LIVE-1/example.com.v1.Rack.shop.still-held
      +++ <tmp>/MERGED-2/example.com.v1.Rack.shop.still-held
      @@ -1,68 +1,61 @@
       apiVersion: example.com/v1
       kind: Rack
       metadata:
         creationTimestamp: "<time-step-6>"
         generation: 1
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:bays:
                 k:{"slot":1,"zone":"east"}:
                   .: {}
                   f:load: {}
                   f:slot: {}
                   f:zone: {}
                 k:{"slot":1,"zone":"west"}:
                   .: {}
                   f:slot: {}
                   f:zone: {}
               f:map:
                 .: {}
                 f:b: {}
               f:tags:
                 v:"b": {}
           manager: colleague
           operation: Apply
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:bays:
                 k:{"slot":1,"zone":"east"}:
                   .: {}
      -            f:load: {}
      -            f:slot: {}
      -            f:zone: {}
      -          k:{"slot":1,"zone":"west"}:
      -            .: {}
                   f:slot: {}
                   f:zone: {}
               f:map:
                 .: {}
                 f:a: {}
      -          f:b: {}
               f:tags:
                 v:"a": {}
      -          v:"b": {}
           manager: kubectl
           operation: Apply
           time: "<time-step-6>"
         name: still-held
         namespace: shop
         resourceVersion: "<resource-version-3>"
         uid: <uid-3>
       spec:
         bays:
         - load: 1
           slot: 1
           zone: east
         - slot: 1
           zone: west
         map:
           a: 1
           b: 1
         tags:
         - a
         - b
      diff -N -U1000000 <tmp>/LIVE-1/v1.Service.shop.client-side <tmp>/MERGED-2/v1.Service.shop.client-side
      --- <tmp>/LIVE-1/v1.Service.shop.client-side
      +++ <tmp>/MERGED-2/v1.Service.shop.client-side
      @@ -1,77 +1,104 @@
       apiVersion: v1
       kind: Service
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"client-side","namespace":"shop"},"spec":{"clusterIP":"None","ports":[{"appProtocol":"kept","name":"tcp","port":53},{"appProtocol":"dropped","name":"udp","port":53,"protocol":"UDP"},{"name":"dropped","port":54,"protocol":"UDP"}]}}
      +      {"apiVersion":"v1","kind":"Service","metadata":{"name":"client-side","namespace":"shop"},"spec":{"clusterIP":"None","ports":[{"appProtocol":"kept","name":"tcp","port":53},{"name":"udp","port":53,"protocol":"UDP"},{"name":"other","port":54}]}}
         creationTimestamp: "<time-step-8>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
      +      f:spec:
      +        f:clusterIP: {}
      +        f:ports:
      +          k:{"port":53,"protocol":"TCP"}:
      +            .: {}
      +            f:appProtocol: {}
      +            f:name: {}
      +            f:port: {}
      +          k:{"port":53,"protocol":"UDP"}:
      +            .: {}
      +            f:name: {}
      +            f:port: {}
      +            f:protocol: {}
      +          k:{"port":54,"protocol":"TCP"}:
      +            .: {}
      +            f:name: {}
      +            f:port: {}
      +    manager: kubectl
      +    operation: Apply
      +    time: "<time-step-10>"
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
             f:metadata:
               f:annotations:
                 .: {}
                 f:kubectl.kubernetes.io/last-applied-configuration: {}
             f:spec:
               f:clusterIP: {}
               f:internalTrafficPolicy: {}
               f:ports:
                 .: {}
                 k:{"port":53,"protocol":"TCP"}:
                   .: {}
                   f:appProtocol: {}
                   f:name: {}
                   f:port: {}
                   f:protocol: {}
                   f:targetPort: {}
                 k:{"port":53,"protocol":"UDP"}:
                   .: {}
                   f:appProtocol: {}
                   f:name: {}
                   f:port: {}
                   f:protocol: {}
                   f:targetPort: {}
                 k:{"port":54,"protocol":"UDP"}:
                   .: {}
                   f:name: {}
                   f:port: {}
                   f:protocol: {}
                   f:targetPort: {}
               f:sessionAffinity: {}
               f:type: {}
           manager: kubectl-client-side-apply
           operation: Update
           time: "<time-step-8>"
         name: client-side
         namespace: shop
         resourceVersion: "<resource-version-8>"
         uid: <uid-8>
       spec:
         clusterIP: None
         clusterIPs:
         - None
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         - IPv6
         ipFamilyPolicy: RequireDualStack
         ports:
         - appProtocol: kept
           name: tcp
           port: 53
           protocol: TCP
           targetPort: 53
         - appProtocol: dropped
           name: udp
           port: 53
           protocol: UDP
           targetPort: 53
         - name: dropped
           port: 54
           protocol: UDP
           targetPort: 54
      +  - name: other
      +    port: 54
      +    protocol: TCP
      +    targetPort: 54
         sessionAffinity: None
         type: ClusterIP
       status:
         loadBalancer: {}
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --force-conflicts --output=json -f <tmp>/probe.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "kind": "List",
          "apiVersion": "v1",
          "metadata": {},
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Rack",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "generation": 1,
                      "name": "sluiceway-probe-0",
                      "namespace": "shop",
                      "uid": "<uid-10>"
                  },
                  "spec": {
                      "bays": [
                          {
                              "load": 1,
                              "slot": 2,
                              "zone": "west"
                          },
                          {
                              "load": 2,
                              "note": "kept",
                              "slot": 1,
                              "zone": "west"
                          },
                          {
                              "load": 3,
                              "slot": 3,
                              "zone": "east"
                          }
                      ],
                      "tags": [
                          "kept"
                      ]
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "name": "sluiceway-probe-1",
                      "namespace": "shop",
                      "uid": "<uid-11>"
                  },
                  "spec": {
                      "clusterIP": "None",
                      "clusterIPs": [
                          "None"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4",
                          "IPv6"
                      ],
                      "ipFamilyPolicy": "RequireDualStack",
                      "ports": [
                          {
                              "appProtocol": "kept",
                              "name": "tcp",
                              "port": 53,
                              "protocol": "TCP",
                              "targetPort": 53
                          },
                          {
                              "name": "udp",
                              "port": 53,
                              "protocol": "UDP",
                              "targetPort": 53
                          },
                          {
                              "name": "other",
                              "port": 54,
                              "protocol": "TCP",
                              "targetPort": 54
                          }
                      ],
                      "sessionAffinity": "None",
                      "type": "ClusterIP"
                  },
                  "status": {
                      "loadBalancer": {}
                  }
              }
          ]
      }

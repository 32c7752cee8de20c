format: 2
scenario: prune-rare-cases
description: Rare cases of pruning, each named by its stack or object. The user ann may not list anything, read roles, or delete more than one ConfigMap.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.37.1, server: v1.37.2}
digest: sha256:208ec20d9ec6dddf1181b3376513b4052bf52353f72f246db9347df5e70e8e5e
scenario_digest: sha256:3aef3fb2cfb0ee36df9609b57aaa981b
steps:
- preview: reasons
  files:
    again.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: again}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: again-2222222222}, data: {a: b}}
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
    generated.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
    new-id.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: not-applied}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: needed-2222222222}, data: {a: b}}
    one.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
    only-former.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: namespace-written, namespace: default}, data: {a: b}}
    reasons.yaml: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: web}
        spec:
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec: {containers: [{name: main, image: 'web:1'}]}
      # These don't end in a hash, so they are no successors.
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: hex-9f8e7d6c-x}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: conf-9999999999-x}, data: {a: b}}
    sluiceway.yaml: |
      formerRepositories: [octo-org/old-shop]
      stacks:
      - path: reasons.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
          inventoryLabels:
            team: shop
            area: north
      - path: generated.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
          wait: true
      - path: one.yaml
        name: empty-inventory
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: one.yaml
        name: only-a-mark
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: one.yaml
        name: unreadable
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: one.yaml
        name: old-version
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: one.yaml
        name: held
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: one.yaml
        name: made-again
        tool: kubectl
        options:
          namespace: shop
          prune: true
          wait: true
      - path: only-former.yaml
        tool: kubectl
        options:
          prune: true
      - path: new-id.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: tools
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
          "minor": "37",
          "gitVersion": "v1.37.1",
          "gitCommit": "f78e722310e50bcaca9276be22276d9e91d91308",
          "gitTreeState": "clean",
          "buildDate": "2026-09-23T17:10:04Z",
          "goVersion": "go1.26.8",
          "compiler": "gc",
          "platform": "linux/amd64"
        },
        "kustomizeVersion": "v5.8.1"
      }
  - run: kubectl get configmap sluiceway-74390ff45b9d53f4 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"name\":\"web\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"conf-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-applied-by-helm\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-odd-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-updated-by-a-script\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"hex-0a1b2c3d\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-handed-over\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"old-pods-read-it\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"namespace\":\"default\",\"name\":\"kept-terminating\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "reasons.yaml"
              },
              "creationTimestamp": "<time-step-14>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-74390ff45b9d53f4",
              "namespace": "shop",
              "resourceVersion": "<resource-version-1>",
              "uid": "<uid-1>"
          }
      }
  - run: kubectl get configmap sluiceway-17207c6f40afb8e5 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-2 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "conf-2222222222",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "helm",
                              "operation": "Apply"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "goes-applied-by-helm",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "meta.helm.sh/release-name": "web,x",
                          "meta.helm.sh/release-namespace": "shop"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:meta.helm.sh/release-name": {},
                                          "f:meta.helm.sh/release-namespace": {}
                                      }
                                  }
                              },
                              "manager": "person",
                              "operation": "Apply",
                              "time": "<time-step-16>"
                          }
                      ],
                      "name": "goes-odd-release",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "new"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "script",
                              "operation": "Update",
                              "time": "<time-step-17>"
                          }
                      ],
                      "name": "goes-updated-by-a-script",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "hex-0a1b2c3d",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-6>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "meta.helm.sh/release-name": "web",
                          "meta.helm.sh/release-namespace": "shop"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:meta.helm.sh/release-name": {},
                                          "f:meta.helm.sh/release-namespace": {}
                                      }
                                  }
                              },
                              "manager": "person",
                              "operation": "Apply"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:meta.helm.sh/release-name": {},
                                          "f:meta.helm.sh/release-namespace": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "kept-handed-over",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "old-pods-read-it",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-8>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "kind": "Pod",
          "metadata": {
              "creationTimestamp": "<time-step-18>",
              "deletionGracePeriodSeconds": 86400,
              "deletionTimestamp": "<time-step-26>",
              "generation": 2,
              "managedFields": [
                  {
                      "apiVersion": "v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:spec": {
                              "f:automountServiceAccountToken": {},
                              "f:containers": {
                                  "k:{\"name\":\"main\"}": {
                                      ".": {},
                                      "f:image": {},
                                      "f:name": {}
                                  }
                              },
                              "f:nodeName": {},
                              "f:terminationGracePeriodSeconds": {}
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-18>"
                  }
              ],
              "name": "kept-terminating",
              "namespace": "default",
              "resourceVersion": "<resource-version-9>",
              "uid": "<uid-9>"
          },
          "spec": {
              "automountServiceAccountToken": false,
              "containers": [
                  {
                      "image": "web:1",
                      "imagePullPolicy": "IfNotPresent",
                      "name": "main",
                      "resources": {},
                      "terminationMessagePath": "/dev/termination-log",
                      "terminationMessagePolicy": "File"
                  }
              ],
              "dnsPolicy": "ClusterFirst",
              "enableServiceLinks": true,
              "nodeName": "absent",
              "preemptionPolicy": "PreemptLowerPriority",
              "priority": 0,
              "restartPolicy": "Always",
              "schedulerName": "default-scheduler",
              "securityContext": {},
              "serviceAccount": "default",
              "serviceAccountName": "default",
              "terminationGracePeriodSeconds": 86400,
              "tolerations": [
                  {
                      "effect": "NoExecute",
                      "key": "node.kubernetes.io/not-ready",
                      "operator": "Exists",
                      "tolerationSeconds": 300
                  },
                  {
                      "effect": "NoExecute",
                      "key": "node.kubernetes.io/unreachable",
                      "operator": "Exists",
                      "tolerationSeconds": 300
                  }
              ]
          },
          "status": {
              "phase": "Pending",
              "qosClass": "BestEffort"
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-3 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"again\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"again-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "one.yaml:made-again"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-30a0399014e1d1d3",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"held\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"undeletable\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "one.yaml:held"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-530ae10eeed6d7be",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"not-applied\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "old-id"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-6e99fa8a836caaae",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"name\":\"web\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"conf-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-applied-by-helm\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-odd-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-updated-by-a-script\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"hex-0a1b2c3d\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-handed-over\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"old-pods-read-it\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"namespace\":\"default\",\"name\":\"kept-terminating\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "reasons.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-74390ff45b9d53f4",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "0123456789abcdef",
                          "sluiceway.dev/stack": "one.yaml:only-a-mark"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-c934545ad038cc46",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-13>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"needed-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"unneeded-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "generated.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-d6739e15d08c6a03",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-14>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "one.yaml:empty-inventory"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-deea52c2d03c7d1f",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-15>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl kustomize .
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &kustomize |
      apiVersion: v1
      kind: Service
      metadata:
        labels:
          app.kubernetes.io/part-of: shop
        name: shop-clock
      spec:
        ports:
        - name: http
          port: 80
          targetPort: http
        selector:
          app: clock
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        labels:
          app.kubernetes.io/part-of: shop
        name: shop-clock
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
            - command:
              - sh
              - -c
              - while true; do date; sleep 60; done
              env:
              - name: BANNER
                value: CANARY-clock-banner
              image: docker.io/library/busybox:1.37.0
              name: clock
              ports:
              - containerPort: 8080
                name: http
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.StatefulSet.shop.web <tmp>/MERGED-2/apps.v1.StatefulSet.shop.web
      --- <tmp>/LIVE-1/apps.v1.StatefulSet.shop.web
      +++ <tmp>/MERGED-2/apps.v1.StatefulSet.shop.web
      @@ -1,54 +1,51 @@
       apiVersion: apps/v1
       kind: StatefulSet
       metadata:
         creationTimestamp: "<time-step-14>"
      -  generation: 1
      +  generation: 2
         name: web
         namespace: shop
         resourceVersion: "<resource-version-16>"
         uid: <uid-16>
       spec:
         persistentVolumeClaimRetentionPolicy:
           whenDeleted: Retain
           whenScaled: Retain
         podManagementPolicy: OrderedReady
         replicas: 1
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: web
         serviceName: ""
         template:
           metadata:
             labels:
               app: web
           spec:
             containers:
      -      - envFrom:
      -        - configMapRef:
      -            name: old-pods-read-it
      -        image: web:1
      +      - image: web:1
               imagePullPolicy: IfNotPresent
               name: main
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
         updateStrategy:
           rollingUpdate:
             maxUnavailable: 1
             partition: 0
           type: RollingUpdate
       status:
         availableReplicas: 0
         collisionCount: 0
         currentReplicas: 1
         currentRevision: web-589b85c66c
         observedGeneration: 1
         replicas: 1
         updateRevision: web-589b85c66c
         updatedReplicas: 1
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.conf-9999999999-x <tmp>/MERGED-2/v1.ConfigMap.shop.conf-9999999999-x
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.conf-9999999999-x
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.conf-9999999999-x
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: conf-9999999999-x
      +  namespace: shop
      +  uid: <uid-17>
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.hex-9f8e7d6c-x <tmp>/MERGED-2/v1.ConfigMap.shop.hex-9f8e7d6c-x
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.hex-9f8e7d6c-x
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.hex-9f8e7d6c-x
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: hex-9f8e7d6c-x
      +  namespace: shop
      +  uid: <uid-18>
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-74390ff45b9d53f4 <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-74390ff45b9d53f4
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-74390ff45b9d53f4
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-74390ff45b9d53f4
      @@ -1,23 +1,28 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"apps/v1","kind":"StatefulSet","name":"web"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"conf-2222222222"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"conf-9999999999-x"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"goes-applied-by-helm"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"goes-odd-release"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"goes-updated-by-a-script"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"hex-0a1b2c3d"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"hex-9f8e7d6c-x"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-handed-over"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"old-pods-read-it"}
           {"apiVersion":"v1","kind":"Pod","namespace":"default","name":"kept-terminating"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 72b4b013a9cca389
           sluiceway.dev/stack: reasons.yaml
         creationTimestamp: "<time-step-14>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
      +    area: north
      +    team: shop
         name: sluiceway-74390ff45b9d53f4
         namespace: shop
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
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
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:envFrom": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:collisionCount": {},
                                      "f:currentReplicas": {},
                                      "f:currentRevision": {},
                                      "f:observedGeneration": {},
                                      "f:replicas": {},
                                      "f:updateRevision": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "web",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-16>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 1,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "envFrom": [
                                          {
                                              "configMapRef": {
                                                  "name": "old-pods-read-it"
                                              }
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30
                          }
                      },
                      "updateStrategy": {
                          "rollingUpdate": {
                              "maxUnavailable": 1,
                              "partition": 0
                          },
                          "type": "RollingUpdate"
                      }
                  },
                  "status": {
                      "availableReplicas": 0,
                      "collisionCount": 0,
                      "currentReplicas": 1,
                      "currentRevision": "web-589b85c66c",
                      "observedGeneration": 1,
                      "replicas": 1,
                      "updateRevision": "web-589b85c66c",
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"name\":\"web\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"conf-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-applied-by-helm\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-odd-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-updated-by-a-script\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"hex-0a1b2c3d\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-handed-over\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"old-pods-read-it\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"namespace\":\"default\",\"name\":\"kept-terminating\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "reasons.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:objects": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:sluiceway.dev/stack": {}
                                      },
                                      "f:labels": {
                                          "f:app.kubernetes.io/managed-by": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "sluiceway-74390ff45b9d53f4",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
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
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-19>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get pods --namespace=shop '--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-4 |
      {
          "apiVersion": "v1",
          "items": [],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-3
  - run: kubectl kustomize .
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *kustomize
- preview: as-ann
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-d6739e15d08c6a03 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"needed-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"unneeded-2222222222\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "generated.yaml"
              },
              "creationTimestamp": "<time-step-14>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-d6739e15d08c6a03",
              "namespace": "shop",
              "resourceVersion": "<resource-version-14>",
              "uid": "<uid-14>"
          }
      }
  - run: kubectl get configmap sluiceway-8efd5ddeeab3758e --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "needed-2222222222",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-20>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "unneeded-2222222222",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-21>"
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
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-d6739e15d08c6a03 <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-d6739e15d08c6a03
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-d6739e15d08c6a03
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-d6739e15d08c6a03
      @@ -1,17 +1,18 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"needed-2222222222"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"unneeded-2222222222"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: c20c380aa9d52a6a
           sluiceway.dev/stack: generated.yaml
         creationTimestamp: "<time-step-14>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-d6739e15d08c6a03
         namespace: shop
         resourceVersion: "<resource-version-14>"
         uid: <uid-14>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-22>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"needed-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"unneeded-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "generated.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:objects": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:sluiceway.dev/stack": {}
                                      },
                                      "f:labels": {
                                          "f:app.kubernetes.io/managed-by": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "sluiceway-d6739e15d08c6a03",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-14>"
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
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-19>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get pods --namespace=shop '--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-4
    stderr: &get-5 |
      Error from server (Forbidden): pods is forbidden: User "ann" cannot list resource "pods" in API group "" in the namespace "shop"
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-4
    stderr: &get-6 |
      Error from server (Forbidden): configmaps is forbidden: User "ann" cannot list resource "configmaps" in API group "" in the namespace "shop"
  - run: kubectl kustomize .
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *kustomize
  - run: kubectl get configmap sluiceway-9b1dcd012423d744 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmap sluiceway-d6766adbb5cb3b6d --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.sluiceway-9b1dcd012423d744 <tmp>/MERGED-6/v1.ConfigMap.shop.sluiceway-9b1dcd012423d744
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.sluiceway-9b1dcd012423d744
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.sluiceway-9b1dcd012423d744
      @@ -0,0 +1,17 @@
      +apiVersion: v1
      +data:
      +  objects: |
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"needed-2222222222"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"not-applied"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
      +kind: ConfigMap
      +metadata:
      +  annotations:
      +    sluiceway.dev/stack: new-id.yaml
      +  creationTimestamp: "<time-step-22>"
      +  labels:
      +    app.kubernetes.io/managed-by: sluiceway
      +  name: sluiceway-9b1dcd012423d744
      +  namespace: shop
      +  resourceVersion: "<resource-version-21>"
      +  uid: <uid-23>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-7 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-22>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {}
                                  }
                              },
                              "manager": "script",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "not-applied",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-24>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "needed-2222222222",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-20>"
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
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-19>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-4
    stderr: *get-6
  - run: kubectl get configmap sluiceway-deea52c2d03c7d1f --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": ""
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "one.yaml:empty-inventory"
              },
              "creationTimestamp": "<time-step-14>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-deea52c2d03c7d1f",
              "namespace": "shop",
              "resourceVersion": "<resource-version-15>",
              "uid": "<uid-15>"
          }
      }
  - run: kubectl get configmap sluiceway-4aa5e54eb4912bd3 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-7/v1.ConfigMap.shop.sluiceway-deea52c2d03c7d1f <tmp>/MERGED-8/v1.ConfigMap.shop.sluiceway-deea52c2d03c7d1f
      --- <tmp>/LIVE-7/v1.ConfigMap.shop.sluiceway-deea52c2d03c7d1f
      +++ <tmp>/MERGED-8/v1.ConfigMap.shop.sluiceway-deea52c2d03c7d1f
      @@ -1,14 +1,15 @@
       apiVersion: v1
       data:
      -  objects: ""
      +  objects: |
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
       kind: ConfigMap
       metadata:
         annotations:
           sluiceway.dev/stack: one.yaml:empty-inventory
         creationTimestamp: "<time-step-14>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-deea52c2d03c7d1f
         namespace: shop
         resourceVersion: "<resource-version-15>"
         uid: <uid-15>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-22>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "one.yaml:empty-inventory"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:objects": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:sluiceway.dev/stack": {}
                                      },
                                      "f:labels": {
                                          "f:app.kubernetes.io/managed-by": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "sluiceway-deea52c2d03c7d1f",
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
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-19>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmap sluiceway-530ae10eeed6d7be --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-8 |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"held\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"undeletable\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "one.yaml:held"
              },
              "creationTimestamp": "<time-step-14>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-530ae10eeed6d7be",
              "namespace": "shop",
              "resourceVersion": "<resource-version-11>",
              "uid": "<uid-11>"
          }
      }
  - run: kubectl get configmap sluiceway-18cf2914656b9527 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-9 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/hold\"": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "held",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-25>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "undeletable",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-26>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-4
    stderr: *get-6
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-9/v1.ConfigMap.shop.sluiceway-530ae10eeed6d7be <tmp>/MERGED-10/v1.ConfigMap.shop.sluiceway-530ae10eeed6d7be
      --- <tmp>/LIVE-9/v1.ConfigMap.shop.sluiceway-530ae10eeed6d7be
      +++ <tmp>/MERGED-10/v1.ConfigMap.shop.sluiceway-530ae10eeed6d7be
      @@ -1,16 +1,18 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"held"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"undeletable"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 237ce8768008add1
           sluiceway.dev/stack: one.yaml:held
         creationTimestamp: "<time-step-14>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-530ae10eeed6d7be
         namespace: shop
         resourceVersion: "<resource-version-11>"
         uid: <uid-11>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-10 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-22>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"held\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"undeletable\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "one.yaml:held"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:objects": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:sluiceway.dev/stack": {}
                                      },
                                      "f:labels": {
                                          "f:app.kubernetes.io/managed-by": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "sluiceway-530ae10eeed6d7be",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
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
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-19>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmap sluiceway-30a0399014e1d1d3 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-11 |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"again\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"again-2222222222\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "one.yaml:made-again"
              },
              "creationTimestamp": "<time-step-14>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-30a0399014e1d1d3",
              "namespace": "shop",
              "resourceVersion": "<resource-version-10>",
              "uid": "<uid-10>"
          }
      }
  - run: kubectl get configmap sluiceway-ac7d8fb37292052c --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-12 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "again",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-25>",
                      "uid": "<uid-27>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "again-2222222222",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-26>",
                      "uid": "<uid-28>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-4
    stderr: *get-6
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-11/v1.ConfigMap.shop.sluiceway-30a0399014e1d1d3 <tmp>/MERGED-12/v1.ConfigMap.shop.sluiceway-30a0399014e1d1d3
      --- <tmp>/LIVE-11/v1.ConfigMap.shop.sluiceway-30a0399014e1d1d3
      +++ <tmp>/MERGED-12/v1.ConfigMap.shop.sluiceway-30a0399014e1d1d3
      @@ -1,16 +1,18 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"again"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"again-2222222222"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: f343a55689b240af
           sluiceway.dev/stack: one.yaml:made-again
         creationTimestamp: "<time-step-14>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-30a0399014e1d1d3
         namespace: shop
         resourceVersion: "<resource-version-10>"
         uid: <uid-10>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-13 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-22>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"again\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"again-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "one.yaml:made-again"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:objects": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:sluiceway.dev/stack": {}
                                      },
                                      "f:labels": {
                                          "f:app.kubernetes.io/managed-by": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "sluiceway-30a0399014e1d1d3",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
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
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-19>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get pods --namespace=shop '--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-4
    stderr: *get-5
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-4
    stderr: *get-6
  - run: kubectl get configmap sluiceway-0d81eae081bfa86e --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"rbac.authorization.k8s.io/v1beta1\",\"kind\":\"Role\",\"name\":\"gone\"}"
          },
          "kind": "ConfigMap",
          "metadata": {
              "creationTimestamp": "<time-step-14>",
              "name": "sluiceway-0d81eae081bfa86e",
              "namespace": "shop",
              "resourceVersion": "<resource-version-27>",
              "uid": "<uid-29>"
          }
      }
  - run: kubectl get configmap sluiceway-ee1163274d7844ac --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: resource mapping not found for name: "gone" namespace: "" from "<prune>": no matches for kind "Role" in version "rbac.authorization.k8s.io/v1beta1"
      ensure CRDs are installed first
  - run: kubectl get Role.rbac.authorization.k8s.io gone --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error from server (Forbidden): roles.rbac.authorization.k8s.io "gone" is forbidden: User "ann" cannot get resource "roles" in API group "rbac.authorization.k8s.io" in the namespace "shop"
  - run: kubectl get configmap sluiceway-c934545ad038cc46 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/leaving": "0123456789abcdef",
                  "sluiceway.dev/stack": "one.yaml:only-a-mark"
              },
              "creationTimestamp": "<time-step-14>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-c934545ad038cc46",
              "namespace": "shop",
              "resourceVersion": "<resource-version-13>",
              "uid": "<uid-13>"
          }
      }
  - run: kubectl get configmap sluiceway-d44d11a465683900 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-13/v1.ConfigMap.shop.sluiceway-c934545ad038cc46 <tmp>/MERGED-14/v1.ConfigMap.shop.sluiceway-c934545ad038cc46
      --- <tmp>/LIVE-13/v1.ConfigMap.shop.sluiceway-c934545ad038cc46
      +++ <tmp>/MERGED-14/v1.ConfigMap.shop.sluiceway-c934545ad038cc46
      @@ -1,16 +1,15 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
       kind: ConfigMap
       metadata:
         annotations:
      -    sluiceway.dev/leaving: 0123456789abcdef
           sluiceway.dev/stack: one.yaml:only-a-mark
         creationTimestamp: "<time-step-14>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-c934545ad038cc46
         namespace: shop
         resourceVersion: "<resource-version-13>"
         uid: <uid-13>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-22>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "0123456789abcdef",
                          "sluiceway.dev/stack": "one.yaml:only-a-mark"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:objects": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:sluiceway.dev/leaving": {},
                                          "f:sluiceway.dev/stack": {}
                                      },
                                      "f:labels": {
                                          "f:app.kubernetes.io/managed-by": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "sluiceway-c934545ad038cc46",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-13>"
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
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-19>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmap sluiceway-aa58eaa6f4e6f46e --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "metadata": {
              "creationTimestamp": "<time-step-14>",
              "name": "sluiceway-aa58eaa6f4e6f46e",
              "namespace": "shop",
              "resourceVersion": "<resource-version-28>",
              "uid": "<uid-30>"
          }
      }
  - run: kubectl get configmap sluiceway-dadac1601e0fa798 --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error from server (Forbidden): configmaps "sluiceway-dadac1601e0fa798" is forbidden: User "ann" cannot get resource "configmaps" in API group "" in the namespace "default"
  - run: kubectl get configmap sluiceway-74390ff45b9d53f4 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get configmap sluiceway-17207c6f40afb8e5 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error from server (Forbidden): pods "kept-terminating" is forbidden: User "ann" cannot get resource "pods" in API group "" in the namespace "default"
  - run: kubectl kustomize .
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *kustomize
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/tools
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: |
      Error from server (Forbidden): services "shop-clock" is forbidden: User "ann" cannot get resource "services" in API group "" in the namespace "shop"
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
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
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-19>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
    stderr: |
      Error from server (Forbidden): services "shop-clock" is forbidden: User "ann" cannot get resource "services" in API group "" in the namespace "shop"
      Error from server (Forbidden): deployments.apps "shop-clock" is forbidden: User "ann" cannot get resource "deployments" in API group "apps" in the namespace "shop"
- preview: only-former
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-dadac1601e0fa798 --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmap sluiceway-2fb116a40d5359d6 --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"namespace-written\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "only-former.yaml"
              },
              "creationTimestamp": "<time-step-18>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-2fb116a40d5359d6",
              "namespace": "default",
              "resourceVersion": "<resource-version-29>",
              "uid": "<uid-31>"
          }
      }
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-18>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "namespace-written",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-30>",
                      "uid": "<uid-32>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"namespace-written\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "only-former.yaml"
                      },
                      "creationTimestamp": "<time-step-18>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:objects": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:sluiceway.dev/stack": {}
                                      },
                                      "f:labels": {
                                          "f:app.kubernetes.io/managed-by": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "sluiceway-2fb116a40d5359d6",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-31>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmaps --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"namespace-written\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "only-former.yaml"
                      },
                      "creationTimestamp": "<time-step-18>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2fb116a40d5359d6",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-31>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl kustomize .
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *kustomize
  - run: kubectl diff --server-side -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-15/v1.ConfigMap.default.sluiceway-dadac1601e0fa798 <tmp>/MERGED-16/v1.ConfigMap.default.sluiceway-dadac1601e0fa798
      --- <tmp>/LIVE-15/v1.ConfigMap.default.sluiceway-dadac1601e0fa798
      +++ <tmp>/MERGED-16/v1.ConfigMap.default.sluiceway-dadac1601e0fa798
      @@ -0,0 +1,17 @@
      +apiVersion: v1
      +data:
      +  objects: |
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"sluiceway-2fb116a40d5359d6"}
      +    {"apiVersion":"v1","kind":"ConfigMap","namespace":"default","name":"namespace-written"}
      +kind: ConfigMap
      +metadata:
      +  annotations:
      +    sluiceway.dev/leaving: 9289c554bfe7cb29
      +    sluiceway.dev/stack: only-former.yaml
      +  creationTimestamp: "<time-step-23>"
      +  labels:
      +    app.kubernetes.io/managed-by: sluiceway
      +  name: sluiceway-dadac1601e0fa798
      +  namespace: default
      +  resourceVersion: "<resource-version-21>"
      +  uid: <uid-33>
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-18>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "namespace-written",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-30>",
                      "uid": "<uid-32>"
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
                      "namespace": "default",
                      "resourceVersion": "<resource-version-31>",
                      "uid": "<uid-34>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- preview: new-id
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-9b1dcd012423d744 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmap sluiceway-d6766adbb5cb3b6d --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-17/v1.ConfigMap.shop.sluiceway-9b1dcd012423d744 <tmp>/MERGED-18/v1.ConfigMap.shop.sluiceway-9b1dcd012423d744
      --- <tmp>/LIVE-17/v1.ConfigMap.shop.sluiceway-9b1dcd012423d744
      +++ <tmp>/MERGED-18/v1.ConfigMap.shop.sluiceway-9b1dcd012423d744
      @@ -0,0 +1,17 @@
      +apiVersion: v1
      +data:
      +  objects: |
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"needed-2222222222"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"not-applied"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
      +kind: ConfigMap
      +metadata:
      +  annotations:
      +    sluiceway.dev/stack: new-id.yaml
      +  creationTimestamp: "<time-step-24>"
      +  labels:
      +    app.kubernetes.io/managed-by: sluiceway
      +  name: sluiceway-9b1dcd012423d744
      +  namespace: shop
      +  resourceVersion: "<resource-version-21>"
      +  uid: <uid-35>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-7
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-3
- deploy: held
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-530ae10eeed6d7be --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-8
  - run: kubectl get configmap sluiceway-18cf2914656b9527 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-9
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-4
    stderr: *get-6
  - run: kubectl kustomize .
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *kustomize
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-19/v1.ConfigMap.shop.sluiceway-530ae10eeed6d7be <tmp>/MERGED-20/v1.ConfigMap.shop.sluiceway-530ae10eeed6d7be
      --- <tmp>/LIVE-19/v1.ConfigMap.shop.sluiceway-530ae10eeed6d7be
      +++ <tmp>/MERGED-20/v1.ConfigMap.shop.sluiceway-530ae10eeed6d7be
      @@ -1,16 +1,18 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"held"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"undeletable"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 237ce8768008add1
           sluiceway.dev/stack: one.yaml:held
         creationTimestamp: "<time-step-14>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-530ae10eeed6d7be
         namespace: shop
         resourceVersion: "<resource-version-11>"
         uid: <uid-11>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-10
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap/stays serverside-applied
      configmap/sluiceway-530ae10eeed6d7be serverside-applied
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-9
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-4
    stderr: *get-6
  - run: kubectl get configmap sluiceway-530ae10eeed6d7be --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-14 |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"held\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"undeletable\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/leaving": "237ce8768008add1",
                  "sluiceway.dev/stack": "one.yaml:held"
              },
              "creationTimestamp": "<time-step-14>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-530ae10eeed6d7be",
              "namespace": "shop",
              "resourceVersion": "<resource-version-32>",
              "uid": "<uid-11>"
          }
      }
  - run: kubectl delete --namespace=shop --ignore-not-found -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      configmap "held" deleted from shop namespace
    stderr: |
      Error from server (Forbidden): error when deleting "<prune>": configmaps "undeletable" is forbidden: User "ann" cannot delete resource "configmaps" in API group "" in the namespace "shop"
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-25>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/hold\"": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "held",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-33>",
                      "uid": "<uid-25>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "undeletable",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-26>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-4
    stderr: *get-6
  - run: kubectl get configmap sluiceway-530ae10eeed6d7be --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-14
- deploy: made-again
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-30a0399014e1d1d3 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-11
  - run: kubectl get configmap sluiceway-ac7d8fb37292052c --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-12
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-15 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"again\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"again-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "one.yaml:made-again"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-30a0399014e1d1d3",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"held\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"undeletable\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "237ce8768008add1",
                          "sluiceway.dev/stack": "one.yaml:held"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-530ae10eeed6d7be",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-32>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"not-applied\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "old-id"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-6e99fa8a836caaae",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"name\":\"web\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"conf-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-applied-by-helm\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-odd-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-updated-by-a-script\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"hex-0a1b2c3d\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-handed-over\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"old-pods-read-it\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"namespace\":\"default\",\"name\":\"kept-terminating\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "reasons.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-74390ff45b9d53f4",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "0123456789abcdef",
                          "sluiceway.dev/stack": "one.yaml:only-a-mark"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-c934545ad038cc46",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-13>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"needed-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"unneeded-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "generated.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-d6739e15d08c6a03",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-14>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "one.yaml:empty-inventory"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-deea52c2d03c7d1f",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-15>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl kustomize .
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *kustomize
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-21/v1.ConfigMap.shop.sluiceway-30a0399014e1d1d3 <tmp>/MERGED-22/v1.ConfigMap.shop.sluiceway-30a0399014e1d1d3
      --- <tmp>/LIVE-21/v1.ConfigMap.shop.sluiceway-30a0399014e1d1d3
      +++ <tmp>/MERGED-22/v1.ConfigMap.shop.sluiceway-30a0399014e1d1d3
      @@ -1,16 +1,18 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"again"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"again-2222222222"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: f343a55689b240af
           sluiceway.dev/stack: one.yaml:made-again
         creationTimestamp: "<time-step-14>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-30a0399014e1d1d3
         namespace: shop
         resourceVersion: "<resource-version-10>"
         uid: <uid-10>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-13
  - run: kubectl get pods --namespace=shop '--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-4
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-15
  - run: kubectl kustomize .
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *kustomize
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap/stays serverside-applied
      configmap/sluiceway-30a0399014e1d1d3 serverside-applied
  - run: kubectl get pods --namespace=shop '--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-4
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-12
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"again\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"again-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "f343a55689b240af",
                          "sluiceway.dev/stack": "one.yaml:made-again"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-30a0399014e1d1d3",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-34>",
                      "uid": "<uid-10>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"held\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"undeletable\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "237ce8768008add1",
                          "sluiceway.dev/stack": "one.yaml:held"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-530ae10eeed6d7be",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-32>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"not-applied\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "old-id"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-6e99fa8a836caaae",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"name\":\"web\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"conf-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-applied-by-helm\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-odd-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-updated-by-a-script\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"hex-0a1b2c3d\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-handed-over\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"old-pods-read-it\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"namespace\":\"default\",\"name\":\"kept-terminating\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "reasons.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-74390ff45b9d53f4",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "0123456789abcdef",
                          "sluiceway.dev/stack": "one.yaml:only-a-mark"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-c934545ad038cc46",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-13>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"needed-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"unneeded-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "generated.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-d6739e15d08c6a03",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-14>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "one.yaml:empty-inventory"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-deea52c2d03c7d1f",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-15>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl delete --namespace=shop --ignore-not-found -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap "again" deleted from shop namespace
      configmap "again-2222222222" deleted from shop namespace
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-26>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-26>"
                          }
                      ],
                      "name": "again",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-35>",
                      "uid": "<uid-36>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-26>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-26>"
                          }
                      ],
                      "name": "again-2222222222",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-36>",
                      "uid": "<uid-37>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }

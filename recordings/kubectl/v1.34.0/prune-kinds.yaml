format: 2
scenario: prune-kinds
description: Deploys that prune a definition with its objects, an object whose version or kind goes away during the deploy, an owner, and objects that the inventory names in unusual ways.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:28ea1408bbbfdc3be652789b2fe991833412af412773a6ecb5a61dcfd5f51084
scenario_digest: sha256:fbee21c87f1d745969e2aea57c400283
steps:
- preview: same-names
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
    definition.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
    kind-deleted.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
    namespaces.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: written-goes}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: unwritten-goes, namespace: shop}, data: {a: b}}
    new-version.yaml: |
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
              served: false
              storage: false
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
            - name: v2
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
    only-owner.yaml: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: only, labels: {app: only}}
        spec:
          replicas: 0
          selector: {matchLabels: {app: only}}
          template:
            metadata: {labels: {app: only}}
            spec: {containers: [{name: main, image: 'web:1'}]}
    regrouped.yaml: |
      apiVersion: events.k8s.io/v1
      kind: Event
      metadata: {name: opened}
      eventTime: '2020-01-01T00:00:00.000000Z'
      type: Normal
      reason: Opened
      action: Open
      reportingController: example.com/door
      reportingInstance: front
      regarding: {namespace: shop}
    second-owner.yaml: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: second, labels: {app: second}, ownerReferences: [{apiVersion: example.org/v1, kind: Lever, name: a, uid: none}]}
        spec:
          replicas: 0
          selector: {matchLabels: {app: second}}
          template:
            metadata: {labels: {app: second}}
            spec: {containers: [{name: main, image: 'web:1'}]}
    server-down.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
    service.yaml: |
      apiVersion: apiregistration.k8s.io/v1
      kind: APIService
      metadata: {name: v1.example.net}
      spec: {group: example.net, version: v1, groupPriorityMinimum: 1, versionPriority: 1, service: {namespace: shop, name: absent}}
    sluiceway.yaml: |
      stacks:
      - path: definition.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: new-version.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: kind-deleted.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: namespaces.yaml
        tool: kubectl
        options:
          prune: true
      - path: regrouped.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: only-owner.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: second-owner.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: server-down.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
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
  - run: kubectl get configmap sluiceway-8151d03c144e6c87 --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"both-go\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"only-unwritten-is-there\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"only-written-is-there\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"unwritten-goes\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"written-goes\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"kube-public\",\"name\":\"both-go\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"both-go\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"only-unwritten-is-there\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"only-written-is-there\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"unwritten-goes\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"written-goes\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "namespaces.yaml"
              },
              "creationTimestamp": "<time-step-15>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-8151d03c144e6c87",
              "namespace": "default",
              "resourceVersion": "<resource-version-1>",
              "uid": "<uid-1>"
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
                      "creationTimestamp": "<time-step-15>",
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
                              "time": "<time-step-15>"
                          }
                      ],
                      "name": "both-go",
                      "namespace": "default",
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
                      "creationTimestamp": "<time-step-15>",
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
                              "time": "<time-step-15>"
                          }
                      ],
                      "name": "only-unwritten-is-there",
                      "namespace": "default",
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
                      "creationTimestamp": "<time-step-15>",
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
                              "time": "<time-step-15>"
                          }
                      ],
                      "name": "unwritten-goes",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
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
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-15>",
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
                              "time": "<time-step-15>"
                          }
                      ],
                      "name": "both-go",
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
                      "creationTimestamp": "<time-step-15>",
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
                              "time": "<time-step-15>"
                          }
                      ],
                      "name": "only-written-is-there",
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
                      "creationTimestamp": "<time-step-15>",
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
                              "time": "<time-step-15>"
                          }
                      ],
                      "name": "written-goes",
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
  - run: kubectl get configmaps --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"both-go\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"only-unwritten-is-there\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"only-written-is-there\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"unwritten-goes\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"written-goes\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"kube-public\",\"name\":\"both-go\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"both-go\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"only-unwritten-is-there\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"only-written-is-there\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"unwritten-goes\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"written-goes\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "namespaces.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-8151d03c144e6c87",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.default.sluiceway-8151d03c144e6c87 <tmp>/MERGED-2/v1.ConfigMap.default.sluiceway-8151d03c144e6c87
      --- <tmp>/LIVE-1/v1.ConfigMap.default.sluiceway-8151d03c144e6c87
      +++ <tmp>/MERGED-2/v1.ConfigMap.default.sluiceway-8151d03c144e6c87
      @@ -1,25 +1,23 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"both-go"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"only-unwritten-is-there"}
      -    {"apiVersion":"v1","kind":"ConfigMap","name":"only-written-is-there"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"unwritten-goes"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"written-goes"}
      -    {"apiVersion":"v1","kind":"ConfigMap","namespace":"kube-public","name":"both-go"}
           {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"both-go"}
      -    {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"only-unwritten-is-there"}
           {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"only-written-is-there"}
           {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"unwritten-goes"}
           {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"written-goes"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: fc8cc9876403fc7f
           sluiceway.dev/stack: namespaces.yaml
         creationTimestamp: "<time-step-15>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-8151d03c144e6c87
         namespace: default
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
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
                      "creationTimestamp": "<time-step-15>",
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
                              "time": "<time-step-15>"
                          }
                      ],
                      "name": "written-goes",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-8>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-15>",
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
                              "time": "<time-step-15>"
                          }
                      ],
                      "name": "unwritten-goes",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"both-go\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"only-unwritten-is-there\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"only-written-is-there\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"unwritten-goes\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"written-goes\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"kube-public\",\"name\":\"both-go\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"both-go\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"only-unwritten-is-there\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"only-written-is-there\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"unwritten-goes\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"written-goes\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "namespaces.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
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
                              "time": "<time-step-15>"
                          }
                      ],
                      "name": "sluiceway-8151d03c144e6c87",
                      "namespace": "default",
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
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- preview: regrouped
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-6613a29b2376255b --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"waits-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Event\",\"name\":\"opened\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "regrouped.yaml"
              },
              "creationTimestamp": "<time-step-14>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-6613a29b2376255b",
              "namespace": "shop",
              "resourceVersion": "<resource-version-11>",
              "uid": "<uid-11>"
          }
      }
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
                      "name": "waits-2222222222",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
                  }
              },
              {
                  "action": "Open",
                  "apiVersion": "v1",
                  "eventTime": "2020-01-01T00:00:00.000000Z",
                  "firstTimestamp": null,
                  "involvedObject": {
                      "namespace": "shop"
                  },
                  "kind": "Event",
                  "lastTimestamp": null,
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "events.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:action": {},
                                  "f:eventTime": {},
                                  "f:reason": {},
                                  "f:regarding": {},
                                  "f:reportingController": {},
                                  "f:reportingInstance": {},
                                  "f:type": {}
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "opened",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-13>"
                  },
                  "reason": "Opened",
                  "reportingComponent": "example.com/door",
                  "reportingInstance": "front",
                  "source": {},
                  "type": "Normal"
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"only\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"only\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "only-owner.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-49dc67ee8c85636b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-14>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Pin\",\"name\":\"first\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"beside-the-pin\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "kind-deleted.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-522bad6d8ca336e1",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-15>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"waits-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Event\",\"name\":\"opened\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "regrouped.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-6613a29b2376255b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"second\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"second\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "second-owner.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-ab96fc692ee65f05",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-16>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"name\":\"cogs.example.com\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Cog\",\"name\":\"first\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"beside-the-cog\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "new-version.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-db61902389573465",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-17>"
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
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-6613a29b2376255b <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-6613a29b2376255b
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-6613a29b2376255b
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-6613a29b2376255b
      @@ -1,16 +1,18 @@
       apiVersion: v1
       data:
         objects: |
      +    {"apiVersion":"events.k8s.io/v1","kind":"Event","name":"opened"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"waits-2222222222"}
           {"apiVersion":"v1","kind":"Event","name":"opened"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 02de2f511063e6e9
           sluiceway.dev/stack: regrouped.yaml
         creationTimestamp: "<time-step-14>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-6613a29b2376255b
         namespace: shop
         resourceVersion: "<resource-version-11>"
         uid: <uid-11>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "action": "Open",
                  "apiVersion": "events.k8s.io/v1",
                  "deprecatedFirstTimestamp": null,
                  "deprecatedLastTimestamp": null,
                  "deprecatedSource": {},
                  "eventTime": "2020-01-01T00:00:00.000000Z",
                  "kind": "Event",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "events.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:action": {},
                                  "f:eventTime": {},
                                  "f:reason": {},
                                  "f:regarding": {},
                                  "f:reportingController": {},
                                  "f:reportingInstance": {},
                                  "f:type": {}
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "opened",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-13>"
                  },
                  "reason": "Opened",
                  "regarding": {
                      "namespace": "shop"
                  },
                  "reportingController": "example.com/door",
                  "reportingInstance": "front",
                  "type": "Normal"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"waits-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Event\",\"name\":\"opened\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "regrouped.yaml"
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
                      "name": "sluiceway-6613a29b2376255b",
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
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- preview: only-owner
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-49dc67ee8c85636b --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"only\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"only\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "only-owner.yaml"
              },
              "creationTimestamp": "<time-step-14>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-49dc67ee8c85636b",
              "namespace": "shop",
              "resourceVersion": "<resource-version-14>",
              "uid": "<uid-14>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "metadata": {
              "annotations": {
                  "deployment.kubernetes.io/revision": "1"
              },
              "creationTimestamp": "<time-step-14>",
              "generation": 1,
              "managedFields": [
                  {
                      "apiVersion": "apps/v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:spec": {
                              "f:replicas": {},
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
                      "time": "<time-step-14>"
                  }
              ],
              "name": "only",
              "namespace": "shop",
              "resourceVersion": "<resource-version-18>",
              "uid": "<uid-18>"
          },
          "spec": {
              "progressDeadlineSeconds": 600,
              "replicas": 0,
              "revisionHistoryLimit": 10,
              "selector": {
                  "matchLabels": {
                      "app": "only"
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
                          "app": "only"
                      }
                  },
                  "spec": {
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
                      "restartPolicy": "Always",
                      "schedulerName": "default-scheduler",
                      "securityContext": {},
                      "terminationGracePeriodSeconds": 30
                  }
              }
          },
          "status": {
              "conditions": [
                  {
                      "lastTransitionTime": "<time-step-14>",
                      "lastUpdateTime": "<time-step-14>",
                      "message": "Deployment has minimum availability.",
                      "reason": "MinimumReplicasAvailable",
                      "status": "True",
                      "type": "Available"
                  },
                  {
                      "lastTransitionTime": "<time-step-14>",
                      "lastUpdateTime": "<time-step-14>",
                      "message": "ReplicaSet \"only\" has successfully progressed.",
                      "reason": "NewReplicaSetAvailable",
                      "status": "True",
                      "type": "Progressing"
                  }
              ],
              "observedGeneration": 1
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.sluiceway-49dc67ee8c85636b <tmp>/MERGED-6/v1.ConfigMap.shop.sluiceway-49dc67ee8c85636b
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.sluiceway-49dc67ee8c85636b
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.sluiceway-49dc67ee8c85636b
      @@ -1,16 +1,17 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"apps/v1","kind":"Deployment","name":"only"}
           {"apiVersion":"apps/v1","kind":"ReplicaSet","name":"only"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 43bdbbb9c0e53d4a
           sluiceway.dev/stack: only-owner.yaml
         creationTimestamp: "<time-step-14>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-49dc67ee8c85636b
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
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "1"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "generation": 1,
                      "labels": {
                          "app": "only"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:app": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:replicas": {},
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
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      },
                                      "f:ownerReferences": {
                                          ".": {},
                                          "k:{\"uid\":\"<uid-18>\"}": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-14>"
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
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "only",
                      "namespace": "shop",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "blockOwnerDeletion": true,
                              "controller": true,
                              "kind": "Deployment",
                              "name": "only",
                              "uid": "<uid-18>"
                          }
                      ],
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-19>"
                  },
                  "spec": {
                      "replicas": 0,
                      "selector": {
                          "matchLabels": {
                              "app": "only"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "only"
                              }
                          },
                          "spec": {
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
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30
                          }
                      }
                  },
                  "status": {
                      "observedGeneration": 1,
                      "replicas": 0
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"only\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"only\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "only-owner.yaml"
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
                      "name": "sluiceway-49dc67ee8c85636b",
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
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- preview: second-owner
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-ab96fc692ee65f05 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"second\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"second\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "second-owner.yaml"
              },
              "creationTimestamp": "<time-step-14>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-ab96fc692ee65f05",
              "namespace": "shop",
              "resourceVersion": "<resource-version-16>",
              "uid": "<uid-16>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "metadata": {
              "annotations": {
                  "deployment.kubernetes.io/revision": "1"
              },
              "creationTimestamp": "<time-step-14>",
              "generation": 1,
              "managedFields": [
                  {
                      "apiVersion": "apps/v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:spec": {
                              "f:replicas": {},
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
                      "time": "<time-step-14>"
                  }
              ],
              "name": "second",
              "namespace": "shop",
              "resourceVersion": "<resource-version-20>",
              "uid": "<uid-20>"
          },
          "spec": {
              "progressDeadlineSeconds": 600,
              "replicas": 0,
              "revisionHistoryLimit": 10,
              "selector": {
                  "matchLabels": {
                      "app": "second"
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
                          "app": "second"
                      }
                  },
                  "spec": {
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
                      "restartPolicy": "Always",
                      "schedulerName": "default-scheduler",
                      "securityContext": {},
                      "terminationGracePeriodSeconds": 30
                  }
              }
          },
          "status": {
              "conditions": [
                  {
                      "lastTransitionTime": "<time-step-14>",
                      "lastUpdateTime": "<time-step-14>",
                      "message": "Deployment has minimum availability.",
                      "reason": "MinimumReplicasAvailable",
                      "status": "True",
                      "type": "Available"
                  },
                  {
                      "lastTransitionTime": "<time-step-14>",
                      "lastUpdateTime": "<time-step-14>",
                      "message": "ReplicaSet \"second\" has successfully progressed.",
                      "reason": "NewReplicaSetAvailable",
                      "status": "True",
                      "type": "Progressing"
                  }
              ],
              "observedGeneration": 1
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-7/v1.ConfigMap.shop.sluiceway-ab96fc692ee65f05 <tmp>/MERGED-8/v1.ConfigMap.shop.sluiceway-ab96fc692ee65f05
      --- <tmp>/LIVE-7/v1.ConfigMap.shop.sluiceway-ab96fc692ee65f05
      +++ <tmp>/MERGED-8/v1.ConfigMap.shop.sluiceway-ab96fc692ee65f05
      @@ -1,16 +1,17 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"apps/v1","kind":"Deployment","name":"second"}
           {"apiVersion":"apps/v1","kind":"ReplicaSet","name":"second"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 6e8454f4217a5e67
           sluiceway.dev/stack: second-owner.yaml
         creationTimestamp: "<time-step-14>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-ab96fc692ee65f05
         namespace: shop
         resourceVersion: "<resource-version-16>"
         uid: <uid-16>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "1"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "generation": 1,
                      "labels": {
                          "app": "second"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:app": {}
                                      },
                                      "f:ownerReferences": {
                                          "k:{\"uid\":\"none\"}": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:replicas": {},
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
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      },
                                      "f:ownerReferences": {
                                          "k:{\"uid\":\"<uid-20>\"}": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-14>"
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
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "second",
                      "namespace": "shop",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "blockOwnerDeletion": true,
                              "controller": true,
                              "kind": "Deployment",
                              "name": "second",
                              "uid": "<uid-20>"
                          },
                          {
                              "apiVersion": "example.org/v1",
                              "kind": "Lever",
                              "name": "a",
                              "uid": "none"
                          }
                      ],
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-21>"
                  },
                  "spec": {
                      "replicas": 0,
                      "selector": {
                          "matchLabels": {
                              "app": "second"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "second"
                              }
                          },
                          "spec": {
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
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30
                          }
                      }
                  },
                  "status": {
                      "observedGeneration": 1,
                      "replicas": 0
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"second\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"second\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "second-owner.yaml"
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
                      "name": "sluiceway-ab96fc692ee65f05",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-16>"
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
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- deploy: definition
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-472c04212466c8e0 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"old\"}\n{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"namespace\":\"shop\",\"name\":\"gears.example.com\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Gear\",\"name\":\"first\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Gear\",\"namespace\":\"shop\",\"name\":\"first\"}\n{\"apiVersion\":\"rbac.authorization.k8s.io/v1beta1\",\"kind\":\"Role\",\"name\":\"-dash\"}\n{\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"Role\",\"namespace\":\"shop\",\"name\":\"odd\\u2028é\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Sprocket\",\"name\":\"never-a-kind\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "creationTimestamp": "<time-step-14>",
              "name": "sluiceway-472c04212466c8e0",
              "namespace": "shop",
              "resourceVersion": "<resource-version-22>",
              "uid": "<uid-22>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      resource mapping not found for name: "-dash" namespace: "" from "<prune>": no matches for kind "Role" in version "rbac.authorization.k8s.io/v1beta1"
      ensure CRDs are installed first
      resource mapping not found for name: "never-a-kind" namespace: "" from "<prune>": no matches for kind "Sprocket" in version "v1"
      ensure CRDs are installed first
  - run: kubectl get Namespace old --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "kind": "Namespace",
          "metadata": {
              "creationTimestamp": "<time-step-13>",
              "labels": {
                  "a": "b",
                  "kubernetes.io/metadata.name": "old"
              },
              "managedFields": [
                  {
                      "apiVersion": "v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:metadata": {
                              "f:labels": {
                                  "f:a": {}
                              }
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-13>"
                  }
              ],
              "name": "old",
              "resourceVersion": "<resource-version-23>",
              "uid": "<uid-23>"
          },
          "spec": {
              "finalizers": [
                  "kubernetes"
              ]
          },
          "status": {
              "phase": "Active"
          }
      }
  - run: kubectl get Gear.example.com first --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "example.com/v1",
          "kind": "Gear",
          "metadata": {
              "creationTimestamp": "<time-step-14>",
              "generation": 1,
              "labels": {
                  "a": "b"
              },
              "managedFields": [
                  {
                      "apiVersion": "example.com/v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:metadata": {
                              "f:labels": {
                                  "f:a": {}
                              }
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-14>"
                  }
              ],
              "name": "first",
              "namespace": "shop",
              "resourceVersion": "<resource-version-24>",
              "uid": "<uid-24>"
          }
      }
  - run: kubectl get Role.rbac.authorization.k8s.io/-dash --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "rbac.authorization.k8s.io/v1",
          "kind": "Role",
          "metadata": {
              "creationTimestamp": "<time-step-14>",
              "labels": {
                  "a": "b"
              },
              "managedFields": [
                  {
                      "apiVersion": "rbac.authorization.k8s.io/v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:metadata": {
                              "f:labels": {
                                  "f:a": {}
                              }
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-14>"
                  }
              ],
              "name": "-dash",
              "namespace": "shop",
              "resourceVersion": "<resource-version-25>",
              "uid": "<uid-25>"
          },
          "rules": null
      }
  - run: kubectl get Sprocket never-a-kind --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: the server doesn't have a resource type "Sprocket"
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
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
                              "time": "<time-step-13>"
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
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "gears.example.com",
                      "resourceVersion": "<resource-version-26>",
                      "uid": "<uid-26>"
                  },
                  "spec": {
                      "conversion": {
                          "strategy": "None"
                      },
                      "group": "example.com",
                      "names": {
                          "kind": "Gear",
                          "listKind": "GearList",
                          "plural": "gears",
                          "singular": "gear"
                      },
                      "scope": "Namespaced",
                      "versions": [
                          {
                              "name": "v1",
                              "schema": {
                                  "openAPIV3Schema": {
                                      "type": "object",
                                      "x-kubernetes-preserve-unknown-fields": true
                                  }
                              },
                              "served": true,
                              "storage": true
                          }
                      ]
                  },
                  "status": {
                      "acceptedNames": {
                          "kind": "Gear",
                          "listKind": "GearList",
                          "plural": "gears",
                          "singular": "gear"
                      },
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-13>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-13>",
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
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "generation": 1,
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:a": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "first",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-24>"
                  }
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:a": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "odd\u2028é",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-27>",
                      "uid": "<uid-27>"
                  },
                  "rules": null
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: "\
      diff -N -U1000000 <tmp>/LIVE-9/v1.ConfigMap.shop.sluiceway-472c04212466c8e0 <tmp>/MERGED-10/v1.ConfigMap.shop.sluiceway-472c04212466c8e0\n\
      --- <tmp>/LIVE-9/v1.ConfigMap.shop.sluiceway-472c04212466c8e0\n\
      +++ <tmp>/MERGED-10/v1.ConfigMap.shop.sluiceway-472c04212466c8e0\n\
      @@ -1,18 +1,21 @@\n\
      \ apiVersion: v1\n\
      \ data:\n\
      \   objects: |\n\
      -    {\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"old\"}\n\
      \     {\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"namespace\":\"shop\",\"name\":\"gears.example.com\"}\n\
      -    {\"apiVersion\":\"example.com/v1\",\"kind\":\"Gear\",\"name\":\"first\"}\n\
      \     {\"apiVersion\":\"example.com/v1\",\"kind\":\"Gear\",\"namespace\":\"shop\",\"name\":\"first\"}\n\
      +    {\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"Role\",\"namespace\":\"shop\",\"name\":\"odd\u2028    é\"}\n\
      \     {\"apiVersion\":\"rbac.authorization.k8s.io/v1beta1\",\"kind\":\"Role\",\"name\":\"-dash\"}\n\
      -    {\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"Role\",\"namespace\":\"shop\",\"name\":\"odd\\u2028é\"}\n\
      -    {\"apiVersion\":\"v1\",\"kind\":\"Sprocket\",\"name\":\"never-a-kind\"}\n\
      \     {\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n\
      +    {\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"old\"}\n\
      \ kind: ConfigMap\n\
      \ metadata:\n\
      +  annotations:\n\
      +    sluiceway.dev/leaving: 0a72c2a42cb902f2\n\
      +    sluiceway.dev/stack: definition.yaml\n\
      \   creationTimestamp: \"<time-step-14>\"\n\
      +  labels:\n\
      +    app.kubernetes.io/managed-by: sluiceway\n\
      \   name: sluiceway-472c04212466c8e0\n\
      \   namespace: shop\n\
      \   resourceVersion: \"<resource-version-22>\"\n\
      \   uid: <uid-22>\n"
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
                      "resourceVersion": "<resource-version-28>",
                      "uid": "<uid-28>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"old\"}\n{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"namespace\":\"shop\",\"name\":\"gears.example.com\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Gear\",\"name\":\"first\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Gear\",\"namespace\":\"shop\",\"name\":\"first\"}\n{\"apiVersion\":\"rbac.authorization.k8s.io/v1beta1\",\"kind\":\"Role\",\"name\":\"-dash\"}\n{\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"Role\",\"namespace\":\"shop\",\"name\":\"odd\\u2028é\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Sprocket\",\"name\":\"never-a-kind\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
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
                                      "f:objects": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "sluiceway-472c04212466c8e0",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-22>"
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
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap/stays serverside-applied
      configmap/sluiceway-472c04212466c8e0 serverside-applied
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "generation": 1,
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:a": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "first",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-24>"
                  }
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:a": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "-dash",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-25>",
                      "uid": "<uid-25>"
                  },
                  "rules": null
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:a": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "odd\u2028é",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-27>",
                      "uid": "<uid-27>"
                  },
                  "rules": null
              },
              {
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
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
                              "time": "<time-step-13>"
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
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "gears.example.com",
                      "resourceVersion": "<resource-version-26>",
                      "uid": "<uid-26>"
                  },
                  "spec": {
                      "conversion": {
                          "strategy": "None"
                      },
                      "group": "example.com",
                      "names": {
                          "kind": "Gear",
                          "listKind": "GearList",
                          "plural": "gears",
                          "singular": "gear"
                      },
                      "scope": "Namespaced",
                      "versions": [
                          {
                              "name": "v1",
                              "schema": {
                                  "openAPIV3Schema": {
                                      "type": "object",
                                      "x-kubernetes-preserve-unknown-fields": true
                                  }
                              },
                              "served": true,
                              "storage": true
                          }
                      ]
                  },
                  "status": {
                      "acceptedNames": {
                          "kind": "Gear",
                          "listKind": "GearList",
                          "plural": "gears",
                          "singular": "gear"
                      },
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-13>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-13>",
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
                  "kind": "Namespace",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "labels": {
                          "a": "b",
                          "kubernetes.io/metadata.name": "old"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:a": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "old",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-23>"
                  },
                  "spec": {
                      "finalizers": [
                          "kubernetes"
                      ]
                  },
                  "status": {
                      "phase": "Active"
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
    stdout: &get-2 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"namespace\":\"shop\",\"name\":\"gears.example.com\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Gear\",\"namespace\":\"shop\",\"name\":\"first\"}\n{\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"Role\",\"namespace\":\"shop\",\"name\":\"odd\u2028é\"}\n{\"apiVersion\":\"rbac.authorization.k8s.io/v1beta1\",\"kind\":\"Role\",\"name\":\"-dash\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"old\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "0a72c2a42cb902f2",
                          "sluiceway.dev/stack": "definition.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-472c04212466c8e0",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-22>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"only\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"only\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "only-owner.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-49dc67ee8c85636b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-14>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Pin\",\"name\":\"first\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"beside-the-pin\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "kind-deleted.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-522bad6d8ca336e1",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-15>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"waits-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Event\",\"name\":\"opened\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "regrouped.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-6613a29b2376255b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"second\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"second\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "second-owner.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-ab96fc692ee65f05",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-16>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"name\":\"cogs.example.com\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Cog\",\"name\":\"first\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"beside-the-cog\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "new-version.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-db61902389573465",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-17>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl delete --ignore-not-found -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: "\
      gear.example.com \"first\" deleted from shop namespace\n\
      role.rbac.authorization.k8s.io \"-dash\" deleted from shop namespace\n\
      role.rbac.authorization.k8s.io \"odd\u2028é\" deleted from shop namespace\n\
      customresourcedefinition.apiextensions.k8s.io \"gears.example.com\" deleted\n\
      namespace \"old\" deleted\n"
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --raw=/apis/example.com/v1
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-3 |
      {"kind":"APIResourceList","apiVersion":"v1","groupVersion":"example.com/v1","resources":[{"name":"cogs","singularName":"cog","namespaced":true,"kind":"Cog","verbs":["delete","deletecollection","get","list","patch","create","update","watch"],"storageVersionHash":"jueby5SAF9E="},{"name":"pins","singularName":"pin","namespaced":true,"kind":"Pin","verbs":["delete","deletecollection","get","list","patch","create","update","watch"],"storageVersionHash":"TK0WkSpjLl4="}]}
  - run: kubectl get Gear.example.com first --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: the server doesn't have a resource type "Gear"
  - run: kubectl get --raw=/apis/example.com
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {"kind":"APIGroup","apiVersion":"v1","name":"example.com","versions":[{"groupVersion":"example.com/v2","version":"v2"},{"groupVersion":"example.com/v1","version":"v1"}],"preferredVersion":{"groupVersion":"example.com/v2","version":"v2"}}
  - run: kubectl get --raw=/apis/example.com/v2
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {"kind":"APIResourceList","apiVersion":"v1","groupVersion":"example.com/v2","resources":[{"name":"cogs","singularName":"cog","namespaced":true,"kind":"Cog","verbs":["delete","deletecollection","get","list","patch","create","update","watch"],"storageVersionHash":"jueby5SAF9E="}]}
  - run: kubectl get --raw=/apis/example.com/v1
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-3
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
- deploy: new-version
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-db61902389573465 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"name\":\"cogs.example.com\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Cog\",\"name\":\"first\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"beside-the-cog\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "new-version.yaml"
              },
              "creationTimestamp": "<time-step-14>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-db61902389573465",
              "namespace": "shop",
              "resourceVersion": "<resource-version-17>",
              "uid": "<uid-17>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Cog",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "generation": 1,
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:a": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "first",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-30>",
                      "uid": "<uid-29>"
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
                      "name": "beside-the-cog",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-31>",
                      "uid": "<uid-30>"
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
    stdout: *get-2
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-11/apiextensions.k8s.io.v1.CustomResourceDefinition..cogs.example.com <tmp>/MERGED-12/apiextensions.k8s.io.v1.CustomResourceDefinition..cogs.example.com
      --- <tmp>/LIVE-11/apiextensions.k8s.io.v1.CustomResourceDefinition..cogs.example.com
      +++ <tmp>/MERGED-12/apiextensions.k8s.io.v1.CustomResourceDefinition..cogs.example.com
      @@ -1,52 +1,53 @@
       apiVersion: apiextensions.k8s.io/v1
       kind: CustomResourceDefinition
       metadata:
         creationTimestamp: "<time-step-13>"
      -  generation: 1
      +  generation: 2
         name: cogs.example.com
         resourceVersion: "<resource-version-32>"
         uid: <uid-31>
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
               type: object
               x-kubernetes-preserve-unknown-fields: true
      -    served: true
      -    storage: true
      +    served: false
      +    storage: false
         - name: v2
           schema:
             openAPIV3Schema:
               type: object
               x-kubernetes-preserve-unknown-fields: true
           served: true
      -    storage: false
      +    storage: true
       status:
         acceptedNames:
           kind: Cog
           listKind: CogList
           plural: cogs
           singular: cog
         conditions:
         - lastTransitionTime: "<time-step-13>"
           message: no conflicts found
           reason: NoConflicts
           status: "True"
           type: NamesAccepted
         - lastTransitionTime: "<time-step-13>"
           message: the initial names have been accepted
           reason: InitialNamesAccepted
           status: "True"
           type: Established
         storedVersions:
         - v1
      +  - v2
      diff -N -U1000000 <tmp>/LIVE-11/v1.ConfigMap.shop.sluiceway-db61902389573465 <tmp>/MERGED-12/v1.ConfigMap.shop.sluiceway-db61902389573465
      --- <tmp>/LIVE-11/v1.ConfigMap.shop.sluiceway-db61902389573465
      +++ <tmp>/MERGED-12/v1.ConfigMap.shop.sluiceway-db61902389573465
      @@ -1,17 +1,18 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","name":"cogs.example.com"}
           {"apiVersion":"example.com/v1","kind":"Cog","name":"first"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"beside-the-cog"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: e5b6075cafd5e2fa
           sluiceway.dev/stack: new-version.yaml
         creationTimestamp: "<time-step-14>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-db61902389573465
         namespace: shop
         resourceVersion: "<resource-version-17>"
         uid: <uid-17>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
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
                              "time": "<time-step-13>"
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
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "cogs.example.com",
                      "resourceVersion": "<resource-version-32>",
                      "uid": "<uid-31>"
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
                                      "type": "object",
                                      "x-kubernetes-preserve-unknown-fields": true
                                  }
                              },
                              "served": true,
                              "storage": true
                          },
                          {
                              "name": "v2",
                              "schema": {
                                  "openAPIV3Schema": {
                                      "type": "object",
                                      "x-kubernetes-preserve-unknown-fields": true
                                  }
                              },
                              "served": true,
                              "storage": false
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
                              "lastTransitionTime": "<time-step-13>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-13>",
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
                      "objects": "{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"name\":\"cogs.example.com\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Cog\",\"name\":\"first\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"beside-the-cog\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "new-version.yaml"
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
                      "name": "sluiceway-db61902389573465",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-17>"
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
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      customresourcedefinition.apiextensions.k8s.io/cogs.example.com serverside-applied
      configmap/sluiceway-db61902389573465 serverside-applied
  - run: kubectl get --namespace=shop '--output=jsonpath={.metadata.deletionTimestamp}{.items[*].metadata.deletionTimestamp}' -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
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
              "name": "beside-the-cog",
              "namespace": "shop",
              "resourceVersion": "<resource-version-31>",
              "uid": "<uid-30>"
          }
      }
  - run: kubectl get --raw=/apis/example.com/v1
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-4 |
      {"kind":"APIResourceList","apiVersion":"v1","groupVersion":"example.com/v1","resources":[{"name":"pins","singularName":"pin","namespaced":true,"kind":"Pin","verbs":["delete","deletecollection","get","list","patch","create","update","watch"],"storageVersionHash":"TK0WkSpjLl4="}]}
  - run: kubectl get Cog.example.com first --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "example.com/v2",
          "kind": "Cog",
          "metadata": {
              "creationTimestamp": "<time-step-14>",
              "generation": 1,
              "labels": {
                  "a": "b"
              },
              "managedFields": [
                  {
                      "apiVersion": "example.com/v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:metadata": {
                              "f:labels": {
                                  "f:a": {}
                              }
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-14>"
                  }
              ],
              "name": "first",
              "namespace": "shop",
              "resourceVersion": "<resource-version-30>",
              "uid": "<uid-29>"
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-5 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"namespace\":\"shop\",\"name\":\"gears.example.com\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Gear\",\"namespace\":\"shop\",\"name\":\"first\"}\n{\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"Role\",\"namespace\":\"shop\",\"name\":\"odd\u2028é\"}\n{\"apiVersion\":\"rbac.authorization.k8s.io/v1beta1\",\"kind\":\"Role\",\"name\":\"-dash\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"old\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "0a72c2a42cb902f2",
                          "sluiceway.dev/stack": "definition.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-472c04212466c8e0",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-22>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"only\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"only\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "only-owner.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-49dc67ee8c85636b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-14>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Pin\",\"name\":\"first\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"beside-the-pin\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "kind-deleted.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-522bad6d8ca336e1",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-15>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"waits-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Event\",\"name\":\"opened\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "regrouped.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-6613a29b2376255b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"second\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"second\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "second-owner.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-ab96fc692ee65f05",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-16>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"name\":\"cogs.example.com\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Cog\",\"name\":\"first\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"beside-the-cog\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "e5b6075cafd5e2fa",
                          "sluiceway.dev/stack": "new-version.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-db61902389573465",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-33>",
                      "uid": "<uid-17>"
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
      cog.example.com "first" deleted from shop namespace
      configmap "beside-the-cog" deleted from shop namespace
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --raw=/apis/example.com/v1
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-4
  - run: kubectl get Cog.example.com first --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-5
- deploy: kind-deleted
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-522bad6d8ca336e1 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Pin\",\"name\":\"first\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"beside-the-pin\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "kind-deleted.yaml"
              },
              "creationTimestamp": "<time-step-14>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-522bad6d8ca336e1",
              "namespace": "shop",
              "resourceVersion": "<resource-version-15>",
              "uid": "<uid-15>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Pin",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "generation": 1,
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:a": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "first",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-34>",
                      "uid": "<uid-32>"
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
                      "name": "beside-the-pin",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-35>",
                      "uid": "<uid-33>"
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
    stdout: *get-5
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-13/v1.ConfigMap.shop.sluiceway-522bad6d8ca336e1 <tmp>/MERGED-14/v1.ConfigMap.shop.sluiceway-522bad6d8ca336e1
      --- <tmp>/LIVE-13/v1.ConfigMap.shop.sluiceway-522bad6d8ca336e1
      +++ <tmp>/MERGED-14/v1.ConfigMap.shop.sluiceway-522bad6d8ca336e1
      @@ -1,17 +1,18 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"example.com/v1","kind":"Pin","name":"first"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"beside-the-pin"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: ae17dc11458a2c0a
           sluiceway.dev/stack: kind-deleted.yaml
         creationTimestamp: "<time-step-14>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-522bad6d8ca336e1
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
                      "resourceVersion": "<resource-version-28>",
                      "uid": "<uid-28>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Pin\",\"name\":\"first\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"beside-the-pin\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "kind-deleted.yaml"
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
                      "name": "sluiceway-522bad6d8ca336e1",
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
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap/stays serverside-applied
      configmap/sluiceway-522bad6d8ca336e1 serverside-applied
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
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
              "name": "beside-the-pin",
              "namespace": "shop",
              "resourceVersion": "<resource-version-35>",
              "uid": "<uid-33>"
          }
      }
  - run: kubectl get --raw=/apis/example.com/v1
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error from server (NotFound): the server could not find the requested resource
  - run: kubectl get Pin.example.com first --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: &get-6 |
      error: the server doesn't have a resource type "Pin"
  - run: kubectl get --raw=/apis/example.com
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-7 |
      {"kind":"APIGroup","apiVersion":"v1","name":"example.com","versions":[{"groupVersion":"example.com/v2","version":"v2"}],"preferredVersion":{"groupVersion":"example.com/v2","version":"v2"}}
  - run: kubectl get --raw=/apis/example.com/v2
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-8 |
      {"kind":"APIResourceList","apiVersion":"v1","groupVersion":"example.com/v2","resources":[{"name":"cogs","singularName":"cog","namespaced":true,"kind":"Cog","verbs":["delete","deletecollection","get","list","patch","create","update","watch"],"storageVersionHash":"nQYNQE5mnzQ="}]}
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-9 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"namespace\":\"shop\",\"name\":\"gears.example.com\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Gear\",\"namespace\":\"shop\",\"name\":\"first\"}\n{\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"Role\",\"namespace\":\"shop\",\"name\":\"odd\u2028é\"}\n{\"apiVersion\":\"rbac.authorization.k8s.io/v1beta1\",\"kind\":\"Role\",\"name\":\"-dash\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"old\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "0a72c2a42cb902f2",
                          "sluiceway.dev/stack": "definition.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-472c04212466c8e0",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-22>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"only\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"only\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "only-owner.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-49dc67ee8c85636b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-14>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Pin\",\"name\":\"first\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"beside-the-pin\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "ae17dc11458a2c0a",
                          "sluiceway.dev/stack": "kind-deleted.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-522bad6d8ca336e1",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-36>",
                      "uid": "<uid-15>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"waits-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Event\",\"name\":\"opened\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "regrouped.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-6613a29b2376255b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"second\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"second\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "second-owner.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-ab96fc692ee65f05",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-16>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"name\":\"cogs.example.com\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Cog\",\"name\":\"first\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"beside-the-cog\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "e5b6075cafd5e2fa",
                          "sluiceway.dev/stack": "new-version.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-db61902389573465",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-33>",
                      "uid": "<uid-17>"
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
    exit: 1
    stdout: |
      configmap "beside-the-pin" deleted from shop namespace
    stderr: &delete |
      error: resource mapping not found for name: "first" namespace: "shop" from "<prune>": no matches for kind "Pin" in version "example.com/v1"
      ensure CRDs are installed first
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *delete
  - run: kubectl get Pin.example.com first --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *get-6
  - run: kubectl get --raw=/apis/example.com
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-7
  - run: kubectl get --raw=/apis/example.com/v2
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-8
  - run: kubectl get ConfigMap beside-the-pin --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-9
- preview: server-down
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-db7885e024c83fe2 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"example.net/v1\",\"kind\":\"Gauge\",\"name\":\"first\"}"
          },
          "kind": "ConfigMap",
          "metadata": {
              "creationTimestamp": "<time-step-14>",
              "name": "sluiceway-db7885e024c83fe2",
              "namespace": "shop",
              "resourceVersion": "<resource-version-37>",
              "uid": "<uid-34>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: resource mapping not found for name: "first" namespace: "" from "<prune>": no matches for kind "Gauge" in version "example.net/v1"
      ensure CRDs are installed first
  - run: kubectl get Gauge.example.net first --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: the server doesn't have a resource type "Gauge"
  - run: kubectl get --raw=/apis/example.net
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {"kind":"APIGroup","apiVersion":"v1","name":"example.net","versions":[{"groupVersion":"example.net/v1","version":"v1"}],"preferredVersion":{"groupVersion":"example.net/v1","version":"v1"}}
  - run: kubectl get --raw=/apis/example.net/v1
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error from server (ServiceUnavailable): the server is currently unable to handle the request

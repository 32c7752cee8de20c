format: 2
scenario: prune-races
description: 'Something happens between two commands of a deploy that prunes: the inventory changes, the account loses its permissions, or another stack takes an object over in the moment of its deletion. Each step is named after its case.'
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:788be045b943383dd5f4aae8587131ff817cdab6dbba512feca137eea96e953f
scenario_digest: sha256:2934f385562d29d9a2902eee9c9337e1
steps:
- deploy: inventory-rewritten
  files:
    accounts.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: deployer}, rules: [{apiGroups: [''], resources: [configmaps], verbs: ['*']}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: ann}, roleRef: {kind: Role, name: deployer}, subjects: [{kind: User, name: ann}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: bob}, roleRef: {kind: Role, name: deployer}, subjects: [{kind: User, name: bob}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: cat}, roleRef: {kind: Role, name: deployer}, subjects: [{kind: User, name: cat}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: dan}, roleRef: {kind: Role, name: deployer}, subjects: [{kind: User, name: dan}]}
      # eve may not delete c, and fay may not list.
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: eve}, rules: [{apiGroups: [''], resources: [configmaps], verbs: [get, list, patch]}, {apiGroups: [''], resources: [configmaps], resourceNames: [a, b], verbs: [delete]}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: fay}, rules: [{apiGroups: [''], resources: [configmaps], verbs: [get, patch, delete]}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: eve}, roleRef: {kind: Role, name: eve}, subjects: [{kind: User, name: eve}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: fay}, roleRef: {kind: Role, name: fay}, subjects: [{kind: User, name: fay}]}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: with-finalizer, finalizers: [example.com/hold]}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: without-finalizer}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-e6fe3c04c903d85a  # the inventory of held.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'held.yaml'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"with-finalizer"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"without-finalizer"}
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
    held.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
    main.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
    newer-deploy.yaml: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-4a08726220629690  # the inventory of main.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'main.yaml'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"b"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
    other-takes-a-and-b.yaml: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-2232e7413f48453b  # the inventory of other
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'other'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"a"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"b"}
    other-takes-a.yaml: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-2232e7413f48453b  # the inventory of other
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'other'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"a"}
    sluiceway.yaml: |
      stacks:
      - path: main.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: held.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
    start.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: b}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: c}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-4a08726220629690  # the inventory of main.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'main.yaml'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"a"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"b"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"c"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-2232e7413f48453b  # the inventory of other
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'other'}
        data:
          objects: ''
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
    unreadable.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: sluiceway-4a08726220629690}, data: {objects: edited}}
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
  - run: kubectl get configmap sluiceway-4a08726220629690 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "main.yaml"
              },
              "creationTimestamp": "<time-step-9>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-4a08726220629690",
              "namespace": "shop",
              "resourceVersion": "<resource-version-1>",
              "uid": "<uid-1>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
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
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "a",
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
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "b",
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
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "c",
                      "namespace": "shop",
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
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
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
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-4a08726220629690 <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-4a08726220629690
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-4a08726220629690
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-4a08726220629690
      @@ -1,18 +1,19 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"a"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"b"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"c"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 20f4ab380ca11b6f
           sluiceway.dev/stack: main.yaml
         creationTimestamp: "<time-step-9>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-4a08726220629690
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
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "sluiceway-4a08726220629690",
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
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &apply |
      configmap/stays serverside-applied
      configmap/sluiceway-4a08726220629690 serverside-applied
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-2 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-1>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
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
- deploy: denied-before-delete
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-4a08726220629690 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "main.yaml"
              },
              "creationTimestamp": "<time-step-9>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-4a08726220629690",
              "namespace": "shop",
              "resourceVersion": "<resource-version-9>",
              "uid": "<uid-1>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-4a08726220629690 <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-4a08726220629690
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-4a08726220629690
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-4a08726220629690
      @@ -1,18 +1,19 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"a"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"b"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"c"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 20f4ab380ca11b6f
           sluiceway.dev/stack: main.yaml
         creationTimestamp: "<time-step-9>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-4a08726220629690
         namespace: shop
         resourceVersion: "<resource-version-9>"
         uid: <uid-1>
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
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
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
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *apply
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error from server (Forbidden): configmaps "a" is forbidden: User "ann" cannot get resource "configmaps" in API group "" in the namespace "shop"
      Error from server (Forbidden): configmaps "b" is forbidden: User "ann" cannot get resource "configmaps" in API group "" in the namespace "shop"
      Error from server (Forbidden): configmaps "c" is forbidden: User "ann" cannot get resource "configmaps" in API group "" in the namespace "shop"
- deploy: inventory-unreadable
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-4a08726220629690 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/leaving": "20f4ab380ca11b6f",
                  "sluiceway.dev/stack": "main.yaml"
              },
              "creationTimestamp": "<time-step-9>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-4a08726220629690",
              "namespace": "shop",
              "resourceVersion": "<resource-version-10>",
              "uid": "<uid-1>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "20f4ab380ca11b6f",
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-1>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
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
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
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
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "20f4ab380ca11b6f",
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-11>"
                          }
                      ],
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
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
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *apply
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-3 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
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
  - run: kubectl get configmap sluiceway-4a08726220629690 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "edited"
          },
          "kind": "ConfigMap",
          "metadata": {
              "creationTimestamp": "<time-step-9>",
              "name": "sluiceway-4a08726220629690",
              "namespace": "shop",
              "resourceVersion": "<resource-version-11>",
              "uid": "<uid-1>"
          }
      }
- deploy: inventory-deleted
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-4a08726220629690 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "main.yaml"
              },
              "creationTimestamp": "<time-step-9>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-4a08726220629690",
              "namespace": "shop",
              "resourceVersion": "<resource-version-12>",
              "uid": "<uid-1>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-1>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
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
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.sluiceway-4a08726220629690 <tmp>/MERGED-6/v1.ConfigMap.shop.sluiceway-4a08726220629690
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.sluiceway-4a08726220629690
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.sluiceway-4a08726220629690
      @@ -1,18 +1,19 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"a"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"b"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"c"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 20f4ab380ca11b6f
           sluiceway.dev/stack: main.yaml
         creationTimestamp: "<time-step-9>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-4a08726220629690
         namespace: shop
         resourceVersion: "<resource-version-12>"
         uid: <uid-1>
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
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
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
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *apply
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-3
  - run: kubectl get configmap sluiceway-4a08726220629690 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
- deploy: denied-at-delete
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-e6fe3c04c903d85a --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "held.yaml"
              },
              "creationTimestamp": "<time-step-9>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-e6fe3c04c903d85a",
              "namespace": "shop",
              "resourceVersion": "<resource-version-6>",
              "uid": "<uid-6>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-4 |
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
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "with-finalizer",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-9>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "without-finalizer",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-10>"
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
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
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
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-7/v1.ConfigMap.shop.sluiceway-e6fe3c04c903d85a <tmp>/MERGED-8/v1.ConfigMap.shop.sluiceway-e6fe3c04c903d85a
      --- <tmp>/LIVE-7/v1.ConfigMap.shop.sluiceway-e6fe3c04c903d85a
      +++ <tmp>/MERGED-8/v1.ConfigMap.shop.sluiceway-e6fe3c04c903d85a
      @@ -1,17 +1,18 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"with-finalizer"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"without-finalizer"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 312853faf310971e
           sluiceway.dev/stack: held.yaml
         creationTimestamp: "<time-step-9>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-e6fe3c04c903d85a
         namespace: shop
         resourceVersion: "<resource-version-6>"
         uid: <uid-6>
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
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "sluiceway-e6fe3c04c903d85a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-6>"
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
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap/stays serverside-applied
      configmap/sluiceway-e6fe3c04c903d85a serverside-applied
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-4
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "312853faf310971e",
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-6>"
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
    stderr: |
      Error from server (Forbidden): error when deleting "<prune>": configmaps "with-finalizer" is forbidden: User "bob" cannot delete resource "configmaps" in API group "" in the namespace "shop"
      Error from server (Forbidden): error when deleting "<prune>": configmaps "without-finalizer" is forbidden: User "bob" cannot delete resource "configmaps" in API group "" in the namespace "shop"
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error from server (Forbidden): configmaps "with-finalizer" is forbidden: User "bob" cannot get resource "configmaps" in API group "" in the namespace "shop"
      Error from server (Forbidden): configmaps "without-finalizer" is forbidden: User "bob" cannot get resource "configmaps" in API group "" in the namespace "shop"
- deploy: may-not-list
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-4a08726220629690 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "main.yaml"
              },
              "creationTimestamp": "<time-step-15>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-4a08726220629690",
              "namespace": "shop",
              "resourceVersion": "<resource-version-15>",
              "uid": "<uid-11>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: &get-5 |
      {
          "apiVersion": "v1",
          "items": [],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
    stderr: &get-6 |
      Error from server (Forbidden): configmaps is forbidden: User "fay" cannot list resource "configmaps" in API group "" in the namespace "shop"
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-9/v1.ConfigMap.shop.sluiceway-4a08726220629690 <tmp>/MERGED-10/v1.ConfigMap.shop.sluiceway-4a08726220629690
      --- <tmp>/LIVE-9/v1.ConfigMap.shop.sluiceway-4a08726220629690
      +++ <tmp>/MERGED-10/v1.ConfigMap.shop.sluiceway-4a08726220629690
      @@ -1,18 +1,19 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"a"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"b"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"c"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 20f4ab380ca11b6f
           sluiceway.dev/stack: main.yaml
         creationTimestamp: "<time-step-15>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-4a08726220629690
         namespace: shop
         resourceVersion: "<resource-version-15>"
         uid: <uid-11>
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
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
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
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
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
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *apply
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-5
    stderr: *get-6
  - run: kubectl get configmap sluiceway-4a08726220629690 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-7 |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/leaving": "20f4ab380ca11b6f",
                  "sluiceway.dev/stack": "main.yaml"
              },
              "creationTimestamp": "<time-step-15>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-4a08726220629690",
              "namespace": "shop",
              "resourceVersion": "<resource-version-17>",
              "uid": "<uid-11>"
          }
      }
  - run: kubectl delete --namespace=shop --ignore-not-found -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &delete |
      configmap "a" deleted from shop namespace
      configmap "b" deleted from shop namespace
      configmap "c" deleted from shop namespace
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-5
    stderr: *get-6
  - run: kubectl get configmap sluiceway-4a08726220629690 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-7
- deploy: denied-after-delete
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-4a08726220629690 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "main.yaml"
              },
              "creationTimestamp": "<time-step-15>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-4a08726220629690",
              "namespace": "shop",
              "resourceVersion": "<resource-version-18>",
              "uid": "<uid-11>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-8 |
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
                      "name": "a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-12>"
                  }
              },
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
                      "name": "b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-13>"
                  }
              },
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
                      "name": "c",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-14>"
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
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "312853faf310971e",
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-6>"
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
      diff -N -U1000000 <tmp>/LIVE-11/v1.ConfigMap.shop.sluiceway-4a08726220629690 <tmp>/MERGED-12/v1.ConfigMap.shop.sluiceway-4a08726220629690
      --- <tmp>/LIVE-11/v1.ConfigMap.shop.sluiceway-4a08726220629690
      +++ <tmp>/MERGED-12/v1.ConfigMap.shop.sluiceway-4a08726220629690
      @@ -1,18 +1,19 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"a"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"b"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"c"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 20f4ab380ca11b6f
           sluiceway.dev/stack: main.yaml
         creationTimestamp: "<time-step-15>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-4a08726220629690
         namespace: shop
         resourceVersion: "<resource-version-18>"
         uid: <uid-11>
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
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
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
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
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
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *apply
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-8
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "20f4ab380ca11b6f",
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "312853faf310971e",
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-6>"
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
    stdout: *delete
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error from server (Forbidden): configmaps "a" is forbidden: User "cat" cannot get resource "configmaps" in API group "" in the namespace "shop"
      Error from server (Forbidden): configmaps "b" is forbidden: User "cat" cannot get resource "configmaps" in API group "" in the namespace "shop"
      Error from server (Forbidden): configmaps "c" is forbidden: User "cat" cannot get resource "configmaps" in API group "" in the namespace "shop"
- deploy: taken-over
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-4a08726220629690 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "main.yaml"
              },
              "creationTimestamp": "<time-step-15>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-4a08726220629690",
              "namespace": "shop",
              "resourceVersion": "<resource-version-23>",
              "uid": "<uid-11>"
          }
      }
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
                      "creationTimestamp": "<time-step-20>",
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
                              "time": "<time-step-20>"
                          }
                      ],
                      "name": "a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-15>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-20>",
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
                              "time": "<time-step-20>"
                          }
                      ],
                      "name": "b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-25>",
                      "uid": "<uid-16>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-20>",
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
                              "time": "<time-step-20>"
                          }
                      ],
                      "name": "c",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-26>",
                      "uid": "<uid-17>"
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
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "312853faf310971e",
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-6>"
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
      diff -N -U1000000 <tmp>/LIVE-13/v1.ConfigMap.shop.sluiceway-4a08726220629690 <tmp>/MERGED-14/v1.ConfigMap.shop.sluiceway-4a08726220629690
      --- <tmp>/LIVE-13/v1.ConfigMap.shop.sluiceway-4a08726220629690
      +++ <tmp>/MERGED-14/v1.ConfigMap.shop.sluiceway-4a08726220629690
      @@ -1,18 +1,19 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"a"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"b"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"c"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 20f4ab380ca11b6f
           sluiceway.dev/stack: main.yaml
         creationTimestamp: "<time-step-15>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-4a08726220629690
         namespace: shop
         resourceVersion: "<resource-version-23>"
         uid: <uid-11>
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
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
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
                              "time": "<time-step-20>"
                          }
                      ],
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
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
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *apply
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-9
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "20f4ab380ca11b6f",
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-27>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "312853faf310971e",
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-6>"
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
    stdout: *delete
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-10 |
      {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "metadata": {
              "creationTimestamp": "<time-step-21>",
              "name": "c",
              "namespace": "shop",
              "resourceVersion": "<resource-version-28>",
              "uid": "<uid-18>"
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-30>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "312853faf310971e",
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-6>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-10
- deploy: taken-over-and-made-again
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-4a08726220629690 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "main.yaml"
              },
              "creationTimestamp": "<time-step-15>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-4a08726220629690",
              "namespace": "shop",
              "resourceVersion": "<resource-version-31>",
              "uid": "<uid-11>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-11 |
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
                      "creationTimestamp": "<time-step-22>",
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
                              "time": "<time-step-22>"
                          }
                      ],
                      "name": "a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-32>",
                      "uid": "<uid-19>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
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
                              "time": "<time-step-22>"
                          }
                      ],
                      "name": "b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-33>",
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
                      "creationTimestamp": "<time-step-21>",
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
                              "time": "<time-step-22>"
                          }
                      ],
                      "name": "c",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-34>",
                      "uid": "<uid-18>"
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
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-35>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-31>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "312853faf310971e",
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-6>"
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
      diff -N -U1000000 <tmp>/LIVE-15/v1.ConfigMap.shop.sluiceway-4a08726220629690 <tmp>/MERGED-16/v1.ConfigMap.shop.sluiceway-4a08726220629690
      --- <tmp>/LIVE-15/v1.ConfigMap.shop.sluiceway-4a08726220629690
      +++ <tmp>/MERGED-16/v1.ConfigMap.shop.sluiceway-4a08726220629690
      @@ -1,18 +1,19 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"a"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"b"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"c"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 20f4ab380ca11b6f
           sluiceway.dev/stack: main.yaml
         creationTimestamp: "<time-step-15>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-4a08726220629690
         namespace: shop
         resourceVersion: "<resource-version-31>"
         uid: <uid-11>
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
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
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
                              "time": "<time-step-22>"
                          }
                      ],
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-31>",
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
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *apply
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-11
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-35>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "20f4ab380ca11b6f",
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-36>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "312853faf310971e",
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-6>"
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
    stdout: *delete
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-37>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "20f4ab380ca11b6f",
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-36>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "312853faf310971e",
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-6>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "metadata": {
              "creationTimestamp": "<time-step-23>",
              "name": "a",
              "namespace": "shop",
              "resourceVersion": "<resource-version-38>",
              "uid": "<uid-21>"
          }
      }
- deploy: taken-over-and-denied
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-4a08726220629690 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "main.yaml"
              },
              "creationTimestamp": "<time-step-15>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-4a08726220629690",
              "namespace": "shop",
              "resourceVersion": "<resource-version-39>",
              "uid": "<uid-11>"
          }
      }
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
                      "creationTimestamp": "<time-step-23>",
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
                              "time": "<time-step-24>"
                          }
                      ],
                      "name": "a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-40>",
                      "uid": "<uid-21>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-24>",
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
                              "time": "<time-step-24>"
                          }
                      ],
                      "name": "b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-41>",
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
                      "creationTimestamp": "<time-step-24>",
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
                              "time": "<time-step-24>"
                          }
                      ],
                      "name": "c",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-42>",
                      "uid": "<uid-23>"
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
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-43>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-39>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "312853faf310971e",
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-6>"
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
      diff -N -U1000000 <tmp>/LIVE-17/v1.ConfigMap.shop.sluiceway-4a08726220629690 <tmp>/MERGED-18/v1.ConfigMap.shop.sluiceway-4a08726220629690
      --- <tmp>/LIVE-17/v1.ConfigMap.shop.sluiceway-4a08726220629690
      +++ <tmp>/MERGED-18/v1.ConfigMap.shop.sluiceway-4a08726220629690
      @@ -1,18 +1,19 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"a"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"b"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"c"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 20f4ab380ca11b6f
           sluiceway.dev/stack: main.yaml
         creationTimestamp: "<time-step-15>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-4a08726220629690
         namespace: shop
         resourceVersion: "<resource-version-39>"
         uid: <uid-11>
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
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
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
                              "time": "<time-step-24>"
                          }
                      ],
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-39>",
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
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *apply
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
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-43>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "20f4ab380ca11b6f",
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-44>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "312853faf310971e",
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-6>"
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
    stdout: *delete
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-45>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "20f4ab380ca11b6f",
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-44>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "312853faf310971e",
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-6>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error from server (Forbidden): configmaps "a" is forbidden: User "dan" cannot get resource "configmaps" in API group "" in the namespace "shop"
      Error from server (Forbidden): configmaps "b" is forbidden: User "dan" cannot get resource "configmaps" in API group "" in the namespace "shop"
      Error from server (Forbidden): configmaps "c" is forbidden: User "dan" cannot get resource "configmaps" in API group "" in the namespace "shop"
- deploy: taken-over-and-refused
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-4a08726220629690 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "main.yaml"
              },
              "creationTimestamp": "<time-step-15>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-4a08726220629690",
              "namespace": "shop",
              "resourceVersion": "<resource-version-46>",
              "uid": "<uid-11>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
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
                      "name": "a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-47>",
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
                      "name": "b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-48>",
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
                      "name": "c",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-49>",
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
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-50>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-46>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "312853faf310971e",
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-6>"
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
      diff -N -U1000000 <tmp>/LIVE-19/v1.ConfigMap.shop.sluiceway-4a08726220629690 <tmp>/MERGED-20/v1.ConfigMap.shop.sluiceway-4a08726220629690
      --- <tmp>/LIVE-19/v1.ConfigMap.shop.sluiceway-4a08726220629690
      +++ <tmp>/MERGED-20/v1.ConfigMap.shop.sluiceway-4a08726220629690
      @@ -1,18 +1,19 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"a"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"b"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"c"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 20f4ab380ca11b6f
           sluiceway.dev/stack: main.yaml
         creationTimestamp: "<time-step-15>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-4a08726220629690
         namespace: shop
         resourceVersion: "<resource-version-46>"
         uid: <uid-11>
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
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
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
                              "time": "<time-step-26>"
                          }
                      ],
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-46>",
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
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *apply
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-13
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-50>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "20f4ab380ca11b6f",
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-51>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "312853faf310971e",
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-6>"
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
      configmap "a" deleted from shop namespace
      configmap "b" deleted from shop namespace
    stderr: |
      Error from server (Forbidden): error when deleting "<prune>": configmaps "c" is forbidden: User "eve" cannot delete resource "configmaps" in API group "" in the namespace "shop"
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
              "name": "c",
              "namespace": "shop",
              "resourceVersion": "<resource-version-49>",
              "uid": "<uid-26>"
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-52>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "20f4ab380ca11b6f",
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-51>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "312853faf310971e",
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-6>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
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
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-27>",
                      "name": "b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-53>",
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
                      "name": "c",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-49>",
                      "uid": "<uid-26>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- deploy: inventory-unreadable-after-delete
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-4a08726220629690 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "main.yaml"
              },
              "creationTimestamp": "<time-step-15>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-4a08726220629690",
              "namespace": "shop",
              "resourceVersion": "<resource-version-54>",
              "uid": "<uid-11>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-14 |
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
                      "creationTimestamp": "<time-step-28>",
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
                              "time": "<time-step-28>"
                          }
                      ],
                      "name": "a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-55>",
                      "uid": "<uid-28>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-27>",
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
                              "time": "<time-step-28>"
                          }
                      ],
                      "name": "b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-56>",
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
                      "name": "c",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-49>",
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
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-57>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-54>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "312853faf310971e",
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-6>"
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
      diff -N -U1000000 <tmp>/LIVE-21/v1.ConfigMap.shop.sluiceway-4a08726220629690 <tmp>/MERGED-22/v1.ConfigMap.shop.sluiceway-4a08726220629690
      --- <tmp>/LIVE-21/v1.ConfigMap.shop.sluiceway-4a08726220629690
      +++ <tmp>/MERGED-22/v1.ConfigMap.shop.sluiceway-4a08726220629690
      @@ -1,18 +1,19 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"a"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"b"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"c"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 20f4ab380ca11b6f
           sluiceway.dev/stack: main.yaml
         creationTimestamp: "<time-step-15>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-4a08726220629690
         namespace: shop
         resourceVersion: "<resource-version-54>"
         uid: <uid-11>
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
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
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
                              "time": "<time-step-28>"
                          }
                      ],
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-54>",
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
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *apply
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-14
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-57>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "20f4ab380ca11b6f",
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-58>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "312853faf310971e",
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-6>"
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
    stdout: *delete
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-57>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "312853faf310971e",
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-6>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmap sluiceway-4a08726220629690 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "edited"
          },
          "kind": "ConfigMap",
          "metadata": {
              "creationTimestamp": "<time-step-15>",
              "name": "sluiceway-4a08726220629690",
              "namespace": "shop",
              "resourceVersion": "<resource-version-59>",
              "uid": "<uid-11>"
          }
      }
- deploy: handed-to-a-release
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-4a08726220629690 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "main.yaml"
              },
              "creationTimestamp": "<time-step-15>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-4a08726220629690",
              "namespace": "shop",
              "resourceVersion": "<resource-version-60>",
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
                      "creationTimestamp": "<time-step-30>",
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
                              "time": "<time-step-30>"
                          }
                      ],
                      "name": "a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-61>",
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
                      "creationTimestamp": "<time-step-30>",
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
                              "time": "<time-step-30>"
                          }
                      ],
                      "name": "b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-62>",
                      "uid": "<uid-30>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-30>",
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
                              "time": "<time-step-30>"
                          }
                      ],
                      "name": "c",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-63>",
                      "uid": "<uid-31>"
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
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-57>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-60>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "312853faf310971e",
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-6>"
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
      diff -N -U1000000 <tmp>/LIVE-23/v1.ConfigMap.shop.sluiceway-4a08726220629690 <tmp>/MERGED-24/v1.ConfigMap.shop.sluiceway-4a08726220629690
      --- <tmp>/LIVE-23/v1.ConfigMap.shop.sluiceway-4a08726220629690
      +++ <tmp>/MERGED-24/v1.ConfigMap.shop.sluiceway-4a08726220629690
      @@ -1,18 +1,19 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"a"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"b"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"c"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 20f4ab380ca11b6f
           sluiceway.dev/stack: main.yaml
         creationTimestamp: "<time-step-15>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-4a08726220629690
         namespace: shop
         resourceVersion: "<resource-version-60>"
         uid: <uid-11>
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
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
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
                              "time": "<time-step-30>"
                          }
                      ],
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-60>",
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
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *apply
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
                      "annotations": {
                          "meta.helm.sh/release-name": "shelf",
                          "meta.helm.sh/release-namespace": "shop"
                      },
                      "creationTimestamp": "<time-step-30>",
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
                              "time": "<time-step-30>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:meta.helm.sh/release-name": {},
                                          "f:meta.helm.sh/release-namespace": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-annotate",
                              "operation": "Update",
                              "time": "<time-step-31>"
                          }
                      ],
                      "name": "a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-64>",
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
                      "creationTimestamp": "<time-step-30>",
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
                              "time": "<time-step-30>"
                          }
                      ],
                      "name": "b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-62>",
                      "uid": "<uid-30>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-30>",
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
                              "time": "<time-step-30>"
                          }
                      ],
                      "name": "c",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-63>",
                      "uid": "<uid-31>"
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
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "other"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2232e7413f48453b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-57>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"b\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "20f4ab380ca11b6f",
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-65>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"without-finalizer\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "312853faf310971e",
                          "sluiceway.dev/stack": "held.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e6fe3c04c903d85a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-6>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }

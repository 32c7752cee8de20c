format: 2
scenario: prune-readers
description: Generated ConfigMaps leave the manifests while pods read them. Each is named after its reader. The user ann may list the pods of default, and not those of shop. The pods are bound to a node without a kubelet, so they never start.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:43bff005f1419b8c1206d4b0606415d304792cbb583d00f6b3305f2bfdb9649a
scenario_digest: sha256:f17ce4f0b22fdd7f942ab955b3a6f190
steps:
- preview: quick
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
    blind-behind.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: new}, data: {a: b}}
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: behind, namespace: shop}
        spec:
          selector: {matchLabels: {app: behind}}
          template:
            metadata: {labels: {app: behind}}
            spec: {containers: [{name: main, image: 'web:1'}]}
    blind.yaml: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: idle, namespace: shop}
        spec:
          replicas: 0
          selector: {matchLabels: {app: idle}}
          template:
            metadata: {labels: {app: idle}}
            spec: {containers: [{name: main, image: 'web:1'}]}
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: idle}
        spec:
          replicas: 0
          selector: {matchLabels: {app: idle}}
          template:
            metadata: {labels: {app: idle}}
            spec: {containers: [{name: main, image: 'web:1'}]}
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: rolling, namespace: shop}
        spec:
          selector: {matchLabels: {app: rolling}}
          template:
            metadata: {labels: {app: rolling}}
            spec: {containers: [{name: main, image: 'web:1'}]}
    late-pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: late}
      spec:
        nodeName: idle
        automountServiceAccountToken: false
        containers: [{name: main, image: 'web:1', envFrom: [configMapRef: {name: late-pod-2222222222}]}]
    late-reader.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
    leaving.yaml: |
      # Nothing is left.
    only-deletes.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
    patient.yaml: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: rolled}
        spec:
          selector: {matchLabels: {app: rolled}}
          template:
            metadata: {labels: {app: rolled}}
            spec: {containers: [{name: main, image: 'web:1'}], nodeName: idle, automountServiceAccountToken: false, terminationGracePeriodSeconds: 0}
    quick.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: by-age-9999999999}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: hex-with-suffix-9f8e7d6c}, data: {a: b}}
      - {apiVersion: v1, kind: Secret, metadata: {name: hex-9f8e7d6c}, stringData: {a: b}}
    scaled.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays, namespace: shop}, data: {a: b}}
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: scaled, namespace: shop}
        spec:
          replicas: 0
          selector: {matchLabels: {app: scaled}}
          template:
            metadata: {labels: {app: scaled}}
            spec: {containers: [{name: main, image: 'web:1'}]}
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: idle}
        spec:
          replicas: 0
          selector: {matchLabels: {app: idle}}
          template:
            metadata: {labels: {app: idle}}
            spec: {containers: [{name: main, image: 'web:1'}]}
    sluiceway.yaml: |
      stacks:
      - path: quick.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: only-deletes.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: patient.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
          wait: true
      - path: blind.yaml
        tool: kubectl
        options:
          prune: true
          wait: true
      - path: blind-behind.yaml
        tool: kubectl
        options:
          prune: true
      - path: late-reader.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
          wait: true
      - path: scaled.yaml
        tool: kubectl
        options:
          prune: true
          wait: true
      - path: leaving.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
          wait: true
          allowEmpty: true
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
  - run: kubectl get configmap sluiceway-c5991d39ef6ff35e --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"bare-pod-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"by-age-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"by-age-5555555555\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"hex-0a1b2c3d\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"hex-with-suffix-0a1b2c3d-x\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"nobody-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"terminating-pod-2222222222\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "quick.yaml"
              },
              "creationTimestamp": "<time-step-14>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-c5991d39ef6ff35e",
              "namespace": "shop",
              "resourceVersion": "<resource-version-1>",
              "uid": "<uid-1>"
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
                      "name": "bare-pod-2222222222",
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
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "by-age-2222222222",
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
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "by-age-5555555555",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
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
                      "name": "hex-with-suffix-0a1b2c3d-x",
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
                      "name": "nobody-2222222222",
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
                      "name": "terminating-pod-2222222222",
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
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"late-pod-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"pruned-pod-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"name\":\"pruned\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "late-reader.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-49a7bbd5acaffe9e",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"bare-pod-5555555555\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "leaving.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-7ba4c0183d445141",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"nobody-4444444444\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"plain\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "only-deletes.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-b92efe3688730a81",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"name\":\"rolled\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"bare-pod-4444444444\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"rolled-pod-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "patient.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-c03c1cb22c79bdac",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"bare-pod-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"by-age-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"by-age-5555555555\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"hex-0a1b2c3d\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"hex-with-suffix-0a1b2c3d-x\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"nobody-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"terminating-pod-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "quick.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-c5991d39ef6ff35e",
                      "namespace": "shop",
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
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.by-age-9999999999 <tmp>/MERGED-2/v1.ConfigMap.shop.by-age-9999999999
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.by-age-9999999999
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.by-age-9999999999
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-18>"
      +  name: by-age-9999999999
      +  namespace: shop
      +  uid: <uid-13>
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.hex-with-suffix-9f8e7d6c <tmp>/MERGED-2/v1.ConfigMap.shop.hex-with-suffix-9f8e7d6c
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.hex-with-suffix-9f8e7d6c
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.hex-with-suffix-9f8e7d6c
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-18>"
      +  name: hex-with-suffix-9f8e7d6c
      +  namespace: shop
      +  uid: <uid-14>
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-c5991d39ef6ff35e <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-c5991d39ef6ff35e
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-c5991d39ef6ff35e
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-c5991d39ef6ff35e
      @@ -1,22 +1,26 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"bare-pod-2222222222"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"by-age-2222222222"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"by-age-5555555555"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"by-age-9999999999"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"hex-0a1b2c3d"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"hex-with-suffix-0a1b2c3d-x"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"hex-with-suffix-9f8e7d6c"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"nobody-2222222222"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"terminating-pod-2222222222"}
      +    {"apiVersion":"v1","kind":"Secret","name":"hex-9f8e7d6c"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: c8050f0e48128104
           sluiceway.dev/stack: quick.yaml
         creationTimestamp: "<time-step-14>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-c5991d39ef6ff35e
         namespace: shop
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
      diff -N -U1000000 <tmp>/LIVE-1/v1.Secret.shop.hex-9f8e7d6c <tmp>/MERGED-2/v1.Secret.shop.hex-9f8e7d6c
      --- <tmp>/LIVE-1/v1.Secret.shop.hex-9f8e7d6c
      +++ <tmp>/MERGED-2/v1.Secret.shop.hex-9f8e7d6c
      @@ -1 +1,10 @@
      -null
      +apiVersion: v1
      +data:
      +  a: '***'
      +kind: Secret
      +metadata:
      +  creationTimestamp: "<time-step-18>"
      +  name: hex-9f8e7d6c
      +  namespace: shop
      +  uid: <uid-15>
      +type: Opaque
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
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-16>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"bare-pod-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"by-age-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"by-age-5555555555\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"hex-0a1b2c3d\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"hex-with-suffix-0a1b2c3d-x\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"nobody-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"terminating-pod-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "quick.yaml"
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
                      "name": "sluiceway-c5991d39ef6ff35e",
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
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-17>"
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
    stdout: &get-2 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "generation": 1,
                      "name": "pruned",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-18>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "envFrom": [
                                  {
                                      "configMapRef": {
                                          "name": "pruned-pod-2222222222"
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
                      "enableServiceLinks": true,
                      "nodeName": "idle",
                      "preemptionPolicy": "PreemptLowerPriority",
                      "priority": 0,
                      "restartPolicy": "Always",
                      "schedulerName": "default-scheduler",
                      "securityContext": {},
                      "serviceAccount": "default",
                      "serviceAccountName": "default",
                      "terminationGracePeriodSeconds": 0,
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
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "generation": 1,
                      "name": "reader",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-19>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "envFrom": [
                                  {
                                      "configMapRef": {
                                          "name": "bare-pod-2222222222"
                                      }
                                  },
                                  {
                                      "configMapRef": {
                                          "name": "bare-pod-4444444444"
                                      }
                                  },
                                  {
                                      "configMapRef": {
                                          "name": "bare-pod-5555555555"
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
                      "enableServiceLinks": true,
                      "nodeName": "idle",
                      "preemptionPolicy": "PreemptLowerPriority",
                      "priority": 0,
                      "restartPolicy": "Always",
                      "schedulerName": "default-scheduler",
                      "securityContext": {},
                      "serviceAccount": "default",
                      "serviceAccountName": "default",
                      "terminationGracePeriodSeconds": 0,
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
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "generateName": "rolled-",
                      "generation": 1,
                      "labels": {
                          "app": "rolled",
                          "apps.kubernetes.io/pod-index": "0",
                          "controller-revision-hash": "rolled-54d76c669f",
                          "statefulset.kubernetes.io/pod-name": "rolled-0"
                      },
                      "name": "rolled-0",
                      "namespace": "shop",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "blockOwnerDeletion": true,
                              "controller": true,
                              "kind": "StatefulSet",
                              "name": "rolled",
                              "uid": "<uid-20>"
                          }
                      ],
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-21>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "envFrom": [
                                  {
                                      "configMapRef": {
                                          "name": "rolled-pod-2222222222"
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
                      "enableServiceLinks": true,
                      "hostname": "rolled-0",
                      "nodeName": "idle",
                      "preemptionPolicy": "PreemptLowerPriority",
                      "priority": 0,
                      "restartPolicy": "Always",
                      "schedulerName": "default-scheduler",
                      "securityContext": {},
                      "serviceAccount": "default",
                      "serviceAccountName": "default",
                      "terminationGracePeriodSeconds": 0,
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
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-16>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "generation": 2,
                      "name": "terminating",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-22>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "envFrom": [
                                  {
                                      "configMapRef": {
                                          "name": "terminating-pod-2222222222"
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
                      "enableServiceLinks": true,
                      "nodeName": "idle",
                      "preemptionPolicy": "PreemptLowerPriority",
                      "priority": 0,
                      "restartPolicy": "Always",
                      "schedulerName": "default-scheduler",
                      "securityContext": {},
                      "serviceAccount": "default",
                      "serviceAccountName": "default",
                      "terminationGracePeriodSeconds": 0,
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
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
- preview: only-deletes
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-b92efe3688730a81 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"nobody-4444444444\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"plain\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "only-deletes.yaml"
              },
              "creationTimestamp": "<time-step-14>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-b92efe3688730a81",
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
                      "name": "nobody-4444444444",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-23>"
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
                      "name": "plain",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-24>"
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
    stdout: *get
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-b92efe3688730a81 <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-b92efe3688730a81
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-b92efe3688730a81
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-b92efe3688730a81
      @@ -1,17 +1,18 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"nobody-4444444444"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"plain"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 846d1fcd7ba226ba
           sluiceway.dev/stack: only-deletes.yaml
         creationTimestamp: "<time-step-14>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-b92efe3688730a81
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
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-16>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"nobody-4444444444\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"plain\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "only-deletes.yaml"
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
                      "name": "sluiceway-b92efe3688730a81",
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
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-17>"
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
    stdout: *get-2
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
- preview: patient
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-c03c1cb22c79bdac --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"name\":\"rolled\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"bare-pod-4444444444\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"rolled-pod-2222222222\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "patient.yaml"
              },
              "creationTimestamp": "<time-step-14>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-c03c1cb22c79bdac",
              "namespace": "shop",
              "resourceVersion": "<resource-version-12>",
              "uid": "<uid-12>"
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
                      "name": "bare-pod-4444444444",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-21>",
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
                      "name": "rolled-pod-2222222222",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-26>"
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
      diff -N -U1000000 <tmp>/LIVE-5/apps.v1.StatefulSet.shop.rolled <tmp>/MERGED-6/apps.v1.StatefulSet.shop.rolled
      --- <tmp>/LIVE-5/apps.v1.StatefulSet.shop.rolled
      +++ <tmp>/MERGED-6/apps.v1.StatefulSet.shop.rolled
      @@ -1,55 +1,52 @@
       apiVersion: apps/v1
       kind: StatefulSet
       metadata:
         creationTimestamp: "<time-step-14>"
      -  generation: 1
      +  generation: 2
         name: rolled
         namespace: shop
         resourceVersion: "<resource-version-23>"
         uid: <uid-20>
       spec:
         persistentVolumeClaimRetentionPolicy:
           whenDeleted: Retain
           whenScaled: Retain
         podManagementPolicy: OrderedReady
         replicas: 1
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: rolled
         serviceName: ""
         template:
           metadata:
             labels:
               app: rolled
           spec:
             automountServiceAccountToken: false
             containers:
      -      - envFrom:
      -        - configMapRef:
      -            name: rolled-pod-2222222222
      -        image: web:1
      +      - image: web:1
               imagePullPolicy: IfNotPresent
               name: main
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             nodeName: idle
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 0
         updateStrategy:
           rollingUpdate:
             partition: 0
           type: RollingUpdate
       status:
         availableReplicas: 0
         collisionCount: 0
         currentReplicas: 1
         currentRevision: rolled-54d76c669f
         observedGeneration: 1
         replicas: 1
         updateRevision: rolled-54d76c669f
         updatedReplicas: 1
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.sluiceway-c03c1cb22c79bdac <tmp>/MERGED-6/v1.ConfigMap.shop.sluiceway-c03c1cb22c79bdac
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.sluiceway-c03c1cb22c79bdac
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.sluiceway-c03c1cb22c79bdac
      @@ -1,17 +1,18 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"apps/v1","kind":"StatefulSet","name":"rolled"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"bare-pod-4444444444"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"rolled-pod-2222222222"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 25ec889ee76fae55
           sluiceway.dev/stack: patient.yaml
         creationTimestamp: "<time-step-14>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-c03c1cb22c79bdac
         namespace: shop
         resourceVersion: "<resource-version-12>"
         uid: <uid-12>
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
                                              "f:automountServiceAccountToken": {},
                                              "f:containers": {
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:envFrom": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              },
                                              "f:nodeName": {},
                                              "f:terminationGracePeriodSeconds": {}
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
                      "name": "rolled",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-20>"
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
                              "app": "rolled"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "rolled"
                              }
                          },
                          "spec": {
                              "automountServiceAccountToken": false,
                              "containers": [
                                  {
                                      "envFrom": [
                                          {
                                              "configMapRef": {
                                                  "name": "rolled-pod-2222222222"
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
                              "nodeName": "idle",
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 0
                          }
                      },
                      "updateStrategy": {
                          "rollingUpdate": {
                              "partition": 0
                          },
                          "type": "RollingUpdate"
                      }
                  },
                  "status": {
                      "availableReplicas": 0,
                      "collisionCount": 0,
                      "currentReplicas": 1,
                      "currentRevision": "rolled-54d76c669f",
                      "observedGeneration": 1,
                      "replicas": 1,
                      "updateRevision": "rolled-54d76c669f",
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"name\":\"rolled\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"bare-pod-4444444444\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"rolled-pod-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "patient.yaml"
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
                      "name": "sluiceway-c03c1cb22c79bdac",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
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
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-17>"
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
    stdout: *get-2
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
- preview: blind
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-c9df0844cac3e9d0 --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"idle\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"namespace\":\"shop\",\"name\":\"idle\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"namespace\":\"shop\",\"name\":\"rolling\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"idle-workload-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"idle-workload-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"nobody-5555555555\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"rolling-workload-2222222222\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "blind.yaml"
              },
              "creationTimestamp": "<time-step-15>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-c9df0844cac3e9d0",
              "namespace": "default",
              "resourceVersion": "<resource-version-24>",
              "uid": "<uid-27>"
          }
      }
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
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
              "name": "idle-workload-2222222222",
              "namespace": "default",
              "resourceVersion": "<resource-version-25>",
              "uid": "<uid-28>"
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
                      "name": "idle-workload-2222222222",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-26>",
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
                      "name": "nobody-5555555555",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-27>",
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
                      "name": "rolling-workload-2222222222",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-28>",
                      "uid": "<uid-31>"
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
      diff -N -U1000000 <tmp>/LIVE-7/apps.v1.ReplicaSet.default.idle <tmp>/MERGED-8/apps.v1.ReplicaSet.default.idle
      --- <tmp>/LIVE-7/apps.v1.ReplicaSet.default.idle
      +++ <tmp>/MERGED-8/apps.v1.ReplicaSet.default.idle
      @@ -1,37 +1,34 @@
       apiVersion: apps/v1
       kind: ReplicaSet
       metadata:
         creationTimestamp: "<time-step-15>"
      -  generation: 1
      +  generation: 2
         name: idle
         namespace: default
         resourceVersion: "<resource-version-29>"
         uid: <uid-32>
       spec:
         replicas: 0
         selector:
           matchLabels:
             app: idle
         template:
           metadata:
             labels:
               app: idle
           spec:
             containers:
      -      - envFrom:
      -        - configMapRef:
      -            name: idle-workload-2222222222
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
       status:
         observedGeneration: 1
         replicas: 0
      diff -N -U1000000 <tmp>/LIVE-7/apps.v1.ReplicaSet.shop.idle <tmp>/MERGED-8/apps.v1.ReplicaSet.shop.idle
      --- <tmp>/LIVE-7/apps.v1.ReplicaSet.shop.idle
      +++ <tmp>/MERGED-8/apps.v1.ReplicaSet.shop.idle
      @@ -1,37 +1,34 @@
       apiVersion: apps/v1
       kind: ReplicaSet
       metadata:
         creationTimestamp: "<time-step-15>"
      -  generation: 1
      +  generation: 2
         name: idle
         namespace: shop
         resourceVersion: "<resource-version-30>"
         uid: <uid-33>
       spec:
         replicas: 0
         selector:
           matchLabels:
             app: idle
         template:
           metadata:
             labels:
               app: idle
           spec:
             containers:
      -      - envFrom:
      -        - configMapRef:
      -            name: idle-workload-2222222222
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
       status:
         observedGeneration: 1
         replicas: 0
      diff -N -U1000000 <tmp>/LIVE-7/apps.v1.StatefulSet.shop.rolling <tmp>/MERGED-8/apps.v1.StatefulSet.shop.rolling
      --- <tmp>/LIVE-7/apps.v1.StatefulSet.shop.rolling
      +++ <tmp>/MERGED-8/apps.v1.StatefulSet.shop.rolling
      @@ -1,53 +1,50 @@
       apiVersion: apps/v1
       kind: StatefulSet
       metadata:
         creationTimestamp: "<time-step-15>"
      -  generation: 1
      +  generation: 2
         name: rolling
         namespace: shop
         resourceVersion: "<resource-version-31>"
         uid: <uid-34>
       spec:
         persistentVolumeClaimRetentionPolicy:
           whenDeleted: Retain
           whenScaled: Retain
         podManagementPolicy: OrderedReady
         replicas: 1
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: rolling
         serviceName: ""
         template:
           metadata:
             labels:
               app: rolling
           spec:
             containers:
      -      - envFrom:
      -        - configMapRef:
      -            name: rolling-workload-2222222222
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
             partition: 0
           type: RollingUpdate
       status:
         availableReplicas: 0
         collisionCount: 0
         currentReplicas: 1
         currentRevision: rolling-57b54b8f95
         observedGeneration: 1
         replicas: 1
         updateRevision: rolling-57b54b8f95
         updatedReplicas: 1
      diff -N -U1000000 <tmp>/LIVE-7/v1.ConfigMap.default.sluiceway-c9df0844cac3e9d0 <tmp>/MERGED-8/v1.ConfigMap.default.sluiceway-c9df0844cac3e9d0
      --- <tmp>/LIVE-7/v1.ConfigMap.default.sluiceway-c9df0844cac3e9d0
      +++ <tmp>/MERGED-8/v1.ConfigMap.default.sluiceway-c9df0844cac3e9d0
      @@ -1,21 +1,22 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"apps/v1","kind":"ReplicaSet","name":"idle"}
           {"apiVersion":"apps/v1","kind":"ReplicaSet","namespace":"shop","name":"idle"}
           {"apiVersion":"apps/v1","kind":"StatefulSet","namespace":"shop","name":"rolling"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"idle-workload-2222222222"}
           {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"idle-workload-2222222222"}
           {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"nobody-5555555555"}
           {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"rolling-workload-2222222222"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 603f36a15f979219
           sluiceway.dev/stack: blind.yaml
         creationTimestamp: "<time-step-15>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-c9df0844cac3e9d0
         namespace: default
         resourceVersion: "<resource-version-24>"
         uid: <uid-27>
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-15>",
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
                              "time": "<time-step-15>"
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
                              "time": "<time-step-15>"
                          }
                      ],
                      "name": "idle",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-30>",
                      "uid": "<uid-33>"
                  },
                  "spec": {
                      "replicas": 0,
                      "selector": {
                          "matchLabels": {
                              "app": "idle"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "idle"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "envFrom": [
                                          {
                                              "configMapRef": {
                                                  "name": "idle-workload-2222222222"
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
                      }
                  },
                  "status": {
                      "observedGeneration": 1,
                      "replicas": 0
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-15>",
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
                              "time": "<time-step-15>"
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
                              "time": "<time-step-15>"
                          }
                      ],
                      "name": "idle",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-32>"
                  },
                  "spec": {
                      "replicas": 0,
                      "selector": {
                          "matchLabels": {
                              "app": "idle"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "idle"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "envFrom": [
                                          {
                                              "configMapRef": {
                                                  "name": "idle-workload-2222222222"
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
                      }
                  },
                  "status": {
                      "observedGeneration": 1,
                      "replicas": 0
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-15>",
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
                              "time": "<time-step-15>"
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
                              "time": "<time-step-15>"
                          }
                      ],
                      "name": "rolling",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-31>",
                      "uid": "<uid-34>"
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
                              "app": "rolling"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "rolling"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "envFrom": [
                                          {
                                              "configMapRef": {
                                                  "name": "rolling-workload-2222222222"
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
                              "partition": 0
                          },
                          "type": "RollingUpdate"
                      }
                  },
                  "status": {
                      "availableReplicas": 0,
                      "collisionCount": 0,
                      "currentReplicas": 1,
                      "currentRevision": "rolling-57b54b8f95",
                      "observedGeneration": 1,
                      "replicas": 1,
                      "updateRevision": "rolling-57b54b8f95",
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"idle\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"namespace\":\"shop\",\"name\":\"idle\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"namespace\":\"shop\",\"name\":\"rolling\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"idle-workload-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"idle-workload-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"nobody-5555555555\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"rolling-workload-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "blind.yaml"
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
                      "name": "sluiceway-c9df0844cac3e9d0",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-27>"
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
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-17>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get pods --namespace=default '--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-3 |
      {
          "apiVersion": "v1",
          "items": [],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get pods --namespace=shop '--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-3
    stderr: &get-4 |
      Error from server (Forbidden): pods is forbidden: User "ann" cannot list resource "pods" in API group "" in the namespace "shop"
  - run: kubectl get configmaps --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-5 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"namespace\":\"shop\",\"name\":\"behind\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"nobody-6666666666\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"perhaps-old-pods-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "blind-behind.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-b7529ea731e1e5d1",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-32>",
                      "uid": "<uid-35>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"idle\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"namespace\":\"shop\",\"name\":\"scaled\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"nobody-7777777777\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"perhaps-old-pods-4444444444\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "scaled.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-ba7b833e232a832a",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-33>",
                      "uid": "<uid-36>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"idle\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"namespace\":\"shop\",\"name\":\"idle\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"namespace\":\"shop\",\"name\":\"rolling\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"idle-workload-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"idle-workload-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"nobody-5555555555\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"rolling-workload-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "blind.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-c9df0844cac3e9d0",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-27>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- preview: blind-behind
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-b7529ea731e1e5d1 --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"namespace\":\"shop\",\"name\":\"behind\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"nobody-6666666666\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"perhaps-old-pods-2222222222\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "blind-behind.yaml"
              },
              "creationTimestamp": "<time-step-15>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-b7529ea731e1e5d1",
              "namespace": "default",
              "resourceVersion": "<resource-version-32>",
              "uid": "<uid-35>"
          }
      }
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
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
              "name": "nobody-6666666666",
              "namespace": "default",
              "resourceVersion": "<resource-version-34>",
              "uid": "<uid-37>"
          }
      }
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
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
              "name": "perhaps-old-pods-2222222222",
              "namespace": "shop",
              "resourceVersion": "<resource-version-35>",
              "uid": "<uid-38>"
          }
      }
  - run: kubectl diff --server-side -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-9/v1.ConfigMap.default.new <tmp>/MERGED-10/v1.ConfigMap.default.new
      --- <tmp>/LIVE-9/v1.ConfigMap.default.new
      +++ <tmp>/MERGED-10/v1.ConfigMap.default.new
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-22>"
      +  name: new
      +  namespace: default
      +  uid: <uid-39>
      diff -N -U1000000 <tmp>/LIVE-9/v1.ConfigMap.default.sluiceway-b7529ea731e1e5d1 <tmp>/MERGED-10/v1.ConfigMap.default.sluiceway-b7529ea731e1e5d1
      --- <tmp>/LIVE-9/v1.ConfigMap.default.sluiceway-b7529ea731e1e5d1
      +++ <tmp>/MERGED-10/v1.ConfigMap.default.sluiceway-b7529ea731e1e5d1
      @@ -1,17 +1,19 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"apps/v1","kind":"ReplicaSet","namespace":"shop","name":"behind"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"new"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"nobody-6666666666"}
           {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"perhaps-old-pods-2222222222"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 5e8bb4f7ffc2e65c
           sluiceway.dev/stack: blind-behind.yaml
         creationTimestamp: "<time-step-15>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-b7529ea731e1e5d1
         namespace: default
         resourceVersion: "<resource-version-32>"
         uid: <uid-35>
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-15>",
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
                              "time": "<time-step-15>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:fullyLabeledReplicas": {},
                                      "f:observedGeneration": {},
                                      "f:replicas": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-15>"
                          }
                      ],
                      "name": "behind",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-36>",
                      "uid": "<uid-40>"
                  },
                  "spec": {
                      "replicas": 1,
                      "selector": {
                          "matchLabels": {
                              "app": "behind"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "behind"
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
                      "fullyLabeledReplicas": 1,
                      "observedGeneration": 1,
                      "replicas": 1
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"namespace\":\"shop\",\"name\":\"behind\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"nobody-6666666666\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"perhaps-old-pods-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "blind-behind.yaml"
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
                      "name": "sluiceway-b7529ea731e1e5d1",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-32>",
                      "uid": "<uid-35>"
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
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-17>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get pods --namespace=default '--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-3
  - run: kubectl get pods --namespace=shop '--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-3
    stderr: *get-4
  - run: kubectl get configmaps --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-5
- deploy: denied-after-the-wait
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-ba7b833e232a832a --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"idle\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"namespace\":\"shop\",\"name\":\"scaled\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"nobody-7777777777\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"perhaps-old-pods-4444444444\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"stays\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "scaled.yaml"
              },
              "creationTimestamp": "<time-step-15>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-ba7b833e232a832a",
              "namespace": "default",
              "resourceVersion": "<resource-version-33>",
              "uid": "<uid-36>"
          }
      }
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-6 |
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
              "name": "nobody-7777777777",
              "namespace": "default",
              "resourceVersion": "<resource-version-37>",
              "uid": "<uid-41>"
          }
      }
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-7 |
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
              "name": "perhaps-old-pods-4444444444",
              "namespace": "shop",
              "resourceVersion": "<resource-version-38>",
              "uid": "<uid-42>"
          }
      }
  - run: kubectl diff --server-side -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-11/apps.v1.ReplicaSet.default.idle <tmp>/MERGED-12/apps.v1.ReplicaSet.default.idle
      --- <tmp>/LIVE-11/apps.v1.ReplicaSet.default.idle
      +++ <tmp>/MERGED-12/apps.v1.ReplicaSet.default.idle
      @@ -1,37 +1,34 @@
       apiVersion: apps/v1
       kind: ReplicaSet
       metadata:
         creationTimestamp: "<time-step-15>"
      -  generation: 1
      +  generation: 2
         name: idle
         namespace: default
         resourceVersion: "<resource-version-29>"
         uid: <uid-32>
       spec:
         replicas: 0
         selector:
           matchLabels:
             app: idle
         template:
           metadata:
             labels:
               app: idle
           spec:
             containers:
      -      - envFrom:
      -        - configMapRef:
      -            name: idle-workload-2222222222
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
       status:
         observedGeneration: 1
         replicas: 0
      diff -N -U1000000 <tmp>/LIVE-11/v1.ConfigMap.default.sluiceway-ba7b833e232a832a <tmp>/MERGED-12/v1.ConfigMap.default.sluiceway-ba7b833e232a832a
      --- <tmp>/LIVE-11/v1.ConfigMap.default.sluiceway-ba7b833e232a832a
      +++ <tmp>/MERGED-12/v1.ConfigMap.default.sluiceway-ba7b833e232a832a
      @@ -1,19 +1,20 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"apps/v1","kind":"ReplicaSet","name":"idle"}
           {"apiVersion":"apps/v1","kind":"ReplicaSet","namespace":"shop","name":"scaled"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"nobody-7777777777"}
           {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"perhaps-old-pods-4444444444"}
           {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"stays"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 51dfbda01d457ee9
           sluiceway.dev/stack: scaled.yaml
         creationTimestamp: "<time-step-15>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-ba7b833e232a832a
         namespace: default
         resourceVersion: "<resource-version-33>"
         uid: <uid-36>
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
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-16>"
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-15>",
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
                              "time": "<time-step-15>"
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
                              "time": "<time-step-15>"
                          }
                      ],
                      "name": "scaled",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-39>",
                      "uid": "<uid-43>"
                  },
                  "spec": {
                      "replicas": 0,
                      "selector": {
                          "matchLabels": {
                              "app": "scaled"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "scaled"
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
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-15>",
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
                              "time": "<time-step-15>"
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
                              "time": "<time-step-15>"
                          }
                      ],
                      "name": "idle",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-32>"
                  },
                  "spec": {
                      "replicas": 0,
                      "selector": {
                          "matchLabels": {
                              "app": "idle"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "idle"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "envFrom": [
                                          {
                                              "configMapRef": {
                                                  "name": "idle-workload-2222222222"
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
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"idle\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"namespace\":\"shop\",\"name\":\"scaled\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"nobody-7777777777\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"perhaps-old-pods-4444444444\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "scaled.yaml"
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
                      "name": "sluiceway-ba7b833e232a832a",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-33>",
                      "uid": "<uid-36>"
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
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-17>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get pods --namespace=default '--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-3
  - run: kubectl get pods --namespace=shop '--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-3
    stderr: &get-8 |
      Error from server (Forbidden): pods is forbidden: User "bob" cannot list resource "pods" in API group "" in the namespace "shop"
  - run: kubectl get configmaps --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-5
  - run: kubectl apply --server-side -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &apply |
      configmap/stays serverside-applied
      replicaset.apps/scaled serverside-applied
      replicaset.apps/idle serverside-applied
      configmap/sluiceway-ba7b833e232a832a serverside-applied
  - run: kubectl get --ignore-not-found --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-9 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-15>",
                      "generation": 1,
                      "name": "scaled",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-39>",
                      "uid": "<uid-43>"
                  },
                  "spec": {
                      "replicas": 0,
                      "selector": {
                          "matchLabels": {
                              "app": "scaled"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "scaled"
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
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-15>",
                      "generation": 2,
                      "name": "idle",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-40>",
                      "uid": "<uid-32>"
                  },
                  "spec": {
                      "replicas": 0,
                      "selector": {
                          "matchLabels": {
                              "app": "idle"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "idle"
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
                      "observedGeneration": 2,
                      "replicas": 0
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get '--output=jsonpath={.metadata.deletionTimestamp}{.items[*].metadata.deletionTimestamp}' -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get pods --namespace=default '--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-3
  - run: kubectl get pods --namespace=shop '--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-3
    stderr: *get-8
  - run: kubectl get --ignore-not-found --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error from server (Forbidden): replicasets.apps "scaled" is forbidden: User "bob" cannot get resource "replicasets" in API group "apps" in the namespace "shop"
- deploy: scaled-after-the-wait
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-ba7b833e232a832a --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-10 |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"idle\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"namespace\":\"shop\",\"name\":\"scaled\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"nobody-7777777777\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"perhaps-old-pods-4444444444\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"stays\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/leaving": "51dfbda01d457ee9",
                  "sluiceway.dev/stack": "scaled.yaml"
              },
              "creationTimestamp": "<time-step-15>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-ba7b833e232a832a",
              "namespace": "default",
              "resourceVersion": "<resource-version-41>",
              "uid": "<uid-36>"
          }
      }
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-6
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-7
  - run: kubectl diff --server-side -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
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
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-16>"
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-15>",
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
                              "time": "<time-step-15>"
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
                              "time": "<time-step-15>"
                          }
                      ],
                      "name": "scaled",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-39>",
                      "uid": "<uid-43>"
                  },
                  "spec": {
                      "replicas": 0,
                      "selector": {
                          "matchLabels": {
                              "app": "scaled"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "scaled"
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
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-15>",
                      "generation": 2,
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
                              "time": "<time-step-23>"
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
                              "time": "<time-step-23>"
                          }
                      ],
                      "name": "idle",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-40>",
                      "uid": "<uid-32>"
                  },
                  "spec": {
                      "replicas": 0,
                      "selector": {
                          "matchLabels": {
                              "app": "idle"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "idle"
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
                      "observedGeneration": 2,
                      "replicas": 0
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"idle\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"namespace\":\"shop\",\"name\":\"scaled\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"nobody-7777777777\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"perhaps-old-pods-4444444444\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "51dfbda01d457ee9",
                          "sluiceway.dev/stack": "scaled.yaml"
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
                              "time": "<time-step-23>"
                          }
                      ],
                      "name": "sluiceway-ba7b833e232a832a",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-41>",
                      "uid": "<uid-36>"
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
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-17>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get pods --namespace=default '--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-3
  - run: kubectl get pods --namespace=shop '--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-3
    stderr: *get-4
  - run: kubectl get configmaps --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-11 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"namespace\":\"shop\",\"name\":\"behind\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"nobody-6666666666\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"perhaps-old-pods-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "blind-behind.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-b7529ea731e1e5d1",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-32>",
                      "uid": "<uid-35>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"idle\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"namespace\":\"shop\",\"name\":\"scaled\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"nobody-7777777777\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"perhaps-old-pods-4444444444\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "51dfbda01d457ee9",
                          "sluiceway.dev/stack": "scaled.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-ba7b833e232a832a",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-41>",
                      "uid": "<uid-36>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"idle\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"namespace\":\"shop\",\"name\":\"idle\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"namespace\":\"shop\",\"name\":\"rolling\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"idle-workload-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"idle-workload-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"nobody-5555555555\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"rolling-workload-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "blind.yaml"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-c9df0844cac3e9d0",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-27>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *apply
  - run: kubectl get --ignore-not-found --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-9
  - run: kubectl get pods --namespace=default '--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-3
  - run: kubectl get pods --namespace=shop '--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-3
    stderr: *get-4
  - run: kubectl get --ignore-not-found --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "apps/v1",
          "kind": "ReplicaSet",
          "metadata": {
              "creationTimestamp": "<time-step-15>",
              "generation": 2,
              "name": "scaled",
              "namespace": "shop",
              "resourceVersion": "<resource-version-42>",
              "uid": "<uid-43>"
          },
          "spec": {
              "replicas": 1,
              "selector": {
                  "matchLabels": {
                      "app": "scaled"
                  }
              },
              "template": {
                  "metadata": {
                      "labels": {
                          "app": "scaled"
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
              "fullyLabeledReplicas": 1,
              "observedGeneration": 2,
              "replicas": 1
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
                      "name": "nobody-7777777777",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-37>",
                      "uid": "<uid-41>"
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
                      "name": "perhaps-old-pods-4444444444",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-38>",
                      "uid": "<uid-42>"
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
    stdout: *get-11
  - run: kubectl delete --ignore-not-found -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap "nobody-7777777777" deleted from default namespace
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmaps --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-11
- deploy: no-wait
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-ba7b833e232a832a --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-10
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-7
  - run: kubectl diff --server-side -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-13/v1.ConfigMap.default.sluiceway-ba7b833e232a832a <tmp>/MERGED-14/v1.ConfigMap.default.sluiceway-ba7b833e232a832a
      --- <tmp>/LIVE-13/v1.ConfigMap.default.sluiceway-ba7b833e232a832a
      +++ <tmp>/MERGED-14/v1.ConfigMap.default.sluiceway-ba7b833e232a832a
      @@ -1,20 +1,19 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"apps/v1","kind":"ReplicaSet","name":"idle"}
           {"apiVersion":"apps/v1","kind":"ReplicaSet","namespace":"shop","name":"scaled"}
      -    {"apiVersion":"v1","kind":"ConfigMap","name":"nobody-7777777777"}
           {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"perhaps-old-pods-4444444444"}
           {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"stays"}
       kind: ConfigMap
       metadata:
         annotations:
      -    sluiceway.dev/leaving: 51dfbda01d457ee9
      +    sluiceway.dev/leaving: 40b9f744096695ff
           sluiceway.dev/stack: scaled.yaml
         creationTimestamp: "<time-step-15>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-ba7b833e232a832a
         namespace: default
         resourceVersion: "<resource-version-41>"
         uid: <uid-36>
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
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-16>"
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-15>",
                      "generation": 3,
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
                              "time": "<time-step-25>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:observedGeneration": {},
                                      "f:replicas": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-25>"
                          }
                      ],
                      "name": "scaled",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-43>",
                      "uid": "<uid-43>"
                  },
                  "spec": {
                      "replicas": 0,
                      "selector": {
                          "matchLabels": {
                              "app": "scaled"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "scaled"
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
                      "observedGeneration": 3,
                      "replicas": 0
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-15>",
                      "generation": 2,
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
                              "time": "<time-step-23>"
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
                              "time": "<time-step-23>"
                          }
                      ],
                      "name": "idle",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-40>",
                      "uid": "<uid-32>"
                  },
                  "spec": {
                      "replicas": 0,
                      "selector": {
                          "matchLabels": {
                              "app": "idle"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "idle"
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
                      "observedGeneration": 2,
                      "replicas": 0
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"idle\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"namespace\":\"shop\",\"name\":\"scaled\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"nobody-7777777777\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"perhaps-old-pods-4444444444\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "51dfbda01d457ee9",
                          "sluiceway.dev/stack": "scaled.yaml"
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
                              "time": "<time-step-23>"
                          }
                      ],
                      "name": "sluiceway-ba7b833e232a832a",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-41>",
                      "uid": "<uid-36>"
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
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-17>"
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
    stdout: *get-3
    stderr: *get-4
  - run: kubectl get configmaps --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-11
  - run: kubectl apply --server-side -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *apply
  - run: kubectl get pods --namespace=shop '--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-3
    stderr: *get-4
- deploy: whole-stack-goes
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-7ba4c0183d445141 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"bare-pod-5555555555\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "leaving.yaml"
              },
              "creationTimestamp": "<time-step-14>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-7ba4c0183d445141",
              "namespace": "shop",
              "resourceVersion": "<resource-version-10>",
              "uid": "<uid-10>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-12 |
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
              "name": "bare-pod-5555555555",
              "namespace": "shop",
              "resourceVersion": "<resource-version-44>",
              "uid": "<uid-44>"
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-15/v1.ConfigMap.shop.sluiceway-7ba4c0183d445141 <tmp>/MERGED-16/v1.ConfigMap.shop.sluiceway-7ba4c0183d445141
      --- <tmp>/LIVE-15/v1.ConfigMap.shop.sluiceway-7ba4c0183d445141
      +++ <tmp>/MERGED-16/v1.ConfigMap.shop.sluiceway-7ba4c0183d445141
      @@ -1,15 +1,16 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"bare-pod-5555555555"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 7cb4ba657c91617e
           sluiceway.dev/stack: leaving.yaml
         creationTimestamp: "<time-step-14>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-7ba4c0183d445141
         namespace: shop
         resourceVersion: "<resource-version-10>"
         uid: <uid-10>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"bare-pod-5555555555\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "leaving.yaml"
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
                      "name": "sluiceway-7ba4c0183d445141",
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
                      "resourceVersion": "<resource-version-14>",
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
    stdout: *get
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap/sluiceway-7ba4c0183d445141 serverside-applied
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-12
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-13 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"late-pod-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"pruned-pod-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"name\":\"pruned\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "late-reader.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-49a7bbd5acaffe9e",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"bare-pod-5555555555\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "7cb4ba657c91617e",
                          "sluiceway.dev/stack": "leaving.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-7ba4c0183d445141",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-45>",
                      "uid": "<uid-10>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"nobody-4444444444\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"plain\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "only-deletes.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-b92efe3688730a81",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"name\":\"rolled\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"bare-pod-4444444444\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"rolled-pod-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "patient.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-c03c1cb22c79bdac",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"bare-pod-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"by-age-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"by-age-5555555555\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"hex-0a1b2c3d\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"hex-with-suffix-0a1b2c3d-x\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"nobody-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"terminating-pod-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "quick.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-c5991d39ef6ff35e",
                      "namespace": "shop",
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
  - run: kubectl delete --namespace=shop --ignore-not-found -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap "bare-pod-5555555555" deleted from shop namespace
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-13
- deploy: late-reader
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-49a7bbd5acaffe9e --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"late-pod-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"pruned-pod-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"name\":\"pruned\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "late-reader.yaml"
              },
              "creationTimestamp": "<time-step-14>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-49a7bbd5acaffe9e",
              "namespace": "shop",
              "resourceVersion": "<resource-version-9>",
              "uid": "<uid-9>"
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
                      "name": "late-pod-2222222222",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-46>",
                      "uid": "<uid-45>"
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
                      "name": "pruned-pod-2222222222",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-47>",
                      "uid": "<uid-46>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "generation": 1,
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
                                              "f:envFrom": {},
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
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "pruned",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-18>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "envFrom": [
                                  {
                                      "configMapRef": {
                                          "name": "pruned-pod-2222222222"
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
                      "enableServiceLinks": true,
                      "nodeName": "idle",
                      "preemptionPolicy": "PreemptLowerPriority",
                      "priority": 0,
                      "restartPolicy": "Always",
                      "schedulerName": "default-scheduler",
                      "securityContext": {},
                      "serviceAccount": "default",
                      "serviceAccountName": "default",
                      "terminationGracePeriodSeconds": 0,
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
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-13
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-17/v1.ConfigMap.shop.sluiceway-49a7bbd5acaffe9e <tmp>/MERGED-18/v1.ConfigMap.shop.sluiceway-49a7bbd5acaffe9e
      --- <tmp>/LIVE-17/v1.ConfigMap.shop.sluiceway-49a7bbd5acaffe9e
      +++ <tmp>/MERGED-18/v1.ConfigMap.shop.sluiceway-49a7bbd5acaffe9e
      @@ -1,18 +1,19 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"late-pod-2222222222"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"pruned-pod-2222222222"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
           {"apiVersion":"v1","kind":"Pod","name":"pruned"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 2ff16aff1ba7d261
           sluiceway.dev/stack: late-reader.yaml
         creationTimestamp: "<time-step-14>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-49a7bbd5acaffe9e
         namespace: shop
         resourceVersion: "<resource-version-9>"
         uid: <uid-9>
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
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-16>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"late-pod-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"pruned-pod-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"name\":\"pruned\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "late-reader.yaml"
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
                      "name": "sluiceway-49a7bbd5acaffe9e",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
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
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-17>"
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
    stdout: *get-2
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-13
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap/stays serverside-applied
      configmap/sluiceway-49a7bbd5acaffe9e serverside-applied
  - run: kubectl get pods --namespace=shop '--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-28>",
                      "generation": 1,
                      "name": "late",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-48>",
                      "uid": "<uid-47>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "envFrom": [
                                  {
                                      "configMapRef": {
                                          "name": "late-pod-2222222222"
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
                      "enableServiceLinks": true,
                      "nodeName": "idle",
                      "preemptionPolicy": "PreemptLowerPriority",
                      "priority": 0,
                      "restartPolicy": "Always",
                      "schedulerName": "default-scheduler",
                      "securityContext": {},
                      "serviceAccount": "default",
                      "serviceAccountName": "default",
                      "terminationGracePeriodSeconds": 30,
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
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "generation": 1,
                      "name": "pruned",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-18>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "envFrom": [
                                  {
                                      "configMapRef": {
                                          "name": "pruned-pod-2222222222"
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
                      "enableServiceLinks": true,
                      "nodeName": "idle",
                      "preemptionPolicy": "PreemptLowerPriority",
                      "priority": 0,
                      "restartPolicy": "Always",
                      "schedulerName": "default-scheduler",
                      "securityContext": {},
                      "serviceAccount": "default",
                      "serviceAccountName": "default",
                      "terminationGracePeriodSeconds": 0,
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
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "generation": 1,
                      "name": "reader",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-19>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "envFrom": [
                                  {
                                      "configMapRef": {
                                          "name": "bare-pod-2222222222"
                                      }
                                  },
                                  {
                                      "configMapRef": {
                                          "name": "bare-pod-4444444444"
                                      }
                                  },
                                  {
                                      "configMapRef": {
                                          "name": "bare-pod-5555555555"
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
                      "enableServiceLinks": true,
                      "nodeName": "idle",
                      "preemptionPolicy": "PreemptLowerPriority",
                      "priority": 0,
                      "restartPolicy": "Always",
                      "schedulerName": "default-scheduler",
                      "securityContext": {},
                      "serviceAccount": "default",
                      "serviceAccountName": "default",
                      "terminationGracePeriodSeconds": 0,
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
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "generateName": "rolled-",
                      "generation": 1,
                      "labels": {
                          "app": "rolled",
                          "apps.kubernetes.io/pod-index": "0",
                          "controller-revision-hash": "rolled-54d76c669f",
                          "statefulset.kubernetes.io/pod-name": "rolled-0"
                      },
                      "name": "rolled-0",
                      "namespace": "shop",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "blockOwnerDeletion": true,
                              "controller": true,
                              "kind": "StatefulSet",
                              "name": "rolled",
                              "uid": "<uid-20>"
                          }
                      ],
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-21>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "envFrom": [
                                  {
                                      "configMapRef": {
                                          "name": "rolled-pod-2222222222"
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
                      "enableServiceLinks": true,
                      "hostname": "rolled-0",
                      "nodeName": "idle",
                      "preemptionPolicy": "PreemptLowerPriority",
                      "priority": 0,
                      "restartPolicy": "Always",
                      "schedulerName": "default-scheduler",
                      "securityContext": {},
                      "serviceAccount": "default",
                      "serviceAccountName": "default",
                      "terminationGracePeriodSeconds": 0,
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
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-16>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "generation": 2,
                      "name": "terminating",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-22>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "envFrom": [
                                  {
                                      "configMapRef": {
                                          "name": "terminating-pod-2222222222"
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
                      "enableServiceLinks": true,
                      "nodeName": "idle",
                      "preemptionPolicy": "PreemptLowerPriority",
                      "priority": 0,
                      "restartPolicy": "Always",
                      "schedulerName": "default-scheduler",
                      "securityContext": {},
                      "serviceAccount": "default",
                      "serviceAccountName": "default",
                      "terminationGracePeriodSeconds": 0,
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
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "generation": 1,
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
                                              "f:envFrom": {},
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
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "pruned",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-18>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "envFrom": [
                                  {
                                      "configMapRef": {
                                          "name": "pruned-pod-2222222222"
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
                      "enableServiceLinks": true,
                      "nodeName": "idle",
                      "preemptionPolicy": "PreemptLowerPriority",
                      "priority": 0,
                      "restartPolicy": "Always",
                      "schedulerName": "default-scheduler",
                      "securityContext": {},
                      "serviceAccount": "default",
                      "serviceAccountName": "default",
                      "terminationGracePeriodSeconds": 0,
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
                      "name": "late-pod-2222222222",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-46>",
                      "uid": "<uid-45>"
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
                      "name": "pruned-pod-2222222222",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-47>",
                      "uid": "<uid-46>"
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
    stdout: &get-14 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"late-pod-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"pruned-pod-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"name\":\"pruned\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "2ff16aff1ba7d261",
                          "sluiceway.dev/stack": "late-reader.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-49a7bbd5acaffe9e",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-49>",
                      "uid": "<uid-9>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"bare-pod-5555555555\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "7cb4ba657c91617e",
                          "sluiceway.dev/stack": "leaving.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-7ba4c0183d445141",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-45>",
                      "uid": "<uid-10>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"nobody-4444444444\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"plain\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "only-deletes.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-b92efe3688730a81",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"name\":\"rolled\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"bare-pod-4444444444\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"rolled-pod-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "patient.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-c03c1cb22c79bdac",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"bare-pod-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"by-age-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"by-age-5555555555\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"hex-0a1b2c3d\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"hex-with-suffix-0a1b2c3d-x\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"nobody-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"terminating-pod-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "quick.yaml"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-c5991d39ef6ff35e",
                      "namespace": "shop",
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
  - run: kubectl delete --namespace=shop --ignore-not-found -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      pod "pruned" deleted from shop namespace
      configmap "pruned-pod-2222222222" deleted from shop namespace
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-14

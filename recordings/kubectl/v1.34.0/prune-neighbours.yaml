format: 2
scenario: prune-neighbours
description: A kubectl stack stands beside Helm stacks, which keep what they render and lose what it takes over. Other stacks have inventories under earlier names.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:e9c838458af1d98b48d08c932c26a3d6e56a1d696c1965fc375c5d7525e4bfd6
scenario_digest: sha256:9bc70dd02add44d3ae90eababd58cd65
steps:
- preview: charts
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
    chart/Chart.yaml: |
      {apiVersion: v2, name: web, version: 1.0.0}
    chart/templates/all.yaml: |
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: moved-to-chart}, data: {a: b}}
    context.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: moved-to-context}, data: {a: b}}
    former-unreadable.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
    main.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: new}, data: {a: b}}
    new-id.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: carried-over}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: carried-over-too}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: shared}, data: {a: b}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: carried-over, labels: {a: b}}}
    other-manager.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: carried-over}, data: {a: b}}
    renamed.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
    sluiceway.yaml: |
      formerRepositories: [octo-org/first, octo-org/shop, octo-org/second, octo-org/never-deployed]
      stacks:
      - path: main.yaml
        tool: kubectl
        options:
          prune: true
      - path: takeover.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: renamed.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: former-unreadable.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: new-id.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: other-manager.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
          fieldManager: shop
      - path: context.yaml
        tool: kubectl
      - path: chart
        tool: helm
        options:
          release: web
          namespace: shop
          chart: ./
      - path: chart
        name: tenant
        tool: helm
        options:
          release: tenant
          namespace: old
          chart: ./
    takeover.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: of-a-stack}, data: {a: c}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: of-no-stack}, data: {a: c}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: not-taken-over}, data: {a: c}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: of-a-stack-and-kept}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: of-no-stack-too}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: of-an-odd-release}, data: {a: b}}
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
  - run: kubectl get configmap sluiceway-4a08726220629690 --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-half-a-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-odd-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-unless-release-is-denied\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-made-again-by-others\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-terminating\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"moved-to-chart\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"moved-to-context\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"goes-unless-chart-is-broken\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"moved-to-chart\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"moved-to-context\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"old\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "main.yaml"
              },
              "creationTimestamp": "<time-step-16>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-4a08726220629690",
              "namespace": "default",
              "resourceVersion": "<resource-version-1>",
              "uid": "<uid-1>"
          }
      }
  - run: kubectl get configmap sluiceway-cc4cbd8c9d236aaf --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmap sluiceway-d9a59d8e336b8d33 --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmap sluiceway-95b753936336f345 --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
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
                      "annotations": {
                          "meta.helm.sh/release-name": "web"
                      },
                      "creationTimestamp": "<time-step-16>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:meta.helm.sh/release-name": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-16>"
                          }
                      ],
                      "name": "goes-half-a-release",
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
                      "annotations": {
                          "meta.helm.sh/release-name": "web,x",
                          "meta.helm.sh/release-namespace": "shop"
                      },
                      "creationTimestamp": "<time-step-16>",
                      "managedFields": [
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
                              "time": "<time-step-16>"
                          }
                      ],
                      "name": "goes-odd-release",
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
                      "annotations": {
                          "meta.helm.sh/release-name": "web",
                          "meta.helm.sh/release-namespace": "shop"
                      },
                      "creationTimestamp": "<time-step-16>",
                      "managedFields": [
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
                              "time": "<time-step-16>"
                          }
                      ],
                      "name": "goes-unless-release-is-denied",
                      "namespace": "default",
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
                      "creationTimestamp": "<time-step-19>",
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
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-19>"
                          }
                      ],
                      "name": "kept-made-again-by-others",
                      "namespace": "default",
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
                      "creationTimestamp": "<time-step-16>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-20>",
                      "finalizers": [
                          "example.com/hold",
                          "example.com/other"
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
                                          "v:\"example.com/hold\"": {},
                                          "v:\"example.com/other\"": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-16>"
                          }
                      ],
                      "name": "kept-terminating",
                      "namespace": "default",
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
                      "creationTimestamp": "<time-step-16>",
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
                              "time": "<time-step-16>"
                          }
                      ],
                      "name": "moved-to-chart",
                      "namespace": "default",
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
                      "creationTimestamp": "<time-step-16>",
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
                              "time": "<time-step-16>"
                          }
                      ],
                      "name": "moved-to-context",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-8>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Namespace",
                  "metadata": {
                      "creationTimestamp": "<time-step-16>",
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
                              "time": "<time-step-16>"
                          }
                      ],
                      "name": "old",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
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
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-3 |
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
                      "creationTimestamp": "<time-step-16>",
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
                              "time": "<time-step-16>"
                          }
                      ],
                      "name": "goes-unless-chart-is-broken",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-16>",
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
                              "time": "<time-step-16>"
                          }
                      ],
                      "name": "moved-to-chart",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-16>",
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
                              "time": "<time-step-16>"
                          }
                      ],
                      "name": "moved-to-context",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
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
    stdout: &get-4 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-half-a-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-odd-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-unless-release-is-denied\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-made-again-by-others\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-terminating\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"moved-to-chart\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"moved-to-context\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"goes-unless-chart-is-broken\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"moved-to-chart\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"moved-to-context\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"old\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-16>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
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
  - run: helm version '--template={{.Version}}'
    stdout: &version-2 |-
      v3.18.0
  - run: helm version --short=true
    in: <root>/chart
    env: {TMPDIR: <tmp>}
    stdout: &version-3 |
      v3.18.0
  - run: helm template web ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/chart
    env: {TMPDIR: <tmp>}
    stdout: &template |
      ---
      # Source: web/templates/all.yaml
      {apiVersion: v1, kind: ConfigMap, metadata: {name: moved-to-chart}, data: {a: b}}
  - run: helm version --short=true
    in: <root>/chart
    env: {TMPDIR: <tmp>}
    stdout: *version-3
  - run: helm template tenant ./ --namespace=old --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/chart
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: kubectl get secrets --namespace=shop '--selector=owner=helm,name=web,status notin (superseded,uninstalled)' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-5 |
      {
          "apiVersion": "v1",
          "items": [],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.default.new <tmp>/MERGED-2/v1.ConfigMap.default.new
      --- <tmp>/LIVE-1/v1.ConfigMap.default.new
      +++ <tmp>/MERGED-2/v1.ConfigMap.default.new
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-22>"
      +  name: new
      +  namespace: default
      +  uid: <uid-13>
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.default.sluiceway-4a08726220629690 <tmp>/MERGED-2/v1.ConfigMap.default.sluiceway-4a08726220629690
      --- <tmp>/LIVE-1/v1.ConfigMap.default.sluiceway-4a08726220629690
      +++ <tmp>/MERGED-2/v1.ConfigMap.default.sluiceway-4a08726220629690
      @@ -1,25 +1,27 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"goes-half-a-release"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"goes-odd-release"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"goes-unless-release-is-denied"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-made-again-by-others"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-terminating"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"moved-to-chart"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"moved-to-context"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"new"}
           {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"goes-unless-chart-is-broken"}
           {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"moved-to-chart"}
           {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"moved-to-context"}
           {"apiVersion":"v1","kind":"Namespace","name":"old"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 759268758c2c8992
           sluiceway.dev/stack: main.yaml
         creationTimestamp: "<time-step-16>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-4a08726220629690
         namespace: default
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-6 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-half-a-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-odd-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-unless-release-is-denied\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-made-again-by-others\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-terminating\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"moved-to-chart\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"moved-to-context\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"goes-unless-chart-is-broken\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"moved-to-chart\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"moved-to-context\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"old\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-16>",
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
                              "time": "<time-step-16>"
                          }
                      ],
                      "name": "sluiceway-4a08726220629690",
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
                      "namespace": "default",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-14>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- preview: takeover
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: |
      W diff.go:723] Object (/v1, Kind=ConfigMap: of-a-stack) keeps changing, diffing without lock
      Error from server (Conflict): Apply failed with 1 conflict: conflict with "helm" using v1: .data.a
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
                      "annotations": {
                          "meta.helm.sh/release-name": "web",
                          "meta.helm.sh/release-namespace": "shop"
                      },
                      "creationTimestamp": "<time-step-17>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:meta.helm.sh/release-name": {},
                                          "f:meta.helm.sh/release-namespace": {}
                                      }
                                  }
                              },
                              "manager": "helm",
                              "operation": "Update",
                              "time": "<time-step-17>"
                          }
                      ],
                      "name": "of-a-stack",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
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
                      "annotations": {
                          "meta.helm.sh/release-name": "loose",
                          "meta.helm.sh/release-namespace": "shop"
                      },
                      "creationTimestamp": "<time-step-17>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:meta.helm.sh/release-name": {},
                                          "f:meta.helm.sh/release-namespace": {}
                                      }
                                  }
                              },
                              "manager": "helm",
                              "operation": "Update",
                              "time": "<time-step-17>"
                          }
                      ],
                      "name": "of-no-stack",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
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
                      "annotations": {
                          "meta.helm.sh/release-name": "other",
                          "meta.helm.sh/release-namespace": "shop"
                      },
                      "creationTimestamp": "<time-step-17>",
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
                              "operation": "Apply"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:meta.helm.sh/release-name": {},
                                          "f:meta.helm.sh/release-namespace": {}
                                      }
                                  }
                              },
                              "manager": "helm",
                              "operation": "Update",
                              "time": "<time-step-17>"
                          }
                      ],
                      "name": "not-taken-over",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-17>"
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
                          "helm.sh/resource-policy": "keep",
                          "meta.helm.sh/release-name": "tenant",
                          "meta.helm.sh/release-namespace": "old"
                      },
                      "creationTimestamp": "<time-step-17>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:helm.sh/resource-policy": {},
                                          "f:meta.helm.sh/release-name": {},
                                          "f:meta.helm.sh/release-namespace": {}
                                      }
                                  }
                              },
                              "manager": "helm",
                              "operation": "Update",
                              "time": "<time-step-17>"
                          }
                      ],
                      "name": "of-a-stack-and-kept",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-18>"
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
                          "meta.helm.sh/release-name": "loose",
                          "meta.helm.sh/release-namespace": "shop"
                      },
                      "creationTimestamp": "<time-step-17>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:meta.helm.sh/release-name": {},
                                          "f:meta.helm.sh/release-namespace": {}
                                      }
                                  }
                              },
                              "manager": "helm",
                              "operation": "Update",
                              "time": "<time-step-17>"
                          }
                      ],
                      "name": "of-no-stack-too",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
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
                      "annotations": {
                          "meta.helm.sh/release-name": "a b",
                          "meta.helm.sh/release-namespace": "shop"
                      },
                      "creationTimestamp": "<time-step-17>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:meta.helm.sh/release-name": {},
                                          "f:meta.helm.sh/release-namespace": {}
                                      }
                                  }
                              },
                              "manager": "helm",
                              "operation": "Update",
                              "time": "<time-step-17>"
                          }
                      ],
                      "name": "of-an-odd-release",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-19>",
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
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-21>"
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
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.not-taken-over <tmp>/MERGED-4/v1.ConfigMap.shop.not-taken-over
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.not-taken-over
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.not-taken-over
      @@ -1,35 +1,34 @@
       apiVersion: v1
       data:
      -  a: b
      +  a: c
       kind: ConfigMap
       metadata:
         annotations:
           meta.helm.sh/release-name: other
           meta.helm.sh/release-namespace: shop
         creationTimestamp: "<time-step-17>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
               f:a: {}
           manager: kubectl
           operation: Apply
      +    time: "<time-step-23>"
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
      -      f:data:
      -        .: {}
      -        f:a: {}
      +      f:data: {}
             f:metadata:
               f:annotations:
                 .: {}
                 f:meta.helm.sh/release-name: {}
                 f:meta.helm.sh/release-namespace: {}
           manager: helm
           operation: Update
           time: "<time-step-17>"
         name: not-taken-over
         namespace: shop
         resourceVersion: "<resource-version-16>"
         uid: <uid-17>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.of-a-stack <tmp>/MERGED-4/v1.ConfigMap.shop.of-a-stack
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.of-a-stack
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.of-a-stack
      @@ -1,28 +1,34 @@
       apiVersion: v1
       data:
      -  a: b
      +  a: c
       kind: ConfigMap
       metadata:
         annotations:
           meta.helm.sh/release-name: web
           meta.helm.sh/release-namespace: shop
         creationTimestamp: "<time-step-17>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
      -        .: {}
               f:a: {}
      +    manager: kubectl
      +    operation: Apply
      +    time: "<time-step-23>"
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:data: {}
             f:metadata:
               f:annotations:
                 .: {}
                 f:meta.helm.sh/release-name: {}
                 f:meta.helm.sh/release-namespace: {}
           manager: helm
           operation: Update
           time: "<time-step-17>"
         name: of-a-stack
         namespace: shop
         resourceVersion: "<resource-version-14>"
         uid: <uid-15>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.of-a-stack-and-kept <tmp>/MERGED-4/v1.ConfigMap.shop.of-a-stack-and-kept
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.of-a-stack-and-kept
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.of-a-stack-and-kept
      @@ -1,30 +1,37 @@
       apiVersion: v1
       data:
         a: b
       kind: ConfigMap
       metadata:
         annotations:
           helm.sh/resource-policy: keep
           meta.helm.sh/release-name: tenant
           meta.helm.sh/release-namespace: old
         creationTimestamp: "<time-step-17>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
      +        f:a: {}
      +    manager: kubectl
      +    operation: Apply
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:data:
               .: {}
               f:a: {}
             f:metadata:
               f:annotations:
                 .: {}
                 f:helm.sh/resource-policy: {}
                 f:meta.helm.sh/release-name: {}
                 f:meta.helm.sh/release-namespace: {}
           manager: helm
           operation: Update
           time: "<time-step-17>"
         name: of-a-stack-and-kept
         namespace: shop
         resourceVersion: "<resource-version-17>"
         uid: <uid-18>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.of-an-odd-release <tmp>/MERGED-4/v1.ConfigMap.shop.of-an-odd-release
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.of-an-odd-release
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.of-an-odd-release
      @@ -1,28 +1,35 @@
       apiVersion: v1
       data:
         a: b
       kind: ConfigMap
       metadata:
         annotations:
           meta.helm.sh/release-name: a b
           meta.helm.sh/release-namespace: shop
         creationTimestamp: "<time-step-17>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
      +        f:a: {}
      +    manager: kubectl
      +    operation: Apply
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:data:
               .: {}
               f:a: {}
             f:metadata:
               f:annotations:
                 .: {}
                 f:meta.helm.sh/release-name: {}
                 f:meta.helm.sh/release-namespace: {}
           manager: helm
           operation: Update
           time: "<time-step-17>"
         name: of-an-odd-release
         namespace: shop
         resourceVersion: "<resource-version-19>"
         uid: <uid-20>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.of-no-stack <tmp>/MERGED-4/v1.ConfigMap.shop.of-no-stack
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.of-no-stack
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.of-no-stack
      @@ -1,28 +1,34 @@
       apiVersion: v1
       data:
      -  a: b
      +  a: c
       kind: ConfigMap
       metadata:
         annotations:
           meta.helm.sh/release-name: loose
           meta.helm.sh/release-namespace: shop
         creationTimestamp: "<time-step-17>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
      -        .: {}
               f:a: {}
      +    manager: kubectl
      +    operation: Apply
      +    time: "<time-step-23>"
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:data: {}
             f:metadata:
               f:annotations:
                 .: {}
                 f:meta.helm.sh/release-name: {}
                 f:meta.helm.sh/release-namespace: {}
           manager: helm
           operation: Update
           time: "<time-step-17>"
         name: of-no-stack
         namespace: shop
         resourceVersion: "<resource-version-15>"
         uid: <uid-16>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.of-no-stack-too <tmp>/MERGED-4/v1.ConfigMap.shop.of-no-stack-too
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.of-no-stack-too
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.of-no-stack-too
      @@ -1,28 +1,35 @@
       apiVersion: v1
       data:
         a: b
       kind: ConfigMap
       metadata:
         annotations:
           meta.helm.sh/release-name: loose
           meta.helm.sh/release-namespace: shop
         creationTimestamp: "<time-step-17>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
      +        f:a: {}
      +    manager: kubectl
      +    operation: Apply
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:data:
               .: {}
               f:a: {}
             f:metadata:
               f:annotations:
                 .: {}
                 f:meta.helm.sh/release-name: {}
                 f:meta.helm.sh/release-namespace: {}
           manager: helm
           operation: Update
           time: "<time-step-17>"
         name: of-no-stack-too
         namespace: shop
         resourceVersion: "<resource-version-18>"
         uid: <uid-19>
- preview: former-unreadable
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-b485d6219606fcb5 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmap sluiceway-f71a60fdd622782b --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "edited"
          },
          "kind": "ConfigMap",
          "metadata": {
              "creationTimestamp": "<time-step-18>",
              "name": "sluiceway-f71a60fdd622782b",
              "namespace": "shop",
              "resourceVersion": "<resource-version-21>",
              "uid": "<uid-22>"
          }
      }
- preview: new-id
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-9b1dcd012423d744 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmap sluiceway-494d5725139b4b6a --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmap sluiceway-ae7fc10e45c01269 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmap sluiceway-506e9ea8a39cd858 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.sluiceway-9b1dcd012423d744 <tmp>/MERGED-6/v1.ConfigMap.shop.sluiceway-9b1dcd012423d744
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.sluiceway-9b1dcd012423d744
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.sluiceway-9b1dcd012423d744
      @@ -0,0 +1,18 @@
      +apiVersion: v1
      +data:
      +  objects: |
      +    {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"ClusterRole","name":"carried-over"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"carried-over"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"carried-over-too"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"shared"}
      +kind: ConfigMap
      +metadata:
      +  annotations:
      +    sluiceway.dev/stack: new-id.yaml
      +  creationTimestamp: "<time-step-25>"
      +  labels:
      +    app.kubernetes.io/managed-by: sluiceway
      +  name: sluiceway-9b1dcd012423d744
      +  namespace: shop
      +  resourceVersion: "<resource-version-22>"
      +  uid: <uid-23>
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
                      "name": "carried-over",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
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
                      "name": "carried-over-too",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-24>",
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
                      "name": "shared",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-25>",
                      "uid": "<uid-26>"
                  }
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "ClusterRole",
                  "metadata": {
                      "creationTimestamp": "<time-step-18>",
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
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "carried-over",
                      "resourceVersion": "<resource-version-26>",
                      "uid": "<uid-27>"
                  },
                  "rules": null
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
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-21>"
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
    stdout: &get-7 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"of-first\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "renamed.yaml"
                      },
                      "creationTimestamp": "<time-step-18>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-52433aaf0f816baf",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-27>",
                      "uid": "<uid-28>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"ClusterRole\",\"name\":\"carried-over\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"carried-over\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "old-id"
                      },
                      "creationTimestamp": "<time-step-18>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-6e99fa8a836caaae",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-28>",
                      "uid": "<uid-29>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"elsewhere\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "unrelated"
                      },
                      "creationTimestamp": "<time-step-18>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-a46d14536bf5a11b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-30>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"of-first\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"of-second\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "renamed.yaml"
                      },
                      "creationTimestamp": "<time-step-18>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-aee1a9147a5a5349",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-30>",
                      "uid": "<uid-31>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"carried-over-too\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"left-behind\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "older-id"
                      },
                      "creationTimestamp": "<time-step-18>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-cd22989d1cd9ba11",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-31>",
                      "uid": "<uid-32>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"of-own\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "renamed.yaml"
                      },
                      "creationTimestamp": "<time-step-18>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-da006795057bf99f",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-32>",
                      "uid": "<uid-33>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"shared\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "takeover.yaml"
                      },
                      "creationTimestamp": "<time-step-18>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e893ccbb0ac76fff",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-33>",
                      "uid": "<uid-34>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- preview: other-manager
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-3ccd18dbab3f55a1 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmap sluiceway-e02cd7e8f03cc9d3 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmap sluiceway-ca722c26448a031a --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmap sluiceway-0626f8d40d8b87de --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl diff --server-side --namespace=shop --field-manager=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-7/v1.ConfigMap.shop.sluiceway-3ccd18dbab3f55a1 <tmp>/MERGED-8/v1.ConfigMap.shop.sluiceway-3ccd18dbab3f55a1
      --- <tmp>/LIVE-7/v1.ConfigMap.shop.sluiceway-3ccd18dbab3f55a1
      +++ <tmp>/MERGED-8/v1.ConfigMap.shop.sluiceway-3ccd18dbab3f55a1
      @@ -0,0 +1,15 @@
      +apiVersion: v1
      +data:
      +  objects: |
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"carried-over"}
      +kind: ConfigMap
      +metadata:
      +  annotations:
      +    sluiceway.dev/stack: other-manager.yaml
      +  creationTimestamp: "<time-step-26>"
      +  labels:
      +    app.kubernetes.io/managed-by: sluiceway
      +  name: sluiceway-3ccd18dbab3f55a1
      +  namespace: shop
      +  resourceVersion: "<resource-version-22>"
      +  uid: <uid-35>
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
                      "name": "carried-over",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-24>"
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
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-21>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- deploy: renamed-twice
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-da006795057bf99f --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"of-own\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "renamed.yaml"
              },
              "creationTimestamp": "<time-step-18>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-da006795057bf99f",
              "namespace": "shop",
              "resourceVersion": "<resource-version-32>",
              "uid": "<uid-33>"
          }
      }
  - run: kubectl get configmap sluiceway-52433aaf0f816baf --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"of-first\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "renamed.yaml"
              },
              "creationTimestamp": "<time-step-18>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-52433aaf0f816baf",
              "namespace": "shop",
              "resourceVersion": "<resource-version-27>",
              "uid": "<uid-28>"
          }
      }
  - run: kubectl get configmap sluiceway-aee1a9147a5a5349 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"of-first\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"of-second\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "renamed.yaml"
              },
              "creationTimestamp": "<time-step-18>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-aee1a9147a5a5349",
              "namespace": "shop",
              "resourceVersion": "<resource-version-30>",
              "uid": "<uid-31>"
          }
      }
  - run: kubectl get configmap sluiceway-40bff22cdbb51ff2 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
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
                      "name": "of-first",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-34>",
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
                      "name": "of-second",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-35>",
                      "uid": "<uid-37>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"of-first\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"of-second\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "renamed.yaml"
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
                      "name": "sluiceway-aee1a9147a5a5349",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-30>",
                      "uid": "<uid-31>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"of-first\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "renamed.yaml"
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
                      "name": "sluiceway-52433aaf0f816baf",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-27>",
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
                      "name": "of-own",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-36>",
                      "uid": "<uid-38>"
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
    stdout: *get-7
  - run: helm version '--template={{.Version}}'
    stdout: *version-2
  - run: helm version --short=true
    in: <root>/chart
    env: {TMPDIR: <tmp>}
    stdout: *version-3
  - run: helm template web ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/chart
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm version --short=true
    in: <root>/chart
    env: {TMPDIR: <tmp>}
    stdout: *version-3
  - run: helm template tenant ./ --namespace=old --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/chart
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-9/v1.ConfigMap.shop.sluiceway-da006795057bf99f <tmp>/MERGED-10/v1.ConfigMap.shop.sluiceway-da006795057bf99f
      --- <tmp>/LIVE-9/v1.ConfigMap.shop.sluiceway-da006795057bf99f
      +++ <tmp>/MERGED-10/v1.ConfigMap.shop.sluiceway-da006795057bf99f
      @@ -1,15 +1,21 @@
       apiVersion: v1
       data:
         objects: |
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"of-first"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"of-own"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"of-second"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"sluiceway-52433aaf0f816baf"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"sluiceway-aee1a9147a5a5349"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 34d174927072f96d
           sluiceway.dev/stack: renamed.yaml
         creationTimestamp: "<time-step-18>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-da006795057bf99f
         namespace: shop
         resourceVersion: "<resource-version-32>"
         uid: <uid-33>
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
                      "name": "stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-37>",
                      "uid": "<uid-39>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"of-own\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "renamed.yaml"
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
                      "name": "sluiceway-da006795057bf99f",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-32>",
                      "uid": "<uid-33>"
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
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-21>"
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
      configmap/sluiceway-da006795057bf99f serverside-applied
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
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"of-first\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "renamed.yaml"
                      },
                      "creationTimestamp": "<time-step-18>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-52433aaf0f816baf",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-27>",
                      "uid": "<uid-28>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"ClusterRole\",\"name\":\"carried-over\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"carried-over\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "old-id"
                      },
                      "creationTimestamp": "<time-step-18>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-6e99fa8a836caaae",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-28>",
                      "uid": "<uid-29>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"elsewhere\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "unrelated"
                      },
                      "creationTimestamp": "<time-step-18>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-a46d14536bf5a11b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-30>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"of-first\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"of-second\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "renamed.yaml"
                      },
                      "creationTimestamp": "<time-step-18>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-aee1a9147a5a5349",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-30>",
                      "uid": "<uid-31>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"carried-over-too\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"left-behind\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "older-id"
                      },
                      "creationTimestamp": "<time-step-18>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-cd22989d1cd9ba11",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-31>",
                      "uid": "<uid-32>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"of-first\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"of-own\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"of-second\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"sluiceway-52433aaf0f816baf\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"sluiceway-aee1a9147a5a5349\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "34d174927072f96d",
                          "sluiceway.dev/stack": "renamed.yaml"
                      },
                      "creationTimestamp": "<time-step-18>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-da006795057bf99f",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-38>",
                      "uid": "<uid-33>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"shared\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "takeover.yaml"
                      },
                      "creationTimestamp": "<time-step-18>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e893ccbb0ac76fff",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-33>",
                      "uid": "<uid-34>"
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
      configmap "of-first" deleted from shop namespace
      configmap "of-second" deleted from shop namespace
      configmap "sluiceway-aee1a9147a5a5349" deleted from shop namespace
      configmap "sluiceway-52433aaf0f816baf" deleted from shop namespace
      configmap "of-own" deleted from shop namespace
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
                      "objects": "{\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"ClusterRole\",\"name\":\"carried-over\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"carried-over\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "old-id"
                      },
                      "creationTimestamp": "<time-step-18>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-6e99fa8a836caaae",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-28>",
                      "uid": "<uid-29>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"elsewhere\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "unrelated"
                      },
                      "creationTimestamp": "<time-step-18>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-a46d14536bf5a11b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-30>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"carried-over-too\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"left-behind\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "older-id"
                      },
                      "creationTimestamp": "<time-step-18>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-cd22989d1cd9ba11",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-31>",
                      "uid": "<uid-32>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"of-first\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"of-own\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"of-second\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"sluiceway-52433aaf0f816baf\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"sluiceway-aee1a9147a5a5349\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "34d174927072f96d",
                          "sluiceway.dev/stack": "renamed.yaml"
                      },
                      "creationTimestamp": "<time-step-18>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-da006795057bf99f",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-38>",
                      "uid": "<uid-33>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"shared\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "takeover.yaml"
                      },
                      "creationTimestamp": "<time-step-18>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e893ccbb0ac76fff",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-33>",
                      "uid": "<uid-34>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- preview: broken-chart
  files:
    chart/templates/all.yaml: |
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: moved-to-chart}, data: {a: {{ broken }}}}
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-4a08726220629690 --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get configmap sluiceway-cc4cbd8c9d236aaf --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmap sluiceway-d9a59d8e336b8d33 --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmap sluiceway-95b753936336f345 --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-3
  - run: kubectl get configmaps --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-4
  - run: helm version '--template={{.Version}}'
    stdout: *version-2
  - run: helm version --short=true
    in: <root>/chart
    env: {TMPDIR: <tmp>}
    stdout: *version-3
  - run: helm template web ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/chart
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &template-2 |
      Error: parse error at (web/templates/all.yaml:2): function "broken" not defined

      Use --debug flag to render out invalid YAML
  - run: helm template served <tmp>/served --namespace=shop --validate --disable-openapi-validation --dry-run=server
    in: <root>/chart
    env: {TMPDIR: <tmp>}
    stdout: &template-3 |2

      ---
      # Source: served/templates/served.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: served, annotations: {helm.sh/hook: test}}
      data:
        served: v1.34.4 admissionregistration.k8s.io/v1 admissionregistration.k8s.io/v1/MutatingWebhookConfiguration admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration apiextensions.k8s.io/v1 apiextensions.k8s.io/v1/CustomResourceDefinition apiregistration.k8s.io/v1 apiregistration.k8s.io/v1/APIService apps/v1 apps/v1/ControllerRevision apps/v1/DaemonSet apps/v1/Deployment apps/v1/ReplicaSet apps/v1/Scale apps/v1/StatefulSet authentication.k8s.io/v1 authentication.k8s.io/v1/SelfSubjectReview authentication.k8s.io/v1/TokenReview authorization.k8s.io/v1 authorization.k8s.io/v1/LocalSubjectAccessReview authorization.k8s.io/v1/SelfSubjectAccessReview authorization.k8s.io/v1/SelfSubjectRulesReview authorization.k8s.io/v1/SubjectAccessReview autoscaling/v1 autoscaling/v1/HorizontalPodAutoscaler autoscaling/v2 autoscaling/v2/HorizontalPodAutoscaler batch/v1 batch/v1/CronJob batch/v1/Job certificates.k8s.io/v1 certificates.k8s.io/v1/CertificateSigningRequest coordination.k8s.io/v1 coordination.k8s.io/v1/Lease discovery.k8s.io/v1 discovery.k8s.io/v1/EndpointSlice events.k8s.io/v1 events.k8s.io/v1/Event flowcontrol.apiserver.k8s.io/v1 flowcontrol.apiserver.k8s.io/v1/FlowSchema flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration networking.k8s.io/v1 networking.k8s.io/v1/IPAddress networking.k8s.io/v1/Ingress networking.k8s.io/v1/IngressClass networking.k8s.io/v1/NetworkPolicy networking.k8s.io/v1/ServiceCIDR node.k8s.io/v1 node.k8s.io/v1/RuntimeClass policy/v1 policy/v1/PodDisruptionBudget rbac.authorization.k8s.io/v1 rbac.authorization.k8s.io/v1/ClusterRole rbac.authorization.k8s.io/v1/ClusterRoleBinding rbac.authorization.k8s.io/v1/Role rbac.authorization.k8s.io/v1/RoleBinding resource.k8s.io/v1 resource.k8s.io/v1/DeviceClass resource.k8s.io/v1/ResourceClaim resource.k8s.io/v1/ResourceClaimTemplate resource.k8s.io/v1/ResourceSlice scheduling.k8s.io/v1 scheduling.k8s.io/v1/PriorityClass storage.k8s.io/v1 storage.k8s.io/v1/CSIDriver storage.k8s.io/v1/CSINode storage.k8s.io/v1/CSIStorageCapacity storage.k8s.io/v1/StorageClass storage.k8s.io/v1/VolumeAttachment storage.k8s.io/v1/VolumeAttributesClass v1 v1/Binding v1/ComponentStatus v1/ConfigMap v1/Endpoints v1/Event v1/Eviction v1/LimitRange v1/Namespace v1/Node v1/NodeProxyOptions v1/PersistentVolume v1/PersistentVolumeClaim v1/Pod v1/PodAttachOptions v1/PodExecOptions v1/PodPortForwardOptions v1/PodProxyOptions v1/PodTemplate v1/ReplicationController v1/ResourceQuota v1/Scale v1/Secret v1/Service v1/ServiceAccount v1/ServiceProxyOptions v1/TokenRequest
  - run: helm template web ./ --namespace=shop --is-upgrade --disable-openapi-validation --kube-version=v1.34.4 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest --include-crds
    in: <root>/chart
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *template-2
  - run: helm version --short=true
    in: <root>/chart
    env: {TMPDIR: <tmp>}
    stdout: *version-3
  - run: helm template tenant ./ --namespace=old --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/chart
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *template-2
  - run: helm template served <tmp>/served --namespace=old --validate --disable-openapi-validation --dry-run=server
    in: <root>/chart
    env: {TMPDIR: <tmp>}
    stdout: *template-3
  - run: helm template tenant ./ --namespace=old --is-upgrade --disable-openapi-validation --kube-version=v1.34.4 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest --include-crds
    in: <root>/chart
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *template-2
  - run: kubectl get secrets --namespace=shop '--selector=owner=helm,name=web,status notin (superseded,uninstalled)' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-5
    stderr: |
      Error from server (Forbidden): secrets is forbidden: User "ann" cannot list resource "secrets" in API group "" in the namespace "shop"
  - run: kubectl diff --server-side -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-11/v1.ConfigMap.default.new <tmp>/MERGED-12/v1.ConfigMap.default.new
      --- <tmp>/LIVE-11/v1.ConfigMap.default.new
      +++ <tmp>/MERGED-12/v1.ConfigMap.default.new
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-29>"
      +  name: new
      +  namespace: default
      +  uid: <uid-40>
      diff -N -U1000000 <tmp>/LIVE-11/v1.ConfigMap.default.sluiceway-4a08726220629690 <tmp>/MERGED-12/v1.ConfigMap.default.sluiceway-4a08726220629690
      --- <tmp>/LIVE-11/v1.ConfigMap.default.sluiceway-4a08726220629690
      +++ <tmp>/MERGED-12/v1.ConfigMap.default.sluiceway-4a08726220629690
      @@ -1,25 +1,27 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"goes-half-a-release"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"goes-odd-release"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"goes-unless-release-is-denied"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-made-again-by-others"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-terminating"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"moved-to-chart"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"moved-to-context"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"new"}
           {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"goes-unless-chart-is-broken"}
           {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"moved-to-chart"}
           {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"moved-to-context"}
           {"apiVersion":"v1","kind":"Namespace","name":"old"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 96fe8d1259dc77f5
           sluiceway.dev/stack: main.yaml
         creationTimestamp: "<time-step-16>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-4a08726220629690
         namespace: default
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-6

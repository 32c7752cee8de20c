format: 2
scenario: prune-inventory-edited
description: Each stack has an inventory that someone edited, or that is behind, or is of an earlier id of the stack.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.37.1, server: v1.37.2}
digest: sha256:f2f7b794d9a6f2e520a0c8a555d7ff9a60012fe242518033494d04620ad0018e
scenario_digest: sha256:247ca5bf335957ce866c2f72caf7c44d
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
    broken.yaml: |
      kind: [ConfigMap
    deployed.yaml: |
      apiVersion: v1
      kind: List
      items:
      # The inventory of one.yaml:no-json.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-21c035bc07609e65
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: one.yaml:no-json}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"one"}
            ConfigMap settings
      # The inventory of one.yaml:no-object.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-6beef265f7a259df
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: one.yaml:no-object}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"one"}
            ["v1","ConfigMap","settings"]
      # The inventory of one.yaml:no-name.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-b0f664f5b747e27f
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: one.yaml:no-name}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"one"}
            {"apiVersion":"v1","kind":"ConfigMap"}
      # The inventory of one.yaml:unknown-key.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-bfb649e6d5775879
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: one.yaml:unknown-key}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"one"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"a","uid":"1"}
      # The inventory of one.yaml:empty-name.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-b69fbb37cdd2c42e
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: one.yaml:empty-name}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"one"}
            {"apiVersion":"v1","kind":"ConfigMap","name":""}
      # The inventory of one.yaml:number.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-983a1daa14dd43cd
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: one.yaml:number}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"one"}
            {"apiVersion":"v1","kind":"ConfigMap","name":7}
      # The inventory of one.yaml:nul.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-eed359020b0cc163
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: one.yaml:nul}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"one"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"a\u0000"}
      # The inventory of one.yaml:flag.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-b7062f4580d2d45c
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: one.yaml:flag}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"one"}
            {"apiVersion":"v1","kind":"--all","name":"a"}
      # The inventory of one.yaml:no-list.
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: sluiceway-414a42d1ad8c5cd8}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: labelled}, data: {a: b}}
      # The inventory of labels.yaml.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-85117abea6387665
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: labels.yaml}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"labelled"}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: carried-over}, data: {a: b}}
      # The inventory of old-id.yaml.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-b043b2d764a5cd15
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: old-id.yaml}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"carried-over"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"left-behind"}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: perhaps-moved}, data: {a: b}}
      # The inventory of neighbour.yaml.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-b8bdc1309acd51df
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: neighbour.yaml}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"perhaps-moved"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
    labels.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: labelled}, data: {a: b}}
    neighbour.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
    new-id.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: carried-over}, data: {a: b}}
    one.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: one}, data: {a: b}}
    own-name.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: sluiceway-eb69673d09a3d2b0}, data: {a: b}}
    sluiceway.yaml: |
      stacks:
      - path: one.yaml
        name: no-json
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: one.yaml
        name: no-object
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: one.yaml
        name: no-name
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: one.yaml
        name: unknown-key
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: one.yaml
        name: empty-name
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: one.yaml
        name: number
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: one.yaml
        name: nul
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: one.yaml
        name: flag
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: one.yaml
        name: no-list
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: own-name.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: labels.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
          inventoryLabels:
            team: shop
          inventoryAnnotations:
            example.com/owner: Zoë
            contact: ops
      - path: new-id.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: neighbour.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: broken.yaml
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
  - run: kubectl get configmap sluiceway-85117abea6387665 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"labelled\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "labels.yaml"
              },
              "creationTimestamp": "<time-step-8>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-85117abea6387665",
              "namespace": "shop",
              "resourceVersion": "<resource-version-1>",
              "uid": "<uid-1>"
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-85117abea6387665 <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-85117abea6387665
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-85117abea6387665
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-85117abea6387665
      @@ -1,15 +1,18 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"labelled"}
       kind: ConfigMap
       metadata:
         annotations:
      +    contact: ops
      +    example.com/owner: Zoë
           sluiceway.dev/stack: labels.yaml
         creationTimestamp: "<time-step-8>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
      +    team: shop
         name: sluiceway-85117abea6387665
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
                      "creationTimestamp": "<time-step-8>",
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
                              "time": "<time-step-8>"
                          }
                      ],
                      "name": "labelled",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"labelled\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "labels.yaml"
                      },
                      "creationTimestamp": "<time-step-8>",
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
                              "time": "<time-step-8>"
                          }
                      ],
                      "name": "sluiceway-85117abea6387665",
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
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmap sluiceway-b8bdc1309acd51df --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"perhaps-moved\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "neighbour.yaml"
              },
              "creationTimestamp": "<time-step-8>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-b8bdc1309acd51df",
              "namespace": "shop",
              "resourceVersion": "<resource-version-4>",
              "uid": "<uid-4>"
          }
      }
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
              "creationTimestamp": "<time-step-8>",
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
                      "time": "<time-step-8>"
                  }
              ],
              "name": "perhaps-moved",
              "namespace": "shop",
              "resourceVersion": "<resource-version-5>",
              "uid": "<uid-5>"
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
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"one\"}\nConfigMap settings\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "one.yaml:no-json"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-21c035bc07609e65",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-6>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"one\"}\n[\"v1\",\"ConfigMap\",\"settings\"]\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "one.yaml:no-object"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-6beef265f7a259df",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"labelled\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "labels.yaml"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-85117abea6387665",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"one\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":7}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "one.yaml:number"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-983a1daa14dd43cd",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-8>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"carried-over\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"left-behind\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "old-id.yaml"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-b043b2d764a5cd15",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"one\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "one.yaml:no-name"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-b0f664f5b747e27f",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"one\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "one.yaml:empty-name"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-b69fbb37cdd2c42e",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"one\"}\n{\"apiVersion\":\"v1\",\"kind\":\"--all\",\"name\":\"a\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "one.yaml:flag"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-b7062f4580d2d45c",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"perhaps-moved\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "neighbour.yaml"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-b8bdc1309acd51df",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"one\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\",\"uid\":\"1\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "one.yaml:unknown-key"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-bfb649e6d5775879",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-13>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"one\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\\u0000\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "one.yaml:nul"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-eed359020b0cc163",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-14>"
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
                      "creationTimestamp": "<time-step-8>",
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
                              "time": "<time-step-8>"
                          }
                      ],
                      "name": "stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-15>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"perhaps-moved\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "neighbour.yaml"
                      },
                      "creationTimestamp": "<time-step-8>",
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
                              "time": "<time-step-8>"
                          }
                      ],
                      "name": "sluiceway-b8bdc1309acd51df",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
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
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmap sluiceway-9b1dcd012423d744 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-9b1dcd012423d744 <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-9b1dcd012423d744
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-9b1dcd012423d744
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-9b1dcd012423d744
      @@ -0,0 +1,15 @@
      +apiVersion: v1
      +data:
      +  objects: |
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"carried-over"}
      +kind: ConfigMap
      +metadata:
      +  annotations:
      +    sluiceway.dev/stack: new-id.yaml
      +  creationTimestamp: "<time-step-9>"
      +  labels:
      +    app.kubernetes.io/managed-by: sluiceway
      +  name: sluiceway-9b1dcd012423d744
      +  namespace: shop
      +  resourceVersion: "<resource-version-16>"
      +  uid: <uid-16>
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
                      "creationTimestamp": "<time-step-8>",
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
                              "time": "<time-step-8>"
                          }
                      ],
                      "name": "carried-over",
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
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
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
  - run: kubectl get configmap sluiceway-b69fbb37cdd2c42e --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"one\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "one.yaml:empty-name"
              },
              "creationTimestamp": "<time-step-8>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-b69fbb37cdd2c42e",
              "namespace": "shop",
              "resourceVersion": "<resource-version-11>",
              "uid": "<uid-11>"
          }
      }
  - run: kubectl get configmap sluiceway-b7062f4580d2d45c --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"one\"}\n{\"apiVersion\":\"v1\",\"kind\":\"--all\",\"name\":\"a\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "one.yaml:flag"
              },
              "creationTimestamp": "<time-step-8>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-b7062f4580d2d45c",
              "namespace": "shop",
              "resourceVersion": "<resource-version-12>",
              "uid": "<uid-12>"
          }
      }
  - run: kubectl get configmap sluiceway-21c035bc07609e65 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"one\"}\nConfigMap settings\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "one.yaml:no-json"
              },
              "creationTimestamp": "<time-step-8>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-21c035bc07609e65",
              "namespace": "shop",
              "resourceVersion": "<resource-version-6>",
              "uid": "<uid-6>"
          }
      }
  - run: kubectl get configmap sluiceway-414a42d1ad8c5cd8 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "a": "b"
          },
          "kind": "ConfigMap",
          "metadata": {
              "creationTimestamp": "<time-step-8>",
              "name": "sluiceway-414a42d1ad8c5cd8",
              "namespace": "shop",
              "resourceVersion": "<resource-version-18>",
              "uid": "<uid-18>"
          }
      }
  - run: kubectl get configmap sluiceway-b0f664f5b747e27f --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"one\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "one.yaml:no-name"
              },
              "creationTimestamp": "<time-step-8>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-b0f664f5b747e27f",
              "namespace": "shop",
              "resourceVersion": "<resource-version-10>",
              "uid": "<uid-10>"
          }
      }
  - run: kubectl get configmap sluiceway-6beef265f7a259df --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"one\"}\n[\"v1\",\"ConfigMap\",\"settings\"]\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "one.yaml:no-object"
              },
              "creationTimestamp": "<time-step-8>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-6beef265f7a259df",
              "namespace": "shop",
              "resourceVersion": "<resource-version-7>",
              "uid": "<uid-7>"
          }
      }
  - run: kubectl get configmap sluiceway-eed359020b0cc163 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"one\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\\u0000\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "one.yaml:nul"
              },
              "creationTimestamp": "<time-step-8>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-eed359020b0cc163",
              "namespace": "shop",
              "resourceVersion": "<resource-version-14>",
              "uid": "<uid-14>"
          }
      }
  - run: kubectl get configmap sluiceway-983a1daa14dd43cd --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"one\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":7}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "one.yaml:number"
              },
              "creationTimestamp": "<time-step-8>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-983a1daa14dd43cd",
              "namespace": "shop",
              "resourceVersion": "<resource-version-8>",
              "uid": "<uid-8>"
          }
      }
  - run: kubectl get configmap sluiceway-bfb649e6d5775879 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"one\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"a\",\"uid\":\"1\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "one.yaml:unknown-key"
              },
              "creationTimestamp": "<time-step-8>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-bfb649e6d5775879",
              "namespace": "shop",
              "resourceVersion": "<resource-version-13>",
              "uid": "<uid-13>"
          }
      }
  - run: kubectl get configmap sluiceway-eb69673d09a3d2b0 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}

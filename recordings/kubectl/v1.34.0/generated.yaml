format: 2
scenario: generated
description: A generated ConfigMap gets a successor. It stays while the stack is in sync, and goes with the next change.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:296e6c6aefe4987e7f35dc2e4a6c30aaf85290337018141e7ed717be086a4501
steps:
- deploy: deploy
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
    sluiceway.yaml: |
      stacks:
      - path: tools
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
      configMapGenerator: [{name: conf, literals: [level=two]}]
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
  - run: kubectl kustomize .
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &kustomize |
      apiVersion: v1
      data:
        level: two
      kind: ConfigMap
      metadata:
        labels:
          app.kubernetes.io/part-of: shop
        name: shop-conf-74m6676bc9
      ---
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
  - run: kubectl get configmap sluiceway-05fb0fb939e3fb93 --namespace=shop --ignore-not-found --output=json
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"shop-clock\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"shop-conf-5fmg76gm2c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"shop-clock\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "tools"
              },
              "creationTimestamp": "<time-step-2>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-05fb0fb939e3fb93",
              "namespace": "shop",
              "resourceVersion": "<resource-version-1>",
              "uid": "<uid-1>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "data": {
              "level": "one"
          },
          "kind": "ConfigMap",
          "metadata": {
              "creationTimestamp": "<time-step-2>",
              "labels": {
                  "app.kubernetes.io/part-of": "shop"
              },
              "managedFields": [
                  {
                      "apiVersion": "v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:data": {
                              "f:level": {}
                          },
                          "f:metadata": {
                              "f:labels": {
                                  "f:app.kubernetes.io/part-of": {}
                              }
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-2>"
                  }
              ],
              "name": "shop-conf-5fmg76gm2c",
              "namespace": "shop",
              "resourceVersion": "<resource-version-2>",
              "uid": "<uid-2>"
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/tools
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.shop-conf-74m6676bc9 <tmp>/MERGED-2/v1.ConfigMap.shop.shop-conf-74m6676bc9
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.shop-conf-74m6676bc9
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.shop-conf-74m6676bc9
      @@ -0,0 +1,11 @@
      +apiVersion: v1
      +data:
      +  level: two
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-4>"
      +  labels:
      +    app.kubernetes.io/part-of: shop
      +  name: shop-conf-74m6676bc9
      +  namespace: shop
      +  uid: <uid-3>
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-05fb0fb939e3fb93 <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-05fb0fb939e3fb93
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-05fb0fb939e3fb93
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-05fb0fb939e3fb93
      @@ -1,17 +1,19 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"apps/v1","kind":"Deployment","name":"shop-clock"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"shop-conf-5fmg76gm2c"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"shop-conf-74m6676bc9"}
           {"apiVersion":"v1","kind":"Service","name":"shop-clock"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: f8cedd1d016a81c8
           sluiceway.dev/stack: tools
         creationTimestamp: "<time-step-2>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-05fb0fb939e3fb93
         namespace: shop
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
                      "labels": {
                          "app.kubernetes.io/part-of": "shop"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:app.kubernetes.io/part-of": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:ports": {
                                          "k:{\"port\":80,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:port": {},
                                              "f:targetPort": {}
                                          }
                                      },
                                      "f:selector": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "shop-clock",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-4>"
                  },
                  "spec": {
                      "clusterIP": "<cluster-ip-1>",
                      "clusterIPs": [
                          "<cluster-ip-1>"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "name": "http",
                              "port": 80,
                              "protocol": "TCP",
                              "targetPort": "http"
                          }
                      ],
                      "selector": {
                          "app": "clock"
                      },
                      "sessionAffinity": "None",
                      "type": "ClusterIP"
                  },
                  "status": {
                      "loadBalancer": {}
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "1"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 1,
                      "labels": {
                          "app.kubernetes.io/part-of": "shop"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:app.kubernetes.io/part-of": {}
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
                                                  "k:{\"name\":\"clock\"}": {
                                                      ".": {},
                                                      "f:command": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"BANNER\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":8080,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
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
                                      "f:observedGeneration": {},
                                      "f:replicas": {},
                                      "f:unavailableReplicas": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "shop-clock",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-5>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 1,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "clock"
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
                                  "app": "clock"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "command": [
                                          "sh",
                                          "-c",
                                          "while true; do date; sleep 60; done"
                                      ],
                                      "env": [
                                          {
                                              "name": "BANNER",
                                              "value": "CANARY-clock-banner"
                                          }
                                      ],
                                      "image": "docker.io/library/busybox:1.37.0",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "clock",
                                      "ports": [
                                          {
                                              "containerPort": 8080,
                                              "name": "http",
                                              "protocol": "TCP"
                                          }
                                      ],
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
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment does not have minimum availability.",
                              "reason": "MinimumReplicasUnavailable",
                              "status": "False",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "ReplicaSet \"shop-clock-64ccdc4c47\" is progressing.",
                              "reason": "ReplicaSetUpdated",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 1,
                      "replicas": 1,
                      "unavailableReplicas": 1,
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"shop-clock\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"shop-conf-5fmg76gm2c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"shop-clock\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "tools"
                      },
                      "creationTimestamp": "<time-step-2>",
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
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "sluiceway-05fb0fb939e3fb93",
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
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-6>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side --namespace=shop -f <set>
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap/shop-conf-74m6676bc9 serverside-applied
      service/shop-clock serverside-applied
      deployment.apps/shop-clock serverside-applied
      configmap/sluiceway-05fb0fb939e3fb93 serverside-applied
- preview: preview
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl kustomize .
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *kustomize
  - run: kubectl get configmap sluiceway-05fb0fb939e3fb93 --namespace=shop --ignore-not-found --output=json
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-2 |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"shop-clock\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"shop-conf-5fmg76gm2c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"shop-conf-74m6676bc9\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"shop-clock\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/leaving": "f8cedd1d016a81c8",
                  "sluiceway.dev/stack": "tools"
              },
              "creationTimestamp": "<time-step-2>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-05fb0fb939e3fb93",
              "namespace": "shop",
              "resourceVersion": "<resource-version-6>",
              "uid": "<uid-1>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/tools
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "level": "two"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "labels": {
                          "app.kubernetes.io/part-of": "shop"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:level": {}
                                  },
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:app.kubernetes.io/part-of": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "shop-conf-74m6676bc9",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
                      "labels": {
                          "app.kubernetes.io/part-of": "shop"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:app.kubernetes.io/part-of": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:ports": {
                                          "k:{\"port\":80,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:port": {},
                                              "f:targetPort": {}
                                          }
                                      },
                                      "f:selector": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "shop-clock",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-4>"
                  },
                  "spec": {
                      "clusterIP": "<cluster-ip-1>",
                      "clusterIPs": [
                          "<cluster-ip-1>"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "name": "http",
                              "port": 80,
                              "protocol": "TCP",
                              "targetPort": "http"
                          }
                      ],
                      "selector": {
                          "app": "clock"
                      },
                      "sessionAffinity": "None",
                      "type": "ClusterIP"
                  },
                  "status": {
                      "loadBalancer": {}
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "1"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 1,
                      "labels": {
                          "app.kubernetes.io/part-of": "shop"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:app.kubernetes.io/part-of": {}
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
                                                  "k:{\"name\":\"clock\"}": {
                                                      ".": {},
                                                      "f:command": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"BANNER\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":8080,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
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
                                      "f:observedGeneration": {},
                                      "f:replicas": {},
                                      "f:unavailableReplicas": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "shop-clock",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-5>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 1,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "clock"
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
                                  "app": "clock"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "command": [
                                          "sh",
                                          "-c",
                                          "while true; do date; sleep 60; done"
                                      ],
                                      "env": [
                                          {
                                              "name": "BANNER",
                                              "value": "CANARY-clock-banner"
                                          }
                                      ],
                                      "image": "docker.io/library/busybox:1.37.0",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "clock",
                                      "ports": [
                                          {
                                              "containerPort": 8080,
                                              "name": "http",
                                              "protocol": "TCP"
                                          }
                                      ],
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
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment does not have minimum availability.",
                              "reason": "MinimumReplicasUnavailable",
                              "status": "False",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "ReplicaSet \"shop-clock-64ccdc4c47\" is progressing.",
                              "reason": "ReplicaSetUpdated",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 1,
                      "replicas": 1,
                      "unavailableReplicas": 1,
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"shop-clock\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"shop-conf-5fmg76gm2c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"shop-conf-74m6676bc9\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"shop-clock\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "f8cedd1d016a81c8",
                          "sluiceway.dev/stack": "tools"
                      },
                      "creationTimestamp": "<time-step-2>",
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
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "sluiceway-05fb0fb939e3fb93",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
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
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-6>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- preview: later
  files:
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
      configMapGenerator: [{name: conf, literals: [level=three]}]
      resources:
        - deployment.yaml
        - service.yaml
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl kustomize .
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      apiVersion: v1
      data:
        level: three
      kind: ConfigMap
      metadata:
        labels:
          app.kubernetes.io/part-of: shop
        name: shop-conf-dc8hfb56b9
      ---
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
  - run: kubectl get configmap sluiceway-05fb0fb939e3fb93 --namespace=shop --ignore-not-found --output=json
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "level": "one"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
                      "labels": {
                          "app.kubernetes.io/part-of": "shop"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:level": {}
                                  },
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:app.kubernetes.io/part-of": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "shop-conf-5fmg76gm2c",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "level": "two"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "labels": {
                          "app.kubernetes.io/part-of": "shop"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:level": {}
                                  },
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:app.kubernetes.io/part-of": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "shop-conf-74m6676bc9",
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
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/tools
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.shop-conf-dc8hfb56b9 <tmp>/MERGED-4/v1.ConfigMap.shop.shop-conf-dc8hfb56b9
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.shop-conf-dc8hfb56b9
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.shop-conf-dc8hfb56b9
      @@ -0,0 +1,11 @@
      +apiVersion: v1
      +data:
      +  level: three
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-7>"
      +  labels:
      +    app.kubernetes.io/part-of: shop
      +  name: shop-conf-dc8hfb56b9
      +  namespace: shop
      +  uid: <uid-8>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-05fb0fb939e3fb93 <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-05fb0fb939e3fb93
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-05fb0fb939e3fb93
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-05fb0fb939e3fb93
      @@ -1,19 +1,20 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"apps/v1","kind":"Deployment","name":"shop-clock"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"shop-conf-5fmg76gm2c"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"shop-conf-74m6676bc9"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"shop-conf-dc8hfb56b9"}
           {"apiVersion":"v1","kind":"Service","name":"shop-clock"}
       kind: ConfigMap
       metadata:
         annotations:
      -    sluiceway.dev/leaving: f8cedd1d016a81c8
      +    sluiceway.dev/leaving: 01879ed087032c16
           sluiceway.dev/stack: tools
         creationTimestamp: "<time-step-2>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-05fb0fb939e3fb93
         namespace: shop
         resourceVersion: "<resource-version-6>"
         uid: <uid-1>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
                      "labels": {
                          "app.kubernetes.io/part-of": "shop"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:app.kubernetes.io/part-of": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:ports": {
                                          "k:{\"port\":80,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:port": {},
                                              "f:targetPort": {}
                                          }
                                      },
                                      "f:selector": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "shop-clock",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-4>"
                  },
                  "spec": {
                      "clusterIP": "<cluster-ip-1>",
                      "clusterIPs": [
                          "<cluster-ip-1>"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "name": "http",
                              "port": 80,
                              "protocol": "TCP",
                              "targetPort": "http"
                          }
                      ],
                      "selector": {
                          "app": "clock"
                      },
                      "sessionAffinity": "None",
                      "type": "ClusterIP"
                  },
                  "status": {
                      "loadBalancer": {}
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "1"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 1,
                      "labels": {
                          "app.kubernetes.io/part-of": "shop"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:app.kubernetes.io/part-of": {}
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
                                                  "k:{\"name\":\"clock\"}": {
                                                      ".": {},
                                                      "f:command": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"BANNER\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":8080,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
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
                                      "f:observedGeneration": {},
                                      "f:replicas": {},
                                      "f:unavailableReplicas": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "shop-clock",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-5>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 1,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "clock"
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
                                  "app": "clock"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "command": [
                                          "sh",
                                          "-c",
                                          "while true; do date; sleep 60; done"
                                      ],
                                      "env": [
                                          {
                                              "name": "BANNER",
                                              "value": "CANARY-clock-banner"
                                          }
                                      ],
                                      "image": "docker.io/library/busybox:1.37.0",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "clock",
                                      "ports": [
                                          {
                                              "containerPort": 8080,
                                              "name": "http",
                                              "protocol": "TCP"
                                          }
                                      ],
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
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment does not have minimum availability.",
                              "reason": "MinimumReplicasUnavailable",
                              "status": "False",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "ReplicaSet \"shop-clock-64ccdc4c47\" is progressing.",
                              "reason": "ReplicaSetUpdated",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 1,
                      "replicas": 1,
                      "unavailableReplicas": 1,
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"shop-clock\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"shop-conf-5fmg76gm2c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"shop-conf-74m6676bc9\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"shop-clock\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "f8cedd1d016a81c8",
                          "sluiceway.dev/stack": "tools"
                      },
                      "creationTimestamp": "<time-step-2>",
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
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "sluiceway-05fb0fb939e3fb93",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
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
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-6>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get pods --namespace=shop '--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed' --output=json
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"shop-clock\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"shop-conf-5fmg76gm2c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"shop-conf-74m6676bc9\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"shop-clock\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "f8cedd1d016a81c8",
                          "sluiceway.dev/stack": "tools"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-05fb0fb939e3fb93",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-1>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }

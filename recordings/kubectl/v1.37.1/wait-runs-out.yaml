format: 2
scenario: wait-runs-out
description: Each deploy reaches its time limit at the first look, while workloads are not ready or a webhook is down. Statuses are set by hand.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.37.1, server: v1.37.2}
digest: sha256:5b348de19dd22f5c4c086be568fdca4c8500459f93b607e6257c06c257a357f7
scenario_digest: sha256:caa3cc554fafbc6e2189f7ab261d8d41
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
    blocked.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db, namespace: default}
      spec: {replicas: 2, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: a, image: a}]}}}
      status: {observedGeneration: 1, replicas: 2, updateRevision: new}
    four-namespaces.yaml: |
      apiVersion: v1
      kind: List
      items:
      - &gear {apiVersion: example.com/v1, kind: Gear, metadata: {name: a, namespace: shop}, status: {conditions: [{type: Ready, status: 'False'}]}}
      - {<<: *gear, metadata: {name: a, namespace: north}}
      - {<<: *gear, metadata: {name: a, namespace: south}}
      - {<<: *gear, metadata: {name: a, namespace: west}}
      # The main condition is outdated, and a current one that has not failed proves nothing.
      - {<<: *gear, metadata: {name: outdated, namespace: shop}, status: {conditions: [{type: Ready, status: 'True', observedGeneration: 0}, {type: Other, status: 'True', observedGeneration: 1}]}}
      - {apiVersion: argoproj.io/v1, kind: Rollout, metadata: {name: no-step, namespace: shop}, spec: {strategy: {canary: {steps: [pause: {}]}}}, status: {phase: Paused}}
    pods.yaml: |
      apiVersion: v1
      kind: List
      items:
      - &pod
        apiVersion: v1
        kind: Pod
        metadata: &old {name: db-0, namespace: default, labels: {controller-revision-hash: old}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: none}]}
        spec: {schedulerName: nobody, automountServiceAccountToken: false, containers: [{name: a, image: a}]}
      - {<<: *pod, metadata: {<<: *old, name: db-1}}
    services.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Service, metadata: {name: gets-balancer}, spec: {type: LoadBalancer, allocateLoadBalancerNodePorts: false, ports: [{port: 80}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: loses-balancer}, spec: {ports: [{port: 80}]}}
    setup-shop.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: not-pruned}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-3ec5d707cf5593a6  # the inventory of stage-not-ready.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'stage-not-ready.yaml'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"not-pruned"}
    sluiceway.yaml: |
      stacks:
      - path: blocked.yaml
        tool: kubectl
        options:
          namespace: default
          wait: true
      - path: four-namespaces.yaml
        tool: kubectl
        options:
          wait: true
      - path: three-namespaces.yaml
        tool: kubectl
        options:
          wait: true
      - path: services.yaml
        tool: kubectl
        options:
          namespace: shop
          wait: true
          ignoreDifferences:
          - kind: Service
            paths:
            - metadata.labels
      - path: stage-not-ready.yaml
        tool: kubectl
        options:
          namespace: shop
          wait: true
          prune: true
      - path: webhook-down.yaml
        tool: kubectl
        options:
          wait: true
          prune: true
    stage-not-ready.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: levers.example.com}, spec: {group: example.com, scope: Namespaced, names: {kind: Lever, plural: levers, singular: gear}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}
      - {apiVersion: example.com/v1, kind: Lever, metadata: {name: a}}
    three-namespaces.yaml: |
      apiVersion: v1
      kind: List
      items:
      - &gear {apiVersion: example.com/v1, kind: Gear, metadata: {name: b, namespace: shop}, status: {conditions: [{type: Ready, status: 'False'}]}}
      - {<<: *gear, metadata: {name: b, namespace: north}}
      - {<<: *gear, metadata: {name: b, namespace: south}}
      - &cog {apiVersion: example.com/v1, kind: Cog, metadata: {name: a}, status: {conditions: [{type: Ready, status: 'True'}]}}
      - {<<: *cog, metadata: {name: b}}
      - {<<: *cog, metadata: {name: c}}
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
    webhook-down.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Namespace, metadata: {name: new}}
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: a, namespace: new, labels: {webhook: down}}}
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
  - run: kubectl diff --server-side --namespace=default -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=default --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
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
                                                  "k:{\"name\":\"a\"}": {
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
                              "time": "<time-step-12>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:observedGeneration": {},
                                      "f:replicas": {},
                                      "f:updateRevision": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "db",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 2,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "db"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "db"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "a",
                                      "imagePullPolicy": "Always",
                                      "name": "a",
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
                      "observedGeneration": 1,
                      "replicas": 2,
                      "updateRevision": "new"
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
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get --ignore-not-found --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "apps/v1",
          "kind": "StatefulSet",
          "metadata": {
              "creationTimestamp": "<time-step-12>",
              "generation": 1,
              "name": "db",
              "namespace": "default",
              "resourceVersion": "<resource-version-1>",
              "uid": "<uid-1>"
          },
          "spec": {
              "persistentVolumeClaimRetentionPolicy": {
                  "whenDeleted": "Retain",
                  "whenScaled": "Retain"
              },
              "podManagementPolicy": "OrderedReady",
              "replicas": 2,
              "revisionHistoryLimit": 10,
              "selector": {
                  "matchLabels": {
                      "app": "db"
                  }
              },
              "serviceName": "",
              "template": {
                  "metadata": {
                      "labels": {
                          "app": "db"
                      }
                  },
                  "spec": {
                      "containers": [
                          {
                              "image": "a",
                              "imagePullPolicy": "Always",
                              "name": "a",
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
              "observedGeneration": 1,
              "replicas": 2,
              "updateRevision": "new"
          }
      }
  - run: kubectl get Pod.v1. --namespace=default --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "labels": {
                          "controller-revision-hash": "old"
                      },
                      "name": "db-0",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "StatefulSet",
                              "name": "db",
                              "uid": "none"
                          }
                      ],
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "a",
                              "imagePullPolicy": "Always",
                              "name": "a",
                              "resources": {},
                              "terminationMessagePath": "/dev/termination-log",
                              "terminationMessagePolicy": "File"
                          }
                      ],
                      "dnsPolicy": "ClusterFirst",
                      "enableServiceLinks": true,
                      "preemptionPolicy": "PreemptLowerPriority",
                      "priority": 0,
                      "restartPolicy": "Always",
                      "schedulerName": "nobody",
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
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "labels": {
                          "controller-revision-hash": "old"
                      },
                      "name": "db-1",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "StatefulSet",
                              "name": "db",
                              "uid": "none"
                          }
                      ],
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "a",
                              "imagePullPolicy": "Always",
                              "name": "a",
                              "resources": {},
                              "terminationMessagePath": "/dev/termination-log",
                              "terminationMessagePolicy": "File"
                          }
                      ],
                      "dnsPolicy": "ClusterFirst",
                      "enableServiceLinks": true,
                      "preemptionPolicy": "PreemptLowerPriority",
                      "priority": 0,
                      "restartPolicy": "Always",
                      "schedulerName": "nobody",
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
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "a",
                      "namespace": "north",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-6>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "a",
                      "namespace": "south",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "a",
                      "namespace": "west",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-8>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "outdated",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "observedGeneration": 0,
                              "status": "True",
                              "type": "Ready"
                          },
                          {
                              "observedGeneration": 1,
                              "status": "True",
                              "type": "Other"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "argoproj.io/v1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "argoproj.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:strategy": {
                                          ".": {},
                                          "f:canary": {
                                              ".": {},
                                              "f:steps": {}
                                          }
                                      }
                                  },
                                  "f:status": {
                                      ".": {},
                                      "f:phase": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "no-step",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  },
                  "spec": {
                      "strategy": {
                          "canary": {
                              "steps": [
                                  {
                                      "pause": {}
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "phase": "Paused"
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
                      "namespace": "north",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get CustomResourceDefinition.v1.apiextensions.k8s.io --all-namespaces --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "generation": 1,
                      "name": "cogs.example.com",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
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
                      "scope": "Cluster",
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
                          "kind": "Cog",
                          "listKind": "CogList",
                          "plural": "cogs",
                          "singular": "cog"
                      },
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-10>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-10>",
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
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "generation": 1,
                      "name": "gears.example.com",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-13>"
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
                              "lastTransitionTime": "<time-step-10>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-10>",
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
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "generation": 1,
                      "name": "rollouts.argoproj.io",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-14>"
                  },
                  "spec": {
                      "conversion": {
                          "strategy": "None"
                      },
                      "group": "argoproj.io",
                      "names": {
                          "kind": "Rollout",
                          "listKind": "RolloutList",
                          "plural": "rollouts",
                          "singular": "rollout"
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
                          "kind": "Rollout",
                          "listKind": "RolloutList",
                          "plural": "rollouts",
                          "singular": "rollout"
                      },
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-10>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-10>",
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
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get Gear.v1.example.com,Rollout.v1.argoproj.io --all-namespaces --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "name": "a",
                      "namespace": "north",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-6>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "name": "b",
                      "namespace": "north",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-15>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "name": "a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "name": "b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-16>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "name": "outdated",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "observedGeneration": 0,
                              "status": "True",
                              "type": "Ready"
                          },
                          {
                              "observedGeneration": 1,
                              "status": "True",
                              "type": "Other"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "name": "a",
                      "namespace": "south",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "name": "b",
                      "namespace": "south",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-17>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "name": "a",
                      "namespace": "west",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-8>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "argoproj.io/v1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "name": "no-step",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  },
                  "spec": {
                      "strategy": {
                          "canary": {
                              "steps": [
                                  {
                                      "pause": {}
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "phase": "Paused"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:ports": {
                                          "k:{\"port\":80,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:port": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "gets-balancer",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-18>"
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
                              "port": 80,
                              "protocol": "TCP",
                              "targetPort": 80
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
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:allocateLoadBalancerNodePorts": {},
                                      "f:ports": {
                                          "k:{\"port\":80,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:port": {}
                                          }
                                      },
                                      "f:type": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "loses-balancer",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-19>"
                  },
                  "spec": {
                      "allocateLoadBalancerNodePorts": false,
                      "clusterIP": "<cluster-ip-2>",
                      "clusterIPs": [
                          "<cluster-ip-2>"
                      ],
                      "externalTrafficPolicy": "Cluster",
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "port": 80,
                              "protocol": "TCP",
                              "targetPort": 80
                          }
                      ],
                      "sessionAffinity": "None",
                      "type": "LoadBalancer"
                  },
                  "status": {
                      "loadBalancer": {}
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
      diff -N -U1000000 <tmp>/LIVE-1/v1.Service.shop.gets-balancer <tmp>/MERGED-2/v1.Service.shop.gets-balancer
      --- <tmp>/LIVE-1/v1.Service.shop.gets-balancer
      +++ <tmp>/MERGED-2/v1.Service.shop.gets-balancer
      @@ -1,24 +1,26 @@
       apiVersion: v1
       kind: Service
       metadata:
         creationTimestamp: "<time-step-10>"
         name: gets-balancer
         namespace: shop
         resourceVersion: "<resource-version-18>"
         uid: <uid-18>
       spec:
      +  allocateLoadBalancerNodePorts: false
         clusterIP: <cluster-ip-1>
         clusterIPs:
         - <cluster-ip-1>
      +  externalTrafficPolicy: Cluster
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         ipFamilyPolicy: SingleStack
         ports:
         - port: 80
           protocol: TCP
           targetPort: 80
         sessionAffinity: None
      -  type: ClusterIP
      +  type: LoadBalancer
       status:
         loadBalancer: {}
      diff -N -U1000000 <tmp>/LIVE-1/v1.Service.shop.loses-balancer <tmp>/MERGED-2/v1.Service.shop.loses-balancer
      --- <tmp>/LIVE-1/v1.Service.shop.loses-balancer
      +++ <tmp>/MERGED-2/v1.Service.shop.loses-balancer
      @@ -1,26 +1,24 @@
       apiVersion: v1
       kind: Service
       metadata:
         creationTimestamp: "<time-step-10>"
         name: loses-balancer
         namespace: shop
         resourceVersion: "<resource-version-19>"
         uid: <uid-19>
       spec:
      -  allocateLoadBalancerNodePorts: false
         clusterIP: <cluster-ip-2>
         clusterIPs:
         - <cluster-ip-2>
      -  externalTrafficPolicy: Cluster
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         ipFamilyPolicy: SingleStack
         ports:
         - port: 80
           protocol: TCP
           targetPort: 80
         sessionAffinity: None
      -  type: LoadBalancer
      +  type: ClusterIP
       status:
         loadBalancer: {}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:ports": {
                                          "k:{\"port\":80,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:port": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "gets-balancer",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-18>"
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
                              "port": 80,
                              "protocol": "TCP",
                              "targetPort": 80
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
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:allocateLoadBalancerNodePorts": {},
                                      "f:ports": {
                                          "k:{\"port\":80,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:port": {}
                                          }
                                      },
                                      "f:type": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "loses-balancer",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-19>"
                  },
                  "spec": {
                      "allocateLoadBalancerNodePorts": false,
                      "clusterIP": "<cluster-ip-2>",
                      "clusterIPs": [
                          "<cluster-ip-2>"
                      ],
                      "externalTrafficPolicy": "Cluster",
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "port": 80,
                              "protocol": "TCP",
                              "targetPort": 80
                          }
                      ],
                      "sessionAffinity": "None",
                      "type": "LoadBalancer"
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
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-20>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      service/gets-balancer serverside-applied
      service/loses-balancer serverside-applied
  - run: kubectl get --ignore-not-found --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "name": "gets-balancer",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-18>"
                  },
                  "spec": {
                      "allocateLoadBalancerNodePorts": false,
                      "clusterIP": "<cluster-ip-1>",
                      "clusterIPs": [
                          "<cluster-ip-1>"
                      ],
                      "externalTrafficPolicy": "Cluster",
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "port": 80,
                              "protocol": "TCP",
                              "targetPort": 80
                          }
                      ],
                      "sessionAffinity": "None",
                      "type": "LoadBalancer"
                  },
                  "status": {
                      "loadBalancer": {}
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "name": "loses-balancer",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-19>"
                  },
                  "spec": {
                      "clusterIP": "<cluster-ip-2>",
                      "clusterIPs": [
                          "<cluster-ip-2>"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "port": 80,
                              "protocol": "TCP",
                              "targetPort": 80
                          }
                      ],
                      "sessionAffinity": "None",
                      "type": "ClusterIP"
                  },
                  "status": {
                      "loadBalancer": {}
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmap sluiceway-3ec5d707cf5593a6 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"not-pruned\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "stage-not-ready.yaml"
              },
              "creationTimestamp": "<time-step-11>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-3ec5d707cf5593a6",
              "namespace": "shop",
              "resourceVersion": "<resource-version-23>",
              "uid": "<uid-21>"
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
              "creationTimestamp": "<time-step-11>",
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
                      "time": "<time-step-11>"
                  }
              ],
              "name": "not-pruned",
              "namespace": "shop",
              "resourceVersion": "<resource-version-24>",
              "uid": "<uid-22>"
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
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"not-pruned\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "stage-not-ready.yaml"
                      },
                      "creationTimestamp": "<time-step-11>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-3ec5d707cf5593a6",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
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
    exit: 2
    stderr: &diff |
      error: resource mapping not found for name: "a" namespace: "" from "<set>": no matches for kind "Lever" in version "example.com/v1"
      ensure CRDs are installed first
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: &get-2 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"not-pruned\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "stage-not-ready.yaml"
                      },
                      "creationTimestamp": "<time-step-11>",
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
                              "time": "<time-step-11>"
                          }
                      ],
                      "name": "sluiceway-3ec5d707cf5593a6",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-21>"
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
                      "uid": "<uid-20>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
    stderr: *diff
  - run: kubectl create --dry-run=client --validate=false --namespace=shop --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "metadata": {
              "name": "kube-root-ca.crt",
              "namespace": "shop"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "kind": "Namespace",
          "metadata": {
              "creationTimestamp": "<time-step-0>",
              "labels": {
                  "kubernetes.io/metadata.name": "shop"
              },
              "managedFields": [
                  {
                      "apiVersion": "v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:metadata": {
                              "f:labels": {
                                  ".": {},
                                  "f:kubernetes.io/metadata.name": {}
                              }
                          }
                      },
                      "manager": "unknown",
                      "operation": "Update",
                      "time": "<time-step-0>"
                  }
              ],
              "name": "shop",
              "resourceVersion": "<resource-version-25>",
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
  - run: kubectl diff --server-side --namespace=shop -f <tmp>/part.yaml
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/apiextensions.k8s.io.v1.CustomResourceDefinition..levers.example.com <tmp>/MERGED-4/apiextensions.k8s.io.v1.CustomResourceDefinition..levers.example.com
      --- <tmp>/LIVE-3/apiextensions.k8s.io.v1.CustomResourceDefinition..levers.example.com
      +++ <tmp>/MERGED-4/apiextensions.k8s.io.v1.CustomResourceDefinition..levers.example.com
      @@ -0,0 +1,31 @@
      +apiVersion: apiextensions.k8s.io/v1
      +kind: CustomResourceDefinition
      +metadata:
      +  creationTimestamp: "<time-step-15>"
      +  generation: 1
      +  name: levers.example.com
      +  uid: <uid-24>
      +spec:
      +  conversion:
      +    strategy: None
      +  group: example.com
      +  names:
      +    kind: Lever
      +    listKind: LeverList
      +    plural: levers
      +    singular: gear
      +  scope: Namespaced
      +  versions:
      +  - name: v1
      +    schema:
      +      openAPIV3Schema:
      +        type: object
      +    served: true
      +    storage: true
      +status:
      +  acceptedNames:
      +    kind: ""
      +    plural: ""
      +  conditions: null
      +  storedVersions:
      +  - v1
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-3ec5d707cf5593a6 <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-3ec5d707cf5593a6
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-3ec5d707cf5593a6
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-3ec5d707cf5593a6
      @@ -1,15 +1,18 @@
       apiVersion: v1
       data:
         objects: |
      +    {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","name":"levers.example.com"}
      +    {"apiVersion":"example.com/v1","kind":"Lever","name":"a"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"not-pruned"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 4a9e46e02fffce28
           sluiceway.dev/stack: stage-not-ready.yaml
         creationTimestamp: "<time-step-11>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-3ec5d707cf5593a6
         namespace: shop
         resourceVersion: "<resource-version-23>"
         uid: <uid-21>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/part.yaml -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl annotate --local --output=name -f <set> none-
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      customresourcedefinition.apiextensions.k8s.io/levers.example.com
      lever.example.com/a
      configmap/sluiceway-3ec5d707cf5593a6
  - run: kubectl apply --server-side --namespace=shop -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      customresourcedefinition.apiextensions.k8s.io/levers.example.com serverside-applied
  - run: kubectl get --ignore-not-found --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "apiextensions.k8s.io/v1",
          "kind": "CustomResourceDefinition",
          "metadata": {
              "creationTimestamp": "<time-step-15>",
              "generation": 1,
              "name": "levers.example.com",
              "resourceVersion": "<resource-version-26>",
              "uid": "<uid-25>"
          },
          "spec": {
              "conversion": {
                  "strategy": "None"
              },
              "group": "example.com",
              "names": {
                  "kind": "Lever",
                  "listKind": "LeverList",
                  "plural": "levers",
                  "singular": "gear"
              },
              "scope": "Namespaced",
              "versions": [
                  {
                      "name": "v1",
                      "schema": {
                          "openAPIV3Schema": {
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
                  "kind": "Lever",
                  "listKind": "LeverList",
                  "plural": "levers"
              },
              "conditions": [
                  {
                      "lastTransitionTime": "<time-step-15>",
                      "message": "\"gear\" is already in use",
                      "reason": "SingularConflict",
                      "status": "False",
                      "type": "NamesAccepted"
                  },
                  {
                      "lastTransitionTime": "<time-step-15>",
                      "message": "not all names are accepted",
                      "reason": "NotAccepted",
                      "status": "False",
                      "type": "Established"
                  }
              ],
              "storedVersions": [
                  "v1"
              ]
          }
      }
  - run: kubectl diff --server-side -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-16>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "b",
                      "namespace": "north",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-15>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "b",
                      "namespace": "south",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-17>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Cog",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "a",
                      "resourceVersion": "<resource-version-27>",
                      "uid": "<uid-26>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Cog",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "b",
                      "resourceVersion": "<resource-version-28>",
                      "uid": "<uid-27>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Cog",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "c",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-28>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          }
                      ]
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
                      "namespace": "north",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get Cog.v1.example.com --all-namespaces --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Cog",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "name": "a",
                      "resourceVersion": "<resource-version-27>",
                      "uid": "<uid-26>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Cog",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "name": "b",
                      "resourceVersion": "<resource-version-28>",
                      "uid": "<uid-27>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Cog",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "name": "c",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-28>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          }
                      ]
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get Gear.v1.example.com --namespace=north --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "name": "a",
                      "namespace": "north",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-6>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "name": "b",
                      "namespace": "north",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-15>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          }
                      ]
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get Gear.v1.example.com --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "name": "a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "name": "b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-16>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "name": "outdated",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "observedGeneration": 0,
                              "status": "True",
                              "type": "Ready"
                          },
                          {
                              "observedGeneration": 1,
                              "status": "True",
                              "type": "Other"
                          }
                      ]
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get Gear.v1.example.com --namespace=south --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "name": "a",
                      "namespace": "south",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "name": "b",
                      "namespace": "south",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-17>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          }
                      ]
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmap sluiceway-19e27fffd398f72b --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl diff --server-side -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff-2 |
      Error from server (NotFound): namespaces "new" not found
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl create --dry-run=client --validate=false --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "metadata": {
              "name": "kube-root-ca.crt",
              "namespace": "default"
          }
      }
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl apply --server-side --dry-run=server --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *diff-2
  - run: kubectl diff --server-side -f <tmp>/part.yaml
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.default.sluiceway-19e27fffd398f72b <tmp>/MERGED-6/v1.ConfigMap.default.sluiceway-19e27fffd398f72b
      --- <tmp>/LIVE-5/v1.ConfigMap.default.sluiceway-19e27fffd398f72b
      +++ <tmp>/MERGED-6/v1.ConfigMap.default.sluiceway-19e27fffd398f72b
      @@ -0,0 +1,16 @@
      +apiVersion: v1
      +data:
      +  objects: |
      +    {"apiVersion":"v1","kind":"Namespace","name":"new"}
      +    {"apiVersion":"v1","kind":"ServiceAccount","namespace":"new","name":"a"}
      +kind: ConfigMap
      +metadata:
      +  annotations:
      +    sluiceway.dev/stack: webhook-down.yaml
      +  creationTimestamp: "<time-step-15>"
      +  labels:
      +    app.kubernetes.io/managed-by: sluiceway
      +  name: sluiceway-19e27fffd398f72b
      +  namespace: default
      +  resourceVersion: "<resource-version-30>"
      +  uid: <uid-29>
      diff -N -U1000000 <tmp>/LIVE-5/v1.Namespace..new <tmp>/MERGED-6/v1.Namespace..new
      --- <tmp>/LIVE-5/v1.Namespace..new
      +++ <tmp>/MERGED-6/v1.Namespace..new
      @@ -0,0 +1,13 @@
      +apiVersion: v1
      +kind: Namespace
      +metadata:
      +  creationTimestamp: "<time-step-15>"
      +  labels:
      +    kubernetes.io/metadata.name: new
      +  name: new
      +  uid: <uid-30>
      +spec:
      +  finalizers:
      +  - kubernetes
      +status:
      +  phase: Active
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <tmp>/part.yaml -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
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
                      "namespace": "default",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmap kube-root-ca.crt --namespace=default --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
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
              "resourceVersion": "<resource-version-2>",
              "uid": "<uid-2>"
          }
      }
  - run: kubectl apply --server-side -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      namespace/new serverside-applied
  - run: kubectl diff --server-side -f <tmp>/part.yaml
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff-3 |
      Error from server (InternalError): Internal error occurred: failed calling webhook "down.example.com": failed to call webhook: Post "https://missing.shop.svc:443/?timeout=10s": service "missing" not found
  - run: kubectl diff --server-side -f <tmp>/part.yaml
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: *diff-3
  - run: kubectl apply --server-side -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      configmap/sluiceway-19e27fffd398f72b serverside-applied
    stderr: *diff-3

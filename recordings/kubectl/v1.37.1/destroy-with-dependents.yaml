format: 2
scenario: destroy-with-dependents
description: A destroy deletes an owner together with its dependent, and keeps the namespace of its inventory.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.37.1, server: v1.37.2}
digest: sha256:c0e415019e7d22642f4da2fe8d999093edc9e484ecf08dafbf0a155bfd4ca029
scenario_digest: sha256:c7fd399decb1bdf18e408516c287c018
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
    main.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {a: b}}}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: owner}
        spec:
          replicas: 0
          paused: true
          selector: {matchLabels: {app: a}}
          template: {metadata: {labels: {app: a}}, spec: {containers: [{name: a, image: a}]}}
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: adopted, labels: {app: a}}
        spec:
          replicas: 0
          selector: {matchLabels: {app: a}}
          template: {metadata: {labels: {app: a}}, spec: {containers: [{name: a, image: a}]}}
    sluiceway.yaml: |
      stacks:
        - {path: main.yaml, tool: kubectl, options: {namespace: shop, prune: true}, destroy: true}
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
  - run: kubectl get configmap sluiceway-4a08726220629690 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"owner\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"adopted\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"shop\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "main.yaml"
              },
              "creationTimestamp": "<time-step-2>",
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
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "1"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:paused": {},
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
                                      "f:terminatingReplicas": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "owner",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "spec": {
                      "paused": true,
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "a"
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
                                  "app": "a"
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
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment is paused",
                              "reason": "DeploymentPaused",
                              "status": "Unknown",
                              "type": "Progressing"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          }
                      ],
                      "observedGeneration": 1,
                      "terminatingReplicas": 0
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "1"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 1,
                      "labels": {
                          "app": "a"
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
                                      },
                                      "f:ownerReferences": {
                                          ".": {},
                                          "k:{\"uid\":\"<uid-2>\"}": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:observedGeneration": {},
                                      "f:terminatingReplicas": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "adopted",
                      "namespace": "shop",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "blockOwnerDeletion": true,
                              "controller": true,
                              "kind": "Deployment",
                              "name": "owner",
                              "uid": "<uid-2>"
                          }
                      ],
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  },
                  "spec": {
                      "replicas": 0,
                      "selector": {
                          "matchLabels": {
                              "app": "a"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "a"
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
                      }
                  },
                  "status": {
                      "observedGeneration": 1,
                      "replicas": 0,
                      "terminatingReplicas": 0
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Namespace",
                  "metadata": {
                      "creationTimestamp": "<time-step-0>",
                      "labels": {
                          "a": "b",
                          "kubernetes.io/metadata.name": "shop"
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
                              "time": "<time-step-2>"
                          },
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
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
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
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"owner\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"adopted\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"shop\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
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
  - run: kubectl get configmap kube-root-ca.crt --namespace=shop --ignore-not-found --show-managed-fields --output=json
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
              "namespace": "shop",
              "resourceVersion": "<resource-version-5>",
              "uid": "<uid-5>"
          }
      }

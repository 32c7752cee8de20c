format: 2
scenario: prune-owners
description: Owners that left the manifests are kept for dependents that stay, and protect sees the claims and volumes that a delete takes along. The user ann may list neither pods nor anything outside the namespace but volumes.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:338b4aa52fbf4391b8d60b1870cdf4f36fcbf4d470fcac49d8363ce9f8b684d9
scenario_digest: sha256:5d7062d90cf74b45c14d6b40d29ebf5a
steps:
- preview: owners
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
    data.yaml: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
    owners.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Pod, metadata: {name: chain, labels: {app: chain}}, spec: &pod {schedulerName: nobody, automountServiceAccountToken: false, containers: [{name: a, image: a}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: drops-owner, labels: {app: drops}}, spec: *pod}
      - {apiVersion: v1, kind: Pod, metadata: {name: keeps-owner, labels: {app: keeps, new: a}, ownerReferences: &other [{apiVersion: example.com/v1, kind: Unknown, name: a, uid: other}]}, spec: *pod}
      - {apiVersion: v1, kind: Pod, metadata: {name: client-side-drops-owner, labels: {app: client-side-drops}}, spec: *pod}
      - {apiVersion: v1, kind: Pod, metadata: {name: client-side-keeps-owner, labels: {app: client-side-keeps}, ownerReferences: *other}, spec: *pod}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: listed-with-namespace}, data: {a: b}}
    renamed.yaml: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
    sluiceway.yaml: |
      formerRepositories: [octo-org/old-shop]
      stacks:
      - path: owners.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: data.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
        protect:
        - Secret
      - path: renamed.yaml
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
  - run: kubectl get configmap sluiceway-c7c0141c62a747ce --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"kept-owner-of-owner\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"kept-owner\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"listed-with-namespace\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ReplicationController\",\"name\":\"goes-second-of-client-side\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ReplicationController\",\"name\":\"goes-second-owner\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ReplicationController\",\"name\":\"kept-last-of-client-side\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ReplicationController\",\"name\":\"kept-last-owner\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "owners.yaml"
              },
              "creationTimestamp": "<time-step-7>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-c7c0141c62a747ce",
              "namespace": "shop",
              "resourceVersion": "<resource-version-1>",
              "uid": "<uid-1>"
          }
      }
  - run: kubectl get configmap sluiceway-611a58b2eda3f7a3 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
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
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:paused": {},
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
                              "time": "<time-step-7>"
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
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept-owner-of-owner",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "spec": {
                      "paused": true,
                      "progressDeadlineSeconds": 600,
                      "replicas": 1,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "chain"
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
                                  "app": "chain"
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
                              "lastTransitionTime": "<time-step-7>",
                              "lastUpdateTime": "<time-step-7>",
                              "message": "Deployment is paused",
                              "reason": "DeploymentPaused",
                              "status": "Unknown",
                              "type": "Progressing"
                          },
                          {
                              "lastTransitionTime": "<time-step-7>",
                              "lastUpdateTime": "<time-step-7>",
                              "message": "Deployment does not have minimum availability.",
                              "reason": "MinimumReplicasUnavailable",
                              "status": "False",
                              "type": "Available"
                          }
                      ],
                      "observedGeneration": 1,
                      "replicas": 1,
                      "unavailableReplicas": 1,
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "1"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "labels": {
                          "app": "chain"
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
                              "time": "<time-step-7>"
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
                              "time": "<time-step-7>"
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
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept-owner",
                      "namespace": "shop",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "blockOwnerDeletion": true,
                              "controller": true,
                              "kind": "Deployment",
                              "name": "kept-owner-of-owner",
                              "uid": "<uid-2>"
                          }
                      ],
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  },
                  "spec": {
                      "replicas": 1,
                      "selector": {
                          "matchLabels": {
                              "app": "chain"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "chain"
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
                      "fullyLabeledReplicas": 1,
                      "observedGeneration": 1,
                      "replicas": 1
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "ReplicationController",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "labels": {
                          "app": "client-side-keeps"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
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
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "v1",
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
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-second-of-client-side",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  },
                  "spec": {
                      "replicas": 1,
                      "selector": {
                          "app": "client-side-keeps"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "client-side-keeps"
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
                      "fullyLabeledReplicas": 1,
                      "observedGeneration": 1,
                      "replicas": 1
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "ReplicationController",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "labels": {
                          "app": "keeps"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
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
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "v1",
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
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-second-owner",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  },
                  "spec": {
                      "replicas": 1,
                      "selector": {
                          "app": "keeps"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "keeps"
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
                      "fullyLabeledReplicas": 1,
                      "observedGeneration": 1,
                      "replicas": 1
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "ReplicationController",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "labels": {
                          "app": "client-side-drops"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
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
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "v1",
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
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept-last-of-client-side",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-6>"
                  },
                  "spec": {
                      "replicas": 1,
                      "selector": {
                          "app": "client-side-drops"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "client-side-drops"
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
                      "fullyLabeledReplicas": 1,
                      "observedGeneration": 1,
                      "replicas": 1
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "ReplicationController",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "labels": {
                          "app": "drops"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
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
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "v1",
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
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept-last-owner",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  },
                  "spec": {
                      "replicas": 1,
                      "selector": {
                          "app": "drops"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "drops"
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
                      "fullyLabeledReplicas": 1,
                      "observedGeneration": 1,
                      "replicas": 1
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
          "data": {
              "a": "b"
          },
          "kind": "ConfigMap",
          "metadata": {
              "creationTimestamp": "<time-step-7>",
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
                      "time": "<time-step-7>"
                  }
              ],
              "name": "listed-with-namespace",
              "namespace": "shop",
              "resourceVersion": "<resource-version-8>",
              "uid": "<uid-8>"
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
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"name\":\"db\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Gear\",\"name\":\"may-own-anything\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "data.yaml"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-5b9137863dad3132",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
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
                          "sluiceway.dev/prune": "disabled",
                          "sluiceway.dev/stack": "renamed.yaml"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-ba8132f5ddefd98d",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"kept-owner-of-owner\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"kept-owner\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"listed-with-namespace\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ReplicationController\",\"name\":\"goes-second-of-client-side\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ReplicationController\",\"name\":\"goes-second-owner\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ReplicationController\",\"name\":\"kept-last-of-client-side\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ReplicationController\",\"name\":\"kept-last-owner\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "owners.yaml"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-c7c0141c62a747ce",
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
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-c7c0141c62a747ce <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-c7c0141c62a747ce
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-c7c0141c62a747ce
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-c7c0141c62a747ce
      @@ -1,21 +1,27 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"apps/v1","kind":"Deployment","name":"kept-owner-of-owner"}
           {"apiVersion":"apps/v1","kind":"ReplicaSet","name":"kept-owner"}
      -    {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"listed-with-namespace"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"listed-with-namespace"}
      +    {"apiVersion":"v1","kind":"Pod","name":"chain"}
      +    {"apiVersion":"v1","kind":"Pod","name":"client-side-drops-owner"}
      +    {"apiVersion":"v1","kind":"Pod","name":"client-side-keeps-owner"}
      +    {"apiVersion":"v1","kind":"Pod","name":"drops-owner"}
      +    {"apiVersion":"v1","kind":"Pod","name":"keeps-owner"}
           {"apiVersion":"v1","kind":"ReplicationController","name":"goes-second-of-client-side"}
           {"apiVersion":"v1","kind":"ReplicationController","name":"goes-second-owner"}
           {"apiVersion":"v1","kind":"ReplicationController","name":"kept-last-of-client-side"}
           {"apiVersion":"v1","kind":"ReplicationController","name":"kept-last-owner"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: b9d335051b697a86
           sluiceway.dev/stack: owners.yaml
         creationTimestamp: "<time-step-7>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-c7c0141c62a747ce
         namespace: shop
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
      diff -N -U1000000 <tmp>/LIVE-1/v1.Pod.shop.client-side-drops-owner <tmp>/MERGED-2/v1.Pod.shop.client-side-drops-owner
      --- <tmp>/LIVE-1/v1.Pod.shop.client-side-drops-owner
      +++ <tmp>/MERGED-2/v1.Pod.shop.client-side-drops-owner
      @@ -1,56 +1,56 @@
       apiVersion: v1
       kind: Pod
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"client-side-drops"},"name":"client-side-drops-owner","namespace":"shop","ownerReferences":[{"apiVersion":"example.com/v1","kind":"Unknown","name":"a","uid":"other"}]},"spec":{"automountServiceAccountToken":false,"containers":[{"image":"a","name":"a"}],"schedulerName":"nobody"}}
      +      {"apiVersion":"v1","kind":"Pod","metadata":{"labels":{"app":"client-side-drops"},"name":"client-side-drops-owner","namespace":"shop"},"spec":{"automountServiceAccountToken":false,"containers":[{"image":"a","name":"a"}],"schedulerName":"nobody"}}
         creationTimestamp: "<time-step-6>"
         generation: 1
         labels:
           app: client-side-drops
         name: client-side-drops-owner
         namespace: shop
         ownerReferences:
         - apiVersion: v1
           blockOwnerDeletion: true
           controller: true
           kind: ReplicationController
           name: kept-last-of-client-side
           uid: <uid-6>
         - apiVersion: example.com/v1
           kind: Unknown
           name: a
           uid: other
         resourceVersion: "<resource-version-11>"
         uid: <uid-11>
       spec:
         automountServiceAccountToken: false
         containers:
         - image: a
           imagePullPolicy: Always
           name: a
           resources: {}
           terminationMessagePath: /dev/termination-log
           terminationMessagePolicy: File
         dnsPolicy: ClusterFirst
         enableServiceLinks: true
         preemptionPolicy: PreemptLowerPriority
         priority: 0
         restartPolicy: Always
         schedulerName: nobody
         securityContext: {}
         serviceAccount: default
         serviceAccountName: default
         terminationGracePeriodSeconds: 30
         tolerations:
         - effect: NoExecute
           key: node.kubernetes.io/not-ready
           operator: Exists
           tolerationSeconds: 300
         - effect: NoExecute
           key: node.kubernetes.io/unreachable
           operator: Exists
           tolerationSeconds: 300
       status:
         phase: Pending
         qosClass: BestEffort
      diff -N -U1000000 <tmp>/LIVE-1/v1.Pod.shop.client-side-keeps-owner <tmp>/MERGED-2/v1.Pod.shop.client-side-keeps-owner
      --- <tmp>/LIVE-1/v1.Pod.shop.client-side-keeps-owner
      +++ <tmp>/MERGED-2/v1.Pod.shop.client-side-keeps-owner
      @@ -1,57 +1,57 @@
       apiVersion: v1
       kind: Pod
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"client-side-keeps","dropped":"a"},"name":"client-side-keeps-owner","namespace":"shop","ownerReferences":[{"apiVersion":"example.com/v1","kind":"Unknown","name":"a","uid":"other"}]},"spec":{"automountServiceAccountToken":false,"containers":[{"image":"a","name":"a"}],"schedulerName":"nobody"}}
      +      {"apiVersion":"v1","kind":"Pod","metadata":{"labels":{"app":"client-side-keeps"},"name":"client-side-keeps-owner","namespace":"shop","ownerReferences":[{"apiVersion":"example.com/v1","kind":"Unknown","name":"a","uid":"other"}]},"spec":{"automountServiceAccountToken":false,"containers":[{"image":"a","name":"a"}],"schedulerName":"nobody"}}
         creationTimestamp: "<time-step-6>"
         generation: 1
         labels:
           app: client-side-keeps
           dropped: a
         name: client-side-keeps-owner
         namespace: shop
         ownerReferences:
         - apiVersion: v1
           blockOwnerDeletion: true
           controller: true
           kind: ReplicationController
           name: goes-second-of-client-side
           uid: <uid-4>
         - apiVersion: example.com/v1
           kind: Unknown
           name: a
           uid: other
         resourceVersion: "<resource-version-12>"
         uid: <uid-12>
       spec:
         automountServiceAccountToken: false
         containers:
         - image: a
           imagePullPolicy: Always
           name: a
           resources: {}
           terminationMessagePath: /dev/termination-log
           terminationMessagePolicy: File
         dnsPolicy: ClusterFirst
         enableServiceLinks: true
         preemptionPolicy: PreemptLowerPriority
         priority: 0
         restartPolicy: Always
         schedulerName: nobody
         securityContext: {}
         serviceAccount: default
         serviceAccountName: default
         terminationGracePeriodSeconds: 30
         tolerations:
         - effect: NoExecute
           key: node.kubernetes.io/not-ready
           operator: Exists
           tolerationSeconds: 300
         - effect: NoExecute
           key: node.kubernetes.io/unreachable
           operator: Exists
           tolerationSeconds: 300
       status:
         phase: Pending
         qosClass: BestEffort
      diff -N -U1000000 <tmp>/LIVE-1/v1.Pod.shop.drops-owner <tmp>/MERGED-2/v1.Pod.shop.drops-owner
      --- <tmp>/LIVE-1/v1.Pod.shop.drops-owner
      +++ <tmp>/MERGED-2/v1.Pod.shop.drops-owner
      @@ -1,53 +1,49 @@
       apiVersion: v1
       kind: Pod
       metadata:
         creationTimestamp: "<time-step-5>"
         generation: 1
         labels:
           app: drops
         name: drops-owner
         namespace: shop
         ownerReferences:
         - apiVersion: v1
           blockOwnerDeletion: true
           controller: true
           kind: ReplicationController
           name: kept-last-owner
           uid: <uid-7>
      -  - apiVersion: example.com/v1
      -    kind: Unknown
      -    name: a
      -    uid: other
         resourceVersion: "<resource-version-13>"
         uid: <uid-13>
       spec:
         automountServiceAccountToken: false
         containers:
         - image: a
           imagePullPolicy: Always
           name: a
           resources: {}
           terminationMessagePath: /dev/termination-log
           terminationMessagePolicy: File
         dnsPolicy: ClusterFirst
         enableServiceLinks: true
         preemptionPolicy: PreemptLowerPriority
         priority: 0
         restartPolicy: Always
         schedulerName: nobody
         securityContext: {}
         serviceAccount: default
         serviceAccountName: default
         terminationGracePeriodSeconds: 30
         tolerations:
         - effect: NoExecute
           key: node.kubernetes.io/not-ready
           operator: Exists
           tolerationSeconds: 300
         - effect: NoExecute
           key: node.kubernetes.io/unreachable
           operator: Exists
           tolerationSeconds: 300
       status:
         phase: Pending
         qosClass: BestEffort
      diff -N -U1000000 <tmp>/LIVE-1/v1.Pod.shop.keeps-owner <tmp>/MERGED-2/v1.Pod.shop.keeps-owner
      --- <tmp>/LIVE-1/v1.Pod.shop.keeps-owner
      +++ <tmp>/MERGED-2/v1.Pod.shop.keeps-owner
      @@ -1,53 +1,54 @@
       apiVersion: v1
       kind: Pod
       metadata:
         creationTimestamp: "<time-step-5>"
         generation: 1
         labels:
           app: keeps
      +    new: a
         name: keeps-owner
         namespace: shop
         ownerReferences:
         - apiVersion: v1
           blockOwnerDeletion: true
           controller: true
           kind: ReplicationController
           name: goes-second-owner
           uid: <uid-5>
         - apiVersion: example.com/v1
           kind: Unknown
           name: a
           uid: other
         resourceVersion: "<resource-version-14>"
         uid: <uid-14>
       spec:
         automountServiceAccountToken: false
         containers:
         - image: a
           imagePullPolicy: Always
           name: a
           resources: {}
           terminationMessagePath: /dev/termination-log
           terminationMessagePolicy: File
         dnsPolicy: ClusterFirst
         enableServiceLinks: true
         preemptionPolicy: PreemptLowerPriority
         priority: 0
         restartPolicy: Always
         schedulerName: nobody
         securityContext: {}
         serviceAccount: default
         serviceAccountName: default
         terminationGracePeriodSeconds: 30
         tolerations:
         - effect: NoExecute
           key: node.kubernetes.io/not-ready
           operator: Exists
           tolerationSeconds: 300
         - effect: NoExecute
           key: node.kubernetes.io/unreachable
           operator: Exists
           tolerationSeconds: 300
       status:
         phase: Pending
         qosClass: BestEffort
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "generation": 1,
                      "labels": {
                          "app": "chain"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:app": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:automountServiceAccountToken": {},
                                      "f:containers": {
                                          "k:{\"name\":\"a\"}": {
                                              ".": {},
                                              "f:image": {},
                                              "f:name": {}
                                          }
                                      },
                                      "f:schedulerName": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:ownerReferences": {
                                          ".": {},
                                          "k:{\"uid\":\"<uid-3>\"}": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "chain",
                      "namespace": "shop",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "blockOwnerDeletion": true,
                              "controller": true,
                              "kind": "ReplicaSet",
                              "name": "kept-owner",
                              "uid": "<uid-3>"
                          }
                      ],
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-15>"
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
                      "creationTimestamp": "<time-step-5>",
                      "generation": 1,
                      "labels": {
                          "app": "drops"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:app": {}
                                      },
                                      "f:ownerReferences": {
                                          "k:{\"uid\":\"other\"}": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:automountServiceAccountToken": {},
                                      "f:containers": {
                                          "k:{\"name\":\"a\"}": {
                                              ".": {},
                                              "f:image": {},
                                              "f:name": {}
                                          }
                                      },
                                      "f:schedulerName": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:ownerReferences": {
                                          "k:{\"uid\":\"<uid-7>\"}": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "drops-owner",
                      "namespace": "shop",
                      "ownerReferences": [
                          {
                              "apiVersion": "v1",
                              "blockOwnerDeletion": true,
                              "controller": true,
                              "kind": "ReplicationController",
                              "name": "kept-last-owner",
                              "uid": "<uid-7>"
                          },
                          {
                              "apiVersion": "example.com/v1",
                              "kind": "Unknown",
                              "name": "a",
                              "uid": "other"
                          }
                      ],
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-13>"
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
                      "creationTimestamp": "<time-step-5>",
                      "generation": 1,
                      "labels": {
                          "app": "keeps"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:app": {}
                                      },
                                      "f:ownerReferences": {
                                          "k:{\"uid\":\"other\"}": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:automountServiceAccountToken": {},
                                      "f:containers": {
                                          "k:{\"name\":\"a\"}": {
                                              ".": {},
                                              "f:image": {},
                                              "f:name": {}
                                          }
                                      },
                                      "f:schedulerName": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:ownerReferences": {
                                          "k:{\"uid\":\"<uid-5>\"}": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "keeps-owner",
                      "namespace": "shop",
                      "ownerReferences": [
                          {
                              "apiVersion": "v1",
                              "blockOwnerDeletion": true,
                              "controller": true,
                              "kind": "ReplicationController",
                              "name": "goes-second-owner",
                              "uid": "<uid-5>"
                          },
                          {
                              "apiVersion": "example.com/v1",
                              "kind": "Unknown",
                              "name": "a",
                              "uid": "other"
                          }
                      ],
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-14>"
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
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":{\"annotations\":{},\"labels\":{\"app\":\"client-side-drops\"},\"name\":\"client-side-drops-owner\",\"namespace\":\"shop\",\"ownerReferences\":[{\"apiVersion\":\"example.com/v1\",\"kind\":\"Unknown\",\"name\":\"a\",\"uid\":\"other\"}]},\"spec\":{\"automountServiceAccountToken\":false,\"containers\":[{\"image\":\"a\",\"name\":\"a\"}],\"schedulerName\":\"nobody\"}}\n"
                      },
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "labels": {
                          "app": "client-side-drops"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      },
                                      "f:labels": {
                                          ".": {},
                                          "f:app": {}
                                      },
                                      "f:ownerReferences": {
                                          ".": {},
                                          "k:{\"uid\":\"other\"}": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:automountServiceAccountToken": {},
                                      "f:containers": {
                                          "k:{\"name\":\"a\"}": {
                                              ".": {},
                                              "f:image": {},
                                              "f:imagePullPolicy": {},
                                              "f:name": {},
                                              "f:resources": {},
                                              "f:terminationMessagePath": {},
                                              "f:terminationMessagePolicy": {}
                                          }
                                      },
                                      "f:dnsPolicy": {},
                                      "f:enableServiceLinks": {},
                                      "f:restartPolicy": {},
                                      "f:schedulerName": {},
                                      "f:securityContext": {},
                                      "f:terminationGracePeriodSeconds": {}
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-6>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:ownerReferences": {
                                          "k:{\"uid\":\"<uid-6>\"}": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "client-side-drops-owner",
                      "namespace": "shop",
                      "ownerReferences": [
                          {
                              "apiVersion": "v1",
                              "blockOwnerDeletion": true,
                              "controller": true,
                              "kind": "ReplicationController",
                              "name": "kept-last-of-client-side",
                              "uid": "<uid-6>"
                          },
                          {
                              "apiVersion": "example.com/v1",
                              "kind": "Unknown",
                              "name": "a",
                              "uid": "other"
                          }
                      ],
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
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
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":{\"annotations\":{},\"labels\":{\"app\":\"client-side-keeps\",\"dropped\":\"a\"},\"name\":\"client-side-keeps-owner\",\"namespace\":\"shop\",\"ownerReferences\":[{\"apiVersion\":\"example.com/v1\",\"kind\":\"Unknown\",\"name\":\"a\",\"uid\":\"other\"}]},\"spec\":{\"automountServiceAccountToken\":false,\"containers\":[{\"image\":\"a\",\"name\":\"a\"}],\"schedulerName\":\"nobody\"}}\n"
                      },
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "labels": {
                          "app": "client-side-keeps",
                          "dropped": "a"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      },
                                      "f:labels": {
                                          ".": {},
                                          "f:app": {},
                                          "f:dropped": {}
                                      },
                                      "f:ownerReferences": {
                                          ".": {},
                                          "k:{\"uid\":\"other\"}": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:automountServiceAccountToken": {},
                                      "f:containers": {
                                          "k:{\"name\":\"a\"}": {
                                              ".": {},
                                              "f:image": {},
                                              "f:imagePullPolicy": {},
                                              "f:name": {},
                                              "f:resources": {},
                                              "f:terminationMessagePath": {},
                                              "f:terminationMessagePolicy": {}
                                          }
                                      },
                                      "f:dnsPolicy": {},
                                      "f:enableServiceLinks": {},
                                      "f:restartPolicy": {},
                                      "f:schedulerName": {},
                                      "f:securityContext": {},
                                      "f:terminationGracePeriodSeconds": {}
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-6>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:ownerReferences": {
                                          "k:{\"uid\":\"<uid-4>\"}": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "client-side-keeps-owner",
                      "namespace": "shop",
                      "ownerReferences": [
                          {
                              "apiVersion": "v1",
                              "blockOwnerDeletion": true,
                              "controller": true,
                              "kind": "ReplicationController",
                              "name": "goes-second-of-client-side",
                              "uid": "<uid-4>"
                          },
                          {
                              "apiVersion": "example.com/v1",
                              "kind": "Unknown",
                              "name": "a",
                              "uid": "other"
                          }
                      ],
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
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
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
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
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "listed-with-namespace",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-8>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"kept-owner-of-owner\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"kept-owner\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"listed-with-namespace\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ReplicationController\",\"name\":\"goes-second-of-client-side\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ReplicationController\",\"name\":\"goes-second-owner\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ReplicationController\",\"name\":\"kept-last-of-client-side\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ReplicationController\",\"name\":\"kept-last-owner\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "owners.yaml"
                      },
                      "creationTimestamp": "<time-step-7>",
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
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "sluiceway-c7c0141c62a747ce",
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
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-16>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --output=json -f <tmp>/probe.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "kind": "Pod",
          "metadata": {
              "creationTimestamp": "<time-step-12>",
              "generation": 1,
              "labels": {
                  "app": "client-side-drops"
              },
              "name": "sluiceway-probe-0",
              "namespace": "shop",
              "uid": "<uid-17>"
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
- preview: data
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-5b9137863dad3132 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"name\":\"db\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Gear\",\"name\":\"may-own-anything\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "data.yaml"
              },
              "creationTimestamp": "<time-step-7>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-5b9137863dad3132",
              "namespace": "shop",
              "resourceVersion": "<resource-version-9>",
              "uid": "<uid-9>"
          }
      }
  - run: kubectl get configmap sluiceway-5dd424efcf84aa9d --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:ordinals": {
                                          "f:start": {}
                                      },
                                      "f:persistentVolumeClaimRetentionPolicy": {
                                          "f:whenDeleted": {}
                                      },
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
                                              },
                                              "f:serviceAccountName": {}
                                          }
                                      },
                                      "f:volumeClaimTemplates": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:collisionCount": {},
                                      "f:currentRevision": {},
                                      "f:observedGeneration": {},
                                      "f:updateRevision": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "db",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-18>"
                  },
                  "spec": {
                      "ordinals": {
                          "start": 1
                      },
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Delete",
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
                              "serviceAccount": "missing",
                              "serviceAccountName": "missing",
                              "terminationGracePeriodSeconds": 30
                          }
                      },
                      "updateStrategy": {
                          "rollingUpdate": {
                              "partition": 0
                          },
                          "type": "RollingUpdate"
                      },
                      "volumeClaimTemplates": [
                          {
                              "apiVersion": "v1",
                              "kind": "PersistentVolumeClaim",
                              "metadata": {
                                  "name": "data"
                              },
                              "spec": {
                                  "accessModes": [
                                      "ReadWriteOnce"
                                  ],
                                  "resources": {
                                      "requests": {
                                          "storage": "1Mi"
                                      }
                                  },
                                  "volumeMode": "Filesystem"
                              },
                              "status": {
                                  "phase": "Pending"
                              }
                          }
                      ]
                  },
                  "status": {
                      "availableReplicas": 0,
                      "collisionCount": 0,
                      "currentRevision": "db-54bbbf6594",
                      "observedGeneration": 1,
                      "replicas": 0,
                      "updateRevision": "db-54bbbf6594"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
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
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "may-own-anything",
                      "resourceVersion": "<resource-version-18>",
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
    stdout: &get-2 |
      {
          "apiVersion": "v1",
          "items": [],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
    stderr: &get-3 |
      Error from server (Forbidden): configmaps is forbidden: User "ann" cannot list resource "configmaps" in API group "" in the namespace "shop"
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-5b9137863dad3132 <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-5b9137863dad3132
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-5b9137863dad3132
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-5b9137863dad3132
      @@ -1,16 +1,18 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"apps/v1","kind":"StatefulSet","name":"db"}
           {"apiVersion":"example.com/v1","kind":"Gear","name":"may-own-anything"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 2488b85cc40836bc
           sluiceway.dev/stack: data.yaml
         creationTimestamp: "<time-step-7>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-5b9137863dad3132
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
                      "creationTimestamp": "<time-step-7>",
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
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-20>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"name\":\"db\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Gear\",\"name\":\"may-own-anything\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "data.yaml"
                      },
                      "creationTimestamp": "<time-step-7>",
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
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "sluiceway-5b9137863dad3132",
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
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-16>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get PersistentVolumeClaim.v1. --namespace=shop --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "name": "data-db-0",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-21>"
                  },
                  "spec": {
                      "accessModes": [
                          "ReadWriteOnce"
                      ],
                      "resources": {
                          "requests": {
                              "storage": "1Mi"
                          }
                      },
                      "storageClassName": "none",
                      "volumeMode": "Filesystem"
                  },
                  "status": {
                      "phase": "Pending"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "name": "data-db-1",
                      "namespace": "shop",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "blockOwnerDeletion": true,
                              "controller": true,
                              "kind": "StatefulSet",
                              "name": "db",
                              "uid": "<uid-18>"
                          }
                      ],
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-22>"
                  },
                  "spec": {
                      "accessModes": [
                          "ReadWriteOnce"
                      ],
                      "resources": {
                          "requests": {
                              "storage": "1Mi"
                          }
                      },
                      "storageClassName": "none",
                      "volumeMode": "Filesystem",
                      "volumeName": "retained"
                  },
                  "status": {
                      "phase": "Pending"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "name": "data-db-2",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-23>"
                  },
                  "spec": {
                      "accessModes": [
                          "ReadWriteOnce"
                      ],
                      "resources": {
                          "requests": {
                              "storage": "1Mi"
                          }
                      },
                      "storageClassName": "none",
                      "volumeMode": "Filesystem",
                      "volumeName": "deleted"
                  },
                  "status": {
                      "phase": "Pending"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "name": "data-db-2-copy",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-24>"
                  },
                  "spec": {
                      "accessModes": [
                          "ReadWriteOnce"
                      ],
                      "resources": {
                          "requests": {
                              "storage": "1Mi"
                          }
                      },
                      "storageClassName": "none",
                      "volumeMode": "Filesystem"
                  },
                  "status": {
                      "phase": "Pending"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "name": "data-db-3",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-25>"
                  },
                  "spec": {
                      "accessModes": [
                          "ReadWriteOnce"
                      ],
                      "resources": {
                          "requests": {
                              "storage": "1Mi"
                          }
                      },
                      "storageClassName": "none",
                      "volumeMode": "Filesystem"
                  },
                  "status": {
                      "phase": "Pending"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get Secret.v1.,ConfigMap.v1.,Service.v1.,StatefulSet.v1.apps,Deployment.v1.apps --namespace=shop --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: |
      Error from server (Forbidden): secrets is forbidden: User "ann" cannot list resource "secrets" in API group "" in the namespace "shop"
      Error from server (Forbidden): configmaps is forbidden: User "ann" cannot list resource "configmaps" in API group "" in the namespace "shop"
      Error from server (Forbidden): services is forbidden: User "ann" cannot list resource "services" in API group "" in the namespace "shop"
      Error from server (Forbidden): statefulsets.apps is forbidden: User "ann" cannot list resource "statefulsets" in API group "apps" in the namespace "shop"
      Error from server (Forbidden): deployments.apps is forbidden: User "ann" cannot list resource "deployments" in API group "apps" in the namespace "shop"
  - run: kubectl get Secret.v1.,ConfigMap.v1. --namespace=shop --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: |
      Error from server (Forbidden): secrets is forbidden: User "ann" cannot list resource "secrets" in API group "" in the namespace "shop"
      Error from server (Forbidden): configmaps is forbidden: User "ann" cannot list resource "configmaps" in API group "" in the namespace "shop"
  - run: kubectl get Secret.v1. --namespace=shop --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: |
      Error from server (Forbidden): secrets is forbidden: User "ann" cannot list resource "secrets" in API group "" in the namespace "shop"
  - run: kubectl get ConfigMap.v1. --namespace=shop --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: *get-3
  - run: kubectl get Service.v1.,StatefulSet.v1.apps,Deployment.v1.apps --namespace=shop --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: |
      Error from server (Forbidden): services is forbidden: User "ann" cannot list resource "services" in API group "" in the namespace "shop"
      Error from server (Forbidden): statefulsets.apps is forbidden: User "ann" cannot list resource "statefulsets" in API group "apps" in the namespace "shop"
      Error from server (Forbidden): deployments.apps is forbidden: User "ann" cannot list resource "deployments" in API group "apps" in the namespace "shop"
  - run: kubectl get Service.v1. --namespace=shop --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: |
      Error from server (Forbidden): services is forbidden: User "ann" cannot list resource "services" in API group "" in the namespace "shop"
  - run: kubectl get StatefulSet.v1.apps,Deployment.v1.apps --namespace=shop --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: |
      Error from server (Forbidden): statefulsets.apps is forbidden: User "ann" cannot list resource "statefulsets" in API group "apps" in the namespace "shop"
      Error from server (Forbidden): deployments.apps is forbidden: User "ann" cannot list resource "deployments" in API group "apps" in the namespace "shop"
  - run: kubectl get StatefulSet.v1.apps --namespace=shop --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: |
      Error from server (Forbidden): statefulsets.apps is forbidden: User "ann" cannot list resource "statefulsets" in API group "apps" in the namespace "shop"
  - run: kubectl get Deployment.v1.apps --namespace=shop --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: |
      Error from server (Forbidden): deployments.apps is forbidden: User "ann" cannot list resource "deployments" in API group "apps" in the namespace "shop"
  - run: kubectl get PersistentVolume.v1. --all-namespaces --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolume",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "finalizers": [
                          "kubernetes.io/pv-protection"
                      ],
                      "name": "deleted",
                      "resourceVersion": "<resource-version-25>",
                      "uid": "<uid-26>"
                  },
                  "spec": {
                      "accessModes": [
                          "ReadWriteOnce"
                      ],
                      "capacity": {
                          "storage": "1Mi"
                      },
                      "hostPath": {
                          "path": "/tmp/a",
                          "type": ""
                      },
                      "persistentVolumeReclaimPolicy": "Delete",
                      "volumeMode": "Filesystem"
                  },
                  "status": {
                      "lastPhaseTransitionTime": "<time-step-5>",
                      "phase": "Available"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolume",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "finalizers": [
                          "kubernetes.io/pv-protection"
                      ],
                      "name": "retained",
                      "resourceVersion": "<resource-version-26>",
                      "uid": "<uid-27>"
                  },
                  "spec": {
                      "accessModes": [
                          "ReadWriteOnce"
                      ],
                      "capacity": {
                          "storage": "1Mi"
                      },
                      "hostPath": {
                          "path": "/tmp/a",
                          "type": ""
                      },
                      "persistentVolumeReclaimPolicy": "Retain",
                      "volumeMode": "Filesystem"
                  },
                  "status": {
                      "lastPhaseTransitionTime": "<time-step-5>",
                      "phase": "Available"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get PersistentVolumeClaim.v1.,Secret.v1.,ConfigMap.v1.,Service.v1.,StatefulSet.v1.apps,Deployment.v1.apps,Namespace.v1. --all-namespaces --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: |
      Error from server (Forbidden): persistentvolumeclaims is forbidden: User "ann" cannot list resource "persistentvolumeclaims" in API group "" at the cluster scope
      Error from server (Forbidden): secrets is forbidden: User "ann" cannot list resource "secrets" in API group "" at the cluster scope
      Error from server (Forbidden): configmaps is forbidden: User "ann" cannot list resource "configmaps" in API group "" at the cluster scope
      Error from server (Forbidden): services is forbidden: User "ann" cannot list resource "services" in API group "" at the cluster scope
      Error from server (Forbidden): statefulsets.apps is forbidden: User "ann" cannot list resource "statefulsets" in API group "apps" at the cluster scope
      Error from server (Forbidden): deployments.apps is forbidden: User "ann" cannot list resource "deployments" in API group "apps" at the cluster scope
      Error from server (Forbidden): namespaces is forbidden: User "ann" cannot list resource "namespaces" in API group "" at the cluster scope
  - run: kubectl get PersistentVolumeClaim.v1.,Secret.v1.,ConfigMap.v1. --all-namespaces --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: |
      Error from server (Forbidden): persistentvolumeclaims is forbidden: User "ann" cannot list resource "persistentvolumeclaims" in API group "" at the cluster scope
      Error from server (Forbidden): secrets is forbidden: User "ann" cannot list resource "secrets" in API group "" at the cluster scope
      Error from server (Forbidden): configmaps is forbidden: User "ann" cannot list resource "configmaps" in API group "" at the cluster scope
  - run: kubectl get PersistentVolumeClaim.v1. --all-namespaces --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: |
      Error from server (Forbidden): persistentvolumeclaims is forbidden: User "ann" cannot list resource "persistentvolumeclaims" in API group "" at the cluster scope
  - run: kubectl get Secret.v1.,ConfigMap.v1. --all-namespaces --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: |
      Error from server (Forbidden): secrets is forbidden: User "ann" cannot list resource "secrets" in API group "" at the cluster scope
      Error from server (Forbidden): configmaps is forbidden: User "ann" cannot list resource "configmaps" in API group "" at the cluster scope
  - run: kubectl get Secret.v1. --all-namespaces --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: |
      Error from server (Forbidden): secrets is forbidden: User "ann" cannot list resource "secrets" in API group "" at the cluster scope
  - run: kubectl get ConfigMap.v1. --all-namespaces --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: |
      Error from server (Forbidden): configmaps is forbidden: User "ann" cannot list resource "configmaps" in API group "" at the cluster scope
  - run: kubectl get Service.v1.,StatefulSet.v1.apps,Deployment.v1.apps,Namespace.v1. --all-namespaces --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: |
      Error from server (Forbidden): services is forbidden: User "ann" cannot list resource "services" in API group "" at the cluster scope
      Error from server (Forbidden): statefulsets.apps is forbidden: User "ann" cannot list resource "statefulsets" in API group "apps" at the cluster scope
      Error from server (Forbidden): deployments.apps is forbidden: User "ann" cannot list resource "deployments" in API group "apps" at the cluster scope
      Error from server (Forbidden): namespaces is forbidden: User "ann" cannot list resource "namespaces" in API group "" at the cluster scope
  - run: kubectl get Service.v1.,StatefulSet.v1.apps --all-namespaces --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: |
      Error from server (Forbidden): services is forbidden: User "ann" cannot list resource "services" in API group "" at the cluster scope
      Error from server (Forbidden): statefulsets.apps is forbidden: User "ann" cannot list resource "statefulsets" in API group "apps" at the cluster scope
  - run: kubectl get Service.v1. --all-namespaces --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: |
      Error from server (Forbidden): services is forbidden: User "ann" cannot list resource "services" in API group "" at the cluster scope
  - run: kubectl get StatefulSet.v1.apps --all-namespaces --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: |
      Error from server (Forbidden): statefulsets.apps is forbidden: User "ann" cannot list resource "statefulsets" in API group "apps" at the cluster scope
  - run: kubectl get Deployment.v1.apps,Namespace.v1. --all-namespaces --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: |
      Error from server (Forbidden): deployments.apps is forbidden: User "ann" cannot list resource "deployments" in API group "apps" at the cluster scope
      Error from server (Forbidden): namespaces is forbidden: User "ann" cannot list resource "namespaces" in API group "" at the cluster scope
  - run: kubectl get Deployment.v1.apps --all-namespaces --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: |
      Error from server (Forbidden): deployments.apps is forbidden: User "ann" cannot list resource "deployments" in API group "apps" at the cluster scope
  - run: kubectl get Namespace.v1. --all-namespaces --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: |
      Error from server (Forbidden): namespaces is forbidden: User "ann" cannot list resource "namespaces" in API group "" at the cluster scope
- preview: renamed
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-da006795057bf99f --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmap sluiceway-ba8132f5ddefd98d --namespace=shop --ignore-not-found --output=json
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
                  "sluiceway.dev/prune": "disabled",
                  "sluiceway.dev/stack": "renamed.yaml"
              },
              "creationTimestamp": "<time-step-7>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-ba8132f5ddefd98d",
              "namespace": "shop",
              "resourceVersion": "<resource-version-10>",
              "uid": "<uid-10>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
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
                  "sluiceway.dev/prune": "disabled",
                  "sluiceway.dev/stack": "renamed.yaml"
              },
              "creationTimestamp": "<time-step-7>",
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
                                  "f:sluiceway.dev/prune": {},
                                  "f:sluiceway.dev/stack": {}
                              },
                              "f:labels": {
                                  "f:app.kubernetes.io/managed-by": {}
                              }
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-7>"
                  }
              ],
              "name": "sluiceway-ba8132f5ddefd98d",
              "namespace": "shop",
              "resourceVersion": "<resource-version-10>",
              "uid": "<uid-10>"
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.sluiceway-da006795057bf99f <tmp>/MERGED-6/v1.ConfigMap.shop.sluiceway-da006795057bf99f
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.sluiceway-da006795057bf99f
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.sluiceway-da006795057bf99f
      @@ -0,0 +1,16 @@
      +apiVersion: v1
      +data:
      +  objects: |
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"sluiceway-ba8132f5ddefd98d"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
      +kind: ConfigMap
      +metadata:
      +  annotations:
      +    sluiceway.dev/stack: renamed.yaml
      +  creationTimestamp: "<time-step-14>"
      +  labels:
      +    app.kubernetes.io/managed-by: sluiceway
      +  name: sluiceway-da006795057bf99f
      +  namespace: shop
      +  resourceVersion: "<resource-version-27>"
      +  uid: <uid-28>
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
                      "creationTimestamp": "<time-step-7>",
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
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "stays",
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
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-16>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }

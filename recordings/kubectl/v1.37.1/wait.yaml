format: 2
scenario: wait
description: A stack that waits rolls out another image, and prunes after that. In sync, it looks whether the pods run.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.37.1, server: v1.37.2}
digest: sha256:cdbe7c5425e7cc3548e05e7b97d38cd21a69e70ec9b46f819408546114566742
steps:
- deploy: in-sync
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
      - path: app
        tool: kubectl
        options:
          namespace: shop
          prune: true
          wait: true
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
  - run: kubectl get configmap sluiceway-ce35b6d30de45ca1 --namespace=shop --ignore-not-found --output=json
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"web\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"settings\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"credentials\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"web\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "app"
              },
              "creationTimestamp": "<time-step-1>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-ce35b6d30de45ca1",
              "namespace": "shop",
              "resourceVersion": "<resource-version-1>",
              "uid": "<uid-1>"
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/app
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "password": "Q0FOQVJZLWNyZWRlbnRpYWxzLXBhc3N3b3Jk",
                      "token": "Q0FOQVJZLWNyZWRlbnRpYWxzLXRva2Vu"
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-1>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:password": {},
                                      "f:token": {}
                                  },
                                  "f:type": {}
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-1>"
                          }
                      ],
                      "name": "credentials",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "annotations": {
                          "example.com/note": "CANARY-service-note"
                      },
                      "creationTimestamp": "<time-step-1>",
                      "labels": {
                          "app.kubernetes.io/name": "web"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:example.com/note": {}
                                      },
                                      "f:labels": {
                                          "f:app.kubernetes.io/name": {}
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
                              "time": "<time-step-1>"
                          }
                      ],
                      "name": "web",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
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
                          "app.kubernetes.io/name": "web"
                      },
                      "sessionAffinity": "None",
                      "type": "ClusterIP"
                  },
                  "status": {
                      "loadBalancer": {}
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "greeting": "hello from CANARY-settings-greeting",
                      "log-level": "info",
                      "page.html": "\u003ch1\u003eCANARY-settings-page\u003c/h1\u003e\n\u003cp\u003eA value of several lines.\u003c/p\u003e\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-1>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:greeting": {},
                                      "f:log-level": {},
                                      "f:page.html": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-1>"
                          }
                      ],
                      "name": "settings",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "1"
                      },
                      "creationTimestamp": "<time-step-1>",
                      "generation": 1,
                      "labels": {
                          "app.kubernetes.io/name": "web"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:app.kubernetes.io/name": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app.kubernetes.io/name": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"BANNER\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"GREETING\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:valueFrom": {
                                                                  "f:configMapKeyRef": {}
                                                              }
                                                          },
                                                          "k:{\"name\":\"PASSWORD\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:valueFrom": {
                                                                  "f:secretKeyRef": {}
                                                              }
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:resources": {
                                                          "f:requests": {
                                                              "f:cpu": {},
                                                              "f:memory": {}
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
                              "time": "<time-step-1>"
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
                                      "f:availableReplicas": {},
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
                                      "f:readyReplicas": {},
                                      "f:replicas": {},
                                      "f:terminatingReplicas": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-1>"
                          }
                      ],
                      "name": "web",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 2,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app.kubernetes.io/name": "web"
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
                                  "app.kubernetes.io/name": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "env": [
                                          {
                                              "name": "GREETING",
                                              "valueFrom": {
                                                  "configMapKeyRef": {
                                                      "key": "greeting",
                                                      "name": "settings"
                                                  }
                                              }
                                          },
                                          {
                                              "name": "BANNER",
                                              "value": "CANARY-web-banner"
                                          },
                                          {
                                              "name": "PASSWORD",
                                              "valueFrom": {
                                                  "secretKeyRef": {
                                                      "key": "password",
                                                      "name": "credentials"
                                                  }
                                              }
                                          }
                                      ],
                                      "image": "docker.io/library/nginx:1.29.1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "ports": [
                                          {
                                              "containerPort": 80,
                                              "name": "http",
                                              "protocol": "TCP"
                                          }
                                      ],
                                      "resources": {
                                          "requests": {
                                              "cpu": "50m",
                                              "memory": "64Mi"
                                          }
                                      },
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
                      "availableReplicas": 2,
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-1>",
                              "lastUpdateTime": "<time-step-1>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-1>",
                              "lastUpdateTime": "<time-step-1>",
                              "message": "ReplicaSet \"web-78bf8967bf\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 1,
                      "readyReplicas": 2,
                      "replicas": 2,
                      "terminatingReplicas": 0,
                      "updatedReplicas": 2
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"web\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"settings\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"credentials\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"web\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "app"
                      },
                      "creationTimestamp": "<time-step-1>",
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
                              "time": "<time-step-1>"
                          }
                      ],
                      "name": "sluiceway-ce35b6d30de45ca1",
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
  - run: kubectl get --ignore-not-found --output=json -f <tmp>/alone.yaml
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "metadata": {
              "annotations": {
                  "deployment.kubernetes.io/revision": "1"
              },
              "creationTimestamp": "<time-step-1>",
              "generation": 1,
              "labels": {
                  "app.kubernetes.io/name": "web"
              },
              "name": "web",
              "namespace": "shop",
              "resourceVersion": "<resource-version-5>",
              "uid": "<uid-5>"
          },
          "spec": {
              "progressDeadlineSeconds": 600,
              "replicas": 2,
              "revisionHistoryLimit": 10,
              "selector": {
                  "matchLabels": {
                      "app.kubernetes.io/name": "web"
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
                          "app.kubernetes.io/name": "web"
                      }
                  },
                  "spec": {
                      "containers": [
                          {
                              "env": [
                                  {
                                      "name": "GREETING",
                                      "valueFrom": {
                                          "configMapKeyRef": {
                                              "key": "greeting",
                                              "name": "settings"
                                          }
                                      }
                                  },
                                  {
                                      "name": "BANNER",
                                      "value": "CANARY-web-banner"
                                  },
                                  {
                                      "name": "PASSWORD",
                                      "valueFrom": {
                                          "secretKeyRef": {
                                              "key": "password",
                                              "name": "credentials"
                                          }
                                      }
                                  }
                              ],
                              "image": "docker.io/library/nginx:1.29.1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "web",
                              "ports": [
                                  {
                                      "containerPort": 80,
                                      "name": "http",
                                      "protocol": "TCP"
                                  }
                              ],
                              "resources": {
                                  "requests": {
                                      "cpu": "50m",
                                      "memory": "64Mi"
                                  }
                              },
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
              "availableReplicas": 2,
              "conditions": [
                  {
                      "lastTransitionTime": "<time-step-1>",
                      "lastUpdateTime": "<time-step-1>",
                      "message": "Deployment has minimum availability.",
                      "reason": "MinimumReplicasAvailable",
                      "status": "True",
                      "type": "Available"
                  },
                  {
                      "lastTransitionTime": "<time-step-1>",
                      "lastUpdateTime": "<time-step-1>",
                      "message": "ReplicaSet \"web-78bf8967bf\" has successfully progressed.",
                      "reason": "NewReplicaSetAvailable",
                      "status": "True",
                      "type": "Progressing"
                  }
              ],
              "observedGeneration": 1,
              "readyReplicas": 2,
              "replicas": 2,
              "terminatingReplicas": 0,
              "updatedReplicas": 2
          }
      }
- deploy: deploy
  files:
    app/service.json: null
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
                image: docker.io/library/nginx:1.29.2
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
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-ce35b6d30de45ca1 --namespace=shop --ignore-not-found --output=json
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-2 |
      {
          "apiVersion": "v1",
          "kind": "Service",
          "metadata": {
              "annotations": {
                  "example.com/note": "CANARY-service-note"
              },
              "creationTimestamp": "<time-step-1>",
              "labels": {
                  "app.kubernetes.io/name": "web"
              },
              "managedFields": [
                  {
                      "apiVersion": "v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:metadata": {
                              "f:annotations": {
                                  "f:example.com/note": {}
                              },
                              "f:labels": {
                                  "f:app.kubernetes.io/name": {}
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
                      "time": "<time-step-1>"
                  }
              ],
              "name": "web",
              "namespace": "shop",
              "resourceVersion": "<resource-version-3>",
              "uid": "<uid-3>"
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
                  "app.kubernetes.io/name": "web"
              },
              "sessionAffinity": "None",
              "type": "ClusterIP"
          },
          "status": {
              "loadBalancer": {}
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"web\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"settings\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"credentials\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"web\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "app"
                      },
                      "creationTimestamp": "<time-step-1>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-ce35b6d30de45ca1",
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
    in: <root>/app
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.web <tmp>/MERGED-2/apps.v1.Deployment.shop.web
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.web
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.web
      @@ -1,82 +1,82 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "1"
         creationTimestamp: "<time-step-1>"
      -  generation: 1
      +  generation: 2
         labels:
           app.kubernetes.io/name: web
         name: web
         namespace: shop
         resourceVersion: "<resource-version-5>"
         uid: <uid-5>
       spec:
         progressDeadlineSeconds: 600
         replicas: 2
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app.kubernetes.io/name: web
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app.kubernetes.io/name: web
           spec:
             containers:
             - env:
               - name: GREETING
                 valueFrom:
                   configMapKeyRef:
                     key: greeting
                     name: settings
               - name: BANNER
                 value: CANARY-web-banner
               - name: PASSWORD
                 valueFrom:
                   secretKeyRef:
                     key: password
                     name: credentials
      -        image: docker.io/library/nginx:1.29.1
      +        image: docker.io/library/nginx:1.29.2
               imagePullPolicy: IfNotPresent
               name: web
               ports:
               - containerPort: 80
                 name: http
                 protocol: TCP
               resources:
                 requests:
                   cpu: 50m
                   memory: 64Mi
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
       status:
         availableReplicas: 2
         conditions:
         - lastTransitionTime: "<time-step-1>"
           lastUpdateTime: "<time-step-1>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-1>"
           lastUpdateTime: "<time-step-1>"
           message: ReplicaSet "web-78bf8967bf" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 1
         readyReplicas: 2
         replicas: 2
         terminatingReplicas: 0
         updatedReplicas: 2
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-ce35b6d30de45ca1 <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-ce35b6d30de45ca1
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-ce35b6d30de45ca1
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-ce35b6d30de45ca1
      @@ -1,18 +1,19 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"apps/v1","kind":"Deployment","name":"web"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"settings"}
           {"apiVersion":"v1","kind":"Secret","name":"credentials"}
           {"apiVersion":"v1","kind":"Service","name":"web"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 727c44928cba0551
           sluiceway.dev/stack: app
         creationTimestamp: "<time-step-1>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-ce35b6d30de45ca1
         namespace: shop
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "password": "Q0FOQVJZLWNyZWRlbnRpYWxzLXBhc3N3b3Jk",
                      "token": "Q0FOQVJZLWNyZWRlbnRpYWxzLXRva2Vu"
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-1>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:password": {},
                                      "f:token": {}
                                  },
                                  "f:type": {}
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-1>"
                          }
                      ],
                      "name": "credentials",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "greeting": "hello from CANARY-settings-greeting",
                      "log-level": "info",
                      "page.html": "\u003ch1\u003eCANARY-settings-page\u003c/h1\u003e\n\u003cp\u003eA value of several lines.\u003c/p\u003e\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-1>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:greeting": {},
                                      "f:log-level": {},
                                      "f:page.html": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-1>"
                          }
                      ],
                      "name": "settings",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "1"
                      },
                      "creationTimestamp": "<time-step-1>",
                      "generation": 1,
                      "labels": {
                          "app.kubernetes.io/name": "web"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:app.kubernetes.io/name": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app.kubernetes.io/name": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"BANNER\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"GREETING\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:valueFrom": {
                                                                  "f:configMapKeyRef": {}
                                                              }
                                                          },
                                                          "k:{\"name\":\"PASSWORD\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:valueFrom": {
                                                                  "f:secretKeyRef": {}
                                                              }
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:resources": {
                                                          "f:requests": {
                                                              "f:cpu": {},
                                                              "f:memory": {}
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
                              "time": "<time-step-1>"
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
                                      "f:availableReplicas": {},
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
                                      "f:readyReplicas": {},
                                      "f:replicas": {},
                                      "f:terminatingReplicas": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-1>"
                          }
                      ],
                      "name": "web",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 2,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app.kubernetes.io/name": "web"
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
                                  "app.kubernetes.io/name": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "env": [
                                          {
                                              "name": "GREETING",
                                              "valueFrom": {
                                                  "configMapKeyRef": {
                                                      "key": "greeting",
                                                      "name": "settings"
                                                  }
                                              }
                                          },
                                          {
                                              "name": "BANNER",
                                              "value": "CANARY-web-banner"
                                          },
                                          {
                                              "name": "PASSWORD",
                                              "valueFrom": {
                                                  "secretKeyRef": {
                                                      "key": "password",
                                                      "name": "credentials"
                                                  }
                                              }
                                          }
                                      ],
                                      "image": "docker.io/library/nginx:1.29.1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "ports": [
                                          {
                                              "containerPort": 80,
                                              "name": "http",
                                              "protocol": "TCP"
                                          }
                                      ],
                                      "resources": {
                                          "requests": {
                                              "cpu": "50m",
                                              "memory": "64Mi"
                                          }
                                      },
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
                      "availableReplicas": 2,
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-1>",
                              "lastUpdateTime": "<time-step-1>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-1>",
                              "lastUpdateTime": "<time-step-1>",
                              "message": "ReplicaSet \"web-78bf8967bf\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 1,
                      "readyReplicas": 2,
                      "replicas": 2,
                      "terminatingReplicas": 0,
                      "updatedReplicas": 2
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"web\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"settings\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"credentials\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"web\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "app"
                      },
                      "creationTimestamp": "<time-step-1>",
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
                              "time": "<time-step-1>"
                          }
                      ],
                      "name": "sluiceway-ce35b6d30de45ca1",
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
  - run: kubectl apply --server-side --namespace=shop -f <set>
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      secret/credentials serverside-applied
      configmap/settings serverside-applied
      deployment.apps/web serverside-applied
      configmap/sluiceway-ce35b6d30de45ca1 serverside-applied
  - run: kubectl get --ignore-not-found --output=json -f <tmp>/alone.yaml
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "metadata": {
              "annotations": {
                  "deployment.kubernetes.io/revision": "2"
              },
              "creationTimestamp": "<time-step-1>",
              "generation": 2,
              "labels": {
                  "app.kubernetes.io/name": "web"
              },
              "name": "web",
              "namespace": "shop",
              "resourceVersion": "<resource-version-7>",
              "uid": "<uid-5>"
          },
          "spec": {
              "progressDeadlineSeconds": 600,
              "replicas": 2,
              "revisionHistoryLimit": 10,
              "selector": {
                  "matchLabels": {
                      "app.kubernetes.io/name": "web"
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
                          "app.kubernetes.io/name": "web"
                      }
                  },
                  "spec": {
                      "containers": [
                          {
                              "env": [
                                  {
                                      "name": "GREETING",
                                      "valueFrom": {
                                          "configMapKeyRef": {
                                              "key": "greeting",
                                              "name": "settings"
                                          }
                                      }
                                  },
                                  {
                                      "name": "BANNER",
                                      "value": "CANARY-web-banner"
                                  },
                                  {
                                      "name": "PASSWORD",
                                      "valueFrom": {
                                          "secretKeyRef": {
                                              "key": "password",
                                              "name": "credentials"
                                          }
                                      }
                                  }
                              ],
                              "image": "docker.io/library/nginx:1.29.2",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "web",
                              "ports": [
                                  {
                                      "containerPort": 80,
                                      "name": "http",
                                      "protocol": "TCP"
                                  }
                              ],
                              "resources": {
                                  "requests": {
                                      "cpu": "50m",
                                      "memory": "64Mi"
                                  }
                              },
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
              "availableReplicas": 2,
              "conditions": [
                  {
                      "lastTransitionTime": "<time-step-1>",
                      "lastUpdateTime": "<time-step-1>",
                      "message": "Deployment has minimum availability.",
                      "reason": "MinimumReplicasAvailable",
                      "status": "True",
                      "type": "Available"
                  },
                  {
                      "lastTransitionTime": "<time-step-1>",
                      "lastUpdateTime": "<time-step-5>",
                      "message": "ReplicaSet \"web-5d6cb5f844\" has successfully progressed.",
                      "reason": "NewReplicaSetAvailable",
                      "status": "True",
                      "type": "Progressing"
                  }
              ],
              "observedGeneration": 2,
              "readyReplicas": 2,
              "replicas": 2,
              "terminatingReplicas": 0,
              "updatedReplicas": 2
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-3 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"web\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"settings\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"credentials\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"web\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "727c44928cba0551",
                          "sluiceway.dev/stack": "app"
                      },
                      "creationTimestamp": "<time-step-1>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-ce35b6d30de45ca1",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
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
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      service "web" deleted from shop namespace
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-3

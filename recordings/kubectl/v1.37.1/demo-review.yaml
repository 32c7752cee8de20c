format: 2
scenario: demo-review
description: An everyday change with --values, and then a delete that protect blocks. The demo and the README show them.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.37.1, server: v1.37.2}
digest: sha256:a5bb82cb687a4066f448eb8c30d126a0c7956554eb931f44acb3aea766d299de
scenario_digest: sha256:e123ff1c14e2087fe6ec0ec285c94025
steps:
- preview: values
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
        token: Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=
    app/orders.yaml: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: orders
      spec: {storageClassName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
    app/settings.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings
      data:
        nginx.conf: |
          server {
            listen 8080;
            client_max_body_size 50m;
          }
    app/web.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        labels:
          app.kubernetes.io/name: web
      spec:
        replicas: 3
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
                image: nginx:1.30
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
          options: {namespace: shop, prune: true}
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
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"web\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"settings\"}\n{\"apiVersion\":\"v1\",\"kind\":\"PersistentVolumeClaim\",\"name\":\"orders\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"credentials\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"web\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "app"
              },
              "creationTimestamp": "<time-step-5>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-ce35b6d30de45ca1",
              "namespace": "shop",
              "resourceVersion": "<resource-version-1>",
              "uid": "<uid-1>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "kind": "Service",
          "metadata": {
              "annotations": {
                  "example.com/note": "CANARY-service-note"
              },
              "creationTimestamp": "<time-step-5>",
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
                      "time": "<time-step-5>"
                  }
              ],
              "name": "web",
              "namespace": "shop",
              "resourceVersion": "<resource-version-2>",
              "uid": "<uid-2>"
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
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"web\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"settings\"}\n{\"apiVersion\":\"v1\",\"kind\":\"PersistentVolumeClaim\",\"name\":\"orders\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"credentials\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"web\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "app"
                      },
                      "creationTimestamp": "<time-step-5>",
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
      @@ -1,81 +1,81 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "1"
         creationTimestamp: "<time-step-5>"
      -  generation: 1
      +  generation: 2
         labels:
           app.kubernetes.io/name: web
         name: web
         namespace: shop
         resourceVersion: "<resource-version-3>"
         uid: <uid-3>
       spec:
         progressDeadlineSeconds: 600
      -  replicas: 2
      +  replicas: 3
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
      -        image: nginx:1.29
      +        image: nginx:1.30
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
         conditions:
         - lastTransitionTime: "<time-step-5>"
           lastUpdateTime: "<time-step-5>"
           message: Deployment does not have minimum availability.
           reason: MinimumReplicasUnavailable
           status: "False"
           type: Available
         - lastTransitionTime: "<time-step-5>"
           lastUpdateTime: "<time-step-5>"
           message: ReplicaSet "web-7b4d64d95" is progressing.
           reason: ReplicaSetUpdated
           status: "True"
           type: Progressing
         observedGeneration: 1
         replicas: 2
         terminatingReplicas: 0
         unavailableReplicas: 2
         updatedReplicas: 2
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.settings <tmp>/MERGED-2/v1.ConfigMap.shop.settings
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.settings
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.settings
      @@ -1,14 +1,14 @@
       apiVersion: v1
       data:
         nginx.conf: |
           server {
             listen 8080;
      -      client_max_body_size 1m;
      +      client_max_body_size 50m;
           }
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-5>"
         name: settings
         namespace: shop
         resourceVersion: "<resource-version-4>"
         uid: <uid-4>
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-ce35b6d30de45ca1 <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-ce35b6d30de45ca1
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-ce35b6d30de45ca1
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-ce35b6d30de45ca1
      @@ -1,19 +1,20 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"apps/v1","kind":"Deployment","name":"web"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"settings"}
           {"apiVersion":"v1","kind":"PersistentVolumeClaim","name":"orders"}
           {"apiVersion":"v1","kind":"Secret","name":"credentials"}
           {"apiVersion":"v1","kind":"Service","name":"web"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 727c44928cba0551
           sluiceway.dev/stack: app
         creationTimestamp: "<time-step-5>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-ce35b6d30de45ca1
         namespace: shop
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
      diff -N -U1000000 <tmp>/LIVE-1/v1.Secret.shop.credentials <tmp>/MERGED-2/v1.Secret.shop.credentials
      --- <tmp>/LIVE-1/v1.Secret.shop.credentials
      +++ <tmp>/MERGED-2/v1.Secret.shop.credentials
      @@ -1,12 +1,12 @@
       apiVersion: v1
       data:
         password: '***'
      -  token: '*** (before)'
      +  token: '*** (after)'
       kind: Secret
       metadata:
         creationTimestamp: "<time-step-5>"
         name: credentials
         namespace: shop
         resourceVersion: "<resource-version-5>"
         uid: <uid-5>
       type: Opaque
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
                      "creationTimestamp": "<time-step-5>",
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
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "credentials",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:accessModes": {},
                                      "f:resources": {
                                          "f:requests": {
                                              "f:storage": {}
                                          }
                                      },
                                      "f:storageClassName": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "orders",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-6>"
                  },
                  "spec": {
                      "accessModes": [
                          "ReadWriteOnce"
                      ],
                      "resources": {
                          "requests": {
                              "storage": "10Gi"
                          }
                      },
                      "storageClassName": "disk",
                      "volumeMode": "Filesystem"
                  },
                  "status": {
                      "phase": "Pending"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "nginx.conf": "server {\n  listen 8080;\n  client_max_body_size 1m;\n}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:nginx.conf": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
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
                      "creationTimestamp": "<time-step-5>",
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
                              "time": "<time-step-5>"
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
                                      "f:terminatingReplicas": {},
                                      "f:unavailableReplicas": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "web",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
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
                                      "image": "nginx:1.29",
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
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-5>",
                              "lastUpdateTime": "<time-step-5>",
                              "message": "Deployment does not have minimum availability.",
                              "reason": "MinimumReplicasUnavailable",
                              "status": "False",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-5>",
                              "lastUpdateTime": "<time-step-5>",
                              "message": "ReplicaSet \"web-7b4d64d95\" is progressing.",
                              "reason": "ReplicaSetUpdated",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 1,
                      "replicas": 2,
                      "terminatingReplicas": 0,
                      "unavailableReplicas": 2,
                      "updatedReplicas": 2
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"web\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"settings\"}\n{\"apiVersion\":\"v1\",\"kind\":\"PersistentVolumeClaim\",\"name\":\"orders\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"credentials\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"web\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "app"
                      },
                      "creationTimestamp": "<time-step-5>",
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
                              "time": "<time-step-5>"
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
- preview: protected
  files:
    app/orders.yaml: null
    sluiceway.yaml: |
      protect: [PersistentVolumeClaim]
      stacks:
        - path: app
          tool: kubectl
          options: {namespace: shop, prune: true}
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-ce35b6d30de45ca1 --namespace=shop --ignore-not-found --output=json
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"web\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"settings\"}\n{\"apiVersion\":\"v1\",\"kind\":\"PersistentVolumeClaim\",\"name\":\"orders\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"credentials\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"web\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/leaving": "727c44928cba0551",
                  "sluiceway.dev/stack": "app"
              },
              "creationTimestamp": "<time-step-5>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-ce35b6d30de45ca1",
              "namespace": "shop",
              "resourceVersion": "<resource-version-8>",
              "uid": "<uid-1>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "kind": "PersistentVolumeClaim",
          "metadata": {
              "creationTimestamp": "<time-step-5>",
              "finalizers": [
                  "kubernetes.io/pvc-protection"
              ],
              "managedFields": [
                  {
                      "apiVersion": "v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:spec": {
                              "f:accessModes": {},
                              "f:resources": {
                                  "f:requests": {
                                      "f:storage": {}
                                  }
                              },
                              "f:storageClassName": {}
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-5>"
                  }
              ],
              "name": "orders",
              "namespace": "shop",
              "resourceVersion": "<resource-version-9>",
              "uid": "<uid-6>"
          },
          "spec": {
              "accessModes": [
                  "ReadWriteOnce"
              ],
              "resources": {
                  "requests": {
                      "storage": "10Gi"
                  }
              },
              "storageClassName": "disk",
              "volumeMode": "Filesystem"
          },
          "status": {
              "phase": "Pending"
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
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"web\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"settings\"}\n{\"apiVersion\":\"v1\",\"kind\":\"PersistentVolumeClaim\",\"name\":\"orders\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"credentials\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"web\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "727c44928cba0551",
                          "sluiceway.dev/stack": "app"
                      },
                      "creationTimestamp": "<time-step-5>",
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
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/app
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-ce35b6d30de45ca1 <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-ce35b6d30de45ca1
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-ce35b6d30de45ca1
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-ce35b6d30de45ca1
      @@ -1,20 +1,19 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"apps/v1","kind":"Deployment","name":"web"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"settings"}
           {"apiVersion":"v1","kind":"PersistentVolumeClaim","name":"orders"}
           {"apiVersion":"v1","kind":"Secret","name":"credentials"}
      -    {"apiVersion":"v1","kind":"Service","name":"web"}
       kind: ConfigMap
       metadata:
         annotations:
      -    sluiceway.dev/leaving: 727c44928cba0551
      +    sluiceway.dev/leaving: dd212ec5f919d00e
           sluiceway.dev/stack: app
         creationTimestamp: "<time-step-5>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-ce35b6d30de45ca1
         namespace: shop
         resourceVersion: "<resource-version-8>"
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
                      "token": "Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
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
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "credentials",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-5>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "nginx.conf": "server {\n  listen 8080;\n  client_max_body_size 50m;\n}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:nginx.conf": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "settings",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-4>"
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "generation": 2,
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
                              "time": "<time-step-12>"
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
                                      "f:terminatingReplicas": {},
                                      "f:unavailableReplicas": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "web",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-3>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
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
                                      "image": "nginx:1.30",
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
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-5>",
                              "lastUpdateTime": "<time-step-5>",
                              "message": "Deployment does not have minimum availability.",
                              "reason": "MinimumReplicasUnavailable",
                              "status": "False",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-5>",
                              "lastUpdateTime": "<time-step-12>",
                              "message": "ReplicaSet \"web-54699df597\" is progressing.",
                              "reason": "ReplicaSetUpdated",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 2,
                      "replicas": 4,
                      "terminatingReplicas": 0,
                      "unavailableReplicas": 4,
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"web\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"settings\"}\n{\"apiVersion\":\"v1\",\"kind\":\"PersistentVolumeClaim\",\"name\":\"orders\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"credentials\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"web\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "727c44928cba0551",
                          "sluiceway.dev/stack": "app"
                      },
                      "creationTimestamp": "<time-step-5>",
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
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "sluiceway-ce35b6d30de45ca1",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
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
  - run: kubectl get PersistentVolumeClaim.v1.,Secret.v1.,ConfigMap.v1.,Service.v1.,StatefulSet.v1.apps,Deployment.v1.apps --namespace=shop --output=json
    in: <root>/app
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
                      "name": "orders",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-6>"
                  },
                  "spec": {
                      "accessModes": [
                          "ReadWriteOnce"
                      ],
                      "resources": {
                          "requests": {
                              "storage": "10Gi"
                          }
                      },
                      "storageClassName": "disk",
                      "volumeMode": "Filesystem"
                  },
                  "status": {
                      "phase": "Pending"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "password": "Q0FOQVJZLWNyZWRlbnRpYWxzLXBhc3N3b3Jk",
                      "token": "Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "name": "credentials",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-5>"
                  },
                  "type": "Opaque"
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
                      "name": "kube-root-ca.crt",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "nginx.conf": "server {\n  listen 8080;\n  client_max_body_size 50m;\n}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "name": "settings",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-4>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"web\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"settings\"}\n{\"apiVersion\":\"v1\",\"kind\":\"PersistentVolumeClaim\",\"name\":\"orders\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"credentials\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"web\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "727c44928cba0551",
                          "sluiceway.dev/stack": "app"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-ce35b6d30de45ca1",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-1>"
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "generation": 2,
                      "labels": {
                          "app.kubernetes.io/name": "web"
                      },
                      "name": "web",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-3>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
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
                                      "image": "nginx:1.30",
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
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-5>",
                              "lastUpdateTime": "<time-step-5>",
                              "message": "Deployment does not have minimum availability.",
                              "reason": "MinimumReplicasUnavailable",
                              "status": "False",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-5>",
                              "lastUpdateTime": "<time-step-12>",
                              "message": "ReplicaSet \"web-54699df597\" is progressing.",
                              "reason": "ReplicaSetUpdated",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 2,
                      "replicas": 4,
                      "terminatingReplicas": 0,
                      "unavailableReplicas": 4,
                      "updatedReplicas": 1
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }

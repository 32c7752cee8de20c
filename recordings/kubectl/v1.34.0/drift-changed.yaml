format: 2
scenario: drift-changed
description: Someone scales the Deployment, edits its image and patches the ConfigMap and the Secret. Each drifted path names who holds it, and a deploy that repairs drift takes the fields back.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:65c871409d2783f0c644107ffafe43fb37e84b592ce50b5533e038932071c0a5
scenario_digest: sha256:1ec04e1880f387509a7be8d4547d8ef2
steps:
- drift: drift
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
          forceConflicts: true
          fieldManager: shop-ci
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
  - run: kubectl diff --server-side --namespace=shop --force-conflicts --field-manager=shop-ci -f <set>
    in: <root>/app
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.web <tmp>/MERGED-2/apps.v1.Deployment.shop.web
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.web
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.web
      @@ -1,80 +1,80 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "2"
         creationTimestamp: "<time-step-1>"
      -  generation: 3
      +  generation: 4
         labels:
           app.kubernetes.io/name: web
         name: web
         namespace: shop
         resourceVersion: "<resource-version-2>"
         uid: <uid-2>
       spec:
         progressDeadlineSeconds: 600
      -  replicas: 5
      +  replicas: 2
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
      -        image: docker.io/library/nginx:1.28.0
      +        image: docker.io/library/nginx:1.29.1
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
         - lastTransitionTime: "<time-step-1>"
           lastUpdateTime: "<time-step-1>"
           message: Deployment does not have minimum availability.
           reason: MinimumReplicasUnavailable
           status: "False"
           type: Available
         - lastTransitionTime: "<time-step-1>"
           lastUpdateTime: "<time-step-3>"
           message: ReplicaSet "web-664d9c94f" is progressing.
           reason: ReplicaSetUpdated
           status: "True"
           type: Progressing
         observedGeneration: 3
         replicas: 7
         unavailableReplicas: 7
         updatedReplicas: 3
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.settings <tmp>/MERGED-2/v1.ConfigMap.shop.settings
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.settings
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.settings
      @@ -1,14 +1,14 @@
       apiVersion: v1
       data:
         greeting: hello from CANARY-settings-greeting
      -  log-level: CANARY-by-hand
      +  log-level: info
         page.html: |
           <h1>CANARY-settings-page</h1>
           <p>A value of several lines.</p>
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-1>"
         name: settings
         namespace: shop
         resourceVersion: "<resource-version-3>"
         uid: <uid-3>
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
         creationTimestamp: "<time-step-1>"
         name: credentials
         namespace: shop
         resourceVersion: "<resource-version-4>"
         uid: <uid-4>
       type: Opaque
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-2 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "password": "Q0FOQVJZLWNyZWRlbnRpYWxzLXBhc3N3b3Jk",
                      "token": "Q0FOQVJZLWJ5LWhhbmQ="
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
                                      "f:password": {}
                                  },
                                  "f:type": {}
                              },
                              "manager": "shop-ci",
                              "operation": "Apply",
                              "time": "<time-step-1>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:token": {}
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "credentials",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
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
                              "manager": "shop-ci",
                              "operation": "Apply",
                              "time": "<time-step-1>"
                          }
                      ],
                      "name": "web",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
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
                      "log-level": "CANARY-by-hand",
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
                                      "f:page.html": {}
                                  }
                              },
                              "manager": "shop-ci",
                              "operation": "Apply",
                              "time": "<time-step-1>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:log-level": {}
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "settings",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-1>",
                      "generation": 3,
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
                              "manager": "shop-ci",
                              "operation": "Apply",
                              "time": "<time-step-1>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Update",
                              "subresource": "scale"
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
                              "time": "<time-step-3>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:template": {
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"web\"}": {
                                                      "f:image": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl-set",
                              "operation": "Update",
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "web",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 5,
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
                                      "image": "docker.io/library/nginx:1.28.0",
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
                              "lastTransitionTime": "<time-step-1>",
                              "lastUpdateTime": "<time-step-1>",
                              "message": "Deployment does not have minimum availability.",
                              "reason": "MinimumReplicasUnavailable",
                              "status": "False",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-1>",
                              "lastUpdateTime": "<time-step-3>",
                              "message": "ReplicaSet \"web-664d9c94f\" is progressing.",
                              "reason": "ReplicaSetUpdated",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 3,
                      "replicas": 7,
                      "unavailableReplicas": 7,
                      "updatedReplicas": 3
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
                              "manager": "shop-ci",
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
- deploy: deploy
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-ce35b6d30de45ca1 --namespace=shop --ignore-not-found --output=json
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl diff --server-side --namespace=shop --force-conflicts --field-manager=shop-ci -f <set>
    in: <root>/app
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/apps.v1.Deployment.shop.web <tmp>/MERGED-4/apps.v1.Deployment.shop.web
      --- <tmp>/LIVE-3/apps.v1.Deployment.shop.web
      +++ <tmp>/MERGED-4/apps.v1.Deployment.shop.web
      @@ -1,80 +1,80 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "2"
         creationTimestamp: "<time-step-1>"
      -  generation: 3
      +  generation: 4
         labels:
           app.kubernetes.io/name: web
         name: web
         namespace: shop
         resourceVersion: "<resource-version-2>"
         uid: <uid-2>
       spec:
         progressDeadlineSeconds: 600
      -  replicas: 5
      +  replicas: 2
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
      -        image: docker.io/library/nginx:1.28.0
      +        image: docker.io/library/nginx:1.29.1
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
         - lastTransitionTime: "<time-step-1>"
           lastUpdateTime: "<time-step-1>"
           message: Deployment does not have minimum availability.
           reason: MinimumReplicasUnavailable
           status: "False"
           type: Available
         - lastTransitionTime: "<time-step-1>"
           lastUpdateTime: "<time-step-3>"
           message: ReplicaSet "web-664d9c94f" is progressing.
           reason: ReplicaSetUpdated
           status: "True"
           type: Progressing
         observedGeneration: 3
         replicas: 7
         unavailableReplicas: 7
         updatedReplicas: 3
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.settings <tmp>/MERGED-4/v1.ConfigMap.shop.settings
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.settings
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.settings
      @@ -1,14 +1,14 @@
       apiVersion: v1
       data:
         greeting: hello from CANARY-settings-greeting
      -  log-level: CANARY-by-hand
      +  log-level: info
         page.html: |
           <h1>CANARY-settings-page</h1>
           <p>A value of several lines.</p>
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-1>"
         name: settings
         namespace: shop
         resourceVersion: "<resource-version-3>"
         uid: <uid-3>
      diff -N -U1000000 <tmp>/LIVE-3/v1.Secret.shop.credentials <tmp>/MERGED-4/v1.Secret.shop.credentials
      --- <tmp>/LIVE-3/v1.Secret.shop.credentials
      +++ <tmp>/MERGED-4/v1.Secret.shop.credentials
      @@ -1,12 +1,12 @@
       apiVersion: v1
       data:
         password: '***'
      -  token: '*** (before)'
      +  token: '*** (after)'
       kind: Secret
       metadata:
         creationTimestamp: "<time-step-1>"
         name: credentials
         namespace: shop
         resourceVersion: "<resource-version-4>"
         uid: <uid-4>
       type: Opaque
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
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
                      "token": "Q0FOQVJZLWJ5LWhhbmQ="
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
                                      "f:password": {}
                                  },
                                  "f:type": {}
                              },
                              "manager": "shop-ci",
                              "operation": "Apply",
                              "time": "<time-step-1>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:token": {}
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "credentials",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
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
                              "manager": "shop-ci",
                              "operation": "Apply",
                              "time": "<time-step-1>"
                          }
                      ],
                      "name": "web",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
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
                      "log-level": "CANARY-by-hand",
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
                                      "f:page.html": {}
                                  }
                              },
                              "manager": "shop-ci",
                              "operation": "Apply",
                              "time": "<time-step-1>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:log-level": {}
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "settings",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-1>",
                      "generation": 3,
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
                              "manager": "shop-ci",
                              "operation": "Apply",
                              "time": "<time-step-1>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Update",
                              "subresource": "scale"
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
                              "time": "<time-step-3>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:template": {
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"web\"}": {
                                                      "f:image": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl-set",
                              "operation": "Update",
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "web",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 5,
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
                                      "image": "docker.io/library/nginx:1.28.0",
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
                              "lastTransitionTime": "<time-step-1>",
                              "lastUpdateTime": "<time-step-1>",
                              "message": "Deployment does not have minimum availability.",
                              "reason": "MinimumReplicasUnavailable",
                              "status": "False",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-1>",
                              "lastUpdateTime": "<time-step-3>",
                              "message": "ReplicaSet \"web-664d9c94f\" is progressing.",
                              "reason": "ReplicaSetUpdated",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 3,
                      "replicas": 7,
                      "unavailableReplicas": 7,
                      "updatedReplicas": 3
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side --namespace=shop --force-conflicts --field-manager=shop-ci -f <set>
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      secret/credentials serverside-applied
      service/web serverside-applied
      configmap/settings serverside-applied
      deployment.apps/web serverside-applied
      configmap/sluiceway-ce35b6d30de45ca1 serverside-applied
  - run: kubectl get --namespace=shop '--output=jsonpath={.metadata.deletionTimestamp}{.items[*].metadata.deletionTimestamp}' -f <tmp>/alone.yaml
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
- drift: repaired
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-ce35b6d30de45ca1 --namespace=shop --ignore-not-found --output=json
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl diff --server-side --namespace=shop --force-conflicts --field-manager=shop-ci -f <set>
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
                              "manager": "shop-ci",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "credentials",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-4>"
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
                              "manager": "shop-ci",
                              "operation": "Apply",
                              "time": "<time-step-1>"
                          }
                      ],
                      "name": "web",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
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
                              "manager": "shop-ci",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "settings",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-3>"
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "3"
                      },
                      "creationTimestamp": "<time-step-1>",
                      "generation": 4,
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
                              "manager": "shop-ci",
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
                      "name": "web",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-2>"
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
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-1>",
                              "lastUpdateTime": "<time-step-1>",
                              "message": "Deployment does not have minimum availability.",
                              "reason": "MinimumReplicasUnavailable",
                              "status": "False",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-1>",
                              "lastUpdateTime": "<time-step-7>",
                              "message": "ReplicaSet \"web-5b55b864c7\" is progressing.",
                              "reason": "ReplicaSetUpdated",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 4,
                      "replicas": 3,
                      "unavailableReplicas": 3,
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
                              "manager": "shop-ci",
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

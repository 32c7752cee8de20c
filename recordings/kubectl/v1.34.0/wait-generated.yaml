format: 2
scenario: wait-generated
description: With the wait, a generated ConfigMap goes in the deploy that brings its successor. What is scaled to 0 and a claim that nothing uses are not waited for.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:98e9ca3ce2c35b540297c92180d8c2d0d3fdce44c6eac6d5d458fe6004fa8986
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
          wait: true
    tools/claim.yaml: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec: {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
    tools/deployment.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: clock
      spec:
        replicas: 0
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
                envFrom: [{configMapRef: {name: conf}}]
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
        - claim.yaml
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
    stdout: |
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
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        labels:
          app.kubernetes.io/part-of: shop
        name: shop-data
      spec:
        accessModes:
        - ReadWriteOnce
        resources:
          requests:
            storage: 1Mi
        storageClassName: none
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        labels:
          app.kubernetes.io/part-of: shop
        name: shop-clock
      spec:
        replicas: 0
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
              envFrom:
              - configMapRef:
                  name: shop-conf-74m6676bc9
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
              "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"shop-clock\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"shop-conf-5fmg76gm2c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"PersistentVolumeClaim\",\"name\":\"shop-data\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"shop-clock\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "tools"
              },
              "creationTimestamp": "<time-step-5>",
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
              "creationTimestamp": "<time-step-5>",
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
                      "time": "<time-step-5>"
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
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.shop-clock <tmp>/MERGED-2/apps.v1.Deployment.shop.shop-clock
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.shop-clock
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.shop-clock
      @@ -1,71 +1,71 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "1"
         creationTimestamp: "<time-step-5>"
      -  generation: 1
      +  generation: 2
         labels:
           app.kubernetes.io/part-of: shop
         name: shop-clock
         namespace: shop
         resourceVersion: "<resource-version-3>"
         uid: <uid-3>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: clock
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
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
               envFrom:
               - configMapRef:
      -            name: shop-conf-5fmg76gm2c
      +            name: shop-conf-74m6676bc9
               image: docker.io/library/busybox:1.37.0
               imagePullPolicy: IfNotPresent
               name: clock
               ports:
               - containerPort: 8080
                 name: http
                 protocol: TCP
               resources: {}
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
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-5>"
           lastUpdateTime: "<time-step-5>"
           message: ReplicaSet "shop-clock-67bd8864d7" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 1
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.shop-conf-74m6676bc9 <tmp>/MERGED-2/v1.ConfigMap.shop.shop-conf-74m6676bc9
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.shop-conf-74m6676bc9
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.shop-conf-74m6676bc9
      @@ -0,0 +1,11 @@
      +apiVersion: v1
      +data:
      +  level: two
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-7>"
      +  labels:
      +    app.kubernetes.io/part-of: shop
      +  name: shop-conf-74m6676bc9
      +  namespace: shop
      +  uid: <uid-4>
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-05fb0fb939e3fb93 <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-05fb0fb939e3fb93
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-05fb0fb939e3fb93
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-05fb0fb939e3fb93
      @@ -1,18 +1,20 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"apps/v1","kind":"Deployment","name":"shop-clock"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"shop-conf-5fmg76gm2c"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"shop-conf-74m6676bc9"}
           {"apiVersion":"v1","kind":"PersistentVolumeClaim","name":"shop-data"}
           {"apiVersion":"v1","kind":"Service","name":"shop-clock"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: f8cedd1d016a81c8
           sluiceway.dev/stack: tools
         creationTimestamp: "<time-step-5>"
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
                      "creationTimestamp": "<time-step-5>",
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
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "shop-clock",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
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
                  "apiVersion": "v1",
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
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
                      "name": "shop-data",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-6>"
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
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "1"
                      },
                      "creationTimestamp": "<time-step-5>",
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
                                                      "f:envFrom": {},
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
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "shop-clock",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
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
                                      "envFrom": [
                                          {
                                              "configMapRef": {
                                                  "name": "shop-conf-5fmg76gm2c"
                                              }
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
                              "lastTransitionTime": "<time-step-5>",
                              "lastUpdateTime": "<time-step-5>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-5>",
                              "lastUpdateTime": "<time-step-5>",
                              "message": "ReplicaSet \"shop-clock-67bd8864d7\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 1
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"shop-clock\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"shop-conf-5fmg76gm2c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"PersistentVolumeClaim\",\"name\":\"shop-data\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"shop-clock\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "tools"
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
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-7>"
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
    stdout: &get-2 |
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
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"shop-clock\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"shop-conf-5fmg76gm2c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"PersistentVolumeClaim\",\"name\":\"shop-data\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"shop-clock\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "tools"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-05fb0fb939e3fb93",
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
  - run: kubectl apply --server-side --namespace=shop -f <set>
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap/shop-conf-74m6676bc9 serverside-applied
      service/shop-clock serverside-applied
      persistentvolumeclaim/shop-data serverside-applied
      deployment.apps/shop-clock serverside-applied
      configmap/sluiceway-05fb0fb939e3fb93 serverside-applied
  - run: kubectl get --ignore-not-found --output=json -f <tmp>/alone.yaml
    in: <root>/tools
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
                      "labels": {
                          "app.kubernetes.io/part-of": "shop"
                      },
                      "name": "shop-data",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-6>"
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
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "generation": 2,
                      "labels": {
                          "app.kubernetes.io/part-of": "shop"
                      },
                      "name": "shop-clock",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-3>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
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
                                      "envFrom": [
                                          {
                                              "configMapRef": {
                                                  "name": "shop-conf-74m6676bc9"
                                              }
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
                              "lastTransitionTime": "<time-step-5>",
                              "lastUpdateTime": "<time-step-5>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-5>",
                              "lastUpdateTime": "<time-step-7>",
                              "message": "ReplicaSet \"shop-clock-76cd4bf977\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 2
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get Pod.v1. --namespace=shop --ignore-not-found --output=json
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get pods --namespace=shop '--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed' --output=json
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-3 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"shop-clock\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"shop-conf-5fmg76gm2c\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"shop-conf-74m6676bc9\"}\n{\"apiVersion\":\"v1\",\"kind\":\"PersistentVolumeClaim\",\"name\":\"shop-data\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"shop-clock\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "f8cedd1d016a81c8",
                          "sluiceway.dev/stack": "tools"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-05fb0fb939e3fb93",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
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
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap "shop-conf-5fmg76gm2c" deleted from shop namespace
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-3

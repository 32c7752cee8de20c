format: 2
scenario: client-side-removals
description: Objects were applied client-side, and their manifests now state less. Each is named after what it loses. The API server is asked for the defaults that take the place, also where it refuses some of the copies.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.37.1, server: v1.37.2}
digest: sha256:af39a48ac422381201700cb06ec68e33fc670598ccf14e8678bb34972ebabcb9
scenario_digest: sha256:fa1ce7ebbe51e873d9a0d37ff55e8e3b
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
    copies-refused.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Service, metadata: {name: named-refusal, labels: {refused: by-policy}}, spec: {clusterIP: None}}
      - {apiVersion: v1, kind: Service, metadata: {name: nameless-refusal, labels: {refused: by-webhook}}, spec: {clusterIP: None}}
      - {apiVersion: v1, kind: Service, metadata: {name: not-refused}, spec: {clusterIP: None}}
      - {apiVersion: v1, kind: Service, metadata: {name: only-defaults-refused, labels: {refused: by-policy}}, spec: {selector: {a: b}, ports: [{port: 80}]}}
    immutable.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: class}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
    jammed.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: bare-class}, spec: {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
    no-managed-fields.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: bare-key}, data: {a: b}}
      - {apiVersion: v1, kind: Service, metadata: {name: bare-unchanged}, spec: {ports: [{port: 80}]}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: new}, data: {a: b}}
    own-manager.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: own-manager}, data: {a: b}}
    removed.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: key}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: shared-key}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: finalizer}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: all-data}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: partly-shared-data}}
      - {apiVersion: v1, kind: Secret, metadata: {name: type-and-key}, data: {a: Yg==}}
      - {apiVersion: v1, kind: Secret, metadata: {name: key-and-change}, data: {a: bmV3}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: rules}}
      - {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: description}, value: 1, globalDefault: true}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: default}, spec: {a: a}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: other-version}, spec: {a: a}}
      - {apiVersion: v1, kind: Service, metadata: {name: node-port-type}, spec: {ports: [{name: a, port: 80}, {name: b, port: 53, protocol: UDP}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: local-policy}, spec: {type: LoadBalancer, ports: [{port: 80}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: stated-ports}, spec: {type: LoadBalancer, externalTrafficPolicy: Local, healthCheckNodePort: 30001, ports: [{port: 80, nodePort: 30002}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: node-port-number}, spec: {type: NodePort, ports: [{port: 80}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: affinity}, spec: {clusterIP: '', ports: [{port: 80}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: type-and-new-port}, spec: {ports: [{name: a, port: 80}, {name: b, port: 81}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: headless}, spec: {clusterIP: None}}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: strategy}
        spec:
          replicas: 0
          selector: {matchLabels: {app: strategy}}
          template:
            metadata: {labels: {app: strategy}}
            spec: {containers: [{name: main, image: 'web:1', env: [{name: B, value: b}]}]}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: pull-policy}
        spec:
          replicas: 0
          selector: {matchLabels: {app: pull-policy}}
          template:
            metadata: {labels: {app: pull-policy}}
            spec: {containers: [{name: main, image: 'web:latest'}]}
      - apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: template}
        spec:
          selector: {matchLabels: {app: template}}
          template:
            metadata: {labels: {app: template}}
            spec: {containers: [{name: main, image: 'web:1'}]}
      - apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: no-template}
        spec:
          selector: {matchLabels: {app: no-template}}
          template:
            metadata: {labels: {app: no-template}}
            spec: {containers: [{name: main, image: 'web:1'}]}
      - {apiVersion: batch/v1, kind: Job, metadata: {name: labels}, spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: main, image: 'web:1'}]}}}}
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: cogs.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Cog, plural: cogs}
          versions:
            - name: v1
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
    sluiceway.yaml: |
      stacks:
      - path: removed.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: own-manager.yaml
        tool: kubectl
        options:
          namespace: shop
          fieldManager: shop
      - path: unchanged.yaml
        tool: kubectl
        options:
          namespace: shop
          ignoreDifferences:
          - kind: ConfigMap
            name: ignored
            paths:
            - data.c
      - path: copies-refused.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: no-managed-fields.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: jammed.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: immutable.yaml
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
    unchanged.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Service, metadata: {name: unchanged, labels: {new: label}}, spec: {ports: [{port: 80}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: other-name, labels: {new: label}}, spec: {ports: [{port: 80}]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: unchanged}, spec: {a: a}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: ignored, labels: {old: label}, annotations: {old: note}}, data: {a: b, c: new}, binaryData: {e: Zg==}}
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
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/v1.Service.shop.named-refusal <tmp>/MERGED-2/v1.Service.shop.named-refusal
      --- <tmp>/LIVE-1/v1.Service.shop.named-refusal
      +++ <tmp>/MERGED-2/v1.Service.shop.named-refusal
      @@ -1,25 +1,27 @@
       apiVersion: v1
       kind: Service
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"named-refusal","namespace":"shop"},"spec":{"clusterIP":"None","publishNotReadyAddresses":true}}
      +      {"apiVersion":"v1","kind":"Service","metadata":{"labels":{"refused":"by-policy"},"name":"named-refusal","namespace":"shop"},"spec":{"clusterIP":"None"}}
         creationTimestamp: "<time-step-13>"
      +  labels:
      +    refused: by-policy
         name: named-refusal
         namespace: shop
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
       spec:
         clusterIP: None
         clusterIPs:
         - None
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         - IPv6
         ipFamilyPolicy: RequireDualStack
         publishNotReadyAddresses: true
         sessionAffinity: None
         type: ClusterIP
       status:
         loadBalancer: {}
      diff -N -U1000000 <tmp>/LIVE-1/v1.Service.shop.nameless-refusal <tmp>/MERGED-2/v1.Service.shop.nameless-refusal
      --- <tmp>/LIVE-1/v1.Service.shop.nameless-refusal
      +++ <tmp>/MERGED-2/v1.Service.shop.nameless-refusal
      @@ -1,25 +1,27 @@
       apiVersion: v1
       kind: Service
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"nameless-refusal","namespace":"shop"},"spec":{"clusterIP":"None","publishNotReadyAddresses":true}}
      +      {"apiVersion":"v1","kind":"Service","metadata":{"labels":{"refused":"by-webhook"},"name":"nameless-refusal","namespace":"shop"},"spec":{"clusterIP":"None"}}
         creationTimestamp: "<time-step-13>"
      +  labels:
      +    refused: by-webhook
         name: nameless-refusal
         namespace: shop
         resourceVersion: "<resource-version-2>"
         uid: <uid-2>
       spec:
         clusterIP: None
         clusterIPs:
         - None
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         - IPv6
         ipFamilyPolicy: RequireDualStack
         publishNotReadyAddresses: true
         sessionAffinity: None
         type: ClusterIP
       status:
         loadBalancer: {}
      diff -N -U1000000 <tmp>/LIVE-1/v1.Service.shop.not-refused <tmp>/MERGED-2/v1.Service.shop.not-refused
      --- <tmp>/LIVE-1/v1.Service.shop.not-refused
      +++ <tmp>/MERGED-2/v1.Service.shop.not-refused
      @@ -1,25 +1,25 @@
       apiVersion: v1
       kind: Service
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"not-refused","namespace":"shop"},"spec":{"clusterIP":"None","publishNotReadyAddresses":true}}
      +      {"apiVersion":"v1","kind":"Service","metadata":{"name":"not-refused","namespace":"shop"},"spec":{"clusterIP":"None"}}
         creationTimestamp: "<time-step-13>"
         name: not-refused
         namespace: shop
         resourceVersion: "<resource-version-3>"
         uid: <uid-3>
       spec:
         clusterIP: None
         clusterIPs:
         - None
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         - IPv6
         ipFamilyPolicy: RequireDualStack
         publishNotReadyAddresses: true
         sessionAffinity: None
         type: ClusterIP
       status:
         loadBalancer: {}
      diff -N -U1000000 <tmp>/LIVE-1/v1.Service.shop.only-defaults-refused <tmp>/MERGED-2/v1.Service.shop.only-defaults-refused
      --- <tmp>/LIVE-1/v1.Service.shop.only-defaults-refused
      +++ <tmp>/MERGED-2/v1.Service.shop.only-defaults-refused
      @@ -1,27 +1,31 @@
       apiVersion: v1
       kind: Service
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"only-defaults-refused","namespace":"shop"},"spec":{"ports":[{"port":80}]}}
      +      {"apiVersion":"v1","kind":"Service","metadata":{"labels":{"refused":"by-policy"},"name":"only-defaults-refused","namespace":"shop"},"spec":{"ports":[{"port":80}],"selector":{"a":"b"}}}
         creationTimestamp: "<time-step-13>"
      +  labels:
      +    refused: by-policy
         name: only-defaults-refused
         namespace: shop
         resourceVersion: "<resource-version-4>"
         uid: <uid-4>
       spec:
         clusterIP: <cluster-ip-1>
         clusterIPs:
         - <cluster-ip-1>
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         ipFamilyPolicy: SingleStack
         ports:
         - port: 80
           protocol: TCP
           targetPort: 80
      +  selector:
      +    a: b
         sessionAffinity: None
         type: ClusterIP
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
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"metadata\":{\"annotations\":{},\"name\":\"named-refusal\",\"namespace\":\"shop\"},\"spec\":{\"clusterIP\":\"None\",\"publishNotReadyAddresses\":true}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:clusterIP": {},
                                      "f:internalTrafficPolicy": {},
                                      "f:publishNotReadyAddresses": {},
                                      "f:sessionAffinity": {},
                                      "f:type": {}
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "named-refusal",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  },
                  "spec": {
                      "clusterIP": "None",
                      "clusterIPs": [
                          "None"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4",
                          "IPv6"
                      ],
                      "ipFamilyPolicy": "RequireDualStack",
                      "publishNotReadyAddresses": true,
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
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"metadata\":{\"annotations\":{},\"name\":\"nameless-refusal\",\"namespace\":\"shop\"},\"spec\":{\"clusterIP\":\"None\",\"publishNotReadyAddresses\":true}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:clusterIP": {},
                                      "f:internalTrafficPolicy": {},
                                      "f:publishNotReadyAddresses": {},
                                      "f:sessionAffinity": {},
                                      "f:type": {}
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "nameless-refusal",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "spec": {
                      "clusterIP": "None",
                      "clusterIPs": [
                          "None"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4",
                          "IPv6"
                      ],
                      "ipFamilyPolicy": "RequireDualStack",
                      "publishNotReadyAddresses": true,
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
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"metadata\":{\"annotations\":{},\"name\":\"not-refused\",\"namespace\":\"shop\"},\"spec\":{\"clusterIP\":\"None\",\"publishNotReadyAddresses\":true}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:clusterIP": {},
                                      "f:internalTrafficPolicy": {},
                                      "f:publishNotReadyAddresses": {},
                                      "f:sessionAffinity": {},
                                      "f:type": {}
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "not-refused",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  },
                  "spec": {
                      "clusterIP": "None",
                      "clusterIPs": [
                          "None"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4",
                          "IPv6"
                      ],
                      "ipFamilyPolicy": "RequireDualStack",
                      "publishNotReadyAddresses": true,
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
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"metadata\":{\"annotations\":{},\"name\":\"only-defaults-refused\",\"namespace\":\"shop\"},\"spec\":{\"ports\":[{\"port\":80}]}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:internalTrafficPolicy": {},
                                      "f:ports": {
                                          ".": {},
                                          "k:{\"port\":80,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:port": {},
                                              "f:protocol": {},
                                              "f:targetPort": {}
                                          }
                                      },
                                      "f:sessionAffinity": {},
                                      "f:type": {}
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "only-defaults-refused",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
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
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --output=json -f <tmp>/probe.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error from server (Invalid): services "sluiceway-probe-0" is forbidden: ValidatingAdmissionPolicy 'no-copies' with binding 'no-copies' denied request: failed expression: false
      Error from server (InternalError): Internal error occurred: failed calling webhook "down.example.com": failed to call webhook: Post "https://absent.shop.svc:443/?timeout=10s": service "absent" not found
      Error from server (Invalid): services "sluiceway-probe-3" is forbidden: ValidatingAdmissionPolicy 'no-copies' with binding 'no-copies' denied request: failed expression: false
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --output=json -f <tmp>/probe.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: &apply |
      Error from server (InternalError): Internal error occurred: failed calling webhook "down.example.com": failed to call webhook: Post "https://absent.shop.svc:443/?timeout=10s": service "absent" not found
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --output=json -f <tmp>/probe.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *apply
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --output=json -f <tmp>/probe.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "kind": "Service",
          "metadata": {
              "creationTimestamp": "<time-step-19>",
              "name": "sluiceway-probe-0",
              "namespace": "shop",
              "uid": "<uid-6>"
          },
          "spec": {
              "clusterIP": "None",
              "clusterIPs": [
                  "None"
              ],
              "internalTrafficPolicy": "Cluster",
              "ipFamilies": [
                  "IPv4",
                  "IPv6"
              ],
              "ipFamilyPolicy": "RequireDualStack",
              "sessionAffinity": "None",
              "type": "ClusterIP"
          },
          "status": {
              "loadBalancer": {}
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/v1.PersistentVolumeClaim.shop.class <tmp>/MERGED-4/v1.PersistentVolumeClaim.shop.class
      --- <tmp>/LIVE-3/v1.PersistentVolumeClaim.shop.class
      +++ <tmp>/MERGED-4/v1.PersistentVolumeClaim.shop.class
      @@ -1,23 +1,23 @@
       apiVersion: v1
       kind: PersistentVolumeClaim
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"annotations":{},"finalizers":["kubernetes.io/pvc-protection"],"name":"class","namespace":"shop"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Mi"}},"storageClassName":"none"}}
      +      {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"class","namespace":"shop"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Mi"}}}}
         creationTimestamp: "<time-step-13>"
         finalizers:
         - kubernetes.io/pvc-protection
         name: class
         namespace: shop
         resourceVersion: "<resource-version-6>"
         uid: <uid-7>
       spec:
         accessModes:
         - ReadWriteOnce
         resources:
           requests:
             storage: 1Mi
         storageClassName: none
         volumeMode: Filesystem
       status:
         phase: Pending
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"kind\":\"PersistentVolumeClaim\",\"metadata\":{\"annotations\":{},\"finalizers\":[\"kubernetes.io/pvc-protection\"],\"name\":\"class\",\"namespace\":\"shop\"},\"spec\":{\"accessModes\":[\"ReadWriteOnce\"],\"resources\":{\"requests\":{\"storage\":\"1Mi\"}},\"storageClassName\":\"none\"}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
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
                                      "f:finalizers": {
                                          ".": {},
                                          "v:\"kubernetes.io/pvc-protection\"": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:accessModes": {},
                                      "f:resources": {
                                          "f:requests": {
                                              ".": {},
                                              "f:storage": {}
                                          }
                                      },
                                      "f:storageClassName": {},
                                      "f:volumeMode": {}
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "class",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-7>"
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
          "kind": "PersistentVolumeClaim",
          "metadata": {
              "creationTimestamp": "<time-step-19>",
              "finalizers": [
                  "kubernetes.io/pvc-protection"
              ],
              "name": "sluiceway-probe-0",
              "namespace": "shop",
              "uid": "<uid-8>"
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
              "storageClassName": "standard",
              "volumeMode": "Filesystem"
          },
          "status": {
              "phase": "Pending"
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-5/v1.PersistentVolumeClaim.shop.bare-class <tmp>/MERGED-6/v1.PersistentVolumeClaim.shop.bare-class
      --- <tmp>/LIVE-5/v1.PersistentVolumeClaim.shop.bare-class
      +++ <tmp>/MERGED-6/v1.PersistentVolumeClaim.shop.bare-class
      @@ -1,24 +1,24 @@
       apiVersion: v1
       kind: PersistentVolumeClaim
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"annotations":{},"finalizers":["kubernetes.io/pvc-protection"],"name":"bare-class","namespace":"shop"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Mi"}},"storageClassName":"none"}}
      +      {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"bare-class","namespace":"shop"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Mi"}},"storageClassName":"none"}}
         creationTimestamp: "<time-step-13>"
         finalizers:
         - kubernetes.io/pvc-protection
         name: bare-class
         namespace: shop
         resourceVersion: "<resource-version-7>"
         uid: <uid-9>
       spec:
         accessModes:
         - ReadWriteOnce
         resources:
           requests:
             storage: 1Mi
         storageClassName: none
         volumeMode: Filesystem
         volumeName: disk
       status:
         phase: Pending
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"kind\":\"PersistentVolumeClaim\",\"metadata\":{\"annotations\":{},\"finalizers\":[\"kubernetes.io/pvc-protection\"],\"name\":\"bare-class\",\"namespace\":\"shop\"},\"spec\":{\"accessModes\":[\"ReadWriteOnce\"],\"resources\":{\"requests\":{\"storage\":\"1Mi\"}},\"storageClassName\":\"none\"}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "name": "bare-class",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-9>"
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
                      "volumeName": "disk"
                  },
                  "status": {
                      "phase": "Pending"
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
                      "uid": "<uid-5>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=shop --show-managed-fields -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-7/v1.PersistentVolumeClaim.shop.bare-class <tmp>/MERGED-8/v1.PersistentVolumeClaim.shop.bare-class
      --- <tmp>/LIVE-7/v1.PersistentVolumeClaim.shop.bare-class
      +++ <tmp>/MERGED-8/v1.PersistentVolumeClaim.shop.bare-class
      @@ -1,24 +1,58 @@
       apiVersion: v1
       kind: PersistentVolumeClaim
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"annotations":{},"finalizers":["kubernetes.io/pvc-protection"],"name":"bare-class","namespace":"shop"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Mi"}},"storageClassName":"none"}}
      +      {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"bare-class","namespace":"shop"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Mi"}},"storageClassName":"none"}}
         creationTimestamp: "<time-step-13>"
         finalizers:
         - kubernetes.io/pvc-protection
      +  managedFields:
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:spec:
      +        f:accessModes: {}
      +        f:resources:
      +          f:requests:
      +            f:storage: {}
      +        f:storageClassName: {}
      +    manager: kubectl
      +    operation: Apply
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:metadata:
      +        f:annotations:
      +          .: {}
      +          f:kubectl.kubernetes.io/last-applied-configuration: {}
      +        f:finalizers:
      +          .: {}
      +          v:"kubernetes.io/pvc-protection": {}
      +      f:spec:
      +        f:accessModes: {}
      +        f:resources:
      +          f:requests:
      +            .: {}
      +            f:storage: {}
      +        f:storageClassName: {}
      +        f:volumeMode: {}
      +        f:volumeName: {}
      +    manager: before-first-apply
      +    operation: Update
      +    time: "<time-step-19>"
         name: bare-class
         namespace: shop
         resourceVersion: "<resource-version-7>"
         uid: <uid-9>
       spec:
         accessModes:
         - ReadWriteOnce
         resources:
           requests:
             storage: 1Mi
         storageClassName: none
         volumeMode: Filesystem
         volumeName: disk
       status:
         phase: Pending
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-9/v1.ConfigMap.shop.bare-key <tmp>/MERGED-10/v1.ConfigMap.shop.bare-key
      --- <tmp>/LIVE-9/v1.ConfigMap.shop.bare-key
      +++ <tmp>/MERGED-10/v1.ConfigMap.shop.bare-key
      @@ -1,19 +1,19 @@
       apiVersion: v1
       binaryData:
         e: Zg==
       data:
         a: b
         c: d
       kind: ConfigMap
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","binaryData":{"e":"Zg=="},"data":{"a":"b","c":"d"},"kind":"ConfigMap","metadata":{"annotations":{"old":"note"},"labels":{"old":"label"},"name":"bare-key","namespace":"shop"}}
      +      {"apiVersion":"v1","data":{"a":"b"},"kind":"ConfigMap","metadata":{"name":"bare-key","namespace":"shop"}}
           old: note
         creationTimestamp: "<time-step-13>"
         labels:
           old: label
         name: bare-key
         namespace: shop
         resourceVersion: "<resource-version-8>"
         uid: <uid-10>
      diff -N -U1000000 <tmp>/LIVE-9/v1.ConfigMap.shop.new <tmp>/MERGED-10/v1.ConfigMap.shop.new
      --- <tmp>/LIVE-9/v1.ConfigMap.shop.new
      +++ <tmp>/MERGED-10/v1.ConfigMap.shop.new
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-19>"
      +  name: new
      +  namespace: shop
      +  uid: <uid-11>
      diff -N -U1000000 <tmp>/LIVE-9/v1.Service.shop.bare-unchanged <tmp>/MERGED-10/v1.Service.shop.bare-unchanged
      --- <tmp>/LIVE-9/v1.Service.shop.bare-unchanged
      +++ <tmp>/MERGED-10/v1.Service.shop.bare-unchanged
      @@ -1,27 +1,27 @@
       apiVersion: v1
       kind: Service
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"bare-unchanged","namespace":"shop"},"spec":{"ports":[{"port":80}]}}
      +      {"apiVersion":"v1","kind":"Service","metadata":{"name":"bare-unchanged","namespace":"shop"},"spec":{"ports":[{"port":80}]}}
         creationTimestamp: "<time-step-13>"
         name: bare-unchanged
         namespace: shop
         resourceVersion: "<resource-version-9>"
         uid: <uid-12>
       spec:
         clusterIP: <cluster-ip-2>
         clusterIPs:
         - <cluster-ip-2>
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         ipFamilyPolicy: SingleStack
         ports:
         - port: 80
           protocol: TCP
           targetPort: 80
         sessionAffinity: None
         type: ClusterIP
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
                  "binaryData": {
                      "e": "Zg=="
                  },
                  "data": {
                      "a": "b",
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"binaryData\":{\"e\":\"Zg==\"},\"data\":{\"a\":\"b\",\"c\":\"d\"},\"kind\":\"ConfigMap\",\"metadata\":{\"annotations\":{\"old\":\"note\"},\"labels\":{\"old\":\"label\"},\"name\":\"bare-key\",\"namespace\":\"shop\"}}\n",
                          "old": "note"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "labels": {
                          "old": "label"
                      },
                      "name": "bare-key",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-10>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"metadata\":{\"annotations\":{},\"name\":\"bare-unchanged\",\"namespace\":\"shop\"},\"spec\":{\"ports\":[{\"port\":80}]}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "name": "bare-unchanged",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-12>"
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
                      "uid": "<uid-5>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=shop --show-managed-fields -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-11/v1.ConfigMap.shop.bare-key <tmp>/MERGED-12/v1.ConfigMap.shop.bare-key
      --- <tmp>/LIVE-11/v1.ConfigMap.shop.bare-key
      +++ <tmp>/MERGED-12/v1.ConfigMap.shop.bare-key
      @@ -1,19 +1,48 @@
       apiVersion: v1
       binaryData:
         e: Zg==
       data:
         a: b
         c: d
       kind: ConfigMap
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","binaryData":{"e":"Zg=="},"data":{"a":"b","c":"d"},"kind":"ConfigMap","metadata":{"annotations":{"old":"note"},"labels":{"old":"label"},"name":"bare-key","namespace":"shop"}}
      +      {"apiVersion":"v1","data":{"a":"b"},"kind":"ConfigMap","metadata":{"name":"bare-key","namespace":"shop"}}
           old: note
         creationTimestamp: "<time-step-13>"
         labels:
           old: label
      +  managedFields:
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:data:
      +        f:a: {}
      +    manager: kubectl
      +    operation: Apply
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:binaryData:
      +        .: {}
      +        f:e: {}
      +      f:data:
      +        .: {}
      +        f:a: {}
      +        f:c: {}
      +      f:metadata:
      +        f:annotations:
      +          .: {}
      +          f:kubectl.kubernetes.io/last-applied-configuration: {}
      +          f:old: {}
      +        f:labels:
      +          .: {}
      +          f:old: {}
      +    manager: before-first-apply
      +    operation: Update
      +    time: "<time-step-19>"
         name: bare-key
         namespace: shop
         resourceVersion: "<resource-version-8>"
         uid: <uid-10>
      diff -N -U1000000 <tmp>/LIVE-11/v1.ConfigMap.shop.new <tmp>/MERGED-12/v1.ConfigMap.shop.new
      --- <tmp>/LIVE-11/v1.ConfigMap.shop.new
      +++ <tmp>/MERGED-12/v1.ConfigMap.shop.new
      @@ -0,0 +1,18 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-19>"
      +  managedFields:
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:data:
      +        f:a: {}
      +    manager: kubectl
      +    operation: Apply
      +    time: "<time-step-19>"
      +  name: new
      +  namespace: shop
      +  uid: <uid-13>
      diff -N -U1000000 <tmp>/LIVE-11/v1.Service.shop.bare-unchanged <tmp>/MERGED-12/v1.Service.shop.bare-unchanged
      --- <tmp>/LIVE-11/v1.Service.shop.bare-unchanged
      +++ <tmp>/MERGED-12/v1.Service.shop.bare-unchanged
      @@ -1,27 +1,63 @@
       apiVersion: v1
       kind: Service
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"bare-unchanged","namespace":"shop"},"spec":{"ports":[{"port":80}]}}
      +      {"apiVersion":"v1","kind":"Service","metadata":{"name":"bare-unchanged","namespace":"shop"},"spec":{"ports":[{"port":80}]}}
         creationTimestamp: "<time-step-13>"
      +  managedFields:
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:spec:
      +        f:ports:
      +          k:{"port":80,"protocol":"TCP"}:
      +            .: {}
      +            f:port: {}
      +    manager: kubectl
      +    operation: Apply
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:metadata:
      +        f:annotations:
      +          .: {}
      +          f:kubectl.kubernetes.io/last-applied-configuration: {}
      +      f:spec:
      +        f:clusterIP: {}
      +        f:clusterIPs: {}
      +        f:internalTrafficPolicy: {}
      +        f:ipFamilies: {}
      +        f:ipFamilyPolicy: {}
      +        f:ports:
      +          .: {}
      +          k:{"port":80,"protocol":"TCP"}:
      +            .: {}
      +            f:port: {}
      +            f:protocol: {}
      +            f:targetPort: {}
      +        f:sessionAffinity: {}
      +        f:type: {}
      +    manager: before-first-apply
      +    operation: Update
      +    time: "<time-step-19>"
         name: bare-unchanged
         namespace: shop
         resourceVersion: "<resource-version-9>"
         uid: <uid-12>
       spec:
         clusterIP: <cluster-ip-2>
         clusterIPs:
         - <cluster-ip-2>
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         ipFamilyPolicy: SingleStack
         ports:
         - port: 80
           protocol: TCP
           targetPort: 80
         sessionAffinity: None
         type: ClusterIP
       status:
         loadBalancer: {}
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --output=json -f <tmp>/probe.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "kind": "Service",
          "metadata": {
              "creationTimestamp": "<time-step-19>",
              "name": "sluiceway-probe-0",
              "namespace": "shop",
              "uid": "<uid-14>"
          },
          "spec": {
              "clusterIP": "10.96.0.0",
              "clusterIPs": [
                  "10.96.0.0"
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
  - run: kubectl diff --server-side --namespace=shop --field-manager=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "binaryData": {
                      "e": "Zg=="
                  },
                  "data": {
                      "a": "b",
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"binaryData\":{\"e\":\"Zg==\"},\"data\":{\"a\":\"b\",\"c\":\"d\"},\"kind\":\"ConfigMap\",\"metadata\":{\"annotations\":{\"old\":\"note\"},\"labels\":{\"old\":\"label\"},\"name\":\"own-manager\",\"namespace\":\"shop\"}}\n",
                          "old": "note"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "labels": {
                          "old": "label"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:binaryData": {
                                      ".": {},
                                      "f:e": {}
                                  },
                                  "f:data": {
                                      ".": {},
                                      "f:a": {},
                                      "f:c": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {},
                                          "f:old": {}
                                      },
                                      "f:labels": {
                                          ".": {},
                                          "f:old": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "own-manager",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-15>"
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
                      "uid": "<uid-5>"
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
      diff -N -U1000000 <tmp>/LIVE-13/apiextensions.k8s.io.v1.CustomResourceDefinition..cogs.example.com <tmp>/MERGED-14/apiextensions.k8s.io.v1.CustomResourceDefinition..cogs.example.com
      --- <tmp>/LIVE-13/apiextensions.k8s.io.v1.CustomResourceDefinition..cogs.example.com
      +++ <tmp>/MERGED-14/apiextensions.k8s.io.v1.CustomResourceDefinition..cogs.example.com
      @@ -1,50 +1,50 @@
       apiVersion: apiextensions.k8s.io/v1
       kind: CustomResourceDefinition
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"annotations":{},"labels":{"old":"label"},"name":"cogs.example.com"},"spec":{"group":"example.com","names":{"kind":"Cog","plural":"cogs"},"scope":"Namespaced","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}},"served":true,"storage":true}]}}
      +      {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"name":"cogs.example.com"},"spec":{"group":"example.com","names":{"kind":"Cog","plural":"cogs"},"scope":"Namespaced","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}},"served":true,"storage":true}]}}
         creationTimestamp: "<time-step-13>"
         generation: 1
         labels:
           old: label
         name: cogs.example.com
         resourceVersion: "<resource-version-11>"
         uid: <uid-16>
       spec:
         conversion:
           strategy: None
         group: example.com
         names:
           kind: Cog
           listKind: CogList
           plural: cogs
           singular: cog
         scope: Namespaced
         versions:
         - name: v1
           schema:
             openAPIV3Schema:
               type: object
               x-kubernetes-preserve-unknown-fields: true
           served: true
           storage: true
       status:
         acceptedNames:
           kind: Cog
           listKind: CogList
           plural: cogs
           singular: cog
         conditions:
         - lastTransitionTime: "<time-step-13>"
           message: no conflicts found
           reason: NoConflicts
           status: "True"
           type: NamesAccepted
         - lastTransitionTime: "<time-step-13>"
           message: the initial names have been accepted
           reason: InitialNamesAccepted
           status: "True"
           type: Established
         storedVersions:
         - v1
      diff -N -U1000000 <tmp>/LIVE-13/apps.v1.DaemonSet.shop.no-template <tmp>/MERGED-14/apps.v1.DaemonSet.shop.no-template
      --- <tmp>/LIVE-13/apps.v1.DaemonSet.shop.no-template
      +++ <tmp>/MERGED-14/apps.v1.DaemonSet.shop.no-template
      @@ -1,47 +1,47 @@
       apiVersion: apps/v1
       kind: DaemonSet
       metadata:
         annotations:
           deprecated.daemonset.template.generation: "1"
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"apps/v1","kind":"DaemonSet","metadata":{"annotations":{},"name":"no-template","namespace":"shop"},"spec":{"minReadySeconds":5,"selector":{"matchLabels":{"app":"no-template"}},"template":{"metadata":{"labels":{"app":"no-template"}},"spec":{"containers":[{"image":"web:1","name":"main"}]}}}}
      +      {"apiVersion":"apps/v1","kind":"DaemonSet","metadata":{"name":"no-template","namespace":"shop"},"spec":{"selector":{"matchLabels":{"app":"no-template"}},"template":{"metadata":{"labels":{"app":"no-template"}},"spec":{"containers":[{"image":"web:1","name":"main"}]}}}}
         creationTimestamp: "<time-step-13>"
         generation: 1
         name: no-template
         namespace: shop
         resourceVersion: "<resource-version-12>"
         uid: <uid-17>
       spec:
         minReadySeconds: 5
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: no-template
         template:
           metadata:
             labels:
               app: no-template
           spec:
             containers:
             - image: web:1
               imagePullPolicy: IfNotPresent
               name: main
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
         updateStrategy:
           rollingUpdate:
             maxSurge: 0
             maxUnavailable: 1
           type: RollingUpdate
       status:
         currentNumberScheduled: 0
         desiredNumberScheduled: 0
         numberMisscheduled: 0
         numberReady: 0
         observedGeneration: 1
      diff -N -U1000000 <tmp>/LIVE-13/apps.v1.DaemonSet.shop.template <tmp>/MERGED-14/apps.v1.DaemonSet.shop.template
      --- <tmp>/LIVE-13/apps.v1.DaemonSet.shop.template
      +++ <tmp>/MERGED-14/apps.v1.DaemonSet.shop.template
      @@ -1,48 +1,48 @@
       apiVersion: apps/v1
       kind: DaemonSet
       metadata:
         annotations:
           deprecated.daemonset.template.generation: "1"
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"apps/v1","kind":"DaemonSet","metadata":{"annotations":{},"name":"template","namespace":"shop"},"spec":{"selector":{"matchLabels":{"app":"template"}},"template":{"metadata":{"labels":{"app":"template"}},"spec":{"containers":[{"args":["old"],"image":"web:1","name":"main"}]}}}}
      +      {"apiVersion":"apps/v1","kind":"DaemonSet","metadata":{"name":"template","namespace":"shop"},"spec":{"selector":{"matchLabels":{"app":"template"}},"template":{"metadata":{"labels":{"app":"template"}},"spec":{"containers":[{"image":"web:1","name":"main"}]}}}}
         creationTimestamp: "<time-step-13>"
         generation: 1
         name: template
         namespace: shop
         resourceVersion: "<resource-version-13>"
         uid: <uid-18>
       spec:
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: template
         template:
           metadata:
             labels:
               app: template
           spec:
             containers:
             - args:
               - old
               image: web:1
               imagePullPolicy: IfNotPresent
               name: main
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
         updateStrategy:
           rollingUpdate:
             maxSurge: 0
             maxUnavailable: 1
           type: RollingUpdate
       status:
         currentNumberScheduled: 0
         desiredNumberScheduled: 0
         numberMisscheduled: 0
         numberReady: 0
         observedGeneration: 1
      diff -N -U1000000 <tmp>/LIVE-13/apps.v1.Deployment.shop.pull-policy <tmp>/MERGED-14/apps.v1.Deployment.shop.pull-policy
      --- <tmp>/LIVE-13/apps.v1.Deployment.shop.pull-policy
      +++ <tmp>/MERGED-14/apps.v1.Deployment.shop.pull-policy
      @@ -1,58 +1,58 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "1"
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{},"name":"pull-policy","namespace":"shop"},"spec":{"replicas":0,"selector":{"matchLabels":{"app":"pull-policy"}},"template":{"metadata":{"labels":{"app":"pull-policy"}},"spec":{"containers":[{"image":"web:1","name":"main"}]}}}}
      +      {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"pull-policy","namespace":"shop"},"spec":{"replicas":0,"selector":{"matchLabels":{"app":"pull-policy"}},"template":{"metadata":{"labels":{"app":"pull-policy"}},"spec":{"containers":[{"image":"web:latest","name":"main"}]}}}}
         creationTimestamp: "<time-step-13>"
      -  generation: 1
      +  generation: 2
         name: pull-policy
         namespace: shop
         resourceVersion: "<resource-version-14>"
         uid: <uid-19>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: pull-policy
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: pull-policy
           spec:
             containers:
      -      - image: web:1
      +      - image: web:latest
               imagePullPolicy: IfNotPresent
               name: main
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
         - lastTransitionTime: "<time-step-13>"
           lastUpdateTime: "<time-step-13>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-13>"
           lastUpdateTime: "<time-step-13>"
           message: ReplicaSet "pull-policy-54896b855d" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 1
         terminatingReplicas: 0
      diff -N -U1000000 <tmp>/LIVE-13/apps.v1.Deployment.shop.strategy <tmp>/MERGED-14/apps.v1.Deployment.shop.strategy
      --- <tmp>/LIVE-13/apps.v1.Deployment.shop.strategy
      +++ <tmp>/MERGED-14/apps.v1.Deployment.shop.strategy
      @@ -1,60 +1,60 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "1"
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{},"name":"strategy","namespace":"shop"},"spec":{"replicas":0,"selector":{"matchLabels":{"app":"strategy"}},"strategy":{"type":"Recreate"},"template":{"metadata":{"labels":{"app":"strategy"}},"spec":{"containers":[{"env":[{"name":"A","value":"a"},{"name":"B","value":"b"}],"image":"web:1","imagePullPolicy":"Never","name":"main"}]}}}}
      +      {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"strategy","namespace":"shop"},"spec":{"replicas":0,"selector":{"matchLabels":{"app":"strategy"}},"template":{"metadata":{"labels":{"app":"strategy"}},"spec":{"containers":[{"env":[{"name":"B","value":"b"}],"image":"web:1","name":"main"}]}}}}
         creationTimestamp: "<time-step-13>"
      -  generation: 1
      +  generation: 2
         name: strategy
         namespace: shop
         resourceVersion: "<resource-version-15>"
         uid: <uid-20>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: strategy
         strategy:
           type: Recreate
         template:
           metadata:
             labels:
               app: strategy
           spec:
             containers:
             - env:
               - name: A
                 value: a
               - name: B
                 value: b
               image: web:1
               imagePullPolicy: Never
               name: main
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
         - lastTransitionTime: "<time-step-13>"
           lastUpdateTime: "<time-step-13>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-13>"
           lastUpdateTime: "<time-step-13>"
           message: ReplicaSet "strategy-cd56dc5f9" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 1
         terminatingReplicas: 0
      diff -N -U1000000 <tmp>/LIVE-13/batch.v1.Job.shop.labels <tmp>/MERGED-14/batch.v1.Job.shop.labels
      --- <tmp>/LIVE-13/batch.v1.Job.shop.labels
      +++ <tmp>/MERGED-14/batch.v1.Job.shop.labels
      @@ -1,56 +1,56 @@
       apiVersion: batch/v1
       kind: Job
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{},"labels":{"old":"label"},"name":"labels","namespace":"shop"},"spec":{"backoffLimit":1,"suspend":true,"template":{"spec":{"containers":[{"image":"web:1","name":"main"}],"restartPolicy":"Never"}}}}
      +      {"apiVersion":"batch/v1","kind":"Job","metadata":{"name":"labels","namespace":"shop"},"spec":{"suspend":true,"template":{"spec":{"containers":[{"image":"web:1","name":"main"}],"restartPolicy":"Never"}}}}
         creationTimestamp: "<time-step-13>"
         generation: 1
         labels:
           old: label
         name: labels
         namespace: shop
         resourceVersion: "<resource-version-16>"
         uid: <uid-21>
       spec:
         backoffLimit: 1
         completionMode: NonIndexed
         completions: 1
         manualSelector: false
         parallelism: 1
         podReplacementPolicy: TerminatingOrFailed
         selector:
           matchLabels:
             batch.kubernetes.io/controller-uid: <uid-21>
         suspend: true
         template:
           metadata:
             labels:
               batch.kubernetes.io/controller-uid: <uid-21>
               batch.kubernetes.io/job-name: labels
               controller-uid: <uid-21>
               job-name: labels
           spec:
             containers:
             - image: web:1
               imagePullPolicy: IfNotPresent
               name: main
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             restartPolicy: Never
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
       status:
         conditions:
         - lastProbeTime: "<time-step-13>"
           lastTransitionTime: "<time-step-13>"
           message: Job suspended
           reason: JobSuspended
           status: "True"
           type: Suspended
         ready: 0
         terminating: 0
         uncountedTerminatedPods: {}
      diff -N -U1000000 <tmp>/LIVE-13/example.com.v1.Gear.shop.default <tmp>/MERGED-14/example.com.v1.Gear.shop.default
      --- <tmp>/LIVE-13/example.com.v1.Gear.shop.default
      +++ <tmp>/MERGED-14/example.com.v1.Gear.shop.default
      @@ -1,19 +1,19 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"example.com/v1","kind":"Gear","metadata":{"annotations":{},"name":"default","namespace":"shop"},"spec":{"a":"a","extra":{"empty":{},"list":["a"]},"speed":5}}
      +      {"apiVersion":"example.com/v1","kind":"Gear","metadata":{"name":"default","namespace":"shop"},"spec":{"a":"a"}}
         creationTimestamp: "<time-step-13>"
         generation: 1
         name: default
         namespace: shop
         resourceVersion: "<resource-version-17>"
         uid: <uid-22>
       spec:
         a: a
         extra:
           empty: {}
           list:
           - a
         speed: 5
      diff -N -U1000000 <tmp>/LIVE-13/example.com.v1.Gear.shop.other-version <tmp>/MERGED-14/example.com.v1.Gear.shop.other-version
      --- <tmp>/LIVE-13/example.com.v1.Gear.shop.other-version
      +++ <tmp>/MERGED-14/example.com.v1.Gear.shop.other-version
      @@ -1,15 +1,15 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"example.com/v2","kind":"Gear","metadata":{"annotations":{},"name":"other-version","namespace":"shop"},"spec":{"a":"a","speed":5}}
      +      {"apiVersion":"example.com/v1","kind":"Gear","metadata":{"name":"other-version","namespace":"shop"},"spec":{"a":"a"}}
         creationTimestamp: "<time-step-13>"
         generation: 1
         name: other-version
         namespace: shop
         resourceVersion: "<resource-version-18>"
         uid: <uid-23>
       spec:
         a: a
         speed: 5
      diff -N -U1000000 <tmp>/LIVE-13/rbac.authorization.k8s.io.v1.Role.shop.rules <tmp>/MERGED-14/rbac.authorization.k8s.io.v1.Role.shop.rules
      --- <tmp>/LIVE-13/rbac.authorization.k8s.io.v1.Role.shop.rules
      +++ <tmp>/MERGED-14/rbac.authorization.k8s.io.v1.Role.shop.rules
      @@ -1,18 +1,18 @@
       apiVersion: rbac.authorization.k8s.io/v1
       kind: Role
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"annotations":{},"name":"rules","namespace":"shop"},"rules":[{"apiGroups":[""],"resources":["pods"],"verbs":["get"]}]}
      +      {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"name":"rules","namespace":"shop"}}
         creationTimestamp: "<time-step-13>"
         name: rules
         namespace: shop
         resourceVersion: "<resource-version-19>"
         uid: <uid-24>
       rules:
       - apiGroups:
         - ""
         resources:
         - pods
         verbs:
         - get
      diff -N -U1000000 <tmp>/LIVE-13/scheduling.k8s.io.v1.PriorityClass..description <tmp>/MERGED-14/scheduling.k8s.io.v1.PriorityClass..description
      --- <tmp>/LIVE-13/scheduling.k8s.io.v1.PriorityClass..description
      +++ <tmp>/MERGED-14/scheduling.k8s.io.v1.PriorityClass..description
      @@ -1,15 +1,15 @@
       apiVersion: scheduling.k8s.io/v1
       description: old
       globalDefault: true
       kind: PriorityClass
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"scheduling.k8s.io/v1","description":"old","globalDefault":true,"kind":"PriorityClass","metadata":{"annotations":{},"name":"description"},"value":1}
      +      {"apiVersion":"scheduling.k8s.io/v1","globalDefault":true,"kind":"PriorityClass","metadata":{"name":"description"},"value":1}
         creationTimestamp: "<time-step-13>"
         generation: 1
         name: description
         resourceVersion: "<resource-version-20>"
         uid: <uid-25>
       preemptionPolicy: PreemptLowerPriority
       value: 1
      diff -N -U1000000 <tmp>/LIVE-13/v1.ConfigMap.shop.all-data <tmp>/MERGED-14/v1.ConfigMap.shop.all-data
      --- <tmp>/LIVE-13/v1.ConfigMap.shop.all-data
      +++ <tmp>/MERGED-14/v1.ConfigMap.shop.all-data
      @@ -1,13 +1,13 @@
       apiVersion: v1
       data:
         a: b
       kind: ConfigMap
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","data":{"a":"b"},"kind":"ConfigMap","metadata":{"annotations":{},"name":"all-data","namespace":"shop"}}
      +      {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"all-data","namespace":"shop"}}
         creationTimestamp: "<time-step-13>"
         name: all-data
         namespace: shop
         resourceVersion: "<resource-version-21>"
         uid: <uid-26>
      diff -N -U1000000 <tmp>/LIVE-13/v1.ConfigMap.shop.finalizer <tmp>/MERGED-14/v1.ConfigMap.shop.finalizer
      --- <tmp>/LIVE-13/v1.ConfigMap.shop.finalizer
      +++ <tmp>/MERGED-14/v1.ConfigMap.shop.finalizer
      @@ -1,15 +1,15 @@
       apiVersion: v1
       data:
         a: b
       kind: ConfigMap
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","data":{"a":"b"},"kind":"ConfigMap","metadata":{"annotations":{},"finalizers":["example.com/hold"],"name":"finalizer","namespace":"shop"}}
      +      {"apiVersion":"v1","data":{"a":"b"},"kind":"ConfigMap","metadata":{"name":"finalizer","namespace":"shop"}}
         creationTimestamp: "<time-step-13>"
         finalizers:
         - example.com/hold
         name: finalizer
         namespace: shop
         resourceVersion: "<resource-version-22>"
         uid: <uid-27>
      diff -N -U1000000 <tmp>/LIVE-13/v1.ConfigMap.shop.key <tmp>/MERGED-14/v1.ConfigMap.shop.key
      --- <tmp>/LIVE-13/v1.ConfigMap.shop.key
      +++ <tmp>/MERGED-14/v1.ConfigMap.shop.key
      @@ -1,19 +1,19 @@
       apiVersion: v1
       binaryData:
         e: Zg==
       data:
         a: b
         c: d
       kind: ConfigMap
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","binaryData":{"e":"Zg=="},"data":{"a":"b","c":"d"},"kind":"ConfigMap","metadata":{"annotations":{"old":"note"},"labels":{"old":"label"},"name":"key","namespace":"shop"}}
      +      {"apiVersion":"v1","data":{"a":"b"},"kind":"ConfigMap","metadata":{"name":"key","namespace":"shop"}}
           old: note
         creationTimestamp: "<time-step-13>"
         labels:
           old: label
         name: key
         namespace: shop
         resourceVersion: "<resource-version-23>"
         uid: <uid-28>
      diff -N -U1000000 <tmp>/LIVE-13/v1.ConfigMap.shop.shared-key <tmp>/MERGED-14/v1.ConfigMap.shop.shared-key
      --- <tmp>/LIVE-13/v1.ConfigMap.shop.shared-key
      +++ <tmp>/MERGED-14/v1.ConfigMap.shop.shared-key
      @@ -1,12 +1,13 @@
       apiVersion: v1
       data:
      +  a: b
         c: d
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-13>"
         labels:
           old: label
         name: shared-key
         namespace: shop
         resourceVersion: "<resource-version-24>"
         uid: <uid-29>
      diff -N -U1000000 <tmp>/LIVE-13/v1.Secret.shop.key-and-change <tmp>/MERGED-14/v1.Secret.shop.key-and-change
      --- <tmp>/LIVE-13/v1.Secret.shop.key-and-change
      +++ <tmp>/MERGED-14/v1.Secret.shop.key-and-change
      @@ -1,15 +1,15 @@
       apiVersion: v1
       data:
      -  a: '*** (before)'
      +  a: '*** (after)'
         c: '***'
       kind: Secret
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","data":{"a":"Yg==","c":"ZA=="},"kind":"Secret","metadata":{"annotations":{},"name":"key-and-change","namespace":"shop"}}
      +      {"apiVersion":"v1","data":{"a":"bmV3"},"kind":"Secret","metadata":{"name":"key-and-change","namespace":"shop"}}
         creationTimestamp: "<time-step-13>"
         name: key-and-change
         namespace: shop
         resourceVersion: "<resource-version-25>"
         uid: <uid-30>
       type: Opaque
      diff -N -U1000000 <tmp>/LIVE-13/v1.Secret.shop.type-and-key <tmp>/MERGED-14/v1.Secret.shop.type-and-key
      --- <tmp>/LIVE-13/v1.Secret.shop.type-and-key
      +++ <tmp>/MERGED-14/v1.Secret.shop.type-and-key
      @@ -1,17 +1,17 @@
       apiVersion: v1
       data:
         a: '***'
         c: '***'
       kind: Secret
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","data":{"a":"Yg==","c":"ZA=="},"kind":"Secret","metadata":{"annotations":{},"labels":{"old":"label"},"name":"type-and-key","namespace":"shop"},"type":"Opaque"}
      +      {"apiVersion":"v1","data":{"a":"Yg=="},"kind":"Secret","metadata":{"name":"type-and-key","namespace":"shop"}}
         creationTimestamp: "<time-step-13>"
         labels:
           old: label
         name: type-and-key
         namespace: shop
         resourceVersion: "<resource-version-26>"
         uid: <uid-31>
       type: Opaque
      diff -N -U1000000 <tmp>/LIVE-13/v1.Service.shop.affinity <tmp>/MERGED-14/v1.Service.shop.affinity
      --- <tmp>/LIVE-13/v1.Service.shop.affinity
      +++ <tmp>/MERGED-14/v1.Service.shop.affinity
      @@ -1,30 +1,30 @@
       apiVersion: v1
       kind: Service
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"affinity","namespace":"shop"},"spec":{"ports":[{"port":80,"targetPort":8080}],"sessionAffinity":"ClientIP"}}
      +      {"apiVersion":"v1","kind":"Service","metadata":{"name":"affinity","namespace":"shop"},"spec":{"clusterIP":"","ports":[{"port":80}]}}
         creationTimestamp: "<time-step-13>"
         name: affinity
         namespace: shop
         resourceVersion: "<resource-version-27>"
         uid: <uid-32>
       spec:
         clusterIP: <cluster-ip-3>
         clusterIPs:
         - <cluster-ip-3>
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         ipFamilyPolicy: SingleStack
         ports:
         - port: 80
           protocol: TCP
           targetPort: 8080
         sessionAffinity: ClientIP
         sessionAffinityConfig:
           clientIP:
             timeoutSeconds: 10800
         type: ClusterIP
       status:
         loadBalancer: {}
      diff -N -U1000000 <tmp>/LIVE-13/v1.Service.shop.headless <tmp>/MERGED-14/v1.Service.shop.headless
      --- <tmp>/LIVE-13/v1.Service.shop.headless
      +++ <tmp>/MERGED-14/v1.Service.shop.headless
      @@ -1,25 +1,25 @@
       apiVersion: v1
       kind: Service
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"headless","namespace":"shop"},"spec":{"clusterIP":"None","publishNotReadyAddresses":true}}
      +      {"apiVersion":"v1","kind":"Service","metadata":{"name":"headless","namespace":"shop"},"spec":{"clusterIP":"None"}}
         creationTimestamp: "<time-step-13>"
         name: headless
         namespace: shop
         resourceVersion: "<resource-version-28>"
         uid: <uid-33>
       spec:
         clusterIP: None
         clusterIPs:
         - None
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         - IPv6
         ipFamilyPolicy: RequireDualStack
         publishNotReadyAddresses: true
         sessionAffinity: None
         type: ClusterIP
       status:
         loadBalancer: {}
      diff -N -U1000000 <tmp>/LIVE-13/v1.Service.shop.local-policy <tmp>/MERGED-14/v1.Service.shop.local-policy
      --- <tmp>/LIVE-13/v1.Service.shop.local-policy
      +++ <tmp>/MERGED-14/v1.Service.shop.local-policy
      @@ -1,31 +1,31 @@
       apiVersion: v1
       kind: Service
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"local-policy","namespace":"shop"},"spec":{"externalTrafficPolicy":"Local","ports":[{"port":80}],"type":"LoadBalancer"}}
      +      {"apiVersion":"v1","kind":"Service","metadata":{"name":"local-policy","namespace":"shop"},"spec":{"ports":[{"port":80}],"type":"LoadBalancer"}}
         creationTimestamp: "<time-step-13>"
         name: local-policy
         namespace: shop
         resourceVersion: "<resource-version-29>"
         uid: <uid-34>
       spec:
         allocateLoadBalancerNodePorts: true
         clusterIP: <cluster-ip-4>
         clusterIPs:
         - <cluster-ip-4>
         externalTrafficPolicy: Local
         healthCheckNodePort: 40001
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         ipFamilyPolicy: SingleStack
         ports:
         - nodePort: 40002
           port: 80
           protocol: TCP
           targetPort: 80
         sessionAffinity: None
         type: LoadBalancer
       status:
         loadBalancer: {}
      diff -N -U1000000 <tmp>/LIVE-13/v1.Service.shop.node-port-number <tmp>/MERGED-14/v1.Service.shop.node-port-number
      --- <tmp>/LIVE-13/v1.Service.shop.node-port-number
      +++ <tmp>/MERGED-14/v1.Service.shop.node-port-number
      @@ -1,29 +1,29 @@
       apiVersion: v1
       kind: Service
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"node-port-number","namespace":"shop"},"spec":{"ports":[{"nodePort":30003,"port":80}],"type":"NodePort"}}
      +      {"apiVersion":"v1","kind":"Service","metadata":{"name":"node-port-number","namespace":"shop"},"spec":{"ports":[{"port":80}],"type":"NodePort"}}
         creationTimestamp: "<time-step-13>"
         name: node-port-number
         namespace: shop
         resourceVersion: "<resource-version-30>"
         uid: <uid-35>
       spec:
         clusterIP: <cluster-ip-5>
         clusterIPs:
         - <cluster-ip-5>
         externalTrafficPolicy: Cluster
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         ipFamilyPolicy: SingleStack
         ports:
         - nodePort: 30003
           port: 80
           protocol: TCP
           targetPort: 80
         sessionAffinity: None
         type: NodePort
       status:
         loadBalancer: {}
      diff -N -U1000000 <tmp>/LIVE-13/v1.Service.shop.node-port-type <tmp>/MERGED-14/v1.Service.shop.node-port-type
      --- <tmp>/LIVE-13/v1.Service.shop.node-port-type
      +++ <tmp>/MERGED-14/v1.Service.shop.node-port-type
      @@ -1,35 +1,35 @@
       apiVersion: v1
       kind: Service
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"node-port-type","namespace":"shop"},"spec":{"ports":[{"name":"a","port":80},{"name":"b","port":53,"protocol":"UDP"}],"type":"NodePort"}}
      +      {"apiVersion":"v1","kind":"Service","metadata":{"name":"node-port-type","namespace":"shop"},"spec":{"ports":[{"name":"a","port":80},{"name":"b","port":53,"protocol":"UDP"}]}}
         creationTimestamp: "<time-step-13>"
         name: node-port-type
         namespace: shop
         resourceVersion: "<resource-version-31>"
         uid: <uid-36>
       spec:
         clusterIP: <cluster-ip-6>
         clusterIPs:
         - <cluster-ip-6>
         externalTrafficPolicy: Cluster
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         ipFamilyPolicy: SingleStack
         ports:
         - name: a
           nodePort: 40003
           port: 80
           protocol: TCP
           targetPort: 80
         - name: b
           nodePort: 40004
           port: 53
           protocol: UDP
           targetPort: 53
         sessionAffinity: None
         type: NodePort
       status:
         loadBalancer: {}
      diff -N -U1000000 <tmp>/LIVE-13/v1.Service.shop.stated-ports <tmp>/MERGED-14/v1.Service.shop.stated-ports
      --- <tmp>/LIVE-13/v1.Service.shop.stated-ports
      +++ <tmp>/MERGED-14/v1.Service.shop.stated-ports
      @@ -1,32 +1,32 @@
       apiVersion: v1
       kind: Service
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"stated-ports","namespace":"shop"},"spec":{"externalTrafficPolicy":"Local","healthCheckNodePort":30001,"ports":[{"nodePort":30002,"port":80}],"publishNotReadyAddresses":true,"type":"LoadBalancer"}}
      +      {"apiVersion":"v1","kind":"Service","metadata":{"name":"stated-ports","namespace":"shop"},"spec":{"externalTrafficPolicy":"Local","healthCheckNodePort":30001,"ports":[{"nodePort":30002,"port":80}],"type":"LoadBalancer"}}
         creationTimestamp: "<time-step-13>"
         name: stated-ports
         namespace: shop
         resourceVersion: "<resource-version-32>"
         uid: <uid-37>
       spec:
         allocateLoadBalancerNodePorts: true
         clusterIP: <cluster-ip-7>
         clusterIPs:
         - <cluster-ip-7>
         externalTrafficPolicy: Local
         healthCheckNodePort: 30001
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         ipFamilyPolicy: SingleStack
         ports:
         - nodePort: 30002
           port: 80
           protocol: TCP
           targetPort: 80
         publishNotReadyAddresses: true
         sessionAffinity: None
         type: LoadBalancer
       status:
         loadBalancer: {}
      diff -N -U1000000 <tmp>/LIVE-13/v1.Service.shop.type-and-new-port <tmp>/MERGED-14/v1.Service.shop.type-and-new-port
      --- <tmp>/LIVE-13/v1.Service.shop.type-and-new-port
      +++ <tmp>/MERGED-14/v1.Service.shop.type-and-new-port
      @@ -1,31 +1,36 @@
       apiVersion: v1
       kind: Service
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"type-and-new-port","namespace":"shop"},"spec":{"ports":[{"name":"a","port":80}],"type":"LoadBalancer"}}
      +      {"apiVersion":"v1","kind":"Service","metadata":{"name":"type-and-new-port","namespace":"shop"},"spec":{"ports":[{"name":"a","port":80},{"name":"b","port":81}]}}
         creationTimestamp: "<time-step-13>"
         name: type-and-new-port
         namespace: shop
         resourceVersion: "<resource-version-33>"
         uid: <uid-38>
       spec:
         allocateLoadBalancerNodePorts: true
         clusterIP: <cluster-ip-8>
         clusterIPs:
         - <cluster-ip-8>
         externalTrafficPolicy: Cluster
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         ipFamilyPolicy: SingleStack
         ports:
         - name: a
           nodePort: 40005
           port: 80
           protocol: TCP
           targetPort: 80
      +  - name: b
      +    nodePort: 32769
      +    port: 81
      +    protocol: TCP
      +    targetPort: 81
         sessionAffinity: None
         type: LoadBalancer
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
                  "binaryData": {
                      "e": "Zg=="
                  },
                  "data": {
                      "a": "b",
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"binaryData\":{\"e\":\"Zg==\"},\"data\":{\"a\":\"b\",\"c\":\"d\"},\"kind\":\"ConfigMap\",\"metadata\":{\"annotations\":{\"old\":\"note\"},\"labels\":{\"old\":\"label\"},\"name\":\"key\",\"namespace\":\"shop\"}}\n",
                          "old": "note"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "labels": {
                          "old": "label"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:binaryData": {
                                      ".": {},
                                      "f:e": {}
                                  },
                                  "f:data": {
                                      ".": {},
                                      "f:a": {},
                                      "f:c": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {},
                                          "f:old": {}
                                      },
                                      "f:labels": {
                                          ".": {},
                                          "f:old": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "key",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-28>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "labels": {
                          "old": "label"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:c": {}
                                  },
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:old": {}
                                      }
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-15>"
                          }
                      ],
                      "name": "shared-key",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-29>"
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
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"data\":{\"a\":\"b\"},\"kind\":\"ConfigMap\",\"metadata\":{\"annotations\":{},\"finalizers\":[\"example.com/hold\"],\"name\":\"finalizer\",\"namespace\":\"shop\"}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "finalizers": [
                          "example.com/hold"
                      ],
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
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      },
                                      "f:finalizers": {
                                          ".": {},
                                          "v:\"example.com/hold\"": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "finalizer",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-27>"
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
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"data\":{\"a\":\"b\"},\"kind\":\"ConfigMap\",\"metadata\":{\"annotations\":{},\"name\":\"all-data\",\"namespace\":\"shop\"}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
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
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "all-data",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-26>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:c": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-15>"
                          }
                      ],
                      "name": "partly-shared-data",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-34>",
                      "uid": "<uid-39>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg==",
                      "c": "ZA=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"data\":{\"a\":\"Yg==\",\"c\":\"ZA==\"},\"kind\":\"Secret\",\"metadata\":{\"annotations\":{},\"labels\":{\"old\":\"label\"},\"name\":\"type-and-key\",\"namespace\":\"shop\"},\"type\":\"Opaque\"}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "labels": {
                          "old": "label"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {},
                                      "f:c": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      },
                                      "f:labels": {
                                          ".": {},
                                          "f:old": {}
                                      }
                                  },
                                  "f:type": {}
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "type-and-key",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-26>",
                      "uid": "<uid-31>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg==",
                      "c": "ZA=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"data\":{\"a\":\"Yg==\",\"c\":\"ZA==\"},\"kind\":\"Secret\",\"metadata\":{\"annotations\":{},\"name\":\"key-and-change\",\"namespace\":\"shop\"}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {},
                                      "f:c": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:type": {}
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "key-and-change",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-25>",
                      "uid": "<uid-30>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"Role\",\"metadata\":{\"annotations\":{},\"name\":\"rules\",\"namespace\":\"shop\"},\"rules\":[{\"apiGroups\":[\"\"],\"resources\":[\"pods\"],\"verbs\":[\"get\"]}]}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:rules": {}
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "rules",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-24>"
                  },
                  "rules": [
                      {
                          "apiGroups": [
                              ""
                          ],
                          "resources": [
                              "pods"
                          ],
                          "verbs": [
                              "get"
                          ]
                      }
                  ]
              },
              {
                  "apiVersion": "scheduling.k8s.io/v1",
                  "description": "old",
                  "globalDefault": true,
                  "kind": "PriorityClass",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"scheduling.k8s.io/v1\",\"description\":\"old\",\"globalDefault\":true,\"kind\":\"PriorityClass\",\"metadata\":{\"annotations\":{},\"name\":\"description\"},\"value\":1}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "scheduling.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:description": {},
                                  "f:globalDefault": {},
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:preemptionPolicy": {},
                                  "f:value": {}
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "description",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-25>"
                  },
                  "preemptionPolicy": "PreemptLowerPriority",
                  "value": 1
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Gear\",\"metadata\":{\"annotations\":{},\"name\":\"default\",\"namespace\":\"shop\"},\"spec\":{\"a\":\"a\",\"extra\":{\"empty\":{},\"list\":[\"a\"]},\"speed\":5}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:spec": {
                                      ".": {},
                                      "f:a": {},
                                      "f:extra": {
                                          ".": {},
                                          "f:empty": {},
                                          "f:list": {}
                                      },
                                      "f:speed": {}
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "default",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-22>"
                  },
                  "spec": {
                      "a": "a",
                      "extra": {
                          "empty": {},
                          "list": [
                              "a"
                          ]
                      },
                      "speed": 5
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"example.com/v2\",\"kind\":\"Gear\",\"metadata\":{\"annotations\":{},\"name\":\"other-version\",\"namespace\":\"shop\"},\"spec\":{\"a\":\"a\",\"speed\":5}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v2",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:spec": {
                                      ".": {},
                                      "f:a": {},
                                      "f:speed": {}
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "other-version",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-23>"
                  },
                  "spec": {
                      "a": "a",
                      "speed": 5
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"metadata\":{\"annotations\":{},\"name\":\"node-port-type\",\"namespace\":\"shop\"},\"spec\":{\"ports\":[{\"name\":\"a\",\"port\":80},{\"name\":\"b\",\"port\":53,\"protocol\":\"UDP\"}],\"type\":\"NodePort\"}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:externalTrafficPolicy": {},
                                      "f:internalTrafficPolicy": {},
                                      "f:ports": {
                                          ".": {},
                                          "k:{\"port\":53,\"protocol\":\"UDP\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:port": {},
                                              "f:protocol": {},
                                              "f:targetPort": {}
                                          },
                                          "k:{\"port\":80,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:port": {},
                                              "f:protocol": {},
                                              "f:targetPort": {}
                                          }
                                      },
                                      "f:sessionAffinity": {},
                                      "f:type": {}
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "node-port-type",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-31>",
                      "uid": "<uid-36>"
                  },
                  "spec": {
                      "clusterIP": "<cluster-ip-6>",
                      "clusterIPs": [
                          "<cluster-ip-6>"
                      ],
                      "externalTrafficPolicy": "Cluster",
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "name": "a",
                              "nodePort": 40003,
                              "port": 80,
                              "protocol": "TCP",
                              "targetPort": 80
                          },
                          {
                              "name": "b",
                              "nodePort": 40004,
                              "port": 53,
                              "protocol": "UDP",
                              "targetPort": 53
                          }
                      ],
                      "sessionAffinity": "None",
                      "type": "NodePort"
                  },
                  "status": {
                      "loadBalancer": {}
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"metadata\":{\"annotations\":{},\"name\":\"local-policy\",\"namespace\":\"shop\"},\"spec\":{\"externalTrafficPolicy\":\"Local\",\"ports\":[{\"port\":80}],\"type\":\"LoadBalancer\"}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:allocateLoadBalancerNodePorts": {},
                                      "f:externalTrafficPolicy": {},
                                      "f:internalTrafficPolicy": {},
                                      "f:ports": {
                                          ".": {},
                                          "k:{\"port\":80,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:port": {},
                                              "f:protocol": {},
                                              "f:targetPort": {}
                                          }
                                      },
                                      "f:sessionAffinity": {},
                                      "f:type": {}
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "local-policy",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-34>"
                  },
                  "spec": {
                      "allocateLoadBalancerNodePorts": true,
                      "clusterIP": "<cluster-ip-4>",
                      "clusterIPs": [
                          "<cluster-ip-4>"
                      ],
                      "externalTrafficPolicy": "Local",
                      "healthCheckNodePort": 40001,
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "nodePort": 40002,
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
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"metadata\":{\"annotations\":{},\"name\":\"stated-ports\",\"namespace\":\"shop\"},\"spec\":{\"externalTrafficPolicy\":\"Local\",\"healthCheckNodePort\":30001,\"ports\":[{\"nodePort\":30002,\"port\":80}],\"publishNotReadyAddresses\":true,\"type\":\"LoadBalancer\"}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:allocateLoadBalancerNodePorts": {},
                                      "f:externalTrafficPolicy": {},
                                      "f:healthCheckNodePort": {},
                                      "f:internalTrafficPolicy": {},
                                      "f:ports": {
                                          ".": {},
                                          "k:{\"port\":80,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:nodePort": {},
                                              "f:port": {},
                                              "f:protocol": {},
                                              "f:targetPort": {}
                                          }
                                      },
                                      "f:publishNotReadyAddresses": {},
                                      "f:sessionAffinity": {},
                                      "f:type": {}
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "stated-ports",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-32>",
                      "uid": "<uid-37>"
                  },
                  "spec": {
                      "allocateLoadBalancerNodePorts": true,
                      "clusterIP": "<cluster-ip-7>",
                      "clusterIPs": [
                          "<cluster-ip-7>"
                      ],
                      "externalTrafficPolicy": "Local",
                      "healthCheckNodePort": 30001,
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "nodePort": 30002,
                              "port": 80,
                              "protocol": "TCP",
                              "targetPort": 80
                          }
                      ],
                      "publishNotReadyAddresses": true,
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
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"metadata\":{\"annotations\":{},\"name\":\"node-port-number\",\"namespace\":\"shop\"},\"spec\":{\"ports\":[{\"nodePort\":30003,\"port\":80}],\"type\":\"NodePort\"}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:externalTrafficPolicy": {},
                                      "f:internalTrafficPolicy": {},
                                      "f:ports": {
                                          ".": {},
                                          "k:{\"port\":80,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:nodePort": {},
                                              "f:port": {},
                                              "f:protocol": {},
                                              "f:targetPort": {}
                                          }
                                      },
                                      "f:sessionAffinity": {},
                                      "f:type": {}
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "node-port-number",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-30>",
                      "uid": "<uid-35>"
                  },
                  "spec": {
                      "clusterIP": "<cluster-ip-5>",
                      "clusterIPs": [
                          "<cluster-ip-5>"
                      ],
                      "externalTrafficPolicy": "Cluster",
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "nodePort": 30003,
                              "port": 80,
                              "protocol": "TCP",
                              "targetPort": 80
                          }
                      ],
                      "sessionAffinity": "None",
                      "type": "NodePort"
                  },
                  "status": {
                      "loadBalancer": {}
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"metadata\":{\"annotations\":{},\"name\":\"affinity\",\"namespace\":\"shop\"},\"spec\":{\"ports\":[{\"port\":80,\"targetPort\":8080}],\"sessionAffinity\":\"ClientIP\"}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:internalTrafficPolicy": {},
                                      "f:ports": {
                                          ".": {},
                                          "k:{\"port\":80,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:port": {},
                                              "f:protocol": {},
                                              "f:targetPort": {}
                                          }
                                      },
                                      "f:sessionAffinity": {},
                                      "f:sessionAffinityConfig": {
                                          ".": {},
                                          "f:clientIP": {
                                              ".": {},
                                              "f:timeoutSeconds": {}
                                          }
                                      },
                                      "f:type": {}
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "affinity",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-27>",
                      "uid": "<uid-32>"
                  },
                  "spec": {
                      "clusterIP": "<cluster-ip-3>",
                      "clusterIPs": [
                          "<cluster-ip-3>"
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
                              "targetPort": 8080
                          }
                      ],
                      "sessionAffinity": "ClientIP",
                      "sessionAffinityConfig": {
                          "clientIP": {
                              "timeoutSeconds": 10800
                          }
                      },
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
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"metadata\":{\"annotations\":{},\"name\":\"type-and-new-port\",\"namespace\":\"shop\"},\"spec\":{\"ports\":[{\"name\":\"a\",\"port\":80}],\"type\":\"LoadBalancer\"}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:allocateLoadBalancerNodePorts": {},
                                      "f:externalTrafficPolicy": {},
                                      "f:internalTrafficPolicy": {},
                                      "f:ports": {
                                          ".": {},
                                          "k:{\"port\":80,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:port": {},
                                              "f:protocol": {},
                                              "f:targetPort": {}
                                          }
                                      },
                                      "f:sessionAffinity": {},
                                      "f:type": {}
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "type-and-new-port",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-33>",
                      "uid": "<uid-38>"
                  },
                  "spec": {
                      "allocateLoadBalancerNodePorts": true,
                      "clusterIP": "<cluster-ip-8>",
                      "clusterIPs": [
                          "<cluster-ip-8>"
                      ],
                      "externalTrafficPolicy": "Cluster",
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "name": "a",
                              "nodePort": 40005,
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
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"metadata\":{\"annotations\":{},\"name\":\"headless\",\"namespace\":\"shop\"},\"spec\":{\"clusterIP\":\"None\",\"publishNotReadyAddresses\":true}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:clusterIP": {},
                                      "f:internalTrafficPolicy": {},
                                      "f:publishNotReadyAddresses": {},
                                      "f:sessionAffinity": {},
                                      "f:type": {}
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "headless",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-28>",
                      "uid": "<uid-33>"
                  },
                  "spec": {
                      "clusterIP": "None",
                      "clusterIPs": [
                          "None"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4",
                          "IPv6"
                      ],
                      "ipFamilyPolicy": "RequireDualStack",
                      "publishNotReadyAddresses": true,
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
                          "deployment.kubernetes.io/revision": "1",
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"metadata\":{\"annotations\":{},\"name\":\"strategy\",\"namespace\":\"shop\"},\"spec\":{\"replicas\":0,\"selector\":{\"matchLabels\":{\"app\":\"strategy\"}},\"strategy\":{\"type\":\"Recreate\"},\"template\":{\"metadata\":{\"labels\":{\"app\":\"strategy\"}},\"spec\":{\"containers\":[{\"env\":[{\"name\":\"A\",\"value\":\"a\"},{\"name\":\"B\",\"value\":\"b\"}],\"image\":\"web:1\",\"imagePullPolicy\":\"Never\",\"name\":\"main\"}]}}}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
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
                              "time": "<time-step-13>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:progressDeadlineSeconds": {},
                                      "f:replicas": {},
                                      "f:revisionHistoryLimit": {},
                                      "f:selector": {},
                                      "f:strategy": {
                                          "f:type": {}
                                      },
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  ".": {},
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:env": {
                                                          ".": {},
                                                          "k:{\"name\":\"A\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"B\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:imagePullPolicy": {},
                                                      "f:name": {},
                                                      "f:resources": {},
                                                      "f:terminationMessagePath": {},
                                                      "f:terminationMessagePolicy": {}
                                                  }
                                              },
                                              "f:dnsPolicy": {},
                                              "f:restartPolicy": {},
                                              "f:schedulerName": {},
                                              "f:securityContext": {},
                                              "f:terminationGracePeriodSeconds": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "strategy",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-20>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "strategy"
                          }
                      },
                      "strategy": {
                          "type": "Recreate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "strategy"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "env": [
                                          {
                                              "name": "A",
                                              "value": "a"
                                          },
                                          {
                                              "name": "B",
                                              "value": "b"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "Never",
                                      "name": "main",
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
                              "lastTransitionTime": "<time-step-13>",
                              "lastUpdateTime": "<time-step-13>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-13>",
                              "lastUpdateTime": "<time-step-13>",
                              "message": "ReplicaSet \"strategy-cd56dc5f9\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 1,
                      "terminatingReplicas": 0
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "1",
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"metadata\":{\"annotations\":{},\"name\":\"pull-policy\",\"namespace\":\"shop\"},\"spec\":{\"replicas\":0,\"selector\":{\"matchLabels\":{\"app\":\"pull-policy\"}},\"template\":{\"metadata\":{\"labels\":{\"app\":\"pull-policy\"}},\"spec\":{\"containers\":[{\"image\":\"web:1\",\"name\":\"main\"}]}}}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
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
                              "time": "<time-step-13>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:progressDeadlineSeconds": {},
                                      "f:replicas": {},
                                      "f:revisionHistoryLimit": {},
                                      "f:selector": {},
                                      "f:strategy": {
                                          "f:rollingUpdate": {
                                              ".": {},
                                              "f:maxSurge": {},
                                              "f:maxUnavailable": {}
                                          },
                                          "f:type": {}
                                      },
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  ".": {},
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"main\"}": {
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
                                              "f:restartPolicy": {},
                                              "f:schedulerName": {},
                                              "f:securityContext": {},
                                              "f:terminationGracePeriodSeconds": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "pull-policy",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-19>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "pull-policy"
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
                                  "app": "pull-policy"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "lastTransitionTime": "<time-step-13>",
                              "lastUpdateTime": "<time-step-13>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-13>",
                              "lastUpdateTime": "<time-step-13>",
                              "message": "ReplicaSet \"pull-policy-54896b855d\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 1,
                      "terminatingReplicas": 0
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "DaemonSet",
                  "metadata": {
                      "annotations": {
                          "deprecated.daemonset.template.generation": "1",
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"apps/v1\",\"kind\":\"DaemonSet\",\"metadata\":{\"annotations\":{},\"name\":\"template\",\"namespace\":\"shop\"},\"spec\":{\"selector\":{\"matchLabels\":{\"app\":\"template\"}},\"template\":{\"metadata\":{\"labels\":{\"app\":\"template\"}},\"spec\":{\"containers\":[{\"args\":[\"old\"],\"image\":\"web:1\",\"name\":\"main\"}]}}}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-13>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deprecated.daemonset.template.generation": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:revisionHistoryLimit": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  ".": {},
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:args": {},
                                                      "f:image": {},
                                                      "f:imagePullPolicy": {},
                                                      "f:name": {},
                                                      "f:resources": {},
                                                      "f:terminationMessagePath": {},
                                                      "f:terminationMessagePolicy": {}
                                                  }
                                              },
                                              "f:dnsPolicy": {},
                                              "f:restartPolicy": {},
                                              "f:schedulerName": {},
                                              "f:securityContext": {},
                                              "f:terminationGracePeriodSeconds": {}
                                          }
                                      },
                                      "f:updateStrategy": {
                                          "f:rollingUpdate": {
                                              ".": {},
                                              "f:maxSurge": {},
                                              "f:maxUnavailable": {}
                                          },
                                          "f:type": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "template",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-18>"
                  },
                  "spec": {
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "template"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "template"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "args": [
                                          "old"
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "maxSurge": 0,
                              "maxUnavailable": 1
                          },
                          "type": "RollingUpdate"
                      }
                  },
                  "status": {
                      "currentNumberScheduled": 0,
                      "desiredNumberScheduled": 0,
                      "numberMisscheduled": 0,
                      "numberReady": 0,
                      "observedGeneration": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "DaemonSet",
                  "metadata": {
                      "annotations": {
                          "deprecated.daemonset.template.generation": "1",
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"apps/v1\",\"kind\":\"DaemonSet\",\"metadata\":{\"annotations\":{},\"name\":\"no-template\",\"namespace\":\"shop\"},\"spec\":{\"minReadySeconds\":5,\"selector\":{\"matchLabels\":{\"app\":\"no-template\"}},\"template\":{\"metadata\":{\"labels\":{\"app\":\"no-template\"}},\"spec\":{\"containers\":[{\"image\":\"web:1\",\"name\":\"main\"}]}}}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-13>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deprecated.daemonset.template.generation": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:minReadySeconds": {},
                                      "f:revisionHistoryLimit": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  ".": {},
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"main\"}": {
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
                                              "f:restartPolicy": {},
                                              "f:schedulerName": {},
                                              "f:securityContext": {},
                                              "f:terminationGracePeriodSeconds": {}
                                          }
                                      },
                                      "f:updateStrategy": {
                                          "f:rollingUpdate": {
                                              ".": {},
                                              "f:maxSurge": {},
                                              "f:maxUnavailable": {}
                                          },
                                          "f:type": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "no-template",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-17>"
                  },
                  "spec": {
                      "minReadySeconds": 5,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "no-template"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "no-template"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "maxSurge": 0,
                              "maxUnavailable": 1
                          },
                          "type": "RollingUpdate"
                      }
                  },
                  "status": {
                      "currentNumberScheduled": 0,
                      "desiredNumberScheduled": 0,
                      "numberMisscheduled": 0,
                      "numberReady": 0,
                      "observedGeneration": 1
                  }
              },
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"metadata\":{\"annotations\":{},\"labels\":{\"old\":\"label\"},\"name\":\"labels\",\"namespace\":\"shop\"},\"spec\":{\"backoffLimit\":1,\"suspend\":true,\"template\":{\"spec\":{\"containers\":[{\"image\":\"web:1\",\"name\":\"main\"}],\"restartPolicy\":\"Never\"}}}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "generation": 1,
                      "labels": {
                          "old": "label"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:conditions": {},
                                      "f:ready": {},
                                      "f:terminating": {},
                                      "f:uncountedTerminatedPods": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-13>"
                          },
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      },
                                      "f:labels": {
                                          ".": {},
                                          "f:old": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:backoffLimit": {},
                                      "f:completionMode": {},
                                      "f:completions": {},
                                      "f:manualSelector": {},
                                      "f:parallelism": {},
                                      "f:podReplacementPolicy": {},
                                      "f:suspend": {},
                                      "f:template": {
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"main\"}": {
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
                                              "f:restartPolicy": {},
                                              "f:schedulerName": {},
                                              "f:securityContext": {},
                                              "f:terminationGracePeriodSeconds": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "labels",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-21>"
                  },
                  "spec": {
                      "backoffLimit": 1,
                      "completionMode": "NonIndexed",
                      "completions": 1,
                      "manualSelector": false,
                      "parallelism": 1,
                      "podReplacementPolicy": "TerminatingOrFailed",
                      "selector": {
                          "matchLabels": {
                              "batch.kubernetes.io/controller-uid": "<uid-21>"
                          }
                      },
                      "suspend": true,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-21>",
                                  "batch.kubernetes.io/job-name": "labels",
                                  "controller-uid": "<uid-21>",
                                  "job-name": "labels"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "restartPolicy": "Never",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastProbeTime": "<time-step-13>",
                              "lastTransitionTime": "<time-step-13>",
                              "message": "Job suspended",
                              "reason": "JobSuspended",
                              "status": "True",
                              "type": "Suspended"
                          }
                      ],
                      "ready": 0,
                      "terminating": 0,
                      "uncountedTerminatedPods": {}
                  }
              },
              {
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"metadata\":{\"annotations\":{},\"labels\":{\"old\":\"label\"},\"name\":\"cogs.example.com\"},\"spec\":{\"group\":\"example.com\",\"names\":{\"kind\":\"Cog\",\"plural\":\"cogs\"},\"scope\":\"Namespaced\",\"versions\":[{\"name\":\"v1\",\"schema\":{\"openAPIV3Schema\":{\"type\":\"object\",\"x-kubernetes-preserve-unknown-fields\":true}},\"served\":true,\"storage\":true}]}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "generation": 1,
                      "labels": {
                          "old": "label"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "apiextensions.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:acceptedNames": {
                                          "f:kind": {},
                                          "f:listKind": {},
                                          "f:plural": {},
                                          "f:singular": {}
                                      },
                                      "f:conditions": {
                                          "k:{\"type\":\"Established\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"NamesAccepted\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kube-apiserver",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-13>"
                          },
                          {
                              "apiVersion": "apiextensions.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      },
                                      "f:labels": {
                                          ".": {},
                                          "f:old": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:conversion": {
                                          ".": {},
                                          "f:strategy": {}
                                      },
                                      "f:group": {},
                                      "f:names": {
                                          "f:kind": {},
                                          "f:listKind": {},
                                          "f:plural": {},
                                          "f:singular": {}
                                      },
                                      "f:scope": {},
                                      "f:versions": {}
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "cogs.example.com",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-16>"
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
                          "kind": "Cog",
                          "listKind": "CogList",
                          "plural": "cogs",
                          "singular": "cog"
                      },
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-13>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-13>",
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
          "kind": "List",
          "apiVersion": "v1",
          "metadata": {},
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-19>",
                      "name": "sluiceway-probe-0",
                      "namespace": "shop",
                      "uid": "<uid-40>"
                  }
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-19>",
                      "name": "sluiceway-probe-1",
                      "namespace": "shop",
                      "uid": "<uid-41>"
                  },
                  "rules": null
              },
              {
                  "apiVersion": "scheduling.k8s.io/v1",
                  "kind": "PriorityClass",
                  "metadata": {
                      "creationTimestamp": "<time-step-19>",
                      "generation": 1,
                      "name": "sluiceway-probe-2",
                      "uid": "<uid-42>"
                  },
                  "preemptionPolicy": "PreemptLowerPriority",
                  "value": 1
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-19>",
                      "generation": 1,
                      "name": "sluiceway-probe-3",
                      "namespace": "shop",
                      "uid": "<uid-43>"
                  },
                  "spec": {
                      "a": "a",
                      "speed": 3
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-19>",
                      "name": "sluiceway-probe-4",
                      "namespace": "shop",
                      "uid": "<uid-44>"
                  },
                  "spec": {
                      "clusterIP": "10.96.0.0",
                      "clusterIPs": [
                          "10.96.0.0"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "name": "a",
                              "port": 80,
                              "protocol": "TCP",
                              "targetPort": 80
                          },
                          {
                              "name": "b",
                              "port": 53,
                              "protocol": "UDP",
                              "targetPort": 53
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
                      "creationTimestamp": "<time-step-19>",
                      "name": "sluiceway-probe-5",
                      "namespace": "shop",
                      "uid": "<uid-45>"
                  },
                  "spec": {
                      "allocateLoadBalancerNodePorts": true,
                      "clusterIP": "10.96.0.0",
                      "clusterIPs": [
                          "10.96.0.0"
                      ],
                      "externalTrafficPolicy": "Cluster",
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "nodePort": 32769,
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
                      "creationTimestamp": "<time-step-19>",
                      "name": "sluiceway-probe-6",
                      "namespace": "shop",
                      "uid": "<uid-46>"
                  },
                  "spec": {
                      "allocateLoadBalancerNodePorts": true,
                      "clusterIP": "10.96.0.0",
                      "clusterIPs": [
                          "10.96.0.0"
                      ],
                      "externalTrafficPolicy": "Local",
                      "healthCheckNodePort": 32770,
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "nodePort": 32769,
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
                      "creationTimestamp": "<time-step-19>",
                      "name": "sluiceway-probe-7",
                      "namespace": "shop",
                      "uid": "<uid-47>"
                  },
                  "spec": {
                      "clusterIP": "10.96.0.0",
                      "clusterIPs": [
                          "10.96.0.0"
                      ],
                      "externalTrafficPolicy": "Cluster",
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "nodePort": 32769,
                              "port": 80,
                              "protocol": "TCP",
                              "targetPort": 80
                          }
                      ],
                      "sessionAffinity": "None",
                      "type": "NodePort"
                  },
                  "status": {
                      "loadBalancer": {}
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-19>",
                      "name": "sluiceway-probe-8",
                      "namespace": "shop",
                      "uid": "<uid-48>"
                  },
                  "spec": {
                      "clusterIP": "10.96.0.0",
                      "clusterIPs": [
                          "10.96.0.0"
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
                      "creationTimestamp": "<time-step-19>",
                      "name": "sluiceway-probe-9",
                      "namespace": "shop",
                      "uid": "<uid-49>"
                  },
                  "spec": {
                      "clusterIP": "10.96.0.0",
                      "clusterIPs": [
                          "10.96.0.0"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "name": "a",
                              "port": 80,
                              "protocol": "TCP",
                              "targetPort": 80
                          },
                          {
                              "name": "b",
                              "port": 81,
                              "protocol": "TCP",
                              "targetPort": 81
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
                      "creationTimestamp": "<time-step-19>",
                      "name": "sluiceway-probe-10",
                      "namespace": "shop",
                      "uid": "<uid-50>"
                  },
                  "spec": {
                      "clusterIP": "None",
                      "clusterIPs": [
                          "None"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4",
                          "IPv6"
                      ],
                      "ipFamilyPolicy": "RequireDualStack",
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
                      "creationTimestamp": "<time-step-19>",
                      "generation": 1,
                      "name": "sluiceway-probe-11",
                      "namespace": "shop",
                      "uid": "<uid-51>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "strategy"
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
                                  "app": "strategy"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "env": [
                                          {
                                              "name": "B",
                                              "value": "b"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                  "status": {}
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-19>",
                      "generation": 1,
                      "name": "sluiceway-probe-12",
                      "namespace": "shop",
                      "uid": "<uid-52>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "pull-policy"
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
                                  "app": "pull-policy"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:latest",
                                      "imagePullPolicy": "Always",
                                      "name": "main",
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
                  "status": {}
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "DaemonSet",
                  "metadata": {
                      "annotations": {
                          "deprecated.daemonset.template.generation": "1"
                      },
                      "creationTimestamp": "<time-step-19>",
                      "generation": 1,
                      "name": "sluiceway-probe-13",
                      "namespace": "shop",
                      "uid": "<uid-53>"
                  },
                  "spec": {
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "template"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "template"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "maxSurge": 0,
                              "maxUnavailable": 1
                          },
                          "type": "RollingUpdate"
                      }
                  },
                  "status": {
                      "currentNumberScheduled": 0,
                      "desiredNumberScheduled": 0,
                      "numberMisscheduled": 0,
                      "numberReady": 0
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "DaemonSet",
                  "metadata": {
                      "annotations": {
                          "deprecated.daemonset.template.generation": "1"
                      },
                      "creationTimestamp": "<time-step-19>",
                      "generation": 1,
                      "name": "sluiceway-probe-14",
                      "namespace": "shop",
                      "uid": "<uid-54>"
                  },
                  "spec": {
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "no-template"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "no-template"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "maxSurge": 0,
                              "maxUnavailable": 1
                          },
                          "type": "RollingUpdate"
                      }
                  },
                  "status": {
                      "currentNumberScheduled": 0,
                      "desiredNumberScheduled": 0,
                      "numberMisscheduled": 0,
                      "numberReady": 0
                  }
              },
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-19>",
                      "generation": 1,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-55>",
                          "batch.kubernetes.io/job-name": "sluiceway-probe-15",
                          "controller-uid": "<uid-55>",
                          "job-name": "sluiceway-probe-15"
                      },
                      "name": "sluiceway-probe-15",
                      "namespace": "shop",
                      "uid": "<uid-55>"
                  },
                  "spec": {
                      "backoffLimit": 6,
                      "completionMode": "NonIndexed",
                      "completions": 1,
                      "manualSelector": false,
                      "parallelism": 1,
                      "podReplacementPolicy": "TerminatingOrFailed",
                      "selector": {
                          "matchLabels": {
                              "batch.kubernetes.io/controller-uid": "<uid-55>"
                          }
                      },
                      "suspend": true,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-55>",
                                  "batch.kubernetes.io/job-name": "sluiceway-probe-15",
                                  "controller-uid": "<uid-55>",
                                  "job-name": "sluiceway-probe-15"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "restartPolicy": "Never",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30
                          }
                      }
                  },
                  "status": {}
              }
          ]
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "binaryData": {
              "e": "Zg=="
          },
          "data": {
              "a": "b",
              "c": "d"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"binaryData\":{\"e\":\"Zg==\"},\"data\":{\"a\":\"b\",\"c\":\"d\"},\"kind\":\"ConfigMap\",\"metadata\":{\"annotations\":{\"old\":\"note\"},\"labels\":{\"old\":\"label\"},\"name\":\"ignored\",\"namespace\":\"shop\"}}\n",
                  "old": "note"
              },
              "creationTimestamp": "<time-step-13>",
              "labels": {
                  "old": "label"
              },
              "managedFields": [
                  {
                      "apiVersion": "v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:binaryData": {
                              ".": {},
                              "f:e": {}
                          },
                          "f:data": {
                              ".": {},
                              "f:a": {},
                              "f:c": {}
                          },
                          "f:metadata": {
                              "f:annotations": {
                                  ".": {},
                                  "f:kubectl.kubernetes.io/last-applied-configuration": {},
                                  "f:old": {}
                              },
                              "f:labels": {
                                  ".": {},
                                  "f:old": {}
                              }
                          }
                      },
                      "manager": "kubectl-client-side-apply",
                      "operation": "Update",
                      "time": "<time-step-13>"
                  }
              ],
              "name": "ignored",
              "namespace": "shop",
              "resourceVersion": "<resource-version-35>",
              "uid": "<uid-56>"
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-15/example.com.v1.Gear.shop.unchanged <tmp>/MERGED-16/example.com.v1.Gear.shop.unchanged
      --- <tmp>/LIVE-15/example.com.v1.Gear.shop.unchanged
      +++ <tmp>/MERGED-16/example.com.v1.Gear.shop.unchanged
      @@ -1,15 +1,15 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"example.com/v1","kind":"Gear","metadata":{"annotations":{},"name":"unchanged","namespace":"shop"},"spec":{"a":"a"}}
      +      {"apiVersion":"example.com/v1","kind":"Gear","metadata":{"name":"unchanged","namespace":"shop"},"spec":{"a":"a"}}
         creationTimestamp: "<time-step-13>"
         generation: 1
         name: unchanged
         namespace: shop
         resourceVersion: "<resource-version-36>"
         uid: <uid-57>
       spec:
         a: a
         speed: 3
      diff -N -U1000000 <tmp>/LIVE-15/v1.Service.shop.other-name <tmp>/MERGED-16/v1.Service.shop.other-name
      --- <tmp>/LIVE-15/v1.Service.shop.other-name
      +++ <tmp>/MERGED-16/v1.Service.shop.other-name
      @@ -1,27 +1,29 @@
       apiVersion: v1
       kind: Service
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"other-name","namespace":"shop"},"spec":{"ports":[{"port":80}]}}
      +      {"apiVersion":"v1","kind":"Service","metadata":{"labels":{"new":"label"},"name":"other-name","namespace":"shop"},"spec":{"ports":[{"port":80}]}}
         creationTimestamp: "<time-step-14>"
      +  labels:
      +    new: label
         name: other-name
         namespace: shop
         resourceVersion: "<resource-version-37>"
         uid: <uid-58>
       spec:
         clusterIP: <cluster-ip-9>
         clusterIPs:
         - <cluster-ip-9>
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         ipFamilyPolicy: SingleStack
         ports:
         - port: 80
           protocol: TCP
           targetPort: 80
         sessionAffinity: None
         type: ClusterIP
       status:
         loadBalancer: {}
      diff -N -U1000000 <tmp>/LIVE-15/v1.Service.shop.unchanged <tmp>/MERGED-16/v1.Service.shop.unchanged
      --- <tmp>/LIVE-15/v1.Service.shop.unchanged
      +++ <tmp>/MERGED-16/v1.Service.shop.unchanged
      @@ -1,27 +1,29 @@
       apiVersion: v1
       kind: Service
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"unchanged","namespace":"shop"},"spec":{"ports":[{"port":80}]}}
      +      {"apiVersion":"v1","kind":"Service","metadata":{"labels":{"new":"label"},"name":"unchanged","namespace":"shop"},"spec":{"ports":[{"port":80}]}}
         creationTimestamp: "<time-step-13>"
      +  labels:
      +    new: label
         name: unchanged
         namespace: shop
         resourceVersion: "<resource-version-38>"
         uid: <uid-59>
       spec:
         clusterIP: <cluster-ip-10>
         clusterIPs:
         - <cluster-ip-10>
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         ipFamilyPolicy: SingleStack
         ports:
         - port: 80
           protocol: TCP
           targetPort: 80
         sessionAffinity: None
         type: ClusterIP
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
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"metadata\":{\"annotations\":{},\"name\":\"unchanged\",\"namespace\":\"shop\"},\"spec\":{\"ports\":[{\"port\":80}]}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:internalTrafficPolicy": {},
                                      "f:ports": {
                                          ".": {},
                                          "k:{\"port\":80,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:port": {},
                                              "f:protocol": {},
                                              "f:targetPort": {}
                                          }
                                      },
                                      "f:sessionAffinity": {},
                                      "f:type": {}
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "unchanged",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-38>",
                      "uid": "<uid-59>"
                  },
                  "spec": {
                      "clusterIP": "<cluster-ip-10>",
                      "clusterIPs": [
                          "<cluster-ip-10>"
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
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"metadata\":{\"annotations\":{},\"name\":\"other-name\",\"namespace\":\"shop\"},\"spec\":{\"ports\":[{\"port\":80}]}}\n"
                      },
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:internalTrafficPolicy": {},
                                      "f:ports": {
                                          ".": {},
                                          "k:{\"port\":80,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:port": {},
                                              "f:protocol": {},
                                              "f:targetPort": {}
                                          }
                                      },
                                      "f:sessionAffinity": {},
                                      "f:type": {}
                                  }
                              },
                              "manager": "ci",
                              "operation": "Update",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "other-name",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-37>",
                      "uid": "<uid-58>"
                  },
                  "spec": {
                      "clusterIP": "<cluster-ip-9>",
                      "clusterIPs": [
                          "<cluster-ip-9>"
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
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Gear\",\"metadata\":{\"annotations\":{},\"name\":\"unchanged\",\"namespace\":\"shop\"},\"spec\":{\"a\":\"a\"}}\n"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:spec": {
                                      ".": {},
                                      "f:a": {},
                                      "f:speed": {}
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "unchanged",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-36>",
                      "uid": "<uid-57>"
                  },
                  "spec": {
                      "a": "a",
                      "speed": 3
                  }
              },
              {
                  "apiVersion": "v1",
                  "binaryData": {
                      "e": "Zg=="
                  },
                  "data": {
                      "a": "b",
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"binaryData\":{\"e\":\"Zg==\"},\"data\":{\"a\":\"b\",\"c\":\"d\"},\"kind\":\"ConfigMap\",\"metadata\":{\"annotations\":{\"old\":\"note\"},\"labels\":{\"old\":\"label\"},\"name\":\"ignored\",\"namespace\":\"shop\"}}\n",
                          "old": "note"
                      },
                      "creationTimestamp": "<time-step-13>",
                      "labels": {
                          "old": "label"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:binaryData": {
                                      ".": {},
                                      "f:e": {}
                                  },
                                  "f:data": {
                                      ".": {},
                                      "f:a": {},
                                      "f:c": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {},
                                          "f:old": {}
                                      },
                                      "f:labels": {
                                          ".": {},
                                          "f:old": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "ignored",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-35>",
                      "uid": "<uid-56>"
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
                      "uid": "<uid-5>"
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
          "kind": "List",
          "apiVersion": "v1",
          "metadata": {},
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-19>",
                      "labels": {
                          "new": "label"
                      },
                      "name": "sluiceway-probe-0",
                      "namespace": "shop",
                      "uid": "<uid-60>"
                  },
                  "spec": {
                      "clusterIP": "10.96.0.0",
                      "clusterIPs": [
                          "10.96.0.0"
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
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-19>",
                      "generation": 1,
                      "name": "sluiceway-probe-1",
                      "namespace": "shop",
                      "uid": "<uid-61>"
                  },
                  "spec": {
                      "a": "a",
                      "speed": 3
                  }
              }
          ]
      }
- deploy: deploy
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-17/v1.PersistentVolumeClaim.shop.class <tmp>/MERGED-18/v1.PersistentVolumeClaim.shop.class
      --- <tmp>/LIVE-17/v1.PersistentVolumeClaim.shop.class
      +++ <tmp>/MERGED-18/v1.PersistentVolumeClaim.shop.class
      @@ -1,23 +1,23 @@
       apiVersion: v1
       kind: PersistentVolumeClaim
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"annotations":{},"finalizers":["kubernetes.io/pvc-protection"],"name":"class","namespace":"shop"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Mi"}},"storageClassName":"none"}}
      +      {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"class","namespace":"shop"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Mi"}}}}
         creationTimestamp: "<time-step-13>"
         finalizers:
         - kubernetes.io/pvc-protection
         name: class
         namespace: shop
         resourceVersion: "<resource-version-6>"
         uid: <uid-7>
       spec:
         accessModes:
         - ReadWriteOnce
         resources:
           requests:
             storage: 1Mi
         storageClassName: none
         volumeMode: Filesystem
       status:
         phase: Pending
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --output=json -f <tmp>/probe.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "kind": "PersistentVolumeClaim",
          "metadata": {
              "creationTimestamp": "<time-step-20>",
              "finalizers": [
                  "kubernetes.io/pvc-protection"
              ],
              "name": "sluiceway-probe-0",
              "namespace": "shop",
              "uid": "<uid-62>"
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
              "storageClassName": "standard",
              "volumeMode": "Filesystem"
          },
          "status": {
              "phase": "Pending"
          }
      }
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      persistentvolumeclaim/class serverside-applied
    stderr: |+
      Warning: failed to re-apply configuration after performing Server-Side Apply migration. This is non-fatal and will be retried next time you apply. Error: PersistentVolumeClaim "class" is invalid: spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims
      @@ -10,7 +10,7 @@
         }
        },
        "VolumeName": "",
      - "StorageClassName": "none",
      + "StorageClassName": null,
        "VolumeMode": "Filesystem",
        "DataSource": null,
        "DataSourceRef": null,


format: 2
scenario: facts-for-rules
description: protect sees what a delete or a scale-down takes along. autoDeploy leaves a first deploy, a Job, an object that was deleted by hand, a create that can't be told from one, and the takeover of an unchanged object.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.37.1, server: v1.37.2}
digest: sha256:6d9bce1af8a70df28b7d9c446d419ced2663f133b10d276e0786ff0d8f946645
scenario_digest: sha256:dada7f3e239926c4f5129da882810d8d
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
    client-side.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: old}
      spec:
        persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
        selector: {matchLabels: {app: old}}
        template: {metadata: {labels: {app: old}}, spec: {containers: [{name: a, image: a}]}}
        volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}]
    data.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-0, namespace: shop}, spec: {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: db, namespace: shop}
        spec:
          replicas: 0
          persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
          selector: {matchLabels: {app: db}}
          template: {metadata: {labels: {app: db}}, spec: {containers: [{name: a, image: a}]}}
          volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}]
    deleted.yaml: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: deleted}, data: {a: b}}
    first.yaml: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: first}, data: {a: b}}
    job.yaml: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: job}, data: {a: b}}
      ---
      {apiVersion: batch/v1, kind: Job, metadata: {name: a}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}
    no-prune.yaml: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: no-prune}, data: {a: b}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: new}}
    qualifies.yaml: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: qualifies}, data: {a: new}}
    sluiceway.yaml: |
      stacks:
      - path: data.yaml
        tool: kubectl
        options:
          prune: true
        protect:
        - Secret
        - PersistentVolumeClaim
      - path: client-side.yaml
        tool: kubectl
        options:
          namespace: shop
        protect:
        - PersistentVolumeClaim
      - path: takeover.yaml
        tool: kubectl
        options:
          namespace: shop
        autoDeploy:
        - op: update
      - path: qualifies.yaml
        tool: kubectl
        options:
          namespace: shop
        autoDeploy:
        - op: update
      - path: first.yaml
        tool: kubectl
        options:
          namespace: shop
        autoDeploy:
        - op: create
          type: '*'
      - path: job.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
        autoDeploy:
        - op: create
          type: '*'
      - path: deleted.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
        autoDeploy:
        - op: create
          type: '*'
      - path: no-prune.yaml
        tool: kubectl
        options:
          namespace: shop
        autoDeploy:
        - op: create
          type: '*'
    takeover.yaml: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: takeover}, data: {a: new}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: theirs}, data: {a: b}}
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
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: |
      W diff.go:723] Object (apps/v1, Kind=StatefulSet: old) keeps changing, diffing without lock
      Error from server (Conflict): Apply failed with 1 conflict: conflict with "kubectl-client-side-apply" using apps/v1: .spec.volumeClaimTemplates
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"metadata\":{\"annotations\":{},\"name\":\"old\",\"namespace\":\"shop\"},\"spec\":{\"persistentVolumeClaimRetentionPolicy\":{\"whenScaled\":\"Delete\"},\"replicas\":2,\"selector\":{\"matchLabels\":{\"app\":\"old\"}},\"template\":{\"metadata\":{\"labels\":{\"app\":\"old\"}},\"spec\":{\"containers\":[{\"image\":\"a\",\"name\":\"a\"}]}},\"volumeClaimTemplates\":[{\"metadata\":{\"name\":\"data\"},\"spec\":{\"accessModes\":[\"ReadWriteOnce\"],\"resources\":{\"requests\":{\"storage\":\"1Mi\"}},\"storageClassName\":\"none\"}}]}}\n"
                      },
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:collisionCount": {},
                                      "f:currentReplicas": {},
                                      "f:currentRevision": {},
                                      "f:observedGeneration": {},
                                      "f:replicas": {},
                                      "f:updateRevision": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-11>"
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
                                      "f:persistentVolumeClaimRetentionPolicy": {
                                          ".": {},
                                          "f:whenDeleted": {},
                                          "f:whenScaled": {}
                                      },
                                      "f:podManagementPolicy": {},
                                      "f:replicas": {},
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
                                              "f:restartPolicy": {},
                                              "f:schedulerName": {},
                                              "f:securityContext": {},
                                              "f:terminationGracePeriodSeconds": {}
                                          }
                                      },
                                      "f:updateStrategy": {
                                          "f:rollingUpdate": {
                                              ".": {},
                                              "f:maxUnavailable": {},
                                              "f:partition": {}
                                          },
                                          "f:type": {}
                                      },
                                      "f:volumeClaimTemplates": {}
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-11>"
                          }
                      ],
                      "name": "old",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Delete"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 2,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "old"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "old"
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
                                  "storageClassName": "none",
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
                      "currentReplicas": 1,
                      "currentRevision": "old-77dff7dfd8",
                      "observedGeneration": 1,
                      "replicas": 1,
                      "updateRevision": "old-77dff7dfd8",
                      "updatedReplicas": 1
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
  - run: kubectl diff --server-side --namespace=shop --force-conflicts --show-managed-fields -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.StatefulSet.shop.old <tmp>/MERGED-2/apps.v1.StatefulSet.shop.old
      --- <tmp>/LIVE-1/apps.v1.StatefulSet.shop.old
      +++ <tmp>/MERGED-2/apps.v1.StatefulSet.shop.old
      @@ -1,131 +1,151 @@
       apiVersion: apps/v1
       kind: StatefulSet
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{},"name":"old","namespace":"shop"},"spec":{"persistentVolumeClaimRetentionPolicy":{"whenScaled":"Delete"},"replicas":2,"selector":{"matchLabels":{"app":"old"}},"template":{"metadata":{"labels":{"app":"old"}},"spec":{"containers":[{"image":"a","name":"a"}]}},"volumeClaimTemplates":[{"metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Mi"}},"storageClassName":"none"}}]}}
      +      {"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"name":"old","namespace":"shop"},"spec":{"persistentVolumeClaimRetentionPolicy":{"whenScaled":"Delete"},"selector":{"matchLabels":{"app":"old"}},"template":{"metadata":{"labels":{"app":"old"}},"spec":{"containers":[{"image":"a","name":"a"}]}},"volumeClaimTemplates":[{"metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Mi"}},"storageClassName":"none"}}]}}
         creationTimestamp: "<time-step-11>"
         generation: 1
         managedFields:
         - apiVersion: apps/v1
           fieldsType: FieldsV1
           fieldsV1:
      +      f:spec:
      +        f:persistentVolumeClaimRetentionPolicy:
      +          f:whenScaled: {}
      +        f:selector: {}
      +        f:template:
      +          f:metadata:
      +            f:labels:
      +              f:app: {}
      +          f:spec:
      +            f:containers:
      +              k:{"name":"a"}:
      +                .: {}
      +                f:image: {}
      +                f:name: {}
      +        f:volumeClaimTemplates: {}
      +    manager: kubectl
      +    operation: Apply
      +    time: "<time-step-22>"
      +  - apiVersion: apps/v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
             f:status:
               f:collisionCount: {}
               f:currentReplicas: {}
               f:currentRevision: {}
               f:observedGeneration: {}
               f:replicas: {}
               f:updateRevision: {}
               f:updatedReplicas: {}
           manager: kube-controller-manager
           operation: Update
           subresource: status
           time: "<time-step-11>"
         - apiVersion: apps/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:metadata:
               f:annotations:
                 .: {}
                 f:kubectl.kubernetes.io/last-applied-configuration: {}
             f:spec:
               f:persistentVolumeClaimRetentionPolicy:
                 .: {}
                 f:whenDeleted: {}
                 f:whenScaled: {}
               f:podManagementPolicy: {}
               f:replicas: {}
               f:revisionHistoryLimit: {}
               f:selector: {}
               f:template:
                 f:metadata:
                   f:labels:
                     .: {}
                     f:app: {}
                 f:spec:
                   f:containers:
                     k:{"name":"a"}:
                       .: {}
                       f:image: {}
                       f:imagePullPolicy: {}
                       f:name: {}
                       f:resources: {}
                       f:terminationMessagePath: {}
                       f:terminationMessagePolicy: {}
                   f:dnsPolicy: {}
                   f:restartPolicy: {}
                   f:schedulerName: {}
                   f:securityContext: {}
                   f:terminationGracePeriodSeconds: {}
               f:updateStrategy:
                 f:rollingUpdate:
                   .: {}
                   f:maxUnavailable: {}
                   f:partition: {}
                 f:type: {}
      -        f:volumeClaimTemplates: {}
           manager: kubectl-client-side-apply
           operation: Update
           time: "<time-step-11>"
         name: old
         namespace: shop
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
       spec:
         persistentVolumeClaimRetentionPolicy:
           whenDeleted: Retain
           whenScaled: Delete
         podManagementPolicy: OrderedReady
         replicas: 2
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: old
         serviceName: ""
         template:
           metadata:
             labels:
               app: old
           spec:
             containers:
             - image: a
               imagePullPolicy: Always
               name: a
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
             maxUnavailable: 1
             partition: 0
           type: RollingUpdate
         volumeClaimTemplates:
         - apiVersion: v1
           kind: PersistentVolumeClaim
           metadata:
             name: data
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
       status:
         availableReplicas: 0
         collisionCount: 0
         currentReplicas: 1
         currentRevision: old-77dff7dfd8
         observedGeneration: 1
         replicas: 1
         updateRevision: old-77dff7dfd8
         updatedReplicas: 1
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --force-conflicts --output=json -f <tmp>/probe.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "apps/v1",
          "kind": "StatefulSet",
          "metadata": {
              "creationTimestamp": "<time-step-22>",
              "generation": 1,
              "name": "sluiceway-probe-0",
              "namespace": "shop",
              "uid": "<uid-3>"
          },
          "spec": {
              "persistentVolumeClaimRetentionPolicy": {
                  "whenDeleted": "Retain",
                  "whenScaled": "Delete"
              },
              "podManagementPolicy": "OrderedReady",
              "replicas": 1,
              "revisionHistoryLimit": 10,
              "selector": {
                  "matchLabels": {
                      "app": "old"
                  }
              },
              "serviceName": "",
              "template": {
                  "metadata": {
                      "labels": {
                          "app": "old"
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
                          "storageClassName": "none",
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
              "replicas": 0
          }
      }
  - run: kubectl get PersistentVolumeClaim.v1. --namespace=shop --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "name": "data-db-0",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-4>"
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
                      "creationTimestamp": "<time-step-11>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "labels": {
                          "app": "old"
                      },
                      "name": "data-old-0",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-5>"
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
                      "creationTimestamp": "<time-step-9>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "name": "data-old-1",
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
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get Secret.v1.,ConfigMap.v1.,Service.v1.,StatefulSet.v1.apps,Deployment.v1.apps --namespace=shop --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-2 |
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
                      "creationTimestamp": "<time-step-9>",
                      "name": "job",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-7>"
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
                      "name": "kube-root-ca.crt",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "name": "no-prune",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-8>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "old"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "name": "qualifies",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-9>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"deleted\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "deleted.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2e4799830782cf6e",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-10>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"job\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "job.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-b4ac7ccf3de4f726",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "old"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "name": "takeover",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-12>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "name": "theirs",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-13>"
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "generation": 1,
                      "name": "db",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-14>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Delete"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 1,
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
                      "currentReplicas": 1,
                      "currentRevision": "db-6878c4b857",
                      "observedGeneration": 1,
                      "replicas": 1,
                      "updateRevision": "db-6878c4b857",
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"metadata\":{\"annotations\":{},\"name\":\"old\",\"namespace\":\"shop\"},\"spec\":{\"persistentVolumeClaimRetentionPolicy\":{\"whenScaled\":\"Delete\"},\"replicas\":2,\"selector\":{\"matchLabels\":{\"app\":\"old\"}},\"template\":{\"metadata\":{\"labels\":{\"app\":\"old\"}},\"spec\":{\"containers\":[{\"image\":\"a\",\"name\":\"a\"}]}},\"volumeClaimTemplates\":[{\"metadata\":{\"name\":\"data\"},\"spec\":{\"accessModes\":[\"ReadWriteOnce\"],\"resources\":{\"requests\":{\"storage\":\"1Mi\"}},\"storageClassName\":\"none\"}}]}}\n"
                      },
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "old",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Delete"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 2,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "old"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "old"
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
                                  "storageClassName": "none",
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
                      "currentReplicas": 1,
                      "currentRevision": "old-77dff7dfd8",
                      "observedGeneration": 1,
                      "replicas": 1,
                      "updateRevision": "old-77dff7dfd8",
                      "updatedReplicas": 1
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmap sluiceway-5b9137863dad3132 --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"namespace\":\"shop\",\"name\":\"db\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"leaving\"}\n{\"apiVersion\":\"v1\",\"kind\":\"PersistentVolumeClaim\",\"namespace\":\"shop\",\"name\":\"data-db-0\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "data.yaml"
              },
              "creationTimestamp": "<time-step-9>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-5b9137863dad3132",
              "namespace": "default",
              "resourceVersion": "<resource-version-14>",
              "uid": "<uid-15>"
          }
      }
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "kind": "Namespace",
          "metadata": {
              "creationTimestamp": "<time-step-9>",
              "labels": {
                  "a": "b",
                  "kubernetes.io/metadata.name": "leaving"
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
                      "time": "<time-step-9>"
                  }
              ],
              "name": "leaving",
              "resourceVersion": "<resource-version-15>",
              "uid": "<uid-16>"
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
  - run: kubectl get configmaps --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"namespace\":\"shop\",\"name\":\"db\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"leaving\"}\n{\"apiVersion\":\"v1\",\"kind\":\"PersistentVolumeClaim\",\"namespace\":\"shop\",\"name\":\"data-db-0\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "data.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-5b9137863dad3132",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-15>"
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
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/apps.v1.StatefulSet.shop.db <tmp>/MERGED-4/apps.v1.StatefulSet.shop.db
      --- <tmp>/LIVE-3/apps.v1.StatefulSet.shop.db
      +++ <tmp>/MERGED-4/apps.v1.StatefulSet.shop.db
      @@ -1,65 +1,65 @@
       apiVersion: apps/v1
       kind: StatefulSet
       metadata:
         creationTimestamp: "<time-step-9>"
      -  generation: 1
      +  generation: 2
         name: db
         namespace: shop
         resourceVersion: "<resource-version-13>"
         uid: <uid-14>
       spec:
         persistentVolumeClaimRetentionPolicy:
           whenDeleted: Retain
           whenScaled: Delete
         podManagementPolicy: OrderedReady
      -  replicas: 1
      +  replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: db
         serviceName: ""
         template:
           metadata:
             labels:
               app: db
           spec:
             containers:
             - image: a
               imagePullPolicy: Always
               name: a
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
             maxUnavailable: 1
             partition: 0
           type: RollingUpdate
         volumeClaimTemplates:
         - apiVersion: v1
           kind: PersistentVolumeClaim
           metadata:
             name: data
           spec:
             accessModes:
             - ReadWriteOnce
             resources:
               requests:
                 storage: 1Mi
             volumeMode: Filesystem
           status:
             phase: Pending
       status:
         availableReplicas: 0
         collisionCount: 0
         currentReplicas: 1
         currentRevision: db-6878c4b857
         observedGeneration: 1
         replicas: 1
         updateRevision: db-6878c4b857
         updatedReplicas: 1
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.default.sluiceway-5b9137863dad3132 <tmp>/MERGED-4/v1.ConfigMap.default.sluiceway-5b9137863dad3132
      --- <tmp>/LIVE-3/v1.ConfigMap.default.sluiceway-5b9137863dad3132
      +++ <tmp>/MERGED-4/v1.ConfigMap.default.sluiceway-5b9137863dad3132
      @@ -1,17 +1,18 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"apps/v1","kind":"StatefulSet","namespace":"shop","name":"db"}
           {"apiVersion":"v1","kind":"Namespace","name":"leaving"}
           {"apiVersion":"v1","kind":"PersistentVolumeClaim","namespace":"shop","name":"data-db-0"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: e6a0133634cbdc7b
           sluiceway.dev/stack: data.yaml
         creationTimestamp: "<time-step-9>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-5b9137863dad3132
         namespace: default
         resourceVersion: "<resource-version-14>"
         uid: <uid-15>
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "data-db-0",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-4>"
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
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:persistentVolumeClaimRetentionPolicy": {
                                          "f:whenScaled": {}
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
                                              }
                                          }
                                      },
                                      "f:volumeClaimTemplates": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-9>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:collisionCount": {},
                                      "f:currentReplicas": {},
                                      "f:currentRevision": {},
                                      "f:observedGeneration": {},
                                      "f:replicas": {},
                                      "f:updateRevision": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "db",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-14>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Delete"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 1,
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
                      "currentReplicas": 1,
                      "currentRevision": "db-6878c4b857",
                      "observedGeneration": 1,
                      "replicas": 1,
                      "updateRevision": "db-6878c4b857",
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"namespace\":\"shop\",\"name\":\"db\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"leaving\"}\n{\"apiVersion\":\"v1\",\"kind\":\"PersistentVolumeClaim\",\"namespace\":\"shop\",\"name\":\"data-db-0\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "data.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "sluiceway-5b9137863dad3132",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-14>",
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
  - run: kubectl api-resources --namespaced=true --verbs=list,delete --no-headers
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmaps                 cm       v1                             true   ConfigMap
      endpoints                  ep       v1                             true   Endpoints
      events                     ev       v1                             true   Event
      limitranges                limits   v1                             true   LimitRange
      persistentvolumeclaims     pvc      v1                             true   PersistentVolumeClaim
      pods                       po       v1                             true   Pod
      podtemplates                        v1                             true   PodTemplate
      replicationcontrollers     rc       v1                             true   ReplicationController
      resourcequotas             quota    v1                             true   ResourceQuota
      secrets                             v1                             true   Secret
      serviceaccounts            sa       v1                             true   ServiceAccount
      services                   svc      v1                             true   Service
      controllerrevisions                 apps/v1                        true   ControllerRevision
      daemonsets                 ds       apps/v1                        true   DaemonSet
      deployments                deploy   apps/v1                        true   Deployment
      replicasets                rs       apps/v1                        true   ReplicaSet
      statefulsets               sts      apps/v1                        true   StatefulSet
      horizontalpodautoscalers   hpa      autoscaling/v2                 true   HorizontalPodAutoscaler
      cronjobs                   cj       batch/v1                       true   CronJob
      jobs                                batch/v1                       true   Job
      podcertificaterequests              certificates.k8s.io/v1         true   PodCertificateRequest
      leases                              coordination.k8s.io/v1         true   Lease
      endpointslices                      discovery.k8s.io/v1            true   EndpointSlice
      events                     ev       events.k8s.io/v1               true   Event
      ingresses                  ing      networking.k8s.io/v1           true   Ingress
      networkpolicies            netpol   networking.k8s.io/v1           true   NetworkPolicy
      poddisruptionbudgets       pdb      policy/v1                      true   PodDisruptionBudget
      rolebindings                        rbac.authorization.k8s.io/v1   true   RoleBinding
      roles                               rbac.authorization.k8s.io/v1   true   Role
      resourceclaims                      resource.k8s.io/v1             true   ResourceClaim
      resourceclaimtemplates              resource.k8s.io/v1             true   ResourceClaimTemplate
      csistoragecapacities                storage.k8s.io/v1              true   CSIStorageCapacity
  - run: kubectl get DaemonSet.v1.apps,Deployment.v1.apps,ReplicaSet.v1.apps,StatefulSet.v1.apps,HorizontalPodAutoscaler.v2.autoscaling,CronJob.v1.batch,Job.v1.batch,PodCertificateRequest.v1.certificates.k8s.io,Lease.v1.coordination.k8s.io,Ingress.v1.networking.k8s.io,NetworkPolicy.v1.networking.k8s.io,PodDisruptionBudget.v1.policy,Role.v1.rbac.authorization.k8s.io,RoleBinding.v1.rbac.authorization.k8s.io,ResourceClaim.v1.resource.k8s.io,ResourceClaimTemplate.v1.resource.k8s.io,CSIStorageCapacity.v1.storage.k8s.io,ConfigMap.v1.,LimitRange.v1.,PersistentVolumeClaim.v1.,Pod.v1.,PodTemplate.v1.,ReplicationController.v1.,ResourceQuota.v1.,Secret.v1.,Service.v1.,ServiceAccount.v1. --namespace=leaving --output=json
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
                      "creationTimestamp": "<time-step-9>",
                      "name": "kube-root-ca.crt",
                      "namespace": "leaving",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-17>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-16>",
                      "name": "by-hand",
                      "namespace": "leaving",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-18>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "kind": "ServiceAccount",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "name": "default",
                      "namespace": "leaving",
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
  - run: kubectl get PersistentVolumeClaim.v1. --namespace=shop --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get Secret.v1.,ConfigMap.v1.,Service.v1.,StatefulSet.v1.apps,Deployment.v1.apps --namespace=shop --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl get configmap sluiceway-2e4799830782cf6e --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"deleted\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "deleted.yaml"
              },
              "creationTimestamp": "<time-step-9>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-2e4799830782cf6e",
              "namespace": "shop",
              "resourceVersion": "<resource-version-9>",
              "uid": "<uid-10>"
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.deleted <tmp>/MERGED-6/v1.ConfigMap.shop.deleted
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.deleted
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.deleted
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-22>"
      +  name: deleted
      +  namespace: shop
      +  uid: <uid-20>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"deleted\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "deleted.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "sluiceway-2e4799830782cf6e",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-10>"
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
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-7/v1.ConfigMap.shop.first <tmp>/MERGED-8/v1.ConfigMap.shop.first
      --- <tmp>/LIVE-7/v1.ConfigMap.shop.first
      +++ <tmp>/MERGED-8/v1.ConfigMap.shop.first
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-22>"
      +  name: first
      +  namespace: shop
      +  uid: <uid-21>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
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
                      "namespace": "shop",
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
  - run: kubectl get configmap sluiceway-b4ac7ccf3de4f726 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"job\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "job.yaml"
              },
              "creationTimestamp": "<time-step-9>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-b4ac7ccf3de4f726",
              "namespace": "shop",
              "resourceVersion": "<resource-version-10>",
              "uid": "<uid-11>"
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-9/batch.v1.Job.shop.a <tmp>/MERGED-10/batch.v1.Job.shop.a
      --- <tmp>/LIVE-9/batch.v1.Job.shop.a
      +++ <tmp>/MERGED-10/batch.v1.Job.shop.a
      @@ -0,0 +1,45 @@
      +apiVersion: batch/v1
      +kind: Job
      +metadata:
      +  creationTimestamp: "<time-step-22>"
      +  generation: 1
      +  labels:
      +    batch.kubernetes.io/controller-uid: <uid-22>
      +    batch.kubernetes.io/job-name: a
      +    controller-uid: <uid-22>
      +    job-name: a
      +  name: a
      +  namespace: shop
      +  uid: <uid-22>
      +spec:
      +  backoffLimit: 6
      +  completionMode: NonIndexed
      +  completions: 1
      +  manualSelector: false
      +  parallelism: 1
      +  podReplacementPolicy: TerminatingOrFailed
      +  selector:
      +    matchLabels:
      +      batch.kubernetes.io/controller-uid: <uid-22>
      +  suspend: false
      +  template:
      +    metadata:
      +      labels:
      +        batch.kubernetes.io/controller-uid: <uid-22>
      +        batch.kubernetes.io/job-name: a
      +        controller-uid: <uid-22>
      +        job-name: a
      +    spec:
      +      containers:
      +      - image: a
      +        imagePullPolicy: Always
      +        name: a
      +        resources: {}
      +        terminationMessagePath: /dev/termination-log
      +        terminationMessagePolicy: File
      +      dnsPolicy: ClusterFirst
      +      restartPolicy: Never
      +      schedulerName: default-scheduler
      +      securityContext: {}
      +      terminationGracePeriodSeconds: 30
      +status: {}
      diff -N -U1000000 <tmp>/LIVE-9/v1.ConfigMap.shop.sluiceway-b4ac7ccf3de4f726 <tmp>/MERGED-10/v1.ConfigMap.shop.sluiceway-b4ac7ccf3de4f726
      --- <tmp>/LIVE-9/v1.ConfigMap.shop.sluiceway-b4ac7ccf3de4f726
      +++ <tmp>/MERGED-10/v1.ConfigMap.shop.sluiceway-b4ac7ccf3de4f726
      @@ -1,15 +1,16 @@
       apiVersion: v1
       data:
         objects: |
      +    {"apiVersion":"batch/v1","kind":"Job","name":"a"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"job"}
       kind: ConfigMap
       metadata:
         annotations:
           sluiceway.dev/stack: job.yaml
         creationTimestamp: "<time-step-9>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-b4ac7ccf3de4f726
         namespace: shop
         resourceVersion: "<resource-version-10>"
         uid: <uid-11>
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
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "job",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-7>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"job\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "job.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "sluiceway-b4ac7ccf3de4f726",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-11>"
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
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-11/v1.ConfigMap.shop.new <tmp>/MERGED-12/v1.ConfigMap.shop.new
      --- <tmp>/LIVE-11/v1.ConfigMap.shop.new
      +++ <tmp>/MERGED-12/v1.ConfigMap.shop.new
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-22>"
      +  name: new
      +  namespace: shop
      +  uid: <uid-23>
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
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "no-prune",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-8>"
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
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-13/v1.ConfigMap.shop.qualifies <tmp>/MERGED-14/v1.ConfigMap.shop.qualifies
      --- <tmp>/LIVE-13/v1.ConfigMap.shop.qualifies
      +++ <tmp>/MERGED-14/v1.ConfigMap.shop.qualifies
      @@ -1,10 +1,10 @@
       apiVersion: v1
       data:
      -  a: old
      +  a: new
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-9>"
         name: qualifies
         namespace: shop
         resourceVersion: "<resource-version-8>"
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
                      "a": "old"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "qualifies",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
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
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-15/v1.ConfigMap.shop.takeover <tmp>/MERGED-16/v1.ConfigMap.shop.takeover
      --- <tmp>/LIVE-15/v1.ConfigMap.shop.takeover
      +++ <tmp>/MERGED-16/v1.ConfigMap.shop.takeover
      @@ -1,10 +1,10 @@
       apiVersion: v1
       data:
      -  a: old
      +  a: new
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-9>"
         name: takeover
         namespace: shop
         resourceVersion: "<resource-version-11>"
         uid: <uid-12>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "old"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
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
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "takeover",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-12>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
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
                                      ".": {},
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "theirs",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-13>"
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

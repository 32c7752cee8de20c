format: 2
scenario: ignored-fields
description: The manifests change fields that are left to others, and fields beside them. Only the latter are on the row.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.37.1, server: v1.37.2}
digest: sha256:970082035440f3d42e063983981789c2defbd3114afac44a43c49c56f73ca19b
scenario_digest: sha256:fd4a6fad3feb8d31657f3fd0402cb0e1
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
    kinds.yaml: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: gears.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Gear, plural: gears}
          versions:
            - name: v1
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
    main.yaml: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web, annotations: {note: two, sluiceway.dev/prune: disabled}}
        spec:
          replicas: 3
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec:
              containers:
                - {name: proxy, image: 'proxy:2'}
                - {name: web, image: 'web:2', env: [{name: NEW, value: two}, {name: ADDED, value: two}]}
      - {apiVersion: v1, kind: Secret, metadata: {name: keys}, stringData: {rotated: CANARY-credentials-4, seeded: CANARY-credentials-5, plain: CANARY-credentials-6}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: lists}, spec: {hooks: [{name: b, bundle: none}, {name: a, path: /new}, {name: c, bundle: three}], tags: [c], slots: [c], parts: [{name: right, size: 2}, {name: left, size: 2}]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: maps}, spec: {limits: {memory: 2}}}
    sluiceway.yaml: |
      stacks:
        - path: main.yaml
          tool: kubectl
          options:
            namespace: shop
            ignoreDifferences:
              - kind: Deployment
                group: apps
                name: w*
                namespace: shop
                paths: [spec.replicas, metadata.annotations, "containers[web].image", "containers[web].env[KEPT]", "containers[web].env[NEW]"]
              - {kind: Secret, paths: [data.rotated, stringData.seeded]}
              - {kind: Gear, name: lists, paths: ["spec.hooks[*].bundle", "spec.tags[*]", "spec.slots[1]", "spec.parts[left].size"]}
              - {kind: Gear, name: maps, paths: [spec.limits, spec.owner.id]}
              # These match no object.
              - {kind: Deployment, group: "", paths: [spec]}
              - {kind: Deployment, namespace: other, paths: [spec]}
              - {kind: Deployment, name: "we?", paths: [spec]}
              # These paths match nothing, and each gets its own advice. The last two may match later.
              - kind: Deployment
                paths:
                  - spec.replica
                  - replicas
                  - spec.image
                  - nothing.here
                  - spec.replicas.count
                  - spec.template.spec.containers.image
                  - containers[missing].image
                  - spec.selector[0]
                  - spec.paused
                  - status.later
              - {kind: Secret, paths: [type.below, immutable, spec]}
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
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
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
                          "deployment.kubernetes.io/revision": "1",
                          "note": "one",
                          "sluiceway.dev/prune": "enabled"
                      },
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:note": {},
                                          "f:sluiceway.dev/prune": {}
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
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"DROPPED\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"KEPT\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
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
                              "time": "<time-step-4>"
                          },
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
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "web",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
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
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "env": [
                                          {
                                              "name": "KEPT",
                                              "value": "one"
                                          },
                                          {
                                              "name": "DROPPED",
                                              "value": "one"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  },
                                  {
                                      "image": "proxy:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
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
                              "lastTransitionTime": "<time-step-4>",
                              "lastUpdateTime": "<time-step-4>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-4>",
                              "lastUpdateTime": "<time-step-4>",
                              "message": "ReplicaSet \"web-5dd6fc57d5\" has successfully progressed.",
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
                  "apiVersion": "v1",
                  "data": {
                      "plain": "Q0FOQVJZLWNyZWRlbnRpYWxzLTM=",
                      "rotated": "Q0FOQVJZLWNyZWRlbnRpYWxzLTE=",
                      "seeded": "Q0FOQVJZLWNyZWRlbnRpYWxzLTI="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:plain": {},
                                      "f:rotated": {},
                                      "f:seeded": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "keys",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:hooks": {},
                                      "f:parts": {},
                                      "f:slots": {},
                                      "f:tags": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "lists",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  },
                  "spec": {
                      "hooks": [
                          {
                              "bundle": "one",
                              "name": "a",
                              "path": "/a"
                          },
                          {
                              "bundle": "two",
                              "name": "b"
                          }
                      ],
                      "parts": [
                          {
                              "name": "left",
                              "size": 1
                          },
                          {
                              "name": "right",
                              "size": 1
                          }
                      ],
                      "slots": [
                          "a",
                          "b"
                      ],
                      "tags": [
                          "a",
                          "b"
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:limits": {
                                          ".": {},
                                          "f:cpu": {}
                                      },
                                      "f:owner": {
                                          ".": {},
                                          "f:id": {},
                                          "f:team": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "maps",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  },
                  "spec": {
                      "limits": {
                          "cpu": 1
                      },
                      "owner": {
                          "id": 1,
                          "team": "a"
                      }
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
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.web <tmp>/MERGED-2/apps.v1.Deployment.shop.web
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.web
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.web
      @@ -1,69 +1,69 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "1"
           note: one
      -    sluiceway.dev/prune: enabled
      +    sluiceway.dev/prune: disabled
         creationTimestamp: "<time-step-4>"
      -  generation: 1
      +  generation: 2
         name: web
         namespace: shop
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: web
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: web
           spec:
             containers:
      +      - image: proxy:2
      +        imagePullPolicy: IfNotPresent
      +        name: proxy
      +        resources: {}
      +        terminationMessagePath: /dev/termination-log
      +        terminationMessagePolicy: File
             - env:
               - name: KEPT
                 value: one
      -        - name: DROPPED
      -          value: one
      +        - name: ADDED
      +          value: two
               image: web:1
               imagePullPolicy: IfNotPresent
               name: web
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
      -      - image: proxy:1
      -        imagePullPolicy: IfNotPresent
      -        name: proxy
      -        resources: {}
      -        terminationMessagePath: /dev/termination-log
      -        terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
       status:
         conditions:
         - lastTransitionTime: "<time-step-4>"
           lastUpdateTime: "<time-step-4>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-4>"
           lastUpdateTime: "<time-step-4>"
           message: ReplicaSet "web-5dd6fc57d5" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 1
         terminatingReplicas: 0
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.lists <tmp>/MERGED-2/example.com.v1.Gear.shop.lists
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.lists
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.lists
      @@ -1,27 +1,29 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-4>"
      -  generation: 1
      +  generation: 2
         name: lists
         namespace: shop
         resourceVersion: "<resource-version-3>"
         uid: <uid-3>
       spec:
         hooks:
      -  - bundle: one
      -    name: a
      -    path: /a
         - bundle: two
           name: b
      +  - bundle: one
      +    name: a
      +    path: /new
      +  - bundle: three
      +    name: c
         parts:
      -  - name: left
      -    size: 1
         - name: right
      +    size: 2
      +  - name: left
           size: 1
         slots:
      -  - a
      +  - c
         - b
         tags:
         - a
         - b
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.maps <tmp>/MERGED-2/example.com.v1.Gear.shop.maps
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.maps
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.maps
      @@ -1,15 +1,14 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-4>"
      -  generation: 1
      +  generation: 2
         name: maps
         namespace: shop
         resourceVersion: "<resource-version-4>"
         uid: <uid-4>
       spec:
         limits:
           cpu: 1
         owner:
           id: 1
      -    team: a
      diff -N -U1000000 <tmp>/LIVE-1/v1.Secret.shop.keys <tmp>/MERGED-2/v1.Secret.shop.keys
      --- <tmp>/LIVE-1/v1.Secret.shop.keys
      +++ <tmp>/MERGED-2/v1.Secret.shop.keys
      @@ -1,13 +1,13 @@
       apiVersion: v1
       data:
      -  plain: '*** (before)'
      +  plain: '*** (after)'
         rotated: '***'
         seeded: '***'
       kind: Secret
       metadata:
         creationTimestamp: "<time-step-4>"
         name: keys
         namespace: shop
         resourceVersion: "<resource-version-2>"
         uid: <uid-2>
       type: Opaque
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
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
                          "deployment.kubernetes.io/revision": "1",
                          "note": "one",
                          "sluiceway.dev/prune": "enabled"
                      },
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:note": {},
                                          "f:sluiceway.dev/prune": {}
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
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"DROPPED\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"KEPT\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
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
                              "time": "<time-step-4>"
                          },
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
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "web",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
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
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "env": [
                                          {
                                              "name": "KEPT",
                                              "value": "one"
                                          },
                                          {
                                              "name": "DROPPED",
                                              "value": "one"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  },
                                  {
                                      "image": "proxy:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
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
                              "lastTransitionTime": "<time-step-4>",
                              "lastUpdateTime": "<time-step-4>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-4>",
                              "lastUpdateTime": "<time-step-4>",
                              "message": "ReplicaSet \"web-5dd6fc57d5\" has successfully progressed.",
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
                  "apiVersion": "v1",
                  "data": {
                      "plain": "Q0FOQVJZLWNyZWRlbnRpYWxzLTM=",
                      "rotated": "Q0FOQVJZLWNyZWRlbnRpYWxzLTE=",
                      "seeded": "Q0FOQVJZLWNyZWRlbnRpYWxzLTI="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:plain": {},
                                      "f:rotated": {},
                                      "f:seeded": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "keys",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:hooks": {},
                                      "f:parts": {},
                                      "f:slots": {},
                                      "f:tags": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "lists",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  },
                  "spec": {
                      "hooks": [
                          {
                              "bundle": "one",
                              "name": "a",
                              "path": "/a"
                          },
                          {
                              "bundle": "two",
                              "name": "b"
                          }
                      ],
                      "parts": [
                          {
                              "name": "left",
                              "size": 1
                          },
                          {
                              "name": "right",
                              "size": 1
                          }
                      ],
                      "slots": [
                          "a",
                          "b"
                      ],
                      "tags": [
                          "a",
                          "b"
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:limits": {
                                          ".": {},
                                          "f:cpu": {}
                                      },
                                      "f:owner": {
                                          ".": {},
                                          "f:id": {},
                                          "f:team": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "maps",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  },
                  "spec": {
                      "limits": {
                          "cpu": 1
                      },
                      "owner": {
                          "id": 1,
                          "team": "a"
                      }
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

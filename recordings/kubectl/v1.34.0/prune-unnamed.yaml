format: 2
scenario: prune-unnamed
description: Rare cases of pruning and of a destroy, in a repository without a name. The user ann may read ConfigMaps by name, but not the key of the seals, and may delete only the one named allowed.
repository: ''
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:1e842d492b7205bb1c982bd6acc63013f0a39c85534e1db8f79febe928aa7909
scenario_digest: sha256:145fe5e1ae94416a029e4a95d5a6d67e
steps:
- preview: main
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
    denied.yaml: |
      {apiVersion: batch/v1, kind: CronJob, metadata: {name: reader}, spec: {schedule: '@yearly', jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a, envFrom: [configMapRef: {name: read-2222222222}]}]}}}}}}
    in-sync.yaml: |
      {apiVersion: batch/v1, kind: CronJob, metadata: {name: reader}, spec: {schedule: '@yearly', jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a, envFrom: [configMapRef: {name: read-2222222222}]}]}}}}}}
    main.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Pod, metadata: {name: gains-owner, labels: {app: gains}, ownerReferences: [{apiVersion: example.com/v1, kind: Unknown, name: '${UNKNOWN_TO_OTHERS}', uid: other}]}, spec: {schedulerName: nobody, automountServiceAccountToken: false, containers: [{name: a, image: a}]}}
      - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: scaled-down}, spec: {replicas: 0, selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {serviceAccountName: missing, containers: [{name: a, image: a}]}}}}
    neighbour.yaml: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-for-neighbour, namespace: shop}}
    sluiceway.yaml: |
      formerRepositories: [octo-org/old-shop]
      stacks:
        - {path: main.yaml, tool: kubectl, options: {namespace: shop, prune: true, wait: true}, set: {UNKNOWN_TO_OTHERS: a}}
        - {path: in-sync.yaml, tool: kubectl, options: &prune {namespace: shop, prune: true}}
        - {path: denied.yaml, tool: kubectl, options: {namespace: shop, prune: true, wait: true}}
        - {path: neighbour.yaml, tool: kubectl}
        - {path: two-inventories, tool: kubectl, destroy: true, options: *prune}
        - {path: release-unreadable, tool: kubectl, destroy: true, options: *prune}
        - {path: no-key, tool: kubectl, destroy: true, options: *prune, deployTimeout: 10}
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
  - run: kubectl get configmap sluiceway-076b65576749a3e6 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"example.com/v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-listed-elsewhere\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-read-by-old-pods\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-for-neighbour\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"shop\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ReplicationController\",\"name\":\"kept-only-owner-so-far\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "main.yaml"
              },
              "creationTimestamp": "<time-step-5>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-076b65576749a3e6",
              "namespace": "shop",
              "resourceVersion": "<resource-version-1>",
              "uid": "<uid-1>"
          }
      }
  - run: kubectl get configmap sluiceway-8739bb9b34031142 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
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
                      "creationTimestamp": "<time-step-5>",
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
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "goes-listed-elsewhere",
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
                      "creationTimestamp": "<time-step-5>",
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
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "goes-read-by-old-pods",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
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
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "kept-for-neighbour",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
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
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "shop",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "ReplicationController",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "generation": 1,
                      "labels": {
                          "app": "gains"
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
                              "time": "<time-step-5>"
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
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "kept-only-owner-so-far",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-6>"
                  },
                  "spec": {
                      "replicas": 1,
                      "selector": {
                          "app": "gains"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "gains"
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
  - run: kubectl get --raw=/apis/example.com/v1
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: &get |
      Error from server (NotFound): the server could not find the requested resource
  - run: kubectl get ConfigMap.example.com goes-2222222222 --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "example.com/v2",
          "kind": "ConfigMap",
          "metadata": {
              "creationTimestamp": "<time-step-5>",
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
                      "time": "<time-step-5>"
                  }
              ],
              "name": "goes-2222222222",
              "namespace": "shop",
              "resourceVersion": "<resource-version-7>",
              "uid": "<uid-7>"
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
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-0123456789abcdef-is-no-inventory",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-8>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"example.com/v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-listed-elsewhere\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-read-by-old-pods\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-for-neighbour\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"shop\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ReplicationController\",\"name\":\"kept-only-owner-so-far\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-076b65576749a3e6",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-for-inventory\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"spare\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"masked\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "two-inventories"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-34b85fd558ec57b8",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"allowed\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "no-key"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-40e83a32f71250ab",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"gone.example.com/v1\",\"kind\":\"Gear\",\"name\":\"a\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "two-inventories"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-41f429287c94b583",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"batch/v1\",\"kind\":\"CronJob\",\"name\":\"reader\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"read-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"undeletable\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"unread-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "denied.yaml"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a72d5cb317e632a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"of-a-release\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "release-unreadable"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-5c8b74000925a352",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-13>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"batch/v1\",\"kind\":\"CronJob\",\"name\":\"reader\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"read-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "in-sync.yaml"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-8dbbfb9487cceed0",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-14>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-for-inventory\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"spare\",\"name\":\"goes-listed-elsewhere\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "removed-stack"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-8e846d405b0b571e",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-15>"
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
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.StatefulSet.shop.scaled-down <tmp>/MERGED-2/apps.v1.StatefulSet.shop.scaled-down
      --- <tmp>/LIVE-1/apps.v1.StatefulSet.shop.scaled-down
      +++ <tmp>/MERGED-2/apps.v1.StatefulSet.shop.scaled-down
      @@ -1,53 +1,50 @@
       apiVersion: apps/v1
       kind: StatefulSet
       metadata:
         creationTimestamp: "<time-step-5>"
      -  generation: 1
      +  generation: 2
         name: scaled-down
         namespace: shop
         resourceVersion: "<resource-version-16>"
         uid: <uid-16>
       spec:
         persistentVolumeClaimRetentionPolicy:
           whenDeleted: Retain
           whenScaled: Retain
         podManagementPolicy: OrderedReady
      -  replicas: 1
      +  replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: a
         serviceName: ""
         template:
           metadata:
             labels:
               app: a
           spec:
             containers:
      -      - envFrom:
      -        - configMapRef:
      -            name: goes-read-by-old-pods
      -        image: a
      +      - image: a
               imagePullPolicy: Always
               name: a
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             serviceAccount: missing
             serviceAccountName: missing
             terminationGracePeriodSeconds: 30
         updateStrategy:
           rollingUpdate:
             partition: 0
           type: RollingUpdate
       status:
         availableReplicas: 0
         collisionCount: 0
         currentRevision: scaled-down-679b4bf54b
         observedGeneration: 1
         replicas: 0
         updateRevision: scaled-down-679b4bf54b
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-076b65576749a3e6 <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-076b65576749a3e6
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-076b65576749a3e6
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-076b65576749a3e6
      @@ -1,20 +1,23 @@
       apiVersion: v1
       data:
         objects: |
      +    {"apiVersion":"apps/v1","kind":"StatefulSet","name":"scaled-down"}
           {"apiVersion":"example.com/v1","kind":"ConfigMap","name":"goes-2222222222"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"goes-listed-elsewhere"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"goes-read-by-old-pods"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-for-neighbour"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"shop"}
      +    {"apiVersion":"v1","kind":"Pod","name":"gains-owner"}
           {"apiVersion":"v1","kind":"ReplicationController","name":"kept-only-owner-so-far"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: bc791454955ff587
           sluiceway.dev/stack: main.yaml
         creationTimestamp: "<time-step-5>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-076b65576749a3e6
         namespace: shop
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
      diff -N -U1000000 <tmp>/LIVE-1/v1.Pod.shop.gains-owner <tmp>/MERGED-2/v1.Pod.shop.gains-owner
      --- <tmp>/LIVE-1/v1.Pod.shop.gains-owner
      +++ <tmp>/MERGED-2/v1.Pod.shop.gains-owner
      @@ -1,49 +1,53 @@
       apiVersion: v1
       kind: Pod
       metadata:
         creationTimestamp: "<time-step-4>"
         generation: 1
         labels:
           app: gains
         name: gains-owner
         namespace: shop
         ownerReferences:
         - apiVersion: v1
           blockOwnerDeletion: true
           controller: true
           kind: ReplicationController
           name: kept-only-owner-so-far
           uid: <uid-6>
      +  - apiVersion: example.com/v1
      +    kind: Unknown
      +    name: a
      +    uid: other
         resourceVersion: "<resource-version-17>"
         uid: <uid-17>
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
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "labels": {
                          "app": "gains"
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
                              "time": "<time-step-4>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:ownerReferences": {
                                          ".": {},
                                          "k:{\"uid\":\"<uid-6>\"}": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "gains-owner",
                      "namespace": "shop",
                      "ownerReferences": [
                          {
                              "apiVersion": "v1",
                              "blockOwnerDeletion": true,
                              "controller": true,
                              "kind": "ReplicationController",
                              "name": "kept-only-owner-so-far",
                              "uid": "<uid-6>"
                          }
                      ],
                      "resourceVersion": "<resource-version-17>",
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
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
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
                                                      "f:envFrom": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              },
                                              "f:serviceAccountName": {}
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
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "scaled-down",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-16>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 1,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "a"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "a"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "envFrom": [
                                          {
                                              "configMapRef": {
                                                  "name": "goes-read-by-old-pods"
                                              }
                                          }
                                      ],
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
                      }
                  },
                  "status": {
                      "availableReplicas": 0,
                      "collisionCount": 0,
                      "currentRevision": "scaled-down-679b4bf54b",
                      "observedGeneration": 1,
                      "replicas": 0,
                      "updateRevision": "scaled-down-679b4bf54b"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"example.com/v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-listed-elsewhere\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-read-by-old-pods\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-for-neighbour\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"shop\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ReplicationController\",\"name\":\"kept-only-owner-so-far\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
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
                      "name": "sluiceway-076b65576749a3e6",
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
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-18>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- preview: in-sync
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-8dbbfb9487cceed0 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"batch/v1\",\"kind\":\"CronJob\",\"name\":\"reader\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"read-2222222222\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "in-sync.yaml"
              },
              "creationTimestamp": "<time-step-5>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-8dbbfb9487cceed0",
              "namespace": "shop",
              "resourceVersion": "<resource-version-14>",
              "uid": "<uid-14>"
          }
      }
  - run: kubectl get configmap sluiceway-6ca67712a3cac0bf --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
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
              "creationTimestamp": "<time-step-5>",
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
                      "time": "<time-step-5>"
                  }
              ],
              "name": "read-2222222222",
              "namespace": "shop",
              "resourceVersion": "<resource-version-19>",
              "uid": "<uid-19>"
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-8dbbfb9487cceed0 <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-8dbbfb9487cceed0
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-8dbbfb9487cceed0
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-8dbbfb9487cceed0
      @@ -1,16 +1,17 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"batch/v1","kind":"CronJob","name":"reader"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"read-2222222222"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 800256ba0d4c26d5
           sluiceway.dev/stack: in-sync.yaml
         creationTimestamp: "<time-step-5>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-8dbbfb9487cceed0
         namespace: shop
         resourceVersion: "<resource-version-14>"
         uid: <uid-14>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "batch/v1",
                  "kind": "CronJob",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:jobTemplate": {
                                          "f:spec": {
                                              "f:template": {
                                                  "f:spec": {
                                                      "f:containers": {
                                                          "k:{\"name\":\"a\"}": {
                                                              ".": {},
                                                              "f:envFrom": {},
                                                              "f:image": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:restartPolicy": {}
                                                  }
                                              }
                                          }
                                      },
                                      "f:schedule": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "reader",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-20>"
                  },
                  "spec": {
                      "concurrencyPolicy": "Allow",
                      "failedJobsHistoryLimit": 1,
                      "jobTemplate": {
                          "metadata": {},
                          "spec": {
                              "template": {
                                  "metadata": {},
                                  "spec": {
                                      "containers": [
                                          {
                                              "envFrom": [
                                                  {
                                                      "configMapRef": {
                                                          "name": "read-2222222222"
                                                      }
                                                  }
                                              ],
                                              "image": "a",
                                              "imagePullPolicy": "Always",
                                              "name": "a",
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
                          }
                      },
                      "schedule": "@yearly",
                      "successfulJobsHistoryLimit": 3,
                      "suspend": false
                  },
                  "status": {}
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"batch/v1\",\"kind\":\"CronJob\",\"name\":\"reader\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"read-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "in-sync.yaml"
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
                      "name": "sluiceway-8dbbfb9487cceed0",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-14>"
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
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-18>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- deploy: kept-and-denied
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-4a72d5cb317e632a --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"batch/v1\",\"kind\":\"CronJob\",\"name\":\"reader\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"read-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"undeletable\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"unread-2222222222\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "denied.yaml"
              },
              "creationTimestamp": "<time-step-5>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-4a72d5cb317e632a",
              "namespace": "shop",
              "resourceVersion": "<resource-version-12>",
              "uid": "<uid-12>"
          }
      }
  - run: kubectl get configmap sluiceway-33c697182901ce31 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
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
                      "creationTimestamp": "<time-step-5>",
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
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "read-2222222222",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-19>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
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
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "undeletable",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-21>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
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
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "unread-2222222222",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-22>"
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
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.sluiceway-4a72d5cb317e632a <tmp>/MERGED-6/v1.ConfigMap.shop.sluiceway-4a72d5cb317e632a
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.sluiceway-4a72d5cb317e632a
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.sluiceway-4a72d5cb317e632a
      @@ -1,18 +1,19 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"batch/v1","kind":"CronJob","name":"reader"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"read-2222222222"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"undeletable"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"unread-2222222222"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: ab94d89bd78af371
           sluiceway.dev/stack: denied.yaml
         creationTimestamp: "<time-step-5>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-4a72d5cb317e632a
         namespace: shop
         resourceVersion: "<resource-version-12>"
         uid: <uid-12>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "batch/v1",
                  "kind": "CronJob",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:jobTemplate": {
                                          "f:spec": {
                                              "f:template": {
                                                  "f:spec": {
                                                      "f:containers": {
                                                          "k:{\"name\":\"a\"}": {
                                                              ".": {},
                                                              "f:envFrom": {},
                                                              "f:image": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:restartPolicy": {}
                                                  }
                                              }
                                          }
                                      },
                                      "f:schedule": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "reader",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-20>"
                  },
                  "spec": {
                      "concurrencyPolicy": "Allow",
                      "failedJobsHistoryLimit": 1,
                      "jobTemplate": {
                          "metadata": {},
                          "spec": {
                              "template": {
                                  "metadata": {},
                                  "spec": {
                                      "containers": [
                                          {
                                              "envFrom": [
                                                  {
                                                      "configMapRef": {
                                                          "name": "read-2222222222"
                                                      }
                                                  }
                                              ],
                                              "image": "a",
                                              "imagePullPolicy": "Always",
                                              "name": "a",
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
                          }
                      },
                      "schedule": "@yearly",
                      "successfulJobsHistoryLimit": 3,
                      "suspend": false
                  },
                  "status": {}
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"batch/v1\",\"kind\":\"CronJob\",\"name\":\"reader\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"read-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"undeletable\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"unread-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "denied.yaml"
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
                      "name": "sluiceway-4a72d5cb317e632a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
    stderr: &get-4 |
      Error from server (Forbidden): configmaps "kube-root-ca.crt" is forbidden: User "ann" cannot get resource "configmaps" in API group "" in the namespace "shop"
  - run: kubectl get pods --namespace=shop '--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: &get-5 |
      Error from server (Forbidden): pods is forbidden: User "ann" cannot list resource "pods" in API group "" in the namespace "shop"
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: *get-3
  - run: kubectl get configmap kube-root-ca.crt --namespace=default --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: &get-6 |
      Error from server (Forbidden): configmaps "kube-root-ca.crt" is forbidden: User "ann" cannot get resource "configmaps" in API group "" in the namespace "default"
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      cronjob.batch/reader serverside-applied
      configmap/sluiceway-4a72d5cb317e632a serverside-applied
  - run: kubectl get pods --namespace=shop '--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: *get-5
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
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
                      "creationTimestamp": "<time-step-5>",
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
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "undeletable",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-21>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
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
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "unread-2222222222",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-22>"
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
    stdout: *get-2
    stderr: *get-3
  - run: kubectl get configmap sluiceway-4a72d5cb317e632a --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"batch/v1\",\"kind\":\"CronJob\",\"name\":\"reader\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"read-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"undeletable\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"unread-2222222222\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/leaving": "ab94d89bd78af371",
                  "sluiceway.dev/stack": "denied.yaml"
              },
              "creationTimestamp": "<time-step-5>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-4a72d5cb317e632a",
              "namespace": "shop",
              "resourceVersion": "<resource-version-23>",
              "uid": "<uid-12>"
          }
      }
  - run: kubectl delete --namespace=shop --ignore-not-found -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error from server (Forbidden): error when deleting "<prune>": configmaps "undeletable" is forbidden: User "ann" cannot delete resource "configmaps" in API group "" in the namespace "shop"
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
              "creationTimestamp": "<time-step-5>",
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
                      "time": "<time-step-5>"
                  }
              ],
              "name": "undeletable",
              "namespace": "shop",
              "resourceVersion": "<resource-version-21>",
              "uid": "<uid-21>"
          }
      }
- preview: two-inventories
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-34b85fd558ec57b8 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-for-inventory\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"spare\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"masked\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "two-inventories"
              },
              "creationTimestamp": "<time-step-5>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-34b85fd558ec57b8",
              "namespace": "shop",
              "resourceVersion": "<resource-version-9>",
              "uid": "<uid-9>"
          }
      }
  - run: kubectl get configmap sluiceway-41f429287c94b583 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"gone.example.com/v1\",\"kind\":\"Gear\",\"name\":\"a\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "two-inventories"
              },
              "creationTimestamp": "<time-step-5>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-41f429287c94b583",
              "namespace": "shop",
              "resourceVersion": "<resource-version-11>",
              "uid": "<uid-11>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: resource mapping not found for name: "a" namespace: "" from "<prune>": no matches for kind "Gear" in version "gone.example.com/v1"
      ensure CRDs are installed first
  - run: kubectl get Gear.gone.example.com a --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: the server doesn't have a resource type "Gear"
  - run: kubectl get --raw=/apis/gone.example.com
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: kubectl get ConfigMap sluiceway-41f429287c94b583 --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"gone.example.com/v1\",\"kind\":\"Gear\",\"name\":\"a\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "two-inventories"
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
              "name": "sluiceway-41f429287c94b583",
              "namespace": "shop",
              "resourceVersion": "<resource-version-11>",
              "uid": "<uid-11>"
          }
      }
  - run: kubectl get ConfigMap kept-for-inventory --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "a": "b"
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
                              "f:a": {}
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-5>"
                  }
              ],
              "name": "kept-for-inventory",
              "namespace": "shop",
              "resourceVersion": "<resource-version-24>",
              "uid": "<uid-23>"
          }
      }
  - run: kubectl get Namespace spare --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "kind": "Namespace",
          "metadata": {
              "creationTimestamp": "<time-step-0>",
              "labels": {
                  "a": "b",
                  "kubernetes.io/metadata.name": "spare"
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
                      "time": "<time-step-5>"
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
              "name": "spare",
              "resourceVersion": "<resource-version-25>",
              "uid": "<uid-24>"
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
  - run: kubectl get Secret masked --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "a": "Q0FOQVJZLWNyZWRlbnRpYWxzLWRlc3Ryb3llZA=="
          },
          "kind": "Secret",
          "metadata": {
              "creationTimestamp": "<time-step-5>",
              "managedFields": [
                  {
                      "apiVersion": "v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:stringData": {
                              "f:a": {}
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-5>"
                  }
              ],
              "name": "masked",
              "namespace": "shop",
              "resourceVersion": "<resource-version-26>",
              "uid": "<uid-25>"
          },
          "type": "Opaque"
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-0123456789abcdef-is-no-inventory",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-8>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"example.com/v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-listed-elsewhere\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-read-by-old-pods\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-for-neighbour\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"shop\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ReplicationController\",\"name\":\"kept-only-owner-so-far\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-076b65576749a3e6",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-for-inventory\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"spare\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"masked\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "two-inventories"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-34b85fd558ec57b8",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"allowed\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "no-key"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-40e83a32f71250ab",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"gone.example.com/v1\",\"kind\":\"Gear\",\"name\":\"a\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "two-inventories"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-41f429287c94b583",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"batch/v1\",\"kind\":\"CronJob\",\"name\":\"reader\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"read-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"undeletable\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"unread-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "ab94d89bd78af371",
                          "sluiceway.dev/stack": "denied.yaml"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a72d5cb317e632a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-12>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"of-a-release\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "release-unreadable"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-5c8b74000925a352",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-13>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"batch/v1\",\"kind\":\"CronJob\",\"name\":\"reader\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"read-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "in-sync.yaml"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-8dbbfb9487cceed0",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-14>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-for-inventory\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"spare\",\"name\":\"goes-listed-elsewhere\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "removed-stack"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-8e846d405b0b571e",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-15>"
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
              "resourceVersion": "<resource-version-18>",
              "uid": "<uid-18>"
          }
      }
- preview: release-unreadable
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-5c8b74000925a352 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"of-a-release\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "release-unreadable"
              },
              "creationTimestamp": "<time-step-5>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-5c8b74000925a352",
              "namespace": "shop",
              "resourceVersion": "<resource-version-13>",
              "uid": "<uid-13>"
          }
      }
  - run: kubectl get configmap sluiceway-bcf3703f71b67d84 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "meta.helm.sh/release-name": "web",
                  "meta.helm.sh/release-namespace": "shop"
              },
              "creationTimestamp": "<time-step-5>",
              "managedFields": [
                  {
                      "apiVersion": "v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:metadata": {
                              "f:annotations": {
                                  "f:meta.helm.sh/release-name": {},
                                  "f:meta.helm.sh/release-namespace": {}
                              }
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-5>"
                  }
              ],
              "name": "of-a-release",
              "namespace": "shop",
              "resourceVersion": "<resource-version-27>",
              "uid": "<uid-26>"
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: *get-3
  - run: kubectl get secrets --namespace=shop '--selector=owner=helm,name=web,status notin (superseded,uninstalled)' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: |
      Error from server (Forbidden): secrets is forbidden: User "ann" cannot list resource "secrets" in API group "" in the namespace "shop"
- preview: no-key
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-40e83a32f71250ab --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-7 |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"allowed\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "no-key"
              },
              "creationTimestamp": "<time-step-5>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-40e83a32f71250ab",
              "namespace": "shop",
              "resourceVersion": "<resource-version-10>",
              "uid": "<uid-10>"
          }
      }
  - run: kubectl get configmap sluiceway-10b61e0152420041 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-8 |
      {
          "apiVersion": "v1",
          "data": {
              "a": "b"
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
                              "f:a": {}
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-5>"
                  }
              ],
              "name": "allowed",
              "namespace": "shop",
              "resourceVersion": "<resource-version-28>",
              "uid": "<uid-27>"
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: *get-3
  - run: kubectl get configmap kube-root-ca.crt --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *get-4
  - run: kubectl get configmap kube-root-ca.crt --namespace=default --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *get-6
- deploy: unreadable-after-delete
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-40e83a32f71250ab --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-7
  - run: kubectl get configmap sluiceway-10b61e0152420041 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-8
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: *get-3
  - run: kubectl get configmap kube-root-ca.crt --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *get-4
  - run: kubectl get configmap kube-root-ca.crt --namespace=default --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *get-6
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-8
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: *get-3
  - run: kubectl get configmap sluiceway-40e83a32f71250ab --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-7
  - run: kubectl delete --ignore-not-found --timeout=240s -f <tmp>/delete.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap "allowed" deleted from shop namespace
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error from server (Forbidden): configmaps "allowed" is forbidden: User "ann" cannot get resource "configmaps" in API group "" in the namespace "shop"

format: 2
scenario: server-defaults
description: 'Objects were made with kubectl create, whose manager holds the server''s defaults as if it had stated them. A note names only the fields that are no default: none of the objects named plain, and a few of those named odd.'
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:7984d2c89e18892fe63991634cfc8b4effdb1f69c8554cdbf707366ec306e85d
scenario_digest: sha256:37543cc2910a972ade50cf6239c075e4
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
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: plain}
        spec:
          selector: &selector {matchLabels: {app: web}}
          template:
            metadata: &labels {labels: {app: web}}
            spec:
              serviceAccountName: missing
              volumes: [{name: settings, configMap: {name: a}}, {name: host, hostPath: {path: /a}}]
              containers:
                - name: tagged
                  image: web:1
                  ports: [{containerPort: 80}]
                  env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
                  readinessProbe: {httpGet: {port: 80}}
                  livenessProbe: {grpc: {port: 80}}
                - {name: latest, image: 'web:latest'}
                - {name: untagged, image: 'registry.example.com:5000/team/web'}
                - {name: digest, image: 'web@sha256:1111111111111111111111111111111111111111111111111111111111111111'}
                - {name: latest-and-digest, image: 'web:latest@sha256:1111111111111111111111111111111111111111111111111111111111111111'}
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: plain}
        spec: {replicas: 0, selector: *selector, template: &template {metadata: *labels, spec: {nodeSelector: {pool: none}, containers: &containers [{name: web, image: 'web:1'}]}}}
      - {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: plain}, spec: {selector: *selector, template: *template}}
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: plain}
        spec: &job {template: {spec: {restartPolicy: Never, containers: *containers}}}
      - {apiVersion: batch/v1, kind: CronJob, metadata: {name: plain}, spec: {schedule: '@yearly', jobTemplate: {spec: *job}}}
      - {apiVersion: v1, kind: Pod, metadata: {name: plain}, spec: {schedulerName: nobody, automountServiceAccountToken: false, containers: *containers}}
      - {apiVersion: v1, kind: Service, metadata: {name: plain}, spec: {type: LoadBalancer, sessionAffinity: ClientIP, ports: [{port: 80}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: plain-inside}, spec: {ports: [{port: 80}]}}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: odd}
        spec:
          replicas: 0
          selector: *selector
          template: {metadata: *labels, spec: {volumes: [{name: cache}], containers: [{name: tagged, image: 'web:1'}, {name: untagged, image: web}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: odd}, spec: {ports: [{port: 80}]}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: odd}, data: {a: b}}
      - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: odd}, spec: {podSelector: *selector}}
      - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: odd-egress}, spec: {podSelector: *selector}}
      - {apiVersion: v1, kind: Secret, metadata: {name: plain}, data: {a: YQ==}}
      - {apiVersion: v1, kind: PersistentVolume, metadata: {name: plain}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /a}}}
      - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: plain}, spec: {podSelector: *selector}}
      - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: plain-egress}, spec: {podSelector: *selector, egress: [{ports: [{port: 80, protocol: TCP}]}]}}
    odd.yaml: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: odd}
        spec:
          replicas: 0
          revisionHistoryLimit: 11
          selector: &selector {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec:
              nodeSelector: {protocol: TCP}
              tolerations: [{operator: Exists}]
              volumes: [{name: cache, emptyDir: {}}]
              containers: [{name: tagged, image: 'web:1', imagePullPolicy: Always}, {name: untagged, image: web, imagePullPolicy: IfNotPresent}]
      - {apiVersion: v1, kind: Service, metadata: {name: odd}, spec: {clusterIP: None, ports: [{port: 80, targetPort: 81}]}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: odd, annotations: {path: /}, labels: {type: ''}}, data: {a: b, protocol: TCP}}
      - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: odd}, spec: {podSelector: *selector, policyTypes: [Ingress, Egress], ingress: [{}]}}
      - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: odd-egress}, spec: {podSelector: *selector, policyTypes: [Ingress], egress: [{}]}}
    sluiceway.yaml: |
      stacks:
      - path: main.yaml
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
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: |
      W diff.go:723] Object (apps/v1, Kind=Deployment: plain) keeps changing, diffing without lock
      Error from server (Conflict): Apply failed with 1 conflict: conflict with "kubectl-create" using apps/v1: .spec.template.spec.containers[name="tagged"].env[name="A"].valueFrom.fieldRef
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
                          "deployment.kubernetes.io/revision": "1"
                      },
                      "creationTimestamp": "<time-step-3>",
                      "generation": 1,
                      "managedFields": [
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
                                          },
                                          "k:{\"type\":\"ReplicaFailure\"}": {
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
                                      "f:unavailableReplicas": {}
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
                                                  "k:{\"name\":\"digest\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:imagePullPolicy": {},
                                                      "f:name": {},
                                                      "f:resources": {},
                                                      "f:terminationMessagePath": {},
                                                      "f:terminationMessagePolicy": {}
                                                  },
                                                  "k:{\"name\":\"latest\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:imagePullPolicy": {},
                                                      "f:name": {},
                                                      "f:resources": {},
                                                      "f:terminationMessagePath": {},
                                                      "f:terminationMessagePolicy": {}
                                                  },
                                                  "k:{\"name\":\"latest-and-digest\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:imagePullPolicy": {},
                                                      "f:name": {},
                                                      "f:resources": {},
                                                      "f:terminationMessagePath": {},
                                                      "f:terminationMessagePolicy": {}
                                                  },
                                                  "k:{\"name\":\"tagged\"}": {
                                                      ".": {},
                                                      "f:env": {
                                                          ".": {},
                                                          "k:{\"name\":\"A\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:valueFrom": {
                                                                  ".": {},
                                                                  "f:fieldRef": {}
                                                              }
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:imagePullPolicy": {},
                                                      "f:livenessProbe": {
                                                          ".": {},
                                                          "f:failureThreshold": {},
                                                          "f:grpc": {
                                                              ".": {},
                                                              "f:port": {},
                                                              "f:service": {}
                                                          },
                                                          "f:periodSeconds": {},
                                                          "f:successThreshold": {},
                                                          "f:timeoutSeconds": {}
                                                      },
                                                      "f:name": {},
                                                      "f:ports": {
                                                          ".": {},
                                                          "k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:protocol": {}
                                                          }
                                                      },
                                                      "f:readinessProbe": {
                                                          ".": {},
                                                          "f:failureThreshold": {},
                                                          "f:httpGet": {
                                                              ".": {},
                                                              "f:path": {},
                                                              "f:port": {},
                                                              "f:scheme": {}
                                                          },
                                                          "f:periodSeconds": {},
                                                          "f:successThreshold": {},
                                                          "f:timeoutSeconds": {}
                                                      },
                                                      "f:resources": {},
                                                      "f:terminationMessagePath": {},
                                                      "f:terminationMessagePolicy": {}
                                                  },
                                                  "k:{\"name\":\"untagged\"}": {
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
                                              "f:serviceAccount": {},
                                              "f:serviceAccountName": {},
                                              "f:terminationGracePeriodSeconds": {},
                                              "f:volumes": {
                                                  ".": {},
                                                  "k:{\"name\":\"host\"}": {
                                                      ".": {},
                                                      "f:hostPath": {
                                                          ".": {},
                                                          "f:path": {},
                                                          "f:type": {}
                                                      },
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"settings\"}": {
                                                      ".": {},
                                                      "f:configMap": {
                                                          ".": {},
                                                          "f:defaultMode": {},
                                                          "f:name": {}
                                                      },
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "plain",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 1,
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
                                              "name": "A",
                                              "valueFrom": {
                                                  "fieldRef": {
                                                      "apiVersion": "v1",
                                                      "fieldPath": "metadata.name"
                                                  }
                                              }
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "livenessProbe": {
                                          "failureThreshold": 3,
                                          "grpc": {
                                              "port": 80,
                                              "service": ""
                                          },
                                          "periodSeconds": 10,
                                          "successThreshold": 1,
                                          "timeoutSeconds": 1
                                      },
                                      "name": "tagged",
                                      "ports": [
                                          {
                                              "containerPort": 80,
                                              "protocol": "TCP"
                                          }
                                      ],
                                      "readinessProbe": {
                                          "failureThreshold": 3,
                                          "httpGet": {
                                              "path": "/",
                                              "port": 80,
                                              "scheme": "HTTP"
                                          },
                                          "periodSeconds": 10,
                                          "successThreshold": 1,
                                          "timeoutSeconds": 1
                                      },
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  },
                                  {
                                      "image": "web:latest",
                                      "imagePullPolicy": "Always",
                                      "name": "latest",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  },
                                  {
                                      "image": "registry.example.com:5000/team/web",
                                      "imagePullPolicy": "Always",
                                      "name": "untagged",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  },
                                  {
                                      "image": "web@sha256:1111111111111111111111111111111111111111111111111111111111111111",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "digest",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  },
                                  {
                                      "image": "web:latest@sha256:1111111111111111111111111111111111111111111111111111111111111111",
                                      "imagePullPolicy": "Always",
                                      "name": "latest-and-digest",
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
                              "terminationGracePeriodSeconds": 30,
                              "volumes": [
                                  {
                                      "configMap": {
                                          "defaultMode": 420,
                                          "name": "a"
                                      },
                                      "name": "settings"
                                  },
                                  {
                                      "hostPath": {
                                          "path": "/a",
                                          "type": ""
                                      },
                                      "name": "host"
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-3>",
                              "lastUpdateTime": "<time-step-3>",
                              "message": "Created new replica set \"plain-7d8c46df5b\"",
                              "reason": "NewReplicaSetCreated",
                              "status": "True",
                              "type": "Progressing"
                          },
                          {
                              "lastTransitionTime": "<time-step-3>",
                              "lastUpdateTime": "<time-step-3>",
                              "message": "Deployment does not have minimum availability.",
                              "reason": "MinimumReplicasUnavailable",
                              "status": "False",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-3>",
                              "lastUpdateTime": "<time-step-3>",
                              "message": "pods \"plain-7d8c46df5b-\" is forbidden: error looking up service account shop/missing: serviceaccount \"missing\" not found",
                              "reason": "FailedCreate",
                              "status": "True",
                              "type": "ReplicaFailure"
                          }
                      ],
                      "observedGeneration": 1,
                      "unavailableReplicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-3>",
                      "generation": 1,
                      "managedFields": [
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
                              "time": "<time-step-3>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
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
                                                  "k:{\"name\":\"web\"}": {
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
                                              "f:nodeSelector": {},
                                              "f:restartPolicy": {},
                                              "f:schedulerName": {},
                                              "f:securityContext": {},
                                              "f:terminationGracePeriodSeconds": {}
                                          }
                                      },
                                      "f:updateStrategy": {
                                          "f:rollingUpdate": {
                                              ".": {},
                                              "f:partition": {}
                                          },
                                          "f:type": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "plain",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "nodeSelector": {
                                  "pool": "none"
                              },
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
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
                      "currentRevision": "plain-899d85c75",
                      "observedGeneration": 1,
                      "replicas": 0,
                      "updateRevision": "plain-899d85c75"
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "DaemonSet",
                  "metadata": {
                      "annotations": {
                          "deprecated.daemonset.template.generation": "1"
                      },
                      "creationTimestamp": "<time-step-3>",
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
                              "time": "<time-step-3>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deprecated.daemonset.template.generation": {}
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
                                                  "k:{\"name\":\"web\"}": {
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
                                              "f:nodeSelector": {},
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
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "plain",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  },
                  "spec": {
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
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
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "nodeSelector": {
                                  "pool": "none"
                              },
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
                      "creationTimestamp": "<time-step-3>",
                      "generation": 1,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-4>",
                          "batch.kubernetes.io/job-name": "plain",
                          "controller-uid": "<uid-4>",
                          "job-name": "plain"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:active": {},
                                      "f:ready": {},
                                      "f:startTime": {},
                                      "f:terminating": {},
                                      "f:uncountedTerminatedPods": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-3>"
                          },
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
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
                                                  "k:{\"name\":\"web\"}": {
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
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "plain",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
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
                              "batch.kubernetes.io/controller-uid": "<uid-4>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-4>",
                                  "batch.kubernetes.io/job-name": "plain",
                                  "controller-uid": "<uid-4>",
                                  "job-name": "plain"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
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
                      "active": 1,
                      "ready": 0,
                      "startTime": "<time-step-3>",
                      "terminating": 0,
                      "uncountedTerminatedPods": {}
                  }
              },
              {
                  "apiVersion": "batch/v1",
                  "kind": "CronJob",
                  "metadata": {
                      "creationTimestamp": "<time-step-3>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:concurrencyPolicy": {},
                                      "f:failedJobsHistoryLimit": {},
                                      "f:jobTemplate": {
                                          "f:spec": {
                                              "f:template": {
                                                  "f:spec": {
                                                      "f:containers": {
                                                          "k:{\"name\":\"web\"}": {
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
                                      "f:schedule": {},
                                      "f:successfulJobsHistoryLimit": {},
                                      "f:suspend": {}
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "plain",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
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
                                              "image": "web:1",
                                              "imagePullPolicy": "IfNotPresent",
                                              "name": "web",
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
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-3>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:automountServiceAccountToken": {},
                                      "f:containers": {
                                          "k:{\"name\":\"web\"}": {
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
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "plain",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-6>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "web",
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
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-3>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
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
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "plain",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  },
                  "spec": {
                      "allocateLoadBalancerNodePorts": true,
                      "clusterIP": "<cluster-ip-1>",
                      "clusterIPs": [
                          "<cluster-ip-1>"
                      ],
                      "externalTrafficPolicy": "Cluster",
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "nodePort": 40001,
                              "port": 80,
                              "protocol": "TCP",
                              "targetPort": 80
                          }
                      ],
                      "sessionAffinity": "ClientIP",
                      "sessionAffinityConfig": {
                          "clientIP": {
                              "timeoutSeconds": 10800
                          }
                      },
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
                      "creationTimestamp": "<time-step-3>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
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
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "plain-inside",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-8>"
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
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "1"
                      },
                      "creationTimestamp": "<time-step-3>",
                      "generation": 1,
                      "managedFields": [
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
                              "time": "<time-step-3>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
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
                                                  "k:{\"name\":\"tagged\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:imagePullPolicy": {},
                                                      "f:name": {},
                                                      "f:resources": {},
                                                      "f:terminationMessagePath": {},
                                                      "f:terminationMessagePolicy": {}
                                                  },
                                                  "k:{\"name\":\"untagged\"}": {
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
                                              "f:nodeSelector": {},
                                              "f:restartPolicy": {},
                                              "f:schedulerName": {},
                                              "f:securityContext": {},
                                              "f:terminationGracePeriodSeconds": {},
                                              "f:tolerations": {},
                                              "f:volumes": {
                                                  ".": {},
                                                  "k:{\"name\":\"cache\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "odd",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 11,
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
                                      "image": "web:1",
                                      "imagePullPolicy": "Always",
                                      "name": "tagged",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  },
                                  {
                                      "image": "web",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "untagged",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "nodeSelector": {
                                  "protocol": "TCP"
                              },
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "operator": "Exists"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "emptyDir": {},
                                      "name": "cache"
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-3>",
                              "lastUpdateTime": "<time-step-3>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-3>",
                              "lastUpdateTime": "<time-step-3>",
                              "message": "ReplicaSet \"odd-5484587956\" has successfully progressed.",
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
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-3>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:clusterIP": {},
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
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "odd",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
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
                      "ports": [
                          {
                              "port": 80,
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
                  "data": {
                      "a": "b",
                      "protocol": "TCP"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "path": "/"
                      },
                      "creationTimestamp": "<time-step-3>",
                      "labels": {
                          "type": ""
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {},
                                      "f:protocol": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:path": {}
                                      },
                                      "f:labels": {
                                          ".": {},
                                          "f:type": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "odd",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "networking.k8s.io/v1",
                  "kind": "NetworkPolicy",
                  "metadata": {
                      "creationTimestamp": "<time-step-3>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "networking.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:ingress": {},
                                      "f:podSelector": {},
                                      "f:policyTypes": {}
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "odd",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
                  },
                  "spec": {
                      "ingress": [
                          {}
                      ],
                      "podSelector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "policyTypes": [
                          "Ingress",
                          "Egress"
                      ]
                  }
              },
              {
                  "apiVersion": "networking.k8s.io/v1",
                  "kind": "NetworkPolicy",
                  "metadata": {
                      "creationTimestamp": "<time-step-3>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "networking.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:egress": {},
                                      "f:podSelector": {},
                                      "f:policyTypes": {}
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "odd-egress",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-13>"
                  },
                  "spec": {
                      "egress": [
                          {}
                      ],
                      "podSelector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "policyTypes": [
                          "Ingress"
                      ]
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "YQ=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-3>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {}
                                  },
                                  "f:type": {}
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "plain",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-14>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolume",
                  "metadata": {
                      "creationTimestamp": "<time-step-3>",
                      "finalizers": [
                          "kubernetes.io/pv-protection"
                      ],
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:phase": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-3>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:accessModes": {},
                                      "f:capacity": {
                                          ".": {},
                                          "f:storage": {}
                                      },
                                      "f:hostPath": {
                                          ".": {},
                                          "f:path": {},
                                          "f:type": {}
                                      },
                                      "f:persistentVolumeReclaimPolicy": {},
                                      "f:volumeMode": {}
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "plain",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-15>"
                  },
                  "spec": {
                      "accessModes": [
                          "ReadWriteOnce"
                      ],
                      "capacity": {
                          "storage": "1Gi"
                      },
                      "hostPath": {
                          "path": "/a",
                          "type": ""
                      },
                      "persistentVolumeReclaimPolicy": "Retain",
                      "volumeMode": "Filesystem"
                  },
                  "status": {
                      "lastPhaseTransitionTime": "<time-step-3>",
                      "phase": "Available"
                  }
              },
              {
                  "apiVersion": "networking.k8s.io/v1",
                  "kind": "NetworkPolicy",
                  "metadata": {
                      "creationTimestamp": "<time-step-3>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "networking.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:podSelector": {},
                                      "f:policyTypes": {}
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "plain",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-16>"
                  },
                  "spec": {
                      "podSelector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "policyTypes": [
                          "Ingress"
                      ]
                  }
              },
              {
                  "apiVersion": "networking.k8s.io/v1",
                  "kind": "NetworkPolicy",
                  "metadata": {
                      "creationTimestamp": "<time-step-3>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "networking.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:egress": {},
                                      "f:podSelector": {},
                                      "f:policyTypes": {}
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "plain-egress",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-17>"
                  },
                  "spec": {
                      "egress": [
                          {
                              "ports": [
                                  {
                                      "port": 80,
                                      "protocol": "TCP"
                                  }
                              ]
                          }
                      ],
                      "podSelector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "policyTypes": [
                          "Ingress",
                          "Egress"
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
  - run: kubectl diff --server-side --namespace=shop --force-conflicts --show-managed-fields -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.DaemonSet.shop.plain <tmp>/MERGED-2/apps.v1.DaemonSet.shop.plain
      --- <tmp>/LIVE-1/apps.v1.DaemonSet.shop.plain
      +++ <tmp>/MERGED-2/apps.v1.DaemonSet.shop.plain
      @@ -1,96 +1,114 @@
       apiVersion: apps/v1
       kind: DaemonSet
       metadata:
         annotations:
           deprecated.daemonset.template.generation: "1"
         creationTimestamp: "<time-step-3>"
         generation: 1
         managedFields:
         - apiVersion: apps/v1
           fieldsType: FieldsV1
           fieldsV1:
      +      f:spec:
      +        f:selector: {}
      +        f:template:
      +          f:metadata:
      +            f:labels:
      +              f:app: {}
      +          f:spec:
      +            f:containers:
      +              k:{"name":"web"}:
      +                .: {}
      +                f:image: {}
      +                f:name: {}
      +            f:nodeSelector: {}
      +    manager: kubectl
      +    operation: Apply
      +  - apiVersion: apps/v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
             f:status:
               f:observedGeneration: {}
           manager: kube-controller-manager
           operation: Update
           subresource: status
           time: "<time-step-3>"
         - apiVersion: apps/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:metadata:
               f:annotations:
                 .: {}
                 f:deprecated.daemonset.template.generation: {}
             f:spec:
               f:revisionHistoryLimit: {}
               f:selector: {}
               f:template:
                 f:metadata:
                   f:labels:
                     .: {}
                     f:app: {}
                 f:spec:
                   f:containers:
                     k:{"name":"web"}:
                       .: {}
                       f:image: {}
                       f:imagePullPolicy: {}
                       f:name: {}
                       f:resources: {}
                       f:terminationMessagePath: {}
                       f:terminationMessagePolicy: {}
                   f:dnsPolicy: {}
                   f:nodeSelector: {}
                   f:restartPolicy: {}
                   f:schedulerName: {}
                   f:securityContext: {}
                   f:terminationGracePeriodSeconds: {}
               f:updateStrategy:
                 f:rollingUpdate:
                   .: {}
                   f:maxSurge: {}
                   f:maxUnavailable: {}
                 f:type: {}
           manager: kubectl-create
           operation: Update
           time: "<time-step-3>"
         name: plain
         namespace: shop
         resourceVersion: "<resource-version-3>"
         uid: <uid-3>
       spec:
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: web
         template:
           metadata:
             labels:
               app: web
           spec:
             containers:
             - image: web:1
               imagePullPolicy: IfNotPresent
               name: web
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             nodeSelector:
               pool: none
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
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.odd <tmp>/MERGED-2/apps.v1.Deployment.shop.odd
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.odd
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.odd
      @@ -1,153 +1,179 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "1"
         creationTimestamp: "<time-step-3>"
         generation: 1
         managedFields:
         - apiVersion: apps/v1
           fieldsType: FieldsV1
           fieldsV1:
      +      f:spec:
      +        f:replicas: {}
      +        f:selector: {}
      +        f:template:
      +          f:metadata:
      +            f:labels:
      +              f:app: {}
      +          f:spec:
      +            f:containers:
      +              k:{"name":"tagged"}:
      +                .: {}
      +                f:image: {}
      +                f:name: {}
      +              k:{"name":"untagged"}:
      +                .: {}
      +                f:image: {}
      +                f:name: {}
      +            f:volumes:
      +              k:{"name":"cache"}:
      +                .: {}
      +                f:name: {}
      +    manager: kubectl
      +    operation: Apply
      +  - apiVersion: apps/v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
             f:metadata:
               f:annotations:
                 .: {}
                 f:deployment.kubernetes.io/revision: {}
             f:status:
               f:conditions:
                 .: {}
                 k:{"type":"Available"}:
                   .: {}
                   f:lastTransitionTime: {}
                   f:lastUpdateTime: {}
                   f:message: {}
                   f:reason: {}
                   f:status: {}
                   f:type: {}
                 k:{"type":"Progressing"}:
                   .: {}
                   f:lastTransitionTime: {}
                   f:lastUpdateTime: {}
                   f:message: {}
                   f:reason: {}
                   f:status: {}
                   f:type: {}
               f:observedGeneration: {}
           manager: kube-controller-manager
           operation: Update
           subresource: status
           time: "<time-step-3>"
         - apiVersion: apps/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:progressDeadlineSeconds: {}
               f:replicas: {}
               f:revisionHistoryLimit: {}
               f:selector: {}
               f:strategy:
                 f:rollingUpdate:
                   .: {}
                   f:maxSurge: {}
                   f:maxUnavailable: {}
                 f:type: {}
               f:template:
                 f:metadata:
                   f:labels:
                     .: {}
                     f:app: {}
                 f:spec:
                   f:containers:
                     k:{"name":"tagged"}:
                       .: {}
                       f:image: {}
                       f:imagePullPolicy: {}
                       f:name: {}
                       f:resources: {}
                       f:terminationMessagePath: {}
                       f:terminationMessagePolicy: {}
                     k:{"name":"untagged"}:
                       .: {}
                       f:image: {}
                       f:imagePullPolicy: {}
                       f:name: {}
                       f:resources: {}
                       f:terminationMessagePath: {}
                       f:terminationMessagePolicy: {}
                   f:dnsPolicy: {}
                   f:nodeSelector: {}
                   f:restartPolicy: {}
                   f:schedulerName: {}
                   f:securityContext: {}
                   f:terminationGracePeriodSeconds: {}
                   f:tolerations: {}
                   f:volumes:
                     .: {}
                     k:{"name":"cache"}:
                       .: {}
                       f:emptyDir: {}
                       f:name: {}
           manager: kubectl-create
           operation: Update
           time: "<time-step-3>"
         name: odd
         namespace: shop
         resourceVersion: "<resource-version-9>"
         uid: <uid-9>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 11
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
             - image: web:1
               imagePullPolicy: Always
               name: tagged
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             - image: web
               imagePullPolicy: IfNotPresent
               name: untagged
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             nodeSelector:
               protocol: TCP
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
             tolerations:
             - operator: Exists
             volumes:
             - emptyDir: {}
               name: cache
       status:
         conditions:
         - lastTransitionTime: "<time-step-3>"
           lastUpdateTime: "<time-step-3>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-3>"
           lastUpdateTime: "<time-step-3>"
           message: ReplicaSet "odd-5484587956" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 1
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.plain <tmp>/MERGED-2/apps.v1.Deployment.shop.plain
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.plain
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.plain
      @@ -1,287 +1,347 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "1"
         creationTimestamp: "<time-step-3>"
         generation: 1
         managedFields:
         - apiVersion: apps/v1
           fieldsType: FieldsV1
           fieldsV1:
      +      f:spec:
      +        f:selector: {}
      +        f:template:
      +          f:metadata:
      +            f:labels:
      +              f:app: {}
      +          f:spec:
      +            f:containers:
      +              k:{"name":"digest"}:
      +                .: {}
      +                f:image: {}
      +                f:name: {}
      +              k:{"name":"latest"}:
      +                .: {}
      +                f:image: {}
      +                f:name: {}
      +              k:{"name":"latest-and-digest"}:
      +                .: {}
      +                f:image: {}
      +                f:name: {}
      +              k:{"name":"tagged"}:
      +                .: {}
      +                f:env:
      +                  k:{"name":"A"}:
      +                    .: {}
      +                    f:name: {}
      +                    f:valueFrom:
      +                      f:fieldRef: {}
      +                f:image: {}
      +                f:livenessProbe:
      +                  f:grpc:
      +                    f:port: {}
      +                f:name: {}
      +                f:ports:
      +                  k:{"containerPort":80,"protocol":"TCP"}:
      +                    .: {}
      +                    f:containerPort: {}
      +                f:readinessProbe:
      +                  f:httpGet:
      +                    f:port: {}
      +              k:{"name":"untagged"}:
      +                .: {}
      +                f:image: {}
      +                f:name: {}
      +            f:serviceAccountName: {}
      +            f:volumes:
      +              k:{"name":"host"}:
      +                .: {}
      +                f:hostPath:
      +                  f:path: {}
      +                f:name: {}
      +              k:{"name":"settings"}:
      +                .: {}
      +                f:configMap:
      +                  f:name: {}
      +                f:name: {}
      +    manager: kubectl
      +    operation: Apply
      +    time: "<time-step-5>"
      +  - apiVersion: apps/v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
             f:metadata:
               f:annotations:
                 .: {}
                 f:deployment.kubernetes.io/revision: {}
             f:status:
               f:conditions:
                 .: {}
                 k:{"type":"Available"}:
                   .: {}
                   f:lastTransitionTime: {}
                   f:lastUpdateTime: {}
                   f:message: {}
                   f:reason: {}
                   f:status: {}
                   f:type: {}
                 k:{"type":"Progressing"}:
                   .: {}
                   f:lastTransitionTime: {}
                   f:lastUpdateTime: {}
                   f:message: {}
                   f:reason: {}
                   f:status: {}
                   f:type: {}
                 k:{"type":"ReplicaFailure"}:
                   .: {}
                   f:lastTransitionTime: {}
                   f:lastUpdateTime: {}
                   f:message: {}
                   f:reason: {}
                   f:status: {}
                   f:type: {}
               f:observedGeneration: {}
               f:unavailableReplicas: {}
           manager: kube-controller-manager
           operation: Update
           subresource: status
           time: "<time-step-3>"
         - apiVersion: apps/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:progressDeadlineSeconds: {}
               f:replicas: {}
               f:revisionHistoryLimit: {}
               f:selector: {}
               f:strategy:
                 f:rollingUpdate:
                   .: {}
                   f:maxSurge: {}
                   f:maxUnavailable: {}
                 f:type: {}
               f:template:
                 f:metadata:
                   f:labels:
                     .: {}
                     f:app: {}
                 f:spec:
                   f:containers:
                     k:{"name":"digest"}:
                       .: {}
                       f:image: {}
                       f:imagePullPolicy: {}
                       f:name: {}
                       f:resources: {}
                       f:terminationMessagePath: {}
                       f:terminationMessagePolicy: {}
                     k:{"name":"latest"}:
                       .: {}
                       f:image: {}
                       f:imagePullPolicy: {}
                       f:name: {}
                       f:resources: {}
                       f:terminationMessagePath: {}
                       f:terminationMessagePolicy: {}
                     k:{"name":"latest-and-digest"}:
                       .: {}
                       f:image: {}
                       f:imagePullPolicy: {}
                       f:name: {}
                       f:resources: {}
                       f:terminationMessagePath: {}
                       f:terminationMessagePolicy: {}
                     k:{"name":"tagged"}:
                       .: {}
                       f:env:
                         .: {}
                         k:{"name":"A"}:
                           .: {}
                           f:name: {}
      -                    f:valueFrom:
      -                      .: {}
      -                      f:fieldRef: {}
      +                    f:valueFrom: {}
                       f:image: {}
                       f:imagePullPolicy: {}
                       f:livenessProbe:
                         .: {}
                         f:failureThreshold: {}
                         f:grpc:
                           .: {}
                           f:port: {}
                           f:service: {}
                         f:periodSeconds: {}
                         f:successThreshold: {}
                         f:timeoutSeconds: {}
                       f:name: {}
                       f:ports:
                         .: {}
                         k:{"containerPort":80,"protocol":"TCP"}:
                           .: {}
                           f:containerPort: {}
                           f:protocol: {}
                       f:readinessProbe:
                         .: {}
                         f:failureThreshold: {}
                         f:httpGet:
                           .: {}
                           f:path: {}
                           f:port: {}
                           f:scheme: {}
                         f:periodSeconds: {}
                         f:successThreshold: {}
                         f:timeoutSeconds: {}
                       f:resources: {}
                       f:terminationMessagePath: {}
                       f:terminationMessagePolicy: {}
                     k:{"name":"untagged"}:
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
                   f:serviceAccount: {}
                   f:serviceAccountName: {}
                   f:terminationGracePeriodSeconds: {}
                   f:volumes:
                     .: {}
                     k:{"name":"host"}:
                       .: {}
                       f:hostPath:
                         .: {}
                         f:path: {}
                         f:type: {}
                       f:name: {}
                     k:{"name":"settings"}:
                       .: {}
                       f:configMap:
                         .: {}
                         f:defaultMode: {}
                         f:name: {}
                       f:name: {}
           manager: kubectl-create
           operation: Update
           time: "<time-step-3>"
         name: plain
         namespace: shop
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
       spec:
         progressDeadlineSeconds: 600
         replicas: 1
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
             - env:
               - name: A
                 valueFrom:
                   fieldRef:
                     apiVersion: v1
                     fieldPath: metadata.name
               image: web:1
               imagePullPolicy: IfNotPresent
               livenessProbe:
                 failureThreshold: 3
                 grpc:
                   port: 80
                   service: ""
                 periodSeconds: 10
                 successThreshold: 1
                 timeoutSeconds: 1
               name: tagged
               ports:
               - containerPort: 80
                 protocol: TCP
               readinessProbe:
                 failureThreshold: 3
                 httpGet:
                   path: /
                   port: 80
                   scheme: HTTP
                 periodSeconds: 10
                 successThreshold: 1
                 timeoutSeconds: 1
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             - image: web:latest
               imagePullPolicy: Always
               name: latest
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             - image: registry.example.com:5000/team/web
               imagePullPolicy: Always
               name: untagged
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             - image: web@sha256:1111111111111111111111111111111111111111111111111111111111111111
               imagePullPolicy: IfNotPresent
               name: digest
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             - image: web:latest@sha256:1111111111111111111111111111111111111111111111111111111111111111
               imagePullPolicy: Always
               name: latest-and-digest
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
             volumes:
             - configMap:
                 defaultMode: 420
                 name: a
               name: settings
             - hostPath:
                 path: /a
                 type: ""
               name: host
       status:
         conditions:
         - lastTransitionTime: "<time-step-3>"
           lastUpdateTime: "<time-step-3>"
           message: Created new replica set "plain-7d8c46df5b"
           reason: NewReplicaSetCreated
           status: "True"
           type: Progressing
         - lastTransitionTime: "<time-step-3>"
           lastUpdateTime: "<time-step-3>"
           message: Deployment does not have minimum availability.
           reason: MinimumReplicasUnavailable
           status: "False"
           type: Available
         - lastTransitionTime: "<time-step-3>"
           lastUpdateTime: "<time-step-3>"
           message: 'pods "plain-7d8c46df5b-" is forbidden: error looking up service account
             shop/missing: serviceaccount "missing" not found'
           reason: FailedCreate
           status: "True"
           type: ReplicaFailure
         observedGeneration: 1
         unavailableReplicas: 1
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.StatefulSet.shop.plain <tmp>/MERGED-2/apps.v1.StatefulSet.shop.plain
      --- <tmp>/LIVE-1/apps.v1.StatefulSet.shop.plain
      +++ <tmp>/MERGED-2/apps.v1.StatefulSet.shop.plain
      @@ -1,104 +1,123 @@
       apiVersion: apps/v1
       kind: StatefulSet
       metadata:
         creationTimestamp: "<time-step-3>"
         generation: 1
         managedFields:
         - apiVersion: apps/v1
           fieldsType: FieldsV1
           fieldsV1:
      +      f:spec:
      +        f:replicas: {}
      +        f:selector: {}
      +        f:template:
      +          f:metadata:
      +            f:labels:
      +              f:app: {}
      +          f:spec:
      +            f:containers:
      +              k:{"name":"web"}:
      +                .: {}
      +                f:image: {}
      +                f:name: {}
      +            f:nodeSelector: {}
      +    manager: kubectl
      +    operation: Apply
      +  - apiVersion: apps/v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
             f:status:
               f:collisionCount: {}
               f:currentRevision: {}
               f:observedGeneration: {}
               f:updateRevision: {}
           manager: kube-controller-manager
           operation: Update
           subresource: status
           time: "<time-step-3>"
         - apiVersion: apps/v1
           fieldsType: FieldsV1
           fieldsV1:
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
                     k:{"name":"web"}:
                       .: {}
                       f:image: {}
                       f:imagePullPolicy: {}
                       f:name: {}
                       f:resources: {}
                       f:terminationMessagePath: {}
                       f:terminationMessagePolicy: {}
                   f:dnsPolicy: {}
                   f:nodeSelector: {}
                   f:restartPolicy: {}
                   f:schedulerName: {}
                   f:securityContext: {}
                   f:terminationGracePeriodSeconds: {}
               f:updateStrategy:
                 f:rollingUpdate:
                   .: {}
                   f:partition: {}
                 f:type: {}
           manager: kubectl-create
           operation: Update
           time: "<time-step-3>"
         name: plain
         namespace: shop
         resourceVersion: "<resource-version-2>"
         uid: <uid-2>
       spec:
         persistentVolumeClaimRetentionPolicy:
           whenDeleted: Retain
           whenScaled: Retain
         podManagementPolicy: OrderedReady
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: web
         serviceName: ""
         template:
           metadata:
             labels:
               app: web
           spec:
             containers:
             - image: web:1
               imagePullPolicy: IfNotPresent
               name: web
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             nodeSelector:
               pool: none
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
         updateStrategy:
           rollingUpdate:
             partition: 0
           type: RollingUpdate
       status:
         availableReplicas: 0
         collisionCount: 0
         currentRevision: plain-899d85c75
         observedGeneration: 1
         replicas: 0
         updateRevision: plain-899d85c75
      diff -N -U1000000 <tmp>/LIVE-1/batch.v1.CronJob.shop.plain <tmp>/MERGED-2/batch.v1.CronJob.shop.plain
      --- <tmp>/LIVE-1/batch.v1.CronJob.shop.plain
      +++ <tmp>/MERGED-2/batch.v1.CronJob.shop.plain
      @@ -1,65 +1,82 @@
       apiVersion: batch/v1
       kind: CronJob
       metadata:
         creationTimestamp: "<time-step-3>"
         generation: 1
         managedFields:
         - apiVersion: batch/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
      +        f:jobTemplate:
      +          f:spec:
      +            f:template:
      +              f:spec:
      +                f:containers:
      +                  k:{"name":"web"}:
      +                    .: {}
      +                    f:image: {}
      +                    f:name: {}
      +                f:restartPolicy: {}
      +        f:schedule: {}
      +    manager: kubectl
      +    operation: Apply
      +  - apiVersion: batch/v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:spec:
               f:concurrencyPolicy: {}
               f:failedJobsHistoryLimit: {}
               f:jobTemplate:
                 f:spec:
                   f:template:
                     f:spec:
                       f:containers:
                         k:{"name":"web"}:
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
               f:schedule: {}
               f:successfulJobsHistoryLimit: {}
               f:suspend: {}
           manager: kubectl-create
           operation: Update
           time: "<time-step-3>"
         name: plain
         namespace: shop
         resourceVersion: "<resource-version-5>"
         uid: <uid-5>
       spec:
         concurrencyPolicy: Allow
         failedJobsHistoryLimit: 1
         jobTemplate:
           metadata: {}
           spec:
             template:
               metadata: {}
               spec:
                 containers:
                 - image: web:1
                   imagePullPolicy: IfNotPresent
                   name: web
                   resources: {}
                   terminationMessagePath: /dev/termination-log
                   terminationMessagePolicy: File
                 dnsPolicy: ClusterFirst
                 restartPolicy: Never
                 schedulerName: default-scheduler
                 securityContext: {}
                 terminationGracePeriodSeconds: 30
         schedule: '@yearly'
         successfulJobsHistoryLimit: 3
         suspend: false
       status: {}
      diff -N -U1000000 <tmp>/LIVE-1/batch.v1.Job.shop.plain <tmp>/MERGED-2/batch.v1.Job.shop.plain
      --- <tmp>/LIVE-1/batch.v1.Job.shop.plain
      +++ <tmp>/MERGED-2/batch.v1.Job.shop.plain
      @@ -1,95 +1,109 @@
       apiVersion: batch/v1
       kind: Job
       metadata:
         creationTimestamp: "<time-step-3>"
         generation: 1
         labels:
           batch.kubernetes.io/controller-uid: <uid-4>
           batch.kubernetes.io/job-name: plain
           controller-uid: <uid-4>
           job-name: plain
         managedFields:
         - apiVersion: batch/v1
           fieldsType: FieldsV1
           fieldsV1:
      +      f:spec:
      +        f:template:
      +          f:spec:
      +            f:containers:
      +              k:{"name":"web"}:
      +                .: {}
      +                f:image: {}
      +                f:name: {}
      +            f:restartPolicy: {}
      +    manager: kubectl
      +    operation: Apply
      +  - apiVersion: batch/v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
             f:status:
               f:active: {}
               f:ready: {}
               f:startTime: {}
               f:terminating: {}
               f:uncountedTerminatedPods: {}
           manager: kube-controller-manager
           operation: Update
           subresource: status
           time: "<time-step-3>"
         - apiVersion: batch/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:backoffLimit: {}
               f:completionMode: {}
               f:completions: {}
               f:manualSelector: {}
               f:parallelism: {}
               f:podReplacementPolicy: {}
               f:suspend: {}
               f:template:
                 f:spec:
                   f:containers:
                     k:{"name":"web"}:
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
           manager: kubectl-create
           operation: Update
           time: "<time-step-3>"
         name: plain
         namespace: shop
         resourceVersion: "<resource-version-4>"
         uid: <uid-4>
       spec:
         backoffLimit: 6
         completionMode: NonIndexed
         completions: 1
         manualSelector: false
         parallelism: 1
         podReplacementPolicy: TerminatingOrFailed
         selector:
           matchLabels:
             batch.kubernetes.io/controller-uid: <uid-4>
         suspend: false
         template:
           metadata:
             labels:
               batch.kubernetes.io/controller-uid: <uid-4>
               batch.kubernetes.io/job-name: plain
               controller-uid: <uid-4>
               job-name: plain
           spec:
             containers:
             - image: web:1
               imagePullPolicy: IfNotPresent
               name: web
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             restartPolicy: Never
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
       status:
         active: 1
         ready: 0
         startTime: "<time-step-3>"
         terminating: 0
         uncountedTerminatedPods: {}
      diff -N -U1000000 <tmp>/LIVE-1/networking.k8s.io.v1.NetworkPolicy.shop.odd <tmp>/MERGED-2/networking.k8s.io.v1.NetworkPolicy.shop.odd
      --- <tmp>/LIVE-1/networking.k8s.io.v1.NetworkPolicy.shop.odd
      +++ <tmp>/MERGED-2/networking.k8s.io.v1.NetworkPolicy.shop.odd
      @@ -1,29 +1,36 @@
       apiVersion: networking.k8s.io/v1
       kind: NetworkPolicy
       metadata:
         creationTimestamp: "<time-step-3>"
         generation: 1
         managedFields:
         - apiVersion: networking.k8s.io/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
      +        f:podSelector: {}
      +    manager: kubectl
      +    operation: Apply
      +  - apiVersion: networking.k8s.io/v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:spec:
               f:ingress: {}
               f:podSelector: {}
               f:policyTypes: {}
           manager: kubectl-create
           operation: Update
           time: "<time-step-3>"
         name: odd
         namespace: shop
         resourceVersion: "<resource-version-12>"
         uid: <uid-12>
       spec:
         ingress:
         - {}
         podSelector:
           matchLabels:
             app: web
         policyTypes:
         - Ingress
         - Egress
      diff -N -U1000000 <tmp>/LIVE-1/networking.k8s.io.v1.NetworkPolicy.shop.odd-egress <tmp>/MERGED-2/networking.k8s.io.v1.NetworkPolicy.shop.odd-egress
      --- <tmp>/LIVE-1/networking.k8s.io.v1.NetworkPolicy.shop.odd-egress
      +++ <tmp>/MERGED-2/networking.k8s.io.v1.NetworkPolicy.shop.odd-egress
      @@ -1,28 +1,35 @@
       apiVersion: networking.k8s.io/v1
       kind: NetworkPolicy
       metadata:
         creationTimestamp: "<time-step-3>"
         generation: 1
         managedFields:
         - apiVersion: networking.k8s.io/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
      +        f:podSelector: {}
      +    manager: kubectl
      +    operation: Apply
      +  - apiVersion: networking.k8s.io/v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:spec:
               f:egress: {}
               f:podSelector: {}
               f:policyTypes: {}
           manager: kubectl-create
           operation: Update
           time: "<time-step-3>"
         name: odd-egress
         namespace: shop
         resourceVersion: "<resource-version-13>"
         uid: <uid-13>
       spec:
         egress:
         - {}
         podSelector:
           matchLabels:
             app: web
         policyTypes:
         - Ingress
      diff -N -U1000000 <tmp>/LIVE-1/networking.k8s.io.v1.NetworkPolicy.shop.plain <tmp>/MERGED-2/networking.k8s.io.v1.NetworkPolicy.shop.plain
      --- <tmp>/LIVE-1/networking.k8s.io.v1.NetworkPolicy.shop.plain
      +++ <tmp>/MERGED-2/networking.k8s.io.v1.NetworkPolicy.shop.plain
      @@ -1,25 +1,32 @@
       apiVersion: networking.k8s.io/v1
       kind: NetworkPolicy
       metadata:
         creationTimestamp: "<time-step-3>"
         generation: 1
         managedFields:
         - apiVersion: networking.k8s.io/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:podSelector: {}
      +    manager: kubectl
      +    operation: Apply
      +  - apiVersion: networking.k8s.io/v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:spec:
      +        f:podSelector: {}
               f:policyTypes: {}
           manager: kubectl-create
           operation: Update
           time: "<time-step-3>"
         name: plain
         namespace: shop
         resourceVersion: "<resource-version-16>"
         uid: <uid-16>
       spec:
         podSelector:
           matchLabels:
             app: web
         policyTypes:
         - Ingress
      diff -N -U1000000 <tmp>/LIVE-1/networking.k8s.io.v1.NetworkPolicy.shop.plain-egress <tmp>/MERGED-2/networking.k8s.io.v1.NetworkPolicy.shop.plain-egress
      --- <tmp>/LIVE-1/networking.k8s.io.v1.NetworkPolicy.shop.plain-egress
      +++ <tmp>/MERGED-2/networking.k8s.io.v1.NetworkPolicy.shop.plain-egress
      @@ -1,31 +1,39 @@
       apiVersion: networking.k8s.io/v1
       kind: NetworkPolicy
       metadata:
         creationTimestamp: "<time-step-3>"
         generation: 1
         managedFields:
         - apiVersion: networking.k8s.io/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:egress: {}
               f:podSelector: {}
      +    manager: kubectl
      +    operation: Apply
      +  - apiVersion: networking.k8s.io/v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:spec:
      +        f:egress: {}
      +        f:podSelector: {}
               f:policyTypes: {}
           manager: kubectl-create
           operation: Update
           time: "<time-step-3>"
         name: plain-egress
         namespace: shop
         resourceVersion: "<resource-version-17>"
         uid: <uid-17>
       spec:
         egress:
         - ports:
           - port: 80
             protocol: TCP
         podSelector:
           matchLabels:
             app: web
         policyTypes:
         - Ingress
         - Egress
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.odd <tmp>/MERGED-2/v1.ConfigMap.shop.odd
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.odd
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.odd
      @@ -1,33 +1,40 @@
       apiVersion: v1
       data:
         a: b
         protocol: TCP
       kind: ConfigMap
       metadata:
         annotations:
           path: /
         creationTimestamp: "<time-step-3>"
         labels:
           type: ""
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
      +        f:a: {}
      +    manager: kubectl
      +    operation: Apply
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:data:
               .: {}
               f:a: {}
               f:protocol: {}
             f:metadata:
               f:annotations:
                 .: {}
                 f:path: {}
               f:labels:
                 .: {}
                 f:type: {}
           manager: kubectl-create
           operation: Update
           time: "<time-step-3>"
         name: odd
         namespace: shop
         resourceVersion: "<resource-version-11>"
         uid: <uid-11>
      diff -N -U1000000 <tmp>/LIVE-1/v1.PersistentVolume..plain <tmp>/MERGED-2/v1.PersistentVolume..plain
      --- <tmp>/LIVE-1/v1.PersistentVolume..plain
      +++ <tmp>/MERGED-2/v1.PersistentVolume..plain
      @@ -1,49 +1,60 @@
       apiVersion: v1
       kind: PersistentVolume
       metadata:
         creationTimestamp: "<time-step-3>"
         finalizers:
         - kubernetes.io/pv-protection
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
      +      f:spec:
      +        f:accessModes: {}
      +        f:capacity:
      +          f:storage: {}
      +        f:hostPath:
      +          f:path: {}
      +    manager: kubectl
      +    operation: Apply
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
             f:status:
               f:phase: {}
           manager: kube-controller-manager
           operation: Update
           subresource: status
           time: "<time-step-3>"
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:accessModes: {}
               f:capacity:
                 .: {}
                 f:storage: {}
               f:hostPath:
                 .: {}
                 f:path: {}
                 f:type: {}
               f:persistentVolumeReclaimPolicy: {}
               f:volumeMode: {}
           manager: kubectl-create
           operation: Update
           time: "<time-step-3>"
         name: plain
         resourceVersion: "<resource-version-15>"
         uid: <uid-15>
       spec:
         accessModes:
         - ReadWriteOnce
         capacity:
           storage: 1Gi
         hostPath:
           path: /a
           type: ""
         persistentVolumeReclaimPolicy: Retain
         volumeMode: Filesystem
       status:
         lastPhaseTransitionTime: "<time-step-3>"
         phase: Available
      diff -N -U1000000 <tmp>/LIVE-1/v1.Pod.shop.plain <tmp>/MERGED-2/v1.Pod.shop.plain
      --- <tmp>/LIVE-1/v1.Pod.shop.plain
      +++ <tmp>/MERGED-2/v1.Pod.shop.plain
      @@ -1,64 +1,77 @@
       apiVersion: v1
       kind: Pod
       metadata:
         creationTimestamp: "<time-step-3>"
         generation: 1
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:automountServiceAccountToken: {}
               f:containers:
                 k:{"name":"web"}:
                   .: {}
                   f:image: {}
      +            f:name: {}
      +        f:schedulerName: {}
      +    manager: kubectl
      +    operation: Apply
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:spec:
      +        f:automountServiceAccountToken: {}
      +        f:containers:
      +          k:{"name":"web"}:
      +            .: {}
      +            f:image: {}
                   f:imagePullPolicy: {}
                   f:name: {}
                   f:resources: {}
                   f:terminationMessagePath: {}
                   f:terminationMessagePolicy: {}
               f:dnsPolicy: {}
               f:enableServiceLinks: {}
               f:restartPolicy: {}
               f:schedulerName: {}
               f:securityContext: {}
               f:terminationGracePeriodSeconds: {}
           manager: kubectl-create
           operation: Update
           time: "<time-step-3>"
         name: plain
         namespace: shop
         resourceVersion: "<resource-version-6>"
         uid: <uid-6>
       spec:
         automountServiceAccountToken: false
         containers:
         - image: web:1
           imagePullPolicy: IfNotPresent
           name: web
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
      diff -N -U1000000 <tmp>/LIVE-1/v1.Secret.shop.plain <tmp>/MERGED-2/v1.Secret.shop.plain
      --- <tmp>/LIVE-1/v1.Secret.shop.plain
      +++ <tmp>/MERGED-2/v1.Secret.shop.plain
      @@ -1,22 +1,29 @@
       apiVersion: v1
       data:
         a: '***'
       kind: Secret
       metadata:
         creationTimestamp: "<time-step-3>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
      +        f:a: {}
      +    manager: kubectl
      +    operation: Apply
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:data:
               .: {}
               f:a: {}
             f:type: {}
           manager: kubectl-create
           operation: Update
           time: "<time-step-3>"
         name: plain
         namespace: shop
         resourceVersion: "<resource-version-14>"
         uid: <uid-14>
       type: Opaque
      diff -N -U1000000 <tmp>/LIVE-1/v1.Service.shop.odd <tmp>/MERGED-2/v1.Service.shop.odd
      --- <tmp>/LIVE-1/v1.Service.shop.odd
      +++ <tmp>/MERGED-2/v1.Service.shop.odd
      @@ -1,44 +1,54 @@
       apiVersion: v1
       kind: Service
       metadata:
         creationTimestamp: "<time-step-3>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
      +        f:ports:
      +          k:{"port":80,"protocol":"TCP"}:
      +            .: {}
      +            f:port: {}
      +    manager: kubectl
      +    operation: Apply
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:spec:
               f:clusterIP: {}
               f:internalTrafficPolicy: {}
               f:ports:
                 .: {}
                 k:{"port":80,"protocol":"TCP"}:
                   .: {}
                   f:port: {}
                   f:protocol: {}
                   f:targetPort: {}
               f:sessionAffinity: {}
               f:type: {}
           manager: kubectl-create
           operation: Update
           time: "<time-step-3>"
         name: odd
         namespace: shop
         resourceVersion: "<resource-version-10>"
         uid: <uid-10>
       spec:
         clusterIP: None
         clusterIPs:
         - None
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         - IPv6
         ipFamilyPolicy: RequireDualStack
         ports:
         - port: 80
           protocol: TCP
           targetPort: 81
         sessionAffinity: None
         type: ClusterIP
       status:
         loadBalancer: {}
      diff -N -U1000000 <tmp>/LIVE-1/v1.Service.shop.plain <tmp>/MERGED-2/v1.Service.shop.plain
      --- <tmp>/LIVE-1/v1.Service.shop.plain
      +++ <tmp>/MERGED-2/v1.Service.shop.plain
      @@ -1,55 +1,67 @@
       apiVersion: v1
       kind: Service
       metadata:
         creationTimestamp: "<time-step-3>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
      +        f:ports:
      +          k:{"port":80,"protocol":"TCP"}:
      +            .: {}
      +            f:port: {}
      +        f:sessionAffinity: {}
      +        f:type: {}
      +    manager: kubectl
      +    operation: Apply
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:spec:
               f:allocateLoadBalancerNodePorts: {}
               f:externalTrafficPolicy: {}
               f:internalTrafficPolicy: {}
               f:ports:
                 .: {}
                 k:{"port":80,"protocol":"TCP"}:
                   .: {}
                   f:port: {}
                   f:protocol: {}
                   f:targetPort: {}
               f:sessionAffinity: {}
               f:sessionAffinityConfig:
                 .: {}
                 f:clientIP:
                   .: {}
                   f:timeoutSeconds: {}
               f:type: {}
           manager: kubectl-create
           operation: Update
           time: "<time-step-3>"
         name: plain
         namespace: shop
         resourceVersion: "<resource-version-7>"
         uid: <uid-7>
       spec:
         allocateLoadBalancerNodePorts: true
         clusterIP: <cluster-ip-1>
         clusterIPs:
         - <cluster-ip-1>
         externalTrafficPolicy: Cluster
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         ipFamilyPolicy: SingleStack
         ports:
         - nodePort: 40001
           port: 80
           protocol: TCP
           targetPort: 80
         sessionAffinity: ClientIP
         sessionAffinityConfig:
           clientIP:
             timeoutSeconds: 10800
         type: LoadBalancer
       status:
         loadBalancer: {}
      diff -N -U1000000 <tmp>/LIVE-1/v1.Service.shop.plain-inside <tmp>/MERGED-2/v1.Service.shop.plain-inside
      --- <tmp>/LIVE-1/v1.Service.shop.plain-inside
      +++ <tmp>/MERGED-2/v1.Service.shop.plain-inside
      @@ -1,42 +1,52 @@
       apiVersion: v1
       kind: Service
       metadata:
         creationTimestamp: "<time-step-3>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
      +        f:ports:
      +          k:{"port":80,"protocol":"TCP"}:
      +            .: {}
      +            f:port: {}
      +    manager: kubectl
      +    operation: Apply
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:spec:
               f:internalTrafficPolicy: {}
               f:ports:
                 .: {}
                 k:{"port":80,"protocol":"TCP"}:
                   .: {}
                   f:port: {}
                   f:protocol: {}
                   f:targetPort: {}
               f:sessionAffinity: {}
               f:type: {}
           manager: kubectl-create
           operation: Update
           time: "<time-step-3>"
         name: plain-inside
         namespace: shop
         resourceVersion: "<resource-version-8>"
         uid: <uid-8>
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

format: 2
scenario: protect-and-inventories
description: What protect finds along with a delete, a replace, a change of scale or a destroy, also if some kinds can't be listed. ConfigMaps that only look like inventories, and a destroy during which the inventory changes.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.37.1, server: v1.37.2}
digest: sha256:88ac041a896cf6efe102097b66c82f3050d17bff3a3a89c6cd77249628fd1fbd
scenario_digest: sha256:45225e7d415a16920d3202cd0bd58fec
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
    data.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: batch/v1, kind: Job, metadata: {name: complete, namespace: shop}, spec: {completions: 0, template: {spec: {restartPolicy: Never, containers: [{name: a, image: new}]}}}}
      - {apiVersion: batch/v1, kind: Job, metadata: {name: new, namespace: shop}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}
      - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: keeps-claims, namespace: shop}, spec: {replicas: 0, selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: a, image: a}]}}}}
      - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: grows, namespace: shop}, spec: {replicas: 2, persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}, selector: {matchLabels: {app: b}}, template: {metadata: {labels: {app: b}}, spec: {containers: [{name: a, image: a}]}}}}
      - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: starts, namespace: shop}, spec: {replicas: 1, persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}, selector: {matchLabels: {app: c}}, template: {metadata: {labels: {app: c}}, spec: {containers: [{name: a, image: a}]}}}}
    owner.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: batch/v1, kind: Job, metadata: {name: same}, spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}
      - {apiVersion: batch/v1, kind: Job, metadata: {name: same-too}, spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}
    retired.yaml: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: comes-back}, data: {a: b}}
    sluiceway.yaml: |
      stacks:
      - path: data.yaml
        tool: kubectl
        options:
          prune: true
          replace:
          - Job
        protect:
        - ReplicaSet
        - PersistentVolumeClaim
      - path: owner.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
          replace:
          - Job
        protect:
        - Secret
      - path: retired.yaml
        tool: kubectl
        options:
          namespace: retired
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
  - run: kubectl get configmap sluiceway-5b9137863dad3132 --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"name\":\"gears.example.com\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"namespace\":\"shop\",\"name\":\"grows\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"namespace\":\"shop\",\"name\":\"keeps-claims\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"namespace\":\"shop\",\"name\":\"starts\"}\n{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"namespace\":\"shop\",\"name\":\"complete\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"leaving\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "data.yaml"
              },
              "creationTimestamp": "<time-step-4>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-5b9137863dad3132",
              "namespace": "default",
              "resourceVersion": "<resource-version-1>",
              "uid": "<uid-1>"
          }
      }
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apiextensions.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:group": {},
                                      "f:names": {
                                          "f:kind": {},
                                          "f:plural": {}
                                      },
                                      "f:scope": {},
                                      "f:versions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          },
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
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "gears.example.com",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "spec": {
                      "conversion": {
                          "strategy": "None"
                      },
                      "group": "example.com",
                      "names": {
                          "kind": "Gear",
                          "listKind": "GearList",
                          "plural": "gears",
                          "singular": "gear"
                      },
                      "scope": "Namespaced",
                      "versions": [
                          {
                              "name": "v1",
                              "schema": {
                                  "openAPIV3Schema": {
                                      "type": "object"
                                  }
                              },
                              "served": false,
                              "storage": true
                          }
                      ]
                  },
                  "status": {
                      "acceptedNames": {
                          "kind": "Gear",
                          "listKind": "GearList",
                          "plural": "gears",
                          "singular": "gear"
                      },
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-4>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-4>",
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
                  "kind": "Namespace",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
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
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "leaving",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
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
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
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
                      "objects": "{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"name\":\"gears.example.com\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"namespace\":\"shop\",\"name\":\"grows\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"namespace\":\"shop\",\"name\":\"keeps-claims\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"namespace\":\"shop\",\"name\":\"starts\"}\n{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"namespace\":\"shop\",\"name\":\"complete\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"leaving\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "data.yaml"
                      },
                      "creationTimestamp": "<time-step-4>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-5b9137863dad3132",
                      "namespace": "default",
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
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "batch/v1",
          "kind": "Job",
          "metadata": {
              "creationTimestamp": "<time-step-4>",
              "generation": 1,
              "labels": {
                  "batch.kubernetes.io/controller-uid": "<uid-4>",
                  "batch.kubernetes.io/job-name": "complete",
                  "controller-uid": "<uid-4>",
                  "job-name": "complete"
              },
              "managedFields": [
                  {
                      "apiVersion": "batch/v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:spec": {
                              "f:completions": {},
                              "f:template": {
                                  "f:spec": {
                                      "f:containers": {
                                          "k:{\"name\":\"a\"}": {
                                              ".": {},
                                              "f:image": {},
                                              "f:name": {}
                                          }
                                      },
                                      "f:restartPolicy": {}
                                  }
                              }
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-4>"
                  },
                  {
                      "apiVersion": "batch/v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:status": {
                              "f:completionTime": {},
                              "f:conditions": {},
                              "f:ready": {},
                              "f:startTime": {},
                              "f:terminating": {},
                              "f:uncountedTerminatedPods": {}
                          }
                      },
                      "manager": "kube-controller-manager",
                      "operation": "Update",
                      "subresource": "status",
                      "time": "<time-step-4>"
                  }
              ],
              "name": "complete",
              "namespace": "shop",
              "resourceVersion": "<resource-version-4>",
              "uid": "<uid-4>"
          },
          "spec": {
              "backoffLimit": 6,
              "completionMode": "NonIndexed",
              "completions": 0,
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
                          "batch.kubernetes.io/job-name": "complete",
                          "controller-uid": "<uid-4>",
                          "job-name": "complete"
                      }
                  },
                  "spec": {
                      "containers": [
                          {
                              "image": "old",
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
          },
          "status": {
              "completionTime": "<time-step-4>",
              "conditions": [
                  {
                      "lastProbeTime": "<time-step-4>",
                      "lastTransitionTime": "<time-step-4>",
                      "message": "Reached expected number of succeeded pods",
                      "reason": "CompletionsReached",
                      "status": "True",
                      "type": "SuccessCriteriaMet"
                  },
                  {
                      "lastProbeTime": "<time-step-4>",
                      "lastTransitionTime": "<time-step-4>",
                      "message": "Reached expected number of succeeded pods",
                      "reason": "CompletionsReached",
                      "status": "True",
                      "type": "Complete"
                  }
              ],
              "ready": 0,
              "startTime": "<time-step-4>",
              "terminating": 0,
              "uncountedTerminatedPods": {}
          }
      }
  - run: kubectl apply --server-side --dry-run=server --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      The Job "complete" is invalid: spec.template: Invalid value: {"labels":{"batch.kubernetes.io/controller-uid":"<uid-4>","batch.kubernetes.io/job-name":"complete","controller-uid":"<uid-4>","job-name":"complete"},"Spec":{"Volumes":null,"InitContainers":null,"Containers":[{"Name":"a","Image":"new","Command":null,"Args":null,"WorkingDir":"","Ports":null,"EnvFrom":null,"Env":null,"Resources":{"Limits":null,"Requests":null,"Claims":null},"ResizePolicy":null,"RestartPolicy":null,"RestartPolicyRules":null,"VolumeMounts":null,"VolumeDevices":null,"LivenessProbe":null,"ReadinessProbe":null,"StartupProbe":null,"Lifecycle":null,"TerminationMessagePath":"/dev/termination-log","TerminationMessagePolicy":"File","ImagePullPolicy":"Always","SecurityContext":null,"Stdin":false,"StdinOnce":false,"TTY":false}],"EphemeralContainers":null,"RestartPolicy":"Never","TerminationGracePeriodSeconds":30,"ActiveDeadlineSeconds":null,"DNSPolicy":"ClusterFirst","NodeSelector":null,"ServiceAccountName":"","DeprecatedServiceAccount":"","AutomountServiceAccountToken":null,"NodeName":"","HostNetwork":false,"HostPID":false,"HostIPC":false,"ShareProcessNamespace":null,"SecurityContext":{"SELinuxOptions":null,"WindowsOptions":null,"RunAsUser":null,"RunAsGroup":null,"RunAsNonRoot":null,"SupplementalGroups":null,"SupplementalGroupsPolicy":null,"FSGroup":null,"Sysctls":null,"FSGroupChangePolicy":null,"SeccompProfile":null,"AppArmorProfile":null,"SELinuxChangePolicy":null},"ImagePullSecrets":null,"Hostname":"","Subdomain":"","Affinity":null,"SchedulerName":"default-scheduler","Tolerations":null,"HostAliases":null,"PriorityClassName":"","Priority":null,"DNSConfig":null,"ReadinessGates":null,"RuntimeClassName":null,"EnableServiceLinks":null,"PreemptionPolicy":null,"Overhead":null,"TopologySpreadConstraints":null,"SetHostnameAsFQDN":null,"OS":null,"HostUsers":null,"SchedulingGates":null,"ResourceClaims":null,"Resources":null,"HostnameOverride":null,"SchedulingGroup":null,"EvictionResponders":null}}: field is immutable
  - run: kubectl apply --server-side --dry-run=server --output=json -f <tmp>/probe.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "batch/v1",
          "kind": "Job",
          "metadata": {
              "creationTimestamp": "<time-step-10>",
              "generation": 1,
              "labels": {
                  "batch.kubernetes.io/controller-uid": "<uid-5>",
                  "batch.kubernetes.io/job-name": "sluiceway-probe-0",
                  "controller-uid": "<uid-5>",
                  "job-name": "sluiceway-probe-0"
              },
              "name": "sluiceway-probe-0",
              "namespace": "shop",
              "uid": "<uid-5>"
          },
          "spec": {
              "backoffLimit": 6,
              "completionMode": "NonIndexed",
              "completions": 0,
              "manualSelector": false,
              "parallelism": 1,
              "podReplacementPolicy": "TerminatingOrFailed",
              "selector": {
                  "matchLabels": {
                      "batch.kubernetes.io/controller-uid": "<uid-5>"
                  }
              },
              "suspend": false,
              "template": {
                  "metadata": {
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-5>",
                          "batch.kubernetes.io/job-name": "sluiceway-probe-0",
                          "controller-uid": "<uid-5>",
                          "job-name": "sluiceway-probe-0"
                      }
                  },
                  "spec": {
                      "containers": [
                          {
                              "image": "new",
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
          },
          "status": {}
      }
  - run: kubectl diff --server-side -f <tmp>/part.yaml
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.StatefulSet.shop.grows <tmp>/MERGED-2/apps.v1.StatefulSet.shop.grows
      --- <tmp>/LIVE-1/apps.v1.StatefulSet.shop.grows
      +++ <tmp>/MERGED-2/apps.v1.StatefulSet.shop.grows
      @@ -1,51 +1,51 @@
       apiVersion: apps/v1
       kind: StatefulSet
       metadata:
         creationTimestamp: "<time-step-4>"
      -  generation: 1
      +  generation: 2
         name: grows
         namespace: shop
         resourceVersion: "<resource-version-5>"
         uid: <uid-6>
       spec:
         persistentVolumeClaimRetentionPolicy:
           whenDeleted: Retain
           whenScaled: Delete
         podManagementPolicy: OrderedReady
      -  replicas: 1
      +  replicas: 2
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: b
         serviceName: ""
         template:
           metadata:
             labels:
               app: b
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
       status:
         availableReplicas: 0
         collisionCount: 0
         currentReplicas: 1
         currentRevision: grows-86fc5c565
         observedGeneration: 1
         replicas: 1
         updateRevision: grows-86fc5c565
         updatedReplicas: 1
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.StatefulSet.shop.keeps-claims <tmp>/MERGED-2/apps.v1.StatefulSet.shop.keeps-claims
      --- <tmp>/LIVE-1/apps.v1.StatefulSet.shop.keeps-claims
      +++ <tmp>/MERGED-2/apps.v1.StatefulSet.shop.keeps-claims
      @@ -1,51 +1,51 @@
       apiVersion: apps/v1
       kind: StatefulSet
       metadata:
         creationTimestamp: "<time-step-4>"
      -  generation: 1
      +  generation: 2
         name: keeps-claims
         namespace: shop
         resourceVersion: "<resource-version-6>"
         uid: <uid-7>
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
       status:
         availableReplicas: 0
         collisionCount: 0
         currentReplicas: 1
         currentRevision: keeps-claims-7bd97d885d
         observedGeneration: 1
         replicas: 1
         updateRevision: keeps-claims-7bd97d885d
         updatedReplicas: 1
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.StatefulSet.shop.starts <tmp>/MERGED-2/apps.v1.StatefulSet.shop.starts
      --- <tmp>/LIVE-1/apps.v1.StatefulSet.shop.starts
      +++ <tmp>/MERGED-2/apps.v1.StatefulSet.shop.starts
      @@ -1,49 +1,49 @@
       apiVersion: apps/v1
       kind: StatefulSet
       metadata:
         creationTimestamp: "<time-step-4>"
      -  generation: 1
      +  generation: 2
         name: starts
         namespace: shop
         resourceVersion: "<resource-version-7>"
         uid: <uid-8>
       spec:
         persistentVolumeClaimRetentionPolicy:
           whenDeleted: Retain
           whenScaled: Delete
         podManagementPolicy: OrderedReady
      -  replicas: 0
      +  replicas: 1
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: c
         serviceName: ""
         template:
           metadata:
             labels:
               app: c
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
       status:
         availableReplicas: 0
         collisionCount: 0
         currentRevision: starts-5fdfcbb86d
         observedGeneration: 1
         replicas: 0
         updateRevision: starts-5fdfcbb86d
      diff -N -U1000000 <tmp>/LIVE-1/batch.v1.Job.shop.new <tmp>/MERGED-2/batch.v1.Job.shop.new
      --- <tmp>/LIVE-1/batch.v1.Job.shop.new
      +++ <tmp>/MERGED-2/batch.v1.Job.shop.new
      @@ -0,0 +1,45 @@
      +apiVersion: batch/v1
      +kind: Job
      +metadata:
      +  creationTimestamp: "<time-step-10>"
      +  generation: 1
      +  labels:
      +    batch.kubernetes.io/controller-uid: <uid-9>
      +    batch.kubernetes.io/job-name: new
      +    controller-uid: <uid-9>
      +    job-name: new
      +  name: new
      +  namespace: shop
      +  uid: <uid-9>
      +spec:
      +  backoffLimit: 6
      +  completionMode: NonIndexed
      +  completions: 1
      +  manualSelector: false
      +  parallelism: 1
      +  podReplacementPolicy: TerminatingOrFailed
      +  selector:
      +    matchLabels:
      +      batch.kubernetes.io/controller-uid: <uid-9>
      +  suspend: false
      +  template:
      +    metadata:
      +      labels:
      +        batch.kubernetes.io/controller-uid: <uid-9>
      +        batch.kubernetes.io/job-name: new
      +        controller-uid: <uid-9>
      +        job-name: new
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
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.default.sluiceway-5b9137863dad3132 <tmp>/MERGED-2/v1.ConfigMap.default.sluiceway-5b9137863dad3132
      --- <tmp>/LIVE-1/v1.ConfigMap.default.sluiceway-5b9137863dad3132
      +++ <tmp>/MERGED-2/v1.ConfigMap.default.sluiceway-5b9137863dad3132
      @@ -1,20 +1,22 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","name":"gears.example.com"}
           {"apiVersion":"apps/v1","kind":"StatefulSet","namespace":"shop","name":"grows"}
           {"apiVersion":"apps/v1","kind":"StatefulSet","namespace":"shop","name":"keeps-claims"}
           {"apiVersion":"apps/v1","kind":"StatefulSet","namespace":"shop","name":"starts"}
           {"apiVersion":"batch/v1","kind":"Job","namespace":"shop","name":"complete"}
      +    {"apiVersion":"batch/v1","kind":"Job","namespace":"shop","name":"new"}
           {"apiVersion":"v1","kind":"Namespace","name":"leaving"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 4c8280f1fd3a4be9
           sluiceway.dev/stack: data.yaml
         creationTimestamp: "<time-step-4>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-5b9137863dad3132
         namespace: default
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <tmp>/part.yaml -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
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
                              "time": "<time-step-4>"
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
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "keeps-claims",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-7>"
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
                      }
                  },
                  "status": {
                      "availableReplicas": 0,
                      "collisionCount": 0,
                      "currentReplicas": 1,
                      "currentRevision": "keeps-claims-7bd97d885d",
                      "observedGeneration": 1,
                      "replicas": 1,
                      "updateRevision": "keeps-claims-7bd97d885d",
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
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
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "grows",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-6>"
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
                              "app": "b"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "b"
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
                      }
                  },
                  "status": {
                      "availableReplicas": 0,
                      "collisionCount": 0,
                      "currentReplicas": 1,
                      "currentRevision": "grows-86fc5c565",
                      "observedGeneration": 1,
                      "replicas": 1,
                      "updateRevision": "grows-86fc5c565",
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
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
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "starts",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-8>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Delete"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "c"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "c"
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
                      }
                  },
                  "status": {
                      "availableReplicas": 0,
                      "collisionCount": 0,
                      "currentRevision": "starts-5fdfcbb86d",
                      "observedGeneration": 1,
                      "replicas": 0,
                      "updateRevision": "starts-5fdfcbb86d"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"name\":\"gears.example.com\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"namespace\":\"shop\",\"name\":\"grows\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"namespace\":\"shop\",\"name\":\"keeps-claims\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"namespace\":\"shop\",\"name\":\"starts\"}\n{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"namespace\":\"shop\",\"name\":\"complete\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"leaving\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "data.yaml"
                      },
                      "creationTimestamp": "<time-step-4>",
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
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "sluiceway-5b9137863dad3132",
                      "namespace": "default",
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
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-10>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl annotate --local --output=name -f <set> none-
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      job.batch/complete
      job.batch/new
      statefulset.apps/keeps-claims
      statefulset.apps/grows
      statefulset.apps/starts
      configmap/sluiceway-5b9137863dad3132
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
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "1"
                      },
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "owner",
                      "namespace": "leaving",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-11>"
                  },
                  "spec": {
                      "paused": true,
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "a"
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
                                  "app": "a"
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
                              "lastTransitionTime": "<time-step-6>",
                              "lastUpdateTime": "<time-step-6>",
                              "message": "Deployment is paused",
                              "reason": "DeploymentPaused",
                              "status": "Unknown",
                              "type": "Progressing"
                          },
                          {
                              "lastTransitionTime": "<time-step-6>",
                              "lastUpdateTime": "<time-step-6>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          }
                      ],
                      "observedGeneration": 1,
                      "terminatingReplicas": 0
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "1"
                      },
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "labels": {
                          "app": "a"
                      },
                      "name": "adopted",
                      "namespace": "leaving",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "blockOwnerDeletion": true,
                              "controller": true,
                              "kind": "Deployment",
                              "name": "owner",
                              "uid": "<uid-11>"
                          }
                      ],
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-12>"
                  },
                  "spec": {
                      "replicas": 0,
                      "selector": {
                          "matchLabels": {
                              "app": "a"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "a"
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
                      "observedGeneration": 1,
                      "replicas": 0,
                      "terminatingReplicas": 0
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "alone",
                      "namespace": "leaving",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-13>"
                  },
                  "spec": {
                      "replicas": 0,
                      "selector": {
                          "matchLabels": {
                              "app": "b"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "b"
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
                      "observedGeneration": 1,
                      "replicas": 0,
                      "terminatingReplicas": 0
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
                      "creationTimestamp": "<time-step-4>",
                      "name": "kube-root-ca.crt",
                      "namespace": "leaving",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-14>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "ServiceAccount",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "name": "default",
                      "namespace": "leaving",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-15>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get PersistentVolumeClaim.v1.,Secret.v1.,ConfigMap.v1.,Service.v1.,StatefulSet.v1.apps,Deployment.v1.apps --namespace=shop --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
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
                      "creationTimestamp": "<time-step-4>",
                      "name": "dropped",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-16>"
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
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-10>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "other"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "no-inventory",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-17>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"name\":\"same\"}\n{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"name\":\"same-too\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"dropped\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "owner.yaml"
                      },
                      "creationTimestamp": "<time-step-4>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-6476c4eee46c8c55",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-18>"
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "name": "grows",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-6>"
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
                              "app": "b"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "b"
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
                      }
                  },
                  "status": {
                      "availableReplicas": 0,
                      "collisionCount": 0,
                      "currentReplicas": 1,
                      "currentRevision": "grows-86fc5c565",
                      "observedGeneration": 1,
                      "replicas": 1,
                      "updateRevision": "grows-86fc5c565",
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "name": "keeps-claims",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-7>"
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
                      }
                  },
                  "status": {
                      "availableReplicas": 0,
                      "collisionCount": 0,
                      "currentReplicas": 1,
                      "currentRevision": "keeps-claims-7bd97d885d",
                      "observedGeneration": 1,
                      "replicas": 1,
                      "updateRevision": "keeps-claims-7bd97d885d",
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "name": "starts",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-8>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Delete"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "c"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "c"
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
                      }
                  },
                  "status": {
                      "availableReplicas": 0,
                      "collisionCount": 0,
                      "currentRevision": "starts-5fdfcbb86d",
                      "observedGeneration": 1,
                      "replicas": 0,
                      "updateRevision": "starts-5fdfcbb86d"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- preview: secrets-unreadable
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-6476c4eee46c8c55 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-2 |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"name\":\"same\"}\n{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"name\":\"same-too\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"dropped\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "owner.yaml"
              },
              "creationTimestamp": "<time-step-4>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-6476c4eee46c8c55",
              "namespace": "shop",
              "resourceVersion": "<resource-version-16>",
              "uid": "<uid-18>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-3 |
      {
          "apiVersion": "v1",
          "data": {
              "a": "b"
          },
          "kind": "ConfigMap",
          "metadata": {
              "creationTimestamp": "<time-step-4>",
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
                      "time": "<time-step-4>"
                  }
              ],
              "name": "dropped",
              "namespace": "shop",
              "resourceVersion": "<resource-version-14>",
              "uid": "<uid-16>"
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
                  "data": {
                      "objects": "other"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "no-inventory",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-17>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"name\":\"same\"}\n{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"name\":\"same-too\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"dropped\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "owner.yaml"
                      },
                      "creationTimestamp": "<time-step-4>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-6476c4eee46c8c55",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-18>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-4 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-19>",
                          "batch.kubernetes.io/job-name": "same",
                          "controller-uid": "<uid-19>",
                          "job-name": "same"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:suspend": {},
                                      "f:template": {
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"a\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              },
                                              "f:restartPolicy": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          },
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
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "same",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-19>"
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
                              "batch.kubernetes.io/controller-uid": "<uid-19>"
                          }
                      },
                      "suspend": true,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-19>",
                                  "batch.kubernetes.io/job-name": "same",
                                  "controller-uid": "<uid-19>",
                                  "job-name": "same"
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
                              "lastProbeTime": "<time-step-4>",
                              "lastTransitionTime": "<time-step-4>",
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
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-20>",
                          "batch.kubernetes.io/job-name": "same-too",
                          "controller-uid": "<uid-20>",
                          "job-name": "same-too"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:suspend": {},
                                      "f:template": {
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"a\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              },
                                              "f:restartPolicy": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          },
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
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "same-too",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-20>"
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
                              "batch.kubernetes.io/controller-uid": "<uid-20>"
                          }
                      },
                      "suspend": true,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-20>",
                                  "batch.kubernetes.io/job-name": "same-too",
                                  "controller-uid": "<uid-20>",
                                  "job-name": "same-too"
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
                              "lastProbeTime": "<time-step-4>",
                              "lastTransitionTime": "<time-step-4>",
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
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &apply |
      job.batch/same serverside-applied (server dry run)
      job.batch/same-too serverside-applied (server dry run)
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-6476c4eee46c8c55 <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-6476c4eee46c8c55
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-6476c4eee46c8c55
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-6476c4eee46c8c55
      @@ -1,17 +1,18 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"batch/v1","kind":"Job","name":"same"}
           {"apiVersion":"batch/v1","kind":"Job","name":"same-too"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"dropped"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 8b455c1d1a4f5e81
           sluiceway.dev/stack: owner.yaml
         creationTimestamp: "<time-step-4>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-6476c4eee46c8c55
         namespace: shop
         resourceVersion: "<resource-version-16>"
         uid: <uid-18>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-5 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-19>",
                          "batch.kubernetes.io/job-name": "same",
                          "controller-uid": "<uid-19>",
                          "job-name": "same"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:suspend": {},
                                      "f:template": {
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"a\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              },
                                              "f:restartPolicy": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          },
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
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "same",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-19>"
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
                              "batch.kubernetes.io/controller-uid": "<uid-19>"
                          }
                      },
                      "suspend": true,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-19>",
                                  "batch.kubernetes.io/job-name": "same",
                                  "controller-uid": "<uid-19>",
                                  "job-name": "same"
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
                              "lastProbeTime": "<time-step-4>",
                              "lastTransitionTime": "<time-step-4>",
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
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-20>",
                          "batch.kubernetes.io/job-name": "same-too",
                          "controller-uid": "<uid-20>",
                          "job-name": "same-too"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:suspend": {},
                                      "f:template": {
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"a\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              },
                                              "f:restartPolicy": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          },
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
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "same-too",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-20>"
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
                              "batch.kubernetes.io/controller-uid": "<uid-20>"
                          }
                      },
                      "suspend": true,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-20>",
                                  "batch.kubernetes.io/job-name": "same-too",
                                  "controller-uid": "<uid-20>",
                                  "job-name": "same-too"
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
                              "lastProbeTime": "<time-step-4>",
                              "lastTransitionTime": "<time-step-4>",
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
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"name\":\"same\"}\n{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"name\":\"same-too\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"dropped\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "owner.yaml"
                      },
                      "creationTimestamp": "<time-step-4>",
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
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "sluiceway-6476c4eee46c8c55",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-18>"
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
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-10>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get PersistentVolumeClaim.v1.,Secret.v1.,ConfigMap.v1.,Service.v1.,StatefulSet.v1.apps,Deployment.v1.apps --namespace=shop --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get
    stderr: &get-6 |
      Error from server (Forbidden): secrets is forbidden: User "limited" cannot list resource "secrets" in API group "" in the namespace "shop"
  - run: kubectl get PersistentVolumeClaim.v1.,Secret.v1.,ConfigMap.v1. --namespace=shop --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: &get-7 |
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
                      "creationTimestamp": "<time-step-4>",
                      "name": "dropped",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-16>"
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
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-10>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "other"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "no-inventory",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-17>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"name\":\"same\"}\n{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"name\":\"same-too\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"dropped\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "owner.yaml"
                      },
                      "creationTimestamp": "<time-step-4>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-6476c4eee46c8c55",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-18>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
    stderr: *get-6
  - run: kubectl get PersistentVolumeClaim.v1. --namespace=shop --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-8 |
      {
          "apiVersion": "v1",
          "items": [],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get Secret.v1.,ConfigMap.v1. --namespace=shop --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-7
    stderr: *get-6
  - run: kubectl get Secret.v1. --namespace=shop --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-8
    stderr: *get-6
  - run: kubectl get ConfigMap.v1. --namespace=shop --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-7
  - run: kubectl get Service.v1.,StatefulSet.v1.apps,Deployment.v1.apps --namespace=shop --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "name": "grows",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-6>"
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
                              "app": "b"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "b"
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
                      }
                  },
                  "status": {
                      "availableReplicas": 0,
                      "collisionCount": 0,
                      "currentReplicas": 1,
                      "currentRevision": "grows-86fc5c565",
                      "observedGeneration": 1,
                      "replicas": 1,
                      "updateRevision": "grows-86fc5c565",
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "name": "keeps-claims",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-7>"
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
                      }
                  },
                  "status": {
                      "availableReplicas": 0,
                      "collisionCount": 0,
                      "currentReplicas": 1,
                      "currentRevision": "keeps-claims-7bd97d885d",
                      "observedGeneration": 1,
                      "replicas": 1,
                      "updateRevision": "keeps-claims-7bd97d885d",
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "name": "starts",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-8>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Delete"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "c"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "c"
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
                      }
                  },
                  "status": {
                      "availableReplicas": 0,
                      "collisionCount": 0,
                      "currentRevision": "starts-5fdfcbb86d",
                      "observedGeneration": 1,
                      "replicas": 0,
                      "updateRevision": "starts-5fdfcbb86d"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- preview: foreign-inventory
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-6476c4eee46c8c55 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-3
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "other"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "no-inventory",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-17>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "edited"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-0123456789abcdef",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-21>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"name\":\"same\"}\n{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"name\":\"same-too\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"dropped\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "owner.yaml"
                      },
                      "creationTimestamp": "<time-step-4>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-6476c4eee46c8c55",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-18>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-4
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *apply
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-5
- deploy: inventory-changes
  files:
    sluiceway.yaml: |
      stacks:
        - {path: retired.yaml, tool: kubectl, options: {namespace: retired, prune: true}, protect: [Secret], destroy: true}
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-06461e93581cd8fb --namespace=retired --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"comes-back\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "retired.yaml"
              },
              "creationTimestamp": "<time-step-4>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-06461e93581cd8fb",
              "namespace": "retired",
              "resourceVersion": "<resource-version-20>",
              "uid": "<uid-22>"
          }
      }
  - run: kubectl get --namespace=retired --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-9 |
      {
          "apiVersion": "v1",
          "data": {
              "a": "b"
          },
          "kind": "ConfigMap",
          "metadata": {
              "creationTimestamp": "<time-step-4>",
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
                      "time": "<time-step-4>"
                  }
              ],
              "name": "comes-back",
              "namespace": "retired",
              "resourceVersion": "<resource-version-21>",
              "uid": "<uid-23>"
          }
      }
  - run: kubectl get configmaps --namespace=retired --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-10 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"comes-back\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "retired.yaml"
                      },
                      "creationTimestamp": "<time-step-4>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-06461e93581cd8fb",
                      "namespace": "retired",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-22>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmap kube-root-ca.crt --namespace=retired --ignore-not-found --show-managed-fields --output=json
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
              "namespace": "retired",
              "resourceVersion": "<resource-version-22>",
              "uid": "<uid-24>"
          }
      }
  - run: kubectl get PersistentVolumeClaim.v1.,Secret.v1.,ConfigMap.v1.,Service.v1.,StatefulSet.v1.apps,Deployment.v1.apps --namespace=retired --output=json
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
                      "creationTimestamp": "<time-step-4>",
                      "name": "comes-back",
                      "namespace": "retired",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-23>"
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
                      "namespace": "retired",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-24>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"comes-back\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "retired.yaml"
                      },
                      "creationTimestamp": "<time-step-4>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-06461e93581cd8fb",
                      "namespace": "retired",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-22>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get --namespace=retired --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-9
  - run: kubectl get configmaps --namespace=retired --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-10
  - run: kubectl delete --ignore-not-found --timeout=120s -f <tmp>/delete.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap "comes-back" deleted from retired namespace
  - run: kubectl get --namespace=retired --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "metadata": {
              "creationTimestamp": "<time-step-16>",
              "name": "comes-back",
              "namespace": "retired",
              "resourceVersion": "<resource-version-23>",
              "uid": "<uid-25>"
          }
      }
  - run: kubectl get configmaps --namespace=retired --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"comes-back\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "a": "b",
                          "sluiceway.dev/stack": "retired.yaml"
                      },
                      "creationTimestamp": "<time-step-4>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-06461e93581cd8fb",
                      "namespace": "retired",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-22>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmap sluiceway-06461e93581cd8fb --namespace=retired --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"comes-back\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "a": "b",
                  "sluiceway.dev/stack": "retired.yaml"
              },
              "creationTimestamp": "<time-step-4>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-06461e93581cd8fb",
              "namespace": "retired",
              "resourceVersion": "<resource-version-24>",
              "uid": "<uid-22>"
          }
      }

format: 2
scenario: wait-job-failed
description: A Job fails while the deploy waits. Nothing is pruned, and the next preview still shows the delete.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:d64192696150ce625c4fcc3971e427ce924ba8b60422c205c01ee1e5c9300cc2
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
    app/migrate.yaml: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: migrate}
      spec:
        activeDeadlineSeconds: 3
        template:
          spec:
            restartPolicy: Never
            serviceAccountName: none # so it has no pod, whose end the last look would race
            containers: [{name: migrate, image: docker.io/library/busybox:1.37.0, args: [CANARY-migrate]}]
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
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"settings\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"credentials\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"web\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "app"
              },
              "creationTimestamp": "<time-step-2>",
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
    stdout: &get |
      {
          "apiVersion": "v1",
          "kind": "Service",
          "metadata": {
              "annotations": {
                  "example.com/note": "CANARY-service-note"
              },
              "creationTimestamp": "<time-step-2>",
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
                      "time": "<time-step-2>"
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
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"settings\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"credentials\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"web\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "app"
                      },
                      "creationTimestamp": "<time-step-2>",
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
      diff -N -U1000000 <tmp>/LIVE-1/batch.v1.Job.shop.migrate <tmp>/MERGED-2/batch.v1.Job.shop.migrate
      --- <tmp>/LIVE-1/batch.v1.Job.shop.migrate
      +++ <tmp>/MERGED-2/batch.v1.Job.shop.migrate
      @@ -0,0 +1,50 @@
      +apiVersion: batch/v1
      +kind: Job
      +metadata:
      +  creationTimestamp: "<time-step-5>"
      +  generation: 1
      +  labels:
      +    batch.kubernetes.io/controller-uid: <uid-3>
      +    batch.kubernetes.io/job-name: migrate
      +    controller-uid: <uid-3>
      +    job-name: migrate
      +  name: migrate
      +  namespace: shop
      +  uid: <uid-3>
      +spec:
      +  activeDeadlineSeconds: 3
      +  backoffLimit: 6
      +  completionMode: NonIndexed
      +  completions: 1
      +  manualSelector: false
      +  parallelism: 1
      +  podReplacementPolicy: TerminatingOrFailed
      +  selector:
      +    matchLabels:
      +      batch.kubernetes.io/controller-uid: <uid-3>
      +  suspend: false
      +  template:
      +    metadata:
      +      labels:
      +        batch.kubernetes.io/controller-uid: <uid-3>
      +        batch.kubernetes.io/job-name: migrate
      +        controller-uid: <uid-3>
      +        job-name: migrate
      +    spec:
      +      containers:
      +      - args:
      +        - CANARY-migrate
      +        image: docker.io/library/busybox:1.37.0
      +        imagePullPolicy: IfNotPresent
      +        name: migrate
      +        resources: {}
      +        terminationMessagePath: /dev/termination-log
      +        terminationMessagePolicy: File
      +      dnsPolicy: ClusterFirst
      +      restartPolicy: Never
      +      schedulerName: default-scheduler
      +      securityContext: {}
      +      serviceAccount: none
      +      serviceAccountName: none
      +      terminationGracePeriodSeconds: 30
      +status: {}
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-ce35b6d30de45ca1 <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-ce35b6d30de45ca1
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-ce35b6d30de45ca1
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-ce35b6d30de45ca1
      @@ -1,17 +1,19 @@
       apiVersion: v1
       data:
         objects: |
      +    {"apiVersion":"batch/v1","kind":"Job","name":"migrate"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"settings"}
           {"apiVersion":"v1","kind":"Secret","name":"credentials"}
           {"apiVersion":"v1","kind":"Service","name":"web"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 727c44928cba0551
           sluiceway.dev/stack: app
         creationTimestamp: "<time-step-2>"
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
                      "creationTimestamp": "<time-step-2>",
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
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "credentials",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-4>"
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
                      "creationTimestamp": "<time-step-2>",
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
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "settings",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"settings\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"credentials\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"web\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "app"
                      },
                      "creationTimestamp": "<time-step-2>",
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
                              "time": "<time-step-2>"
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
                      "resourceVersion": "<resource-version-5>",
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
      job.batch/migrate serverside-applied
      configmap/settings serverside-applied
      configmap/sluiceway-ce35b6d30de45ca1 serverside-applied
  - run: kubectl get --ignore-not-found --output=json -f <tmp>/alone.yaml
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "batch/v1",
          "kind": "Job",
          "metadata": {
              "creationTimestamp": "<time-step-5>",
              "generation": 1,
              "labels": {
                  "batch.kubernetes.io/controller-uid": "<uid-7>",
                  "batch.kubernetes.io/job-name": "migrate",
                  "controller-uid": "<uid-7>",
                  "job-name": "migrate"
              },
              "name": "migrate",
              "namespace": "shop",
              "resourceVersion": "<resource-version-6>",
              "uid": "<uid-7>"
          },
          "spec": {
              "activeDeadlineSeconds": 3,
              "backoffLimit": 6,
              "completionMode": "NonIndexed",
              "completions": 1,
              "manualSelector": false,
              "parallelism": 1,
              "podReplacementPolicy": "TerminatingOrFailed",
              "selector": {
                  "matchLabels": {
                      "batch.kubernetes.io/controller-uid": "<uid-7>"
                  }
              },
              "suspend": false,
              "template": {
                  "metadata": {
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-7>",
                          "batch.kubernetes.io/job-name": "migrate",
                          "controller-uid": "<uid-7>",
                          "job-name": "migrate"
                      }
                  },
                  "spec": {
                      "containers": [
                          {
                              "args": [
                                  "CANARY-migrate"
                              ],
                              "image": "docker.io/library/busybox:1.37.0",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "migrate",
                              "resources": {},
                              "terminationMessagePath": "/dev/termination-log",
                              "terminationMessagePolicy": "File"
                          }
                      ],
                      "dnsPolicy": "ClusterFirst",
                      "restartPolicy": "Never",
                      "schedulerName": "default-scheduler",
                      "securityContext": {},
                      "serviceAccount": "none",
                      "serviceAccountName": "none",
                      "terminationGracePeriodSeconds": 30
                  }
              }
          },
          "status": {
              "conditions": [
                  {
                      "lastProbeTime": "<time-step-5>",
                      "lastTransitionTime": "<time-step-5>",
                      "message": "Job was active longer than specified deadline",
                      "reason": "DeadlineExceeded",
                      "status": "True",
                      "type": "FailureTarget"
                  },
                  {
                      "lastProbeTime": "<time-step-5>",
                      "lastTransitionTime": "<time-step-5>",
                      "message": "Job was active longer than specified deadline",
                      "reason": "DeadlineExceeded",
                      "status": "True",
                      "type": "Failed"
                  }
              ],
              "ready": 0,
              "startTime": "<time-step-5>",
              "terminating": 0,
              "uncountedTerminatedPods": {}
          }
      }
  - run: kubectl get Pod.v1. --namespace=shop --ignore-not-found --output=json
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
- preview: after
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
              "objects": "{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"name\":\"migrate\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"settings\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"credentials\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"web\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/leaving": "727c44928cba0551",
                  "sluiceway.dev/stack": "app"
              },
              "creationTimestamp": "<time-step-2>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-ce35b6d30de45ca1",
              "namespace": "shop",
              "resourceVersion": "<resource-version-7>",
              "uid": "<uid-1>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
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
                      "objects": "{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"name\":\"migrate\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"settings\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"credentials\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"web\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "727c44928cba0551",
                          "sluiceway.dev/stack": "app"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-ce35b6d30de45ca1",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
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
                      "creationTimestamp": "<time-step-2>",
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
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "credentials",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-4>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "generation": 1,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-7>",
                          "batch.kubernetes.io/job-name": "migrate",
                          "controller-uid": "<uid-7>",
                          "job-name": "migrate"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:activeDeadlineSeconds": {},
                                      "f:template": {
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"migrate\"}": {
                                                      ".": {},
                                                      "f:args": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              },
                                              "f:restartPolicy": {},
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
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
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
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "migrate",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-7>"
                  },
                  "spec": {
                      "activeDeadlineSeconds": 3,
                      "backoffLimit": 6,
                      "completionMode": "NonIndexed",
                      "completions": 1,
                      "manualSelector": false,
                      "parallelism": 1,
                      "podReplacementPolicy": "TerminatingOrFailed",
                      "selector": {
                          "matchLabels": {
                              "batch.kubernetes.io/controller-uid": "<uid-7>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-7>",
                                  "batch.kubernetes.io/job-name": "migrate",
                                  "controller-uid": "<uid-7>",
                                  "job-name": "migrate"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "args": [
                                          "CANARY-migrate"
                                      ],
                                      "image": "docker.io/library/busybox:1.37.0",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "migrate",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "restartPolicy": "Never",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "serviceAccount": "none",
                              "serviceAccountName": "none",
                              "terminationGracePeriodSeconds": 30
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastProbeTime": "<time-step-5>",
                              "lastTransitionTime": "<time-step-5>",
                              "message": "Job was active longer than specified deadline",
                              "reason": "DeadlineExceeded",
                              "status": "True",
                              "type": "FailureTarget"
                          },
                          {
                              "lastProbeTime": "<time-step-5>",
                              "lastTransitionTime": "<time-step-5>",
                              "message": "Job was active longer than specified deadline",
                              "reason": "DeadlineExceeded",
                              "status": "True",
                              "type": "Failed"
                          }
                      ],
                      "ready": 0,
                      "startTime": "<time-step-5>",
                      "terminating": 0,
                      "uncountedTerminatedPods": {}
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
                      "creationTimestamp": "<time-step-2>",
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
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "settings",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"name\":\"migrate\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"settings\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"credentials\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"name\":\"web\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "727c44928cba0551",
                          "sluiceway.dev/stack": "app"
                      },
                      "creationTimestamp": "<time-step-2>",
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
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "sluiceway-ce35b6d30de45ca1",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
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
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-6>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }

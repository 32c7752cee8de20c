format: 2
scenario: replace-job-races
description: A Job is replaced in a deploy that also has stages and prunes, is made anew after the preview, or may not be deleted. In the last step, the server refuses each patch that would complete a takeover.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.37.1, server: v1.37.2}
digest: sha256:2e74e1e99ca9fadbbeaf006583df67e621f5830b16b2f6f0f135490788c793d6
scenario_digest: sha256:89c1c783cd0f0ae7dcfbd371f36f7590
steps:
- deploy: delete-denied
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
    job.yaml: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: failed}
      spec: {managedBy: example.com/by-hand, template: {spec: {restartPolicy: Never, containers: [{name: a, image: new}]}}}
    old-job.yaml: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: failed}
      spec: {managedBy: example.com/by-hand, suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: a, image: old}]}}}
    sluiceway.yaml: |
      stacks:
      - path: job.yaml
        tool: kubectl
        options:
          replace:
          - Job
          prune: true
      - path: takeover.yaml
        tool: kubectl
        options:
          namespace: shop
    takeover.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: patched-once}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: refused, labels: {policy: no-patch}}}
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
  - run: kubectl get configmap sluiceway-b4ac7ccf3de4f726 --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "job.yaml"
              },
              "creationTimestamp": "<time-step-5>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-b4ac7ccf3de4f726",
              "namespace": "default",
              "resourceVersion": "<resource-version-1>",
              "uid": "<uid-1>"
          }
      }
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-2 |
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
              "name": "goes",
              "namespace": "default",
              "resourceVersion": "<resource-version-2>",
              "uid": "<uid-2>"
          }
      }
  - run: kubectl get configmaps --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-3 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "job.yaml"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-b4ac7ccf3de4f726",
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
    stdout: &get-4 |
      {
          "apiVersion": "batch/v1",
          "kind": "Job",
          "metadata": {
              "creationTimestamp": "<time-step-5>",
              "generation": 1,
              "labels": {
                  "batch.kubernetes.io/controller-uid": "<uid-3>",
                  "batch.kubernetes.io/job-name": "failed",
                  "controller-uid": "<uid-3>",
                  "job-name": "failed"
              },
              "managedFields": [
                  {
                      "apiVersion": "batch/v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:spec": {
                              "f:managedBy": {},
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
                      "time": "<time-step-5>"
                  },
                  {
                      "apiVersion": "batch/v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:status": {
                              "f:conditions": {},
                              "f:startTime": {}
                          }
                      },
                      "manager": "kubectl-patch",
                      "operation": "Update",
                      "subresource": "status",
                      "time": "<time-step-6>"
                  }
              ],
              "name": "failed",
              "namespace": "default",
              "resourceVersion": "<resource-version-3>",
              "uid": "<uid-3>"
          },
          "spec": {
              "backoffLimit": 6,
              "completionMode": "NonIndexed",
              "completions": 1,
              "managedBy": "example.com/by-hand",
              "manualSelector": false,
              "parallelism": 1,
              "podReplacementPolicy": "TerminatingOrFailed",
              "selector": {
                  "matchLabels": {
                      "batch.kubernetes.io/controller-uid": "<uid-3>"
                  }
              },
              "suspend": false,
              "template": {
                  "metadata": {
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-3>",
                          "batch.kubernetes.io/job-name": "failed",
                          "controller-uid": "<uid-3>",
                          "job-name": "failed"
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
              "conditions": [
                  {
                      "lastProbeTime": null,
                      "lastTransitionTime": null,
                      "status": "True",
                      "type": "FailureTarget"
                  },
                  {
                      "lastProbeTime": null,
                      "lastTransitionTime": null,
                      "status": "True",
                      "type": "Failed"
                  }
              ],
              "startTime": "2020-01-01T00:00:00Z"
          }
      }
  - run: kubectl apply --server-side --dry-run=server --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: &apply |
      The Job "failed" is invalid: spec.template: Invalid value: {"labels":{"batch.kubernetes.io/controller-uid":"<uid-3>","batch.kubernetes.io/job-name":"failed","controller-uid":"<uid-3>","job-name":"failed"},"Spec":{"Volumes":null,"InitContainers":null,"Containers":[{"Name":"a","Image":"new","Command":null,"Args":null,"WorkingDir":"","Ports":null,"EnvFrom":null,"Env":null,"Resources":{"Limits":null,"Requests":null,"Claims":null},"ResizePolicy":null,"RestartPolicy":null,"RestartPolicyRules":null,"VolumeMounts":null,"VolumeDevices":null,"LivenessProbe":null,"ReadinessProbe":null,"StartupProbe":null,"Lifecycle":null,"TerminationMessagePath":"/dev/termination-log","TerminationMessagePolicy":"File","ImagePullPolicy":"Always","SecurityContext":null,"Stdin":false,"StdinOnce":false,"TTY":false}],"EphemeralContainers":null,"RestartPolicy":"Never","TerminationGracePeriodSeconds":30,"ActiveDeadlineSeconds":null,"DNSPolicy":"ClusterFirst","NodeSelector":null,"ServiceAccountName":"","DeprecatedServiceAccount":"","AutomountServiceAccountToken":null,"NodeName":"","HostNetwork":false,"HostPID":false,"HostIPC":false,"ShareProcessNamespace":null,"SecurityContext":{"SELinuxOptions":null,"WindowsOptions":null,"RunAsUser":null,"RunAsGroup":null,"RunAsNonRoot":null,"SupplementalGroups":null,"SupplementalGroupsPolicy":null,"FSGroup":null,"Sysctls":null,"FSGroupChangePolicy":null,"SeccompProfile":null,"AppArmorProfile":null,"SELinuxChangePolicy":null},"ImagePullSecrets":null,"Hostname":"","Subdomain":"","Affinity":null,"SchedulerName":"default-scheduler","Tolerations":null,"HostAliases":null,"PriorityClassName":"","Priority":null,"DNSConfig":null,"ReadinessGates":null,"RuntimeClassName":null,"EnableServiceLinks":null,"PreemptionPolicy":null,"Overhead":null,"TopologySpreadConstraints":null,"SetHostnameAsFQDN":null,"OS":null,"HostUsers":null,"SchedulingGates":null,"ResourceClaims":null,"Resources":null,"HostnameOverride":null,"SchedulingGroup":null,"EvictionResponders":null}}: field is immutable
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
                  "batch.kubernetes.io/controller-uid": "<uid-4>",
                  "batch.kubernetes.io/job-name": "sluiceway-probe-0",
                  "controller-uid": "<uid-4>",
                  "job-name": "sluiceway-probe-0"
              },
              "name": "sluiceway-probe-0",
              "namespace": "default",
              "uid": "<uid-4>"
          },
          "spec": {
              "backoffLimit": 6,
              "completionMode": "NonIndexed",
              "completions": 1,
              "managedBy": "example.com/by-hand",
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
                          "batch.kubernetes.io/job-name": "sluiceway-probe-0",
                          "controller-uid": "<uid-4>",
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
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.default.sluiceway-b4ac7ccf3de4f726 <tmp>/MERGED-2/v1.ConfigMap.default.sluiceway-b4ac7ccf3de4f726
      --- <tmp>/LIVE-1/v1.ConfigMap.default.sluiceway-b4ac7ccf3de4f726
      +++ <tmp>/MERGED-2/v1.ConfigMap.default.sluiceway-b4ac7ccf3de4f726
      @@ -1,15 +1,17 @@
       apiVersion: v1
       data:
         objects: |
      +    {"apiVersion":"batch/v1","kind":"Job","name":"failed"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"goes"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 901109888ee8216e
           sluiceway.dev/stack: job.yaml
         creationTimestamp: "<time-step-5>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-b4ac7ccf3de4f726
         namespace: default
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <tmp>/part.yaml -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-5 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "job.yaml"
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
                      "name": "sluiceway-b4ac7ccf3de4f726",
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
                      "namespace": "default",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-5>"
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
    stdout: &annotate |
      job.batch/failed
      configmap/sluiceway-b4ac7ccf3de4f726
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-4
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
                  "batch.kubernetes.io/controller-uid": "<uid-6>",
                  "batch.kubernetes.io/job-name": "sluiceway-probe-0",
                  "controller-uid": "<uid-6>",
                  "job-name": "sluiceway-probe-0"
              },
              "name": "sluiceway-probe-0",
              "namespace": "default",
              "uid": "<uid-6>"
          },
          "spec": {
              "backoffLimit": 6,
              "completionMode": "NonIndexed",
              "completions": 1,
              "managedBy": "example.com/by-hand",
              "manualSelector": false,
              "parallelism": 1,
              "podReplacementPolicy": "TerminatingOrFailed",
              "selector": {
                  "matchLabels": {
                      "batch.kubernetes.io/controller-uid": "<uid-6>"
                  }
              },
              "suspend": false,
              "template": {
                  "metadata": {
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-6>",
                          "batch.kubernetes.io/job-name": "sluiceway-probe-0",
                          "controller-uid": "<uid-6>",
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
  - run: kubectl delete --ignore-not-found --timeout=120s -f <tmp>/delete.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error from server (Forbidden): error when deleting "<tmp>/delete.yaml": jobs.batch "failed" is forbidden: User "ann" cannot delete resource "jobs" in API group "batch" in the namespace "default"
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-4
- deploy: made-anew
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-b4ac7ccf3de4f726 --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl get configmaps --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-3
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-4
  - run: kubectl apply --server-side --dry-run=server --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *apply
  - run: kubectl apply --server-side --dry-run=server --output=json -f <tmp>/probe.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "batch/v1",
          "kind": "Job",
          "metadata": {
              "creationTimestamp": "<time-step-11>",
              "generation": 1,
              "labels": {
                  "batch.kubernetes.io/controller-uid": "<uid-7>",
                  "batch.kubernetes.io/job-name": "sluiceway-probe-0",
                  "controller-uid": "<uid-7>",
                  "job-name": "sluiceway-probe-0"
              },
              "name": "sluiceway-probe-0",
              "namespace": "default",
              "uid": "<uid-7>"
          },
          "spec": {
              "backoffLimit": 6,
              "completionMode": "NonIndexed",
              "completions": 1,
              "managedBy": "example.com/by-hand",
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
                          "batch.kubernetes.io/job-name": "sluiceway-probe-0",
                          "controller-uid": "<uid-7>",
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
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.default.sluiceway-b4ac7ccf3de4f726 <tmp>/MERGED-4/v1.ConfigMap.default.sluiceway-b4ac7ccf3de4f726
      --- <tmp>/LIVE-3/v1.ConfigMap.default.sluiceway-b4ac7ccf3de4f726
      +++ <tmp>/MERGED-4/v1.ConfigMap.default.sluiceway-b4ac7ccf3de4f726
      @@ -1,15 +1,17 @@
       apiVersion: v1
       data:
         objects: |
      +    {"apiVersion":"batch/v1","kind":"Job","name":"failed"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"goes"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 901109888ee8216e
           sluiceway.dev/stack: job.yaml
         creationTimestamp: "<time-step-5>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-b4ac7ccf3de4f726
         namespace: default
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <tmp>/part.yaml -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-5
  - run: kubectl annotate --local --output=name -f <set> none-
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *annotate
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-6 |
      {
          "apiVersion": "batch/v1",
          "kind": "Job",
          "metadata": {
              "creationTimestamp": "<time-step-11>",
              "generation": 1,
              "labels": {
                  "batch.kubernetes.io/controller-uid": "<uid-8>",
                  "batch.kubernetes.io/job-name": "failed",
                  "controller-uid": "<uid-8>",
                  "job-name": "failed"
              },
              "managedFields": [
                  {
                      "apiVersion": "batch/v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:spec": {
                              "f:backoffLimit": {},
                              "f:completionMode": {},
                              "f:completions": {},
                              "f:managedBy": {},
                              "f:manualSelector": {},
                              "f:parallelism": {},
                              "f:podReplacementPolicy": {},
                              "f:suspend": {},
                              "f:template": {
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
                              }
                          }
                      },
                      "manager": "kubectl-replace",
                      "operation": "Update",
                      "time": "<time-step-11>"
                  }
              ],
              "name": "failed",
              "namespace": "default",
              "resourceVersion": "<resource-version-5>",
              "uid": "<uid-8>"
          },
          "spec": {
              "backoffLimit": 6,
              "completionMode": "NonIndexed",
              "completions": 1,
              "managedBy": "example.com/by-hand",
              "manualSelector": false,
              "parallelism": 1,
              "podReplacementPolicy": "TerminatingOrFailed",
              "selector": {
                  "matchLabels": {
                      "batch.kubernetes.io/controller-uid": "<uid-8>"
                  }
              },
              "suspend": true,
              "template": {
                  "metadata": {
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-8>",
                          "batch.kubernetes.io/job-name": "failed",
                          "controller-uid": "<uid-8>",
                          "job-name": "failed"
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
          "status": {}
      }
- deploy: in-stages
  files:
    job.yaml: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: failed}
      spec: {managedBy: example.com/by-hand, template: {spec: {restartPolicy: Never, containers: [{name: a, image: new}]}}}
      ---
      {apiVersion: v1, kind: Namespace, metadata: {name: new}}
      ---
      {apiVersion: v1, kind: ServiceAccount, metadata: {name: a, namespace: new}}
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-b4ac7ccf3de4f726 --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl get configmaps --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-3
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-6
  - run: kubectl apply --server-side --dry-run=server --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      The Job "failed" is invalid: spec.template.spec: Invalid value: {"Volumes":null,"InitContainers":null,"Containers":[{"Name":"a","Image":"new","Command":null,"Args":null,"WorkingDir":"","Ports":null,"EnvFrom":null,"Env":null,"Resources":{"Limits":null,"Requests":null,"Claims":null},"ResizePolicy":null,"RestartPolicy":null,"RestartPolicyRules":null,"VolumeMounts":null,"VolumeDevices":null,"LivenessProbe":null,"ReadinessProbe":null,"StartupProbe":null,"Lifecycle":null,"TerminationMessagePath":"/dev/termination-log","TerminationMessagePolicy":"File","ImagePullPolicy":"Always","SecurityContext":null,"Stdin":false,"StdinOnce":false,"TTY":false}],"EphemeralContainers":null,"RestartPolicy":"Never","TerminationGracePeriodSeconds":30,"ActiveDeadlineSeconds":null,"DNSPolicy":"ClusterFirst","NodeSelector":null,"ServiceAccountName":"","DeprecatedServiceAccount":"","AutomountServiceAccountToken":null,"NodeName":"","HostNetwork":false,"HostPID":false,"HostIPC":false,"ShareProcessNamespace":null,"SecurityContext":{"SELinuxOptions":null,"WindowsOptions":null,"RunAsUser":null,"RunAsGroup":null,"RunAsNonRoot":null,"SupplementalGroups":null,"SupplementalGroupsPolicy":null,"FSGroup":null,"Sysctls":null,"FSGroupChangePolicy":null,"SeccompProfile":null,"AppArmorProfile":null,"SELinuxChangePolicy":null},"ImagePullSecrets":null,"Hostname":"","Subdomain":"","Affinity":null,"SchedulerName":"default-scheduler","Tolerations":null,"HostAliases":null,"PriorityClassName":"","Priority":null,"DNSConfig":null,"ReadinessGates":null,"RuntimeClassName":null,"EnableServiceLinks":null,"PreemptionPolicy":null,"Overhead":null,"TopologySpreadConstraints":null,"SetHostnameAsFQDN":null,"OS":null,"HostUsers":null,"SchedulingGates":null,"ResourceClaims":null,"Resources":null,"HostnameOverride":null,"SchedulingGroup":null,"EvictionResponders":null}: field is immutable
  - run: kubectl apply --server-side --dry-run=server --output=json -f <tmp>/probe.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "batch/v1",
          "kind": "Job",
          "metadata": {
              "creationTimestamp": "<time-step-13>",
              "generation": 1,
              "labels": {
                  "batch.kubernetes.io/controller-uid": "<uid-9>",
                  "batch.kubernetes.io/job-name": "sluiceway-probe-0",
                  "controller-uid": "<uid-9>",
                  "job-name": "sluiceway-probe-0"
              },
              "name": "sluiceway-probe-0",
              "namespace": "default",
              "uid": "<uid-9>"
          },
          "spec": {
              "backoffLimit": 6,
              "completionMode": "NonIndexed",
              "completions": 1,
              "managedBy": "example.com/by-hand",
              "manualSelector": false,
              "parallelism": 1,
              "podReplacementPolicy": "TerminatingOrFailed",
              "selector": {
                  "matchLabels": {
                      "batch.kubernetes.io/controller-uid": "<uid-9>"
                  }
              },
              "suspend": false,
              "template": {
                  "metadata": {
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-9>",
                          "batch.kubernetes.io/job-name": "sluiceway-probe-0",
                          "controller-uid": "<uid-9>",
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
    exit: 2
    stderr: &diff |
      Error from server (NotFound): namespaces "new" not found
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <tmp>/part.yaml -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "job.yaml"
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
                      "name": "sluiceway-b4ac7ccf3de4f726",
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
  - run: kubectl create --dry-run=client --validate=false --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "metadata": {
              "name": "kube-root-ca.crt",
              "namespace": "default"
          }
      }
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl apply --server-side --dry-run=server --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *diff
  - run: kubectl diff --server-side -f <tmp>/part.yaml
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.default.sluiceway-b4ac7ccf3de4f726 <tmp>/MERGED-6/v1.ConfigMap.default.sluiceway-b4ac7ccf3de4f726
      --- <tmp>/LIVE-5/v1.ConfigMap.default.sluiceway-b4ac7ccf3de4f726
      +++ <tmp>/MERGED-6/v1.ConfigMap.default.sluiceway-b4ac7ccf3de4f726
      @@ -1,15 +1,19 @@
       apiVersion: v1
       data:
         objects: |
      +    {"apiVersion":"batch/v1","kind":"Job","name":"failed"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"goes"}
      +    {"apiVersion":"v1","kind":"Namespace","name":"new"}
      +    {"apiVersion":"v1","kind":"ServiceAccount","namespace":"new","name":"a"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 901109888ee8216e
           sluiceway.dev/stack: job.yaml
         creationTimestamp: "<time-step-5>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-b4ac7ccf3de4f726
         namespace: default
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
      diff -N -U1000000 <tmp>/LIVE-5/v1.Namespace..new <tmp>/MERGED-6/v1.Namespace..new
      --- <tmp>/LIVE-5/v1.Namespace..new
      +++ <tmp>/MERGED-6/v1.Namespace..new
      @@ -0,0 +1,13 @@
      +apiVersion: v1
      +kind: Namespace
      +metadata:
      +  creationTimestamp: "<time-step-13>"
      +  labels:
      +    kubernetes.io/metadata.name: new
      +  name: new
      +  uid: <uid-10>
      +spec:
      +  finalizers:
      +  - kubernetes
      +status:
      +  phase: Active
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <tmp>/part.yaml -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-5
  - run: kubectl get configmap kube-root-ca.crt --namespace=default --ignore-not-found --show-managed-fields --output=json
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
              "namespace": "default",
              "resourceVersion": "<resource-version-4>",
              "uid": "<uid-5>"
          }
      }
  - run: kubectl annotate --local --output=name -f <set> none-
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      job.batch/failed
      namespace/new
      serviceaccount/a
      configmap/sluiceway-b4ac7ccf3de4f726
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-6
  - run: kubectl apply --server-side --dry-run=server --output=json -f <tmp>/probe.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "batch/v1",
          "kind": "Job",
          "metadata": {
              "creationTimestamp": "<time-step-13>",
              "generation": 1,
              "labels": {
                  "batch.kubernetes.io/controller-uid": "<uid-11>",
                  "batch.kubernetes.io/job-name": "sluiceway-probe-0",
                  "controller-uid": "<uid-11>",
                  "job-name": "sluiceway-probe-0"
              },
              "name": "sluiceway-probe-0",
              "namespace": "default",
              "uid": "<uid-11>"
          },
          "spec": {
              "backoffLimit": 6,
              "completionMode": "NonIndexed",
              "completions": 1,
              "managedBy": "example.com/by-hand",
              "manualSelector": false,
              "parallelism": 1,
              "podReplacementPolicy": "TerminatingOrFailed",
              "selector": {
                  "matchLabels": {
                      "batch.kubernetes.io/controller-uid": "<uid-11>"
                  }
              },
              "suspend": false,
              "template": {
                  "metadata": {
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-11>",
                          "batch.kubernetes.io/job-name": "sluiceway-probe-0",
                          "controller-uid": "<uid-11>",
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
  - run: kubectl delete --ignore-not-found --timeout=120s -f <tmp>/delete.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      job.batch "failed" deleted from default namespace
  - run: kubectl apply --server-side -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      namespace/new serverside-applied
  - run: kubectl diff --server-side -f <tmp>/part.yaml
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-7/v1.ServiceAccount.new.a <tmp>/MERGED-8/v1.ServiceAccount.new.a
      --- <tmp>/LIVE-7/v1.ServiceAccount.new.a
      +++ <tmp>/MERGED-8/v1.ServiceAccount.new.a
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-13>"
      +  name: a
      +  namespace: new
      +  uid: <uid-12>
  - run: kubectl apply --server-side -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      job.batch/failed serverside-applied
      serviceaccount/a serverside-applied
      configmap/sluiceway-b4ac7ccf3de4f726 serverside-applied
  - run: kubectl get '--output=jsonpath={.metadata.deletionTimestamp}{.items[*].metadata.deletionTimestamp}' -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl get configmaps --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-7 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"name\":\"failed\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"new\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ServiceAccount\",\"namespace\":\"new\",\"name\":\"a\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "901109888ee8216e",
                          "sluiceway.dev/stack": "job.yaml"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-b4ac7ccf3de4f726",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-1>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl delete --ignore-not-found -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap "goes" deleted from default namespace
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmaps --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-7
- deploy: patch-refused
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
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
                      "creationTimestamp": "<time-step-7>",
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
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "patched-once",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-13>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "policy": "no-patch"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          ".": {},
                                          "f:policy": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "refused",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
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
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-15>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap/patched-once serverside-applied
      configmap/refused serverside-applied
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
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
                      "creationTimestamp": "<time-step-7>",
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
                              "operation": "Apply"
                          },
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
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "patched-once",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-13>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "policy": "no-patch"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:policy": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          ".": {},
                                          "f:policy": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "refused",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-14>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl patch --namespace=shop --type=json --patch-file <tmp>/patch.json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap/patched-once patched
  - run: kubectl patch --namespace=shop --type=json --patch-file <tmp>/patch.json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: &patch |
      The configmaps "refused" is invalid: : ValidatingAdmissionPolicy 'no-patch' with binding 'no-patch' denied request: failed expression: request.options.fieldManager != "kubectl-patch"
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-8 |
      {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "metadata": {
              "creationTimestamp": "<time-step-7>",
              "labels": {
                  "policy": "no-patch"
              },
              "managedFields": [
                  {
                      "apiVersion": "v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:metadata": {
                              "f:labels": {
                                  "f:policy": {}
                              }
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply"
                  },
                  {
                      "apiVersion": "v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:metadata": {
                              "f:labels": {
                                  ".": {},
                                  "f:policy": {}
                              }
                          }
                      },
                      "manager": "kubectl-create",
                      "operation": "Update",
                      "time": "<time-step-7>"
                  }
              ],
              "name": "refused",
              "namespace": "shop",
              "resourceVersion": "<resource-version-11>",
              "uid": "<uid-14>"
          }
      }
  - run: kubectl patch --namespace=shop --type=json --patch-file <tmp>/patch.json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *patch
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-8
  - run: kubectl patch --namespace=shop --type=json --patch-file <tmp>/patch.json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *patch
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-8
  - run: kubectl patch --namespace=shop --type=json --patch-file <tmp>/patch.json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *patch
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-8
  - run: kubectl patch --namespace=shop --type=json --patch-file <tmp>/patch.json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *patch

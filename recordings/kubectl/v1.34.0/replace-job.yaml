format: 2
scenario: replace-job
description: With replace, a Job whose template changes is deleted and created again, unless it still runs or the new one is invalid. A Job that can be changed in place is updated.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:0d08987c4ae7430547e26ab5cdf7b4db0350b6ae5d749eb94b69712eb809eabf
scenario_digest: sha256:cfc110c8a8646e02b70f93d4a3a167f4
steps:
- diff: diff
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
    jobs.yaml: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: migrate}
      spec: {suspend: true, backoffLimit: 2, template: {spec: {restartPolicy: Never, containers: [{name: a, image: "app:2"}]}}}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: in-place, labels: {version: new}}
      spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}
    running.yaml: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: running}
      spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: "app:2"}]}}}
    sluiceway.yaml: |
      stacks:
      - path: jobs.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
          replace:
          - Job
      - path: running.yaml
        tool: kubectl
        options:
          namespace: shop
          replace:
          - Job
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
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "batch/v1",
          "kind": "Job",
          "metadata": {
              "creationTimestamp": "<time-step-3>",
              "generation": 1,
              "labels": {
                  "batch.kubernetes.io/controller-uid": "<uid-1>",
                  "batch.kubernetes.io/job-name": "running",
                  "controller-uid": "<uid-1>",
                  "job-name": "running"
              },
              "managedFields": [
                  {
                      "apiVersion": "batch/v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:spec": {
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
                      "time": "<time-step-3>"
                  },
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
                  }
              ],
              "name": "running",
              "namespace": "shop",
              "resourceVersion": "<resource-version-1>",
              "uid": "<uid-1>"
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
                      "batch.kubernetes.io/controller-uid": "<uid-1>"
                  }
              },
              "suspend": false,
              "template": {
                  "metadata": {
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-1>",
                          "batch.kubernetes.io/job-name": "running",
                          "controller-uid": "<uid-1>",
                          "job-name": "running"
                      }
                  },
                  "spec": {
                      "containers": [
                          {
                              "image": "app:1",
                              "imagePullPolicy": "IfNotPresent",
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
              "active": 1,
              "ready": 0,
              "startTime": "<time-step-3>",
              "terminating": 0,
              "uncountedTerminatedPods": {}
          }
      }
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: &apply |
      The Job "running" is invalid: spec.template: Invalid value: {"labels":{"batch.kubernetes.io/controller-uid":"<uid-1>","batch.kubernetes.io/job-name":"running","controller-uid":"<uid-1>","job-name":"running"},"Spec":{"Volumes":null,"InitContainers":null,"Containers":[{"Name":"a","Image":"app:2","Command":null,"Args":null,"WorkingDir":"","Ports":null,"EnvFrom":null,"Env":null,"Resources":{"Limits":null,"Requests":null,"Claims":null},"ResizePolicy":null,"RestartPolicy":null,"RestartPolicyRules":null,"VolumeMounts":null,"VolumeDevices":null,"LivenessProbe":null,"ReadinessProbe":null,"StartupProbe":null,"Lifecycle":null,"TerminationMessagePath":"/dev/termination-log","TerminationMessagePolicy":"File","ImagePullPolicy":"IfNotPresent","SecurityContext":null,"Stdin":false,"StdinOnce":false,"TTY":false}],"EphemeralContainers":null,"RestartPolicy":"Never","TerminationGracePeriodSeconds":30,"ActiveDeadlineSeconds":null,"DNSPolicy":"ClusterFirst","NodeSelector":null,"ServiceAccountName":"","AutomountServiceAccountToken":null,"NodeName":"","SecurityContext":{"HostNetwork":false,"HostPID":false,"HostIPC":false,"ShareProcessNamespace":null,"HostUsers":null,"SELinuxOptions":null,"WindowsOptions":null,"RunAsUser":null,"RunAsGroup":null,"RunAsNonRoot":null,"SupplementalGroups":null,"SupplementalGroupsPolicy":null,"FSGroup":null,"FSGroupChangePolicy":null,"Sysctls":null,"SeccompProfile":null,"AppArmorProfile":null,"SELinuxChangePolicy":null},"ImagePullSecrets":null,"Hostname":"","Subdomain":"","SetHostnameAsFQDN":null,"Affinity":null,"SchedulerName":"default-scheduler","Tolerations":null,"HostAliases":null,"PriorityClassName":"","Priority":null,"PreemptionPolicy":null,"DNSConfig":null,"ReadinessGates":null,"RuntimeClassName":null,"Overhead":null,"EnableServiceLinks":null,"TopologySpreadConstraints":null,"OS":null,"SchedulingGates":null,"ResourceClaims":null,"Resources":null,"HostnameOverride":null}}: field is immutable
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --output=json -f <tmp>/probe.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "batch/v1",
          "kind": "Job",
          "metadata": {
              "creationTimestamp": "<time-step-8>",
              "generation": 1,
              "labels": {
                  "batch.kubernetes.io/controller-uid": "<uid-2>",
                  "batch.kubernetes.io/job-name": "sluiceway-probe-0",
                  "controller-uid": "<uid-2>",
                  "job-name": "sluiceway-probe-0"
              },
              "name": "sluiceway-probe-0",
              "namespace": "shop",
              "uid": "<uid-2>"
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
                      "batch.kubernetes.io/controller-uid": "<uid-2>"
                  }
              },
              "suspend": false,
              "template": {
                  "metadata": {
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-2>",
                          "batch.kubernetes.io/job-name": "sluiceway-probe-0",
                          "controller-uid": "<uid-2>",
                          "job-name": "sluiceway-probe-0"
                      }
                  },
                  "spec": {
                      "containers": [
                          {
                              "image": "app:2",
                              "imagePullPolicy": "IfNotPresent",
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
- deploy: deploy
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-9ecfe5bba2c8facf --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"name\":\"in-place\"}\n{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"name\":\"migrate\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "jobs.yaml"
              },
              "creationTimestamp": "<time-step-3>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-9ecfe5bba2c8facf",
              "namespace": "shop",
              "resourceVersion": "<resource-version-2>",
              "uid": "<uid-3>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-3>",
                      "generation": 1,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-4>",
                          "batch.kubernetes.io/job-name": "migrate",
                          "controller-uid": "<uid-4>",
                          "job-name": "migrate"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:backoffLimit": {},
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
                              "time": "<time-step-3>"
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
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "migrate",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-4>"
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
                              "batch.kubernetes.io/controller-uid": "<uid-4>"
                          }
                      },
                      "suspend": true,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-4>",
                                  "batch.kubernetes.io/job-name": "migrate",
                                  "controller-uid": "<uid-4>",
                                  "job-name": "migrate"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "app:1",
                                      "imagePullPolicy": "IfNotPresent",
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
                              "lastProbeTime": "<time-step-3>",
                              "lastTransitionTime": "<time-step-3>",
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
                      "creationTimestamp": "<time-step-3>",
                      "generation": 1,
                      "labels": {
                          "version": "old"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:version": {}
                                      }
                                  },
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
                              "time": "<time-step-3>"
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
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "in-place",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-5>"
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
                              "batch.kubernetes.io/controller-uid": "<uid-5>"
                          }
                      },
                      "suspend": true,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-5>",
                                  "batch.kubernetes.io/job-name": "in-place",
                                  "controller-uid": "<uid-5>",
                                  "job-name": "in-place"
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
                              "lastProbeTime": "<time-step-3>",
                              "lastTransitionTime": "<time-step-3>",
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
    exit: 1
    stdout: &apply-2 |
      job.batch/in-place serverside-applied (server dry run)
    stderr: &apply-3 |
      The Job "migrate" is invalid: spec.template: Invalid value: {"labels":{"batch.kubernetes.io/controller-uid":"<uid-4>","batch.kubernetes.io/job-name":"migrate","controller-uid":"<uid-4>","job-name":"migrate"},"Spec":{"Volumes":null,"InitContainers":null,"Containers":[{"Name":"a","Image":"app:2","Command":null,"Args":null,"WorkingDir":"","Ports":null,"EnvFrom":null,"Env":null,"Resources":{"Limits":null,"Requests":null,"Claims":null},"ResizePolicy":null,"RestartPolicy":null,"RestartPolicyRules":null,"VolumeMounts":null,"VolumeDevices":null,"LivenessProbe":null,"ReadinessProbe":null,"StartupProbe":null,"Lifecycle":null,"TerminationMessagePath":"/dev/termination-log","TerminationMessagePolicy":"File","ImagePullPolicy":"IfNotPresent","SecurityContext":null,"Stdin":false,"StdinOnce":false,"TTY":false}],"EphemeralContainers":null,"RestartPolicy":"Never","TerminationGracePeriodSeconds":30,"ActiveDeadlineSeconds":null,"DNSPolicy":"ClusterFirst","NodeSelector":null,"ServiceAccountName":"","AutomountServiceAccountToken":null,"NodeName":"","SecurityContext":{"HostNetwork":false,"HostPID":false,"HostIPC":false,"ShareProcessNamespace":null,"HostUsers":null,"SELinuxOptions":null,"WindowsOptions":null,"RunAsUser":null,"RunAsGroup":null,"RunAsNonRoot":null,"SupplementalGroups":null,"SupplementalGroupsPolicy":null,"FSGroup":null,"FSGroupChangePolicy":null,"Sysctls":null,"SeccompProfile":null,"AppArmorProfile":null,"SELinuxChangePolicy":null},"ImagePullSecrets":null,"Hostname":"","Subdomain":"","SetHostnameAsFQDN":null,"Affinity":null,"SchedulerName":"default-scheduler","Tolerations":null,"HostAliases":null,"PriorityClassName":"","Priority":null,"PreemptionPolicy":null,"DNSConfig":null,"ReadinessGates":null,"RuntimeClassName":null,"Overhead":null,"EnableServiceLinks":null,"TopologySpreadConstraints":null,"OS":null,"SchedulingGates":null,"ResourceClaims":null,"Resources":null,"HostnameOverride":null}}: field is immutable
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *apply-3
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --output=json -f <tmp>/probe.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "batch/v1",
          "kind": "Job",
          "metadata": {
              "creationTimestamp": "<time-step-9>",
              "generation": 1,
              "labels": {
                  "batch.kubernetes.io/controller-uid": "<uid-6>",
                  "batch.kubernetes.io/job-name": "sluiceway-probe-0",
                  "controller-uid": "<uid-6>",
                  "job-name": "sluiceway-probe-0"
              },
              "name": "sluiceway-probe-0",
              "namespace": "shop",
              "uid": "<uid-6>"
          },
          "spec": {
              "backoffLimit": 2,
              "completionMode": "NonIndexed",
              "completions": 1,
              "manualSelector": false,
              "parallelism": 1,
              "podReplacementPolicy": "TerminatingOrFailed",
              "selector": {
                  "matchLabels": {
                      "batch.kubernetes.io/controller-uid": "<uid-6>"
                  }
              },
              "suspend": true,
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
                              "image": "app:2",
                              "imagePullPolicy": "IfNotPresent",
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
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *apply-2
  - run: kubectl diff --server-side --namespace=shop -f <tmp>/part.yaml
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/batch.v1.Job.shop.in-place <tmp>/MERGED-2/batch.v1.Job.shop.in-place
      --- <tmp>/LIVE-1/batch.v1.Job.shop.in-place
      +++ <tmp>/MERGED-2/batch.v1.Job.shop.in-place
      @@ -1,53 +1,53 @@
       apiVersion: batch/v1
       kind: Job
       metadata:
         creationTimestamp: "<time-step-3>"
         generation: 1
         labels:
      -    version: old
      +    version: new
         name: in-place
         namespace: shop
         resourceVersion: "<resource-version-4>"
         uid: <uid-5>
       spec:
         backoffLimit: 6
         completionMode: NonIndexed
         completions: 1
         manualSelector: false
         parallelism: 1
         podReplacementPolicy: TerminatingOrFailed
         selector:
           matchLabels:
             batch.kubernetes.io/controller-uid: <uid-5>
         suspend: true
         template:
           metadata:
             labels:
               batch.kubernetes.io/controller-uid: <uid-5>
               batch.kubernetes.io/job-name: in-place
               controller-uid: <uid-5>
               job-name: in-place
           spec:
             containers:
             - image: a
               imagePullPolicy: Always
               name: a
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
         - lastProbeTime: "<time-step-3>"
           lastTransitionTime: "<time-step-3>"
           message: Job suspended
           reason: JobSuspended
           status: "True"
           type: Suspended
         ready: 0
         terminating: 0
         uncountedTerminatedPods: {}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/part.yaml -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-3>",
                      "generation": 1,
                      "labels": {
                          "version": "old"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:version": {}
                                      }
                                  },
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
                              "time": "<time-step-3>"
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
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "in-place",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-5>"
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
                              "batch.kubernetes.io/controller-uid": "<uid-5>"
                          }
                      },
                      "suspend": true,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-5>",
                                  "batch.kubernetes.io/job-name": "in-place",
                                  "controller-uid": "<uid-5>",
                                  "job-name": "in-place"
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
                              "lastProbeTime": "<time-step-3>",
                              "lastTransitionTime": "<time-step-3>",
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
                      "objects": "{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"name\":\"in-place\"}\n{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"name\":\"migrate\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "jobs.yaml"
                      },
                      "creationTimestamp": "<time-step-3>",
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
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "sluiceway-9ecfe5bba2c8facf",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-3>"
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
                      "uid": "<uid-7>"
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
    stdout: |
      {
          "apiVersion": "batch/v1",
          "kind": "Job",
          "metadata": {
              "creationTimestamp": "<time-step-3>",
              "generation": 1,
              "labels": {
                  "batch.kubernetes.io/controller-uid": "<uid-4>",
                  "batch.kubernetes.io/job-name": "migrate",
                  "controller-uid": "<uid-4>",
                  "job-name": "migrate"
              },
              "managedFields": [
                  {
                      "apiVersion": "batch/v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:spec": {
                              "f:backoffLimit": {},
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
                      "time": "<time-step-3>"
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
                      "time": "<time-step-3>"
                  }
              ],
              "name": "migrate",
              "namespace": "shop",
              "resourceVersion": "<resource-version-3>",
              "uid": "<uid-4>"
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
                      "batch.kubernetes.io/controller-uid": "<uid-4>"
                  }
              },
              "suspend": true,
              "template": {
                  "metadata": {
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-4>",
                          "batch.kubernetes.io/job-name": "migrate",
                          "controller-uid": "<uid-4>",
                          "job-name": "migrate"
                      }
                  },
                  "spec": {
                      "containers": [
                          {
                              "image": "app:1",
                              "imagePullPolicy": "IfNotPresent",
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
                      "lastProbeTime": "<time-step-3>",
                      "lastTransitionTime": "<time-step-3>",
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
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --output=json -f <tmp>/probe.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "batch/v1",
          "kind": "Job",
          "metadata": {
              "creationTimestamp": "<time-step-9>",
              "generation": 1,
              "labels": {
                  "batch.kubernetes.io/controller-uid": "<uid-8>",
                  "batch.kubernetes.io/job-name": "sluiceway-probe-0",
                  "controller-uid": "<uid-8>",
                  "job-name": "sluiceway-probe-0"
              },
              "name": "sluiceway-probe-0",
              "namespace": "shop",
              "uid": "<uid-8>"
          },
          "spec": {
              "backoffLimit": 2,
              "completionMode": "NonIndexed",
              "completions": 1,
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
                          "batch.kubernetes.io/job-name": "sluiceway-probe-0",
                          "controller-uid": "<uid-8>",
                          "job-name": "sluiceway-probe-0"
                      }
                  },
                  "spec": {
                      "containers": [
                          {
                              "image": "app:2",
                              "imagePullPolicy": "IfNotPresent",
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
      job.batch "migrate" deleted from shop namespace
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      job.batch/migrate serverside-applied
      job.batch/in-place serverside-applied
      configmap/sluiceway-9ecfe5bba2c8facf serverside-applied
  - run: kubectl get --namespace=shop '--output=jsonpath={.metadata.deletionTimestamp}{.items[*].metadata.deletionTimestamp}' -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *apply
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --output=json -f <tmp>/probe.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "batch/v1",
          "kind": "Job",
          "metadata": {
              "creationTimestamp": "<time-step-9>",
              "generation": 1,
              "labels": {
                  "batch.kubernetes.io/controller-uid": "<uid-9>",
                  "batch.kubernetes.io/job-name": "sluiceway-probe-0",
                  "controller-uid": "<uid-9>",
                  "job-name": "sluiceway-probe-0"
              },
              "name": "sluiceway-probe-0",
              "namespace": "shop",
              "uid": "<uid-9>"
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
                              "image": "app:2",
                              "imagePullPolicy": "IfNotPresent",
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
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-3>",
                      "generation": 1,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-1>",
                          "batch.kubernetes.io/job-name": "running",
                          "controller-uid": "<uid-1>",
                          "job-name": "running"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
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
                              "time": "<time-step-3>"
                          },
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
                          }
                      ],
                      "name": "running",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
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
                              "batch.kubernetes.io/controller-uid": "<uid-1>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-1>",
                                  "batch.kubernetes.io/job-name": "running",
                                  "controller-uid": "<uid-1>",
                                  "job-name": "running"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "app:1",
                                      "imagePullPolicy": "IfNotPresent",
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
                      "active": 1,
                      "ready": 0,
                      "startTime": "<time-step-3>",
                      "terminating": 0,
                      "uncountedTerminatedPods": {}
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
                      "uid": "<uid-7>"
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
    stdout: *get
- preview: invalid
  files:
    running.yaml: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: running}
      spec: {template: {spec: {restartPolicy: Never, containers: [{name: Not_Valid, image: "app:2"}]}}}
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      The Job "running" is invalid: 
      * spec.template.spec.containers[0].name: Invalid value: "Not_Valid": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')
      * spec.template: Invalid value: {"labels":{"batch.kubernetes.io/controller-uid":"<uid-1>","batch.kubernetes.io/job-name":"running","controller-uid":"<uid-1>","job-name":"running"},"Spec":{"Volumes":null,"InitContainers":null,"Containers":[{"Name":"Not_Valid","Image":"app:2","Command":null,"Args":null,"WorkingDir":"","Ports":null,"EnvFrom":null,"Env":null,"Resources":{"Limits":null,"Requests":null,"Claims":null},"ResizePolicy":null,"RestartPolicy":null,"RestartPolicyRules":null,"VolumeMounts":null,"VolumeDevices":null,"LivenessProbe":null,"ReadinessProbe":null,"StartupProbe":null,"Lifecycle":null,"TerminationMessagePath":"/dev/termination-log","TerminationMessagePolicy":"File","ImagePullPolicy":"IfNotPresent","SecurityContext":null,"Stdin":false,"StdinOnce":false,"TTY":false}],"EphemeralContainers":null,"RestartPolicy":"Never","TerminationGracePeriodSeconds":30,"ActiveDeadlineSeconds":null,"DNSPolicy":"ClusterFirst","NodeSelector":null,"ServiceAccountName":"","AutomountServiceAccountToken":null,"NodeName":"","SecurityContext":{"HostNetwork":false,"HostPID":false,"HostIPC":false,"ShareProcessNamespace":null,"HostUsers":null,"SELinuxOptions":null,"WindowsOptions":null,"RunAsUser":null,"RunAsGroup":null,"RunAsNonRoot":null,"SupplementalGroups":null,"SupplementalGroupsPolicy":null,"FSGroup":null,"FSGroupChangePolicy":null,"Sysctls":null,"SeccompProfile":null,"AppArmorProfile":null,"SELinuxChangePolicy":null},"ImagePullSecrets":null,"Hostname":"","Subdomain":"","SetHostnameAsFQDN":null,"Affinity":null,"SchedulerName":"default-scheduler","Tolerations":null,"HostAliases":null,"PriorityClassName":"","Priority":null,"PreemptionPolicy":null,"DNSConfig":null,"ReadinessGates":null,"RuntimeClassName":null,"Overhead":null,"EnableServiceLinks":null,"TopologySpreadConstraints":null,"OS":null,"SchedulingGates":null,"ResourceClaims":null,"Resources":null,"HostnameOverride":null}}: field is immutable
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --output=json -f <tmp>/probe.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      The Job "sluiceway-probe-0" is invalid: spec.template.spec.containers[0].name: Invalid value: "Not_Valid": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')

format: 2
scenario: wait-two-looks
description: Custom resources and Jobs with a time to live change, or go, while a deploy waits for them. Their controllers are played by hand, and so are the events of the Jobs.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.37.1, server: v1.37.2}
digest: sha256:13066f18296bf4e299f80571ce92e85fb07b74672caa3d91225eff7c948c7163
scenario_digest: sha256:a5c5aac844c2888ee5080eb63beed4d9
steps:
- deploy: recovers
  files:
    account.yaml: |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: no-lists, namespace: shop}
      rules: [{apiGroups: ['', example.com], resources: [configmaps, persistentvolumeclaims, gears], verbs: [get, patch]}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: no-lists, namespace: shop}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: no-lists}
      subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: no-lists}]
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
    old-events.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Event, metadata: {name: old-1, namespace: jobs}, reason: Completed, involvedObject: {kind: Job, namespace: jobs, name: event-of-a-namesake, uid: other}}
      - {apiVersion: v1, kind: Event, metadata: {name: old-2, namespace: jobs}, reason: Completed, involvedObject: {kind: Job, namespace: jobs, name: event-from-before, uid: other}}
    recovered.yaml: |
      apiVersion: v1
      kind: List
      items:
      - &ready {apiVersion: example.com/v1, kind: Gear, metadata: {name: condition-gone}, status: {conditions: [{type: Ready, status: 'True'}]}}
      - {<<: *ready, metadata: {name: stalled-before}}
      - {<<: *ready, metadata: {name: failed-before}}
      - {<<: *ready, apiVersion: source.toolkit.fluxcd.io/v1, kind: HelmRepository, metadata: {name: promised}}
      - {<<: *ready, metadata: {name: template-changed}, spec: {template: {size: 2}}}
    setup.yaml: |
      apiVersion: v1
      kind: List
      items:
      # The events of the Job controller have random names. A namespace of its own takes ours along when it goes.
      - {apiVersion: v1, kind: Namespace, metadata: {name: jobs}}
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: no-events}
        spec:
          matchConstraints: {resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [events]}]}
          validations: [{expression: '!request.userInfo.username.startsWith("system:")'}]
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: {name: no-events}
        spec: {policyName: no-events, validationActions: [Deny]}
      # A Gear's manifest states its status. A Cog promises a Ready condition by a column, and a Lever may get one.
      - &kind
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: gears.example.com}
        spec: &spec
          group: example.com
          scope: Namespaced
          names: {kind: Gear, plural: gears}
          versions:
            - &version {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
      - <<: *kind
        metadata: {name: cogs.example.com}
        spec:
          <<: *spec
          names: {kind: Cog, plural: cogs}
          versions:
            - <<: *version
              subresources: {status: {}}
              additionalPrinterColumns: &columns
                - &size {name: Size, type: string, jsonPath: .spec.size}
                - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status'}
      - <<: *kind
        metadata: {name: levers.example.com}
        spec: {<<: *spec, names: {kind: Lever, plural: levers}, versions: [{<<: *version, subresources: {status: {}}, additionalPrinterColumns: [*size]}]}
      - <<: *kind
        metadata: {name: helmrepositories.source.toolkit.fluxcd.io}
        spec: {<<: *spec, group: source.toolkit.fluxcd.io, names: {kind: HelmRepository, plural: helmrepositories}, versions: [{<<: *version, additionalPrinterColumns: *columns}]}
    sluiceway.yaml: |
      stacks:
      - path: stacks/recovers.yaml
        tool: kubectl
        options:
          wait: true
      - path: stacks/fails.yaml
        tool: kubectl
        options:
          namespace: shop
          wait: true
      - path: stacks/locked-out.yaml
        tool: kubectl
        options:
          namespace: shop
          wait: true
      - path: told.yaml
        tool: kubectl
        options:
          namespace: jobs
          wait: true
      - path: untold.yaml
        tool: kubectl
        options:
          namespace: jobs
          wait: true
    stacks/fails.yaml: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: stalls-again, namespace: shop}
        status: {conditions: [{type: Stalled, status: 'True', lastTransitionTime: '2020-01-01T00:00:00Z'}]}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: fails-otherwise, namespace: shop}, status: {conditions: [{type: Failed, status: 'True', reason: Before}]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: fails-alike, namespace: shop}, status: {conditions: [{type: Failed, status: 'True'}]}}
      # new
    stacks/locked-out.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: not-ready, namespace: shop}, status: {conditions: [{type: Ready, status: 'False'}]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: definition-unreadable, namespace: shop}}
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: pods-unreadable, namespace: shop}
        spec: {storageClassName: '', accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    stacks/recovers.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: example.com/v1, kind: Cog, metadata: {name: promised, namespace: shop}}
      - {apiVersion: example.com/v1, kind: Lever, metadata: {name: silent, namespace: shop}}
      - {apiVersion: source.toolkit.fluxcd.io/v1, kind: HelmRepository, metadata: {name: oci-never-reports, namespace: shop}, spec: {type: oci}}
      - {apiVersion: source.toolkit.fluxcd.io/v1, kind: HelmRepository, metadata: {name: promised, namespace: shop}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: template-changed, namespace: shop}, spec: {template: {size: 1}}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: condition-gone, namespace: shop}, status: {phase: Unknown}}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: stalled-before, namespace: shop}
        status: {conditions: [{type: Stalled, status: 'True', reason: Before, lastTransitionTime: '2020-01-01T00:00:00Z'}]}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: failed-before, namespace: shop}, status: {conditions: [{type: Failed, status: 'True'}]}}
      # Complete at the first look, and gone at the second.
      - &job
        apiVersion: batch/v1
        kind: Job
        metadata: {name: has-ttl, namespace: jobs}
        spec: {completions: 0, ttlSecondsAfterFinished: 600, template: &template {spec: {restartPolicy: Never, containers: [{name: main, image: 'job:1'}]}}}
      - {<<: *job, metadata: {name: gets-ttl, namespace: jobs}, spec: {template: *template, completions: 0, ttlSecondsAfterFinished: 600}}
    told.yaml: |
      apiVersion: v1
      kind: List
      items:
      - &job
        apiVersion: batch/v1
        kind: Job
        metadata: {name: backoff}
        spec: {suspend: true, ttlSecondsAfterFinished: 0, template: {spec: {restartPolicy: Never, containers: [{name: main, image: 'job:1'}]}}}
      - {<<: *job, metadata: {name: indexes}}
      - {<<: *job, metadata: {name: second-run-completed}}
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
    untold.yaml: |
      apiVersion: v1
      kind: List
      items:
      - &job
        apiVersion: batch/v1
        kind: Job
        metadata: {name: event-of-a-namesake, namespace: jobs}
        spec: {suspend: true, ttlSecondsAfterFinished: 0, template: &template {spec: {restartPolicy: Never, containers: [{name: main, image: 'job:1'}]}}}
      - {<<: *job, metadata: {name: complete-at-the-preview, namespace: jobs}, spec: {completions: 0, ttlSecondsAfterFinished: 600, template: *template}}
      # new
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
  - run: kubectl diff --server-side -f <set>
    in: <root>/stacks
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/batch.v1.Job.jobs.gets-ttl <tmp>/MERGED-2/batch.v1.Job.jobs.gets-ttl
      --- <tmp>/LIVE-1/batch.v1.Job.jobs.gets-ttl
      +++ <tmp>/MERGED-2/batch.v1.Job.jobs.gets-ttl
      @@ -1,64 +1,65 @@
       apiVersion: batch/v1
       kind: Job
       metadata:
         creationTimestamp: "<time-step-11>"
      -  generation: 1
      +  generation: 2
         labels:
           batch.kubernetes.io/controller-uid: <uid-1>
           batch.kubernetes.io/job-name: gets-ttl
           controller-uid: <uid-1>
           job-name: gets-ttl
         name: gets-ttl
         namespace: jobs
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
       spec:
         backoffLimit: 6
         completionMode: NonIndexed
         completions: 0
         manualSelector: false
         parallelism: 1
         podReplacementPolicy: TerminatingOrFailed
         selector:
           matchLabels:
             batch.kubernetes.io/controller-uid: <uid-1>
         suspend: false
         template:
           metadata:
             labels:
               batch.kubernetes.io/controller-uid: <uid-1>
               batch.kubernetes.io/job-name: gets-ttl
               controller-uid: <uid-1>
               job-name: gets-ttl
           spec:
             containers:
             - image: job:1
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
      +  ttlSecondsAfterFinished: 600
       status:
         completionTime: "<time-step-11>"
         conditions:
         - lastProbeTime: "<time-step-11>"
           lastTransitionTime: "<time-step-11>"
           message: Reached expected number of succeeded pods
           reason: CompletionsReached
           status: "True"
           type: SuccessCriteriaMet
         - lastProbeTime: "<time-step-11>"
           lastTransitionTime: "<time-step-11>"
           message: Reached expected number of succeeded pods
           reason: CompletionsReached
           status: "True"
           type: Complete
         ready: 0
         startTime: "<time-step-11>"
         terminating: 0
         uncountedTerminatedPods: {}
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.condition-gone <tmp>/MERGED-2/example.com.v1.Gear.shop.condition-gone
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.condition-gone
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.condition-gone
      @@ -1,13 +1,11 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-11>"
      -  generation: 1
      +  generation: 2
         name: condition-gone
         namespace: shop
         resourceVersion: "<resource-version-2>"
         uid: <uid-2>
       status:
      -  conditions:
      -  - status: "True"
      -    type: Ready
      +  phase: Unknown
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/stacks
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Cog",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "promised",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Lever",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "silent",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  }
              },
              {
                  "apiVersion": "source.toolkit.fluxcd.io/v1",
                  "kind": "HelmRepository",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "source.toolkit.fluxcd.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:type": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-11>"
                          }
                      ],
                      "name": "oci-never-reports",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  },
                  "spec": {
                      "type": "oci"
                  }
              },
              {
                  "apiVersion": "source.toolkit.fluxcd.io/v1",
                  "kind": "HelmRepository",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "promised",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-6>"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:template": {
                                          ".": {},
                                          "f:size": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-11>"
                          }
                      ],
                      "name": "template-changed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  },
                  "spec": {
                      "template": {
                          "size": 1
                      }
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-11>"
                          }
                      ],
                      "name": "condition-gone",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-11>"
                          }
                      ],
                      "name": "stalled-before",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-8>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "2020-01-01T00:00:00Z",
                              "reason": "Before",
                              "status": "True",
                              "type": "Stalled"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-11>"
                          }
                      ],
                      "name": "failed-before",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Failed"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-10>",
                          "batch.kubernetes.io/job-name": "has-ttl",
                          "controller-uid": "<uid-10>",
                          "job-name": "has-ttl"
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
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              },
                                              "f:restartPolicy": {}
                                          }
                                      },
                                      "f:ttlSecondsAfterFinished": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-11>"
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
                              "time": "<time-step-11>"
                          }
                      ],
                      "name": "has-ttl",
                      "namespace": "jobs",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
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
                              "batch.kubernetes.io/controller-uid": "<uid-10>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-10>",
                                  "batch.kubernetes.io/job-name": "has-ttl",
                                  "controller-uid": "<uid-10>",
                                  "job-name": "has-ttl"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "job:1",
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
                      },
                      "ttlSecondsAfterFinished": 600
                  },
                  "status": {
                      "completionTime": "<time-step-11>",
                      "conditions": [
                          {
                              "lastProbeTime": "<time-step-11>",
                              "lastTransitionTime": "<time-step-11>",
                              "message": "Reached expected number of succeeded pods",
                              "reason": "CompletionsReached",
                              "status": "True",
                              "type": "SuccessCriteriaMet"
                          },
                          {
                              "lastProbeTime": "<time-step-11>",
                              "lastTransitionTime": "<time-step-11>",
                              "message": "Reached expected number of succeeded pods",
                              "reason": "CompletionsReached",
                              "status": "True",
                              "type": "Complete"
                          }
                      ],
                      "ready": 0,
                      "startTime": "<time-step-11>",
                      "terminating": 0,
                      "uncountedTerminatedPods": {}
                  }
              },
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-1>",
                          "batch.kubernetes.io/job-name": "gets-ttl",
                          "controller-uid": "<uid-1>",
                          "job-name": "gets-ttl"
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
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-11>"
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
                              "time": "<time-step-11>"
                          }
                      ],
                      "name": "gets-ttl",
                      "namespace": "jobs",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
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
                              "batch.kubernetes.io/controller-uid": "<uid-1>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-1>",
                                  "batch.kubernetes.io/job-name": "gets-ttl",
                                  "controller-uid": "<uid-1>",
                                  "job-name": "gets-ttl"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "job:1",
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
                      "completionTime": "<time-step-11>",
                      "conditions": [
                          {
                              "lastProbeTime": "<time-step-11>",
                              "lastTransitionTime": "<time-step-11>",
                              "message": "Reached expected number of succeeded pods",
                              "reason": "CompletionsReached",
                              "status": "True",
                              "type": "SuccessCriteriaMet"
                          },
                          {
                              "lastProbeTime": "<time-step-11>",
                              "lastTransitionTime": "<time-step-11>",
                              "message": "Reached expected number of succeeded pods",
                              "reason": "CompletionsReached",
                              "status": "True",
                              "type": "Complete"
                          }
                      ],
                      "ready": 0,
                      "startTime": "<time-step-11>",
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
                      "creationTimestamp": "<time-step-2>",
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
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "kube-root-ca.crt",
                      "namespace": "jobs",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side -f <set>
    in: <root>/stacks
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      cog.example.com/promised serverside-applied
      lever.example.com/silent serverside-applied
      helmrepository.source.toolkit.fluxcd.io/oci-never-reports serverside-applied
      helmrepository.source.toolkit.fluxcd.io/promised serverside-applied
      gear.example.com/template-changed serverside-applied
      gear.example.com/condition-gone serverside-applied
      gear.example.com/stalled-before serverside-applied
      gear.example.com/failed-before serverside-applied
      job.batch/has-ttl serverside-applied
      job.batch/gets-ttl serverside-applied
  - run: kubectl get CustomResourceDefinition.v1.apiextensions.k8s.io --all-namespaces --ignore-not-found --output=json
    in: <root>/stacks
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
                      "generation": 1,
                      "name": "cogs.example.com",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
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
                              "additionalPrinterColumns": [
                                  {
                                      "jsonPath": ".spec.size",
                                      "name": "Size",
                                      "type": "string"
                                  },
                                  {
                                      "jsonPath": ".status.conditions[?(@.type==\"Ready\")].status",
                                      "name": "Ready",
                                      "type": "string"
                                  }
                              ],
                              "name": "v1",
                              "schema": {
                                  "openAPIV3Schema": {
                                      "type": "object",
                                      "x-kubernetes-preserve-unknown-fields": true
                                  }
                              },
                              "served": true,
                              "storage": true,
                              "subresources": {
                                  "status": {}
                              }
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
                              "lastTransitionTime": "<time-step-2>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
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
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
                      "generation": 1,
                      "name": "gears.example.com",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-13>"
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
                          "kind": "Gear",
                          "listKind": "GearList",
                          "plural": "gears",
                          "singular": "gear"
                      },
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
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
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
                      "generation": 1,
                      "name": "helmrepositories.source.toolkit.fluxcd.io",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-14>"
                  },
                  "spec": {
                      "conversion": {
                          "strategy": "None"
                      },
                      "group": "source.toolkit.fluxcd.io",
                      "names": {
                          "kind": "HelmRepository",
                          "listKind": "HelmRepositoryList",
                          "plural": "helmrepositories",
                          "singular": "helmrepository"
                      },
                      "scope": "Namespaced",
                      "versions": [
                          {
                              "additionalPrinterColumns": [
                                  {
                                      "jsonPath": ".spec.size",
                                      "name": "Size",
                                      "type": "string"
                                  },
                                  {
                                      "jsonPath": ".status.conditions[?(@.type==\"Ready\")].status",
                                      "name": "Ready",
                                      "type": "string"
                                  }
                              ],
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
                          "kind": "HelmRepository",
                          "listKind": "HelmRepositoryList",
                          "plural": "helmrepositories",
                          "singular": "helmrepository"
                      },
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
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
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
                      "generation": 1,
                      "name": "levers.example.com",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-15>"
                  },
                  "spec": {
                      "conversion": {
                          "strategy": "None"
                      },
                      "group": "example.com",
                      "names": {
                          "kind": "Lever",
                          "listKind": "LeverList",
                          "plural": "levers",
                          "singular": "lever"
                      },
                      "scope": "Namespaced",
                      "versions": [
                          {
                              "additionalPrinterColumns": [
                                  {
                                      "jsonPath": ".spec.size",
                                      "name": "Size",
                                      "type": "string"
                                  }
                              ],
                              "name": "v1",
                              "schema": {
                                  "openAPIV3Schema": {
                                      "type": "object",
                                      "x-kubernetes-preserve-unknown-fields": true
                                  }
                              },
                              "served": true,
                              "storage": true,
                              "subresources": {
                                  "status": {}
                              }
                          }
                      ]
                  },
                  "status": {
                      "acceptedNames": {
                          "kind": "Lever",
                          "listKind": "LeverList",
                          "plural": "levers",
                          "singular": "lever"
                      },
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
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
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get Job.v1.batch --namespace=jobs --ignore-not-found --output=json
    in: <root>/stacks
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-16>",
                          "batch.kubernetes.io/job-name": "complete-at-the-preview",
                          "controller-uid": "<uid-16>",
                          "job-name": "complete-at-the-preview"
                      },
                      "name": "complete-at-the-preview",
                      "namespace": "jobs",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-16>"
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
                              "batch.kubernetes.io/controller-uid": "<uid-16>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-16>",
                                  "batch.kubernetes.io/job-name": "complete-at-the-preview",
                                  "controller-uid": "<uid-16>",
                                  "job-name": "complete-at-the-preview"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "job:1",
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
                      },
                      "ttlSecondsAfterFinished": 600
                  },
                  "status": {
                      "completionTime": "<time-step-11>",
                      "conditions": [
                          {
                              "lastProbeTime": "<time-step-11>",
                              "lastTransitionTime": "<time-step-11>",
                              "message": "Reached expected number of succeeded pods",
                              "reason": "CompletionsReached",
                              "status": "True",
                              "type": "SuccessCriteriaMet"
                          },
                          {
                              "lastProbeTime": "<time-step-11>",
                              "lastTransitionTime": "<time-step-11>",
                              "message": "Reached expected number of succeeded pods",
                              "reason": "CompletionsReached",
                              "status": "True",
                              "type": "Complete"
                          }
                      ],
                      "ready": 0,
                      "startTime": "<time-step-11>",
                      "terminating": 0,
                      "uncountedTerminatedPods": {}
                  }
              },
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-17>",
                          "batch.kubernetes.io/job-name": "event-of-a-namesake",
                          "controller-uid": "<uid-17>",
                          "job-name": "event-of-a-namesake"
                      },
                      "name": "event-of-a-namesake",
                      "namespace": "jobs",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-17>"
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
                              "batch.kubernetes.io/controller-uid": "<uid-17>"
                          }
                      },
                      "suspend": true,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-17>",
                                  "batch.kubernetes.io/job-name": "event-of-a-namesake",
                                  "controller-uid": "<uid-17>",
                                  "job-name": "event-of-a-namesake"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "job:1",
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
                      },
                      "ttlSecondsAfterFinished": 0
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastProbeTime": "<time-step-11>",
                              "lastTransitionTime": "<time-step-11>",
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
                      "creationTimestamp": "<time-step-11>",
                      "generation": 2,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-1>",
                          "batch.kubernetes.io/job-name": "gets-ttl",
                          "controller-uid": "<uid-1>",
                          "job-name": "gets-ttl"
                      },
                      "name": "gets-ttl",
                      "namespace": "jobs",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-1>"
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
                              "batch.kubernetes.io/controller-uid": "<uid-1>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-1>",
                                  "batch.kubernetes.io/job-name": "gets-ttl",
                                  "controller-uid": "<uid-1>",
                                  "job-name": "gets-ttl"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "job:1",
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
                      },
                      "ttlSecondsAfterFinished": 600
                  },
                  "status": {
                      "completionTime": "<time-step-11>",
                      "conditions": [
                          {
                              "lastProbeTime": "<time-step-11>",
                              "lastTransitionTime": "<time-step-11>",
                              "message": "Reached expected number of succeeded pods",
                              "reason": "CompletionsReached",
                              "status": "True",
                              "type": "SuccessCriteriaMet"
                          },
                          {
                              "lastProbeTime": "<time-step-11>",
                              "lastTransitionTime": "<time-step-11>",
                              "message": "Reached expected number of succeeded pods",
                              "reason": "CompletionsReached",
                              "status": "True",
                              "type": "Complete"
                          }
                      ],
                      "ready": 0,
                      "startTime": "<time-step-11>",
                      "terminating": 0,
                      "uncountedTerminatedPods": {}
                  }
              },
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-10>",
                          "batch.kubernetes.io/job-name": "has-ttl",
                          "controller-uid": "<uid-10>",
                          "job-name": "has-ttl"
                      },
                      "name": "has-ttl",
                      "namespace": "jobs",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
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
                              "batch.kubernetes.io/controller-uid": "<uid-10>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-10>",
                                  "batch.kubernetes.io/job-name": "has-ttl",
                                  "controller-uid": "<uid-10>",
                                  "job-name": "has-ttl"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "job:1",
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
                      },
                      "ttlSecondsAfterFinished": 600
                  },
                  "status": {
                      "completionTime": "<time-step-11>",
                      "conditions": [
                          {
                              "lastProbeTime": "<time-step-11>",
                              "lastTransitionTime": "<time-step-11>",
                              "message": "Reached expected number of succeeded pods",
                              "reason": "CompletionsReached",
                              "status": "True",
                              "type": "SuccessCriteriaMet"
                          },
                          {
                              "lastProbeTime": "<time-step-11>",
                              "lastTransitionTime": "<time-step-11>",
                              "message": "Reached expected number of succeeded pods",
                              "reason": "CompletionsReached",
                              "status": "True",
                              "type": "Complete"
                          }
                      ],
                      "ready": 0,
                      "startTime": "<time-step-11>",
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
  - run: kubectl get Cog.v1.example.com,Lever.v1.example.com,HelmRepository.v1.source.toolkit.fluxcd.io,Gear.v1.example.com --namespace=shop --ignore-not-found --output=json
    in: <root>/stacks
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Cog",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "promised",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Lever",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "silent",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  }
              },
              {
                  "apiVersion": "source.toolkit.fluxcd.io/v1",
                  "kind": "HelmRepository",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "oci-never-reports",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  },
                  "spec": {
                      "type": "oci"
                  }
              },
              {
                  "apiVersion": "source.toolkit.fluxcd.io/v1",
                  "kind": "HelmRepository",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "promised",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-6>"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 2,
                      "name": "condition-gone",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-2>"
                  },
                  "status": {
                      "phase": "Unknown"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "definition-unreadable",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-18>"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "failed-before",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Failed"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "fails-alike",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-19>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Failed"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "fails-otherwise",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-20>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "reason": "Before",
                              "status": "True",
                              "type": "Failed"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "not-ready",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-21>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "stalled-before",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-8>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "2020-01-01T00:00:00Z",
                              "reason": "Before",
                              "status": "True",
                              "type": "Stalled"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "stalls-again",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-22>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "2020-01-01T00:00:00Z",
                              "status": "True",
                              "type": "Stalled"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "template-changed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  },
                  "spec": {
                      "template": {
                          "size": 1
                      }
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get Job.v1.batch --namespace=jobs --ignore-not-found --output=json
    in: <root>/stacks
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-16>",
                          "batch.kubernetes.io/job-name": "complete-at-the-preview",
                          "controller-uid": "<uid-16>",
                          "job-name": "complete-at-the-preview"
                      },
                      "name": "complete-at-the-preview",
                      "namespace": "jobs",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-16>"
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
                              "batch.kubernetes.io/controller-uid": "<uid-16>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-16>",
                                  "batch.kubernetes.io/job-name": "complete-at-the-preview",
                                  "controller-uid": "<uid-16>",
                                  "job-name": "complete-at-the-preview"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "job:1",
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
                      },
                      "ttlSecondsAfterFinished": 600
                  },
                  "status": {
                      "completionTime": "<time-step-11>",
                      "conditions": [
                          {
                              "lastProbeTime": "<time-step-11>",
                              "lastTransitionTime": "<time-step-11>",
                              "message": "Reached expected number of succeeded pods",
                              "reason": "CompletionsReached",
                              "status": "True",
                              "type": "SuccessCriteriaMet"
                          },
                          {
                              "lastProbeTime": "<time-step-11>",
                              "lastTransitionTime": "<time-step-11>",
                              "message": "Reached expected number of succeeded pods",
                              "reason": "CompletionsReached",
                              "status": "True",
                              "type": "Complete"
                          }
                      ],
                      "ready": 0,
                      "startTime": "<time-step-11>",
                      "terminating": 0,
                      "uncountedTerminatedPods": {}
                  }
              },
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-17>",
                          "batch.kubernetes.io/job-name": "event-of-a-namesake",
                          "controller-uid": "<uid-17>",
                          "job-name": "event-of-a-namesake"
                      },
                      "name": "event-of-a-namesake",
                      "namespace": "jobs",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-17>"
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
                              "batch.kubernetes.io/controller-uid": "<uid-17>"
                          }
                      },
                      "suspend": true,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-17>",
                                  "batch.kubernetes.io/job-name": "event-of-a-namesake",
                                  "controller-uid": "<uid-17>",
                                  "job-name": "event-of-a-namesake"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "job:1",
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
                      },
                      "ttlSecondsAfterFinished": 0
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastProbeTime": "<time-step-11>",
                              "lastTransitionTime": "<time-step-11>",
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
  - run: kubectl get Cog.v1.example.com,Lever.v1.example.com,HelmRepository.v1.source.toolkit.fluxcd.io,Gear.v1.example.com --namespace=shop --ignore-not-found --output=json
    in: <root>/stacks
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Cog",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "promised",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-25>",
                      "uid": "<uid-3>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Lever",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "silent",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  }
              },
              {
                  "apiVersion": "source.toolkit.fluxcd.io/v1",
                  "kind": "HelmRepository",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "oci-never-reports",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  },
                  "spec": {
                      "type": "oci"
                  }
              },
              {
                  "apiVersion": "source.toolkit.fluxcd.io/v1",
                  "kind": "HelmRepository",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 2,
                      "name": "promised",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-26>",
                      "uid": "<uid-6>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 3,
                      "name": "condition-gone",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-27>",
                      "uid": "<uid-2>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          }
                      ],
                      "phase": "Unknown"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "definition-unreadable",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-18>"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 2,
                      "name": "failed-before",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-28>",
                      "uid": "<uid-9>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "fails-alike",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-19>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Failed"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "fails-otherwise",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-20>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "reason": "Before",
                              "status": "True",
                              "type": "Failed"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "not-ready",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-21>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 2,
                      "name": "stalled-before",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-8>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "stalls-again",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-22>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "2020-01-01T00:00:00Z",
                              "status": "True",
                              "type": "Stalled"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 2,
                      "name": "template-changed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-30>",
                      "uid": "<uid-7>"
                  },
                  "spec": {
                      "template": {
                          "size": 2
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          }
                      ]
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get '--output=jsonpath={.metadata.deletionTimestamp}{.items[*].metadata.deletionTimestamp}' -f <tmp>/alone.yaml
    in: <root>/stacks
    env: {KUBERC: 'off', TMPDIR: <tmp>}
- deploy: fails
  files:
    failed.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: stalls-again}, status: {conditions: [{type: Stalled, status: 'True', lastTransitionTime: '2020-01-02T00:00:00Z'}]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: fails-otherwise}, status: {conditions: [{type: Failed, status: 'True', reason: After}]}}
      - {apiVersion: example.com/v1, kind: Cog, metadata: {name: new-and-made-anew}}
    stacks/fails.yaml: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: stalls-again, namespace: shop}
        status: {conditions: [{type: Stalled, status: 'True', lastTransitionTime: '2020-01-01T00:00:00Z'}]}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: fails-otherwise, namespace: shop}, status: {conditions: [{type: Failed, status: 'True', reason: Before}]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: fails-alike, namespace: shop}, status: {conditions: [{type: Failed, status: 'True'}]}}
      - {apiVersion: example.com/v1, kind: Cog, metadata: {name: new-and-made-anew}}
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/stacks
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/example.com.v1.Cog.shop.new-and-made-anew <tmp>/MERGED-4/example.com.v1.Cog.shop.new-and-made-anew
      --- <tmp>/LIVE-3/example.com.v1.Cog.shop.new-and-made-anew
      +++ <tmp>/MERGED-4/example.com.v1.Cog.shop.new-and-made-anew
      @@ -0,0 +1,8 @@
      +apiVersion: example.com/v1
      +kind: Cog
      +metadata:
      +  creationTimestamp: "<time-step-18>"
      +  generation: 1
      +  name: new-and-made-anew
      +  namespace: shop
      +  uid: <uid-23>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/stacks
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-11>"
                          }
                      ],
                      "name": "stalls-again",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-22>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "2020-01-01T00:00:00Z",
                              "status": "True",
                              "type": "Stalled"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-11>"
                          }
                      ],
                      "name": "fails-otherwise",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-20>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "reason": "Before",
                              "status": "True",
                              "type": "Failed"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-11>"
                          }
                      ],
                      "name": "fails-alike",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-19>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Failed"
                          }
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
                      "resourceVersion": "<resource-version-31>",
                      "uid": "<uid-24>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side --namespace=shop -f <set>
    in: <root>/stacks
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      gear.example.com/stalls-again serverside-applied
      gear.example.com/fails-otherwise serverside-applied
      gear.example.com/fails-alike serverside-applied
      cog.example.com/new-and-made-anew serverside-applied
  - run: kubectl get CustomResourceDefinition.v1.apiextensions.k8s.io --all-namespaces --ignore-not-found --output=json
    in: <root>/stacks
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get --ignore-not-found --output=json -f <tmp>/alone.yaml
    in: <root>/stacks
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "stalls-again",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-22>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "2020-01-01T00:00:00Z",
                              "status": "True",
                              "type": "Stalled"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "fails-otherwise",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-20>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "reason": "Before",
                              "status": "True",
                              "type": "Failed"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "fails-alike",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-19>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Failed"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Cog",
                  "metadata": {
                      "creationTimestamp": "<time-step-18>",
                      "generation": 1,
                      "name": "new-and-made-anew",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-32>",
                      "uid": "<uid-25>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get --ignore-not-found --output=json -f <tmp>/alone.yaml
    in: <root>/stacks
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 2,
                      "name": "stalls-again",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-33>",
                      "uid": "<uid-22>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "2020-01-02T00:00:00Z",
                              "status": "True",
                              "type": "Stalled"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 2,
                      "name": "fails-otherwise",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-34>",
                      "uid": "<uid-20>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "reason": "After",
                              "status": "True",
                              "type": "Failed"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "fails-alike",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-19>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Failed"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Cog",
                  "metadata": {
                      "creationTimestamp": "<time-step-18>",
                      "generation": 1,
                      "name": "new-and-made-anew",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-35>",
                      "uid": "<uid-26>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- deploy: locked-out
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/stacks
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/stacks
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-11>"
                          }
                      ],
                      "name": "not-ready",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-21>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "definition-unreadable",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-18>"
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
                              "time": "<time-step-11>"
                          }
                      ],
                      "name": "pods-unreadable",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-36>",
                      "uid": "<uid-27>"
                  },
                  "spec": {
                      "accessModes": [
                          "ReadWriteOnce"
                      ],
                      "resources": {
                          "requests": {
                              "storage": "1Gi"
                          }
                      },
                      "storageClassName": "",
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
                      "resourceVersion": "<resource-version-31>",
                      "uid": "<uid-24>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get CustomResourceDefinition.v1.apiextensions.k8s.io --all-namespaces --ignore-not-found --output=json
    in: <root>/stacks
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error from server (Forbidden): customresourcedefinitions.apiextensions.k8s.io is forbidden: User "no-lists" cannot list resource "customresourcedefinitions" in API group "apiextensions.k8s.io" at the cluster scope
  - run: kubectl get --ignore-not-found --output=json -f <tmp>/alone.yaml
    in: <root>/stacks
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "not-ready",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-21>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "name": "definition-unreadable",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-18>"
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
                      "name": "pods-unreadable",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-36>",
                      "uid": "<uid-27>"
                  },
                  "spec": {
                      "accessModes": [
                          "ReadWriteOnce"
                      ],
                      "resources": {
                          "requests": {
                              "storage": "1Gi"
                          }
                      },
                      "storageClassName": "",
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
  - run: kubectl get Pod.v1. --namespace=shop --ignore-not-found --output=json
    in: <root>/stacks
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error from server (Forbidden): pods is forbidden: User "no-lists" cannot list resource "pods" in API group "" in the namespace "shop"
  - run: kubectl get --ignore-not-found --output=json -f <tmp>/alone.yaml
    in: <root>/stacks
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error from server (Forbidden): gears.example.com "not-ready" is forbidden: User "no-lists" cannot get resource "gears" in API group "example.com" in the namespace "shop"
      Error from server (Forbidden): gears.example.com "definition-unreadable" is forbidden: User "no-lists" cannot get resource "gears" in API group "example.com" in the namespace "shop"
      Error from server (Forbidden): persistentvolumeclaims "pods-unreadable" is forbidden: User "no-lists" cannot get resource "persistentvolumeclaims" in API group "" in the namespace "shop"
- deploy: told
  files:
    events.yaml: |
      apiVersion: v1
      kind: List
      items:
      - &event {apiVersion: v1, kind: Event, metadata: {name: new-1}, reason: BackoffLimitExceeded, involvedObject: &job {kind: Job, namespace: jobs, name: backoff, uid: first}}
      - {<<: *event, metadata: {name: new-2}, reason: MaxFailedIndexesExceeded, involvedObject: {<<: *job, name: indexes}}
      - {<<: *event, metadata: {name: new-3}, involvedObject: {<<: *job, name: second-run-completed}}
      - {<<: *event, metadata: {name: new-4}, reason: SuccessfulCreate, involvedObject: {<<: *job, name: second-run-completed, uid: second}}
      - {<<: *event, metadata: {name: new-5}, reason: Completed, involvedObject: {<<: *job, name: second-run-completed, uid: second}}
      - {<<: *event, metadata: {name: new-6}, involvedObject: {<<: *job, kind: Pod, name: second-run-completed, uid: pod}}
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=jobs -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-5/batch.v1.Job.jobs.backoff <tmp>/MERGED-6/batch.v1.Job.jobs.backoff
      --- <tmp>/LIVE-5/batch.v1.Job.jobs.backoff
      +++ <tmp>/MERGED-6/batch.v1.Job.jobs.backoff
      @@ -0,0 +1,46 @@
      +apiVersion: batch/v1
      +kind: Job
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  generation: 1
      +  labels:
      +    batch.kubernetes.io/controller-uid: <uid-28>
      +    batch.kubernetes.io/job-name: backoff
      +    controller-uid: <uid-28>
      +    job-name: backoff
      +  name: backoff
      +  namespace: jobs
      +  uid: <uid-28>
      +spec:
      +  backoffLimit: 6
      +  completionMode: NonIndexed
      +  completions: 1
      +  manualSelector: false
      +  parallelism: 1
      +  podReplacementPolicy: TerminatingOrFailed
      +  selector:
      +    matchLabels:
      +      batch.kubernetes.io/controller-uid: <uid-28>
      +  suspend: true
      +  template:
      +    metadata:
      +      labels:
      +        batch.kubernetes.io/controller-uid: <uid-28>
      +        batch.kubernetes.io/job-name: backoff
      +        controller-uid: <uid-28>
      +        job-name: backoff
      +    spec:
      +      containers:
      +      - image: job:1
      +        imagePullPolicy: IfNotPresent
      +        name: main
      +        resources: {}
      +        terminationMessagePath: /dev/termination-log
      +        terminationMessagePolicy: File
      +      dnsPolicy: ClusterFirst
      +      restartPolicy: Never
      +      schedulerName: default-scheduler
      +      securityContext: {}
      +      terminationGracePeriodSeconds: 30
      +  ttlSecondsAfterFinished: 0
      +status: {}
      diff -N -U1000000 <tmp>/LIVE-5/batch.v1.Job.jobs.indexes <tmp>/MERGED-6/batch.v1.Job.jobs.indexes
      --- <tmp>/LIVE-5/batch.v1.Job.jobs.indexes
      +++ <tmp>/MERGED-6/batch.v1.Job.jobs.indexes
      @@ -0,0 +1,46 @@
      +apiVersion: batch/v1
      +kind: Job
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  generation: 1
      +  labels:
      +    batch.kubernetes.io/controller-uid: <uid-29>
      +    batch.kubernetes.io/job-name: indexes
      +    controller-uid: <uid-29>
      +    job-name: indexes
      +  name: indexes
      +  namespace: jobs
      +  uid: <uid-29>
      +spec:
      +  backoffLimit: 6
      +  completionMode: NonIndexed
      +  completions: 1
      +  manualSelector: false
      +  parallelism: 1
      +  podReplacementPolicy: TerminatingOrFailed
      +  selector:
      +    matchLabels:
      +      batch.kubernetes.io/controller-uid: <uid-29>
      +  suspend: true
      +  template:
      +    metadata:
      +      labels:
      +        batch.kubernetes.io/controller-uid: <uid-29>
      +        batch.kubernetes.io/job-name: indexes
      +        controller-uid: <uid-29>
      +        job-name: indexes
      +    spec:
      +      containers:
      +      - image: job:1
      +        imagePullPolicy: IfNotPresent
      +        name: main
      +        resources: {}
      +        terminationMessagePath: /dev/termination-log
      +        terminationMessagePolicy: File
      +      dnsPolicy: ClusterFirst
      +      restartPolicy: Never
      +      schedulerName: default-scheduler
      +      securityContext: {}
      +      terminationGracePeriodSeconds: 30
      +  ttlSecondsAfterFinished: 0
      +status: {}
      diff -N -U1000000 <tmp>/LIVE-5/batch.v1.Job.jobs.second-run-completed <tmp>/MERGED-6/batch.v1.Job.jobs.second-run-completed
      --- <tmp>/LIVE-5/batch.v1.Job.jobs.second-run-completed
      +++ <tmp>/MERGED-6/batch.v1.Job.jobs.second-run-completed
      @@ -0,0 +1,46 @@
      +apiVersion: batch/v1
      +kind: Job
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  generation: 1
      +  labels:
      +    batch.kubernetes.io/controller-uid: <uid-30>
      +    batch.kubernetes.io/job-name: second-run-completed
      +    controller-uid: <uid-30>
      +    job-name: second-run-completed
      +  name: second-run-completed
      +  namespace: jobs
      +  uid: <uid-30>
      +spec:
      +  backoffLimit: 6
      +  completionMode: NonIndexed
      +  completions: 1
      +  manualSelector: false
      +  parallelism: 1
      +  podReplacementPolicy: TerminatingOrFailed
      +  selector:
      +    matchLabels:
      +      batch.kubernetes.io/controller-uid: <uid-30>
      +  suspend: true
      +  template:
      +    metadata:
      +      labels:
      +        batch.kubernetes.io/controller-uid: <uid-30>
      +        batch.kubernetes.io/job-name: second-run-completed
      +        controller-uid: <uid-30>
      +        job-name: second-run-completed
      +    spec:
      +      containers:
      +      - image: job:1
      +        imagePullPolicy: IfNotPresent
      +        name: main
      +        resources: {}
      +        terminationMessagePath: /dev/termination-log
      +        terminationMessagePolicy: File
      +      dnsPolicy: ClusterFirst
      +      restartPolicy: Never
      +      schedulerName: default-scheduler
      +      securityContext: {}
      +      terminationGracePeriodSeconds: 30
      +  ttlSecondsAfterFinished: 0
      +status: {}
  - run: kubectl get --namespace=jobs --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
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
                      "creationTimestamp": "<time-step-2>",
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
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "kube-root-ca.crt",
                      "namespace": "jobs",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side --namespace=jobs -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      job.batch/backoff serverside-applied
      job.batch/indexes serverside-applied
      job.batch/second-run-completed serverside-applied
  - run: kubectl get --ignore-not-found --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get Event.v1. --namespace=jobs --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-2 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "eventTime": null,
                  "firstTimestamp": null,
                  "involvedObject": {
                      "kind": "Job",
                      "name": "backoff",
                      "namespace": "jobs",
                      "uid": "first"
                  },
                  "kind": "Event",
                  "lastTimestamp": null,
                  "metadata": {
                      "creationTimestamp": "<time-step-21>",
                      "name": "new-1",
                      "namespace": "jobs",
                      "resourceVersion": "<resource-version-37>",
                      "uid": "<uid-31>"
                  },
                  "reason": "BackoffLimitExceeded",
                  "reportingComponent": "",
                  "reportingInstance": "",
                  "source": {}
              },
              {
                  "apiVersion": "v1",
                  "eventTime": null,
                  "firstTimestamp": null,
                  "involvedObject": {
                      "kind": "Job",
                      "name": "indexes",
                      "namespace": "jobs",
                      "uid": "first"
                  },
                  "kind": "Event",
                  "lastTimestamp": null,
                  "metadata": {
                      "creationTimestamp": "<time-step-21>",
                      "name": "new-2",
                      "namespace": "jobs",
                      "resourceVersion": "<resource-version-38>",
                      "uid": "<uid-32>"
                  },
                  "reason": "MaxFailedIndexesExceeded",
                  "reportingComponent": "",
                  "reportingInstance": "",
                  "source": {}
              },
              {
                  "apiVersion": "v1",
                  "eventTime": null,
                  "firstTimestamp": null,
                  "involvedObject": {
                      "kind": "Job",
                      "name": "second-run-completed",
                      "namespace": "jobs",
                      "uid": "first"
                  },
                  "kind": "Event",
                  "lastTimestamp": null,
                  "metadata": {
                      "creationTimestamp": "<time-step-21>",
                      "name": "new-3",
                      "namespace": "jobs",
                      "resourceVersion": "<resource-version-39>",
                      "uid": "<uid-33>"
                  },
                  "reason": "BackoffLimitExceeded",
                  "reportingComponent": "",
                  "reportingInstance": "",
                  "source": {}
              },
              {
                  "apiVersion": "v1",
                  "eventTime": null,
                  "firstTimestamp": null,
                  "involvedObject": {
                      "kind": "Job",
                      "name": "second-run-completed",
                      "namespace": "jobs",
                      "uid": "second"
                  },
                  "kind": "Event",
                  "lastTimestamp": null,
                  "metadata": {
                      "creationTimestamp": "<time-step-21>",
                      "name": "new-4",
                      "namespace": "jobs",
                      "resourceVersion": "<resource-version-40>",
                      "uid": "<uid-34>"
                  },
                  "reason": "SuccessfulCreate",
                  "reportingComponent": "",
                  "reportingInstance": "",
                  "source": {}
              },
              {
                  "apiVersion": "v1",
                  "eventTime": null,
                  "firstTimestamp": null,
                  "involvedObject": {
                      "kind": "Job",
                      "name": "second-run-completed",
                      "namespace": "jobs",
                      "uid": "second"
                  },
                  "kind": "Event",
                  "lastTimestamp": null,
                  "metadata": {
                      "creationTimestamp": "<time-step-21>",
                      "name": "new-5",
                      "namespace": "jobs",
                      "resourceVersion": "<resource-version-41>",
                      "uid": "<uid-35>"
                  },
                  "reason": "Completed",
                  "reportingComponent": "",
                  "reportingInstance": "",
                  "source": {}
              },
              {
                  "apiVersion": "v1",
                  "eventTime": null,
                  "firstTimestamp": null,
                  "involvedObject": {
                      "kind": "Pod",
                      "name": "second-run-completed",
                      "namespace": "jobs",
                      "uid": "pod"
                  },
                  "kind": "Event",
                  "lastTimestamp": null,
                  "metadata": {
                      "creationTimestamp": "<time-step-21>",
                      "name": "new-6",
                      "namespace": "jobs",
                      "resourceVersion": "<resource-version-42>",
                      "uid": "<uid-36>"
                  },
                  "reason": "BackoffLimitExceeded",
                  "reportingComponent": "",
                  "reportingInstance": "",
                  "source": {}
              },
              {
                  "apiVersion": "v1",
                  "eventTime": null,
                  "firstTimestamp": null,
                  "involvedObject": {
                      "kind": "Job",
                      "name": "event-of-a-namesake",
                      "namespace": "jobs",
                      "uid": "other"
                  },
                  "kind": "Event",
                  "lastTimestamp": null,
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "name": "old-1",
                      "namespace": "jobs",
                      "resourceVersion": "<resource-version-43>",
                      "uid": "<uid-37>"
                  },
                  "reason": "Completed",
                  "reportingComponent": "",
                  "reportingInstance": "",
                  "source": {}
              },
              {
                  "apiVersion": "v1",
                  "eventTime": null,
                  "firstTimestamp": null,
                  "involvedObject": {
                      "kind": "Job",
                      "name": "event-from-before",
                      "namespace": "jobs",
                      "uid": "other"
                  },
                  "kind": "Event",
                  "lastTimestamp": null,
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "name": "old-2",
                      "namespace": "jobs",
                      "resourceVersion": "<resource-version-44>",
                      "uid": "<uid-38>"
                  },
                  "reason": "Completed",
                  "reportingComponent": "",
                  "reportingInstance": "",
                  "source": {}
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get Pod.v1. --namespace=jobs --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
- deploy: untold
  files:
    untold.yaml: |
      apiVersion: v1
      kind: List
      items:
      - &job
        apiVersion: batch/v1
        kind: Job
        metadata: {name: event-of-a-namesake, namespace: jobs}
        spec: {suspend: true, ttlSecondsAfterFinished: 0, template: &template {spec: {restartPolicy: Never, containers: [{name: main, image: 'job:1'}]}}}
      - {<<: *job, metadata: {name: complete-at-the-preview, namespace: jobs}, spec: {completions: 0, ttlSecondsAfterFinished: 600, template: *template}}
      - {<<: *job, metadata: {name: event-from-before}}
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=jobs -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-7/batch.v1.Job.jobs.event-from-before <tmp>/MERGED-8/batch.v1.Job.jobs.event-from-before
      --- <tmp>/LIVE-7/batch.v1.Job.jobs.event-from-before
      +++ <tmp>/MERGED-8/batch.v1.Job.jobs.event-from-before
      @@ -0,0 +1,46 @@
      +apiVersion: batch/v1
      +kind: Job
      +metadata:
      +  creationTimestamp: "<time-step-23>"
      +  generation: 1
      +  labels:
      +    batch.kubernetes.io/controller-uid: <uid-39>
      +    batch.kubernetes.io/job-name: event-from-before
      +    controller-uid: <uid-39>
      +    job-name: event-from-before
      +  name: event-from-before
      +  namespace: jobs
      +  uid: <uid-39>
      +spec:
      +  backoffLimit: 6
      +  completionMode: NonIndexed
      +  completions: 1
      +  manualSelector: false
      +  parallelism: 1
      +  podReplacementPolicy: TerminatingOrFailed
      +  selector:
      +    matchLabels:
      +      batch.kubernetes.io/controller-uid: <uid-39>
      +  suspend: true
      +  template:
      +    metadata:
      +      labels:
      +        batch.kubernetes.io/controller-uid: <uid-39>
      +        batch.kubernetes.io/job-name: event-from-before
      +        controller-uid: <uid-39>
      +        job-name: event-from-before
      +    spec:
      +      containers:
      +      - image: job:1
      +        imagePullPolicy: IfNotPresent
      +        name: main
      +        resources: {}
      +        terminationMessagePath: /dev/termination-log
      +        terminationMessagePolicy: File
      +      dnsPolicy: ClusterFirst
      +      restartPolicy: Never
      +      schedulerName: default-scheduler
      +      securityContext: {}
      +      terminationGracePeriodSeconds: 30
      +  ttlSecondsAfterFinished: 0
      +status: {}
  - run: kubectl get --namespace=jobs --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-17>",
                          "batch.kubernetes.io/job-name": "event-of-a-namesake",
                          "controller-uid": "<uid-17>",
                          "job-name": "event-of-a-namesake"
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
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              },
                                              "f:restartPolicy": {}
                                          }
                                      },
                                      "f:ttlSecondsAfterFinished": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-11>"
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
                              "time": "<time-step-11>"
                          }
                      ],
                      "name": "event-of-a-namesake",
                      "namespace": "jobs",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-17>"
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
                              "batch.kubernetes.io/controller-uid": "<uid-17>"
                          }
                      },
                      "suspend": true,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-17>",
                                  "batch.kubernetes.io/job-name": "event-of-a-namesake",
                                  "controller-uid": "<uid-17>",
                                  "job-name": "event-of-a-namesake"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "job:1",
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
                      },
                      "ttlSecondsAfterFinished": 0
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastProbeTime": "<time-step-11>",
                              "lastTransitionTime": "<time-step-11>",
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
                      "creationTimestamp": "<time-step-11>",
                      "generation": 1,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-16>",
                          "batch.kubernetes.io/job-name": "complete-at-the-preview",
                          "controller-uid": "<uid-16>",
                          "job-name": "complete-at-the-preview"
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
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              },
                                              "f:restartPolicy": {}
                                          }
                                      },
                                      "f:ttlSecondsAfterFinished": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-11>"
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
                              "time": "<time-step-11>"
                          }
                      ],
                      "name": "complete-at-the-preview",
                      "namespace": "jobs",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-16>"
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
                              "batch.kubernetes.io/controller-uid": "<uid-16>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-16>",
                                  "batch.kubernetes.io/job-name": "complete-at-the-preview",
                                  "controller-uid": "<uid-16>",
                                  "job-name": "complete-at-the-preview"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "job:1",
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
                      },
                      "ttlSecondsAfterFinished": 600
                  },
                  "status": {
                      "completionTime": "<time-step-11>",
                      "conditions": [
                          {
                              "lastProbeTime": "<time-step-11>",
                              "lastTransitionTime": "<time-step-11>",
                              "message": "Reached expected number of succeeded pods",
                              "reason": "CompletionsReached",
                              "status": "True",
                              "type": "SuccessCriteriaMet"
                          },
                          {
                              "lastProbeTime": "<time-step-11>",
                              "lastTransitionTime": "<time-step-11>",
                              "message": "Reached expected number of succeeded pods",
                              "reason": "CompletionsReached",
                              "status": "True",
                              "type": "Complete"
                          }
                      ],
                      "ready": 0,
                      "startTime": "<time-step-11>",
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
                      "creationTimestamp": "<time-step-2>",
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
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "kube-root-ca.crt",
                      "namespace": "jobs",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side --namespace=jobs -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      job.batch/event-of-a-namesake serverside-applied
      job.batch/complete-at-the-preview serverside-applied
      job.batch/event-from-before serverside-applied
  - run: kubectl get --ignore-not-found --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get Event.v1. --namespace=jobs --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl get Pod.v1. --namespace=jobs --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}

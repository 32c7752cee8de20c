format: 2
scenario: wait-many-statuses
description: Custom resources in every state. Their kinds have no status subresource, so the manifests state the status. The preview counts those that don't run, and the deploy names those that failed.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.37.1, server: v1.37.2}
digest: sha256:94222fabbf67d22526ab29274a16be8810c715181e8e1026bcc8e9bd52e67245
scenario_digest: sha256:93db00343b28e61d33e290dc70a29dd0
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
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: rollouts.argoproj.io}
        spec:
          group: argoproj.io
          scope: Namespaced
          names: {kind: Rollout, plural: rollouts}
          versions:
            - name: v1alpha1
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: helmrepositories.source.toolkit.fluxcd.io}
        spec:
          group: source.toolkit.fluxcd.io
          scope: Namespaced
          names: {kind: HelmRepository, plural: helmrepositories}
          versions:
            - name: v1
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
    sluiceway.yaml: |
      stacks:
      - path: statuses/ready.yaml
        tool: kubectl
        options:
          namespace: shop
          wait: true
      - path: statuses/unready.yaml
        tool: kubectl
        options:
          namespace: shop
          wait: true
      - path: statuses/worded.yaml
        tool: kubectl
        options:
          namespace: shop
          wait: true
    statuses/ready.yaml: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: silent}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: boolean}
        status: {conditions: [{type: Ready, status: true}, {type: Stalled, status: 'False'}, {type: Degraded, status: 'False'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: first-decides}
        status: {conditions: [{type: Ready, status: 'True'}, {type: Available, status: 'Unknown'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: done-progressing}
        status: {conditions: [{type: Ready, status: 'True'}, {type: Progressing, status: 'False', reason: Done}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: false-without-deciding}
        status: {conditions: [{type: Installed, status: 'False'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: current}
        status: {observedGeneration: '1', conditions: [{type: Ready, status: 'True', observedGeneration: 1}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: old-failure}
        status: {conditions: [{type: Ready, status: 'True', observedGeneration: 1}, {type: Stalled, status: 'True', observedGeneration: 0}, {type: Synced, status: 'False', observedGeneration: 0}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: hash-as-generation}
        status: {observedGeneration: 7d9f, conditions: [{type: Ready, status: 'True'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: suspend}
        spec: {suspend: true}
        status: {conditions: [{type: Ready, status: 'False'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: suspended}
        spec: {suspended: true}
        status: {conditions: [{type: Ready, status: 'False'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: paused}
        spec: {paused: true}
        status: {conditions: [{type: Ready, status: 'False'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: at-zero}
        spec: {replicas: 0}
        status: {conditions: [{type: Ready, status: 'False'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: crossplane, annotations: {crossplane.io/paused: 'true'}}
        status: {conditions: [{type: Synced, status: 'False', reason: ReconcilePaused}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: strimzi, annotations: {strimzi.io/pause-reconciliation: 'true'}}
        status: {conditions: [{type: Ready, status: 'False'}, {type: ReconciliationPaused, status: 'True'}]}
      - apiVersion: argoproj.io/v1alpha1
        kind: Rollout
        metadata: {name: healthy}
        status: {phase: Healthy, conditions: [{type: Available, status: 'False'}]}
      - apiVersion: argoproj.io/v1alpha1
        kind: Rollout
        metadata: {name: manual-step}
        spec: {strategy: {canary: {steps: [{pause: {}}, {pause: {duration: 1h}}, {setWeight: 5}]}}}
        status: {phase: Paused, currentStepIndex: 0}
      - apiVersion: argoproj.io/v1alpha1
        kind: Rollout
        metadata: {name: manual-switch}
        spec: {strategy: {blueGreen: {autoPromotionEnabled: false}}}
        status: {phase: Paused}
      - apiVersion: source.toolkit.fluxcd.io/v1
        kind: HelmRepository
        metadata: {name: oci}
        spec: {type: oci}
    statuses/unready.yaml: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: failed-stalled}
        status: {conditions: [{type: Stalled, status: 'True'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: failed-failed}
        status: {conditions: [{type: Failed, status: 'True'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: failed-invalidspec}
        status: {conditions: [{type: InvalidSpec, status: 'True'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: failed-deadline}
        status: {conditions: [{type: Progressing, status: 'False', reason: ProgressDeadlineExceeded}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: failed-run}
        status: {conditions: [{type: Succeeded, status: false}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: failed-since-ready}
        status: {conditions: [{type: Ready, status: 'True', observedGeneration: 0}, {type: Stalled, status: 'True', observedGeneration: 1}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: failed-like-flux}
        status: {observedGeneration: 0, conditions: [{type: Ready, status: 'False', observedGeneration: 1}, {type: Stalled, status: 'True', observedGeneration: 1}]}
      - apiVersion: argoproj.io/v1alpha1
        kind: Rollout
        metadata: {name: failed-aborted}
        status: {phase: Degraded, conditions: [{type: Progressing, status: 'False', reason: RolloutAborted}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: waits-ready}
        status: {conditions: [{type: Ready, status: 'Unknown'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: waits-available}
        status: {conditions: [{type: Available, status: 'Unknown'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: waits-succeeded}
        status: {conditions: [{type: Succeeded, status: 'Unknown'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: waits-complete}
        status: {conditions: [{type: Complete, status: 'Unknown'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: waits-healthy}
        status: {conditions: [{type: Healthy, status: 'Unknown'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: waits-established}
        status: {conditions: [{type: Established, status: 'Unknown'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: waits-programmed}
        status: {conditions: [{type: Programmed, status: 'Unknown'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: waits-accepted}
        status: {conditions: [{type: Accepted, status: 'Unknown'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: waits-synced}
        status: {conditions: [{type: Synced, status: 'Unknown'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: waits-installed}
        status: {conditions: [{type: Ready, status: 'True'}, {type: Installed, status: 'False'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: waits-reconciled}
        status: {conditions: [{type: Ready, status: 'True'}, {type: Reconciled, status: 'False'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: waits-resolvedrefs}
        status: {conditions: [{type: Ready, status: 'True'}, {type: ResolvedRefs, status: 'False'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: waits-reconciling}
        status: {conditions: [{type: Reconciling, status: 'True'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: waits-notready}
        status: {conditions: [{type: NotReady, status: 'True'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: waits-degraded}
        status: {conditions: [{type: Degraded, status: 'True'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: waits-retrying}
        status: {conditions: [{type: Succeeded, status: 'False'}, {type: Reconciling, status: 'True'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: waits-status-behind}
        status: {observedGeneration: '0', conditions: [{type: Ready, status: 'True', observedGeneration: 1}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: waits-undated-failure}
        status: {observedGeneration: 0, conditions: [{type: Ready, status: 'False'}, {type: Stalled, status: 'True'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: waits-ready-behind}
        status: {conditions: [{type: Ready, status: 'True', observedGeneration: 0}, {type: Stalled, status: 'True'}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: waits-synced-behind}
        status: {conditions: [{type: Ready, status: 'True'}, {type: Synced, status: 'True', observedGeneration: 0}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: waits-unpaused}
        status: {conditions: [{type: Synced, status: 'False', reason: ReconcilePaused}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: waits-not-paused-yet, annotations: {crossplane.io/paused: 'true'}}
        status: {conditions: [{type: Ready, status: 'False'}]}
      - apiVersion: argoproj.io/v1alpha1
        kind: Rollout
        metadata: {name: waits-progressing}
        spec: {strategy: {canary: {steps: [{pause: {}}, {pause: {duration: 1h}}, {setWeight: 5}]}}}
        status: {phase: Progressing, currentStepIndex: 0, conditions: [{type: Available, status: 'True'}]}
      - apiVersion: argoproj.io/v1alpha1
        kind: Rollout
        metadata: {name: waits-degraded}
        status: {phase: Degraded, conditions: [{type: Available, status: 'True'}]}
      - apiVersion: argoproj.io/v1alpha1
        kind: Rollout
        metadata: {name: waits-timed-step}
        spec: {strategy: {canary: {steps: [{pause: {}}, {pause: {duration: 1h}}, {setWeight: 5}]}}}
        status: {phase: Paused, currentStepIndex: 1}
      - apiVersion: argoproj.io/v1alpha1
        kind: Rollout
        metadata: {name: waits-other-step}
        spec: {strategy: {canary: {steps: [{pause: {}}, {pause: {duration: 1h}}, {setWeight: 5}]}}}
        status: {phase: Paused, currentStepIndex: 2}
      - apiVersion: argoproj.io/v1alpha1
        kind: Rollout
        metadata: {name: waits-past-steps}
        spec: {strategy: {canary: {steps: [{pause: {}}, {pause: {duration: 1h}}, {setWeight: 5}]}}}
        status: {phase: Paused, currentStepIndex: 3}
      - apiVersion: argoproj.io/v1alpha1
        kind: Rollout
        metadata: {name: waits-switch}
        spec: {strategy: {blueGreen: {}}}
        status: {phase: Paused}
      - apiVersion: argoproj.io/v1alpha1
        kind: Rollout
        metadata: {name: waits-behind}
        status: {phase: Healthy, observedGeneration: 0}
      - apiVersion: argoproj.io/v1alpha1
        kind: Rollout
        metadata: {name: waits-no-phase}
        status: {conditions: [{type: Available, status: 'False'}]}
      - apiVersion: source.toolkit.fluxcd.io/v1
        kind: HelmRepository
        metadata: {name: waits-oci}
        spec: {type: oci}
        status: {conditions: [{type: Ready, status: 'False'}]}
    statuses/worded.yaml: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: unknown}
        status: {conditions: [{type: Ready, status: 'Unknown', reason: Pending}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: reason-is-no-word}
        status: {conditions: [{type: Ready, status: 'False', reason: CANARY-reason}]}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: failure-before-blocker}
        status: {conditions: [{type: Ready, status: 'False'}, {type: Failed, status: 'True', reason: Broken}]}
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
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/statuses
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/statuses
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "silent",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "boolean",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": true,
                              "type": "Ready"
                          },
                          {
                              "status": "False",
                              "type": "Stalled"
                          },
                          {
                              "status": "False",
                              "type": "Degraded"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "first-decides",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          },
                          {
                              "status": "Unknown",
                              "type": "Available"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "done-progressing",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          },
                          {
                              "reason": "Done",
                              "status": "False",
                              "type": "Progressing"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "false-without-deciding",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Installed"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {},
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "current",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-6>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "observedGeneration": 1,
                              "status": "True",
                              "type": "Ready"
                          }
                      ],
                      "observedGeneration": "1"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "old-failure",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "observedGeneration": 1,
                              "status": "True",
                              "type": "Ready"
                          },
                          {
                              "observedGeneration": 0,
                              "status": "True",
                              "type": "Stalled"
                          },
                          {
                              "observedGeneration": 0,
                              "status": "False",
                              "type": "Synced"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {},
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "hash-as-generation",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-8>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          }
                      ],
                      "observedGeneration": "7d9f"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:suspend": {}
                                  },
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "suspend",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
                  },
                  "spec": {
                      "suspend": true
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
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:suspended": {}
                                  },
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "suspended",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  },
                  "spec": {
                      "suspended": true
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
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:paused": {}
                                  },
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "paused",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  },
                  "spec": {
                      "paused": true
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
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:replicas": {}
                                  },
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "at-zero",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
                  },
                  "spec": {
                      "replicas": 0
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
                      "annotations": {
                          "crossplane.io/paused": "true"
                      },
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:crossplane.io/paused": {}
                                      }
                                  },
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "crossplane",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-13>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "reason": "ReconcilePaused",
                              "status": "False",
                              "type": "Synced"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "annotations": {
                          "strimzi.io/pause-reconciliation": "true"
                      },
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:strimzi.io/pause-reconciliation": {}
                                      }
                                  },
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "strimzi",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-14>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          },
                          {
                              "status": "True",
                              "type": "ReconciliationPaused"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "argoproj.io/v1alpha1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "argoproj.io/v1alpha1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {},
                                      "f:phase": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "healthy",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-15>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Available"
                          }
                      ],
                      "phase": "Healthy"
                  }
              },
              {
                  "apiVersion": "argoproj.io/v1alpha1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "argoproj.io/v1alpha1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:strategy": {
                                          ".": {},
                                          "f:canary": {
                                              ".": {},
                                              "f:steps": {}
                                          }
                                      }
                                  },
                                  "f:status": {
                                      ".": {},
                                      "f:currentStepIndex": {},
                                      "f:phase": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "manual-step",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-16>"
                  },
                  "spec": {
                      "strategy": {
                          "canary": {
                              "steps": [
                                  {
                                      "pause": {}
                                  },
                                  {
                                      "pause": {
                                          "duration": "1h"
                                      }
                                  },
                                  {
                                      "setWeight": 5
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "currentStepIndex": 0,
                      "phase": "Paused"
                  }
              },
              {
                  "apiVersion": "argoproj.io/v1alpha1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "argoproj.io/v1alpha1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:strategy": {
                                          ".": {},
                                          "f:blueGreen": {
                                              ".": {},
                                              "f:autoPromotionEnabled": {}
                                          }
                                      }
                                  },
                                  "f:status": {
                                      ".": {},
                                      "f:phase": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "manual-switch",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-17>"
                  },
                  "spec": {
                      "strategy": {
                          "blueGreen": {
                              "autoPromotionEnabled": false
                          }
                      }
                  },
                  "status": {
                      "phase": "Paused"
                  }
              },
              {
                  "apiVersion": "source.toolkit.fluxcd.io/v1",
                  "kind": "HelmRepository",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "oci",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-18>"
                  },
                  "spec": {
                      "type": "oci"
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
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-19>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/statuses
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/statuses
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-2 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "failed-stalled",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-20>"
                  },
                  "status": {
                      "conditions": [
                          {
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
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "failed-failed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-21>"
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
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "failed-invalidspec",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-22>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "InvalidSpec"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "failed-deadline",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-23>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "reason": "ProgressDeadlineExceeded",
                              "status": "False",
                              "type": "Progressing"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "failed-run",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-24>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": false,
                              "type": "Succeeded"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "failed-since-ready",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-25>",
                      "uid": "<uid-25>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "observedGeneration": 0,
                              "status": "True",
                              "type": "Ready"
                          },
                          {
                              "observedGeneration": 1,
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
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {},
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "failed-like-flux",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-26>",
                      "uid": "<uid-26>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "observedGeneration": 1,
                              "status": "False",
                              "type": "Ready"
                          },
                          {
                              "observedGeneration": 1,
                              "status": "True",
                              "type": "Stalled"
                          }
                      ],
                      "observedGeneration": 0
                  }
              },
              {
                  "apiVersion": "argoproj.io/v1alpha1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "argoproj.io/v1alpha1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {},
                                      "f:phase": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "failed-aborted",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-27>",
                      "uid": "<uid-27>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "reason": "RolloutAborted",
                              "status": "False",
                              "type": "Progressing"
                          }
                      ],
                      "phase": "Degraded"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-ready",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-28>",
                      "uid": "<uid-28>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "Unknown",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-available",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-29>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "Unknown",
                              "type": "Available"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-succeeded",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-30>",
                      "uid": "<uid-30>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "Unknown",
                              "type": "Succeeded"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-complete",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-31>",
                      "uid": "<uid-31>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "Unknown",
                              "type": "Complete"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-healthy",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-32>",
                      "uid": "<uid-32>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "Unknown",
                              "type": "Healthy"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-established",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-33>",
                      "uid": "<uid-33>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "Unknown",
                              "type": "Established"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-programmed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-34>",
                      "uid": "<uid-34>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "Unknown",
                              "type": "Programmed"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-accepted",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-35>",
                      "uid": "<uid-35>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "Unknown",
                              "type": "Accepted"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-synced",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-36>",
                      "uid": "<uid-36>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "Unknown",
                              "type": "Synced"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-installed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-37>",
                      "uid": "<uid-37>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          },
                          {
                              "status": "False",
                              "type": "Installed"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-reconciled",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-38>",
                      "uid": "<uid-38>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          },
                          {
                              "status": "False",
                              "type": "Reconciled"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-resolvedrefs",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-39>",
                      "uid": "<uid-39>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          },
                          {
                              "status": "False",
                              "type": "ResolvedRefs"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-reconciling",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-40>",
                      "uid": "<uid-40>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Reconciling"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-notready",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-41>",
                      "uid": "<uid-41>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "NotReady"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-degraded",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-42>",
                      "uid": "<uid-42>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Degraded"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-retrying",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-43>",
                      "uid": "<uid-43>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Succeeded"
                          },
                          {
                              "status": "True",
                              "type": "Reconciling"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {},
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-status-behind",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-44>",
                      "uid": "<uid-44>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "observedGeneration": 1,
                              "status": "True",
                              "type": "Ready"
                          }
                      ],
                      "observedGeneration": "0"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {},
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-undated-failure",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-45>",
                      "uid": "<uid-45>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          },
                          {
                              "status": "True",
                              "type": "Stalled"
                          }
                      ],
                      "observedGeneration": 0
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-ready-behind",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-46>",
                      "uid": "<uid-46>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "observedGeneration": 0,
                              "status": "True",
                              "type": "Ready"
                          },
                          {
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
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-synced-behind",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-47>",
                      "uid": "<uid-47>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          },
                          {
                              "observedGeneration": 0,
                              "status": "True",
                              "type": "Synced"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-unpaused",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-48>",
                      "uid": "<uid-48>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "reason": "ReconcilePaused",
                              "status": "False",
                              "type": "Synced"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "annotations": {
                          "crossplane.io/paused": "true"
                      },
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:crossplane.io/paused": {}
                                      }
                                  },
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-not-paused-yet",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-49>",
                      "uid": "<uid-49>"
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
                  "apiVersion": "argoproj.io/v1alpha1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "argoproj.io/v1alpha1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:strategy": {
                                          ".": {},
                                          "f:canary": {
                                              ".": {},
                                              "f:steps": {}
                                          }
                                      }
                                  },
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {},
                                      "f:currentStepIndex": {},
                                      "f:phase": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-progressing",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-50>",
                      "uid": "<uid-50>"
                  },
                  "spec": {
                      "strategy": {
                          "canary": {
                              "steps": [
                                  {
                                      "pause": {}
                                  },
                                  {
                                      "pause": {
                                          "duration": "1h"
                                      }
                                  },
                                  {
                                      "setWeight": 5
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Available"
                          }
                      ],
                      "currentStepIndex": 0,
                      "phase": "Progressing"
                  }
              },
              {
                  "apiVersion": "argoproj.io/v1alpha1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "argoproj.io/v1alpha1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {},
                                      "f:phase": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-degraded",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-51>",
                      "uid": "<uid-51>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Available"
                          }
                      ],
                      "phase": "Degraded"
                  }
              },
              {
                  "apiVersion": "argoproj.io/v1alpha1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "argoproj.io/v1alpha1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:strategy": {
                                          ".": {},
                                          "f:canary": {
                                              ".": {},
                                              "f:steps": {}
                                          }
                                      }
                                  },
                                  "f:status": {
                                      ".": {},
                                      "f:currentStepIndex": {},
                                      "f:phase": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-timed-step",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-52>",
                      "uid": "<uid-52>"
                  },
                  "spec": {
                      "strategy": {
                          "canary": {
                              "steps": [
                                  {
                                      "pause": {}
                                  },
                                  {
                                      "pause": {
                                          "duration": "1h"
                                      }
                                  },
                                  {
                                      "setWeight": 5
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "currentStepIndex": 1,
                      "phase": "Paused"
                  }
              },
              {
                  "apiVersion": "argoproj.io/v1alpha1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "argoproj.io/v1alpha1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:strategy": {
                                          ".": {},
                                          "f:canary": {
                                              ".": {},
                                              "f:steps": {}
                                          }
                                      }
                                  },
                                  "f:status": {
                                      ".": {},
                                      "f:currentStepIndex": {},
                                      "f:phase": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-other-step",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-53>",
                      "uid": "<uid-53>"
                  },
                  "spec": {
                      "strategy": {
                          "canary": {
                              "steps": [
                                  {
                                      "pause": {}
                                  },
                                  {
                                      "pause": {
                                          "duration": "1h"
                                      }
                                  },
                                  {
                                      "setWeight": 5
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "currentStepIndex": 2,
                      "phase": "Paused"
                  }
              },
              {
                  "apiVersion": "argoproj.io/v1alpha1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "argoproj.io/v1alpha1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:strategy": {
                                          ".": {},
                                          "f:canary": {
                                              ".": {},
                                              "f:steps": {}
                                          }
                                      }
                                  },
                                  "f:status": {
                                      ".": {},
                                      "f:currentStepIndex": {},
                                      "f:phase": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-past-steps",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-54>",
                      "uid": "<uid-54>"
                  },
                  "spec": {
                      "strategy": {
                          "canary": {
                              "steps": [
                                  {
                                      "pause": {}
                                  },
                                  {
                                      "pause": {
                                          "duration": "1h"
                                      }
                                  },
                                  {
                                      "setWeight": 5
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "currentStepIndex": 3,
                      "phase": "Paused"
                  }
              },
              {
                  "apiVersion": "argoproj.io/v1alpha1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "argoproj.io/v1alpha1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:strategy": {
                                          ".": {},
                                          "f:blueGreen": {}
                                      }
                                  },
                                  "f:status": {
                                      ".": {},
                                      "f:phase": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-switch",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-55>",
                      "uid": "<uid-55>"
                  },
                  "spec": {
                      "strategy": {
                          "blueGreen": {}
                      }
                  },
                  "status": {
                      "phase": "Paused"
                  }
              },
              {
                  "apiVersion": "argoproj.io/v1alpha1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "argoproj.io/v1alpha1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:observedGeneration": {},
                                      "f:phase": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-behind",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-56>",
                      "uid": "<uid-56>"
                  },
                  "status": {
                      "observedGeneration": 0,
                      "phase": "Healthy"
                  }
              },
              {
                  "apiVersion": "argoproj.io/v1alpha1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "argoproj.io/v1alpha1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-no-phase",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-57>",
                      "uid": "<uid-57>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Available"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "source.toolkit.fluxcd.io/v1",
                  "kind": "HelmRepository",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "source.toolkit.fluxcd.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:type": {}
                                  },
                                  "f:status": {
                                      ".": {},
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "waits-oci",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-58>",
                      "uid": "<uid-58>"
                  },
                  "spec": {
                      "type": "oci"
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
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-19>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/statuses
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/statuses
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "unknown",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-59>",
                      "uid": "<uid-59>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "reason": "Pending",
                              "status": "Unknown",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "reason-is-no-word",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-60>",
                      "uid": "<uid-60>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "reason": "CANARY-reason",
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
                      "creationTimestamp": "<time-step-6>",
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
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "failure-before-blocker",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-61>",
                      "uid": "<uid-61>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          },
                          {
                              "reason": "Broken",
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
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-19>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- deploy: ready
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/statuses
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/statuses
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get CustomResourceDefinition.v1.apiextensions.k8s.io --all-namespaces --ignore-not-found --output=json
    in: <root>/statuses
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-3 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
                      "generation": 1,
                      "name": "gears.example.com",
                      "resourceVersion": "<resource-version-62>",
                      "uid": "<uid-62>"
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
                      "resourceVersion": "<resource-version-63>",
                      "uid": "<uid-63>"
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
                      "name": "rollouts.argoproj.io",
                      "resourceVersion": "<resource-version-64>",
                      "uid": "<uid-64>"
                  },
                  "spec": {
                      "conversion": {
                          "strategy": "None"
                      },
                      "group": "argoproj.io",
                      "names": {
                          "kind": "Rollout",
                          "listKind": "RolloutList",
                          "plural": "rollouts",
                          "singular": "rollout"
                      },
                      "scope": "Namespaced",
                      "versions": [
                          {
                              "name": "v1alpha1",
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
                          "kind": "Rollout",
                          "listKind": "RolloutList",
                          "plural": "rollouts",
                          "singular": "rollout"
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
                          "v1alpha1"
                      ]
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get Gear.v1.example.com,Rollout.v1alpha1.argoproj.io,HelmRepository.v1.source.toolkit.fluxcd.io --namespace=shop --ignore-not-found --output=json
    in: <root>/statuses
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-4 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "at-zero",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
                  },
                  "spec": {
                      "replicas": 0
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
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "boolean",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": true,
                              "type": "Ready"
                          },
                          {
                              "status": "False",
                              "type": "Stalled"
                          },
                          {
                              "status": "False",
                              "type": "Degraded"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "annotations": {
                          "crossplane.io/paused": "true"
                      },
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "crossplane",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-13>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "reason": "ReconcilePaused",
                              "status": "False",
                              "type": "Synced"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "current",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-6>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "observedGeneration": 1,
                              "status": "True",
                              "type": "Ready"
                          }
                      ],
                      "observedGeneration": "1"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "done-progressing",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          },
                          {
                              "reason": "Done",
                              "status": "False",
                              "type": "Progressing"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "failed-deadline",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-23>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "reason": "ProgressDeadlineExceeded",
                              "status": "False",
                              "type": "Progressing"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "failed-failed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-21>"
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
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "failed-invalidspec",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-22>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "InvalidSpec"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "failed-like-flux",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-26>",
                      "uid": "<uid-26>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "observedGeneration": 1,
                              "status": "False",
                              "type": "Ready"
                          },
                          {
                              "observedGeneration": 1,
                              "status": "True",
                              "type": "Stalled"
                          }
                      ],
                      "observedGeneration": 0
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "failed-run",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-24>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": false,
                              "type": "Succeeded"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "failed-since-ready",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-25>",
                      "uid": "<uid-25>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "observedGeneration": 0,
                              "status": "True",
                              "type": "Ready"
                          },
                          {
                              "observedGeneration": 1,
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
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "failed-stalled",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-20>"
                  },
                  "status": {
                      "conditions": [
                          {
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
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "failure-before-blocker",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-61>",
                      "uid": "<uid-61>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          },
                          {
                              "reason": "Broken",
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
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "false-without-deciding",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Installed"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "first-decides",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          },
                          {
                              "status": "Unknown",
                              "type": "Available"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "hash-as-generation",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-8>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          }
                      ],
                      "observedGeneration": "7d9f"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "old-failure",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "observedGeneration": 1,
                              "status": "True",
                              "type": "Ready"
                          },
                          {
                              "observedGeneration": 0,
                              "status": "True",
                              "type": "Stalled"
                          },
                          {
                              "observedGeneration": 0,
                              "status": "False",
                              "type": "Synced"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "paused",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  },
                  "spec": {
                      "paused": true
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
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "reason-is-no-word",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-60>",
                      "uid": "<uid-60>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "reason": "CANARY-reason",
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
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "silent",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "annotations": {
                          "strimzi.io/pause-reconciliation": "true"
                      },
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "strimzi",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-14>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          },
                          {
                              "status": "True",
                              "type": "ReconciliationPaused"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "suspend",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
                  },
                  "spec": {
                      "suspend": true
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
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "suspended",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  },
                  "spec": {
                      "suspended": true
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
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "unknown",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-59>",
                      "uid": "<uid-59>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "reason": "Pending",
                              "status": "Unknown",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-accepted",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-35>",
                      "uid": "<uid-35>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "Unknown",
                              "type": "Accepted"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-available",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-29>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "Unknown",
                              "type": "Available"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-complete",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-31>",
                      "uid": "<uid-31>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "Unknown",
                              "type": "Complete"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-degraded",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-42>",
                      "uid": "<uid-42>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Degraded"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-established",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-33>",
                      "uid": "<uid-33>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "Unknown",
                              "type": "Established"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-healthy",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-32>",
                      "uid": "<uid-32>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "Unknown",
                              "type": "Healthy"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-installed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-37>",
                      "uid": "<uid-37>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          },
                          {
                              "status": "False",
                              "type": "Installed"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "annotations": {
                          "crossplane.io/paused": "true"
                      },
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-not-paused-yet",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-49>",
                      "uid": "<uid-49>"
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
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-notready",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-41>",
                      "uid": "<uid-41>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "NotReady"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-programmed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-34>",
                      "uid": "<uid-34>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "Unknown",
                              "type": "Programmed"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-ready",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-28>",
                      "uid": "<uid-28>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "Unknown",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-ready-behind",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-46>",
                      "uid": "<uid-46>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "observedGeneration": 0,
                              "status": "True",
                              "type": "Ready"
                          },
                          {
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
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-reconciled",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-38>",
                      "uid": "<uid-38>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          },
                          {
                              "status": "False",
                              "type": "Reconciled"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-reconciling",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-40>",
                      "uid": "<uid-40>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Reconciling"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-resolvedrefs",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-39>",
                      "uid": "<uid-39>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          },
                          {
                              "status": "False",
                              "type": "ResolvedRefs"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-retrying",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-43>",
                      "uid": "<uid-43>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Succeeded"
                          },
                          {
                              "status": "True",
                              "type": "Reconciling"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-status-behind",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-44>",
                      "uid": "<uid-44>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "observedGeneration": 1,
                              "status": "True",
                              "type": "Ready"
                          }
                      ],
                      "observedGeneration": "0"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-succeeded",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-30>",
                      "uid": "<uid-30>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "Unknown",
                              "type": "Succeeded"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-synced",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-36>",
                      "uid": "<uid-36>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "Unknown",
                              "type": "Synced"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-synced-behind",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-47>",
                      "uid": "<uid-47>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Ready"
                          },
                          {
                              "observedGeneration": 0,
                              "status": "True",
                              "type": "Synced"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-undated-failure",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-45>",
                      "uid": "<uid-45>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Ready"
                          },
                          {
                              "status": "True",
                              "type": "Stalled"
                          }
                      ],
                      "observedGeneration": 0
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-unpaused",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-48>",
                      "uid": "<uid-48>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "reason": "ReconcilePaused",
                              "status": "False",
                              "type": "Synced"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "argoproj.io/v1alpha1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "failed-aborted",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-27>",
                      "uid": "<uid-27>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "reason": "RolloutAborted",
                              "status": "False",
                              "type": "Progressing"
                          }
                      ],
                      "phase": "Degraded"
                  }
              },
              {
                  "apiVersion": "argoproj.io/v1alpha1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "healthy",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-15>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Available"
                          }
                      ],
                      "phase": "Healthy"
                  }
              },
              {
                  "apiVersion": "argoproj.io/v1alpha1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "manual-step",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-16>"
                  },
                  "spec": {
                      "strategy": {
                          "canary": {
                              "steps": [
                                  {
                                      "pause": {}
                                  },
                                  {
                                      "pause": {
                                          "duration": "1h"
                                      }
                                  },
                                  {
                                      "setWeight": 5
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "currentStepIndex": 0,
                      "phase": "Paused"
                  }
              },
              {
                  "apiVersion": "argoproj.io/v1alpha1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "manual-switch",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-17>"
                  },
                  "spec": {
                      "strategy": {
                          "blueGreen": {
                              "autoPromotionEnabled": false
                          }
                      }
                  },
                  "status": {
                      "phase": "Paused"
                  }
              },
              {
                  "apiVersion": "argoproj.io/v1alpha1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-behind",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-56>",
                      "uid": "<uid-56>"
                  },
                  "status": {
                      "observedGeneration": 0,
                      "phase": "Healthy"
                  }
              },
              {
                  "apiVersion": "argoproj.io/v1alpha1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-degraded",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-51>",
                      "uid": "<uid-51>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Available"
                          }
                      ],
                      "phase": "Degraded"
                  }
              },
              {
                  "apiVersion": "argoproj.io/v1alpha1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-no-phase",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-57>",
                      "uid": "<uid-57>"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
                              "type": "Available"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "argoproj.io/v1alpha1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-other-step",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-53>",
                      "uid": "<uid-53>"
                  },
                  "spec": {
                      "strategy": {
                          "canary": {
                              "steps": [
                                  {
                                      "pause": {}
                                  },
                                  {
                                      "pause": {
                                          "duration": "1h"
                                      }
                                  },
                                  {
                                      "setWeight": 5
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "currentStepIndex": 2,
                      "phase": "Paused"
                  }
              },
              {
                  "apiVersion": "argoproj.io/v1alpha1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-past-steps",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-54>",
                      "uid": "<uid-54>"
                  },
                  "spec": {
                      "strategy": {
                          "canary": {
                              "steps": [
                                  {
                                      "pause": {}
                                  },
                                  {
                                      "pause": {
                                          "duration": "1h"
                                      }
                                  },
                                  {
                                      "setWeight": 5
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "currentStepIndex": 3,
                      "phase": "Paused"
                  }
              },
              {
                  "apiVersion": "argoproj.io/v1alpha1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-progressing",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-50>",
                      "uid": "<uid-50>"
                  },
                  "spec": {
                      "strategy": {
                          "canary": {
                              "steps": [
                                  {
                                      "pause": {}
                                  },
                                  {
                                      "pause": {
                                          "duration": "1h"
                                      }
                                  },
                                  {
                                      "setWeight": 5
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "True",
                              "type": "Available"
                          }
                      ],
                      "currentStepIndex": 0,
                      "phase": "Progressing"
                  }
              },
              {
                  "apiVersion": "argoproj.io/v1alpha1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-switch",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-55>",
                      "uid": "<uid-55>"
                  },
                  "spec": {
                      "strategy": {
                          "blueGreen": {}
                      }
                  },
                  "status": {
                      "phase": "Paused"
                  }
              },
              {
                  "apiVersion": "argoproj.io/v1alpha1",
                  "kind": "Rollout",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-timed-step",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-52>",
                      "uid": "<uid-52>"
                  },
                  "spec": {
                      "strategy": {
                          "canary": {
                              "steps": [
                                  {
                                      "pause": {}
                                  },
                                  {
                                      "pause": {
                                          "duration": "1h"
                                      }
                                  },
                                  {
                                      "setWeight": 5
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "currentStepIndex": 1,
                      "phase": "Paused"
                  }
              },
              {
                  "apiVersion": "source.toolkit.fluxcd.io/v1",
                  "kind": "HelmRepository",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "oci",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-18>"
                  },
                  "spec": {
                      "type": "oci"
                  }
              },
              {
                  "apiVersion": "source.toolkit.fluxcd.io/v1",
                  "kind": "HelmRepository",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "generation": 1,
                      "name": "waits-oci",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-58>",
                      "uid": "<uid-58>"
                  },
                  "spec": {
                      "type": "oci"
                  },
                  "status": {
                      "conditions": [
                          {
                              "status": "False",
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
- deploy: unready
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/statuses
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/statuses
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl get CustomResourceDefinition.v1.apiextensions.k8s.io --all-namespaces --ignore-not-found --output=json
    in: <root>/statuses
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-3
  - run: kubectl get Gear.v1.example.com,Rollout.v1alpha1.argoproj.io,HelmRepository.v1.source.toolkit.fluxcd.io --namespace=shop --ignore-not-found --output=json
    in: <root>/statuses
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-4

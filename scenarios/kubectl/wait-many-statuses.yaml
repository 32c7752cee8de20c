description: >-
  Custom resources in every state. Their kinds have no status subresource, so the manifests state the status. The
  preview counts those that don't run, and the deploy names those that failed.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - {path: statuses/ready.yaml, tool: kubectl, options: {namespace: shop, wait: true}}
  - {path: statuses/unready.yaml, tool: kubectl, options: {namespace: shop, wait: true}}
  - {path: statuses/worded.yaml, tool: kubectl, options: {namespace: shop, wait: true}}
steps:
  - write: kinds.yaml
    text: |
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
  - outside: [kubectl, apply, --server-side, -f, kinds.yaml]
  # Ready, or not waited for.
  - write: statuses/ready.yaml
    text: |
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
  - write: statuses/unready.yaml
    text: |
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
  # A row gives the causes of three objects.
  - write: statuses/worded.yaml
    text: |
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
  - outside: [kubectl, apply, --server-side, --namespace=shop, -f, statuses]
  - preview: recorded
  - deploy: recorded
    name: ready
    stack: statuses/ready.yaml
  - deploy: recorded
    name: unready
    stack: statuses/unready.yaml

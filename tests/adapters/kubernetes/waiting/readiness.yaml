# By kind, then by what is expected: the state, and behind a colon the cause. Each object is in generation 2.
apps/v1 Deployment:
  "ready": {spec: {replicas: 3}, status: {observedGeneration: 2, replicas: 3, updatedReplicas: 3, availableReplicas: 3}}
  "waiting: its controller has not seen this version yet":
    status: {observedGeneration: 1, replicas: 1, updatedReplicas: 1, availableReplicas: 1}
  "waiting: 0 of 3 pods ready, 3 old":
    {spec: {replicas: 3}, status: {observedGeneration: 2, replicas: 4, updatedReplicas: 1, availableReplicas: 3}}
  "waiting: 1 of 1 pod ready, 1 old":
    status: {observedGeneration: 2, replicas: 2, updatedReplicas: 1, availableReplicas: 2}
  "waiting: 1 of 1 pod ready, 2 too many":
    status: {observedGeneration: 2, replicas: 3, updatedReplicas: 3, availableReplicas: 3}
  "waiting: 0 of 1 pod ready": # ready, but not for minReadySeconds yet
    status: {observedGeneration: 2, replicas: 1, updatedReplicas: 1, readyReplicas: 1}
  "waiting: 0 of 1 pod ready (FailedCreate)":
    status: {observedGeneration: 2, conditions: [{type: ReplicaFailure, status: "True", reason: FailedCreate}]}
  "failed: 0 of 1 pod ready (ProgressDeadlineExceeded)":
    status: {observedGeneration: 2, conditions: [{type: Progressing, reason: ProgressDeadlineExceeded}]}
  "exempt: paused": {spec: {paused: true}}
  "exempt: scaled to 0": {spec: {replicas: 0}}
  "failed: it is being deleted": {metadata: {deletionTimestamp: now}, spec: {replicas: 0}}
apps/v1 StatefulSet:
  "ready": {status: {observedGeneration: 2, replicas: 1, updatedReplicas: 1, availableReplicas: 1}}
  "waiting: its controller has not seen this version yet": {status: {replicas: 0}}
  "waiting: 0 of 3 pods ready, 3 old":
    {spec: {replicas: 3}, status: {observedGeneration: 2, replicas: 3, availableReplicas: 3}}
  "waiting: 2 of 3 pods ready, 1 old":
    spec: {replicas: 3, updateStrategy: {rollingUpdate: {partition: 2}}}
    status: {observedGeneration: 2, replicas: 3, availableReplicas: 3}
  "exempt: its update strategy leaves old pods running":
    spec: {replicas: 3, updateStrategy: {rollingUpdate: {partition: 2}}}
    status: {observedGeneration: 2, replicas: 3, updatedReplicas: 1, availableReplicas: 3}
  "waiting: 1 of 2 pods ready":
    {spec: {replicas: 2, updateStrategy: {type: OnDelete}}, status: {observedGeneration: 2, replicas: 2, availableReplicas: 1}}
apps/v1 DaemonSet:
  "ready":
    status: {observedGeneration: 2, desiredNumberScheduled: 2, updatedNumberScheduled: 2, numberAvailable: 2}
  "waiting: its controller has not seen this version yet": {status: {desiredNumberScheduled: 0}}
  "exempt: no node is selected to run it": {status: {observedGeneration: 2, desiredNumberScheduled: 0}}
  "waiting: 0 of 2 pods ready, 2 old":
    status: {observedGeneration: 2, desiredNumberScheduled: 2, currentNumberScheduled: 2, numberAvailable: 2}
  "exempt: its update strategy leaves old pods running":
    spec: {updateStrategy: {type: OnDelete}}
    status: {observedGeneration: 2, desiredNumberScheduled: 2, currentNumberScheduled: 2, numberAvailable: 2}
apps/v1 ReplicaSet:
  "ready": {status: {observedGeneration: 2, replicas: 1, availableReplicas: 1}}
  "waiting: 0 of 1 pod ready": {status: {observedGeneration: 2, replicas: 1}}
batch/v1 Job:
  "ready": {metadata: {deletionTimestamp: now}, status: {conditions: [{type: Complete, status: "True"}]}}
  "waiting: 1 of 3 pods completed, 2 failed": {spec: {completions: 3}, status: {succeeded: 1, failed: 2}}
  "failed: it failed (DeadlineExceeded)":
    status: {conditions: [{type: FailureTarget, status: "True", reason: DeadlineExceeded}]}
  "exempt: suspended": {spec: {suspend: true}}
v1 Pod:
  "ready": {status: {phase: Succeeded, observedGeneration: 1}}
  "waiting: its controller has not seen this version yet":
    status: {phase: Running, observedGeneration: 1, conditions: [{type: Ready, status: "True"}]}
  "waiting: not ready (NotReady)": {status: {phase: Running}}
  "waiting: not ready (Unschedulable)":
    status: {phase: Pending, conditions: [{type: PodScheduled, status: "False", reason: Unschedulable}]}
  "waiting: not ready (CrashLoopBackOff)":
    status:
      initContainerStatuses: [{state: {terminated: {reason: Completed}}}, {state: {waiting: {reason: CrashLoopBackOff}}}]
      containerStatuses: [{state: {waiting: {reason: PodInitializing}}}]
  "failed: it failed (OOMKilled)": {status: {phase: Failed, containerStatuses: [{state: {terminated: {reason: OOMKilled}}}]}}
v1 PersistentVolumeClaim:
  "ready": {status: {phase: Bound}}
  "unbound: not bound to a volume": {status: {phase: Pending}}
  "waiting: not bound to a volume": {metadata: {annotations: {volume.kubernetes.io/selected-node: a}}}
  "failed: it has lost its volume": {status: {phase: Lost}}
v1 Service:
  "ready": {spec: {type: LoadBalancer}, status: {loadBalancer: {ingress: [{hostname: a.example.com}]}}}
  "waiting: its load balancer has no address": {spec: {type: LoadBalancer}, status: {loadBalancer: {}}}
apiextensions.k8s.io/v1 CustomResourceDefinition:
  "ready": {status: {conditions: [{type: Established, status: "True"}]}}
  "waiting: not served yet": {status: {conditions: null}}
example.com/v1 Deployment: # a custom kind, whatever its name
  "ready": {status: {conditions: [{type: Synced, status: Unknown}, {type: Ready, status: "True"}]}}
  "failed: Failed is True": {status: {conditions: [{type: Accepted, status: "True"}, {type: Failed, status: "True"}]}}
  "waiting: Degraded is True": {status: {conditions: [{type: Available, status: "True"}, {type: Degraded, status: "True"}]}}
  "waiting: Healthy is False": {status: {conditions: [{type: Available, status: "True"}, {type: Healthy, status: "False"}]}}
  "failed: Progressing is False (ProgressDeadlineExceeded)":
    status:
      observedGeneration: "2"
      conditions:
        - {type: Available, status: "True"}
        - {type: Healthy, status: "False"}
        - {type: Progressing, status: "False", reason: ProgressDeadlineExceeded}
example.com/v1 Done: # work that is over, and a complaint about an earlier version
  "ready":
    status:
      conditions:
        - {type: Available, status: "True", observedGeneration: 2}
        - {type: Progressing, status: "False", reason: ReconcileCompleted}
        - {type: Synced, status: "False", observedGeneration: 1}
kafka.strimzi.io/v1 Kafka: # has either Ready or NotReady
  "ready": {status: {observedGeneration: 2, conditions: [{type: Warning, status: "True"}, {type: Ready, status: "True"}]}}
  "waiting: NotReady is True (Creating)":
    status: {observedGeneration: 2, conditions: [{type: NotReady, status: "True", reason: Creating}]}
  "exempt: paused":
    metadata: {annotations: {strimzi.io/pause-reconciliation: "true"}}
    status: {observedGeneration: 1, conditions: [{type: ReconciliationPaused, status: "True"}]}
s3.aws.upbound.io/v1beta1 Bucket: # Crossplane
  "ready": {status: {conditions: [{type: Ready, status: "True"}, {type: Synced, status: "True", observedGeneration: 2}]}}
  "waiting: its controller has not seen this version yet":
    status: {conditions: [{type: Ready, status: "True"}, {type: Synced, status: "True", observedGeneration: 1}]}
  "waiting: Synced is False (ReconcileError)":
    status: {conditions: [{type: Ready, status: "True"}, {type: Synced, status: "False", reason: ReconcileError}]}
  "exempt: paused":
    metadata: {annotations: {crossplane.io/paused: "true"}}
    status: &paused {conditions: [{type: Ready, status: "True"}, {type: Synced, status: "False", reason: ReconcilePaused}]}
  "waiting: Synced is False (ReconcilePaused)": {status: *paused} # the deploy has just resumed it
pkg.crossplane.io/v1 Provider:
  "waiting: Installed is False": {status: {conditions: [{type: Healthy, status: "True"}, {type: Installed, status: "False"}]}}
cert-manager.io/v1 Certificate:
  "ready": # while it is renewed
    status: {conditions: [{type: Ready, status: "True", observedGeneration: 2}, {type: Issuing, status: "True"}]}
  "waiting: its controller has not seen this version yet":
    status:
      conditions: [{type: Ready, status: "True", observedGeneration: 1}, {type: Issuing, status: "True", observedGeneration: 2}]
kustomize.toolkit.fluxcd.io/v1 Kustomization:
  "waiting: Ready is False (BuildFailed)":
    status: {observedGeneration: 1, conditions: [{type: Ready, status: "False", reason: BuildFailed, observedGeneration: 2}]}
  "waiting: its controller has not seen this version yet": {status: {observedGeneration: -1}}
source.toolkit.fluxcd.io/v1 HelmRepository:
  "ready": {spec: {type: oci}}
  "silent: no condition says that it is ready": {spec: {type: default}}
argoproj.io/v1alpha1 Rollout:
  "ready": # the old pods are kept for a while
    status: {phase: Healthy, conditions: &updating [{type: Available, status: "True"}, {type: Healthy, status: "False"}]}
  "waiting: its controller has not seen this version yet": {status: {phase: Healthy, observedGeneration: "1"}}
  "waiting: its phase is Progressing": {status: {phase: Progressing, conditions: [{type: Available, status: "True"}]}}
  "waiting: its phase is Paused":
    spec: &canary {strategy: {canary: {steps: [{setWeight: 20}, {pause: {duration: 30s}}, {pause: {}}]}}}
    status: {phase: Paused, currentStepIndex: 1, conditions: *updating}
  "exempt: paused until someone promotes it": {spec: *canary, status: {phase: Paused, currentStepIndex: 2, conditions: *updating}}
  "failed: Progressing is False (RolloutAborted)":
    status: {phase: Degraded, conditions: [{type: Progressing, status: "False", reason: RolloutAborted}]}
  "failed: InvalidSpec is True":
    status: {phase: Degraded, conditions: [{type: Available, status: "True"}, {type: InvalidSpec, status: "True"}]}
argoproj.io/v1 Rollout:
  "exempt: paused until someone promotes it":
    {spec: {strategy: {blueGreen: {autoPromotionEnabled: false}}}, status: {phase: Paused}}
  "waiting: its phase is Paused": {spec: {strategy: {blueGreen: {autoPromotionSeconds: 30}}}, status: {phase: Paused}}
example.com/v1 Gear:
  "silent: no condition says that it is ready": {status: {conditions: [{type: Issuing, status: "True"}]}}
  "waiting: its controller has not seen this version yet":
    status: {observedGeneration: "1", conditions: [{type: Ready, status: "True"}]}
  "waiting: Reconciling is True (Progressing)":
    status: {conditions: [{type: Ready, status: "True"}, {type: Reconciling, status: "True", reason: Progressing}]}
  "waiting: Ready is False": # the Stalled is of an earlier version, and the reason is no plain word
    status:
      conditions:
        - {type: Ready, status: "False", reason: "password=hunter2"}
        - {type: Stalled, status: "True", observedGeneration: 1}
  "waiting: Available is Unknown": {status: {conditions: [{type: Available, status: hunter2}]}}
  "failed: Succeeded is False (Timeout)": {status: {conditions: [{type: Succeeded, status: "False", reason: Timeout}]}}
  "exempt: suspended": {spec: {suspend: true}, status: {conditions: [{type: Ready, status: "False"}]}}
example.com/v1 Odd:
  "silent: no condition says that it is ready": {spec: [1], status: {observedGeneration: 6f9d, conditions: [3, {type: []}]}}
  "waiting: Ready is Unknown": {status: {conditions: [{type: Ready, status: {}, reason: [A]}]}}

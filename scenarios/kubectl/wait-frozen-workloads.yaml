description: >-
  Built-in workloads, pods and claims in every state of a rollout. A policy keeps the controllers away from them, and
  the status that each manifest states is set by hand. The first look of the wait gives the words for each.
example: kubernetes-basic
repository: octo-org/shop
# They are in default, where the recorder does not wait for controllers.
stacks:
  - {path: rollouts.yaml, tool: kubectl, options: {namespace: default, wait: true}}
steps:
  - write: freeze.yaml
    text: |
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: no-controllers}
      spec:
        matchConstraints:
          namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: default}}
          resourceRules:
            - {apiGroups: [apps, batch], apiVersions: [v1], operations: ['*'], resources: ['*/*']}
            - apiGroups: ['']
              apiVersions: [v1]
              operations: ['*']
              resources: [events, pods, pods/status, persistentvolumeclaims, persistentvolumeclaims/status, replicationcontrollers/status]
        validations: [{expression: '!request.userInfo.username.startsWith("system:")'}]
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: no-controllers}
      spec: {policyName: no-controllers, validationActions: [Deny]}
  - write: kind.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: gears.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Gear, plural: gears}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
  - write: rollouts.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      # These three fail at the second look.
      - &deployment
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: made-anew}
        spec: &three
          replicas: 3
          selector: &selector {matchLabels: {app: frozen}}
          template: &template {metadata: {labels: {app: frozen}}, spec: {containers: [{name: main, image: 'web:1'}]}}
        status: {observedGeneration: 1, replicas: 3, updatedReplicas: 3, readyReplicas: 3, availableReplicas: 3}
      - {<<: *deployment, metadata: {name: rolled-back}}
      - <<: *deployment
        metadata: {name: past-deadline-again}
        status: &past-deadline
          observedGeneration: 1
          replicas: 1
          conditions: [{type: Progressing, status: 'False', reason: ProgressDeadlineExceeded, lastUpdateTime: '2020-01-01T00:00:00Z'}]
      # These three don't.
      - {<<: *deployment, metadata: {name: past-deadline-before}, status: *past-deadline}
      - {<<: *deployment, metadata: {name: restarted}}
      - <<: *deployment
        metadata: {name: respelled-limit-changed}
        spec:
          <<: *three
          template: {metadata: {labels: {app: frozen}}, spec: {containers: [{name: main, image: 'web:1', resources: {limits: {cpu: 1000m}}}]}}
      - {<<: *deployment, metadata: {name: changed-by-deploy}, spec: {<<: *three, minReadySeconds: 1}}
      - {<<: *deployment, metadata: {name: one-old-too}, status: {observedGeneration: 1, replicas: 4, updatedReplicas: 3, readyReplicas: 3, availableReplicas: 3}}
      - {<<: *deployment, metadata: {name: one-old-instead}, status: {observedGeneration: 1, replicas: 3, updatedReplicas: 2, readyReplicas: 3, availableReplicas: 3}}
      - {<<: *deployment, metadata: {name: too-many}, status: {observedGeneration: 1, replicas: 5, updatedReplicas: 5, readyReplicas: 5, availableReplicas: 5}}
      - {<<: *deployment, metadata: {name: unavailable}, status: {observedGeneration: 1, replicas: 3, updatedReplicas: 3, readyReplicas: 3, availableReplicas: 1}}
      - <<: *deployment
        metadata: {name: over-quota}
        status: {observedGeneration: 1, replicas: 2, conditions: [{type: ReplicaFailure, status: 'True', reason: FailedCreate}]}
      - &stateful
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: ready}
        spec: *three
        status: {observedGeneration: 1, replicas: 3, updatedReplicas: 3, readyReplicas: 3, availableReplicas: 3}
      - {<<: *stateful, metadata: {name: rolling}, status: {observedGeneration: 1, replicas: 3, updatedReplicas: 1, readyReplicas: 3, availableReplicas: 3}}
      - {<<: *stateful, metadata: {name: shrinking}, status: {observedGeneration: 1, replicas: 4, updatedReplicas: 3, readyReplicas: 4, availableReplicas: 4}}
      - {<<: *stateful, metadata: {name: unseen}, status: {replicas: 3, updateRevision: new}}
      - <<: *stateful
        metadata: {name: stuck}
        status: &stuck {observedGeneration: 1, replicas: 3, updatedReplicas: 1, readyReplicas: 2, availableReplicas: 2, updateRevision: new}
      - {<<: *stateful, metadata: {name: partition}, spec: {<<: *three, updateStrategy: {rollingUpdate: {partition: 1}}}, status: *stuck}
      - {<<: *stateful, metadata: {name: from-five}, spec: {<<: *three, ordinals: {start: 5}, updateStrategy: {rollingUpdate: {partition: 1}}}, status: *stuck}
      - {<<: *stateful, metadata: {name: on-delete}, spec: {<<: *three, updateStrategy: {type: OnDelete}}, status: *stuck}
      - &daemons
        apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: ready}
        spec: {selector: *selector, template: *template}
        status: &on-two-nodes {observedGeneration: 1, desiredNumberScheduled: 2, currentNumberScheduled: 2, updatedNumberScheduled: 2, numberAvailable: 2}
      - {<<: *daemons, metadata: {name: rolling}, status: {<<: *on-two-nodes, updatedNumberScheduled: 1}}
      - {<<: *daemons, metadata: {name: one-unscheduled}, status: {<<: *on-two-nodes, currentNumberScheduled: 1, numberAvailable: 1}}
      - {<<: *daemons, metadata: {name: unseen}, status: {}}
      - <<: *daemons
        metadata: {name: on-delete}
        spec: {selector: *selector, template: *template, updateStrategy: {type: OnDelete}}
        status: {<<: *on-two-nodes, updatedNumberScheduled: 0, numberAvailable: 1}
      - &replicas
        apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: ready}
        spec: *three
        status: {observedGeneration: 1, replicas: 3, readyReplicas: 3, availableReplicas: 3}
      - {<<: *replicas, metadata: {name: unseen}, status: {}}
      - {<<: *replicas, metadata: {name: shrinking}, status: {observedGeneration: 1, replicas: 4, readyReplicas: 4, availableReplicas: 4}}
      - <<: *replicas
        metadata: {name: over-quota}
        status: {observedGeneration: 1, replicas: 3, readyReplicas: 2, availableReplicas: 2, conditions: [{type: ReplicaFailure, status: 'True', reason: FailedCreate}]}
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: retrying}
        spec: {completions: 3, managedBy: example.com/nobody, template: {spec: {restartPolicy: Never, containers: [{name: main, image: 'job:1'}]}}}
        status: {succeeded: 1, failed: 2}
      - &pod
        apiVersion: v1
        kind: Pod
        metadata: {name: ready}
        spec: &unscheduled {schedulerName: nobody, automountServiceAccountToken: false, containers: [{name: main, image: 'pod:1'}]}
        status: {phase: Running, observedGeneration: 1, conditions: [{type: Ready, status: 'True'}]}
      - {<<: *pod, metadata: {name: changed-by-deploy}, spec: {<<: *unscheduled, activeDeadlineSeconds: 901}}
      - {<<: *pod, metadata: {name: succeeded-before-change}, spec: {<<: *unscheduled, activeDeadlineSeconds: 902}, status: {phase: Succeeded, observedGeneration: 1}}
      - {<<: *pod, metadata: {name: unschedulable}, status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable}]}}
      - <<: *pod
        metadata: {name: running-not-ready}
        spec: {<<: *unscheduled, volumes: [{name: data, persistentVolumeClaim: {claimName: of-a-running-pod}}]}
        status: {phase: Running, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable}]}
      - <<: *pod
        metadata: {name: initialised}
        spec: {<<: *unscheduled, volumes: [{name: data, persistentVolumeClaim: {claimName: of-a-pending-pod}}]}
        status:
          phase: Pending
          conditions: [{type: PodScheduled, status: 'True', reason: Scheduled}]
          initContainerStatuses: [{name: first, state: {terminated: {exitCode: 0, reason: Completed}}}, {name: second, state: {running: {}}}]
          containerStatuses: [{name: main, state: {waiting: {reason: PodInitializing}}}]
      - <<: *pod
        metadata: {name: init-killed}
        status:
          phase: Pending
          initContainerStatuses: [{name: first, state: {terminated: {exitCode: 137, reason: OOMKilled}}}]
          containerStatuses: [{name: main, state: {waiting: {reason: ContainerCreating}}}]
      - {<<: *pod, metadata: {name: reason-is-a-secret}, status: {phase: Running, reason: OpenSesame}}
      - &claim
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: of-a-pending-pod}
        spec: {storageClassName: '', accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      - {<<: *claim, metadata: {name: of-a-running-pod}}
      - {<<: *claim, metadata: {name: being-provisioned, annotations: {volume.kubernetes.io/selected-node: node}}}
      # An object without a namespace does not make the lines name namespaces.
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: cogs.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Cog, plural: cogs}
          versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
  # The pods of those workloads. The older ones sort last by name.
  - write: older-pods.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - &pod
        apiVersion: v1
        kind: Pod
        metadata: {name: unavailable-z, labels: {pod-template-hash: new}, ownerReferences: [&owner {apiVersion: apps/v1, kind: ReplicaSet, name: unavailable-new, uid: a}]}
        spec: {schedulerName: nobody, automountServiceAccountToken: false, containers: [{name: main, image: 'web:1'}]}
        status: {phase: Running, reason: OfTheOldestPod}
      - {<<: *pod, metadata: {name: stuck-9, labels: {controller-revision-hash: new}, ownerReferences: [{<<: *owner, kind: StatefulSet, name: stuck}]}}
  - write: pods.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - &pod
        apiVersion: v1
        kind: Pod
        metadata: {name: unavailable-a, labels: &new {pod-template-hash: new}, ownerReferences: [&owner {apiVersion: apps/v1, kind: ReplicaSet, name: unavailable-new, uid: a}]}
        spec: {schedulerName: nobody, automountServiceAccountToken: false, containers: [{name: main, image: 'web:1'}]}
        status: {phase: Running, containerStatuses: [{name: main, state: {waiting: {reason: CrashLoopBackOff}}}]}
      - {<<: *pod, metadata: {name: unavailable-b, labels: {pod-template-hash: old}, ownerReferences: [{<<: *owner, name: unavailable-old}]}, status: {reason: OfAnotherRevision}}
      - {<<: *pod, metadata: {name: unavailable-c, labels: *new, ownerReferences: [*owner]}, status: &up {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
      - {<<: *pod, metadata: {name: unavailable-d, labels: *new, ownerReferences: [*owner], finalizers: [example.com/hold]}, status: {reason: BeingDeleted}}
      # Neither owner is a ReplicaSet of the Deployment too-many.
      - {<<: *pod, metadata: {name: strange, labels: *new, ownerReferences: [{<<: *owner, name: too-many}, {<<: *owner, kind: StatefulSet, name: too-many-new, uid: b}]}}
      # Only an old pod that is not ready, and that the partition does not keep, blocks a StatefulSet.
      - {<<: *pod, metadata: {name: stuck-0, labels: &old {controller-revision-hash: old}, ownerReferences: [&stuck {<<: *owner, kind: StatefulSet, name: stuck}]}, status: *up}
      - {<<: *pod, metadata: {name: stuck-1, ownerReferences: [*stuck]}}
      - {<<: *pod, metadata: {name: stuck-2, labels: *old, ownerReferences: [*stuck]}}
      - {<<: *pod, metadata: {name: in-partition-0, labels: *old, ownerReferences: [{<<: *stuck, name: partition}]}}
      - {<<: *pod, metadata: {name: past-partition-1, labels: *old, ownerReferences: [{<<: *stuck, name: partition}]}}
      - {<<: *pod, metadata: {name: from-five-5, labels: *old, ownerReferences: [{<<: *stuck, name: from-five}]}}
      - <<: *pod
        metadata:
          name: no-ordinal
          labels: *old
          ownerReferences: [{<<: *stuck, name: on-delete}, {<<: *stuck, name: unseen, uid: b}, {<<: *stuck, name: rolling, uid: c}, {<<: *stuck, kind: Job, apiVersion: batch/v1, name: retrying, uid: d}]
  - outside: [kubectl, apply, --server-side, -f, freeze.yaml]
  - outside: [kubectl, apply, --server-side, -f, kind.yaml]
  - outside: [kubectl, apply, --server-side, --validate=false, -f, rollouts.yaml, -f, older-pods.yaml]
  - outside: [kubectl, apply, --server-side, --validate=false, -f, pods.yaml]
  - outside: [kubectl, apply, --server-side, --validate=false, --subresource=status, --field-manager=controller, --force-conflicts, -f, rollouts.yaml, -f, older-pods.yaml, -f, pods.yaml]
  - outside: [kubectl, delete, pod, unavailable-d, --wait=false]
  - write: by-colleague.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: apps/v1, kind: Deployment, metadata: {name: rolled-back}, spec: {template: {spec: {containers: [{name: main, image: 'web:0'}]}}}}
      - {apiVersion: apps/v1, kind: Deployment, metadata: {name: restarted}, spec: {replicas: 4, template: {metadata: {annotations: {restarted: now}}}}}
      - {apiVersion: apps/v1, kind: Deployment, metadata: {name: respelled-limit-changed}, spec: {template: {spec: {containers: [{name: main, resources: {limits: {cpu: 2}}}]}}}}
  - write: made-anew.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: made-anew}
      spec:
        selector: {matchLabels: {app: frozen}}
        template: {metadata: {labels: {app: frozen}}, spec: {containers: [{name: main, image: 'web:1'}]}}
  - {edit: rollouts.yaml, old: 'minReadySeconds: 1', new: 'minReadySeconds: 2'}
  - {edit: rollouts.yaml, old: 'activeDeadlineSeconds: 901', new: 'activeDeadlineSeconds: 801'}
  - {edit: rollouts.yaml, old: 'activeDeadlineSeconds: 902', new: 'activeDeadlineSeconds: 802'}
  - edit: rollouts.yaml
    old: "items:\n"
    new: "items:\n- {apiVersion: v1, kind: Secret, metadata: {name: password}, stringData: {password: OpenSesame}}\n"
  - deploy: recorded
    name: rollouts
    meanwhile:
      - outside: [kubectl, replace, --force, -f, made-anew.yaml]
        between_looks: true
      - outside: [kubectl, apply, --server-side, --validate=false, --force-conflicts, --field-manager=colleague, -f, by-colleague.yaml]
        between_looks: true
      - outside:
          - kubectl
          - patch
          - deployment/past-deadline-again
          - --subresource=status
          - '--patch={"status": {"conditions": [{"type": "Progressing", "lastUpdateTime": "2020-01-02T00:00:00Z"}]}}'
        between_looks: true
      - outside: [kubectl, delete, 'statefulsets,daemonsets,replicasets,jobs,pods', --all, --wait=false]
        between_looks: true
  # A row gives the causes of three objects, and the next step for the first.
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: ends/exempt.yaml, tool: kubectl, options: &options {namespace: default, wait: true}}
        - {path: ends/job-with-ttl.yaml, tool: kubectl, options: *options}
        - {path: ends/pod.yaml, tool: kubectl, options: *options}
        - {path: ends/deadline.yaml, tool: kubectl, options: *options}
        - {path: ends/deleted.yaml, tool: kubectl, options: *options}
  - write: ends/exempt.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - &stateful
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: partition-done}
        spec: &spec
          replicas: 3
          updateStrategy: {rollingUpdate: {partition: 1}}
          selector: &selector {matchLabels: {app: frozen}}
          template: &template {metadata: {labels: {app: frozen}}, spec: {containers: [{name: main, image: 'web:1'}]}}
        status: &status {observedGeneration: 1, replicas: 3, updatedReplicas: 2, readyReplicas: 3, availableReplicas: 3}
      - {<<: *stateful, metadata: {name: all-new}, status: {<<: *status, updatedReplicas: 3}}
      - {<<: *stateful, metadata: {name: all-old}, spec: {<<: *spec, updateStrategy: {type: OnDelete}}, status: {<<: *status, updatedReplicas: 0}}
      - &daemons
        apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: one-old}
        spec: {selector: *selector, template: *template, updateStrategy: {type: OnDelete}}
        status: &on-two-nodes {observedGeneration: 1, desiredNumberScheduled: 2, currentNumberScheduled: 2, updatedNumberScheduled: 1, numberAvailable: 2}
      - {<<: *daemons, metadata: {name: all-new}, status: {<<: *on-two-nodes, updatedNumberScheduled: 2}}
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: none-at-once}
        spec: {parallelism: 0, managedBy: example.com/nobody, template: {spec: {restartPolicy: Never, containers: [{name: main, image: 'job:1'}]}}}
      - &claim
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: unused}
        spec: {storageClassName: '', accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      - {<<: *claim, metadata: {name: bound}, status: {phase: Bound}}
  - write: ends/job-with-ttl.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: about-to-fail}
        spec: {ttlSecondsAfterFinished: 600, managedBy: example.com/nobody, template: {spec: {restartPolicy: Never, containers: [{name: main, image: 'job:1'}]}}}
        status: {conditions: [{type: FailureTarget, status: 'True', reason: PodFailurePolicy}]}
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: lost}
        spec: {storageClassName: '', accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        status: {phase: Lost}
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: wheels.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Gear, plural: wheels, singular: wheel, listKind: WheelList}
          versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
  - write: ends/pod.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata: {name: evicted}
      spec: {schedulerName: nobody, automountServiceAccountToken: false, containers: [{name: main, image: 'pod:1'}]}
      status: {phase: Failed, reason: Evicted}
  - write: ends/deadline.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: past-deadline}
      spec:
        selector: {matchLabels: {app: frozen}}
        template: {metadata: {labels: {app: frozen}}, spec: {containers: [{name: main, image: 'web:1'}]}}
      status:
        observedGeneration: 1
        conditions: [{type: Progressing, status: 'False', reason: ProgressDeadlineExceeded, lastUpdateTime: '2020-01-01T00:00:00Z'}]
  # Being deleted is a failure, unless a Job has ended.
  - write: ends/deleted.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - &job
        apiVersion: batch/v1
        kind: Job
        metadata: {name: deleted-running, finalizers: [example.com/hold]}
        spec: {managedBy: example.com/nobody, template: {spec: {restartPolicy: Never, containers: [{name: main, image: 'job:1'}]}}}
      - <<: *job
        metadata: {name: deleted-failed, finalizers: [example.com/hold]}
        status:
          startTime: '2020-01-01T00:00:00Z'
          conditions: [{type: FailureTarget, status: 'True', reason: Early}, {type: Failed, status: 'True', reason: DeadlineExceeded}]
      - <<: *job
        metadata: {name: deleted-complete, finalizers: [example.com/hold]}
        status:
          startTime: '2020-01-01T00:00:00Z'
          completionTime: '2020-01-01T00:00:00Z'
          conditions: [{type: SuccessCriteriaMet, status: 'True'}, {type: Complete, status: 'True'}]
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: deleted-bound}
        spec: {storageClassName: '', accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        status: {phase: Bound}
  - outside: [kubectl, apply, --server-side, --validate=false, -f, ends]
  - outside: [kubectl, apply, --server-side, --validate=false, --subresource=status, --field-manager=controller, --force-conflicts, -f, ends]
  - outside: [kubectl, delete, --wait=false, -f, ends/deleted.yaml]
  - deploy: recorded
    name: ends

format: 2
scenario: wait-frozen-workloads
description: Built-in workloads, pods and claims in every state of a rollout. A policy keeps the controllers away from them, and the status that each manifest states is set by hand. The first look of the wait gives the words for each.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.37.1, server: v1.37.2}
digest: sha256:c3f41ac1ce955aab7bac6cc517e7e11ade1c6cd9401c52f4bb98a5cfdecfa1ff
scenario_digest: sha256:1285ae9b65e1d10c710f2092faf16707
steps:
- deploy: rollouts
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
    by-colleague.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: apps/v1, kind: Deployment, metadata: {name: rolled-back}, spec: {template: {spec: {containers: [{name: main, image: 'web:0'}]}}}}
      - {apiVersion: apps/v1, kind: Deployment, metadata: {name: restarted}, spec: {replicas: 4, template: {metadata: {annotations: {restarted: now}}}}}
      - {apiVersion: apps/v1, kind: Deployment, metadata: {name: respelled-limit-changed}, spec: {template: {spec: {containers: [{name: main, resources: {limits: {cpu: 2}}}]}}}}
    freeze.yaml: |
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
    kind.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: gears.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Gear, plural: gears}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
    made-anew.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: made-anew}
      spec:
        selector: {matchLabels: {app: frozen}}
        template: {metadata: {labels: {app: frozen}}, spec: {containers: [{name: main, image: 'web:1'}]}}
    older-pods.yaml: |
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
    pods.yaml: |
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
    rollouts.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Secret, metadata: {name: password}, stringData: {password: OpenSesame}}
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
      - {<<: *deployment, metadata: {name: changed-by-deploy}, spec: {<<: *three, minReadySeconds: 2}}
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
      - {<<: *pod, metadata: {name: changed-by-deploy}, spec: {<<: *unscheduled, activeDeadlineSeconds: 801}}
      - {<<: *pod, metadata: {name: succeeded-before-change}, spec: {<<: *unscheduled, activeDeadlineSeconds: 802}, status: {phase: Succeeded, observedGeneration: 1}}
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
    sluiceway.yaml: |
      stacks:
      - path: rollouts.yaml
        tool: kubectl
        options:
          namespace: default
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
  - run: kubectl diff --server-side --namespace=default -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.default.changed-by-deploy <tmp>/MERGED-2/apps.v1.Deployment.default.changed-by-deploy
      --- <tmp>/LIVE-1/apps.v1.Deployment.default.changed-by-deploy
      +++ <tmp>/MERGED-2/apps.v1.Deployment.default.changed-by-deploy
      @@ -1,45 +1,45 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         creationTimestamp: "<time-step-8>"
      -  generation: 1
      +  generation: 2
         name: changed-by-deploy
         namespace: default
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
       spec:
      -  minReadySeconds: 1
      +  minReadySeconds: 2
         progressDeadlineSeconds: 600
         replicas: 3
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: frozen
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: frozen
           spec:
             containers:
             - image: web:1
               imagePullPolicy: IfNotPresent
               name: main
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
       status:
         availableReplicas: 3
         observedGeneration: 1
         readyReplicas: 3
         replicas: 3
         updatedReplicas: 3
      diff -N -U1000000 <tmp>/LIVE-1/v1.Pod.default.changed-by-deploy <tmp>/MERGED-2/v1.Pod.default.changed-by-deploy
      --- <tmp>/LIVE-1/v1.Pod.default.changed-by-deploy
      +++ <tmp>/MERGED-2/v1.Pod.default.changed-by-deploy
      @@ -1,47 +1,47 @@
       apiVersion: v1
       kind: Pod
       metadata:
         creationTimestamp: "<time-step-8>"
      -  generation: 1
      +  generation: 2
         name: changed-by-deploy
         namespace: default
         resourceVersion: "<resource-version-2>"
         uid: <uid-2>
       spec:
      -  activeDeadlineSeconds: 901
      +  activeDeadlineSeconds: 801
         automountServiceAccountToken: false
         containers:
         - image: pod:1
           imagePullPolicy: IfNotPresent
           name: main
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
         conditions:
         - lastProbeTime: null
           lastTransitionTime: null
           status: "True"
           type: Ready
         observedGeneration: 1
         phase: Running
         qosClass: BestEffort
      diff -N -U1000000 <tmp>/LIVE-1/v1.Pod.default.succeeded-before-change <tmp>/MERGED-2/v1.Pod.default.succeeded-before-change
      --- <tmp>/LIVE-1/v1.Pod.default.succeeded-before-change
      +++ <tmp>/MERGED-2/v1.Pod.default.succeeded-before-change
      @@ -1,42 +1,42 @@
       apiVersion: v1
       kind: Pod
       metadata:
         creationTimestamp: "<time-step-8>"
      -  generation: 1
      +  generation: 2
         name: succeeded-before-change
         namespace: default
         resourceVersion: "<resource-version-3>"
         uid: <uid-3>
       spec:
      -  activeDeadlineSeconds: 902
      +  activeDeadlineSeconds: 802
         automountServiceAccountToken: false
         containers:
         - image: pod:1
           imagePullPolicy: IfNotPresent
           name: main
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
         observedGeneration: 1
         phase: Succeeded
         qosClass: BestEffort
      diff -N -U1000000 <tmp>/LIVE-1/v1.Secret.default.password <tmp>/MERGED-2/v1.Secret.default.password
      --- <tmp>/LIVE-1/v1.Secret.default.password
      +++ <tmp>/MERGED-2/v1.Secret.default.password
      @@ -1 +1,10 @@
      -null
      +apiVersion: v1
      +data:
      +  password: '***'
      +kind: Secret
      +metadata:
      +  creationTimestamp: "<time-step-18>"
      +  name: password
      +  namespace: default
      +  uid: <uid-4>
      +type: Opaque
  - run: kubectl get --namespace=default --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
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
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:availableReplicas": {},
                                      "f:observedGeneration": {},
                                      "f:readyReplicas": {},
                                      "f:replicas": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "made-anew",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-5>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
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
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:availableReplicas": {},
                                      "f:observedGeneration": {},
                                      "f:readyReplicas": {},
                                      "f:replicas": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "rolled-back",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-6>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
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
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:conditions": {
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastUpdateTime": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {},
                                      "f:replicas": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "past-deadline-again",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-7>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "lastTransitionTime": null,
                              "lastUpdateTime": "2020-01-01T00:00:00Z",
                              "reason": "ProgressDeadlineExceeded",
                              "status": "False",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 1,
                      "replicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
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
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:conditions": {
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastUpdateTime": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {},
                                      "f:replicas": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "past-deadline-before",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-8>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "lastTransitionTime": null,
                              "lastUpdateTime": "2020-01-01T00:00:00Z",
                              "reason": "ProgressDeadlineExceeded",
                              "status": "False",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 1,
                      "replicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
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
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:availableReplicas": {},
                                      "f:observedGeneration": {},
                                      "f:readyReplicas": {},
                                      "f:replicas": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "restarted",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-9>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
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
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:resources": {
                                                          "f:limits": {
                                                              "f:cpu": {}
                                                          }
                                                      }
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:availableReplicas": {},
                                      "f:observedGeneration": {},
                                      "f:readyReplicas": {},
                                      "f:replicas": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "respelled-limit-changed",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-10>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
                                      "resources": {
                                          "limits": {
                                              "cpu": "1"
                                          }
                                      },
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:minReadySeconds": {},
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
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:availableReplicas": {},
                                      "f:observedGeneration": {},
                                      "f:readyReplicas": {},
                                      "f:replicas": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "changed-by-deploy",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  },
                  "spec": {
                      "minReadySeconds": 1,
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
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
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:availableReplicas": {},
                                      "f:observedGeneration": {},
                                      "f:readyReplicas": {},
                                      "f:replicas": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "one-old-too",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-11>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 4,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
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
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:availableReplicas": {},
                                      "f:observedGeneration": {},
                                      "f:readyReplicas": {},
                                      "f:replicas": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "one-old-instead",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-12>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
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
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:availableReplicas": {},
                                      "f:observedGeneration": {},
                                      "f:readyReplicas": {},
                                      "f:replicas": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "too-many",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-13>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 5,
                      "observedGeneration": 1,
                      "readyReplicas": 5,
                      "replicas": 5,
                      "updatedReplicas": 5
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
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
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:availableReplicas": {},
                                      "f:observedGeneration": {},
                                      "f:readyReplicas": {},
                                      "f:replicas": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "unavailable",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-14>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 1,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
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
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:conditions": {
                                          "k:{\"type\":\"ReplicaFailure\"}": {
                                              ".": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {},
                                      "f:replicas": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "over-quota",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-15>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "lastTransitionTime": null,
                              "lastUpdateTime": null,
                              "reason": "FailedCreate",
                              "status": "True",
                              "type": "ReplicaFailure"
                          }
                      ],
                      "observedGeneration": 1,
                      "replicas": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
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
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:availableReplicas": {},
                                      "f:observedGeneration": {},
                                      "f:readyReplicas": {},
                                      "f:replicas": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "ready",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-16>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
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
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:availableReplicas": {},
                                      "f:observedGeneration": {},
                                      "f:readyReplicas": {},
                                      "f:replicas": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "rolling",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-17>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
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
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:availableReplicas": {},
                                      "f:observedGeneration": {},
                                      "f:readyReplicas": {},
                                      "f:replicas": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "shrinking",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-18>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 4,
                      "observedGeneration": 1,
                      "readyReplicas": 4,
                      "replicas": 4,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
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
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:replicas": {},
                                      "f:updateRevision": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "unseen",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-19>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "replicas": 3,
                      "updateRevision": "new"
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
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
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:availableReplicas": {},
                                      "f:observedGeneration": {},
                                      "f:readyReplicas": {},
                                      "f:replicas": {},
                                      "f:updateRevision": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "stuck",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-20>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 2,
                      "observedGeneration": 1,
                      "readyReplicas": 2,
                      "replicas": 3,
                      "updateRevision": "new",
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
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
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      },
                                      "f:updateStrategy": {
                                          "f:rollingUpdate": {
                                              "f:partition": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:availableReplicas": {},
                                      "f:observedGeneration": {},
                                      "f:readyReplicas": {},
                                      "f:replicas": {},
                                      "f:updateRevision": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "partition",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-21>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "partition": 1
                          },
                          "type": "RollingUpdate"
                      }
                  },
                  "status": {
                      "availableReplicas": 2,
                      "observedGeneration": 1,
                      "readyReplicas": 2,
                      "replicas": 3,
                      "updateRevision": "new",
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:ordinals": {
                                          "f:start": {}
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
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      },
                                      "f:updateStrategy": {
                                          "f:rollingUpdate": {
                                              "f:partition": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:availableReplicas": {},
                                      "f:observedGeneration": {},
                                      "f:readyReplicas": {},
                                      "f:replicas": {},
                                      "f:updateRevision": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "from-five",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-22>"
                  },
                  "spec": {
                      "ordinals": {
                          "start": 5
                      },
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "partition": 1
                          },
                          "type": "RollingUpdate"
                      }
                  },
                  "status": {
                      "availableReplicas": 2,
                      "observedGeneration": 1,
                      "readyReplicas": 2,
                      "replicas": 3,
                      "updateRevision": "new",
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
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
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      },
                                      "f:updateStrategy": {
                                          "f:type": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:availableReplicas": {},
                                      "f:observedGeneration": {},
                                      "f:readyReplicas": {},
                                      "f:replicas": {},
                                      "f:updateRevision": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "on-delete",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-23>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                          "type": "OnDelete"
                      }
                  },
                  "status": {
                      "availableReplicas": 2,
                      "observedGeneration": 1,
                      "readyReplicas": 2,
                      "replicas": 3,
                      "updateRevision": "new",
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "DaemonSet",
                  "metadata": {
                      "annotations": {
                          "deprecated.daemonset.template.generation": "1"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:currentNumberScheduled": {},
                                      "f:desiredNumberScheduled": {},
                                      "f:numberAvailable": {},
                                      "f:observedGeneration": {},
                                      "f:updatedNumberScheduled": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "ready",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-24>"
                  },
                  "spec": {
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "maxSurge": 0,
                              "maxUnavailable": 1
                          },
                          "type": "RollingUpdate"
                      }
                  },
                  "status": {
                      "currentNumberScheduled": 2,
                      "desiredNumberScheduled": 2,
                      "numberAvailable": 2,
                      "numberMisscheduled": 0,
                      "numberReady": 0,
                      "observedGeneration": 1,
                      "updatedNumberScheduled": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "DaemonSet",
                  "metadata": {
                      "annotations": {
                          "deprecated.daemonset.template.generation": "1"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:currentNumberScheduled": {},
                                      "f:desiredNumberScheduled": {},
                                      "f:numberAvailable": {},
                                      "f:observedGeneration": {},
                                      "f:updatedNumberScheduled": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "rolling",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-25>"
                  },
                  "spec": {
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "maxSurge": 0,
                              "maxUnavailable": 1
                          },
                          "type": "RollingUpdate"
                      }
                  },
                  "status": {
                      "currentNumberScheduled": 2,
                      "desiredNumberScheduled": 2,
                      "numberAvailable": 2,
                      "numberMisscheduled": 0,
                      "numberReady": 0,
                      "observedGeneration": 1,
                      "updatedNumberScheduled": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "DaemonSet",
                  "metadata": {
                      "annotations": {
                          "deprecated.daemonset.template.generation": "1"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:currentNumberScheduled": {},
                                      "f:desiredNumberScheduled": {},
                                      "f:numberAvailable": {},
                                      "f:observedGeneration": {},
                                      "f:updatedNumberScheduled": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "one-unscheduled",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-25>",
                      "uid": "<uid-26>"
                  },
                  "spec": {
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "maxSurge": 0,
                              "maxUnavailable": 1
                          },
                          "type": "RollingUpdate"
                      }
                  },
                  "status": {
                      "currentNumberScheduled": 1,
                      "desiredNumberScheduled": 2,
                      "numberAvailable": 1,
                      "numberMisscheduled": 0,
                      "numberReady": 0,
                      "observedGeneration": 1,
                      "updatedNumberScheduled": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "DaemonSet",
                  "metadata": {
                      "annotations": {
                          "deprecated.daemonset.template.generation": "1"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {}
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-8>"
                          }
                      ],
                      "name": "unseen",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-26>",
                      "uid": "<uid-27>"
                  },
                  "spec": {
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "numberReady": 0
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "DaemonSet",
                  "metadata": {
                      "annotations": {
                          "deprecated.daemonset.template.generation": "1"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      },
                                      "f:updateStrategy": {
                                          "f:type": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:currentNumberScheduled": {},
                                      "f:desiredNumberScheduled": {},
                                      "f:numberAvailable": {},
                                      "f:observedGeneration": {},
                                      "f:updatedNumberScheduled": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "on-delete",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-27>",
                      "uid": "<uid-28>"
                  },
                  "spec": {
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                          "type": "OnDelete"
                      }
                  },
                  "status": {
                      "currentNumberScheduled": 2,
                      "desiredNumberScheduled": 2,
                      "numberAvailable": 1,
                      "numberMisscheduled": 0,
                      "numberReady": 0,
                      "observedGeneration": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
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
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:availableReplicas": {},
                                      "f:observedGeneration": {},
                                      "f:readyReplicas": {},
                                      "f:replicas": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "ready",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-28>",
                      "uid": "<uid-29>"
                  },
                  "spec": {
                      "replicas": 3,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {}
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status"
                          },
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
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-8>"
                          }
                      ],
                      "name": "unseen",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-30>"
                  },
                  "spec": {
                      "replicas": 3,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "replicas": 0
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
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
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:availableReplicas": {},
                                      "f:observedGeneration": {},
                                      "f:readyReplicas": {},
                                      "f:replicas": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "shrinking",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-30>",
                      "uid": "<uid-31>"
                  },
                  "spec": {
                      "replicas": 3,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 4,
                      "observedGeneration": 1,
                      "readyReplicas": 4,
                      "replicas": 4
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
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
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:availableReplicas": {},
                                      "f:conditions": {
                                          "k:{\"type\":\"ReplicaFailure\"}": {
                                              ".": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {},
                                      "f:readyReplicas": {},
                                      "f:replicas": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "over-quota",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-31>",
                      "uid": "<uid-32>"
                  },
                  "spec": {
                      "replicas": 3,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 2,
                      "conditions": [
                          {
                              "lastTransitionTime": null,
                              "reason": "FailedCreate",
                              "status": "True",
                              "type": "ReplicaFailure"
                          }
                      ],
                      "observedGeneration": 1,
                      "readyReplicas": 2,
                      "replicas": 3
                  }
              },
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-33>",
                          "batch.kubernetes.io/job-name": "retrying",
                          "controller-uid": "<uid-33>",
                          "job-name": "retrying"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:completions": {},
                                      "f:managedBy": {},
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
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:failed": {},
                                      "f:succeeded": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "retrying",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-32>",
                      "uid": "<uid-33>"
                  },
                  "spec": {
                      "backoffLimit": 6,
                      "completionMode": "NonIndexed",
                      "completions": 3,
                      "managedBy": "example.com/nobody",
                      "manualSelector": false,
                      "parallelism": 1,
                      "podReplacementPolicy": "TerminatingOrFailed",
                      "selector": {
                          "matchLabels": {
                              "batch.kubernetes.io/controller-uid": "<uid-33>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-33>",
                                  "batch.kubernetes.io/job-name": "retrying",
                                  "controller-uid": "<uid-33>",
                                  "job-name": "retrying"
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
                      "failed": 2,
                      "succeeded": 1
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:automountServiceAccountToken": {},
                                      "f:containers": {
                                          "k:{\"name\":\"main\"}": {
                                              ".": {},
                                              "f:image": {},
                                              "f:name": {}
                                          }
                                      },
                                      "f:schedulerName": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:conditions": {
                                          "k:{\"type\":\"Ready\"}": {
                                              ".": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {},
                                      "f:phase": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "ready",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-33>",
                      "uid": "<uid-34>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "status": "True",
                              "type": "Ready"
                          }
                      ],
                      "observedGeneration": 1,
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:activeDeadlineSeconds": {},
                                      "f:automountServiceAccountToken": {},
                                      "f:containers": {
                                          "k:{\"name\":\"main\"}": {
                                              ".": {},
                                              "f:image": {},
                                              "f:name": {}
                                          }
                                      },
                                      "f:schedulerName": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:conditions": {
                                          "k:{\"type\":\"Ready\"}": {
                                              ".": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {},
                                      "f:phase": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "changed-by-deploy",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "spec": {
                      "activeDeadlineSeconds": 901,
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "status": "True",
                              "type": "Ready"
                          }
                      ],
                      "observedGeneration": 1,
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:activeDeadlineSeconds": {},
                                      "f:automountServiceAccountToken": {},
                                      "f:containers": {
                                          "k:{\"name\":\"main\"}": {
                                              ".": {},
                                              "f:image": {},
                                              "f:name": {}
                                          }
                                      },
                                      "f:schedulerName": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:observedGeneration": {},
                                      "f:phase": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "succeeded-before-change",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  },
                  "spec": {
                      "activeDeadlineSeconds": 902,
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "observedGeneration": 1,
                      "phase": "Succeeded",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:automountServiceAccountToken": {},
                                      "f:containers": {
                                          "k:{\"name\":\"main\"}": {
                                              ".": {},
                                              "f:image": {},
                                              "f:name": {}
                                          }
                                      },
                                      "f:schedulerName": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:conditions": {
                                          "k:{\"type\":\"PodScheduled\"}": {
                                              ".": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:phase": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "unschedulable",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-34>",
                      "uid": "<uid-35>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "reason": "Unschedulable",
                              "status": "False",
                              "type": "PodScheduled"
                          }
                      ],
                      "phase": "Pending",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:automountServiceAccountToken": {},
                                      "f:containers": {
                                          "k:{\"name\":\"main\"}": {
                                              ".": {},
                                              "f:image": {},
                                              "f:name": {}
                                          }
                                      },
                                      "f:schedulerName": {},
                                      "f:volumes": {
                                          "k:{\"name\":\"data\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:persistentVolumeClaim": {
                                                  "f:claimName": {}
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:conditions": {
                                          "k:{\"type\":\"PodScheduled\"}": {
                                              ".": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:phase": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "running-not-ready",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-35>",
                      "uid": "<uid-36>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      ],
                      "volumes": [
                          {
                              "name": "data",
                              "persistentVolumeClaim": {
                                  "claimName": "of-a-running-pod"
                              }
                          }
                      ]
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "reason": "Unschedulable",
                              "status": "False",
                              "type": "PodScheduled"
                          }
                      ],
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:automountServiceAccountToken": {},
                                      "f:containers": {
                                          "k:{\"name\":\"main\"}": {
                                              ".": {},
                                              "f:image": {},
                                              "f:name": {}
                                          }
                                      },
                                      "f:schedulerName": {},
                                      "f:volumes": {
                                          "k:{\"name\":\"data\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:persistentVolumeClaim": {
                                                  "f:claimName": {}
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:conditions": {
                                          "k:{\"type\":\"PodScheduled\"}": {
                                              ".": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:containerStatuses": {},
                                      "f:initContainerStatuses": {},
                                      "f:phase": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "initialised",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-36>",
                      "uid": "<uid-37>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      ],
                      "volumes": [
                          {
                              "name": "data",
                              "persistentVolumeClaim": {
                                  "claimName": "of-a-pending-pod"
                              }
                          }
                      ]
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "reason": "Scheduled",
                              "status": "True",
                              "type": "PodScheduled"
                          }
                      ],
                      "containerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "main",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "waiting": {
                                      "reason": "PodInitializing"
                                  }
                              }
                          }
                      ],
                      "initContainerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "first",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "terminated": {
                                      "exitCode": 0,
                                      "finishedAt": null,
                                      "reason": "Completed",
                                      "startedAt": null
                                  }
                              }
                          },
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "second",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "running": {
                                      "startedAt": null
                                  }
                              }
                          }
                      ],
                      "phase": "Pending",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:automountServiceAccountToken": {},
                                      "f:containers": {
                                          "k:{\"name\":\"main\"}": {
                                              ".": {},
                                              "f:image": {},
                                              "f:name": {}
                                          }
                                      },
                                      "f:schedulerName": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:containerStatuses": {},
                                      "f:initContainerStatuses": {},
                                      "f:phase": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "init-killed",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-37>",
                      "uid": "<uid-38>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "containerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "main",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "waiting": {
                                      "reason": "ContainerCreating"
                                  }
                              }
                          }
                      ],
                      "initContainerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "first",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "terminated": {
                                      "exitCode": 137,
                                      "finishedAt": null,
                                      "reason": "OOMKilled",
                                      "startedAt": null
                                  }
                              }
                          }
                      ],
                      "phase": "Pending",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:automountServiceAccountToken": {},
                                      "f:containers": {
                                          "k:{\"name\":\"main\"}": {
                                              ".": {},
                                              "f:image": {},
                                              "f:name": {}
                                          }
                                      },
                                      "f:schedulerName": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:phase": {},
                                      "f:reason": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "reason-is-a-secret",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-38>",
                      "uid": "<uid-39>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "phase": "Running",
                      "qosClass": "BestEffort",
                      "reason": "OpenSesame"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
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
                              "time": "<time-step-8>"
                          }
                      ],
                      "name": "of-a-pending-pod",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-39>",
                      "uid": "<uid-40>"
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
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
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
                              "time": "<time-step-8>"
                          }
                      ],
                      "name": "of-a-running-pod",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-40>",
                      "uid": "<uid-41>"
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
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "annotations": {
                          "volume.kubernetes.io/selected-node": "node"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:volume.kubernetes.io/selected-node": {}
                                      }
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:volume.kubernetes.io/selected-node": {}
                                      }
                                  },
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
                              "time": "<time-step-8>"
                          }
                      ],
                      "name": "being-provisioned",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-41>",
                      "uid": "<uid-42>"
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
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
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
                              "time": "<time-step-8>"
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
                              "time": "<time-step-8>"
                          }
                      ],
                      "name": "cogs.example.com",
                      "resourceVersion": "<resource-version-42>",
                      "uid": "<uid-43>"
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
                              "name": "v1",
                              "schema": {
                                  "openAPIV3Schema": {
                                      "type": "object"
                                  }
                              },
                              "served": true,
                              "storage": true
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
                              "lastTransitionTime": "<time-step-8>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-8>",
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
                      "resourceVersion": "<resource-version-43>",
                      "uid": "<uid-44>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side --namespace=default -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      secret/password serverside-applied
      deployment.apps/made-anew serverside-applied
      deployment.apps/rolled-back serverside-applied
      deployment.apps/past-deadline-again serverside-applied
      deployment.apps/past-deadline-before serverside-applied
      deployment.apps/restarted serverside-applied
      deployment.apps/respelled-limit-changed serverside-applied
      deployment.apps/changed-by-deploy serverside-applied
      deployment.apps/one-old-too serverside-applied
      deployment.apps/one-old-instead serverside-applied
      deployment.apps/too-many serverside-applied
      deployment.apps/unavailable serverside-applied
      deployment.apps/over-quota serverside-applied
      statefulset.apps/ready serverside-applied
      statefulset.apps/rolling serverside-applied
      statefulset.apps/shrinking serverside-applied
      statefulset.apps/unseen serverside-applied
      statefulset.apps/stuck serverside-applied
      statefulset.apps/partition serverside-applied
      statefulset.apps/from-five serverside-applied
      statefulset.apps/on-delete serverside-applied
      daemonset.apps/ready serverside-applied
      daemonset.apps/rolling serverside-applied
      daemonset.apps/one-unscheduled serverside-applied
      daemonset.apps/unseen serverside-applied
      daemonset.apps/on-delete serverside-applied
      replicaset.apps/ready serverside-applied
      replicaset.apps/unseen serverside-applied
      replicaset.apps/shrinking serverside-applied
      replicaset.apps/over-quota serverside-applied
      job.batch/retrying serverside-applied
      pod/ready serverside-applied
      pod/changed-by-deploy serverside-applied
      pod/succeeded-before-change serverside-applied
      pod/unschedulable serverside-applied
      pod/running-not-ready serverside-applied
      pod/initialised serverside-applied
      pod/init-killed serverside-applied
      pod/reason-is-a-secret serverside-applied
      persistentvolumeclaim/of-a-pending-pod serverside-applied
      persistentvolumeclaim/of-a-running-pod serverside-applied
      persistentvolumeclaim/being-provisioned serverside-applied
      customresourcedefinition.apiextensions.k8s.io/cogs.example.com serverside-applied
  - run: kubectl get CustomResourceDefinition.v1.apiextensions.k8s.io --all-namespaces --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "cogs.example.com",
                      "resourceVersion": "<resource-version-42>",
                      "uid": "<uid-43>"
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
                              "name": "v1",
                              "schema": {
                                  "openAPIV3Schema": {
                                      "type": "object"
                                  }
                              },
                              "served": true,
                              "storage": true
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
                              "lastTransitionTime": "<time-step-8>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-8>",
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
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "name": "gears.example.com",
                      "resourceVersion": "<resource-version-44>",
                      "uid": "<uid-45>"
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
                              "lastTransitionTime": "<time-step-7>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-7>",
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
  - run: kubectl get Deployment.v1.apps,StatefulSet.v1.apps,DaemonSet.v1.apps,ReplicaSet.v1.apps,Job.v1.batch,Pod.v1.,PersistentVolumeClaim.v1. --namespace=default --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 2,
                      "name": "changed-by-deploy",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-45>",
                      "uid": "<uid-1>"
                  },
                  "spec": {
                      "minReadySeconds": 2,
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "made-anew",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-5>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "one-old-instead",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-12>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "one-old-too",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-11>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 4,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "over-quota",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-15>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "lastTransitionTime": null,
                              "lastUpdateTime": null,
                              "reason": "FailedCreate",
                              "status": "True",
                              "type": "ReplicaFailure"
                          }
                      ],
                      "observedGeneration": 1,
                      "replicas": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "past-deadline-again",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-7>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "lastTransitionTime": null,
                              "lastUpdateTime": "2020-01-01T00:00:00Z",
                              "reason": "ProgressDeadlineExceeded",
                              "status": "False",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 1,
                      "replicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "past-deadline-before",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-8>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "lastTransitionTime": null,
                              "lastUpdateTime": "2020-01-01T00:00:00Z",
                              "reason": "ProgressDeadlineExceeded",
                              "status": "False",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 1,
                      "replicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "respelled-limit-changed",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-46>",
                      "uid": "<uid-10>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
                                      "resources": {
                                          "limits": {
                                              "cpu": "1"
                                          }
                                      },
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "restarted",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-9>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "rolled-back",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-6>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "too-many",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-13>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 5,
                      "observedGeneration": 1,
                      "readyReplicas": 5,
                      "replicas": 5,
                      "updatedReplicas": 5
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "unavailable",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-14>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 1,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "from-five",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-22>"
                  },
                  "spec": {
                      "ordinals": {
                          "start": 5
                      },
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "partition": 1
                          },
                          "type": "RollingUpdate"
                      }
                  },
                  "status": {
                      "availableReplicas": 2,
                      "observedGeneration": 1,
                      "readyReplicas": 2,
                      "replicas": 3,
                      "updateRevision": "new",
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "on-delete",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-23>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                          "type": "OnDelete"
                      }
                  },
                  "status": {
                      "availableReplicas": 2,
                      "observedGeneration": 1,
                      "readyReplicas": 2,
                      "replicas": 3,
                      "updateRevision": "new",
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "partition",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-21>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "partition": 1
                          },
                          "type": "RollingUpdate"
                      }
                  },
                  "status": {
                      "availableReplicas": 2,
                      "observedGeneration": 1,
                      "readyReplicas": 2,
                      "replicas": 3,
                      "updateRevision": "new",
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "ready",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-16>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "rolling",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-17>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "shrinking",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-18>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 4,
                      "observedGeneration": 1,
                      "readyReplicas": 4,
                      "replicas": 4,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "stuck",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-20>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 2,
                      "observedGeneration": 1,
                      "readyReplicas": 2,
                      "replicas": 3,
                      "updateRevision": "new",
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "unseen",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-19>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "replicas": 3,
                      "updateRevision": "new"
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "DaemonSet",
                  "metadata": {
                      "annotations": {
                          "deprecated.daemonset.template.generation": "1"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "on-delete",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-47>",
                      "uid": "<uid-28>"
                  },
                  "spec": {
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                          "type": "OnDelete"
                      }
                  },
                  "status": {
                      "currentNumberScheduled": 2,
                      "desiredNumberScheduled": 2,
                      "numberAvailable": 1,
                      "numberMisscheduled": 0,
                      "numberReady": 0,
                      "observedGeneration": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "DaemonSet",
                  "metadata": {
                      "annotations": {
                          "deprecated.daemonset.template.generation": "1"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "one-unscheduled",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-25>",
                      "uid": "<uid-26>"
                  },
                  "spec": {
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "maxSurge": 0,
                              "maxUnavailable": 1
                          },
                          "type": "RollingUpdate"
                      }
                  },
                  "status": {
                      "currentNumberScheduled": 1,
                      "desiredNumberScheduled": 2,
                      "numberAvailable": 1,
                      "numberMisscheduled": 0,
                      "numberReady": 0,
                      "observedGeneration": 1,
                      "updatedNumberScheduled": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "DaemonSet",
                  "metadata": {
                      "annotations": {
                          "deprecated.daemonset.template.generation": "1"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "ready",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-24>"
                  },
                  "spec": {
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "maxSurge": 0,
                              "maxUnavailable": 1
                          },
                          "type": "RollingUpdate"
                      }
                  },
                  "status": {
                      "currentNumberScheduled": 2,
                      "desiredNumberScheduled": 2,
                      "numberAvailable": 2,
                      "numberMisscheduled": 0,
                      "numberReady": 0,
                      "observedGeneration": 1,
                      "updatedNumberScheduled": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "DaemonSet",
                  "metadata": {
                      "annotations": {
                          "deprecated.daemonset.template.generation": "1"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "rolling",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-25>"
                  },
                  "spec": {
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "maxSurge": 0,
                              "maxUnavailable": 1
                          },
                          "type": "RollingUpdate"
                      }
                  },
                  "status": {
                      "currentNumberScheduled": 2,
                      "desiredNumberScheduled": 2,
                      "numberAvailable": 2,
                      "numberMisscheduled": 0,
                      "numberReady": 0,
                      "observedGeneration": 1,
                      "updatedNumberScheduled": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "DaemonSet",
                  "metadata": {
                      "annotations": {
                          "deprecated.daemonset.template.generation": "1"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "unseen",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-26>",
                      "uid": "<uid-27>"
                  },
                  "spec": {
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "numberReady": 0
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "over-quota",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-31>",
                      "uid": "<uid-32>"
                  },
                  "spec": {
                      "replicas": 3,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 2,
                      "conditions": [
                          {
                              "lastTransitionTime": null,
                              "reason": "FailedCreate",
                              "status": "True",
                              "type": "ReplicaFailure"
                          }
                      ],
                      "observedGeneration": 1,
                      "readyReplicas": 2,
                      "replicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "ready",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-28>",
                      "uid": "<uid-29>"
                  },
                  "spec": {
                      "replicas": 3,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "shrinking",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-30>",
                      "uid": "<uid-31>"
                  },
                  "spec": {
                      "replicas": 3,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 4,
                      "observedGeneration": 1,
                      "readyReplicas": 4,
                      "replicas": 4
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "unseen",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-30>"
                  },
                  "spec": {
                      "replicas": 3,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "replicas": 0
                  }
              },
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-33>",
                          "batch.kubernetes.io/job-name": "retrying",
                          "controller-uid": "<uid-33>",
                          "job-name": "retrying"
                      },
                      "name": "retrying",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-32>",
                      "uid": "<uid-33>"
                  },
                  "spec": {
                      "backoffLimit": 6,
                      "completionMode": "NonIndexed",
                      "completions": 3,
                      "managedBy": "example.com/nobody",
                      "manualSelector": false,
                      "parallelism": 1,
                      "podReplacementPolicy": "TerminatingOrFailed",
                      "selector": {
                          "matchLabels": {
                              "batch.kubernetes.io/controller-uid": "<uid-33>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-33>",
                                  "batch.kubernetes.io/job-name": "retrying",
                                  "controller-uid": "<uid-33>",
                                  "job-name": "retrying"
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
                      "failed": 2,
                      "succeeded": 1
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 2,
                      "name": "changed-by-deploy",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-48>",
                      "uid": "<uid-2>"
                  },
                  "spec": {
                      "activeDeadlineSeconds": 801,
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "status": "True",
                              "type": "Ready"
                          }
                      ],
                      "observedGeneration": 1,
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "generation": 1,
                      "labels": {
                          "controller-revision-hash": "old"
                      },
                      "name": "from-five-5",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "StatefulSet",
                              "name": "from-five",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-49>",
                      "uid": "<uid-46>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "containerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "main",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "waiting": {
                                      "reason": "CrashLoopBackOff"
                                  }
                              }
                          }
                      ],
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "generation": 1,
                      "labels": {
                          "controller-revision-hash": "old"
                      },
                      "name": "in-partition-0",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "StatefulSet",
                              "name": "partition",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-50>",
                      "uid": "<uid-47>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "containerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "main",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "waiting": {
                                      "reason": "CrashLoopBackOff"
                                  }
                              }
                          }
                      ],
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "init-killed",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-51>",
                      "uid": "<uid-38>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "containerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "main",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "waiting": {
                                      "reason": "ContainerCreating"
                                  }
                              }
                          }
                      ],
                      "initContainerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "first",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "terminated": {
                                      "exitCode": 137,
                                      "finishedAt": null,
                                      "reason": "OOMKilled",
                                      "startedAt": null
                                  }
                              }
                          }
                      ],
                      "phase": "Pending",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "initialised",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-52>",
                      "uid": "<uid-37>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      ],
                      "volumes": [
                          {
                              "name": "data",
                              "persistentVolumeClaim": {
                                  "claimName": "of-a-pending-pod"
                              }
                          }
                      ]
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "reason": "Scheduled",
                              "status": "True",
                              "type": "PodScheduled"
                          }
                      ],
                      "containerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "main",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "waiting": {
                                      "reason": "PodInitializing"
                                  }
                              }
                          }
                      ],
                      "initContainerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "first",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "terminated": {
                                      "exitCode": 0,
                                      "finishedAt": null,
                                      "reason": "Completed",
                                      "startedAt": null
                                  }
                              }
                          },
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "second",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "running": {
                                      "startedAt": null
                                  }
                              }
                          }
                      ],
                      "phase": "Pending",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "generation": 1,
                      "labels": {
                          "controller-revision-hash": "old"
                      },
                      "name": "no-ordinal",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "StatefulSet",
                              "name": "on-delete",
                              "uid": "a"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "kind": "StatefulSet",
                              "name": "unseen",
                              "uid": "b"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "kind": "StatefulSet",
                              "name": "rolling",
                              "uid": "c"
                          },
                          {
                              "apiVersion": "batch/v1",
                              "kind": "Job",
                              "name": "retrying",
                              "uid": "d"
                          }
                      ],
                      "resourceVersion": "<resource-version-53>",
                      "uid": "<uid-48>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "containerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "main",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "waiting": {
                                      "reason": "CrashLoopBackOff"
                                  }
                              }
                          }
                      ],
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "generation": 1,
                      "labels": {
                          "controller-revision-hash": "old"
                      },
                      "name": "past-partition-1",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "StatefulSet",
                              "name": "partition",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-54>",
                      "uid": "<uid-49>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "containerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "main",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "waiting": {
                                      "reason": "CrashLoopBackOff"
                                  }
                              }
                          }
                      ],
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "ready",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-33>",
                      "uid": "<uid-34>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "status": "True",
                              "type": "Ready"
                          }
                      ],
                      "observedGeneration": 1,
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "reason-is-a-secret",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-38>",
                      "uid": "<uid-39>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "phase": "Running",
                      "qosClass": "BestEffort",
                      "reason": "OpenSesame"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "running-not-ready",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-35>",
                      "uid": "<uid-36>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      ],
                      "volumes": [
                          {
                              "name": "data",
                              "persistentVolumeClaim": {
                                  "claimName": "of-a-running-pod"
                              }
                          }
                      ]
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "reason": "Unschedulable",
                              "status": "False",
                              "type": "PodScheduled"
                          }
                      ],
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "generation": 1,
                      "labels": {
                          "pod-template-hash": "new"
                      },
                      "name": "strange",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "ReplicaSet",
                              "name": "too-many",
                              "uid": "a"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "kind": "StatefulSet",
                              "name": "too-many-new",
                              "uid": "b"
                          }
                      ],
                      "resourceVersion": "<resource-version-55>",
                      "uid": "<uid-50>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "containerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "main",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "waiting": {
                                      "reason": "CrashLoopBackOff"
                                  }
                              }
                          }
                      ],
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "generation": 1,
                      "labels": {
                          "controller-revision-hash": "old"
                      },
                      "name": "stuck-0",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "StatefulSet",
                              "name": "stuck",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-56>",
                      "uid": "<uid-51>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "status": "True",
                              "type": "Ready"
                          }
                      ],
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "generation": 1,
                      "name": "stuck-1",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "StatefulSet",
                              "name": "stuck",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-57>",
                      "uid": "<uid-52>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "containerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "main",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "waiting": {
                                      "reason": "CrashLoopBackOff"
                                  }
                              }
                          }
                      ],
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "generation": 1,
                      "labels": {
                          "controller-revision-hash": "old"
                      },
                      "name": "stuck-2",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "StatefulSet",
                              "name": "stuck",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-58>",
                      "uid": "<uid-53>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "containerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "main",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "waiting": {
                                      "reason": "CrashLoopBackOff"
                                  }
                              }
                          }
                      ],
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "labels": {
                          "controller-revision-hash": "new"
                      },
                      "name": "stuck-9",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "StatefulSet",
                              "name": "stuck",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-59>",
                      "uid": "<uid-54>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "phase": "Running",
                      "qosClass": "BestEffort",
                      "reason": "OfTheOldestPod"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 2,
                      "name": "succeeded-before-change",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-60>",
                      "uid": "<uid-3>"
                  },
                  "spec": {
                      "activeDeadlineSeconds": 802,
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "observedGeneration": 1,
                      "phase": "Succeeded",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "generation": 1,
                      "labels": {
                          "pod-template-hash": "new"
                      },
                      "name": "unavailable-a",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "ReplicaSet",
                              "name": "unavailable-new",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-61>",
                      "uid": "<uid-55>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "containerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "main",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "waiting": {
                                      "reason": "CrashLoopBackOff"
                                  }
                              }
                          }
                      ],
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "generation": 1,
                      "labels": {
                          "pod-template-hash": "old"
                      },
                      "name": "unavailable-b",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "ReplicaSet",
                              "name": "unavailable-old",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-62>",
                      "uid": "<uid-56>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "qosClass": "BestEffort",
                      "reason": "OfAnotherRevision"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "generation": 1,
                      "labels": {
                          "pod-template-hash": "new"
                      },
                      "name": "unavailable-c",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "ReplicaSet",
                              "name": "unavailable-new",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-63>",
                      "uid": "<uid-57>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "status": "True",
                              "type": "Ready"
                          }
                      ],
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-11>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "generation": 2,
                      "labels": {
                          "pod-template-hash": "new"
                      },
                      "name": "unavailable-d",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "ReplicaSet",
                              "name": "unavailable-new",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-64>",
                      "uid": "<uid-58>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "qosClass": "BestEffort",
                      "reason": "BeingDeleted"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "labels": {
                          "pod-template-hash": "new"
                      },
                      "name": "unavailable-z",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "ReplicaSet",
                              "name": "unavailable-new",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-65>",
                      "uid": "<uid-59>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "phase": "Running",
                      "qosClass": "BestEffort",
                      "reason": "OfTheOldestPod"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "unschedulable",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-34>",
                      "uid": "<uid-35>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "reason": "Unschedulable",
                              "status": "False",
                              "type": "PodScheduled"
                          }
                      ],
                      "phase": "Pending",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "annotations": {
                          "volume.kubernetes.io/selected-node": "node"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "name": "being-provisioned",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-41>",
                      "uid": "<uid-42>"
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
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "name": "of-a-pending-pod",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-39>",
                      "uid": "<uid-40>"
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
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "name": "of-a-running-pod",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-40>",
                      "uid": "<uid-41>"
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
  - run: kubectl get Pod.v1. --namespace=default --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 2,
                      "name": "changed-by-deploy",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-48>",
                      "uid": "<uid-2>"
                  },
                  "spec": {
                      "activeDeadlineSeconds": 801,
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "status": "True",
                              "type": "Ready"
                          }
                      ],
                      "observedGeneration": 1,
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "generation": 1,
                      "labels": {
                          "controller-revision-hash": "old"
                      },
                      "name": "from-five-5",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "StatefulSet",
                              "name": "from-five",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-49>",
                      "uid": "<uid-46>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "containerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "main",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "waiting": {
                                      "reason": "CrashLoopBackOff"
                                  }
                              }
                          }
                      ],
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "generation": 1,
                      "labels": {
                          "controller-revision-hash": "old"
                      },
                      "name": "in-partition-0",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "StatefulSet",
                              "name": "partition",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-50>",
                      "uid": "<uid-47>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "containerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "main",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "waiting": {
                                      "reason": "CrashLoopBackOff"
                                  }
                              }
                          }
                      ],
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "init-killed",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-51>",
                      "uid": "<uid-38>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "containerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "main",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "waiting": {
                                      "reason": "ContainerCreating"
                                  }
                              }
                          }
                      ],
                      "initContainerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "first",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "terminated": {
                                      "exitCode": 137,
                                      "finishedAt": null,
                                      "reason": "OOMKilled",
                                      "startedAt": null
                                  }
                              }
                          }
                      ],
                      "phase": "Pending",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "initialised",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-52>",
                      "uid": "<uid-37>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      ],
                      "volumes": [
                          {
                              "name": "data",
                              "persistentVolumeClaim": {
                                  "claimName": "of-a-pending-pod"
                              }
                          }
                      ]
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "reason": "Scheduled",
                              "status": "True",
                              "type": "PodScheduled"
                          }
                      ],
                      "containerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "main",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "waiting": {
                                      "reason": "PodInitializing"
                                  }
                              }
                          }
                      ],
                      "initContainerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "first",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "terminated": {
                                      "exitCode": 0,
                                      "finishedAt": null,
                                      "reason": "Completed",
                                      "startedAt": null
                                  }
                              }
                          },
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "second",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "running": {
                                      "startedAt": null
                                  }
                              }
                          }
                      ],
                      "phase": "Pending",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "generation": 1,
                      "labels": {
                          "controller-revision-hash": "old"
                      },
                      "name": "no-ordinal",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "StatefulSet",
                              "name": "on-delete",
                              "uid": "a"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "kind": "StatefulSet",
                              "name": "unseen",
                              "uid": "b"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "kind": "StatefulSet",
                              "name": "rolling",
                              "uid": "c"
                          },
                          {
                              "apiVersion": "batch/v1",
                              "kind": "Job",
                              "name": "retrying",
                              "uid": "d"
                          }
                      ],
                      "resourceVersion": "<resource-version-53>",
                      "uid": "<uid-48>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "containerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "main",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "waiting": {
                                      "reason": "CrashLoopBackOff"
                                  }
                              }
                          }
                      ],
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "generation": 1,
                      "labels": {
                          "controller-revision-hash": "old"
                      },
                      "name": "past-partition-1",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "StatefulSet",
                              "name": "partition",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-54>",
                      "uid": "<uid-49>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "containerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "main",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "waiting": {
                                      "reason": "CrashLoopBackOff"
                                  }
                              }
                          }
                      ],
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "ready",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-33>",
                      "uid": "<uid-34>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "status": "True",
                              "type": "Ready"
                          }
                      ],
                      "observedGeneration": 1,
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "reason-is-a-secret",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-38>",
                      "uid": "<uid-39>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "phase": "Running",
                      "qosClass": "BestEffort",
                      "reason": "OpenSesame"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "running-not-ready",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-35>",
                      "uid": "<uid-36>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      ],
                      "volumes": [
                          {
                              "name": "data",
                              "persistentVolumeClaim": {
                                  "claimName": "of-a-running-pod"
                              }
                          }
                      ]
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "reason": "Unschedulable",
                              "status": "False",
                              "type": "PodScheduled"
                          }
                      ],
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "generation": 1,
                      "labels": {
                          "pod-template-hash": "new"
                      },
                      "name": "strange",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "ReplicaSet",
                              "name": "too-many",
                              "uid": "a"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "kind": "StatefulSet",
                              "name": "too-many-new",
                              "uid": "b"
                          }
                      ],
                      "resourceVersion": "<resource-version-55>",
                      "uid": "<uid-50>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "containerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "main",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "waiting": {
                                      "reason": "CrashLoopBackOff"
                                  }
                              }
                          }
                      ],
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "generation": 1,
                      "labels": {
                          "controller-revision-hash": "old"
                      },
                      "name": "stuck-0",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "StatefulSet",
                              "name": "stuck",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-56>",
                      "uid": "<uid-51>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "status": "True",
                              "type": "Ready"
                          }
                      ],
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "generation": 1,
                      "name": "stuck-1",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "StatefulSet",
                              "name": "stuck",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-57>",
                      "uid": "<uid-52>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "containerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "main",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "waiting": {
                                      "reason": "CrashLoopBackOff"
                                  }
                              }
                          }
                      ],
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "generation": 1,
                      "labels": {
                          "controller-revision-hash": "old"
                      },
                      "name": "stuck-2",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "StatefulSet",
                              "name": "stuck",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-58>",
                      "uid": "<uid-53>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "containerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "main",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "waiting": {
                                      "reason": "CrashLoopBackOff"
                                  }
                              }
                          }
                      ],
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "labels": {
                          "controller-revision-hash": "new"
                      },
                      "name": "stuck-9",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "StatefulSet",
                              "name": "stuck",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-59>",
                      "uid": "<uid-54>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "phase": "Running",
                      "qosClass": "BestEffort",
                      "reason": "OfTheOldestPod"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 2,
                      "name": "succeeded-before-change",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-60>",
                      "uid": "<uid-3>"
                  },
                  "spec": {
                      "activeDeadlineSeconds": 802,
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "observedGeneration": 1,
                      "phase": "Succeeded",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "generation": 1,
                      "labels": {
                          "pod-template-hash": "new"
                      },
                      "name": "unavailable-a",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "ReplicaSet",
                              "name": "unavailable-new",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-61>",
                      "uid": "<uid-55>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "containerStatuses": [
                          {
                              "image": "",
                              "imageID": "",
                              "lastState": {},
                              "name": "main",
                              "ready": false,
                              "restartCount": 0,
                              "state": {
                                  "waiting": {
                                      "reason": "CrashLoopBackOff"
                                  }
                              }
                          }
                      ],
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "generation": 1,
                      "labels": {
                          "pod-template-hash": "old"
                      },
                      "name": "unavailable-b",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "ReplicaSet",
                              "name": "unavailable-old",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-62>",
                      "uid": "<uid-56>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "qosClass": "BestEffort",
                      "reason": "OfAnotherRevision"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "generation": 1,
                      "labels": {
                          "pod-template-hash": "new"
                      },
                      "name": "unavailable-c",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "ReplicaSet",
                              "name": "unavailable-new",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-63>",
                      "uid": "<uid-57>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "status": "True",
                              "type": "Ready"
                          }
                      ],
                      "phase": "Running",
                      "qosClass": "BestEffort"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-11>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "generation": 2,
                      "labels": {
                          "pod-template-hash": "new"
                      },
                      "name": "unavailable-d",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "ReplicaSet",
                              "name": "unavailable-new",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-64>",
                      "uid": "<uid-58>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "qosClass": "BestEffort",
                      "reason": "BeingDeleted"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "labels": {
                          "pod-template-hash": "new"
                      },
                      "name": "unavailable-z",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "ReplicaSet",
                              "name": "unavailable-new",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-65>",
                      "uid": "<uid-59>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "phase": "Running",
                      "qosClass": "BestEffort",
                      "reason": "OfTheOldestPod"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "unschedulable",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-34>",
                      "uid": "<uid-35>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "reason": "Unschedulable",
                              "status": "False",
                              "type": "PodScheduled"
                          }
                      ],
                      "phase": "Pending",
                      "qosClass": "BestEffort"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get CustomResourceDefinition.v1.apiextensions.k8s.io --all-namespaces --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get Deployment.v1.apps,StatefulSet.v1.apps,DaemonSet.v1.apps,ReplicaSet.v1.apps,Job.v1.batch,Pod.v1.,PersistentVolumeClaim.v1. --namespace=default --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 2,
                      "name": "changed-by-deploy",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-45>",
                      "uid": "<uid-1>"
                  },
                  "spec": {
                      "minReadySeconds": 2,
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-18>",
                      "generation": 1,
                      "name": "made-anew",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-66>",
                      "uid": "<uid-60>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 1,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                  "status": {}
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "one-old-instead",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-12>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "one-old-too",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-11>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 4,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "over-quota",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-15>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "lastTransitionTime": null,
                              "lastUpdateTime": null,
                              "reason": "FailedCreate",
                              "status": "True",
                              "type": "ReplicaFailure"
                          }
                      ],
                      "observedGeneration": 1,
                      "replicas": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "past-deadline-again",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-67>",
                      "uid": "<uid-7>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "lastTransitionTime": null,
                              "lastUpdateTime": "2020-01-02T00:00:00Z",
                              "reason": "ProgressDeadlineExceeded",
                              "status": "False",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 1,
                      "replicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "past-deadline-before",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-8>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "lastTransitionTime": null,
                              "lastUpdateTime": "2020-01-01T00:00:00Z",
                              "reason": "ProgressDeadlineExceeded",
                              "status": "False",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 1,
                      "replicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 2,
                      "name": "respelled-limit-changed",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-68>",
                      "uid": "<uid-10>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
                                      "resources": {
                                          "limits": {
                                              "cpu": "2"
                                          }
                                      },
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 2,
                      "name": "restarted",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-69>",
                      "uid": "<uid-9>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 4,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                              "annotations": {
                                  "restarted": "now"
                              },
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 2,
                      "name": "rolled-back",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-70>",
                      "uid": "<uid-6>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:0",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "too-many",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-13>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 5,
                      "observedGeneration": 1,
                      "readyReplicas": 5,
                      "replicas": 5,
                      "updatedReplicas": 5
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "generation": 1,
                      "name": "unavailable",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-14>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                      "availableReplicas": 1,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-11>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "generation": 2,
                      "labels": {
                          "pod-template-hash": "new"
                      },
                      "name": "unavailable-d",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "ReplicaSet",
                              "name": "unavailable-new",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-64>",
                      "uid": "<uid-58>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "qosClass": "BestEffort",
                      "reason": "BeingDeleted"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "annotations": {
                          "volume.kubernetes.io/selected-node": "node"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "name": "being-provisioned",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-41>",
                      "uid": "<uid-42>"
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
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "name": "of-a-pending-pod",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-39>",
                      "uid": "<uid-40>"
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
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "name": "of-a-running-pod",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-40>",
                      "uid": "<uid-41>"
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
  - run: kubectl get Pod.v1. --namespace=default --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-11>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "generation": 2,
                      "labels": {
                          "pod-template-hash": "new"
                      },
                      "name": "unavailable-d",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "ReplicaSet",
                              "name": "unavailable-new",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-64>",
                      "uid": "<uid-58>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "qosClass": "BestEffort",
                      "reason": "BeingDeleted"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- deploy: ends
  files:
    ends/deadline.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: past-deadline}
      spec:
        selector: {matchLabels: {app: frozen}}
        template: {metadata: {labels: {app: frozen}}, spec: {containers: [{name: main, image: 'web:1'}]}}
      status:
        observedGeneration: 1
        conditions: [{type: Progressing, status: 'False', reason: ProgressDeadlineExceeded, lastUpdateTime: '2020-01-01T00:00:00Z'}]
    ends/deleted.yaml: |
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
    ends/exempt.yaml: |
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
    ends/job-with-ttl.yaml: |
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
    ends/pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: evicted}
      spec: {schedulerName: nobody, automountServiceAccountToken: false, containers: [{name: main, image: 'pod:1'}]}
      status: {phase: Failed, reason: Evicted}
    sluiceway.yaml: |
      stacks:
        - {path: ends/exempt.yaml, tool: kubectl, options: &options {namespace: default, wait: true}}
        - {path: ends/job-with-ttl.yaml, tool: kubectl, options: *options}
        - {path: ends/pod.yaml, tool: kubectl, options: *options}
        - {path: ends/deadline.yaml, tool: kubectl, options: *options}
        - {path: ends/deleted.yaml, tool: kubectl, options: *options}
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=default -f <set>
    in: <root>/ends
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=default --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/ends
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"main\"}": {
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
                              "time": "<time-step-25>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:conditions": {
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastUpdateTime": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-26>"
                          }
                      ],
                      "name": "past-deadline",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-71>",
                      "uid": "<uid-61>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 1,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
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
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "lastTransitionTime": null,
                              "lastUpdateTime": "2020-01-01T00:00:00Z",
                              "reason": "ProgressDeadlineExceeded",
                              "status": "False",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 1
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
                      "resourceVersion": "<resource-version-43>",
                      "uid": "<uid-44>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get --ignore-not-found --output=json -f <tmp>/alone.yaml
    in: <root>/ends
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "metadata": {
              "creationTimestamp": "<time-step-25>",
              "generation": 1,
              "name": "past-deadline",
              "namespace": "default",
              "resourceVersion": "<resource-version-71>",
              "uid": "<uid-61>"
          },
          "spec": {
              "progressDeadlineSeconds": 600,
              "replicas": 1,
              "revisionHistoryLimit": 10,
              "selector": {
                  "matchLabels": {
                      "app": "frozen"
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
                          "app": "frozen"
                      }
                  },
                  "spec": {
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "lastTransitionTime": null,
                      "lastUpdateTime": "2020-01-01T00:00:00Z",
                      "reason": "ProgressDeadlineExceeded",
                      "status": "False",
                      "type": "Progressing"
                  }
              ],
              "observedGeneration": 1
          }
      }
  - run: kubectl get Pod.v1. --namespace=default --ignore-not-found --output=json
    in: <root>/ends
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-2 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "generation": 1,
                      "name": "evicted",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-72>",
                      "uid": "<uid-62>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "phase": "Failed",
                      "qosClass": "BestEffort",
                      "reason": "Evicted"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-11>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "generation": 2,
                      "labels": {
                          "pod-template-hash": "new"
                      },
                      "name": "unavailable-d",
                      "namespace": "default",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "kind": "ReplicaSet",
                              "name": "unavailable-new",
                              "uid": "a"
                          }
                      ],
                      "resourceVersion": "<resource-version-64>",
                      "uid": "<uid-58>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "qosClass": "BestEffort",
                      "reason": "BeingDeleted"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=default -f <set>
    in: <root>/ends
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    stderr: &diff |
      Warning: Detected changes to resource deleted-running which is currently being deleted.
      Warning: Detected changes to resource deleted-failed which is currently being deleted.
      Warning: Detected changes to resource deleted-complete which is currently being deleted.
      Warning: Detected changes to resource deleted-bound which is currently being deleted.
  - run: kubectl get --namespace=default --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/ends
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-27>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "generation": 2,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-63>",
                          "batch.kubernetes.io/job-name": "deleted-running",
                          "controller-uid": "<uid-63>",
                          "job-name": "deleted-running"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/hold\"": {}
                                      }
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status"
                          },
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/hold\"": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:managedBy": {},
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
                              "time": "<time-step-25>"
                          }
                      ],
                      "name": "deleted-running",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-73>",
                      "uid": "<uid-63>"
                  },
                  "spec": {
                      "backoffLimit": 6,
                      "completionMode": "NonIndexed",
                      "completions": 1,
                      "managedBy": "example.com/nobody",
                      "manualSelector": false,
                      "parallelism": 1,
                      "podReplacementPolicy": "TerminatingOrFailed",
                      "selector": {
                          "matchLabels": {
                              "batch.kubernetes.io/controller-uid": "<uid-63>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-63>",
                                  "batch.kubernetes.io/job-name": "deleted-running",
                                  "controller-uid": "<uid-63>",
                                  "job-name": "deleted-running"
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
                  "status": {}
              },
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-27>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "generation": 2,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-64>",
                          "batch.kubernetes.io/job-name": "deleted-failed",
                          "controller-uid": "<uid-64>",
                          "job-name": "deleted-failed"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/hold\"": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:managedBy": {},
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
                              "time": "<time-step-25>"
                          },
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/hold\"": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {},
                                      "f:startTime": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-26>"
                          }
                      ],
                      "name": "deleted-failed",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-74>",
                      "uid": "<uid-64>"
                  },
                  "spec": {
                      "backoffLimit": 6,
                      "completionMode": "NonIndexed",
                      "completions": 1,
                      "managedBy": "example.com/nobody",
                      "manualSelector": false,
                      "parallelism": 1,
                      "podReplacementPolicy": "TerminatingOrFailed",
                      "selector": {
                          "matchLabels": {
                              "batch.kubernetes.io/controller-uid": "<uid-64>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-64>",
                                  "batch.kubernetes.io/job-name": "deleted-failed",
                                  "controller-uid": "<uid-64>",
                                  "job-name": "deleted-failed"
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
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "reason": "Early",
                              "status": "True",
                              "type": "FailureTarget"
                          },
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "reason": "DeadlineExceeded",
                              "status": "True",
                              "type": "Failed"
                          }
                      ],
                      "startTime": "2020-01-01T00:00:00Z"
                  }
              },
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-27>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "generation": 2,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-65>",
                          "batch.kubernetes.io/job-name": "deleted-complete",
                          "controller-uid": "<uid-65>",
                          "job-name": "deleted-complete"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/hold\"": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:managedBy": {},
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
                              "time": "<time-step-25>"
                          },
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/hold\"": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:completionTime": {},
                                      "f:conditions": {},
                                      "f:startTime": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-26>"
                          }
                      ],
                      "name": "deleted-complete",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-75>",
                      "uid": "<uid-65>"
                  },
                  "spec": {
                      "backoffLimit": 6,
                      "completionMode": "NonIndexed",
                      "completions": 1,
                      "managedBy": "example.com/nobody",
                      "manualSelector": false,
                      "parallelism": 1,
                      "podReplacementPolicy": "TerminatingOrFailed",
                      "selector": {
                          "matchLabels": {
                              "batch.kubernetes.io/controller-uid": "<uid-65>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-65>",
                                  "batch.kubernetes.io/job-name": "deleted-complete",
                                  "controller-uid": "<uid-65>",
                                  "job-name": "deleted-complete"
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
                      "completionTime": "2020-01-01T00:00:00Z",
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "status": "True",
                              "type": "SuccessCriteriaMet"
                          },
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "status": "True",
                              "type": "Complete"
                          }
                      ],
                      "startTime": "2020-01-01T00:00:00Z"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-27>",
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
                              "time": "<time-step-25>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:phase": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-26>"
                          }
                      ],
                      "name": "deleted-bound",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-76>",
                      "uid": "<uid-66>"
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
                      "phase": "Bound"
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
                      "resourceVersion": "<resource-version-43>",
                      "uid": "<uid-44>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side --namespace=default -f <set>
    in: <root>/ends
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      job.batch/deleted-running serverside-applied
      job.batch/deleted-failed serverside-applied
      job.batch/deleted-complete serverside-applied
      persistentvolumeclaim/deleted-bound serverside-applied
    stderr: *diff
  - run: kubectl get --ignore-not-found --output=json -f <tmp>/alone.yaml
    in: <root>/ends
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-27>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "generation": 2,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-63>",
                          "batch.kubernetes.io/job-name": "deleted-running",
                          "controller-uid": "<uid-63>",
                          "job-name": "deleted-running"
                      },
                      "name": "deleted-running",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-73>",
                      "uid": "<uid-63>"
                  },
                  "spec": {
                      "backoffLimit": 6,
                      "completionMode": "NonIndexed",
                      "completions": 1,
                      "managedBy": "example.com/nobody",
                      "manualSelector": false,
                      "parallelism": 1,
                      "podReplacementPolicy": "TerminatingOrFailed",
                      "selector": {
                          "matchLabels": {
                              "batch.kubernetes.io/controller-uid": "<uid-63>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-63>",
                                  "batch.kubernetes.io/job-name": "deleted-running",
                                  "controller-uid": "<uid-63>",
                                  "job-name": "deleted-running"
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
                  "status": {}
              },
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-27>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "generation": 2,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-64>",
                          "batch.kubernetes.io/job-name": "deleted-failed",
                          "controller-uid": "<uid-64>",
                          "job-name": "deleted-failed"
                      },
                      "name": "deleted-failed",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-77>",
                      "uid": "<uid-64>"
                  },
                  "spec": {
                      "backoffLimit": 6,
                      "completionMode": "NonIndexed",
                      "completions": 1,
                      "managedBy": "example.com/nobody",
                      "manualSelector": false,
                      "parallelism": 1,
                      "podReplacementPolicy": "TerminatingOrFailed",
                      "selector": {
                          "matchLabels": {
                              "batch.kubernetes.io/controller-uid": "<uid-64>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-64>",
                                  "batch.kubernetes.io/job-name": "deleted-failed",
                                  "controller-uid": "<uid-64>",
                                  "job-name": "deleted-failed"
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
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "reason": "Early",
                              "status": "True",
                              "type": "FailureTarget"
                          },
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "reason": "DeadlineExceeded",
                              "status": "True",
                              "type": "Failed"
                          }
                      ],
                      "startTime": "2020-01-01T00:00:00Z"
                  }
              },
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-27>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "generation": 2,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-65>",
                          "batch.kubernetes.io/job-name": "deleted-complete",
                          "controller-uid": "<uid-65>",
                          "job-name": "deleted-complete"
                      },
                      "name": "deleted-complete",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-78>",
                      "uid": "<uid-65>"
                  },
                  "spec": {
                      "backoffLimit": 6,
                      "completionMode": "NonIndexed",
                      "completions": 1,
                      "managedBy": "example.com/nobody",
                      "manualSelector": false,
                      "parallelism": 1,
                      "podReplacementPolicy": "TerminatingOrFailed",
                      "selector": {
                          "matchLabels": {
                              "batch.kubernetes.io/controller-uid": "<uid-65>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-65>",
                                  "batch.kubernetes.io/job-name": "deleted-complete",
                                  "controller-uid": "<uid-65>",
                                  "job-name": "deleted-complete"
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
                      "completionTime": "2020-01-01T00:00:00Z",
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "status": "True",
                              "type": "SuccessCriteriaMet"
                          },
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "status": "True",
                              "type": "Complete"
                          }
                      ],
                      "startTime": "2020-01-01T00:00:00Z"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-27>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "name": "deleted-bound",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-76>",
                      "uid": "<uid-66>"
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
                      "phase": "Bound"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get Pod.v1. --namespace=default --ignore-not-found --output=json
    in: <root>/ends
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl diff --server-side --namespace=default -f <set>
    in: <root>/ends
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=default --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/ends
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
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
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      },
                                      "f:updateStrategy": {
                                          "f:rollingUpdate": {
                                              "f:partition": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-25>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:availableReplicas": {},
                                      "f:observedGeneration": {},
                                      "f:readyReplicas": {},
                                      "f:replicas": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-26>"
                          }
                      ],
                      "name": "partition-done",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-79>",
                      "uid": "<uid-67>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "partition": 1
                          },
                          "type": "RollingUpdate"
                      }
                  },
                  "status": {
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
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
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      },
                                      "f:updateStrategy": {
                                          "f:rollingUpdate": {
                                              "f:partition": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-25>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:availableReplicas": {},
                                      "f:observedGeneration": {},
                                      "f:readyReplicas": {},
                                      "f:replicas": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-26>"
                          }
                      ],
                      "name": "all-new",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-80>",
                      "uid": "<uid-68>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "partition": 1
                          },
                          "type": "RollingUpdate"
                      }
                  },
                  "status": {
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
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
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      },
                                      "f:updateStrategy": {
                                          "f:type": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-25>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:availableReplicas": {},
                                      "f:observedGeneration": {},
                                      "f:readyReplicas": {},
                                      "f:replicas": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-26>"
                          }
                      ],
                      "name": "all-old",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-81>",
                      "uid": "<uid-69>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                          "type": "OnDelete"
                      }
                  },
                  "status": {
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "DaemonSet",
                  "metadata": {
                      "annotations": {
                          "deprecated.daemonset.template.generation": "1"
                      },
                      "creationTimestamp": "<time-step-25>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      },
                                      "f:updateStrategy": {
                                          "f:type": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-25>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:currentNumberScheduled": {},
                                      "f:desiredNumberScheduled": {},
                                      "f:numberAvailable": {},
                                      "f:observedGeneration": {},
                                      "f:updatedNumberScheduled": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-26>"
                          }
                      ],
                      "name": "one-old",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-82>",
                      "uid": "<uid-70>"
                  },
                  "spec": {
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                          "type": "OnDelete"
                      }
                  },
                  "status": {
                      "currentNumberScheduled": 2,
                      "desiredNumberScheduled": 2,
                      "numberAvailable": 2,
                      "numberMisscheduled": 0,
                      "numberReady": 0,
                      "observedGeneration": 1,
                      "updatedNumberScheduled": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "DaemonSet",
                  "metadata": {
                      "annotations": {
                          "deprecated.daemonset.template.generation": "1"
                      },
                      "creationTimestamp": "<time-step-25>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      },
                                      "f:updateStrategy": {
                                          "f:type": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-25>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:currentNumberScheduled": {},
                                      "f:desiredNumberScheduled": {},
                                      "f:numberAvailable": {},
                                      "f:observedGeneration": {},
                                      "f:updatedNumberScheduled": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-26>"
                          }
                      ],
                      "name": "all-new",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-83>",
                      "uid": "<uid-71>"
                  },
                  "spec": {
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                          "type": "OnDelete"
                      }
                  },
                  "status": {
                      "currentNumberScheduled": 2,
                      "desiredNumberScheduled": 2,
                      "numberAvailable": 2,
                      "numberMisscheduled": 0,
                      "numberReady": 0,
                      "observedGeneration": 1,
                      "updatedNumberScheduled": 2
                  }
              },
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "generation": 1,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-72>",
                          "batch.kubernetes.io/job-name": "none-at-once",
                          "controller-uid": "<uid-72>",
                          "job-name": "none-at-once"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:managedBy": {},
                                      "f:parallelism": {},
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
                              "time": "<time-step-25>"
                          }
                      ],
                      "name": "none-at-once",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-84>",
                      "uid": "<uid-72>"
                  },
                  "spec": {
                      "backoffLimit": 6,
                      "completionMode": "NonIndexed",
                      "managedBy": "example.com/nobody",
                      "manualSelector": false,
                      "parallelism": 0,
                      "podReplacementPolicy": "TerminatingOrFailed",
                      "selector": {
                          "matchLabels": {
                              "batch.kubernetes.io/controller-uid": "<uid-72>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-72>",
                                  "batch.kubernetes.io/job-name": "none-at-once",
                                  "controller-uid": "<uid-72>",
                                  "job-name": "none-at-once"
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
                  "status": {}
              },
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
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
                              "time": "<time-step-25>"
                          }
                      ],
                      "name": "unused",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-85>",
                      "uid": "<uid-73>"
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
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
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
                              "time": "<time-step-25>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:phase": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-26>"
                          }
                      ],
                      "name": "bound",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-86>",
                      "uid": "<uid-74>"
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
                      "phase": "Bound"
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
                      "resourceVersion": "<resource-version-43>",
                      "uid": "<uid-44>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get StatefulSet.v1.apps,DaemonSet.v1.apps,Job.v1.batch,PersistentVolumeClaim.v1. --namespace=default --ignore-not-found --output=json
    in: <root>/ends
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "generation": 1,
                      "name": "all-new",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-80>",
                      "uid": "<uid-68>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "partition": 1
                          },
                          "type": "RollingUpdate"
                      }
                  },
                  "status": {
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "generation": 1,
                      "name": "all-old",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-81>",
                      "uid": "<uid-69>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                          "type": "OnDelete"
                      }
                  },
                  "status": {
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "generation": 1,
                      "name": "partition-done",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-79>",
                      "uid": "<uid-67>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 3,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                              "partition": 1
                          },
                          "type": "RollingUpdate"
                      }
                  },
                  "status": {
                      "availableReplicas": 3,
                      "observedGeneration": 1,
                      "readyReplicas": 3,
                      "replicas": 3,
                      "updatedReplicas": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "DaemonSet",
                  "metadata": {
                      "annotations": {
                          "deprecated.daemonset.template.generation": "1"
                      },
                      "creationTimestamp": "<time-step-25>",
                      "generation": 1,
                      "name": "all-new",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-83>",
                      "uid": "<uid-71>"
                  },
                  "spec": {
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                          "type": "OnDelete"
                      }
                  },
                  "status": {
                      "currentNumberScheduled": 2,
                      "desiredNumberScheduled": 2,
                      "numberAvailable": 2,
                      "numberMisscheduled": 0,
                      "numberReady": 0,
                      "observedGeneration": 1,
                      "updatedNumberScheduled": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "DaemonSet",
                  "metadata": {
                      "annotations": {
                          "deprecated.daemonset.template.generation": "1"
                      },
                      "creationTimestamp": "<time-step-25>",
                      "generation": 1,
                      "name": "one-old",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-82>",
                      "uid": "<uid-70>"
                  },
                  "spec": {
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "frozen"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "frozen"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "main",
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
                          "type": "OnDelete"
                      }
                  },
                  "status": {
                      "currentNumberScheduled": 2,
                      "desiredNumberScheduled": 2,
                      "numberAvailable": 2,
                      "numberMisscheduled": 0,
                      "numberReady": 0,
                      "observedGeneration": 1,
                      "updatedNumberScheduled": 1
                  }
              },
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "generation": 1,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-75>",
                          "batch.kubernetes.io/job-name": "about-to-fail",
                          "controller-uid": "<uid-75>",
                          "job-name": "about-to-fail"
                      },
                      "name": "about-to-fail",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-87>",
                      "uid": "<uid-75>"
                  },
                  "spec": {
                      "backoffLimit": 6,
                      "completionMode": "NonIndexed",
                      "completions": 1,
                      "managedBy": "example.com/nobody",
                      "manualSelector": false,
                      "parallelism": 1,
                      "podReplacementPolicy": "TerminatingOrFailed",
                      "selector": {
                          "matchLabels": {
                              "batch.kubernetes.io/controller-uid": "<uid-75>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-75>",
                                  "batch.kubernetes.io/job-name": "about-to-fail",
                                  "controller-uid": "<uid-75>",
                                  "job-name": "about-to-fail"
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
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "reason": "PodFailurePolicy",
                              "status": "True",
                              "type": "FailureTarget"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-27>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "generation": 2,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-65>",
                          "batch.kubernetes.io/job-name": "deleted-complete",
                          "controller-uid": "<uid-65>",
                          "job-name": "deleted-complete"
                      },
                      "name": "deleted-complete",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-78>",
                      "uid": "<uid-65>"
                  },
                  "spec": {
                      "backoffLimit": 6,
                      "completionMode": "NonIndexed",
                      "completions": 1,
                      "managedBy": "example.com/nobody",
                      "manualSelector": false,
                      "parallelism": 1,
                      "podReplacementPolicy": "TerminatingOrFailed",
                      "selector": {
                          "matchLabels": {
                              "batch.kubernetes.io/controller-uid": "<uid-65>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-65>",
                                  "batch.kubernetes.io/job-name": "deleted-complete",
                                  "controller-uid": "<uid-65>",
                                  "job-name": "deleted-complete"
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
                      "completionTime": "2020-01-01T00:00:00Z",
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "status": "True",
                              "type": "SuccessCriteriaMet"
                          },
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "status": "True",
                              "type": "Complete"
                          }
                      ],
                      "startTime": "2020-01-01T00:00:00Z"
                  }
              },
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-27>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "generation": 2,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-64>",
                          "batch.kubernetes.io/job-name": "deleted-failed",
                          "controller-uid": "<uid-64>",
                          "job-name": "deleted-failed"
                      },
                      "name": "deleted-failed",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-77>",
                      "uid": "<uid-64>"
                  },
                  "spec": {
                      "backoffLimit": 6,
                      "completionMode": "NonIndexed",
                      "completions": 1,
                      "managedBy": "example.com/nobody",
                      "manualSelector": false,
                      "parallelism": 1,
                      "podReplacementPolicy": "TerminatingOrFailed",
                      "selector": {
                          "matchLabels": {
                              "batch.kubernetes.io/controller-uid": "<uid-64>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-64>",
                                  "batch.kubernetes.io/job-name": "deleted-failed",
                                  "controller-uid": "<uid-64>",
                                  "job-name": "deleted-failed"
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
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "reason": "Early",
                              "status": "True",
                              "type": "FailureTarget"
                          },
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "reason": "DeadlineExceeded",
                              "status": "True",
                              "type": "Failed"
                          }
                      ],
                      "startTime": "2020-01-01T00:00:00Z"
                  }
              },
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-27>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "generation": 2,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-63>",
                          "batch.kubernetes.io/job-name": "deleted-running",
                          "controller-uid": "<uid-63>",
                          "job-name": "deleted-running"
                      },
                      "name": "deleted-running",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-73>",
                      "uid": "<uid-63>"
                  },
                  "spec": {
                      "backoffLimit": 6,
                      "completionMode": "NonIndexed",
                      "completions": 1,
                      "managedBy": "example.com/nobody",
                      "manualSelector": false,
                      "parallelism": 1,
                      "podReplacementPolicy": "TerminatingOrFailed",
                      "selector": {
                          "matchLabels": {
                              "batch.kubernetes.io/controller-uid": "<uid-63>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-63>",
                                  "batch.kubernetes.io/job-name": "deleted-running",
                                  "controller-uid": "<uid-63>",
                                  "job-name": "deleted-running"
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
                  "status": {}
              },
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "generation": 1,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-72>",
                          "batch.kubernetes.io/job-name": "none-at-once",
                          "controller-uid": "<uid-72>",
                          "job-name": "none-at-once"
                      },
                      "name": "none-at-once",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-84>",
                      "uid": "<uid-72>"
                  },
                  "spec": {
                      "backoffLimit": 6,
                      "completionMode": "NonIndexed",
                      "managedBy": "example.com/nobody",
                      "manualSelector": false,
                      "parallelism": 0,
                      "podReplacementPolicy": "TerminatingOrFailed",
                      "selector": {
                          "matchLabels": {
                              "batch.kubernetes.io/controller-uid": "<uid-72>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-72>",
                                  "batch.kubernetes.io/job-name": "none-at-once",
                                  "controller-uid": "<uid-72>",
                                  "job-name": "none-at-once"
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
                  "status": {}
              },
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "annotations": {
                          "volume.kubernetes.io/selected-node": "node"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "name": "being-provisioned",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-41>",
                      "uid": "<uid-42>"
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
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "name": "bound",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-86>",
                      "uid": "<uid-74>"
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
                      "phase": "Bound"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-27>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "name": "deleted-bound",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-76>",
                      "uid": "<uid-66>"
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
                      "phase": "Bound"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "name": "lost",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-88>",
                      "uid": "<uid-76>"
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
                      "phase": "Lost"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "name": "of-a-pending-pod",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-39>",
                      "uid": "<uid-40>"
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
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-8>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "name": "of-a-running-pod",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-40>",
                      "uid": "<uid-41>"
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
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "name": "unused",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-85>",
                      "uid": "<uid-73>"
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
  - run: kubectl get Pod.v1. --namespace=default --ignore-not-found --output=json
    in: <root>/ends
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl diff --server-side --namespace=default -f <set>
    in: <root>/ends
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=default --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/ends
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "generation": 1,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-75>",
                          "batch.kubernetes.io/job-name": "about-to-fail",
                          "controller-uid": "<uid-75>",
                          "job-name": "about-to-fail"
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
                              "time": "<time-step-25>"
                          },
                          {
                              "apiVersion": "batch/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:conditions": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-26>"
                          }
                      ],
                      "name": "about-to-fail",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-87>",
                      "uid": "<uid-75>"
                  },
                  "spec": {
                      "backoffLimit": 6,
                      "completionMode": "NonIndexed",
                      "completions": 1,
                      "managedBy": "example.com/nobody",
                      "manualSelector": false,
                      "parallelism": 1,
                      "podReplacementPolicy": "TerminatingOrFailed",
                      "selector": {
                          "matchLabels": {
                              "batch.kubernetes.io/controller-uid": "<uid-75>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-75>",
                                  "batch.kubernetes.io/job-name": "about-to-fail",
                                  "controller-uid": "<uid-75>",
                                  "job-name": "about-to-fail"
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
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "reason": "PodFailurePolicy",
                              "status": "True",
                              "type": "FailureTarget"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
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
                              "time": "<time-step-25>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:phase": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-26>"
                          }
                      ],
                      "name": "lost",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-88>",
                      "uid": "<uid-76>"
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
                      "phase": "Lost"
                  }
              },
              {
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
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
                                          "f:listKind": {},
                                          "f:plural": {},
                                          "f:singular": {}
                                      },
                                      "f:scope": {},
                                      "f:versions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-25>"
                          },
                          {
                              "apiVersion": "apiextensions.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:acceptedNames": {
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
                              "time": "<time-step-25>"
                          }
                      ],
                      "name": "wheels.example.com",
                      "resourceVersion": "<resource-version-89>",
                      "uid": "<uid-77>"
                  },
                  "spec": {
                      "conversion": {
                          "strategy": "None"
                      },
                      "group": "example.com",
                      "names": {
                          "kind": "Gear",
                          "listKind": "WheelList",
                          "plural": "wheels",
                          "singular": "wheel"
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
                              "served": true,
                              "storage": true
                          }
                      ]
                  },
                  "status": {
                      "acceptedNames": {
                          "kind": "",
                          "listKind": "WheelList",
                          "plural": "wheels",
                          "singular": "wheel"
                      },
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-25>",
                              "message": "\"Gear\" is already in use",
                              "reason": "KindConflict",
                              "status": "False",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-25>",
                              "message": "not all names are accepted",
                              "reason": "NotAccepted",
                              "status": "False",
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
                      "resourceVersion": "<resource-version-43>",
                      "uid": "<uid-44>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get --ignore-not-found --output=json -f <tmp>/alone.yaml
    in: <root>/ends
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "batch/v1",
                  "kind": "Job",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "generation": 1,
                      "labels": {
                          "batch.kubernetes.io/controller-uid": "<uid-75>",
                          "batch.kubernetes.io/job-name": "about-to-fail",
                          "controller-uid": "<uid-75>",
                          "job-name": "about-to-fail"
                      },
                      "name": "about-to-fail",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-87>",
                      "uid": "<uid-75>"
                  },
                  "spec": {
                      "backoffLimit": 6,
                      "completionMode": "NonIndexed",
                      "completions": 1,
                      "managedBy": "example.com/nobody",
                      "manualSelector": false,
                      "parallelism": 1,
                      "podReplacementPolicy": "TerminatingOrFailed",
                      "selector": {
                          "matchLabels": {
                              "batch.kubernetes.io/controller-uid": "<uid-75>"
                          }
                      },
                      "suspend": false,
                      "template": {
                          "metadata": {
                              "labels": {
                                  "batch.kubernetes.io/controller-uid": "<uid-75>",
                                  "batch.kubernetes.io/job-name": "about-to-fail",
                                  "controller-uid": "<uid-75>",
                                  "job-name": "about-to-fail"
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
                      "conditions": [
                          {
                              "lastProbeTime": null,
                              "lastTransitionTime": null,
                              "reason": "PodFailurePolicy",
                              "status": "True",
                              "type": "FailureTarget"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "name": "lost",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-88>",
                      "uid": "<uid-76>"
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
                      "phase": "Lost"
                  }
              },
              {
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "generation": 1,
                      "name": "wheels.example.com",
                      "resourceVersion": "<resource-version-89>",
                      "uid": "<uid-77>"
                  },
                  "spec": {
                      "conversion": {
                          "strategy": "None"
                      },
                      "group": "example.com",
                      "names": {
                          "kind": "Gear",
                          "listKind": "WheelList",
                          "plural": "wheels",
                          "singular": "wheel"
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
                              "served": true,
                              "storage": true
                          }
                      ]
                  },
                  "status": {
                      "acceptedNames": {
                          "kind": "",
                          "listKind": "WheelList",
                          "plural": "wheels",
                          "singular": "wheel"
                      },
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-25>",
                              "message": "\"Gear\" is already in use",
                              "reason": "KindConflict",
                              "status": "False",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-25>",
                              "message": "not all names are accepted",
                              "reason": "NotAccepted",
                              "status": "False",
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
  - run: kubectl get Pod.v1. --namespace=default --ignore-not-found --output=json
    in: <root>/ends
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl diff --server-side --namespace=default -f <set>
    in: <root>/ends
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=default --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/ends
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:automountServiceAccountToken": {},
                                      "f:containers": {
                                          "k:{\"name\":\"main\"}": {
                                              ".": {},
                                              "f:image": {},
                                              "f:name": {}
                                          }
                                      },
                                      "f:schedulerName": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-25>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:phase": {},
                                      "f:reason": {}
                                  }
                              },
                              "manager": "controller",
                              "operation": "Apply",
                              "subresource": "status",
                              "time": "<time-step-26>"
                          }
                      ],
                      "name": "evicted",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-72>",
                      "uid": "<uid-62>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "image": "pod:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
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
                      "phase": "Failed",
                      "qosClass": "BestEffort",
                      "reason": "Evicted"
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
                      "resourceVersion": "<resource-version-43>",
                      "uid": "<uid-44>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get --ignore-not-found --output=json -f <tmp>/alone.yaml
    in: <root>/ends
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "kind": "Pod",
          "metadata": {
              "creationTimestamp": "<time-step-25>",
              "generation": 1,
              "name": "evicted",
              "namespace": "default",
              "resourceVersion": "<resource-version-72>",
              "uid": "<uid-62>"
          },
          "spec": {
              "automountServiceAccountToken": false,
              "containers": [
                  {
                      "image": "pod:1",
                      "imagePullPolicy": "IfNotPresent",
                      "name": "main",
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
              "phase": "Failed",
              "qosClass": "BestEffort",
              "reason": "Evicted"
          }
      }

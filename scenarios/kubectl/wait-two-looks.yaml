description: >-
  Custom resources and Jobs with a time to live change, or go, while a deploy waits for them. Their controllers are
  played by hand, and so are the events of the Jobs.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
stacks:
  - {path: stacks/recovers.yaml, tool: kubectl, options: {wait: true}}
  - {path: stacks/fails.yaml, tool: kubectl, options: {namespace: shop, wait: true}}
  - {path: stacks/locked-out.yaml, tool: kubectl, options: {namespace: shop, wait: true}}
  - {path: told.yaml, tool: kubectl, options: {namespace: jobs, wait: true}}
  - {path: untold.yaml, tool: kubectl, options: {namespace: jobs, wait: true}}
steps:
  - write: setup.yaml
    text: |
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
  - outside: [kubectl, apply, --server-side, -f, setup.yaml]
  - write: account.yaml
    text: |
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
  - outside: [kubectl, apply, --server-side, -f, account.yaml]
  - write: stacks/recovers.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: example.com/v1, kind: Cog, metadata: {name: promised, namespace: shop}}
      - {apiVersion: example.com/v1, kind: Lever, metadata: {name: silent, namespace: shop}}
      - {apiVersion: source.toolkit.fluxcd.io/v1, kind: HelmRepository, metadata: {name: oci-never-reports, namespace: shop}, spec: {type: oci}}
      - {apiVersion: source.toolkit.fluxcd.io/v1, kind: HelmRepository, metadata: {name: promised, namespace: shop}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: template-changed, namespace: shop}, spec: {template: {size: 1}}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: condition-gone, namespace: shop}, status: {conditions: [{type: Ready, status: 'True'}]}}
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
      - {<<: *job, metadata: {name: gets-ttl, namespace: jobs}, spec: {template: *template, completions: 0}}
  - write: stacks/fails.yaml
    text: |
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
  - write: stacks/locked-out.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: not-ready, namespace: shop}, status: {conditions: [{type: Ready, status: 'False'}]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: definition-unreadable, namespace: shop}}
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: pods-unreadable, namespace: shop}
        spec: {storageClassName: '', accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  # These Jobs are gone at the first look, and only events tell how they ended.
  - write: told.yaml
    text: |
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
  - write: untold.yaml
    text: |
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
  - write: old-events.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Event, metadata: {name: old-1, namespace: jobs}, reason: Completed, involvedObject: {kind: Job, namespace: jobs, name: event-of-a-namesake, uid: other}}
      - {apiVersion: v1, kind: Event, metadata: {name: old-2, namespace: jobs}, reason: Completed, involvedObject: {kind: Job, namespace: jobs, name: event-from-before, uid: other}}
  - outside: [kubectl, apply, --server-side, -f, stacks, -f, untold.yaml, -f, old-events.yaml]

  - {edit: stacks/recovers.yaml, old: "conditions: [{type: Ready, status: 'True'}]", new: "phase: Unknown"}
  - {edit: stacks/recovers.yaml, old: "*template, completions: 0}", new: "*template, completions: 0, ttlSecondsAfterFinished: 600}"}
  - write: recovered.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - &ready {apiVersion: example.com/v1, kind: Gear, metadata: {name: condition-gone}, status: {conditions: [{type: Ready, status: 'True'}]}}
      - {<<: *ready, metadata: {name: stalled-before}}
      - {<<: *ready, metadata: {name: failed-before}}
      - {<<: *ready, apiVersion: source.toolkit.fluxcd.io/v1, kind: HelmRepository, metadata: {name: promised}}
      - {<<: *ready, metadata: {name: template-changed}, spec: {template: {size: 2}}}
  - deploy: recorded
    name: recovers
    stack: stacks/recovers.yaml
    meanwhile:
      - outside: [kubectl, apply, --server-side, --force-conflicts, --field-manager=controller, --namespace=shop, -f, recovered.yaml]
        between_looks: true
      - outside: [kubectl, patch, cog/promised, --namespace=shop, --subresource=status, --type=merge, '--patch={"status": {"conditions": [{"type": "Ready", "status": "True"}]}}']
        between_looks: true
      - outside: [kubectl, delete, job/has-ttl, job/gets-ttl, --namespace=jobs]
        between_looks: true

  - edit: stacks/fails.yaml
    old: "# new"
    new: "- {apiVersion: example.com/v1, kind: Cog, metadata: {name: new-and-made-anew}}"
  - write: failed.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: stalls-again}, status: {conditions: [{type: Stalled, status: 'True', lastTransitionTime: '2020-01-02T00:00:00Z'}]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: fails-otherwise}, status: {conditions: [{type: Failed, status: 'True', reason: After}]}}
      - {apiVersion: example.com/v1, kind: Cog, metadata: {name: new-and-made-anew}}
  - deploy: recorded
    name: fails
    stack: stacks/fails.yaml
    meanwhile:
      - outside: [kubectl, delete, cog/new-and-made-anew, --namespace=shop]
        between_looks: true
      - outside: [kubectl, apply, --server-side, --force-conflicts, --field-manager=controller, --namespace=shop, -f, failed.yaml]
        between_looks: true

  # The account may list neither pods nor definitions, and loses its role during the wait.
  - deploy: recorded
    name: locked-out
    stack: stacks/locked-out.yaml
    user: no-lists
    meanwhile:
      - outside: [kubectl, delete, -f, account.yaml]
        between_looks: true

  - write: events.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - &event {apiVersion: v1, kind: Event, metadata: {name: new-1}, reason: BackoffLimitExceeded, involvedObject: &job {kind: Job, namespace: jobs, name: backoff, uid: first}}
      - {<<: *event, metadata: {name: new-2}, reason: MaxFailedIndexesExceeded, involvedObject: {<<: *job, name: indexes}}
      - {<<: *event, metadata: {name: new-3}, involvedObject: {<<: *job, name: second-run-completed}}
      - {<<: *event, metadata: {name: new-4}, reason: SuccessfulCreate, involvedObject: {<<: *job, name: second-run-completed, uid: second}}
      - {<<: *event, metadata: {name: new-5}, reason: Completed, involvedObject: {<<: *job, name: second-run-completed, uid: second}}
      - {<<: *event, metadata: {name: new-6}, involvedObject: {<<: *job, kind: Pod, name: second-run-completed, uid: pod}}
  - deploy: recorded
    name: told
    stack: told.yaml
    meanwhile:
      - outside: [kubectl, apply, --server-side, --namespace=jobs, -f, events.yaml]
      - outside: [kubectl, delete, --namespace=jobs, -f, told.yaml]
        after: kubectl apply
  - edit: untold.yaml
    old: "# new"
    new: "- {<<: *job, metadata: {name: event-from-before}}"
  - deploy: recorded
    name: untold
    stack: untold.yaml
    meanwhile:
      - outside: [kubectl, delete, --namespace=jobs, -f, untold.yaml]
        after: kubectl apply

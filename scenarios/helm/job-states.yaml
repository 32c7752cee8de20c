description: >-
  Releases have Jobs that run, have failed or are dropped, and custom objects. Each is named after what it waits for. A
  Job's service account is missing, so it has no pod and stays as it is.
example: helm-cases
repository: octo-org/shop
showInputs: true
stacks:
  - {path: cases, name: no-wait, tool: helm, options: {release: no-wait, namespace: shop, chart: ./, wait: false}}
  - {path: cases, name: for-jobs, tool: helm, options: {release: for-jobs, namespace: shop, chart: ./, waitForJobs: true}}
  - {path: cases, name: by-default, tool: helm, deployTimeout: 20, options: {release: by-default, namespace: shop, chart: ./, timeout: 10}}
steps:
  - write: live.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Widget, plural: widgets}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
  - outside: [kubectl, create, -f, live.yaml]
  - remove: live.yaml
  - write: cases/objects.yaml
    text: |
      shared:
        - &running {template: {spec: {restartPolicy: Never, serviceAccountName: none, containers: [{name: work, image: "work:1"}]}}}
        - &failing {<<: *running, activeDeadlineSeconds: 1}
        - &web {replicas: 0, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1"}]}}}
      no-wait:
        - {kind: Job, name: failed, spec: *failing}
        - {kind: Job, name: runs-beside, spec: *running}
        - {only: install, kind: Job, name: failed-and-dropped, spec: *failing}
        - {only: install, kind: Job, name: failed-and-becomes-a-test, spec: *failing}
        - {only: upgrade, kind: Job, name: failed-and-becomes-a-test, hook: test, spec: *failing}
      for-jobs:
        - {kind: Job, name: runs, spec: *running}
      by-default:
        - {kind: Job, name: still-runs, spec: *running}
        - {only: upgrade, kind: Job, name: new, spec: {<<: *running, ttlSecondsAfterFinished: 60}}
        - {kind: Widget, name: unchanged}
        - {only: install, kind: Widget, name: changed, spec: {a: one}}
        - {only: upgrade, kind: Widget, name: changed, spec: {a: two}}
        - {kind: Deployment, name: web, spec: *web}
  - outside: [helm, install, no-wait, ./cases, --namespace=shop]
  - outside: [helm, install, for-jobs, ./cases, --namespace=shop]
  - outside: [helm, install, by-default, ./cases, --namespace=shop]
  - outside: [kubectl, wait, --for=condition=Failed, job/failed, job/failed-and-dropped, job/failed-and-becomes-a-test, --namespace=shop]
  - preview: recorded
  - deploy: recorded
    stack: cases:by-default
  # The flags of the command line override the options.
  - write: cases/objects.yaml
    text: |
      no-wait:
        - {kind: Deployment, name: waited-for, spec: {replicas: 0, selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: web, image: "web:1"}]}}}}
      for-jobs:
        - {name: settings}
        - {kind: Job, name: runs, spec: {template: {spec: {restartPolicy: Never, serviceAccountName: none, containers: [{name: work, image: "work:1"}]}}}}
  - deploy: recorded
    name: flag-no-wait
    stack: cases:for-jobs
    wait: false
  - deploy: recorded
    name: flag-wait
    stack: cases:no-wait
    wait: true

description: >-
  With replace, a Job whose template changes is deleted and created again, unless it still runs or the new one is
  invalid. A Job that can be changed in place is updated.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
showInputs: true
values: true
stacks:
  - {path: jobs.yaml, tool: kubectl, options: {namespace: shop, prune: true, replace: [Job]}}
  - {path: running.yaml, tool: kubectl, options: {namespace: shop, replace: [Job]}}
steps:
  - write: jobs.yaml
    text: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: migrate}
      spec: {suspend: true, backoffLimit: 1, template: {spec: {restartPolicy: Never, containers: [{name: a, image: "app:1"}]}}}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: in-place, labels: {version: old}}
      spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}
  - write: running.yaml
    text: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: running}
      spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: "app:1"}]}}}
  - deploy: arranged
  - {edit: jobs.yaml, old: "app:1", new: "app:2"}
  - {edit: jobs.yaml, old: "backoffLimit: 1", new: "backoffLimit: 2"}
  - {edit: jobs.yaml, old: "version: old", new: "version: new"}
  - {edit: running.yaml, old: "app:1", new: "app:2"}
  - {diff: recorded, stack: running.yaml}
  - deploy: recorded
  - {edit: running.yaml, old: "name: a,", new: "name: Not_Valid,"}
  - {preview: recorded, name: invalid, stack: running.yaml}

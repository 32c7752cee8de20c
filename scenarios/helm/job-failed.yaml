description: >-
  A Job fails while the deploy waits for it, and nothing is rolled back. Then the stack is in sync with a note, and
  its deploy fails again.
example: helm-basic
repository: octo-org/shop
stacks:
  - path: jobs
    tool: helm
    options: {release: jobs, namespace: shop, chart: ./, waitForJobs: true, timeout: 7}
steps:
  - write: jobs/Chart.yaml
    text: |
      {apiVersion: v2, name: jobs, version: 1.0.0}
  - write: jobs/templates/migrate.yaml
    text: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: migrate}
      spec:
        activeDeadlineSeconds: 8
        template:
          spec:
            restartPolicy: Never
            serviceAccountName: none # so it has no pod, whose end the last look would race
            containers: [{name: migrate, image: docker.io/library/busybox:1.37.0, args: [CANARY-migrate]}]
  - deploy: recorded
  - preview: recorded
  - deploy: recorded
    name: in-sync

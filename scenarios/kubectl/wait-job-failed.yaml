description: A Job fails while the deploy waits. Nothing is pruned, and the next preview still shows the delete.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - path: app
    tool: kubectl
    options: {namespace: shop, prune: true, wait: true}
steps:
  - remove: app/web.yaml
  - deploy: arranged
  - remove: app/service.json
  - write: app/migrate.yaml
    text: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: migrate}
      spec:
        activeDeadlineSeconds: 3
        template:
          spec:
            restartPolicy: Never
            serviceAccountName: none # so it has no pod, whose end the last look would race
            containers: [{name: migrate, image: docker.io/library/busybox:1.37.0, args: [CANARY-migrate]}]
  - deploy: recorded
  - preview: recorded
    name: after

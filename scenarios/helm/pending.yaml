description: >-
  A job was killed while helm upgraded the release, so the release is left pending. It has no hash until
  someone rolls it back.
example: helm-basic
repository: octo-org/shop
stacks:
  - path: charts/web
    tool: helm
    options: {release: web, namespace: shop, chart: ./, valuesFiles: [values-shop.yaml]}
steps:
  - deploy: arranged
  - write: charts/web/templates/hanging.yaml
    text: |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: {{ .Release.Name }}-hanging
        annotations:
          helm.sh/hook: pre-upgrade
      spec:
        template:
          spec:
            restartPolicy: Never
            nodeSelector: {example.com/nowhere: "true"}
            containers:
              - name: hanging
                image: docker.io/library/busybox:1.37.0
  - outside: [helm, upgrade, web, charts/web, --namespace=shop, --values=charts/web/values-shop.yaml]
    killed_after: 5
    not_before: Job/web-hanging
  - remove: charts/web/templates/hanging.yaml
  - edit: charts/web/values.yaml
    old: "tag: 1.29.1"
    new: "tag: 1.29.2"
  - preview: recorded
  - outside: [helm, rollback, web, "1", --namespace=shop, --wait]
  - deploy: recorded
    name: rolled-back

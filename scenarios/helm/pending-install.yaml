description: A job was killed while helm installed the release for the first time.
example: helm-basic
repository: octo-org/shop
stacks:
  - path: charts/web
    tool: helm
    options: {release: web, namespace: shop, chart: ./, valuesFiles: [values-shop.yaml]}
steps:
  - write: charts/web/templates/hanging.yaml
    text: |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: {{ .Release.Name }}-hanging
        annotations:
          helm.sh/hook: pre-install
      spec:
        template:
          spec:
            restartPolicy: Never
            nodeSelector: {example.com/nowhere: "true"}
            containers:
              - name: hanging
                image: docker.io/library/busybox:1.37.0
  - outside: [helm, install, web, charts/web, --namespace=shop, --values=charts/web/values-shop.yaml]
    killed_after: 5
    not_before: Job/web-hanging
  - remove: charts/web/templates/hanging.yaml
  - preview: recorded
  - outside: [helm, rollback, web, "1", --namespace=shop, --wait]
  - preview: recorded
    name: after

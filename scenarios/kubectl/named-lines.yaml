description: An everyday change with the usual showValues; each change of a person is one line.
example: kubernetes-basic
repository: octo-org/shop
steps:
  - write: sluiceway.yaml
    text: |
      dashboard:
        showValues:
          - spec..containers[*].image
          - spec.replicas
          - spec..resources.requests.*
      stacks:
        - path: app
          tool: kubectl
          options: {namespace: shop, prune: true}
  - edit: app/web.yaml
    old: docker.io/library/nginx:1.29.1
    new: nginx:1.29
  - deploy: arranged
  - edit: app/web.yaml
    old: nginx:1.29
    new: nginx:1.30
  - edit: app/web.yaml
    old: "replicas: 2"
    new: "replicas: 3"
  - edit: app/web.yaml
    old: "- name: GREETING"
    new: "- {name: LOG_LEVEL, value: CANARY-debug}\n            - name: GREETING"
  - edit: app/web.yaml
    old: "\n              cpu: 50m"
    new: ""
  - edit: app/settings.yaml
    old: "log-level: info"
    new: "log-level: debug"
  - remove: app/service.json
  - preview: recorded

description: Two objects of a deployed stack are changed in the code.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
values: true
stacks:
  - path: app
    tool: kubectl
    options: {namespace: shop}
steps:
  - deploy: arranged
  - edit: app/web.yaml
    old: nginx:1.29.1
    new: nginx:1.29.2
  - edit: app/settings.yaml
    old: "log-level: info"
    new: "log-level: debug"
  - preview: recorded

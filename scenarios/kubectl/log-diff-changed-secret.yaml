description: kubectl's own diff, for a person, of a changed Secret and a changed ConfigMap.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
stacks:
  - path: app
    tool: kubectl
    options: {namespace: shop}
steps:
  - deploy: arranged
  - edit: app/credentials.yaml
    old: "token: Q0FOQVJZLWNyZWRlbnRpYWxzLXRva2Vu"
    new: "token: Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="
  - edit: app/settings.yaml
    old: "log-level: info"
    new: "log-level: debug"
  - diff: recorded

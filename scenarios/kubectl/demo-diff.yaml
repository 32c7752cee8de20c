description: kubectl's own diff of a ConfigMap and a Secret, with plain values. The demo shows it.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - path: app
    tool: kubectl
    options: {namespace: shop}
steps:
  - write: app/settings.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings
      data:
        currency: EUR
        log-level: info
        page-size: "20"
  - deploy: arranged
  - edit: app/credentials.yaml
    old: "token: Q0FOQVJZLWNyZWRlbnRpYWxzLXRva2Vu"
    new: "token: Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="
  - edit: app/settings.yaml
    old: "log-level: info"
    new: "log-level: debug"
  - diff: recorded

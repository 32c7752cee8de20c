description: A Service's port gets another number by hand. No apply can undo that, and the stack keeps its row.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - path: app
    tool: kubectl
    options: {namespace: shop}
steps:
  - deploy: arranged
  - outside:
      - kubectl
      - patch
      - service/web
      - --namespace=shop
      - --type=json
      - '--patch=[{"op":"replace","path":"/spec/ports/0/port","value":81}]'
  - edit: app/settings.yaml
    old: "log-level: info"
    new: "log-level: debug"
  - preview: recorded
  - drift: recorded

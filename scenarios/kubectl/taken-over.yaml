description: >-
  Another field manager applied the same objects, with one field more. A deploy takes them over, and that field is told.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - path: app
    tool: kubectl
    options: {namespace: shop}
steps:
  - outside: [kubectl, apply, --server-side, --field-manager=team-a, --namespace=shop, -f, app]
  - edit: app/settings.yaml
    old: "  log-level: info\n"
    new: ""
  - preview: recorded
  - deploy: recorded
  - preview: recorded
    name: after

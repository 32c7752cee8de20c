description: >-
  Someone once applied the directory client-side. What is taken out of the code is removed by a server-side apply,
  or goes back to its default, although its dry run shows nothing.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
values: true
stacks:
  - path: app
    tool: kubectl
    options: {namespace: shop}
steps:
  - outside: [kubectl, apply, --namespace=shop, -f, app]
  - edit: app/settings.yaml
    old: |2
        log-level: info
    new: ""
  - edit: app/web.yaml
    old: |2-
        labels:
          app.kubernetes.io/name: web
      spec:
        replicas: 2
    new: "spec:"
  - preview: recorded
  - deploy: recorded
  - preview: recorded
    name: after

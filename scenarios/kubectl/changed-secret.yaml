description: One value of a Secret changes, one is added, and so does a label, which is no secret.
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
  - edit: app/credentials.yaml
    old: |2
        name: credentials
    new: |2
        name: credentials
        labels:
          rotated: "true"
  - edit: app/credentials.yaml
    old: "  token: Q0FOQVJZLWNyZWRlbnRpYWxzLXRva2Vu"
    new: |2-
        token: Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=
        second: Q0FOQVJZLWNyZWRlbnRpYWxzLXNlY29uZA==
  - preview: recorded

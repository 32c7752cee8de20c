description: With refresh always on, drift stands among the changes and can't be told apart.
example: pulumi-basic
repository: octo-org/shop
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - edit: shop/Pulumi.yaml
    old: "runtime: yaml\n"
    new: |
      runtime: yaml
      options:
        refresh: always
  - outside: [shelf, set, app-1, '{"text": "CANARY-by-hand"}']
  - drift: recorded

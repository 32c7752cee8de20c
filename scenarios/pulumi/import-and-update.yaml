description: An imported item differs from the program. Its two steps are one change.
example: pulumi-basic
repository: octo-org/shop
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - outside: [shelf, set, found-1, '{"text": "CANARY-by-hand"}']
  - edit: shop/Pulumi.yaml
    old: "outputs:\n"
    new: |2
        found:
          type: shelf:Item
          properties:
            text: CANARY-found-text
          options:
            import: found-1
            dependsOn: ['${app}']
      outputs:
  - deploy: recorded

description: An item that someone made is imported as it is.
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
            text: CANARY-by-hand
          options:
            import: found-1
            dependsOn: ['${app}']
      outputs:
  - preview: recorded

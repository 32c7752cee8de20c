description: The program reads an item that it does not manage, which is no change.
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
          get:
            id: found-1
          options:
            dependsOn: ['${app}']
      outputs:
  - preview: recorded

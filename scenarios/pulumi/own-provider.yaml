description: A provider that the program names is a resource like any other.
example: pulumi-basic
repository: octo-org/shop
values: true
showInternals: true
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - edit: shop/Pulumi.yaml
    old: "outputs:\n"
    new: |2
        own:
          type: pulumi:providers:shelf
          options:
            dependsOn: ['${app}']
        note:
          type: shelf:Item
          options:
            provider: ${own}
      outputs:
  - preview: recorded

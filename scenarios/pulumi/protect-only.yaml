description: An item is protected. No step says so, and only a deploy puts it in force.
example: pulumi-basic
repository: octo-org/shop
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - edit: shop/Pulumi.yaml
    old: "      dependsOn: ['${db}']\n"
    new: |2
            dependsOn: ['${db}']
            protect: true
  - deploy: recorded
  - {preview: recorded, name: after}

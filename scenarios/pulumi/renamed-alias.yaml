description: An item gets a new name and keeps the old one as an alias, which moves it in the state.
example: pulumi-basic
repository: octo-org/shop
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - edit: shop/Pulumi.yaml
    old: "  app:\n"
    new: "  web:\n"
  - edit: shop/Pulumi.yaml
    old: "      dependsOn: ['${db}']\n"
    new: |2
            dependsOn: ['${db}']
            aliases: ['urn:pulumi:dev::shop::shelf:index:Item::app']
  - preview: recorded

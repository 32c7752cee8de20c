description: An item with retainOnDelete is taken out of the program. It is forgotten, not deleted.
example: pulumi-basic
repository: octo-org/shop
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - edit: shop/Pulumi.yaml
    old: "      dependsOn: ['${db}']\n"
    new: |2
            dependsOn: ['${db}']
            retainOnDelete: true
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - edit: shop/Pulumi.yaml
    old: |2
        app:
          type: shelf:Item
          properties:
            text: CANARY-app-banner
            labels:
              tier: web
          options:
            dependsOn: ['${db}']
            retainOnDelete: true
    new: ''
  - preview: recorded

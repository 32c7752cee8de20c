description: Only an output of the stack changes.
example: pulumi-basic
repository: octo-org/shop
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - edit: shop/Pulumi.yaml
    old: "  region: ${db.shelf}\n"
    new: |2
        region: ${db.shelf}
        banner: ${app.text}
  - deploy: recorded
  - {preview: recorded, name: after}

description: An item is replaced, and the provider deletes the old one first.
example: pulumi-basic
repository: octo-org/shop
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - edit: shop/Pulumi.yaml
    old: "shelf: north\n"
    new: |
      shelf: north
            slot: one
  - preview: recorded

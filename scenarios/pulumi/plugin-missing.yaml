description: A provider is not installed, and then a language host.
example: pulumi-basic
repository: octo-org/shop
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - write: shop/Pulumi.yaml
    text: |
      name: shop
      runtime: yaml
      resources:
        box:
          type: attic:Box
  - preview: recorded
  - write: shop/Pulumi.yaml
    text: |
      name: shop
      runtime: cobol
  - {preview: recorded, name: language}

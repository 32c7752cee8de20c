description: The first deploy of a program without resources makes only the stack itself.
example: pulumi-basic
repository: octo-org/shop
values: true
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - write: shop/Pulumi.yaml
    text: |
      name: shop
      runtime: yaml
      resources: {}
  - deploy: recorded
  - {preview: recorded, name: after}

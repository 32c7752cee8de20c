description: The program names something that does not exist. Pulumi says why on stdout, and nothing on stderr.
example: pulumi-basic
repository: octo-org/shop
showInternals: true
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - edit: shop/Pulumi.yaml
    old: '${password}'
    new: '${nothing}'
  - preview: recorded

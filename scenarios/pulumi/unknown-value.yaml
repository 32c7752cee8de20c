description: A label depends on an output that a change makes unknown. The deploy finds it equal and leaves it alone.
example: pulumi-basic
repository: octo-org/shop
values: true
showInternals: true
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - edit: shop/Pulumi.yaml
    old: 'tier: web'
    new: "tier: web\n        written: ${db.revision}"
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - edit: shop/Pulumi.yaml
    old: "shelf: north\n"
    new: "shelf: south\n"
  - deploy: recorded

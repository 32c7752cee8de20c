description: Keys with dots, quotes and markup, a list, and a name with the separator of a URN.
example: pulumi-basic
repository: octo-org/shop
showInternals: true
values: true
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - edit: shop/Pulumi.yaml
    old: "        tier: web\n"
    new: |2
              app.kubernetes.io/name: shop
              'with "quotes"': x
              '<b>größe</b>': x
            tags: [one, two]
  - edit: shop/Pulumi.yaml
    old: "outputs:\n"
    new: |2
        odd:
          type: shelf:Item
          name: 'a::b $c'
          options:
            dependsOn: ['${app}']
      outputs:
  - preview: recorded

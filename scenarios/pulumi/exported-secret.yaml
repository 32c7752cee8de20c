description: A secret changes beside a resource that is exported as a whole. Pulumi's plan lists that output every time.
example: pulumi-python
repository: octo-org/shop
showInputs: true
showInternals: true
values: true
steps:
  - outside: [pulumi, stack, init, dev, --cwd=team]
  - edit: team/__main__.py
    old: "desk.register_outputs({})"
    new: |-
      desk.register_outputs({})
      pulumi.export("login", {"desk": desk, "password": pulumi.Output.secret("CANARY-old-password")})
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=team]
  - {edit: team/__main__.py, old: old-password, new: new-password}
  - deploy: recorded
  - {preview: recorded, name: after}

description: An item is made from a value that the preview does not know. With exactPlan off it is deployed unseen.
example: pulumi-python
repository: octo-org/shop
stacks: [{path: team, name: dev, tool: pulumi, options: {exactPlan: false}}]
steps:
  - outside: [pulumi, stack, init, dev, --cwd=team]
  - edit: team/__main__.py
    old: "desk.register_outputs({})\n"
    new: |
      lamp.revision.apply(lambda _: item("bulb", "CANARY-bulb-text"))
      desk.register_outputs({})
  - deploy: recorded

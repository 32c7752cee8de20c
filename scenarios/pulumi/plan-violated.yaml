description: The program does something else when it is deployed. The plan stops it, after one item is written.
example: pulumi-python
repository: octo-org/shop
steps:
  - outside: [pulumi, stack, init, dev, --cwd=team]
  - edit: team/__main__.py
    old: "desk.register_outputs({})\n"
    new: |
      item("note", "CANARY-previewed" if pulumi.runtime.is_dry_run() else "CANARY-deployed", depends_on=[lamp])
      desk.register_outputs({})
  - deploy: recorded

description: An item gets a hook, which is pending until the state has it. The delete of the item then runs it.
example: pulumi-python
repository: octo-org/shop
steps:
  - outside: [pulumi, stack, init, dev, --cwd=team]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=team]
  - edit: team/__main__.py
    old: 'lamp = item("lamp", "CANARY-lamp-text", parent=desk)'
    new: |-
      hooks = pulumi.ResourceHookBinding(before_delete=[pulumi.ResourceHook("backup", lambda _: None)])
      lamp = item("lamp", "CANARY-lamp-text", parent=desk, hooks=hooks)
  - deploy: recorded
  - {preview: recorded, name: after}
  - {edit: team/__main__.py, old: "lamp = item(", new: "# lamp = item("}
  - {preview: recorded, name: removed}

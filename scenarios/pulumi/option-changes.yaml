description: Changes of names, parents, providers, hooks and other options. Each resource is a case, and its name says which.
example: pulumi-cases
repository: octo-org/shop
showInternals: true
values: true
steps:
  - write: lab/__main__.py
    text: |
      import pulumi
      from shelf import EDITED, change, declare, item

      hook = [pulumi.ResourceHook("log", lambda _: None)]
      every_hook = pulumi.ResourceHookBinding(before_create=hook, after_update=hook, before_delete=hook)
      text, shelf = change("old", "new"), change("north", "south")


      def renamed(name, **properties):
          return item(change(f"{name}-before", name), change({}, {"aliases": [pulumi.Alias(f"{name}-before")]}), **properties)


      base = item("unchanged-with-hooks", {"hooks": every_hook}, text="same")
      desk = declare(pulumi.ComponentResource, "lab:index:Desk", "component-with-other-input", None, {"size": text})
      own = declare(pulumi.ProviderResource, "shelf", "default-by-name-only", None, {"zone": text})
      item("gets-own-provider", change({}, {"provider": own}))
      item("gets-parent", change({}, {"parent": desk, "aliases": [pulumi.Alias(parent=None)]}))
      item("protected-and-no-longer-retained", change({"retain_on_delete": True}, {"protect": True}))
      moved = renamed("renamed")
      renamed("renamed-and-replaced", shelf=shelf)
      item("unchanged-but-refers-to-renamed", {"depends_on": [moved], "deleted_with": moved, "replace_with": [moved]})
      item("unchanged-but-dependency-is-deleted", {} if EDITED else {"depends_on": [item("deleted-with-hooks", {"hooks": every_hook})]})
      item("gets-dependency", change({}, {"depends_on": [base]}))
      item("gets-dependency-of-a-property", {"depends_on": [base]}, text=change("same", base.text))
      item("updated-with-new-dependency", change({}, {"depends_on": [base]}), text=text)
      item("unchanged-but-reordered", {"ignore_changes": change(["tags", "text"], ["text", "tags"])})
      item(
          "other-options",
          change(
              {"ignore_changes": ["text"], "custom_timeouts": pulumi.CustomTimeouts(create="1m"), "replacement_trigger": "1"},
              {"hide_diffs": ["text"], "custom_timeouts": pulumi.CustomTimeouts(create="2m"), "replace_with": [base]},
          ),
      )
      item("updated-with-hooks", {"hooks": every_hook}, text=text)
      item("replaced-and-loses-hooks", change({"hooks": every_hook}, {}), shelf=shelf)
      item("replaced-with-other-timeout", {"custom_timeouts": pulumi.CustomTimeouts(create=change("1m", "2m"))}, shelf=shelf)
      if EDITED:
          item("created-with-hooks", {"hooks": every_hook})
  # The default provider gets a changed, an added and a removed setting. One has the older spelling.
  - edit: lab/Pulumi.dev.yaml
    old: "==\n"
    new: "==\nconfig: {'shelf:config:region': north, 'shelf:owner': same, 'shelf:retries': '1'}\n"
  - outside: [pulumi, stack, init, dev, --cwd=lab]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=lab]
  - {edit: lab/shelf.py, old: EDITED = False, new: EDITED = True}
  - {edit: lab/Pulumi.dev.yaml, old: north, new: south}
  - {edit: lab/Pulumi.dev.yaml, old: "'shelf:retries': '1'", new: "'shelf:zone': a"}
  - deploy: recorded

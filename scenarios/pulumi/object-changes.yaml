description: Every kind of change of an object or an output in one deploy. Each resource is a case, and its name says which.
example: pulumi-cases
repository: octo-org/shop
showInternals: true
values: true
showValues: [text, shelf, 'labels.*', 'tags[*]', size]
steps:
  - write: lab/__main__.py
    text: |
      import pulumi
      from shelf import EDITED, change, crate, declare, item

      updated = item(
          "updated",
          text=change("old", "new"),
          name=change("not-shown", "still-not-shown"),
          labels=change({"gone": "1", "kept": "2", "tier": "web"}, {"added": "3", "kept": "2", "tier": "db"}),
          tags=change(["a", "b"], ["a", "c", "d"]),
      )
      item("follows-an-unknown", text=updated.revision.apply(str))
      item("replaced", shelf=change("north", "south"), text=change("old", "new"))
      first = item("deleted-first", slot=change("1", "2"))
      item("replaced-along", shelf=first.slot)
      item("replaced-and-retained", {"retain_on_delete": True}, shelf=change("north", "south"))
      item("tainted")
      item("let-go", change({}, {"id": "let-go-1"}))
      item("read-then-made", change({"id": "spare-1"}, {}))
      item("still-read", {"id": "spare-2"})
      crate("reports-names", style="names", size=change(1, 2), labels=change({"a": "1"}, {"a": "2"}))
      crate("reports-replacing-name", style="names", shelf=change("north", "south"), text=change("old", "new"))
      crate("reports-only-replaces", style="replaces", shelf=change("north", "south"), text=change("old", "new"))
      crate("reports-nothing", style="nothing", text=change("old", "new"), labels=change({"a": "1"}, {"a": "2"}))
      crate("internal-key-beside-another", __meta=change("1", "2"), text=change("old", "new"))
      crate("internal-key-alone", __meta=change("1", "2"))
      if EDITED:
          item("created-from-an-unknown", text=updated.revision.apply(str))
          item("imported-and-protected", {"import_": "spare-3", "protect": True}, text="spare")
          declare(pulumi.ComponentResource, "lab:index:Desk", "component-without-outputs", None, {})
      else:
          item("deleted")
          item("deleted-early", shelf=first.slot)
          item("forgotten", {"retain_on_delete": True})
          item("no-longer-read", {"id": "spare-4"})

      outputs = {
          "unchanged": {"list": [1, {"a": "b"}]},
          "unknown": updated.revision,
          "unknownWithin": {"list": [updated.revision]},
          "addedAndUnknown": change(None, updated.revision),
          "added": change(None, "new"),
          "removed": change("old", None),
          "longerList": change([1], [1, 2]),
          "otherElement": change([1, 2], [1, 3]),
          "otherKey": change({"a": 1}, {"a": 1, "b": 1}),
          "otherValue": change({"a": 1, "b": 1}, {"a": 1, "b": 2}),
          "otherType": change("1", 1),
          "listToMap": change(["a"], {"a": 1}),
          "mapToList": change({"a": 1}, ["a"]),
      }
      for name, value in outputs.items():
          if value is not None:
              pulumi.export(name, value)
  - outside: [shelf, set, spare-1, '{"text": "spare"}']
  - outside: [shelf, set, spare-2, '{"text": "spare"}']
  - outside: [shelf, set, spare-3, '{"text": "spare"}']
  - outside: [shelf, set, spare-4, '{"text": "spare"}']
  - outside: [pulumi, stack, init, dev, --cwd=lab]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=lab]
  - outside: [pulumi, state, taint, 'urn:pulumi:dev::lab::shelf:index:Item::tainted', --yes, --stack=dev, --cwd=lab]
  - {edit: lab/shelf.py, old: EDITED = False, new: EDITED = True}
  - deploy: recorded

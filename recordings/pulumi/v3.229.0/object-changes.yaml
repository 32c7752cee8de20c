format: 2
scenario: object-changes
description: Every kind of change of an object or an output in one deploy. Each resource is a case, and its name says which.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.229.0}
digest: sha256:9cd766d7be676ddbbc8e010464b32b849f54a20e1c3b00cd8e7adf4ce421e52f
scenario_digest: sha256:3f9ac866278ad1b697374d23f5d01421
steps:
- deploy: deploy
  files:
    lab/Pulumi.dev.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.yaml: |
      name: lab
      runtime: python
    lab/__main__.py: |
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
    lab/shelf.py: |
      """Declares resources one after the other, without dependencies between them."""

      import hashlib
      import os
      from pathlib import Path

      import pulumi

      EDITED = True
      STACK = pulumi.get_stack()

      _declared = []


      def change(old: object, new: object) -> object:
          """Return ``old`` until the scenario has edited this file."""
          return new if EDITED else old


      async def _wait_for(resources: list) -> None:
          for resource in resources:
              await resource.urn.future()


      def declare(base: type, kind: str, name: str, options: dict | None, properties: dict) -> pulumi.Resource:
          """Declare a resource. An input that turns out to be None makes it wait, and is not sent."""
          properties = {**properties, "after": _wait_for(_declared[-1:])}
          _declared.append(base(kind, name, properties, pulumi.ResourceOptions(**options or {})))
          return _declared[-1]


      def item(name: str, options: dict | None = None, /, **properties: object) -> pulumi.Resource:
          """Declare an item."""
          return declare(pulumi.CustomResource, "shelf:index:Item", name, options, {"revision": None, **properties})


      def crate(name: str, options: dict | None = None, /, **properties: object) -> pulumi.Resource:
          """Declare a crate, which takes any property."""
          return declare(pulumi.CustomResource, "shelf:index:Crate", name, options, properties)


      def random_word() -> str:
          """Return seven hex digits that differ from call to call, also between two runs."""
          calls = Path(os.environ["SHELF_DIR"]).with_name(f"calls-{STACK}")
          with calls.open("a") as stream:
              stream.write(".")
          return hashlib.sha256(calls.read_bytes()).hexdigest()[:7]
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      v3.229.0
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:dev::lab::lab:index:Desk::component-without-outputs",
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::lab:index:Desk::component-without-outputs",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::created-from-an-unknown",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::created-from-an-unknown",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::updated"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": [
                              "urn:pulumi:dev::lab::shelf:index:Item::updated"
                          ]
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create-replacement",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces",
                      "custom": true,
                      "id": "reports-only-replaces-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "shelf": "north",
                          "style": "replaces",
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "shelf": "north",
                          "style": "replaces",
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "style": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "shelf": "south",
                          "style": "replaces",
                          "text": "new"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "style": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "replaceReasons": [
                      "shelf"
                  ],
                  "detailedDiff": {}
              },
              {
                  "op": "create-replacement",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name",
                      "custom": true,
                      "id": "reports-replacing-name-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "shelf": "north",
                          "style": "names",
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "shelf": "north",
                          "style": "names",
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "style": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "shelf": "south",
                          "style": "names",
                          "text": "new"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "style": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "shelf",
                      "text"
                  ],
                  "replaceReasons": [
                      "shelf"
                  ],
                  "detailedDiff": {}
              },
              {
                  "op": "create-replacement",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::deleted-first",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::deleted-first",
                      "custom": true,
                      "id": "deleted-first-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "slot": "1"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "slot": "1"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "slot": []
                      },
                      "pendingReplacement": true,
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::deleted-first",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "slot": "2"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "slot": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "slot"
                  ],
                  "replaceReasons": [
                      "slot"
                  ],
                  "detailedDiff": {
                      "slot": {
                          "kind": "update-replace",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "create-replacement",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::read-then-made",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::read-then-made",
                      "custom": true,
                      "id": "spare-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "revision": 1,
                          "text": "spare"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "external": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::read-then-made",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create-replacement",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced",
                      "custom": true,
                      "id": "replaced-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north",
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "shelf": "north",
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "south",
                          "text": "new"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "shelf",
                      "text"
                  ],
                  "replaceReasons": [
                      "shelf"
                  ],
                  "detailedDiff": {
                      "shelf": {
                          "kind": "update-replace",
                          "inputDiff": false
                      },
                      "text": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "create-replacement",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-along",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-along",
                      "custom": true,
                      "id": "replaced-along-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "1"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "1"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::deleted-first"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:dev::lab::shelf:index:Item::deleted-first"
                          ]
                      },
                      "pendingReplacement": true,
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-along",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "2"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::deleted-first"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:dev::lab::shelf:index:Item::deleted-first"
                          ]
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "replaceReasons": [
                      "shelf"
                  ],
                  "detailedDiff": null
              },
              {
                  "op": "create-replacement",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained",
                      "custom": true,
                      "id": "replaced-and-retained-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "retainOnDelete": true,
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "south"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "retainOnDelete": true,
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "shelf"
                  ],
                  "replaceReasons": [
                      "shelf"
                  ],
                  "detailedDiff": {
                      "shelf": {
                          "kind": "update-replace",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "create-replacement",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::tainted",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::tainted",
                      "custom": true,
                      "id": "tainted-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "taint": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::tainted",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "replaceReasons": [
                      "id"
                  ],
                  "detailedDiff": null
              },
              {
                  "op": "delete",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::deleted",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::deleted",
                      "custom": true,
                      "id": "deleted-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "delete",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::forgotten",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::forgotten",
                      "custom": true,
                      "id": "forgotten-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "retainOnDelete": true,
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces",
                      "custom": true,
                      "delete": true,
                      "id": "reports-only-replaces-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "shelf": "north",
                          "style": "replaces",
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "shelf": "north",
                          "style": "replaces",
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "style": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name",
                      "custom": true,
                      "delete": true,
                      "id": "reports-replacing-name-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "shelf": "north",
                          "style": "names",
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "shelf": "north",
                          "style": "names",
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "style": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::deleted-early",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::deleted-early",
                      "custom": true,
                      "id": "deleted-early-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "1"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "1"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::deleted-first"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:dev::lab::shelf:index:Item::deleted-first"
                          ]
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::deleted-first",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::deleted-first",
                      "custom": true,
                      "id": "deleted-first-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "slot": "1"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "slot": "1"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "slot": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced",
                      "custom": true,
                      "delete": true,
                      "id": "replaced-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north",
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "shelf": "north",
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-along",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-along",
                      "custom": true,
                      "id": "replaced-along-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "1"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "1"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::deleted-first"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:dev::lab::shelf:index:Item::deleted-first"
                          ]
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained",
                      "custom": true,
                      "delete": true,
                      "id": "replaced-and-retained-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "retainOnDelete": true,
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::tainted",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::tainted",
                      "custom": true,
                      "delete": true,
                      "id": "tainted-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "taint": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "discard",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::no-longer-read",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::no-longer-read",
                      "custom": true,
                      "id": "spare-4",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "revision": 1,
                          "text": "spare"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "external": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "discard-replaced",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::read-then-made",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::read-then-made",
                      "custom": true,
                      "delete": true,
                      "id": "spare-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "revision": 1,
                          "text": "spare"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "external": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "import",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::imported-and-protected",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::imported-and-protected",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "spare"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "importID": "spare-3"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "read",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::let-go",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::let-go",
                      "custom": true,
                      "id": "let-go-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::let-go",
                      "custom": true,
                      "id": "let-go-1",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "external": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "read",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::still-read",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::still-read",
                      "custom": true,
                      "id": "spare-2",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "revision": 1,
                          "text": "spare"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "external": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::still-read",
                      "custom": true,
                      "id": "spare-2",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "external": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "replace",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces",
                      "custom": true,
                      "delete": true,
                      "id": "reports-only-replaces-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "shelf": "north",
                          "style": "replaces",
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "shelf": "north",
                          "style": "replaces",
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "style": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "shelf": "south",
                          "style": "replaces",
                          "text": "new"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                          "shelf": "south",
                          "style": "replaces",
                          "text": "new"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "style": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "replaceReasons": [
                      "shelf"
                  ],
                  "detailedDiff": {}
              },
              {
                  "op": "replace",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name",
                      "custom": true,
                      "delete": true,
                      "id": "reports-replacing-name-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "shelf": "north",
                          "style": "names",
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "shelf": "north",
                          "style": "names",
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "style": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "shelf": "south",
                          "style": "names",
                          "text": "new"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                          "shelf": "south",
                          "style": "names",
                          "text": "new"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "style": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "shelf",
                      "text"
                  ],
                  "replaceReasons": [
                      "shelf"
                  ],
                  "detailedDiff": {}
              },
              {
                  "op": "replace",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::deleted-first",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::deleted-first",
                      "custom": true,
                      "id": "deleted-first-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "slot": "1"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "slot": "1"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "slot": []
                      },
                      "pendingReplacement": true,
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::deleted-first",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "slot": "2"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "slot": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "slot"
                  ],
                  "replaceReasons": [
                      "slot"
                  ],
                  "detailedDiff": {
                      "slot": {
                          "kind": "update-replace",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "replace",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::read-then-made",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::read-then-made",
                      "custom": true,
                      "delete": true,
                      "id": "spare-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "revision": 1,
                          "text": "spare"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "external": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::read-then-made",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "replace",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced",
                      "custom": true,
                      "delete": true,
                      "id": "replaced-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north",
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "shelf": "north",
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "south",
                          "text": "new"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                          "shelf": "south",
                          "text": "new"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "shelf",
                      "text"
                  ],
                  "replaceReasons": [
                      "shelf"
                  ],
                  "detailedDiff": {
                      "shelf": {
                          "kind": "update-replace",
                          "inputDiff": false
                      },
                      "text": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "replace",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-along",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-along",
                      "custom": true,
                      "id": "replaced-along-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "1"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "1"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::deleted-first"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:dev::lab::shelf:index:Item::deleted-first"
                          ]
                      },
                      "pendingReplacement": true,
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-along",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "2"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::deleted-first"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:dev::lab::shelf:index:Item::deleted-first"
                          ]
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "replace",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained",
                      "custom": true,
                      "delete": true,
                      "id": "replaced-and-retained-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "retainOnDelete": true,
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "south"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                          "shelf": "south"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "retainOnDelete": true,
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "shelf"
                  ],
                  "replaceReasons": [
                      "shelf"
                  ],
                  "detailedDiff": {
                      "shelf": {
                          "kind": "update-replace",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "replace",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::tainted",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::tainted",
                      "custom": true,
                      "delete": true,
                      "id": "tainted-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "taint": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::tainted",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "replaceReasons": [
                      "id"
                  ],
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "listToMap": [
                              "a"
                          ],
                          "longerList": [
                              1
                          ],
                          "mapToList": {
                              "a": 1
                          },
                          "otherElement": [
                              1,
                              2
                          ],
                          "otherKey": {
                              "a": 1
                          },
                          "otherType": "1",
                          "otherValue": {
                              "a": 1,
                              "b": 1
                          },
                          "removed": "old",
                          "unchanged": {
                              "list": [
                                  1,
                                  {
                                      "a": "b"
                                  }
                              ]
                          },
                          "unknown": 1,
                          "unknownWithin": {
                              "list": [
                                  1
                              ]
                          }
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::internal-key-alone",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::internal-key-alone",
                      "custom": true,
                      "id": "internal-key-alone-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "__meta": "1"
                      },
                      "outputs": {
                          "__meta": "1",
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__meta": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::internal-key-alone",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "__meta": "2"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__meta": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "__meta"
                  ],
                  "detailedDiff": {
                      "__meta": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::internal-key-beside-another",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::internal-key-beside-another",
                      "custom": true,
                      "id": "internal-key-beside-another-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "__meta": "1",
                          "text": "old"
                      },
                      "outputs": {
                          "__meta": "1",
                          "length": 3,
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__meta": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::internal-key-beside-another",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "__meta": "2",
                          "text": "new"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__meta": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "__meta",
                      "text"
                  ],
                  "detailedDiff": {
                      "__meta": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "text": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-names",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-names",
                      "custom": true,
                      "id": "reports-names-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a": "1"
                          },
                          "size": 1,
                          "style": "names"
                      },
                      "outputs": {
                          "labels": {
                              "a": "1"
                          },
                          "length": 0,
                          "revision": 1,
                          "size": 1,
                          "style": "names"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "size": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-names",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a": "2"
                          },
                          "size": 2,
                          "style": "names"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "size": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "labels",
                      "size"
                  ],
                  "detailedDiff": {}
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing",
                      "custom": true,
                      "id": "reports-nothing-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a": "1"
                          },
                          "style": "nothing",
                          "text": "old"
                      },
                      "outputs": {
                          "labels": {
                              "a": "1"
                          },
                          "length": 3,
                          "revision": 1,
                          "style": "nothing",
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a": "2"
                          },
                          "style": "nothing",
                          "text": "new"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": {}
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::follows-an-unknown",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::follows-an-unknown",
                      "custom": true,
                      "id": "follows-an-unknown-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "1.0"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "text": "1.0"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::updated"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": [
                              "urn:pulumi:dev::lab::shelf:index:Item::updated"
                          ]
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::follows-an-unknown",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::updated"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": [
                              "urn:pulumi:dev::lab::shelf:index:Item::updated"
                          ]
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "text"
                  ],
                  "detailedDiff": {
                      "text": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::updated",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::updated",
                      "custom": true,
                      "id": "updated-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "gone": "1",
                              "kept": "2",
                              "tier": "web"
                          },
                          "name": "not-shown",
                          "tags": [
                              "a",
                              "b"
                          ],
                          "text": "old"
                      },
                      "outputs": {
                          "labels": {
                              "gone": "1",
                              "kept": "2",
                              "tier": "web"
                          },
                          "length": 3,
                          "name": "not-shown",
                          "revision": 1,
                          "tags": [
                              "a",
                              "b"
                          ],
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "name": [],
                          "tags": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::updated",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "added": "3",
                              "kept": "2",
                              "tier": "db"
                          },
                          "name": "still-not-shown",
                          "tags": [
                              "a",
                              "c",
                              "d"
                          ],
                          "text": "new"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "name": [],
                          "tags": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "labels",
                      "name",
                      "tags",
                      "text"
                  ],
                  "detailedDiff": {
                      "labels.added": {
                          "kind": "add",
                          "inputDiff": false
                      },
                      "labels.gone": {
                          "kind": "delete",
                          "inputDiff": false
                      },
                      "labels.tier": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "name": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "tags[1]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "tags[2]": {
                          "kind": "add",
                          "inputDiff": false
                      },
                      "text": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              }
          ],
          "duration": 0,
          "changeSummary": {
              "create": 2,
              "delete": 2,
              "discard": 1,
              "import": 1,
              "replace": 8,
              "same": 1,
              "update": 6
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::lab:index:Desk::component-without-outputs","type":"lab:index:Desk","old":null,"new":{"type":"lab:index:Desk","urn":"urn:pulumi:dev::lab::lab:index:Desk::component-without-outputs","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::lab:index:Desk::component-without-outputs","type":"lab:index:Desk","old":null,"new":{"type":"lab:index:Desk","urn":"urn:pulumi:dev::lab::lab:index:Desk::component-without-outputs","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::shelf:index:Item::created-from-an-unknown","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::created-from-an-unknown","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::shelf:index:Item::created-from-an-unknown","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::created-from-an-unknown","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"outputs":{"length":36,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","custom":true,"id":"reports-only-replaces-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","style":"replaces","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","style":"replaces","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south","style":"replaces","text":"new"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","custom":true,"delete":true,"id":"reports-only-replaces-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","style":"replaces","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","style":"replaces","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south","style":"replaces","text":"new"},"outputs":{"length":3,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south","style":"replaces","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","custom":true,"delete":true,"id":"reports-only-replaces-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","style":"replaces","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","style":"replaces","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south","style":"replaces","text":"new"},"outputs":{"length":3,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south","style":"replaces","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"detailedDiff":{},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","custom":true,"delete":true,"id":"reports-only-replaces-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","style":"replaces","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","style":"replaces","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south","style":"replaces","text":"new"},"outputs":{"length":3,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south","style":"replaces","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"detailedDiff":{},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","custom":true,"delete":true,"id":"reports-only-replaces-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","style":"replaces","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","style":"replaces","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","custom":true,"delete":true,"id":"reports-only-replaces-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","style":"replaces","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","style":"replaces","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","custom":true,"id":"reports-replacing-name-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","style":"names","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","style":"names","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south","style":"names","text":"new"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf","text"],"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","custom":true,"delete":true,"id":"reports-replacing-name-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","style":"names","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","style":"names","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south","style":"names","text":"new"},"outputs":{"length":3,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south","style":"names","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf","text"],"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","custom":true,"delete":true,"id":"reports-replacing-name-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","style":"names","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","style":"names","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south","style":"names","text":"new"},"outputs":{"length":3,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south","style":"names","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf","text"],"detailedDiff":{},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","custom":true,"delete":true,"id":"reports-replacing-name-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","style":"names","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","style":"names","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south","style":"names","text":"new"},"outputs":{"length":3,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south","style":"names","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf","text"],"detailedDiff":{},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","custom":true,"delete":true,"id":"reports-replacing-name-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","style":"names","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","style":"names","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","custom":true,"delete":true,"id":"reports-replacing-name-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","style":"names","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","style":"names","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","custom":true,"delete":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","custom":true,"delete":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","custom":true,"delete":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"discard-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","custom":true,"delete":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"discard-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","custom":true,"delete":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","custom":true,"id":"replaced-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south","text":"new"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf","text"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","custom":true,"delete":true,"id":"replaced-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south","text":"new"},"outputs":{"length":3,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf","text"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","custom":true,"delete":true,"id":"replaced-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south","text":"new"},"outputs":{"length":3,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf","text"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","custom":true,"delete":true,"id":"replaced-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south","text":"new"},"outputs":{"length":3,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf","text"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","custom":true,"delete":true,"id":"replaced-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","custom":true,"delete":true,"id":"replaced-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","custom":true,"id":"replaced-and-retained-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{"shelf":"south"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","custom":true,"delete":true,"id":"replaced-and-retained-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{"shelf":"south"},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","custom":true,"delete":true,"id":"replaced-and-retained-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{"shelf":"south"},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","custom":true,"delete":true,"id":"replaced-and-retained-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{"shelf":"south"},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","custom":true,"delete":true,"id":"replaced-and-retained-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","custom":true,"delete":true,"id":"replaced-and-retained-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","custom":true,"id":"tainted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","taint":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["id"],"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","custom":true,"delete":true,"id":"tainted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","taint":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["id"],"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","custom":true,"delete":true,"id":"tainted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","taint":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["id"],"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","custom":true,"delete":true,"id":"tainted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","taint":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["id"],"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","custom":true,"delete":true,"id":"tainted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","taint":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","custom":true,"delete":true,"id":"tainted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","taint":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted","custom":true,"id":"deleted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted","custom":true,"id":"deleted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:dev::lab::shelf:index:Item::forgotten","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::forgotten","custom":true,"id":"forgotten-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:dev::lab::shelf:index:Item::forgotten","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::forgotten","custom":true,"id":"forgotten-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-early","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-early","custom":true,"id":"deleted-early-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"1"},"outputs":{"length":0,"revision":1,"shelf":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-early","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-early","custom":true,"id":"deleted-early-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"1"},"outputs":{"length":0,"revision":1,"shelf":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"remove-pending-replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-early","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-early","custom":true,"id":"deleted-early-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"1"},"outputs":{"length":0,"revision":1,"shelf":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"remove-pending-replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-early","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-early","custom":true,"id":"deleted-early-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"1"},"outputs":{"length":0,"revision":1,"shelf":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","custom":true,"id":"deleted-first-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"slot":"1"},"outputs":{"length":0,"revision":1,"slot":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","custom":true,"id":"deleted-first-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"slot":"1"},"outputs":{"length":0,"revision":1,"slot":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","custom":true,"id":"deleted-first-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"slot":"1"},"outputs":{"length":0,"revision":1,"slot":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"slot":"2"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["slot"],"diffs":["slot"],"detailedDiff":{"slot":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","custom":true,"id":"deleted-first-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"slot":"1"},"outputs":{"length":0,"revision":1,"slot":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"slot":"2"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["slot"],"diffs":["slot"],"detailedDiff":{"slot":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","custom":true,"id":"deleted-first-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"slot":"1"},"outputs":{"length":0,"revision":1,"slot":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"slot":"2"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["slot"],"diffs":["slot"],"detailedDiff":{"slot":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","custom":true,"id":"deleted-first-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"slot":"1"},"outputs":{"length":0,"revision":1,"slot":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"slot":"2"},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","slot":"2"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["slot"],"diffs":["slot"],"detailedDiff":{"slot":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","custom":true,"id":"replaced-along-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"1"},"outputs":{"length":0,"revision":1,"shelf":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","custom":true,"id":"replaced-along-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"1"},"outputs":{"length":0,"revision":1,"shelf":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","custom":true,"id":"replaced-along-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"1"},"outputs":{"length":0,"revision":1,"shelf":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"2"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","custom":true,"id":"replaced-along-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"1"},"outputs":{"length":0,"revision":1,"shelf":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"2"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","custom":true,"id":"replaced-along-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"1"},"outputs":{"length":0,"revision":1,"shelf":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"2"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","custom":true,"id":"replaced-along-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"1"},"outputs":{"length":0,"revision":1,"shelf":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"2"},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"2"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"discard","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-read","custom":true,"id":"spare-4","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"discard","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-read","custom":true,"id":"spare-4","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"import","urn":"urn:pulumi:dev::lab::shelf:index:Item::imported-and-protected","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::imported-and-protected","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","protect":true,"inputs":{"text":"spare"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"import","urn":"urn:pulumi:dev::lab::shelf:index:Item::imported-and-protected","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::imported-and-protected","custom":true,"id":"spare-3","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","protect":true,"inputs":{"text":"spare"},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::imported-and-protected","custom":true,"id":"spare-3","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","protect":true,"inputs":{"text":"spare"},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"read","urn":"urn:pulumi:dev::lab::shelf:index:Item::let-go","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::let-go","custom":true,"id":"let-go-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::let-go","custom":true,"id":"let-go-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"read","urn":"urn:pulumi:dev::lab::shelf:index:Item::let-go","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::let-go","custom":true,"id":"let-go-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::let-go","custom":true,"id":"let-go-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"read","urn":"urn:pulumi:dev::lab::shelf:index:Item::still-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::still-read","custom":true,"id":"spare-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::still-read","custom":true,"id":"spare-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"read","urn":"urn:pulumi:dev::lab::shelf:index:Item::still-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::still-read","custom":true,"id":"spare-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::still-read","custom":true,"id":"spare-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"listToMap":["a"],"longerList":[1],"mapToList":{"a":1},"otherElement":[1,2],"otherKey":{"a":1},"otherType":"1","otherValue":{"a":1,"b":1},"removed":"old","unchanged":{"list":[1,{"a":"b"}]},"unknown":1,"unknownWithin":{"list":[1]}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"listToMap":["a"],"longerList":[1],"mapToList":{"a":1},"otherElement":[1,2],"otherKey":{"a":1},"otherType":"1","otherValue":{"a":1,"b":1},"removed":"old","unchanged":{"list":[1,{"a":"b"}]},"unknown":1,"unknownWithin":{"list":[1]}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"listToMap":["a"],"longerList":[1],"mapToList":{"a":1},"otherElement":[1,2],"otherKey":{"a":1},"otherType":"1","otherValue":{"a":1,"b":1},"removed":"old","unchanged":{"list":[1,{"a":"b"}]},"unknown":1,"unknownWithin":{"list":[1]}},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"listToMap":["a"],"longerList":[1],"mapToList":{"a":1},"otherElement":[1,2],"otherKey":{"a":1},"otherType":"1","otherValue":{"a":1,"b":1},"removed":"old","unchanged":{"list":[1,{"a":"b"}]},"unknown":1,"unknownWithin":{"list":[1]}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"added":"new","addedAndUnknown":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","listToMap":{"a":1},"longerList":[1,2],"mapToList":["a"],"otherElement":[1,3],"otherKey":{"a":1,"b":1},"otherType":1,"otherValue":{"a":1,"b":2},"unchanged":{"list":[1,{"a":"b"}]},"unknown":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","unknownWithin":{"list":["04da6b54-80e4-46f7-96ec-b56ff0331ba9"]}},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::internal-key-alone","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::internal-key-alone","custom":true,"id":"internal-key-alone-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__meta":"1"},"outputs":{"__meta":"1","length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::internal-key-alone","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__meta":"2"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["__meta"],"detailedDiff":{"__meta":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::internal-key-alone","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::internal-key-alone","custom":true,"id":"internal-key-alone-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__meta":"1"},"outputs":{"__meta":"1","length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::internal-key-alone","custom":true,"id":"internal-key-alone-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__meta":"2"},"outputs":{"__meta":"2","length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["__meta"],"detailedDiff":{"__meta":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::internal-key-beside-another","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::internal-key-beside-another","custom":true,"id":"internal-key-beside-another-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__meta":"1","text":"old"},"outputs":{"__meta":"1","length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::internal-key-beside-another","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__meta":"2","text":"new"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["__meta","text"],"detailedDiff":{"__meta":{"diffKind":"update","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::internal-key-beside-another","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::internal-key-beside-another","custom":true,"id":"internal-key-beside-another-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__meta":"1","text":"old"},"outputs":{"__meta":"1","length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::internal-key-beside-another","custom":true,"id":"internal-key-beside-another-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__meta":"2","text":"new"},"outputs":{"__meta":"2","length":3,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["__meta","text"],"detailedDiff":{"__meta":{"diffKind":"update","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-names","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-names","custom":true,"id":"reports-names-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"},"size":1,"style":"names"},"outputs":{"labels":{"a":"1"},"length":0,"revision":1,"size":1,"style":"names"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-names","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"2"},"size":2,"style":"names"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels","size"],"detailedDiff":{},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-names","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-names","custom":true,"id":"reports-names-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"},"size":1,"style":"names"},"outputs":{"labels":{"a":"1"},"length":0,"revision":1,"size":1,"style":"names"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-names","custom":true,"id":"reports-names-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"2"},"size":2,"style":"names"},"outputs":{"labels":{"a":"2"},"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","size":2,"style":"names"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels","size"],"detailedDiff":{},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"},"style":"nothing","text":"old"},"outputs":{"labels":{"a":"1"},"length":3,"revision":1,"style":"nothing","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"2"},"style":"nothing","text":"new"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"},"style":"nothing","text":"old"},"outputs":{"labels":{"a":"1"},"length":3,"revision":1,"style":"nothing","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"2"},"style":"nothing","text":"new"},"outputs":{"labels":{"a":"2"},"length":3,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","style":"nothing","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::follows-an-unknown","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::follows-an-unknown","custom":true,"id":"follows-an-unknown-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"1.0"},"outputs":{"length":3,"revision":1,"text":"1.0"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::follows-an-unknown","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::follows-an-unknown","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::follows-an-unknown","custom":true,"id":"follows-an-unknown-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"1.0"},"outputs":{"length":3,"revision":1,"text":"1.0"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::follows-an-unknown","custom":true,"id":"follows-an-unknown-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"outputs":{"length":36,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"gone":"1","kept":"2","tier":"web"},"name":"not-shown","tags":["a","b"],"text":"old"},"outputs":{"labels":{"gone":"1","kept":"2","tier":"web"},"length":3,"name":"not-shown","revision":1,"tags":["a","b"],"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"added":"3","kept":"2","tier":"db"},"name":"still-not-shown","tags":["a","c","d"],"text":"new"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels","name","tags","text"],"detailedDiff":{"labels.added":{"diffKind":"add","inputDiff":false},"labels.gone":{"diffKind":"delete","inputDiff":false},"labels.tier":{"diffKind":"update","inputDiff":false},"name":{"diffKind":"update","inputDiff":false},"tags[1]":{"diffKind":"update","inputDiff":false},"tags[2]":{"diffKind":"add","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"gone":"1","kept":"2","tier":"web"},"name":"not-shown","tags":["a","b"],"text":"old"},"outputs":{"labels":{"gone":"1","kept":"2","tier":"web"},"length":3,"name":"not-shown","revision":1,"tags":["a","b"],"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"added":"3","kept":"2","tier":"db"},"name":"still-not-shown","tags":["a","c","d"],"text":"new"},"outputs":{"labels":{"added":"3","kept":"2","tier":"db"},"length":3,"name":"still-not-shown","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","tags":["a","c","d"],"text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels","name","tags","text"],"detailedDiff":{"labels.added":{"diffKind":"add","inputDiff":false},"labels.gone":{"diffKind":"delete","inputDiff":false},"labels.tier":{"diffKind":"update","inputDiff":false},"name":{"diffKind":"update","inputDiff":false},"tags[1]":{"diffKind":"update","inputDiff":false},"tags[2]":{"diffKind":"add","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":2,"delete":2,"discard":1,"import":1,"replace":8,"same":1,"update":6},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "resourcePlans": {
              "urn:pulumi:dev::lab::lab:index:Desk::component-without-outputs": {
                  "goal": {
                      "type": "lab:index:Desk",
                      "name": "component-without-outputs",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": null,
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::pulumi:providers:shelf::default": {
                  "goal": {
                      "type": "pulumi:providers:shelf",
                      "name": "default",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {},
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-dev",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {
                          "adds": {
                              "added": "new",
                              "addedAndUnknown": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                          },
                          "deletes": [
                              "removed"
                          ],
                          "updates": {
                              "listToMap": {
                                  "a": 1
                              },
                              "longerList": [
                                  1,
                                  2
                              ],
                              "mapToList": [
                                  "a"
                              ],
                              "otherElement": [
                                  1,
                                  3
                              ],
                              "otherKey": {
                                  "a": 1,
                                  "b": 1
                              },
                              "otherType": 1,
                              "otherValue": {
                                  "a": 1,
                                  "b": 2
                              },
                              "unknown": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                              "unknownWithin": {
                                  "list": [
                                      "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                                  ]
                              }
                          }
                      },
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "added": "new",
                      "addedAndUnknown": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "listToMap": {
                          "a": 1
                      },
                      "longerList": [
                          1,
                          2
                      ],
                      "mapToList": [
                          "a"
                      ],
                      "otherElement": [
                          1,
                          3
                      ],
                      "otherKey": {
                          "a": 1,
                          "b": 1
                      },
                      "otherType": 1,
                      "otherValue": {
                          "a": 1,
                          "b": 2
                      },
                      "unchanged": {
                          "list": [
                              1,
                              {
                                  "a": "b"
                              }
                          ]
                      },
                      "unknown": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "unknownWithin": {
                          "list": [
                              "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                          ]
                      }
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::internal-key-alone": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "internal-key-alone",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "__meta": "2"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__meta": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "__meta": "2",
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::internal-key-beside-another": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "internal-key-beside-another",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "__meta": "2",
                              "text": "new"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__meta": [],
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "__meta": "2",
                      "length": 3,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "new"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::reports-names": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "reports-names",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "labels": {
                                  "a": "2"
                              },
                              "size": 2
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "size": [],
                          "style": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "labels": {
                          "a": "2"
                      },
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "size": 2,
                      "style": "names"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "reports-nothing",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "labels": {
                                  "a": "2"
                              },
                              "text": "new"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": [],
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "labels": {
                          "a": "2"
                      },
                      "length": 3,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "style": "nothing",
                      "text": "new"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "reports-only-replaces",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "shelf": "south",
                              "text": "new"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "style": [],
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create-replacement",
                      "replace",
                      "delete-replaced"
                  ],
                  "state": {
                      "length": 3,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "shelf": "south",
                      "style": "replaces",
                      "text": "new"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "reports-replacing-name",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "shelf": "south",
                              "text": "new"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "style": [],
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create-replacement",
                      "replace",
                      "delete-replaced"
                  ],
                  "state": {
                      "length": 3,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "shelf": "south",
                      "style": "names",
                      "text": "new"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::created-from-an-unknown": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "created-from-an-unknown",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "text": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::updated"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": [
                              "urn:pulumi:dev::lab::shelf:index:Item::updated"
                          ]
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 36,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::deleted": {
                  "steps": [
                      "delete"
                  ],
                  "state": null
              },
              "urn:pulumi:dev::lab::shelf:index:Item::deleted-early": {
                  "steps": [
                      "delete-replaced",
                      "remove-pending-replace"
                  ],
                  "state": null
              },
              "urn:pulumi:dev::lab::shelf:index:Item::deleted-first": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "deleted-first",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "slot": "2"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "slot": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "delete-replaced",
                      "replace",
                      "create-replacement"
                  ],
                  "state": {
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "slot": "2"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::follows-an-unknown": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "follows-an-unknown",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "text": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::updated"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": [
                              "urn:pulumi:dev::lab::shelf:index:Item::updated"
                          ]
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "length": 36,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::forgotten": {
                  "steps": [
                      "delete"
                  ],
                  "state": null
              },
              "urn:pulumi:dev::lab::shelf:index:Item::imported-and-protected": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "imported-and-protected",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "id": "spare-3",
                      "customTimeouts": {}
                  },
                  "state": {
                      "revision": 1,
                      "text": "spare"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::no-longer-read": {
                  "steps": [
                      "discard"
                  ],
                  "state": null
              },
              "urn:pulumi:dev::lab::shelf:index:Item::read-then-made": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "read-then-made",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create-replacement",
                      "replace",
                      "discard-replaced"
                  ],
                  "state": {
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::replaced": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "replaced",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "shelf": "south",
                              "text": "new"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create-replacement",
                      "replace",
                      "delete-replaced"
                  ],
                  "state": {
                      "length": 3,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "shelf": "south",
                      "text": "new"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::replaced-along": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "replaced-along",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "shelf": "2"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::deleted-first"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:dev::lab::shelf:index:Item::deleted-first"
                          ]
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "delete-replaced",
                      "replace",
                      "create-replacement"
                  ],
                  "state": {
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "shelf": "2"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "replaced-and-retained",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "shelf": "south"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create-replacement",
                      "replace",
                      "delete-replaced"
                  ],
                  "state": {
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "shelf": "south"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::tainted": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "tainted",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create-replacement",
                      "replace",
                      "delete-replaced"
                  ],
                  "state": {
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::updated": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "updated",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "labels": {
                                  "added": "3",
                                  "kept": "2",
                                  "tier": "db"
                              },
                              "name": "still-not-shown",
                              "tags": [
                                  "a",
                                  "c",
                                  "d"
                              ],
                              "text": "new"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "name": [],
                          "tags": [],
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "labels": {
                          "added": "3",
                          "kept": "2",
                          "tier": "db"
                      },
                      "length": 3,
                      "name": "still-not-shown",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "tags": [
                          "a",
                          "c",
                          "d"
                      ],
                      "text": "new"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {}
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &stack |
      {
          "version": 4,
          "features": [
              "taint"
          ],
          "deployment": {
              "manifest": {
                  "time": "<time>",
                  "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
                  "version": "v3.229.0"
              },
              "secrets_providers": {
                  "type": "passphrase",
                  "state": {
                      "salt": "v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ=="
                  }
              },
              "resources": [
                  {
                      "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "listToMap": [
                              "a"
                          ],
                          "longerList": [
                              1
                          ],
                          "mapToList": {
                              "a": 1
                          },
                          "otherElement": [
                              1,
                              2
                          ],
                          "otherKey": {
                              "a": 1
                          },
                          "otherType": "1",
                          "otherValue": {
                              "a": 1,
                              "b": 1
                          },
                          "removed": "old",
                          "unchanged": {
                              "list": [
                                  1,
                                  {
                                      "a": "b"
                                  }
                              ]
                          },
                          "unknown": 1,
                          "unknownWithin": {
                              "list": [
                                  1
                              ]
                          }
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "<id-1>",
                      "type": "pulumi:providers:shelf",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::updated",
                      "custom": true,
                      "id": "updated-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "gone": "1",
                              "kept": "2",
                              "tier": "web"
                          },
                          "name": "not-shown",
                          "tags": [
                              "a",
                              "b"
                          ],
                          "text": "old"
                      },
                      "outputs": {
                          "labels": {
                              "gone": "1",
                              "kept": "2",
                              "tier": "web"
                          },
                          "length": 3,
                          "name": "not-shown",
                          "revision": 1,
                          "tags": [
                              "a",
                              "b"
                          ],
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "name": [],
                          "tags": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::follows-an-unknown",
                      "custom": true,
                      "id": "follows-an-unknown-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "1.0"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "text": "1.0"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::updated"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": [
                              "urn:pulumi:dev::lab::shelf:index:Item::updated"
                          ]
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced",
                      "custom": true,
                      "id": "replaced-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north",
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "shelf": "north",
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::deleted-first",
                      "custom": true,
                      "id": "deleted-first-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "slot": "1"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "slot": "1"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "slot": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-along",
                      "custom": true,
                      "id": "replaced-along-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "1"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "1"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::deleted-first"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:dev::lab::shelf:index:Item::deleted-first"
                          ]
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained",
                      "custom": true,
                      "id": "replaced-and-retained-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "retainOnDelete": true,
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::tainted",
                      "custom": true,
                      "id": "tainted-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "taint": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::let-go",
                      "custom": true,
                      "id": "let-go-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::read-then-made",
                      "custom": true,
                      "id": "spare-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "revision": 1,
                          "text": "spare"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "external": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::still-read",
                      "custom": true,
                      "id": "spare-2",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "revision": 1,
                          "text": "spare"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "external": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-names",
                      "custom": true,
                      "id": "reports-names-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a": "1"
                          },
                          "size": 1,
                          "style": "names"
                      },
                      "outputs": {
                          "labels": {
                              "a": "1"
                          },
                          "length": 0,
                          "revision": 1,
                          "size": 1,
                          "style": "names"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "size": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name",
                      "custom": true,
                      "id": "reports-replacing-name-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "shelf": "north",
                          "style": "names",
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "shelf": "north",
                          "style": "names",
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "style": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces",
                      "custom": true,
                      "id": "reports-only-replaces-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "shelf": "north",
                          "style": "replaces",
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "shelf": "north",
                          "style": "replaces",
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "style": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing",
                      "custom": true,
                      "id": "reports-nothing-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a": "1"
                          },
                          "style": "nothing",
                          "text": "old"
                      },
                      "outputs": {
                          "labels": {
                              "a": "1"
                          },
                          "length": 3,
                          "revision": 1,
                          "style": "nothing",
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::internal-key-beside-another",
                      "custom": true,
                      "id": "internal-key-beside-another-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "__meta": "1",
                          "text": "old"
                      },
                      "outputs": {
                          "__meta": "1",
                          "length": 3,
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__meta": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::internal-key-alone",
                      "custom": true,
                      "id": "internal-key-alone-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "__meta": "1"
                      },
                      "outputs": {
                          "__meta": "1",
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__meta": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::deleted",
                      "custom": true,
                      "id": "deleted-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::deleted-early",
                      "custom": true,
                      "id": "deleted-early-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "1"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "1"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::deleted-first"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:dev::lab::shelf:index:Item::deleted-first"
                          ]
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::forgotten",
                      "custom": true,
                      "id": "forgotten-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "retainOnDelete": true,
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::no-longer-read",
                      "custom": true,
                      "id": "spare-4",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "revision": 1,
                          "text": "spare"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "external": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi up --yes --skip-preview --json --non-interactive --color=never --stack=dev --plan=<plan>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::lab:index:Desk::component-without-outputs","type":"lab:index:Desk","old":null,"new":{"type":"lab:index:Desk","urn":"urn:pulumi:dev::lab::lab:index:Desk::component-without-outputs","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::shelf:index:Item::created-from-an-unknown","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::created-from-an-unknown","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"2.0"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::shelf:index:Item::created-from-an-unknown","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::created-from-an-unknown","custom":true,"id":"created-from-an-unknown-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"2.0"},"outputs":{"length":3,"revision":1,"text":"2.0"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","custom":true,"id":"reports-only-replaces-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","style":"replaces","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","style":"replaces","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south","style":"replaces","text":"new"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","custom":true,"delete":true,"id":"reports-only-replaces-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","style":"replaces","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","style":"replaces","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","custom":true,"id":"reports-only-replaces-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south","style":"replaces","text":"new"},"outputs":{"length":3,"revision":1,"shelf":"south","style":"replaces","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","custom":true,"delete":true,"id":"reports-only-replaces-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","style":"replaces","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","style":"replaces","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","custom":true,"id":"reports-only-replaces-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south","style":"replaces","text":"new"},"outputs":{"length":3,"revision":1,"shelf":"south","style":"replaces","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"detailedDiff":{},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","custom":true,"delete":true,"id":"reports-only-replaces-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","style":"replaces","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","style":"replaces","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","custom":true,"id":"reports-only-replaces-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south","style":"replaces","text":"new"},"outputs":{"length":3,"revision":1,"shelf":"south","style":"replaces","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"detailedDiff":{},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","custom":true,"delete":true,"id":"reports-only-replaces-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","style":"replaces","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","style":"replaces","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-only-replaces","custom":true,"delete":true,"id":"reports-only-replaces-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","style":"replaces","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","style":"replaces","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","custom":true,"id":"reports-replacing-name-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","style":"names","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","style":"names","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south","style":"names","text":"new"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf","text"],"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","custom":true,"delete":true,"id":"reports-replacing-name-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","style":"names","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","style":"names","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","custom":true,"id":"reports-replacing-name-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south","style":"names","text":"new"},"outputs":{"length":3,"revision":1,"shelf":"south","style":"names","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf","text"],"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","custom":true,"delete":true,"id":"reports-replacing-name-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","style":"names","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","style":"names","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","custom":true,"id":"reports-replacing-name-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south","style":"names","text":"new"},"outputs":{"length":3,"revision":1,"shelf":"south","style":"names","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf","text"],"detailedDiff":{},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","custom":true,"delete":true,"id":"reports-replacing-name-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","style":"names","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","style":"names","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","custom":true,"id":"reports-replacing-name-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south","style":"names","text":"new"},"outputs":{"length":3,"revision":1,"shelf":"south","style":"names","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf","text"],"detailedDiff":{},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","custom":true,"delete":true,"id":"reports-replacing-name-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","style":"names","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","style":"names","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-replacing-name","custom":true,"delete":true,"id":"reports-replacing-name-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","style":"names","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","style":"names","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","custom":true,"delete":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","custom":true,"id":"read-then-made-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","custom":true,"delete":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","custom":true,"id":"read-then-made-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","custom":true,"delete":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","custom":true,"id":"read-then-made-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"discard-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","custom":true,"delete":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"discard-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-then-made","custom":true,"delete":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","custom":true,"id":"replaced-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south","text":"new"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf","text"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","custom":true,"delete":true,"id":"replaced-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","custom":true,"id":"replaced-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south","text":"new"},"outputs":{"length":3,"revision":1,"shelf":"south","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf","text"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","custom":true,"delete":true,"id":"replaced-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","custom":true,"id":"replaced-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south","text":"new"},"outputs":{"length":3,"revision":1,"shelf":"south","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf","text"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","custom":true,"delete":true,"id":"replaced-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","custom":true,"id":"replaced-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south","text":"new"},"outputs":{"length":3,"revision":1,"shelf":"south","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf","text"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","custom":true,"delete":true,"id":"replaced-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced","custom":true,"delete":true,"id":"replaced-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","custom":true,"id":"replaced-and-retained-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{"shelf":"south"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","custom":true,"delete":true,"id":"replaced-and-retained-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","custom":true,"id":"replaced-and-retained-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","custom":true,"delete":true,"id":"replaced-and-retained-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","custom":true,"id":"replaced-and-retained-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","custom":true,"delete":true,"id":"replaced-and-retained-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","custom":true,"id":"replaced-and-retained-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","custom":true,"delete":true,"id":"replaced-and-retained-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-retained","custom":true,"delete":true,"id":"replaced-and-retained-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","custom":true,"id":"tainted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","taint":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["id"],"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","custom":true,"delete":true,"id":"tainted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","taint":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","custom":true,"id":"tainted-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["id"],"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","custom":true,"delete":true,"id":"tainted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","taint":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","custom":true,"id":"tainted-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["id"],"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","custom":true,"delete":true,"id":"tainted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","taint":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","custom":true,"id":"tainted-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["id"],"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","custom":true,"delete":true,"id":"tainted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","taint":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::tainted","custom":true,"delete":true,"id":"tainted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","taint":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted","custom":true,"id":"deleted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted","custom":true,"id":"deleted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:dev::lab::shelf:index:Item::forgotten","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::forgotten","custom":true,"id":"forgotten-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:dev::lab::shelf:index:Item::forgotten","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::forgotten","custom":true,"id":"forgotten-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-early","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-early","custom":true,"id":"deleted-early-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"1"},"outputs":{"length":0,"revision":1,"shelf":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-early","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-early","custom":true,"id":"deleted-early-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"1"},"outputs":{"length":0,"revision":1,"shelf":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","custom":true,"id":"deleted-first-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"slot":"1"},"outputs":{"length":0,"revision":1,"slot":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","custom":true,"id":"deleted-first-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"slot":"1"},"outputs":{"length":0,"revision":1,"slot":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","custom":true,"id":"deleted-first-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"slot":"1"},"outputs":{"length":0,"revision":1,"slot":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"slot":"2"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["slot"],"diffs":["slot"],"detailedDiff":{"slot":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","custom":true,"id":"deleted-first-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"slot":"1"},"outputs":{"length":0,"revision":1,"slot":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"slot":"2"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["slot"],"diffs":["slot"],"detailedDiff":{"slot":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","custom":true,"id":"deleted-first-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"slot":"1"},"outputs":{"length":0,"revision":1,"slot":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"slot":"2"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["slot"],"diffs":["slot"],"detailedDiff":{"slot":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","custom":true,"id":"deleted-first-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"slot":"1"},"outputs":{"length":0,"revision":1,"slot":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-first","custom":true,"id":"deleted-first-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"slot":"2"},"outputs":{"length":0,"revision":1,"slot":"2"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["slot"],"diffs":["slot"],"detailedDiff":{"slot":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","custom":true,"id":"replaced-along-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"1"},"outputs":{"length":0,"revision":1,"shelf":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","custom":true,"id":"replaced-along-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"1"},"outputs":{"length":0,"revision":1,"shelf":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","custom":true,"id":"replaced-along-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"1"},"outputs":{"length":0,"revision":1,"shelf":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"2"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","custom":true,"id":"replaced-along-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"1"},"outputs":{"length":0,"revision":1,"shelf":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"2"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","custom":true,"id":"replaced-along-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"1"},"outputs":{"length":0,"revision":1,"shelf":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"2"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","custom":true,"id":"replaced-along-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"1"},"outputs":{"length":0,"revision":1,"shelf":"1"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-along","custom":true,"id":"replaced-along-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"2"},"outputs":{"length":0,"revision":1,"shelf":"2"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"discard","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-read","custom":true,"id":"spare-4","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"discard","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-read","custom":true,"id":"spare-4","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"import","urn":"urn:pulumi:dev::lab::shelf:index:Item::imported-and-protected","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::imported-and-protected","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","protect":true,"inputs":{"text":"spare"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"import","urn":"urn:pulumi:dev::lab::shelf:index:Item::imported-and-protected","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::imported-and-protected","custom":true,"id":"spare-3","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","protect":true,"inputs":{"text":"spare"},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::imported-and-protected","custom":true,"id":"spare-3","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","protect":true,"inputs":{"text":"spare"},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"read","urn":"urn:pulumi:dev::lab::shelf:index:Item::let-go","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::let-go","custom":true,"id":"let-go-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::let-go","custom":true,"id":"let-go-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"read","urn":"urn:pulumi:dev::lab::shelf:index:Item::let-go","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::let-go","custom":true,"id":"let-go-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::let-go","custom":true,"id":"let-go-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"read","urn":"urn:pulumi:dev::lab::shelf:index:Item::still-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::still-read","custom":true,"id":"spare-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::still-read","custom":true,"id":"spare-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"read","urn":"urn:pulumi:dev::lab::shelf:index:Item::still-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::still-read","custom":true,"id":"spare-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::still-read","custom":true,"id":"spare-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"listToMap":["a"],"longerList":[1],"mapToList":{"a":1},"otherElement":[1,2],"otherKey":{"a":1},"otherType":"1","otherValue":{"a":1,"b":1},"removed":"old","unchanged":{"list":[1,{"a":"b"}]},"unknown":1,"unknownWithin":{"list":[1]}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"listToMap":["a"],"longerList":[1],"mapToList":{"a":1},"otherElement":[1,2],"otherKey":{"a":1},"otherType":"1","otherValue":{"a":1,"b":1},"removed":"old","unchanged":{"list":[1,{"a":"b"}]},"unknown":1,"unknownWithin":{"list":[1]}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"added":"new","addedAndUnknown":2,"listToMap":{"a":1},"longerList":[1,2],"mapToList":["a"],"otherElement":[1,3],"otherKey":{"a":1,"b":1},"otherType":1,"otherValue":{"a":1,"b":2},"unchanged":{"list":[1,{"a":"b"}]},"unknown":2,"unknownWithin":{"list":[2]}},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::internal-key-alone","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::internal-key-alone","custom":true,"id":"internal-key-alone-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__meta":"1"},"outputs":{"__meta":"1","length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::internal-key-alone","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__meta":"2"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["__meta"],"detailedDiff":{"__meta":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::internal-key-alone","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::internal-key-alone","custom":true,"id":"internal-key-alone-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__meta":"1"},"outputs":{"__meta":"1","length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::internal-key-alone","custom":true,"id":"internal-key-alone-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__meta":"2"},"outputs":{"__meta":"2","length":0,"revision":2},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["__meta"],"detailedDiff":{"__meta":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::internal-key-beside-another","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::internal-key-beside-another","custom":true,"id":"internal-key-beside-another-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__meta":"1","text":"old"},"outputs":{"__meta":"1","length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::internal-key-beside-another","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__meta":"2","text":"new"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["__meta","text"],"detailedDiff":{"__meta":{"diffKind":"update","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::internal-key-beside-another","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::internal-key-beside-another","custom":true,"id":"internal-key-beside-another-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__meta":"1","text":"old"},"outputs":{"__meta":"1","length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::internal-key-beside-another","custom":true,"id":"internal-key-beside-another-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__meta":"2","text":"new"},"outputs":{"__meta":"2","length":3,"revision":2,"text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["__meta","text"],"detailedDiff":{"__meta":{"diffKind":"update","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-names","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-names","custom":true,"id":"reports-names-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"},"size":1,"style":"names"},"outputs":{"labels":{"a":"1"},"length":0,"revision":1,"size":1,"style":"names"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-names","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"2"},"size":2,"style":"names"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels","size"],"detailedDiff":{},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-names","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-names","custom":true,"id":"reports-names-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"},"size":1,"style":"names"},"outputs":{"labels":{"a":"1"},"length":0,"revision":1,"size":1,"style":"names"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-names","custom":true,"id":"reports-names-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"2"},"size":2,"style":"names"},"outputs":{"labels":{"a":"2"},"length":0,"revision":2,"size":2,"style":"names"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels","size"],"detailedDiff":{},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"},"style":"nothing","text":"old"},"outputs":{"labels":{"a":"1"},"length":3,"revision":1,"style":"nothing","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"2"},"style":"nothing","text":"new"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"},"style":"nothing","text":"old"},"outputs":{"labels":{"a":"1"},"length":3,"revision":1,"style":"nothing","text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"2"},"style":"nothing","text":"new"},"outputs":{"labels":{"a":"2"},"length":3,"revision":2,"style":"nothing","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::follows-an-unknown","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::follows-an-unknown","custom":true,"id":"follows-an-unknown-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"1.0"},"outputs":{"length":3,"revision":1,"text":"1.0"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::follows-an-unknown","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"2.0"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::follows-an-unknown","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::follows-an-unknown","custom":true,"id":"follows-an-unknown-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"1.0"},"outputs":{"length":3,"revision":1,"text":"1.0"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::follows-an-unknown","custom":true,"id":"follows-an-unknown-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"2.0"},"outputs":{"length":3,"revision":2,"text":"2.0"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"gone":"1","kept":"2","tier":"web"},"name":"not-shown","tags":["a","b"],"text":"old"},"outputs":{"labels":{"gone":"1","kept":"2","tier":"web"},"length":3,"name":"not-shown","revision":1,"tags":["a","b"],"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"added":"3","kept":"2","tier":"db"},"name":"still-not-shown","tags":["a","c","d"],"text":"new"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels","name","tags","text"],"detailedDiff":{"labels.added":{"diffKind":"add","inputDiff":false},"labels.gone":{"diffKind":"delete","inputDiff":false},"labels.tier":{"diffKind":"update","inputDiff":false},"name":{"diffKind":"update","inputDiff":false},"tags[1]":{"diffKind":"update","inputDiff":false},"tags[2]":{"diffKind":"add","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"gone":"1","kept":"2","tier":"web"},"name":"not-shown","tags":["a","b"],"text":"old"},"outputs":{"labels":{"gone":"1","kept":"2","tier":"web"},"length":3,"name":"not-shown","revision":1,"tags":["a","b"],"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"added":"3","kept":"2","tier":"db"},"name":"still-not-shown","tags":["a","c","d"],"text":"new"},"outputs":{"labels":{"added":"3","kept":"2","tier":"db"},"length":3,"name":"still-not-shown","revision":2,"tags":["a","c","d"],"text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels","name","tags","text"],"detailedDiff":{"labels.added":{"diffKind":"add","inputDiff":false},"labels.gone":{"diffKind":"delete","inputDiff":false},"labels.tier":{"diffKind":"update","inputDiff":false},"name":{"diffKind":"update","inputDiff":false},"tags[1]":{"diffKind":"update","inputDiff":false},"tags[2]":{"diffKind":"add","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":2,"delete":2,"discard":1,"import":1,"replace":8,"same":1,"update":6},"PolicyPacks":{},"isPreview":false}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

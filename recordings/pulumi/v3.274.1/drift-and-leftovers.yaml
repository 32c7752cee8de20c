format: 2
scenario: drift-and-leftovers
description: Drift beside changes of the code and old objects that wait to be deleted, and its repair. Each resource is a case, and its name says which.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.274.1}
digest: sha256:9d1a5da1bbfc63930b85552d86847b50eb69b50e95ba1df4259decab7a0d4cfb
scenario_digest: sha256:c91eb9ecfac1ff1e2b992ebf65f58082
steps:
- deploy: deploy
  files:
    lab/Pulumi.dev.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.yaml: |
      name: lab
      runtime: python
    lab/__main__.py: |
      import os

      import pulumi
      from shelf import change, crate, item

      text = change("old", "new")
      item("leaves-old-objects", shelf=os.environ.get("PLACE", "south"))
      item("drifted", labels={"kept": "1", "removed": "2"})
      item("drifted-and-changed", text=text, name="coded")
      item("drifted-to-the-new-value", text=text)
      item("gone", text="coded")
      item("only-read", {"id": "spare-1"})
      crate("reports-nothing", style="nothing", text="coded")
      item("read-back-unmarked", text=pulumi.Output.secret("CANARY-credentials-coded"))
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
      v3.274.1
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects",
                      "custom": true,
                      "delete": true,
                      "id": "leaves-old-objects-1",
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
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "read",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::only-read",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::only-read",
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::only-read",
                      "custom": true,
                      "id": "spare-1",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "external": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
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
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing",
                      "custom": true,
                      "id": "reports-nothing-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "style": "nothing",
                          "text": "coded"
                      },
                      "outputs": {
                          "length": 5,
                          "revision": 1,
                          "style": "nothing",
                          "text": "coded"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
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
                          "style": "nothing",
                          "text": "coded"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "style": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted",
                      "custom": true,
                      "id": "drifted-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "kept": "1",
                              "removed": "2"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "kept": "1",
                              "removed": "2"
                          },
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "kept": "1",
                              "removed": "2"
                          }
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::gone",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::gone",
                      "custom": true,
                      "id": "gone-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "coded"
                      },
                      "outputs": {
                          "length": 5,
                          "revision": 1,
                          "text": "coded"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::gone",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "coded"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects",
                      "custom": true,
                      "id": "leaves-old-objects-2",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "south"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "south"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects",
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
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked",
                      "custom": true,
                      "id": "read-back-unmarked-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "[secret]"
                      },
                      "outputs": {
                          "length": 24,
                          "revision": 1,
                          "text": "[secret]"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "[secret]"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed",
                      "custom": true,
                      "id": "drifted-and-changed-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "name": "coded",
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "name": "coded",
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "name": "coded",
                          "text": "new"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": [],
                          "text": []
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
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value",
                      "custom": true,
                      "id": "drifted-to-the-new-value-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "new"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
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
              }
          ],
          "duration": 0,
          "changeSummary": {
              "read": 1,
              "same": 6,
              "update": 2
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"read","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"read","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"by hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"style":"nothing","text":"coded"},"outputs":{"length":5,"revision":1,"style":"nothing","text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"style":"nothing","text":"coded"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"style":"nothing","text":"coded"},"outputs":{"length":5,"revision":1,"style":"nothing","text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"style":"nothing","text":"coded"},"outputs":{"length":5,"revision":1,"style":"nothing","text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","custom":true,"id":"drifted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"kept":"1","removed":"2"}},"outputs":{"labels":{"kept":"1","removed":"2"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"kept":"1","removed":"2"}},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","custom":true,"id":"drifted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"kept":"1","removed":"2"}},"outputs":{"labels":{"kept":"1","removed":"2"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","custom":true,"id":"drifted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"kept":"1","removed":"2"}},"outputs":{"labels":{"kept":"1","removed":"2"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","custom":true,"id":"gone-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"coded"},"outputs":{"length":5,"revision":1,"text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"coded"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","custom":true,"id":"gone-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"coded"},"outputs":{"length":5,"revision":1,"text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","custom":true,"id":"gone-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"coded"},"outputs":{"length":5,"revision":1,"text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"id":"leaves-old-objects-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"id":"leaves-old-objects-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"id":"leaves-old-objects-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"delete":true,"id":"leaves-old-objects-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"delete":true,"id":"leaves-old-objects-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":24,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":24,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":24,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","custom":true,"id":"drifted-and-changed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"coded","text":"old"},"outputs":{"length":3,"name":"coded","revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"coded","text":"new"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","custom":true,"id":"drifted-and-changed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"coded","text":"old"},"outputs":{"length":3,"name":"coded","revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","custom":true,"id":"drifted-and-changed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"coded","text":"new"},"outputs":{"length":3,"name":"coded","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","custom":true,"id":"drifted-to-the-new-value-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","custom":true,"id":"drifted-to-the-new-value-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","custom":true,"id":"drifted-to-the-new-value-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new"},"outputs":{"length":3,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"read":1,"same":6,"update":2},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "resourcePlans": {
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
              "urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "reports-nothing",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "style": [],
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "length": 5,
                      "revision": 1,
                      "style": "nothing",
                      "text": "coded"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::drifted": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "drifted",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "labels": {
                          "kept": "1",
                          "removed": "2"
                      },
                      "length": 0,
                      "revision": 1
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "drifted-and-changed",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "text": "new"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": [],
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "length": 3,
                      "name": "coded",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "new"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "drifted-to-the-new-value",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "text": "new"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "length": 3,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "new"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::gone": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "gone",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "length": 5,
                      "revision": 1,
                      "text": "coded"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "leaves-old-objects",
                      "custom": true,
                      "inputDiff": {},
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
                      "same",
                      "delete-replaced"
                  ],
                  "state": {
                      "length": 0,
                      "revision": 1,
                      "shelf": "south"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "read-back-unmarked",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "length": 24,
                      "revision": 1,
                      "text": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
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
          "version": 3,
          "deployment": {
              "manifest": {
                  "time": "<time>",
                  "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
                  "version": "v3.274.1"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects",
                      "custom": true,
                      "id": "leaves-old-objects-2",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "south"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "south"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted",
                      "custom": true,
                      "id": "drifted-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "kept": "1",
                              "removed": "2"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "kept": "1",
                              "removed": "2"
                          },
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed",
                      "custom": true,
                      "id": "drifted-and-changed-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "name": "coded",
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "name": "coded",
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value",
                      "custom": true,
                      "id": "drifted-to-the-new-value-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::gone",
                      "custom": true,
                      "id": "gone-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "coded"
                      },
                      "outputs": {
                          "length": 5,
                          "revision": 1,
                          "text": "coded"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::only-read",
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing",
                      "custom": true,
                      "id": "reports-nothing-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "style": "nothing",
                          "text": "coded"
                      },
                      "outputs": {
                          "length": 5,
                          "revision": 1,
                          "style": "nothing",
                          "text": "coded"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "style": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked",
                      "custom": true,
                      "id": "read-back-unmarked-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          }
                      },
                      "outputs": {
                          "length": 24,
                          "revision": 1,
                          "text": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          }
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects",
                      "custom": true,
                      "delete": true,
                      "id": "leaves-old-objects-1",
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
                      "created": "<time>",
                      "modified": "<time>"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi refresh --preview-only --json --non-interactive --color=never --stack=dev
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"style":"nothing","text":"coded"},"outputs":{"length":5,"revision":1,"style":"nothing","text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"style":"nothing","text":"coded"},"outputs":{"length":5,"revision":1,"style":"nothing","text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"style":"nothing","text":"coded"},"outputs":{"length":5,"revision":1,"style":"nothing","text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"style":"nothing","text":"by hand"},"outputs":{"length":5,"revision":1,"style":"nothing","text":"by hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","custom":true,"id":"drifted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"kept":"1","removed":"2"}},"outputs":{"labels":{"kept":"1","removed":"2"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","custom":true,"id":"drifted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"kept":"1","removed":"2"}},"outputs":{"labels":{"kept":"1","removed":"2"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","custom":true,"id":"drifted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"kept":"1","removed":"2"}},"outputs":{"labels":{"kept":"1","removed":"2"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","custom":true,"id":"drifted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"added":"3","kept":"1"}},"outputs":{"labels":{"added":"3","kept":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.added":{"diffKind":"add","inputDiff":false},"labels.removed":{"diffKind":"delete","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","custom":true,"id":"drifted-and-changed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"coded","text":"old"},"outputs":{"length":3,"name":"coded","revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","custom":true,"id":"drifted-and-changed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"coded","text":"old"},"outputs":{"length":3,"name":"coded","revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","custom":true,"id":"drifted-and-changed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"coded","text":"old"},"outputs":{"length":3,"name":"coded","revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","custom":true,"id":"drifted-and-changed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"by hand","text":"old"},"outputs":{"length":3,"name":"by hand","revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["name"],"detailedDiff":{"name":{"diffKind":"update","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","custom":true,"id":"drifted-to-the-new-value-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","custom":true,"id":"drifted-to-the-new-value-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","custom":true,"id":"drifted-to-the-new-value-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","custom":true,"id":"drifted-to-the-new-value-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new"},"outputs":{"length":3,"revision":1,"text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","custom":true,"id":"gone-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"coded"},"outputs":{"length":5,"revision":1,"text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","custom":true,"id":"gone-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"coded"},"outputs":{"length":5,"revision":1,"text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","custom":true,"id":"gone-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"coded"},"outputs":{"length":5,"revision":1,"text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"id":"leaves-old-objects-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"id":"leaves-old-objects-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"id":"leaves-old-objects-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"id":"leaves-old-objects-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"delete":true,"id":"leaves-old-objects-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"delete":true,"id":"leaves-old-objects-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"delete":true,"id":"leaves-old-objects-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"delete":true,"id":"leaves-old-objects-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north","text":"by hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"add","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{"text":"by hand"},"outputs":{"revision":1,"text":"by hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":24,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":24,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":24,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-credentials-coded"},"outputs":{"length":24,"revision":1,"text":"CANARY-credentials-coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"delete":1,"same":3,"update":6},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --refresh --save-plan=<plan-drift> --event-log=<plan-drift-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::gone",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::gone",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "coded"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects",
                      "custom": true,
                      "delete": true,
                      "id": "leaves-old-objects-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north",
                          "text": "by hand"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "read",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::only-read",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::only-read",
                      "custom": true,
                      "id": "spare-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "by hand"
                      },
                      "outputs": {
                          "revision": 1,
                          "text": "by hand"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "external": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::only-read",
                      "custom": true,
                      "id": "spare-1",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "external": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "refresh",
                  "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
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
                  "op": "refresh",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing",
                      "custom": true,
                      "id": "reports-nothing-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "style": "nothing",
                          "text": "coded"
                      },
                      "outputs": {
                          "length": 5,
                          "revision": 1,
                          "style": "nothing",
                          "text": "coded"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "style": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing",
                      "custom": true,
                      "id": "reports-nothing-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "style": "nothing",
                          "text": "coded"
                      },
                      "outputs": {
                          "length": 5,
                          "revision": 1,
                          "style": "nothing",
                          "text": "coded"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "style": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "refresh",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted",
                      "custom": true,
                      "id": "drifted-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "kept": "1",
                              "removed": "2"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "kept": "1",
                              "removed": "2"
                          },
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted",
                      "custom": true,
                      "id": "drifted-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "kept": "1",
                              "removed": "2"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "kept": "1",
                              "removed": "2"
                          },
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "refresh",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed",
                      "custom": true,
                      "id": "drifted-and-changed-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "name": "coded",
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "name": "coded",
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed",
                      "custom": true,
                      "id": "drifted-and-changed-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "name": "coded",
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "name": "coded",
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "refresh",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value",
                      "custom": true,
                      "id": "drifted-to-the-new-value-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value",
                      "custom": true,
                      "id": "drifted-to-the-new-value-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "refresh",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::gone",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::gone",
                      "custom": true,
                      "id": "gone-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "coded"
                      },
                      "outputs": {
                          "length": 5,
                          "revision": 1,
                          "text": "coded"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::gone",
                      "custom": true,
                      "id": "gone-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "coded"
                      },
                      "outputs": {
                          "length": 5,
                          "revision": 1,
                          "text": "coded"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "refresh",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects",
                      "custom": true,
                      "delete": true,
                      "id": "leaves-old-objects-1",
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
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects",
                      "custom": true,
                      "delete": true,
                      "id": "leaves-old-objects-1",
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
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "refresh",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects",
                      "custom": true,
                      "id": "leaves-old-objects-2",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "south"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "south"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects",
                      "custom": true,
                      "id": "leaves-old-objects-2",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "south"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "south"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "refresh",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::only-read",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::only-read",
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::only-read",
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
                  "detailedDiff": null
              },
              {
                  "op": "refresh",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked",
                      "custom": true,
                      "id": "read-back-unmarked-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "[secret]"
                      },
                      "outputs": {
                          "length": 24,
                          "revision": 1,
                          "text": "[secret]"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked",
                      "custom": true,
                      "id": "read-back-unmarked-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "[secret]"
                      },
                      "outputs": {
                          "length": 24,
                          "revision": 1,
                          "text": "[secret]"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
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
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value",
                      "custom": true,
                      "id": "drifted-to-the-new-value-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "new"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "text": "new"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "new"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects",
                      "custom": true,
                      "id": "leaves-old-objects-2",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "south"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "south"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects",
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
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked",
                      "custom": true,
                      "id": "read-back-unmarked-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "CANARY-credentials-coded"
                      },
                      "outputs": {
                          "length": 24,
                          "revision": 1,
                          "text": "CANARY-credentials-coded"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "[secret]"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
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
                          "style": "nothing",
                          "text": "by hand"
                      },
                      "outputs": {
                          "length": 5,
                          "revision": 1,
                          "style": "nothing",
                          "text": "by hand"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "style": "nothing",
                          "text": "coded"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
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
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted",
                      "custom": true,
                      "id": "drifted-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "added": "3",
                              "kept": "1"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "added": "3",
                              "kept": "1"
                          },
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "kept": "1",
                              "removed": "2"
                          }
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "labels"
                  ],
                  "detailedDiff": {
                      "labels.added": {
                          "kind": "delete",
                          "inputDiff": false
                      },
                      "labels.removed": {
                          "kind": "add",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed",
                      "custom": true,
                      "id": "drifted-and-changed-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "name": "by hand",
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "name": "by hand",
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "name": "coded",
                          "text": "new"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "name",
                      "text"
                  ],
                  "detailedDiff": {
                      "name": {
                          "kind": "update",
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
              "create": 1,
              "same": 4,
              "update": 3
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"style":"nothing","text":"coded"},"outputs":{"length":5,"revision":1,"style":"nothing","text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"style":"nothing","text":"coded"},"outputs":{"length":5,"revision":1,"style":"nothing","text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"style":"nothing","text":"coded"},"outputs":{"length":5,"revision":1,"style":"nothing","text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"style":"nothing","text":"by hand"},"outputs":{"length":5,"revision":1,"style":"nothing","text":"by hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"style":"nothing","text":"by hand"},"outputs":{"length":5,"revision":1,"style":"nothing","text":"by hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"style":"nothing","text":"coded"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"style":"nothing","text":"by hand"},"outputs":{"length":5,"revision":1,"style":"nothing","text":"by hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"style":"nothing","text":"coded"},"outputs":{"length":5,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","style":"nothing","text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","custom":true,"id":"drifted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"kept":"1","removed":"2"}},"outputs":{"labels":{"kept":"1","removed":"2"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","custom":true,"id":"drifted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"kept":"1","removed":"2"}},"outputs":{"labels":{"kept":"1","removed":"2"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","custom":true,"id":"drifted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"kept":"1","removed":"2"}},"outputs":{"labels":{"kept":"1","removed":"2"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","custom":true,"id":"drifted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"added":"3","kept":"1"}},"outputs":{"labels":{"added":"3","kept":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.added":{"diffKind":"add","inputDiff":false},"labels.removed":{"diffKind":"delete","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","custom":true,"id":"drifted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"added":"3","kept":"1"}},"outputs":{"labels":{"added":"3","kept":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"kept":"1","removed":"2"}},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.added":{"diffKind":"delete","inputDiff":false},"labels.removed":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","custom":true,"id":"drifted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"added":"3","kept":"1"}},"outputs":{"labels":{"added":"3","kept":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","custom":true,"id":"drifted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"kept":"1","removed":"2"}},"outputs":{"labels":{"kept":"1","removed":"2"},"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.added":{"diffKind":"delete","inputDiff":false},"labels.removed":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","custom":true,"id":"drifted-and-changed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"coded","text":"old"},"outputs":{"length":3,"name":"coded","revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","custom":true,"id":"drifted-and-changed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"coded","text":"old"},"outputs":{"length":3,"name":"coded","revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","custom":true,"id":"drifted-and-changed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"coded","text":"old"},"outputs":{"length":3,"name":"coded","revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","custom":true,"id":"drifted-and-changed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"by hand","text":"old"},"outputs":{"length":3,"name":"by hand","revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["name"],"detailedDiff":{"name":{"diffKind":"update","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","custom":true,"id":"drifted-and-changed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"by hand","text":"old"},"outputs":{"length":3,"name":"by hand","revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"coded","text":"new"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["name","text"],"detailedDiff":{"name":{"diffKind":"update","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","custom":true,"id":"drifted-and-changed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"by hand","text":"old"},"outputs":{"length":3,"name":"by hand","revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","custom":true,"id":"drifted-and-changed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"coded","text":"new"},"outputs":{"length":3,"name":"coded","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["name","text"],"detailedDiff":{"name":{"diffKind":"update","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","custom":true,"id":"drifted-to-the-new-value-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","custom":true,"id":"drifted-to-the-new-value-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","custom":true,"id":"drifted-to-the-new-value-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","custom":true,"id":"drifted-to-the-new-value-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new"},"outputs":{"length":3,"revision":1,"text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","custom":true,"id":"drifted-to-the-new-value-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new"},"outputs":{"length":3,"revision":1,"text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","custom":true,"id":"drifted-to-the-new-value-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new"},"outputs":{"length":3,"revision":1,"text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","custom":true,"id":"drifted-to-the-new-value-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new"},"outputs":{"length":3,"revision":1,"text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","custom":true,"id":"gone-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"coded"},"outputs":{"length":5,"revision":1,"text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","custom":true,"id":"gone-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"coded"},"outputs":{"length":5,"revision":1,"text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","custom":true,"id":"gone-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"coded"},"outputs":{"length":5,"revision":1,"text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"coded"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"coded"},"outputs":{"length":5,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"id":"leaves-old-objects-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"id":"leaves-old-objects-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"id":"leaves-old-objects-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"id":"leaves-old-objects-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"delete":true,"id":"leaves-old-objects-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"delete":true,"id":"leaves-old-objects-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"delete":true,"id":"leaves-old-objects-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"delete":true,"id":"leaves-old-objects-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north","text":"by hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"add","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"id":"leaves-old-objects-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"id":"leaves-old-objects-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"id":"leaves-old-objects-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"delete":true,"id":"leaves-old-objects-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north","text":"by hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"delete":true,"id":"leaves-old-objects-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north","text":"by hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{"text":"by hand"},"outputs":{"revision":1,"text":"by hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"read","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{"text":"by hand"},"outputs":{"revision":1,"text":"by hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"read","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{"text":"by hand"},"outputs":{"revision":1,"text":"by hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"by hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":24,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":24,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":24,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-credentials-coded"},"outputs":{"length":24,"revision":1,"text":"CANARY-credentials-coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-credentials-coded"},"outputs":{"length":24,"revision":1,"text":"CANARY-credentials-coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-credentials-coded"},"outputs":{"length":24,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":24,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":1,"same":4,"update":3},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "resourcePlans": {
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
              "urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "reports-nothing",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "text": "coded"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "style": [],
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "length": 5,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "style": "nothing",
                      "text": "coded"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::drifted": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "drifted",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "labels": {
                                  "kept": "1",
                                  "removed": "2"
                              }
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "labels": {
                          "kept": "1",
                          "removed": "2"
                      },
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "drifted-and-changed",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "name": "coded",
                              "text": "new"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": [],
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "length": 3,
                      "name": "coded",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "new"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "drifted-to-the-new-value",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "length": 3,
                      "revision": 1,
                      "text": "new"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::gone": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "gone",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "text": "coded"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 5,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "coded"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "leaves-old-objects",
                      "custom": true,
                      "inputDiff": {},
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
                      "same",
                      "delete-replaced"
                  ],
                  "state": {
                      "length": 0,
                      "revision": 1,
                      "shelf": "south"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "read-back-unmarked",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "text": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "ciphertext": "<ciphertext>"
                              }
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "length": 24,
                      "revision": 1,
                      "text": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev --config-file=<secrets.json>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
        "sluiceway:secret0": {
          "value": "\"CANARY-credentials-coded\"",
          "secret": true
        }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi up --yes --skip-preview --json --non-interactive --color=never --stack=dev --refresh --plan=<plan-drift>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"style":"nothing","text":"coded"},"outputs":{"length":5,"revision":1,"style":"nothing","text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"style":"nothing","text":"coded"},"outputs":{"length":5,"revision":1,"style":"nothing","text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"style":"nothing","text":"coded"},"outputs":{"length":5,"revision":1,"style":"nothing","text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"style":"nothing","text":"by hand"},"outputs":{"length":5,"revision":1,"style":"nothing","text":"by hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"style":"nothing","text":"by hand"},"outputs":{"length":5,"revision":1,"style":"nothing","text":"by hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"style":"nothing","text":"coded"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"style":"nothing","text":"by hand"},"outputs":{"length":5,"revision":1,"style":"nothing","text":"by hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-nothing","custom":true,"id":"reports-nothing-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"style":"nothing","text":"coded"},"outputs":{"length":5,"revision":2,"style":"nothing","text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","custom":true,"id":"drifted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"kept":"1","removed":"2"}},"outputs":{"labels":{"kept":"1","removed":"2"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","custom":true,"id":"drifted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"kept":"1","removed":"2"}},"outputs":{"labels":{"kept":"1","removed":"2"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","custom":true,"id":"drifted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"kept":"1","removed":"2"}},"outputs":{"labels":{"kept":"1","removed":"2"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","custom":true,"id":"drifted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"added":"3","kept":"1"}},"outputs":{"labels":{"added":"3","kept":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.added":{"diffKind":"add","inputDiff":false},"labels.removed":{"diffKind":"delete","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","custom":true,"id":"drifted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"added":"3","kept":"1"}},"outputs":{"labels":{"added":"3","kept":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"kept":"1","removed":"2"}},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.added":{"diffKind":"delete","inputDiff":false},"labels.removed":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","custom":true,"id":"drifted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"added":"3","kept":"1"}},"outputs":{"labels":{"added":"3","kept":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted","custom":true,"id":"drifted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"kept":"1","removed":"2"}},"outputs":{"labels":{"kept":"1","removed":"2"},"length":0,"revision":2},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.added":{"diffKind":"delete","inputDiff":false},"labels.removed":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","custom":true,"id":"drifted-and-changed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"coded","text":"old"},"outputs":{"length":3,"name":"coded","revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","custom":true,"id":"drifted-and-changed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"coded","text":"old"},"outputs":{"length":3,"name":"coded","revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","custom":true,"id":"drifted-and-changed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"coded","text":"old"},"outputs":{"length":3,"name":"coded","revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","custom":true,"id":"drifted-and-changed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"by hand","text":"old"},"outputs":{"length":3,"name":"by hand","revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["name"],"detailedDiff":{"name":{"diffKind":"update","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","custom":true,"id":"drifted-and-changed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"by hand","text":"old"},"outputs":{"length":3,"name":"by hand","revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"coded","text":"new"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["name","text"],"detailedDiff":{"name":{"diffKind":"update","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","custom":true,"id":"drifted-and-changed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"by hand","text":"old"},"outputs":{"length":3,"name":"by hand","revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-and-changed","custom":true,"id":"drifted-and-changed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"coded","text":"new"},"outputs":{"length":3,"name":"coded","revision":2,"text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["name","text"],"detailedDiff":{"name":{"diffKind":"update","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","custom":true,"id":"drifted-to-the-new-value-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","custom":true,"id":"drifted-to-the-new-value-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","custom":true,"id":"drifted-to-the-new-value-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","custom":true,"id":"drifted-to-the-new-value-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new"},"outputs":{"length":3,"revision":1,"text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","custom":true,"id":"drifted-to-the-new-value-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new"},"outputs":{"length":3,"revision":1,"text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","custom":true,"id":"drifted-to-the-new-value-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new"},"outputs":{"length":3,"revision":1,"text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::drifted-to-the-new-value","custom":true,"id":"drifted-to-the-new-value-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new"},"outputs":{"length":3,"revision":1,"text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","custom":true,"id":"gone-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"coded"},"outputs":{"length":5,"revision":1,"text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","custom":true,"id":"gone-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"coded"},"outputs":{"length":5,"revision":1,"text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","custom":true,"id":"gone-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"coded"},"outputs":{"length":5,"revision":1,"text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"coded"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gone","custom":true,"id":"gone-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"coded"},"outputs":{"length":5,"revision":1,"text":"coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"id":"leaves-old-objects-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"id":"leaves-old-objects-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"id":"leaves-old-objects-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"id":"leaves-old-objects-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"delete":true,"id":"leaves-old-objects-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"delete":true,"id":"leaves-old-objects-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"delete":true,"id":"leaves-old-objects-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"delete":true,"id":"leaves-old-objects-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north","text":"by hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"add","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"id":"leaves-old-objects-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"id":"leaves-old-objects-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"id":"leaves-old-objects-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"delete":true,"id":"leaves-old-objects-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north","text":"by hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::leaves-old-objects","custom":true,"delete":true,"id":"leaves-old-objects-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north","text":"by hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{"text":"by hand"},"outputs":{"revision":1,"text":"by hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"read","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{"text":"by hand"},"outputs":{"revision":1,"text":"by hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"read","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{"text":"by hand"},"outputs":{"revision":1,"text":"by hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::only-read","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1,"text":"by hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":24,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":24,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":24,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-credentials-coded"},"outputs":{"length":24,"revision":1,"text":"CANARY-credentials-coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-credentials-coded"},"outputs":{"length":24,"revision":1,"text":"CANARY-credentials-coded"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-credentials-coded"},"outputs":{"length":24,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":24,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":1,"same":4,"update":3},"PolicyPacks":{},"isPreview":false,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

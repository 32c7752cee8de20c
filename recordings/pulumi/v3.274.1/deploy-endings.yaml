format: 2
scenario: deploy-endings
description: Deploys that do not end as planned. Each stack is a case, and its name says which.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.274.1}
digest: sha256:76aafeac2999d65a463da4a1a8841506a2d2027a539bef5a18e4a4b75e2af3d4
scenario_digest: sha256:0f54890d821640339ab46e809beded2a
steps:
- deploy: deploy
  files:
    lab/Pulumi.needless-replacement.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.other-inputs.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.other-outputs.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.renamed-and-deleted-first.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.stops-within-replacement.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.yaml: |
      name: lab
      runtime: python
    lab/__main__.py: |
      import pulumi
      from shelf import EDITED, STACK, change, item

      text = change("old", "new")
      unsteady = "CANARY-previewed" if pulumi.runtime.is_dry_run() else "CANARY-deployed"

      if STACK == "needless-replacement":
          source = item("source", text=text)
          item("stays", shelf=source.revision.apply(lambda _: "north"))
          item("only-updated", shelf=source.revision.apply(lambda _: "north"), text=text)
          secret = pulumi.Output.secret
          pulumi.export("sameSecretBesideUnknown", {"password": secret("CANARY-credentials-same"), "revision": source.revision})
          pulumi.export("newSecretBesideUnknown", {"password": secret(f"CANARY-credentials-{text}"), "revision": source.revision})
      if STACK == "other-outputs":
          pulumi.log.warn("this warning about an error is no reason for a failure")
          pulumi.log.info("a message", resource=item("goes-out"))
          pulumi.export("value", unsteady)
      if STACK == "other-inputs":
          item("goes-out", text="first", tags=["first"])
          item("violates", text=f"{unsteady}, ~~posing", name=unsteady, tags=[unsteady])
      if STACK == "renamed-and-deleted-first":
          item(text, change({}, {"aliases": [pulumi.Alias("old")]}), slot=text)
      if STACK == "stops-within-replacement":
          item("protected", {"protect": EDITED})
          item("unchanged", token=pulumi.Output.secret("CANARY-credentials-of-another-item"))
          item("updated", text=text)
          refused = {"text": "refused", "name": "CANARY-credentials-of-another-item"}
          item("deleted-first", slot=text, **change({}, refused))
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
    stdout: &version |
      v3.274.1
  - run: pulumi preview --json --non-interactive --color=never --stack=needless-replacement --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "create-replacement",
                  "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated",
                  "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated",
                      "custom": true,
                      "id": "only-updated-1",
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
                      "parent": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "dependencies": [
                          "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                      ],
                      "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                          ],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                          "text": "new"
                      },
                      "parent": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "dependencies": [
                          "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                      ],
                      "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                          ],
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
                  "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::stays",
                  "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::stays",
                      "custom": true,
                      "id": "stays-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "dependencies": [
                          "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                      ],
                      "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                          ]
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::stays",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                      },
                      "parent": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "dependencies": [
                          "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                      ],
                      "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                          ]
                      },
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
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated",
                  "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated",
                      "custom": true,
                      "delete": true,
                      "id": "only-updated-1",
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
                      "parent": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "dependencies": [
                          "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                      ],
                      "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                          ],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::stays",
                  "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::stays",
                      "custom": true,
                      "delete": true,
                      "id": "stays-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "dependencies": [
                          "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                      ],
                      "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                          ]
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "replace",
                  "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated",
                  "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated",
                      "custom": true,
                      "delete": true,
                      "id": "only-updated-1",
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
                      "parent": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "dependencies": [
                          "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                      ],
                      "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                          ],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                          "text": "new"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                          "shelf": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                          "text": "new"
                      },
                      "parent": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "dependencies": [
                          "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                      ],
                      "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                          ],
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
                  "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::stays",
                  "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::stays",
                      "custom": true,
                      "delete": true,
                      "id": "stays-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "dependencies": [
                          "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                      ],
                      "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                          ]
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::stays",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                          "shelf": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                      },
                      "parent": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "dependencies": [
                          "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                      ],
                      "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                          ]
                      },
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
                  "op": "same",
                  "urn": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                  "oldState": {
                      "urn": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "newSecretBesideUnknown": {
                              "password": "[secret]",
                              "revision": 1
                          },
                          "sameSecretBesideUnknown": {
                              "password": "[secret]",
                              "revision": 1
                          }
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "newState": {
                      "urn": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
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
                  "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::source",
                  "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::source",
                      "custom": true,
                      "id": "source-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::source",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "new"
                      },
                      "parent": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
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
              "replace": 2,
              "same": 1,
              "update": 1
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated","custom":true,"id":"only-updated-1","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"north","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","text":"old"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated","custom":true,"id":"","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new"},"outputs":{},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf","text"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated","custom":true,"delete":true,"id":"only-updated-1","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"north","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","text":"old"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated","custom":true,"id":"","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new"},"outputs":{"length":3,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf","text"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated","custom":true,"delete":true,"id":"only-updated-1","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"north","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","text":"old"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated","custom":true,"id":"","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new"},"outputs":{"length":3,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf","text"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated","custom":true,"delete":true,"id":"only-updated-1","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"north","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","text":"old"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated","custom":true,"id":"","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new"},"outputs":{"length":3,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf","text"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated","custom":true,"delete":true,"id":"only-updated-1","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"north","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","text":"old"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated","custom":true,"delete":true,"id":"only-updated-1","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"north","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","text":"old"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::stays","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::stays","custom":true,"id":"stays-1","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::stays","custom":true,"id":"","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"outputs":{},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::stays","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::stays","custom":true,"delete":true,"id":"stays-1","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::stays","custom":true,"id":"","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::stays","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::stays","custom":true,"delete":true,"id":"stays-1","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::stays","custom":true,"id":"","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::stays","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::stays","custom":true,"delete":true,"id":"stays-1","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::stays","custom":true,"id":"","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::stays","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::stays","custom":true,"delete":true,"id":"stays-1","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::stays","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::stays","custom":true,"delete":true,"id":"stays-1","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","id":"","parent":"","inputs":{},"outputs":{"newSecretBesideUnknown":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"revision":1},"sameSecretBesideUnknown":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"revision":1}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","id":"","parent":"","inputs":{},"outputs":{"newSecretBesideUnknown":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"revision":1},"sameSecretBesideUnknown":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"revision":1}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","id":"","parent":"","inputs":{},"outputs":{"newSecretBesideUnknown":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"revision":1},"sameSecretBesideUnknown":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"revision":1}},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","id":"","parent":"","inputs":{},"outputs":{"newSecretBesideUnknown":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"revision":1},"sameSecretBesideUnknown":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"revision":1}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","id":"","parent":"","inputs":{},"outputs":{"newSecretBesideUnknown":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"sameSecretBesideUnknown":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"}},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::source","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::source","custom":true,"id":"source-1","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::source","custom":true,"id":"","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"text":"new"},"outputs":{},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::source","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::source","custom":true,"id":"source-1","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::source","custom":true,"id":"source-1","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"text":"new"},"outputs":{"length":3,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"replace":2,"same":1,"update":1},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "resourcePlans": {
              "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default": {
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
              "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-needless-replacement",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {
                          "updates": {
                              "newSecretBesideUnknown": {
                                  "password": {
                                      "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                      "ciphertext": "<ciphertext>"
                                  },
                                  "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                              },
                              "sameSecretBesideUnknown": {
                                  "password": {
                                      "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                      "ciphertext": "<ciphertext>"
                                  },
                                  "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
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
                      "newSecretBesideUnknown": {
                          "password": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          },
                          "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                      },
                      "sameSecretBesideUnknown": {
                          "password": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          },
                          "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                      }
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "only-updated",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "shelf": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                              "text": "new"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "protect": false,
                      "dependencies": [
                          "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                      ],
                      "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                          ],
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
                      "shelf": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "new"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:needless-replacement::lab::shelf:index:Item::source": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "source",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "text": "new"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "protect": false,
                      "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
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
              "urn:pulumi:needless-replacement::lab::shelf:index:Item::stays": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "stays",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "shelf": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "protect": false,
                      "dependencies": [
                          "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                      ],
                      "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                          ]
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
                      "shelf": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=needless-replacement
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &config |
      {}
  - run: pulumi stack export --non-interactive --color=never --stack=needless-replacement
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
                      "urn": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "newSecretBesideUnknown": {
                              "password": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "ciphertext": "<ciphertext>"
                              },
                              "revision": 1
                          },
                          "sameSecretBesideUnknown": {
                              "password": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "ciphertext": "<ciphertext>"
                              },
                              "revision": 1
                          }
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  {
                      "urn": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "<id-1>",
                      "type": "pulumi:providers:shelf",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::source",
                      "custom": true,
                      "id": "source-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::stays",
                      "custom": true,
                      "id": "stays-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "dependencies": [
                          "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                      ],
                      "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                          ]
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated",
                      "custom": true,
                      "id": "only-updated-1",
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
                      "parent": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "dependencies": [
                          "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                      ],
                      "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                          ],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=needless-replacement --config-file=<secrets.json>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
        "sluiceway:secret0": {
          "value": "\"CANARY-credentials-new\"",
          "secret": true
        },
        "sluiceway:secret1": {
          "value": "\"CANARY-credentials-same\"",
          "secret": true
        }
      }
  - run: pulumi stack export --show-secrets --non-interactive --color=never --stack=needless-replacement
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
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
                      "urn": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "newSecretBesideUnknown": {
                              "password": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "plaintext": "\"CANARY-credentials-old\""
                              },
                              "revision": 1
                          },
                          "sameSecretBesideUnknown": {
                              "password": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "plaintext": "\"CANARY-credentials-same\""
                              },
                              "revision": 1
                          }
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  {
                      "urn": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "<id-1>",
                      "type": "pulumi:providers:shelf",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::source",
                      "custom": true,
                      "id": "source-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::stays",
                      "custom": true,
                      "id": "stays-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "dependencies": [
                          "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                      ],
                      "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                          ]
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated",
                      "custom": true,
                      "id": "only-updated-1",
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
                      "parent": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "dependencies": [
                          "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                      ],
                      "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                          ],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=needless-replacement
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi up --yes --skip-preview --json --non-interactive --color=never --stack=needless-replacement --plan=<plan>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 1
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","id":"","parent":"","inputs":{},"outputs":{"newSecretBesideUnknown":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"revision":1},"sameSecretBesideUnknown":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"revision":1}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","id":"","parent":"","inputs":{},"outputs":{"newSecretBesideUnknown":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"revision":1},"sameSecretBesideUnknown":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"revision":1}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","id":"","parent":"","inputs":{},"outputs":{"newSecretBesideUnknown":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"revision":2},"sameSecretBesideUnknown":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"revision":2}},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::stays","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::stays","custom":true,"id":"stays-1","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::stays","custom":true,"id":"","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"north"},"outputs":{},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::stays","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::stays","custom":true,"id":"stays-1","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::stays","custom":true,"id":"stays-1","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::stays","prefix":"error: ","message":"expected resource operations for urn:pulumi:needless-replacement::lab::shelf:index:Item::stays but none were seen\n","color":"never","severity":"error"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated","custom":true,"id":"only-updated-1","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"north","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","text":"old"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated","custom":true,"id":"","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"north","text":"new"},"outputs":{},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated","custom":true,"id":"only-updated-1","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"north","text":"old"},"outputs":{"length":3,"revision":1,"shelf":"north","text":"old"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated","custom":true,"id":"only-updated-1","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"shelf":"north","text":"new"},"outputs":{"length":3,"revision":2,"shelf":"north","text":"new"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated","prefix":"error: ","message":"expected resource operations for urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated but none were seen\n","color":"never","severity":"error"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::source","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::source","custom":true,"id":"source-1","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::source","custom":true,"id":"","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"text":"new"},"outputs":{},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::source","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::source","custom":true,"id":"source-1","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:needless-replacement::lab::shelf:index:Item::source","custom":true,"id":"source-1","parent":"urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement","inputs":{"text":"new"},"outputs":{"length":3,"revision":2,"text":"new"},"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":2,"update":2},"PolicyPacks":{},"isPreview":false,"result":"failed"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
  - run: pulumi stack export --show-secrets --non-interactive --color=never --stack=needless-replacement
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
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
                      "urn": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "newSecretBesideUnknown": {
                              "password": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "plaintext": "\"CANARY-credentials-new\""
                              },
                              "revision": 2
                          },
                          "sameSecretBesideUnknown": {
                              "password": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "plaintext": "\"CANARY-credentials-same\""
                              },
                              "revision": 2
                          }
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  {
                      "urn": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "<id-1>",
                      "type": "pulumi:providers:shelf",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::source",
                      "custom": true,
                      "id": "source-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "new"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 2,
                          "text": "new"
                      },
                      "parent": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::stays",
                      "custom": true,
                      "id": "stays-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "dependencies": [
                          "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                      ],
                      "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                          ]
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:needless-replacement::lab::shelf:index:Item::only-updated",
                      "custom": true,
                      "id": "only-updated-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north",
                          "text": "new"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 2,
                          "shelf": "north",
                          "text": "new"
                      },
                      "parent": "urn:pulumi:needless-replacement::lab::pulumi:pulumi:Stack::lab-needless-replacement",
                      "dependencies": [
                          "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                      ],
                      "provider": "urn:pulumi:needless-replacement::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [
                              "urn:pulumi:needless-replacement::lab::shelf:index:Item::source"
                          ],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=other-inputs --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:other-inputs::lab::pulumi:pulumi:Stack::lab-other-inputs",
                  "newState": {
                      "urn": "urn:pulumi:other-inputs::lab::pulumi:pulumi:Stack::lab-other-inputs",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:other-inputs::lab::shelf:index:Item::goes-out",
                  "provider": "urn:pulumi:other-inputs::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:other-inputs::lab::shelf:index:Item::goes-out",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "tags": [
                              "first"
                          ],
                          "text": "first"
                      },
                      "parent": "urn:pulumi:other-inputs::lab::pulumi:pulumi:Stack::lab-other-inputs",
                      "provider": "urn:pulumi:other-inputs::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "tags": [],
                          "text": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:other-inputs::lab::shelf:index:Item::violates",
                  "provider": "urn:pulumi:other-inputs::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:other-inputs::lab::shelf:index:Item::violates",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "name": "CANARY-previewed",
                          "tags": [
                              "CANARY-previewed"
                          ],
                          "text": "CANARY-previewed, ~~posing"
                      },
                      "parent": "urn:pulumi:other-inputs::lab::pulumi:pulumi:Stack::lab-other-inputs",
                      "provider": "urn:pulumi:other-inputs::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "name": [],
                          "tags": [],
                          "text": []
                      }
                  },
                  "detailedDiff": null
              }
          ],
          "duration": 0,
          "changeSummary": {
              "create": 3
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:other-inputs::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:other-inputs::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:other-inputs::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:other-inputs::lab::pulumi:providers:shelf::default","custom":true,"id":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:other-inputs::lab::pulumi:pulumi:Stack::lab-other-inputs","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:other-inputs::lab::pulumi:pulumi:Stack::lab-other-inputs","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:other-inputs::lab::pulumi:pulumi:Stack::lab-other-inputs","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:other-inputs::lab::pulumi:pulumi:Stack::lab-other-inputs","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:other-inputs::lab::pulumi:pulumi:Stack::lab-other-inputs","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:other-inputs::lab::pulumi:pulumi:Stack::lab-other-inputs","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:other-inputs::lab::shelf:index:Item::goes-out","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:other-inputs::lab::shelf:index:Item::goes-out","custom":true,"id":"","parent":"urn:pulumi:other-inputs::lab::pulumi:pulumi:Stack::lab-other-inputs","inputs":{"tags":["first"],"text":"first"},"outputs":{},"provider":"urn:pulumi:other-inputs::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:other-inputs::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:other-inputs::lab::shelf:index:Item::goes-out","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:other-inputs::lab::shelf:index:Item::goes-out","custom":true,"id":"","parent":"urn:pulumi:other-inputs::lab::pulumi:pulumi:Stack::lab-other-inputs","inputs":{"tags":["first"],"text":"first"},"outputs":{"length":5,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","tags":["first"],"text":"first"},"provider":"urn:pulumi:other-inputs::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:other-inputs::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:other-inputs::lab::shelf:index:Item::violates","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:other-inputs::lab::shelf:index:Item::violates","custom":true,"id":"","parent":"urn:pulumi:other-inputs::lab::pulumi:pulumi:Stack::lab-other-inputs","inputs":{"name":"CANARY-previewed","tags":["CANARY-previewed"],"text":"CANARY-previewed, ~~posing"},"outputs":{},"provider":"urn:pulumi:other-inputs::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:other-inputs::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:other-inputs::lab::shelf:index:Item::violates","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:other-inputs::lab::shelf:index:Item::violates","custom":true,"id":"","parent":"urn:pulumi:other-inputs::lab::pulumi:pulumi:Stack::lab-other-inputs","inputs":{"name":"CANARY-previewed","tags":["CANARY-previewed"],"text":"CANARY-previewed, ~~posing"},"outputs":{"length":26,"name":"CANARY-previewed","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","tags":["CANARY-previewed"],"text":"CANARY-previewed, ~~posing"},"provider":"urn:pulumi:other-inputs::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:other-inputs::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":3},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "resourcePlans": {
              "urn:pulumi:other-inputs::lab::pulumi:providers:shelf::default": {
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
                      "create"
                  ],
                  "state": {},
                  "seed": "<seed>"
              },
              "urn:pulumi:other-inputs::lab::pulumi:pulumi:Stack::lab-other-inputs": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-other-inputs",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {},
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {},
                  "seed": "<seed>"
              },
              "urn:pulumi:other-inputs::lab::shelf:index:Item::goes-out": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "goes-out",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "tags": [
                                  "first"
                              ],
                              "text": "first"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:other-inputs::lab::pulumi:pulumi:Stack::lab-other-inputs",
                      "protect": false,
                      "provider": "urn:pulumi:other-inputs::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "tags": [],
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
                      "tags": [
                          "first"
                      ],
                      "text": "first"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:other-inputs::lab::shelf:index:Item::violates": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "violates",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "name": "CANARY-previewed",
                              "tags": [
                                  "CANARY-previewed"
                              ],
                              "text": "CANARY-previewed, ~~posing"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:other-inputs::lab::pulumi:pulumi:Stack::lab-other-inputs",
                      "protect": false,
                      "provider": "urn:pulumi:other-inputs::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "name": [],
                          "tags": [],
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 26,
                      "name": "CANARY-previewed",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "tags": [
                          "CANARY-previewed"
                      ],
                      "text": "CANARY-previewed, ~~posing"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=other-inputs
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=other-inputs
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &stack-2 |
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
              "metadata": {}
          }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=other-inputs
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-2
  - run: pulumi up --yes --skip-preview --json --non-interactive --color=never --stack=other-inputs --plan=<plan>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 1
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"urn":"urn:pulumi:other-inputs::lab::shelf:index:Item::violates","prefix":"error: ","message":"resource urn:pulumi:other-inputs::lab::shelf:index:Item::violates violates plan: properties changed: ++name[{CANARY-previewed}!={CANARY-deployed}], ++tags[{[{CANARY-previewed}]}!={[{CANARY-deployed}]}], ++text[{CANARY-previewed, ~~posing}!={CANARY-deployed, ~~posing}]\n","color":"never","severity":"error"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:other-inputs::lab::pulumi:pulumi:Stack::lab-other-inputs","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:other-inputs::lab::pulumi:pulumi:Stack::lab-other-inputs","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:other-inputs::lab::pulumi:pulumi:Stack::lab-other-inputs","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:other-inputs::lab::pulumi:pulumi:Stack::lab-other-inputs","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:other-inputs::lab::shelf:index:Item::goes-out","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:other-inputs::lab::shelf:index:Item::goes-out","custom":true,"id":"","parent":"urn:pulumi:other-inputs::lab::pulumi:pulumi:Stack::lab-other-inputs","inputs":{"tags":["first"],"text":"first"},"outputs":{},"provider":"urn:pulumi:other-inputs::lab::pulumi:providers:shelf::default::<id-2>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:other-inputs::lab::pulumi:providers:shelf::default::<id-2>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:other-inputs::lab::shelf:index:Item::goes-out","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:other-inputs::lab::shelf:index:Item::goes-out","custom":true,"id":"goes-out-1","parent":"urn:pulumi:other-inputs::lab::pulumi:pulumi:Stack::lab-other-inputs","inputs":{"tags":["first"],"text":"first"},"outputs":{"length":5,"revision":1,"tags":["first"],"text":"first"},"provider":"urn:pulumi:other-inputs::lab::pulumi:providers:shelf::default::<id-2>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:other-inputs::lab::pulumi:providers:shelf::default::<id-2>"}}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":2},"PolicyPacks":{},"isPreview":false,"result":"failed"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"error: ","message":"Resource monitor has terminated, shutting down\n","color":"never","severity":"error"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=other-outputs --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:other-outputs::lab::pulumi:pulumi:Stack::lab-other-outputs",
                  "newState": {
                      "urn": "urn:pulumi:other-outputs::lab::pulumi:pulumi:Stack::lab-other-outputs",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:other-outputs::lab::shelf:index:Item::goes-out",
                  "provider": "urn:pulumi:other-outputs::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:other-outputs::lab::shelf:index:Item::goes-out",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:other-outputs::lab::pulumi:pulumi:Stack::lab-other-outputs",
                      "provider": "urn:pulumi:other-outputs::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "detailedDiff": null
              }
          ],
          "diagnostics": [
              {
                  "message": "warning: this warning about an error is no reason for a failure\n",
                  "severity": "warning"
              },
              {
                  "urn": "urn:pulumi:other-outputs::lab::shelf:index:Item::goes-out",
                  "message": "a message\n",
                  "severity": "info"
              }
          ],
          "duration": 0,
          "changeSummary": {
              "create": 2
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"warning: ","message":"this warning about an error is no reason for a failure\n","color":"never","severity":"warning"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:other-outputs::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:other-outputs::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:other-outputs::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:other-outputs::lab::pulumi:providers:shelf::default","custom":true,"id":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:other-outputs::lab::pulumi:pulumi:Stack::lab-other-outputs","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:other-outputs::lab::pulumi:pulumi:Stack::lab-other-outputs","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:other-outputs::lab::pulumi:pulumi:Stack::lab-other-outputs","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:other-outputs::lab::pulumi:pulumi:Stack::lab-other-outputs","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:other-outputs::lab::pulumi:pulumi:Stack::lab-other-outputs","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:other-outputs::lab::pulumi:pulumi:Stack::lab-other-outputs","id":"","parent":"","inputs":{},"outputs":{"value":"CANARY-previewed"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:other-outputs::lab::shelf:index:Item::goes-out","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:other-outputs::lab::shelf:index:Item::goes-out","custom":true,"id":"","parent":"urn:pulumi:other-outputs::lab::pulumi:pulumi:Stack::lab-other-outputs","inputs":{},"outputs":{},"provider":"urn:pulumi:other-outputs::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:other-outputs::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:other-outputs::lab::shelf:index:Item::goes-out","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:other-outputs::lab::shelf:index:Item::goes-out","custom":true,"id":"","parent":"urn:pulumi:other-outputs::lab::pulumi:pulumi:Stack::lab-other-outputs","inputs":{},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:other-outputs::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:other-outputs::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"urn":"urn:pulumi:other-outputs::lab::shelf:index:Item::goes-out","message":"a message\n","color":"never","severity":"info"}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":2},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "resourcePlans": {
              "urn:pulumi:other-outputs::lab::pulumi:providers:shelf::default": {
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
                      "create"
                  ],
                  "state": {},
                  "seed": "<seed>"
              },
              "urn:pulumi:other-outputs::lab::pulumi:pulumi:Stack::lab-other-outputs": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-other-outputs",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {
                          "adds": {
                              "value": "CANARY-previewed"
                          }
                      },
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "value": "CANARY-previewed"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:other-outputs::lab::shelf:index:Item::goes-out": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "goes-out",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:other-outputs::lab::pulumi:pulumi:Stack::lab-other-outputs",
                      "protect": false,
                      "provider": "urn:pulumi:other-outputs::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=other-outputs
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=other-outputs
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-2
  - run: pulumi stack export --non-interactive --color=never --stack=other-outputs
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-2
  - run: pulumi up --yes --skip-preview --json --non-interactive --color=never --stack=other-outputs --plan=<plan>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 1
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"warning: ","message":"this warning about an error is no reason for a failure\n","color":"never","severity":"warning"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:other-outputs::lab::pulumi:pulumi:Stack::lab-other-outputs","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:other-outputs::lab::pulumi:pulumi:Stack::lab-other-outputs","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:other-outputs::lab::shelf:index:Item::goes-out","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:other-outputs::lab::shelf:index:Item::goes-out","custom":true,"id":"","parent":"urn:pulumi:other-outputs::lab::pulumi:pulumi:Stack::lab-other-outputs","inputs":{},"outputs":{},"provider":"urn:pulumi:other-outputs::lab::pulumi:providers:shelf::default::<id-3>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:other-outputs::lab::pulumi:providers:shelf::default::<id-3>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:other-outputs::lab::shelf:index:Item::goes-out","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:other-outputs::lab::shelf:index:Item::goes-out","custom":true,"id":"goes-out-2","parent":"urn:pulumi:other-outputs::lab::pulumi:pulumi:Stack::lab-other-outputs","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:other-outputs::lab::pulumi:providers:shelf::default::<id-3>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:other-outputs::lab::pulumi:providers:shelf::default::<id-3>"}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"urn":"urn:pulumi:other-outputs::lab::shelf:index:Item::goes-out","message":"a message\n","color":"never","severity":"info"}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":2},"PolicyPacks":{},"isPreview":false,"result":"failed"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=renamed-and-deleted-first --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "create-replacement",
                  "urn": "urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::new",
                  "provider": "urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>",
                  "oldState": {
                      "urn": "urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::old",
                      "custom": true,
                      "id": "old-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "slot": "old"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "slot": "old"
                      },
                      "parent": "urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first",
                      "provider": "urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>",
                      "propertyDependencies": {
                          "slot": []
                      },
                      "pendingReplacement": true,
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::new",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "slot": "new"
                      },
                      "parent": "urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first",
                      "provider": "urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>",
                      "propertyDependencies": {
                          "slot": []
                      },
                      "aliases": [
                          "urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::old"
                      ],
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
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::old",
                  "provider": "urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>",
                  "oldState": {
                      "urn": "urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::old",
                      "custom": true,
                      "id": "old-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "slot": "old"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "slot": "old"
                      },
                      "parent": "urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first",
                      "provider": "urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>",
                      "propertyDependencies": {
                          "slot": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "replace",
                  "urn": "urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::new",
                  "provider": "urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>",
                  "oldState": {
                      "urn": "urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::old",
                      "custom": true,
                      "id": "old-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "slot": "old"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "slot": "old"
                      },
                      "parent": "urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first",
                      "provider": "urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>",
                      "propertyDependencies": {
                          "slot": []
                      },
                      "pendingReplacement": true,
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::new",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "slot": "new"
                      },
                      "parent": "urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first",
                      "provider": "urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>",
                      "propertyDependencies": {
                          "slot": []
                      },
                      "aliases": [
                          "urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::old"
                      ],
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
                  "op": "same",
                  "urn": "urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first",
                  "oldState": {
                      "urn": "urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "newState": {
                      "urn": "urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              }
          ],
          "duration": 0,
          "changeSummary": {
              "replace": 1,
              "same": 1
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::old","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::old","custom":true,"id":"old-1","parent":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first","inputs":{"slot":"old"},"outputs":{"length":0,"revision":1,"slot":"old"},"provider":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::old","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::old","custom":true,"id":"old-1","parent":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first","inputs":{"slot":"old"},"outputs":{"length":0,"revision":1,"slot":"old"},"provider":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::new","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::old","custom":true,"id":"old-1","parent":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first","inputs":{"slot":"old"},"outputs":{"length":0,"revision":1,"slot":"old"},"provider":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::new","custom":true,"id":"","parent":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first","inputs":{"slot":"new"},"outputs":{},"provider":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>"},"keys":["slot"],"diffs":["slot"],"detailedDiff":{"slot":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::new","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::old","custom":true,"id":"old-1","parent":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first","inputs":{"slot":"old"},"outputs":{"length":0,"revision":1,"slot":"old"},"provider":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::new","custom":true,"id":"","parent":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first","inputs":{"slot":"new"},"outputs":{},"provider":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>"},"keys":["slot"],"diffs":["slot"],"detailedDiff":{"slot":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::new","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::old","custom":true,"id":"old-1","parent":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first","inputs":{"slot":"old"},"outputs":{"length":0,"revision":1,"slot":"old"},"provider":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::new","custom":true,"id":"","parent":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first","inputs":{"slot":"new"},"outputs":{},"provider":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>"},"keys":["slot"],"diffs":["slot"],"detailedDiff":{"slot":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::new","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::old","custom":true,"id":"old-1","parent":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first","inputs":{"slot":"old"},"outputs":{"length":0,"revision":1,"slot":"old"},"provider":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::new","custom":true,"id":"","parent":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first","inputs":{"slot":"new"},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","slot":"new"},"provider":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>"},"keys":["slot"],"diffs":["slot"],"detailedDiff":{"slot":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-4>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-4>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-4>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"replace":1,"same":1},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "resourcePlans": {
              "urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default": {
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
              "urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-renamed-and-deleted-first",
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
              "urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::new": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "new",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "slot": "new"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first",
                      "protect": false,
                      "provider": "urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>",
                      "propertyDependencies": {
                          "slot": []
                      },
                      "structuredAliases": [
                          {
                              "URN": "",
                              "Name": "old",
                              "Type": "",
                              "Project": "",
                              "Stack": "",
                              "Parent": "",
                              "NoParent": false
                          }
                      ],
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
                      "slot": "new"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=renamed-and-deleted-first
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=renamed-and-deleted-first
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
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
                      "urn": "urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  {
                      "urn": "urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "<id-4>",
                      "type": "pulumi:providers:shelf",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:renamed-and-deleted-first::lab::shelf:index:Item::old",
                      "custom": true,
                      "id": "old-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "slot": "old"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "slot": "old"
                      },
                      "parent": "urn:pulumi:renamed-and-deleted-first::lab::pulumi:pulumi:Stack::lab-renamed-and-deleted-first",
                      "provider": "urn:pulumi:renamed-and-deleted-first::lab::pulumi:providers:shelf::default::<id-4>",
                      "propertyDependencies": {
                          "slot": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=stops-within-replacement --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "create-replacement",
                  "urn": "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first",
                  "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                  "oldState": {
                      "urn": "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first",
                      "custom": true,
                      "id": "deleted-first-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "slot": "old"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "slot": "old"
                      },
                      "parent": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                      "propertyDependencies": {
                          "slot": []
                      },
                      "pendingReplacement": true,
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "name": "CANARY-credentials-of-another-item",
                          "slot": "new",
                          "text": "refused"
                      },
                      "parent": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                      "propertyDependencies": {
                          "name": [],
                          "slot": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "name",
                      "slot",
                      "text"
                  ],
                  "replaceReasons": [
                      "slot"
                  ],
                  "detailedDiff": {
                      "name": {
                          "kind": "add",
                          "inputDiff": false
                      },
                      "slot": {
                          "kind": "update-replace",
                          "inputDiff": false
                      },
                      "text": {
                          "kind": "add",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first",
                  "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                  "oldState": {
                      "urn": "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first",
                      "custom": true,
                      "id": "deleted-first-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "slot": "old"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "slot": "old"
                      },
                      "parent": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                      "propertyDependencies": {
                          "slot": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "replace",
                  "urn": "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first",
                  "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                  "oldState": {
                      "urn": "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first",
                      "custom": true,
                      "id": "deleted-first-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "slot": "old"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "slot": "old"
                      },
                      "parent": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                      "propertyDependencies": {
                          "slot": []
                      },
                      "pendingReplacement": true,
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "name": "CANARY-credentials-of-another-item",
                          "slot": "new",
                          "text": "refused"
                      },
                      "parent": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                      "propertyDependencies": {
                          "name": [],
                          "slot": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "name",
                      "slot",
                      "text"
                  ],
                  "replaceReasons": [
                      "slot"
                  ],
                  "detailedDiff": {
                      "name": {
                          "kind": "add",
                          "inputDiff": false
                      },
                      "slot": {
                          "kind": "update-replace",
                          "inputDiff": false
                      },
                      "text": {
                          "kind": "add",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                  "oldState": {
                      "urn": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "newState": {
                      "urn": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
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
                  "urn": "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::protected",
                  "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                  "oldState": {
                      "urn": "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::protected",
                      "custom": true,
                      "id": "protected-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::protected",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "protect": true,
                      "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::unchanged",
                  "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                  "oldState": {
                      "urn": "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::unchanged",
                      "custom": true,
                      "id": "unchanged-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "token": "[secret]"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                      "propertyDependencies": {
                          "token": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::unchanged",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                      "propertyDependencies": {
                          "token": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::updated",
                  "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                  "oldState": {
                      "urn": "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::updated",
                      "custom": true,
                      "id": "updated-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::updated",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "new"
                      },
                      "parent": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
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
              "replace": 1,
              "same": 3,
              "update": 1
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","custom":true,"id":"deleted-first-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"slot":"old"},"outputs":{"length":0,"revision":1,"slot":"old"},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","custom":true,"id":"deleted-first-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"slot":"old"},"outputs":{"length":0,"revision":1,"slot":"old"},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","custom":true,"id":"deleted-first-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"slot":"old"},"outputs":{"length":0,"revision":1,"slot":"old"},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","custom":true,"id":"","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"name":"CANARY-credentials-of-another-item","slot":"new","text":"refused"},"outputs":{},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"keys":["slot"],"diffs":["name","slot","text"],"detailedDiff":{"name":{"diffKind":"add","inputDiff":false},"slot":{"diffKind":"update-replace","inputDiff":false},"text":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","custom":true,"id":"deleted-first-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"slot":"old"},"outputs":{"length":0,"revision":1,"slot":"old"},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","custom":true,"id":"","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"name":"CANARY-credentials-of-another-item","slot":"new","text":"refused"},"outputs":{},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"keys":["slot"],"diffs":["name","slot","text"],"detailedDiff":{"name":{"diffKind":"add","inputDiff":false},"slot":{"diffKind":"update-replace","inputDiff":false},"text":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","custom":true,"id":"deleted-first-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"slot":"old"},"outputs":{"length":0,"revision":1,"slot":"old"},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","custom":true,"id":"","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"name":"CANARY-credentials-of-another-item","slot":"new","text":"refused"},"outputs":{},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"keys":["slot"],"diffs":["name","slot","text"],"detailedDiff":{"name":{"diffKind":"add","inputDiff":false},"slot":{"diffKind":"update-replace","inputDiff":false},"text":{"diffKind":"add","inputDiff":false}},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","custom":true,"id":"deleted-first-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"slot":"old"},"outputs":{"length":0,"revision":1,"slot":"old"},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","custom":true,"id":"","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"name":"CANARY-credentials-of-another-item","slot":"new","text":"refused"},"outputs":{"length":7,"name":"CANARY-credentials-of-another-item","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","slot":"new","text":"refused"},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"keys":["slot"],"diffs":["name","slot","text"],"detailedDiff":{"name":{"diffKind":"add","inputDiff":false},"slot":{"diffKind":"update-replace","inputDiff":false},"text":{"diffKind":"add","inputDiff":false}},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-5>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-5>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-5>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::protected","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::protected","custom":true,"id":"protected-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::protected","custom":true,"id":"","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","protect":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::protected","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::protected","custom":true,"id":"protected-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::protected","custom":true,"id":"protected-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","protect":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::unchanged","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::unchanged","custom":true,"id":"","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::unchanged","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::updated","custom":true,"id":"","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"text":"new"},"outputs":{},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"text":"new"},"outputs":{"length":3,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new"},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"replace":1,"same":3,"update":1},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "resourcePlans": {
              "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default": {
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
              "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-stops-within-replacement",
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
              "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "deleted-first",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "name": "CANARY-credentials-of-another-item",
                              "text": "refused"
                          },
                          "updates": {
                              "slot": "new"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "protect": false,
                      "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                      "propertyDependencies": {
                          "name": [],
                          "slot": [],
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "delete-replaced",
                      "replace",
                      "create-replacement"
                  ],
                  "state": {
                      "length": 7,
                      "name": "CANARY-credentials-of-another-item",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "slot": "new",
                      "text": "refused"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::protected": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "protected",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "protect": true,
                      "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "length": 0,
                      "revision": 1
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::unchanged": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "unchanged",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "protect": false,
                      "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                      "propertyDependencies": {
                          "token": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "length": 0,
                      "revision": 1,
                      "token": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::updated": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "updated",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "text": "new"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "protect": false,
                      "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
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
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=stops-within-replacement
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=stops-within-replacement
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &stack-3 |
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
                      "urn": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  {
                      "urn": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "<id-5>",
                      "type": "pulumi:providers:shelf",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::protected",
                      "custom": true,
                      "id": "protected-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::unchanged",
                      "custom": true,
                      "id": "unchanged-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "token": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          }
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "token": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          }
                      },
                      "parent": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                      "propertyDependencies": {
                          "token": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::updated",
                      "custom": true,
                      "id": "updated-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first",
                      "custom": true,
                      "id": "deleted-first-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "slot": "old"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "slot": "old"
                      },
                      "parent": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                      "propertyDependencies": {
                          "slot": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=stops-within-replacement
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-3
  - run: pulumi up --yes --skip-preview --json --non-interactive --color=never --stack=stops-within-replacement --plan=<plan>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 1
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"error: ","message":"update failed\n","color":"never","severity":"error"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","custom":true,"id":"deleted-first-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"slot":"old"},"outputs":{"length":0,"revision":1,"slot":"old"},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","custom":true,"id":"deleted-first-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"slot":"old"},"outputs":{"length":0,"revision":1,"slot":"old"},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","custom":true,"id":"deleted-first-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"slot":"old"},"outputs":{"length":0,"revision":1,"slot":"old"},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","custom":true,"id":"","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"name":"CANARY-credentials-of-another-item","slot":"new","text":"refused"},"outputs":{},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"keys":["slot"],"diffs":["name","slot","text"],"detailedDiff":{"name":{"diffKind":"add","inputDiff":false},"slot":{"diffKind":"update-replace","inputDiff":false},"text":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","custom":true,"id":"deleted-first-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"slot":"old"},"outputs":{"length":0,"revision":1,"slot":"old"},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","custom":true,"id":"","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"name":"CANARY-credentials-of-another-item","slot":"new","text":"refused"},"outputs":{},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"keys":["slot"],"diffs":["name","slot","text"],"detailedDiff":{"name":{"diffKind":"add","inputDiff":false},"slot":{"diffKind":"update-replace","inputDiff":false},"text":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","custom":true,"id":"deleted-first-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"slot":"old"},"outputs":{"length":0,"revision":1,"slot":"old"},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","custom":true,"id":"","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"name":"CANARY-credentials-of-another-item","slot":"new","text":"refused"},"outputs":{},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"keys":["slot"],"diffs":["name","slot","text"],"detailedDiff":{"name":{"diffKind":"add","inputDiff":false},"slot":{"diffKind":"update-replace","inputDiff":false},"text":{"diffKind":"add","inputDiff":false}},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","prefix":"error: ","message":"Unexpected <class 'Exception'>: the shelf refuses {\"name\": \"CANARY-credentials-of-another-item\", \"slot\": \"new\", \"text\": \"refused\"}:\n\n","color":"never","severity":"error"}}
      {"sequence":0,"timestamp":0,"resOpFailedEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","custom":true,"id":"deleted-first-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"slot":"old"},"outputs":{"length":0,"revision":1,"slot":"old"},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first","custom":true,"id":"","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"name":"CANARY-credentials-of-another-item","slot":"new","text":"refused"},"outputs":{},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"keys":["slot"],"diffs":["name","slot","text"],"detailedDiff":{"name":{"diffKind":"add","inputDiff":false},"slot":{"diffKind":"update-replace","inputDiff":false},"text":{"diffKind":"add","inputDiff":false}},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"status":0,"steps":5}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::protected","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::protected","custom":true,"id":"protected-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::protected","custom":true,"id":"","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","protect":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::protected","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::protected","custom":true,"id":"protected-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::protected","custom":true,"id":"protected-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","protect":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::unchanged","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::unchanged","custom":true,"id":"","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::unchanged","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::updated","custom":true,"id":"","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"text":"new"},"outputs":{},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:stops-within-replacement::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement","inputs":{"text":"new"},"outputs":{"length":3,"revision":2,"text":"new"},"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>"}}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"replace":1,"same":3,"update":1},"PolicyPacks":{},"isPreview":false,"result":"failed"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"error: ","message":"Resource monitor has terminated, shutting down\n","color":"never","severity":"error"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
  - run: pulumi stack export --show-secrets --non-interactive --color=never --stack=stops-within-replacement
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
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
                      "urn": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  {
                      "urn": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "<id-5>",
                      "type": "pulumi:providers:shelf",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::protected",
                      "custom": true,
                      "id": "protected-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "protect": true,
                      "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::unchanged",
                      "custom": true,
                      "id": "unchanged-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "token": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "\"CANARY-credentials-of-another-item\""
                          }
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "token": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "\"CANARY-credentials-of-another-item\""
                          }
                      },
                      "parent": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                      "propertyDependencies": {
                          "token": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::updated",
                      "custom": true,
                      "id": "updated-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "new"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 2,
                          "text": "new"
                      },
                      "parent": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:stops-within-replacement::lab::shelf:index:Item::deleted-first",
                      "custom": true,
                      "id": "deleted-first-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "slot": "old"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "slot": "old"
                      },
                      "parent": "urn:pulumi:stops-within-replacement::lab::pulumi:pulumi:Stack::lab-stops-within-replacement",
                      "provider": "urn:pulumi:stops-within-replacement::lab::pulumi:providers:shelf::default::<id-5>",
                      "propertyDependencies": {
                          "slot": []
                      },
                      "pendingReplacement": true,
                      "created": "<time>",
                      "modified": "<time>"
                  }
              ],
              "metadata": {}
          }
      }
